//===- ListedUnit.cpp - Indexing translation units ------------------------===//

#include "driver/check/Modular.h"
#include "driver/check/PluginOptions.h"
#include "driver/support/Clang.h"
#include "driver/support/CompileCommands.h"
#include "driver/support/Files.h"
#include "driver/support/Limits.h"
#include "driver/support/Paths.h"
#include "driver/support/StringUtils.h"
#include "driver/support/Target.h"

using namespace llvm;

namespace transver {

const json::Object *ListedUnit::function(StringRef Name) const {
  for (const json::Object *F : objectsOf(List, "functions"))
    if (textOf(*F, "name") == Name)
      return F;
  return nullptr;
}

std::vector<CheckedFunction> functionsOf(const std::deque<ListedUnit> &Units) {
  std::vector<CheckedFunction> All;
  std::set<std::tuple<std::string, unsigned, std::string>> Seen;
  for (const ListedUnit &U : Units)
    for (const json::Object *O : objectsOf(U.List, "functions")) {
      CheckedFunction F;
      F.Name = textOf(*O, "name");
      F.File = textOf(*O, "file");
      F.Key = textOf(*O, "key");
      F.Line = numberOf(*O, "line");
      F.Unit = &U;
      F.Listed = O;
      for (const json::Object *At : objectsOf(*O, "reaches"))
        F.Reaches.push_back({textOf(*At, "file"),
                             {numberOf(*At, "first"), numberOf(*At, "last")}});
      if (Seen.insert({F.File, F.Line, F.Name}).second)
        All.push_back(std::move(F));
    }
  return All;
}

bool argumentsOfUnits(const Compilation &Source, ArrayRef<std::string> Files,
                      std::vector<Compilation> &Each) {
  for (const std::string &File : Files) {
    if (any_of(Each, [&](const Compilation &A) { return A.Files[0] == File; }))
      continue;
    if (File == "-")
      return reportFailure(
          "checking functions reads each file several times, so it "
          "cannot be standard input");
    Compilation &Own = Each.emplace_back(forOneFile(Source, File));
    if (!useCompileCommands(Own) || !checkInputFiles(Own))
      return false;
  }
  return true;
}

bool listUnits(const Compilation &Source, ArrayRef<std::string> Files,
               unsigned Jobs, std::deque<ListedUnit> &Units) {
  std::vector<Compilation> Each;
  return argumentsOfUnits(Source, Files, Each) &&
         listUnits(Each, Jobs, /*Complains=*/true, Units) && !Units.empty();
}

bool listUnits(ArrayRef<Compilation> Each, unsigned Jobs, bool Complains,
               std::deque<ListedUnit> &Units, Clock::time_point Deadline) {
  TemporaryDirectory Dir;
  if (!Dir.createOrReport())
    return false;
  std::vector<std::vector<std::string>> PluginArgs;
  for (const Compilation &Own : Each) {
    if (targetOfFlags(Own.ClangFlags) != targetOfFlags(Each[0].ClangFlags))
      return reportFailure(
          "'" + Each[0].Files[0] + "' and '" + Own.Files[0] +
          "' are compiled for different targets; name the files of one "
          "target with --functions");
    Units.push_back({Own});
    PluginArgs.push_back(
        {"dump-cfa=functions",
         "output=" + Dir.file(std::to_string(PluginArgs.size()))});
    if (!addProjectOptions(Own, PluginArgs.back()))
      return false;
  }
  inParallel(Units.size(), Jobs, [&](size_t I) {
    const Compilation &Own = Units[I].Source;
    const std::string List = Dir.file(std::to_string(I));
    const Activity Parsing(Own.Files[0], "clang");
    if (runOnInputUntil(Own, PluginArgs[I], {"-fsyntax-only", "-w"},
                        List + ".log", Deadline))
      Units[I].List = objectIn(List);
  });
  for (size_t I = 0; Complains && I < Units.size(); ++I)
    errs() << readRegularFile(Dir.file(std::to_string(I) + ".log"));
  erase_if(Units, [](const ListedUnit &U) { return U.List.empty(); });
  return true;
}

std::vector<std::string> filesOfProgram(const ListedUnit &First,
                                        ArrayRef<const ListedUnit *> Others,
                                        StringRef Dir) {
  std::vector<std::string> Files = {First.Source.Files[0]};
  for (const ListedUnit *U : Others) {
    Files.push_back(U->Source.Files[0]);
    if (U->Source.ClangFlags == First.Source.ClangFlags)
      continue;
    Files.back() = (Dir + "/unit-" + Twine(Files.size()) + ".i").str();
    if (semanticFlags(U->Source.ClangFlags) !=
            semanticFlags(First.Source.ClangFlags) ||
        runOnInput(U->Source, {}, {"-w", "-E", "-o", Files.back()}))
      return {};
  }
  return Files;
}

} // namespace transver
