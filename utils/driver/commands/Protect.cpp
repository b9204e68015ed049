//===- Protect.cpp - Keeping outputs off the user's files -----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/commands/Protect.h"
#include "driver/support/CompileCommands.h"
#include "shared/OwnFiles.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/FileSystem.h"

using namespace llvm;

namespace transver {

bool protectUsersFiles(const Arguments &Args) {
  // Each existing output, and whether it is a source file whatever its name.
  std::vector<std::pair<std::string, bool>> Outputs = {
      {Args.Output.Page, false}};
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
  for (const auto &[Path, IsSource] : Outputs)
    if (const std::string Objection =
            objectionToWriting(Path, Inputs, IsSource);
        !Objection.empty())
      return reportFailure(Objection);
  return true;
}

} // namespace transver
