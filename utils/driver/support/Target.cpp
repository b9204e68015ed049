//===- Target.cpp - The target that compiler flags select -----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/support/Target.h"
#include "driver/support/Paths.h"
#include "shared/Wildcards.h"
#include "llvm/Config/llvm-config.h"

using namespace llvm;

namespace transver {

bool takesSeparateValue(StringRef Flag) {
  return matchesAny(
      Flag, "-D -U -I -L -l -T -B -x -u -z -o -MF -MT -MQ -MJ -isystem -iquote "
            "-idirafter -include -include-pch -imacros -isysroot --sysroot "
            "-iprefix -iwithprefix -iwithprefixbefore -ivfsoverlay "
            "-resource-dir -target -arch -mllvm -X* "
            "--param -specs --specs --config -dumpbase -dumpbase-ext -dumpdir");
}

std::vector<std::string> selectFlags(ArrayRef<std::string> Flags,
                                     StringRef Patterns, bool Matching) {
  std::vector<std::string> Selected;
  while (!Flags.empty()) {
    const ArrayRef<std::string> One =
        Flags.take_front(1 + takesSeparateValue(Flags[0]));
    if (matchesAny(One[0], Patterns) == Matching)
      append_range(Selected, One);
    Flags = Flags.drop_front(One.size());
  }
  return Selected;
}

Triple targetOfFlags(ArrayRef<std::string> Flags) {
  const auto Named = selectFlags(Flags, "-target --target=*");
  StringRef Name = Named.empty() ? LLVM_HOST_TRIPLE : Named.back().c_str();
  Name.consume_front("--target=");
  return Triple(Triple::normalize(Name));
}

bool isCrossCompiled(ArrayRef<std::string> Flags) {
  const Triple Target = targetOfFlags(Flags), Host = targetOfFlags({});
  return isBareMetal(Target) || (Target.getArch() != Host.getArch() &&
                                 !(Target.isX86() && Host.isX86()));
}

std::vector<std::string> semanticFlags(ArrayRef<std::string> Flags) {
  return selectFlags(
      Flags, "-target --target=* -m32 -mx32 -m*-endian -mabi=* -m*align-double "
             "-mlong-double-* -m*ms-bitfields -f*signed-char -f*short-* "
             "-f*pack-struct* -f*wrapv -f*strict-overflow -f*gnu89-inline "
             "-cl-single-precision-constant");
}

std::vector<std::string> toolchainFlags(ArrayRef<std::string> Flags) {
  return selectFlags(Flags, "-target --target=* -m* -f*signed-char --sysroot* "
                            "--gcc-toolchain=* -nostdlibinc -idirafter*");
}

void addPreprocessorFlags(ArrayRef<std::string> Flags,
                          std::vector<std::string> &To) {
  for (size_t I = 0; I < Flags.size(); ++I) {
    std::string Flag = Flags[I];
    if (takesSeparateValue(Flag) && I + 1 < Flags.size())
      Flag += Flags[++I];
    if (!is_contained(To, Flag) && !matchesAny(Flag, "-mllvm*") &&
        matchesAny(Flag,
                   "-I* -D* -U* -i* -m* -f*-char -fshort-* -fpack* -fms-*"))
      To.push_back(Flag);
  }
}

std::vector<std::string> linkerFlags(ArrayRef<std::string> Flags) {
  std::vector<std::string> Selected =
      selectFlags(selectFlags(Flags, "-D* -I* -f*", /*Matching=*/false),
                  "-l* -L* -Wl,* -Xlinker -pthread *.a *.o *.so *.so.*");
  StringRef Previous;
  for (std::string &Flag : Selected) {
    if (StringRef Dir = Flag; Dir.consume_front("-L") && !Dir.empty())
      Flag = "-L" + realPath(Dir);
    else if (Flag[0] != '-' && Previous != "-l" && Previous != "-Xlinker")
      Flag = realPath(Flag);
    Previous = Flag;
  }
  return Selected;
}

} // namespace transver
