//===- Gaps.h - Where the output may miss a violation -----------*- C++ -*-===//
//
// The reader of the output has a verifier, but not our report. Whatever weakens
// the meaning of "safe" is therefore announced twice: in one warning for the
// unit, and in a comment at each place in the output.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_UNIT_GAPS_H
#define TRANSVER_WEAVE_UNIT_GAPS_H

#include "clang/Basic/SourceLocation.h"
#include <string>

namespace transver {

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
    "merge the units with 'transver transform FILE...'";

} // namespace transver

#endif
