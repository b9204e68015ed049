//===- Loops.cpp - Transition invariants of nested loops ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/witness/Loops.h"
#include "driver/witness/UserText.h"

using namespace llvm;

namespace transver {

/// Returns true if \p Relation mentions only the variables \p Names.
static bool usesOnlyVariables(StringRef Relation, ArrayRef<std::string> Names) {
  bool Does = true;
  forEachWord(Relation, [&](StringRef Word) {
    Does &= isOneOf(Word, {"at", "AnyPrev", "long", "__int128"}) ||
            is_contained(Names, Word);
  });
  return Does;
}

void generalizeToAllVisits(std::vector<Invariant> &All,
                           ArrayRef<reported::Loop> Loops) {
  // Prefer the plugin's invariants, which hold everywhere in the loop.
  std::vector<Invariant> Own = invariantsIn(Loops, /*OfEnd=*/true);
  append_range(Own, All);
  for (const reported::Loop &Loop : Loops) {
    const auto IsAt = [&](const Invariant &I, unsigned Line) {
      return I.isTransition() && I.Line == Line && I.File == Loop.File;
    };
    bool IsExpressible = !Loop.MayBeReentered;
    std::string Earlier;
    for (const reported::OuterLoop &Outer : Loop.OuterLoops) {
      const auto Its =
          find_if(Own, [&](const Invariant &I) { return IsAt(I, Outer.Line); });
      IsExpressible &=
          Its != Own.end() && usesOnlyVariables(Its->Value, Outer.Variables);
      if (IsExpressible)
        Earlier += "(" + Its->Value + ") || ";
    }
    erase_if(All, [&](const Invariant &I) {
      return !IsExpressible && IsAt(I, Loop.Line);
    });
    for (Invariant &I : All)
      if (IsAt(I, Loop.Line) && !Earlier.empty())
        I.Value = Earlier + "(" + I.Value + ")";
  }
}

} // namespace transver
