//===- Bitcode.cpp - Compiling units for the loop prover ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/functions/Bitcode.h"
#include "driver/support/Clang.h"
#include "driver/support/CompileCache.h"
#include "driver/support/Files.h"
#include "driver/support/Limits.h"
#include "driver/support/StringUtils.h"
#include "driver/support/Target.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {

/// Compiles \p File to the bitcode that the engine reads.
static CompilerResult compileFile(const Compilation &Unit, StringRef File,
                                  ArrayRef<std::string> Flags,
                                  const std::string &Output,
                                  Clock::time_point Deadline) {
  std::vector<std::string> Command(1);
  if (isOver(Deadline) || !findClang(clangPath(Unit.Clang), Command[0]))
    return {};
  append_range(Command, lenientFlags(Flags));
  // __NO_CTYPE: the engine models the ctype functions, not glibc's tables.
  // A build's -fsanitize=address enables lifetime markers even if it is undone.
  for (const char *Flag : {"-fno-sanitize=all",
                           "-fno-exceptions",
                           "-fno-discard-value-names",
                           "-Xclang",
                           "-disable-O0-optnone",
                           "-w",
                           "-O0",
                           "-gdwarf-5",
                           "-gcolumn-info",
                           "-fstandalone-debug",
                           "-fdebug-compilation-dir=.",
                           "-fno-lto",
                           NoFortifyFlag,
                           "-D__NO_CTYPE",
                           "-Xclang",
                           "-disable-llvm-passes",
                           "-Xclang",
                           "-disable-lifetime-markers",
                           "-emit-llvm",
                           "-c",
                           "-o"})
    Command.push_back(Flag);
  Command.insert(Command.end(), {Output, File.str()});
  return compileCached(std::move(Command), Output, Deadline);
}

/// Compiles a unit, forcing code generation for unused and inline functions.
static CompilerResult compileUnit(const ListedUnit &U,
                                  const std::string &Output,
                                  Clock::time_point Deadline) {
  const std::string &File = U.Source.Files[0];
  auto Own = MemoryBuffer::getFile(File);
  StringRef Code = Own ? (*Own)->getBuffer() : "";
  Code.consume_front("\xEF\xBB\xBF");
  std::string Text;
  raw_string_ostream OS(Text);
  OS << "#line 1 \"";
  OS.write_escaped(File) << "\"\n" << Code << "\n\n";
  for (const json::Object *F : objectsOf(U.List, "functions"))
    OS << formatv(
        "#undef {0}\nextern __typeof__({0}) {0};\n__attribute__((used)) static "
        "__typeof__({0}) *const __transver_keeps_{0} = {0};\n",
        textOf(*F, "name"));
  const StringRef Dir = sys::path::parent_path(File);
  std::vector<std::string> Flags = {"-iquote", Dir.empty() ? "." : Dir.str()};
  append_range(Flags, U.Source.ClangFlags);
  // Keep the temporary path out of the bitcode, so that it can be cached.
  Flags.push_back("-ffile-prefix-map=" + Output + "=unit");
  // The cache tells units apart by their commands. Clang ignores this flag.
  Flags.push_back("-frandom-seed=" + File);
  if (writeWholeFile(Output + ".c", OS.str()))
    return {};
  return compileFile(U.Source, Output + ".c", Flags, Output, Deadline);
}

bool compileToBitcode(const std::deque<ListedUnit> &Units, unsigned Jobs,
                      const TemporaryDirectory &Dir,
                      std::vector<std::string> &Files,
                      Clock::time_point Deadline) {
  for (size_t I = 0; I < Units.size(); ++I)
    Files.push_back(Dir.file(std::to_string(I) + ".bc"));
  std::atomic<bool> IsGood = true;
  inParallel(Units.size(), Jobs, [&](size_t I) {
    std::vector<std::string> Flags = toolchainFlags(Units[I].Source.ClangFlags);
    Flags.push_back("-xc");
    // An empty module leaves the unit to the other engines.
    if (!compileUnit(Units[I], Files[I], Deadline).Succeeded &&
        !compileFile(Units[I].Source, "/dev/null", Flags, Files[I], Deadline)
             .Succeeded)
      IsGood = false;
  });
  return IsGood || isOver(Deadline) ||
         reportFailure(
             "clang failed to generate LLVM IR for the engine 'loops'");
}

} // namespace transver
