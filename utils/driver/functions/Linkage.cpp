//===- Linkage.cpp - What a function needs from other units ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/functions/Linkage.h"
#include "driver/support/StringUtils.h"
#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace transver {

Linkage::Linkage(const std::deque<ListedUnit> &Units) {
  for (const ListedUnit &U : Units)
    for (const json::Object *Each : objectsOf(U.List, "exports"))
      Definitions[textOf(*Each, "name")].emplace_back(&U, Each);
}

ReachedCode Linkage::reachedBy(const CheckedFunction &F) const {
  ReachedCode Result;
  Result.HandsOverPointer = F.Listed->getBoolean("returnsPointer") == true;
  SetVector<std::pair<const ListedUnit *, const json::Object *>> Reached;
  Reached.insert({F.Unit, F.Listed});
  // A file may be compiled in several configurations, of which one is linked.
  StringMap<const ListedUnit *> UnitOfFile = {
      {F.Unit->Source.Files[0], F.Unit}};
  for (size_t I = 0; I < Reached.size(); ++I) {
    const auto [Unit, Entry] = Reached[I];
    Result.HandsOverPointer |= Entry->getBoolean("leavesPointer") == true;
    for (const std::string &Name : textsOf(*Entry, "imports")) {
      auto All = Definitions.lookup(Name);
      erase_if(All, [&, Unit = Unit](const auto &Each) {
        return Each.first->Source.Files == Unit->Source.Files;
      });
      if (All.empty() || any_of(All, [&](const auto &Each) {
            return Each.first->Source.Files != All[0].first->Source.Files;
          }))
        continue;
      // Prefer the configuration that goes with that of the function.
      llvm::partition(All, [&](const auto &Each) {
        return Each.first->Source.ClangFlags == F.Unit->Source.ClangFlags;
      });
      const auto [Known, IsNew] =
          UnitOfFile.try_emplace(All[0].first->Source.Files[0], All[0].first);
      if (IsNew)
        Result.Others.push_back(Known->second);
      for (const auto &Each : All)
        if (Each.first == Known->second)
          Reached.insert(Each);
    }
  }
  return Result;
}

} // namespace transver
