//===- Protect.cpp - Keeping outputs off the user's files -----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/commands/Commands.h"
#include "driver/project/Project.h"
#include "driver/support/Clang.h"
#include "driver/support/CompileCommands.h"
#include "driver/support/Limits.h"
#include "driver/support/Paths.h"
#include "shared/OwnFiles.h"
#include "shared/Wildcards.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/FileSystem.h"

using namespace llvm;

namespace transver {

/// Returns the files that \p Units include, whatever their names.
static std::vector<std::string> includedFiles(const Compilation &Source,
                                              ArrayRef<std::string> Units) {
  std::vector<std::string> Files;
  std::vector<Compilation> Each;
  TemporaryDirectory Dir;
  if (Dir.create() || is_contained(Units, "-") ||
      !argumentsOfUnits(Source, Units, Each))
    return {};
  for (const Compilation &Unit : Each) {
    runProcess(withInput(Unit, {clangPath(Unit.Clang), "-M", "-MG", "-MF",
                                Dir.file("rule")}),
               "", Dir.file("log"), {after(60)});
    append_range(Files, parseDependencyFile(readTrustedFile(Dir.file("rule"))));
  }
  return Files;
}

bool protectUsersFiles(const Arguments &Args) {
  // Each existing output, and whether it is a source file whatever its name.
  std::vector<std::pair<std::string, bool>> Outputs;
  if (Args.Output.Page != Args.get("--report"))
    Outputs.emplace_back(Args.Output.Page, false);
  std::vector<std::string> Inputs = Args.namedFiles();
  for (const auto &[Name, Value] : Args.Options) {
    if (Name == OSSFuzzOption.Name)
      for (const char *File : {"harness.c", "harness.dict", "project.yaml",
                               "build.sh", "Dockerfile"})
        Outputs.emplace_back(Value + "/" + File, true);
    else if (Name == ValidateOption.Name || Name == TestsOption.Name)
      Inputs.push_back(Value);
    else if (is_contained(ArrayRef<StringRef>{"-o", "--report", "--json",
                                              "--sarif", "--junit", "--witness",
                                              "--write-test", "--findings"},
                          Name))
      Outputs.emplace_back(Value, false);
  }
  for (size_t I = 0; I < Outputs.size(); ++I)
    for (size_t K = 0; K < I; ++K)
      if (const StringRef Path = Outputs[I].first;
          !Path.empty() && Path != "-" && Path.take_front(5) != "/dev/" &&
          isSamePath(Path, Outputs[K].first))
        return reportFailure("'" + Path + "' is the name of two outputs");
  erase_if(Outputs,
           [](auto &Each) { return !sys::fs::is_regular_file(Each.first); });
  if (Outputs.empty())
    return true;
  std::vector<std::string> Units = Args.Files;
  if (!filesOfBuild(Args, Units))
    return false;
  append_range(Inputs, Args.Files);
  append_range(Inputs, Units);
  Inputs.push_back(databaseOf(Args));
  for (const std::string &Dir : Args.CorpusDirs)
    append_range(Inputs, filesBelow(Dir));
  for (const std::string &Flag : Args.ClangFlags)
    Inputs.push_back(StringRef(Flag).ltrim('@').str());
  if (any_of(make_first_range(Outputs), [](StringRef Path) {
        return !isOwnFile(Path) && objectionToWriting(Path).empty() &&
               !readTrustedFile(Path).empty() &&
               !matchesAny(Path, "*.json *.sarif *.xml *.html *.yml *.graphml");
      }))
    append_range(Inputs, includedFiles(Args, Units));
  for (const auto &[Path, IsSource] : Outputs)
    if (const std::string Objection =
            objectionToWriting(Path, Inputs, IsSource);
        !Objection.empty())
      return reportFailure(Objection);
  return true;
}

} // namespace transver
