//===- ListedUnit.cpp - Indexing translation units ------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/check/ListedUnit.h"
#include "driver/support/Clang.h"
#include "driver/support/CompileCache.h"
#include "driver/support/Files.h"
#include "driver/support/Limits.h"
#include "driver/support/Paths.h"
#include "driver/support/StringUtils.h"
#include "driver/support/Target.h"
#include "llvm/ADT/StringSet.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/Path.h"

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
  std::map<std::tuple<std::string, unsigned, std::string>, std::string> Seen;
  StringMap<StringSet<>> KeysOfFile;
  StringMap<unsigned> Variants;
  for (const ListedUnit &U : Units) {
    const std::string &File = U.Source.Files[0],
                      Variant = utostr(Variants[File]++);
    for (const json::Object *O : objectsOf(U.List, "functions")) {
      CheckedFunction F;
      F.Name = textOf(*O, "name");
      F.File = textOf(*O, "file");
      F.Key = textOf(*O, "key");
      F.Line = numberOf(*O, "line");
      F.Unit = &U;
      F.Listed = O;
      for (const json::Value &Index : *O->getArray("reaches"))
        F.Reaches.push_back(&U.Bodies[*Index.getAsInteger()]);
      // The key of a header's function differs in each unit that includes it.
      const auto [First, IsNew] = Seen.insert(
          {{F.Reaches[0]->RealFile, F.Line, textOf(*O, "code") + Variant},
           F.Key});
      if (KeysOfFile[File].insert(F.Key).second &&
          (IsNew || (F.File == File && First->second != F.Key)))
        All.push_back(std::move(F));
    }
  }
  return All;
}

bool listUnits(const Compilation &Source, ArrayRef<std::string> Files,
               unsigned Jobs, std::deque<ListedUnit> &Units) {
  std::vector<Compilation> Each;
  return argumentsOfUnits(Source, Files, Each) &&
         listUnits(Each, Jobs, /*Complains=*/true, Units) && !Units.empty();
}

bool listUnits(ArrayRef<Compilation> Each, unsigned Jobs, bool Complains,
               std::deque<ListedUnit> &Units, Clock::time_point Deadline) {
  for (const Compilation &Own : Each) {
    if (targetOfFlags(Own.ClangFlags) != targetOfFlags(Each[0].ClangFlags))
      return reportFailure(
          "'" + Each[0].Files[0] + "' and '" + Own.Files[0] +
          "' are compiled for different targets; name the files of one "
          "target with --list functions");
    Units.push_back({Own});
    if (!readProjectFile(projectFileOf(Own)))
      return false;
  }
  std::vector<std::string> Logs(Units.size());
  inParallel(Units.size(), Jobs, [&](size_t I) {
    ListedUnit &U = Units[I];
    const Activity Parsing(formatv("{0} ({1} of {2})",
                                   sys::path::filename(U.Source.Files[0]),
                                   I + 1, Units.size()),
                           "clang");
    UnitIndex Result = indexUnit(U.Source, Deadline);
    Logs[I] = std::move(Result.Diagnostics);
    if (!Result.Succeeded)
      return;
    U.Inputs = std::move(Result.Inputs);
    U.Inputs.push_back(U.Source.Files[0]);
    U.List = parseObject(Result.Functions);
    for (const json::Object *At : objectsOf(U.List, "bodies"))
      U.Bodies.push_back({textOf(*At, "file"),
                          realPath(textOf(*At, "file")),
                          {numberOf(*At, "first"), numberOf(*At, "last")}});
    U.List.erase("bodies");
  });
  // A missing generated header breaks hundreds of units in the same way.
  erase_if(Logs, [](const std::string &Log) { return Log.empty(); });
  if (Complains)
    errs() << join(ArrayRef<std::string>(Logs).take_front(3), "");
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

Compilation withBuildsOf(const ListedUnit &First,
                         ArrayRef<const ListedUnit *> Others) {
  Compilation Source = First.Source;
  for (const ListedUnit *U : Others)
    append_range(Source.Build, U->Source.Build);
  return Source;
}

} // namespace transver
