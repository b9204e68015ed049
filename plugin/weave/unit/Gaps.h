//===- Gaps.h - Where the output may miss a violation -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The reader of the output has a verifier, but not our report. Whatever weakens
// the meaning of "safe" is therefore announced twice: in one warning for the
// unit, and in a comment at each place in the output.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_UNIT_GAPS_H
#define TRANSVER_WEAVE_UNIT_GAPS_H

#include "support/Locations.h"
#include "clang/Basic/SourceLocation.h"
#include <string>
#include <vector>

namespace transver {

struct UnitWeave;

/// A place at which the output may miss a violation.
struct Gap {
  /// The start of a statement or function. Invalid for the unit as a whole.
  clang::SourceLocation Loc;
  /// A clause such as "this loop is not checked: it runs assembly code".
  std::string Reason;
  /// What the user can do about it, in the imperative.
  std::string Remedy;
};

/// The remedy for what a unit cannot know about the other units.
constexpr const char *MergeUnits =
    "merge the units with 'transver transform --property NAME FILE...'";

/// The remedy for what no instrumentation for a verifier observes.
constexpr const char *UseOtherEngines =
    "use 'transver check', which also executes the program";

/// The number of gaps that the warning lists.
constexpr unsigned MaxListedGaps = 4;

/// Returns true if the gaps of \p Unit will be announced.
bool announcesGaps(const UnitWeave &Unit);

/// Adds a gap for a \p Caveat of the report.
void addGap(UnitWeave &Unit, const LocatedReason &Caveat,
            llvm::StringRef Remedy = UseOtherEngines);

/// Reports the warning and inserts the comments. Those about the unit as a
/// whole are appended to \p Prologue.
void announceGaps(UnitWeave &Unit, std::vector<std::string> &Prologue);

} // namespace transver

#endif
