//===- Native.cpp - Compiler flags for native execution -------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/adapters/Native.h"
#include "driver/execution/Sanitizers.h"
#include "driver/support/Limits.h"
#include "driver/support/Target.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/FileSystem.h"
#include <mutex>

using namespace llvm;

namespace transver {

ArrayRef<std::string> nativeFlags() {
  static const std::string Flags[] = {
      // Give uninitialized variables the same value in every execution.
      "-ftrivial-auto-var-init=pattern",
      // Do not optimize on the basis of undefined behavior.
      "-fno-strict-aliasing", "-fno-delete-null-pointer-checks",
      "-fno-finite-loops",
      // Trap in unreachable code and after noreturn calls.
      "-mllvm", "-trap-unreachable",
      // Detect overwritten return addresses.
      "-fstack-protector-strong"};
  return Flags;
}

/// Returns the flags that build an executable for qemu-user.
static std::vector<std::string> emulationFlags(const Task &T) {
  std::vector<std::string> Flags = toolchainFlags(T.Flags);
  // Replays need backtraces.
  Flags.insert(Flags.end(), {"-static", "-funwind-tables"});
  return Flags;
}

std::string findEmulator(const Task &T) {
  const Triple Target = targetOfFlags(T.Flags);
  if (!isCrossCompiled(T.Flags) || !Target.isOSLinux())
    return "";
  static std::mutex Lock;
  static std::map<std::vector<std::string>, std::string> Known;
  const std::lock_guard<std::mutex> Held(Lock);
  std::vector<std::string> Link = emulationFlags(T);
  const auto [Entry, IsNew] = Known.try_emplace(Link);
  if (!IsNew)
    return Entry->second;
  const Triple::ArchType Arch = Target.getArch();
  const std::string Name =
      "qemu-" +
      Triple::getArchTypeName(Arch == Triple::thumb ? Triple::arm : Arch).str();
  const std::string Path = findProgram({Name, Name + "-static"});
  // The target's linker and C library must be installed too.
  TemporaryDirectory Dir;
  if (Path.empty() || Dir.create())
    return "";
  Link.insert(Link.begin(), {findProgram({T.Clang}), "-Wl,--defsym=main=exit",
                             "-xc", "/dev/null"});
  if (runProcess(Link, Dir.path(), Dir.file("log"), Limits{after(60)})
          .exitedWith(0))
    Entry->second = Path;
  return Entry->second;
}

std::string findTargetDependence(const Task &T) {
  if (!targetOfFlags({}).isX86())
    return "the host is not an x86 machine";
  if (T.Facts.HasAssembly)
    return "it contains assembly code";
  const StringRef Imitated[] = {CharIsUnsigned, AlignedToEight, EnumsAreShort,
                                StructsArePacked, ConstantsAreFloat};
  for (const std::string &Deviation : T.DataModelDeviations)
    if (!is_contained(Imitated, Deviation))
      return Deviation;
  return "";
}

std::vector<std::string> programFlags(const Task &T) {
  // Round each operation to its type, as the provers do. The x87 unit would
  // compute with excess precision.
  std::vector<std::string> Flags = {"-ffp-contract=off"};
  if (T.Is32 && targetOfFlags({}).isX86() && findEmulator(T).empty())
    Flags.push_back("-msse2");
  if (!isCrossCompiled(T.Flags)) {
    append_range(Flags, T.Flags);
    return Flags;
  }
  append_range(Flags,
               selectFlags(T.Flags, "-std=* -ansi -f* -cl-* -Wno-* -Q*"));
  append_range(Flags, harnessFlags(T));
  if (!findEmulator(T).empty())
    return Flags;
  Flags.insert(Flags.end(),
               {"-fPIE", "-ffunction-sections", "-fdata-sections"});
  if (is_contained(T.DataModelDeviations, AlignedToEight))
    Flags.push_back("-malign-double");
  return Flags;
}

std::vector<std::string> libraryFlags(const Task &T) {
  if (!isCrossCompiled(T.Flags) || !findEmulator(T).empty())
    return linkerFlags(T.Flags);
  return {T.RuntimeDir + "/common/newlib.c", "-Wl,--gc-sections"};
}

std::vector<std::string> fastLinkerFlags(const Task &T,
                                         ArrayRef<std::string> Command) {
  static const bool HasGold = !findProgram({"ld.gold"}).empty();
  if (!HasGold || isCrossCompiled(T.Flags) ||
      selectFlags(Command, checkFlag("*")).empty() ||
      !selectFlags(T.Flags, "-fuse-ld=* --ld-path=* -flto* -Wl,* -T*").empty())
    return {};
  return {"-fuse-ld=gold"};
}

std::vector<std::string> harnessFlags(const Task &T) {
  if (!findEmulator(T).empty())
    return emulationFlags(T);
  std::vector<std::string> Flags;
  if (T.Is32)
    Flags.push_back("-m32");
  // The harness must extend char results in the same way as the program.
  if (is_contained(T.DataModelDeviations, CharIsUnsigned))
    Flags.push_back("-funsigned-char");
  return Flags;
}

const char *optimizationFlag(const Task &T) {
  const uint64_t MaxBytes = T.Facts.IsVerificationTask ? 64 << 10 : 1 << 20;
  uint64_t Bytes = 0;
  (void)sys::fs::file_size(T.Program, Bytes);
  return Bytes > MaxBytes ? "-O0" : "-O1";
}

std::vector<std::string> singleProcessFlags() {
  return {"-Dfork=transver_fork", "-Dvfork=transver_fork",
          "-Dkill=transver_kill", "-Dkillpg=transver_killpg",
          // findReachableExternals() needs each function and variable in a
          // section of its own.
          "-ffunction-sections", "-fdata-sections"};
}

std::vector<std::string> noReuseFlags() {
  return {"-Dfree=transver_free", "-Drealloc=transver_realloc"};
}

} // namespace transver
