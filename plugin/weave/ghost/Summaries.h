//===- Summaries.h - Write summaries as symbols -----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The unit that defines a function `f` with a summary (weave/shadow/WriteSummary.h)
// defines the constant `__transver_summary_f`. A unit that calls `f` in a loop
// defines it weakly as 0, which makes the call a barrier. So an alarm never rests
// on a unit that is missing or was not instrumented.
//
// Before the call, the caller logs the objects that `f` may write. What only the
// callee's unit can name is saved and compared there, by `__transver_state_f`:
// its globals, and one object of a type that the caller does not know.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_GHOST_SUMMARIES_H
#define TRANSVER_WEAVE_GHOST_SUMMARIES_H

#include "weave/ghost/Equality.h"
#include "weave/shadow/Plan.h"
#include "weave/shadow/WriteSummary.h"

namespace transver {

/// Returns true if the callee of \p Call is in another unit, and might have a summary.
bool mayHaveSummary(const clang::CallExpr &Call);

/// Returns the types of the objects that the caller logs for \p Call, by
/// argument. A type is null if the argument's target cannot be logged.
llvm::SmallVector<clang::QualType, 4>
loggedTargets(const clang::CallExpr &Call);

/// Uses the summaries of other units.
class SummaryImporter {
public:
  explicit SummaryImporter(UnitWeave &Unit) : Unit(Unit) {}

  /// Returns the code that precedes \p Call. It runs only if \p Saving holds.
  /// \p Log returns the code that logs the target of a pointer to the given type.
  Code before(const clang::CallExpr &Call, const OperandText &Text,
              const Code &Saving,
              llvm::function_ref<Code(clang::QualType, const Code &)> Log);

  /// The statements that make the other units save their states, and the conditions that those differ.
  Codes Save, Differs;

private:
  UnitWeave &Unit;
  llvm::StringSet<> Declared;
};

/// Defines the summaries of this unit's external functions.
class SummaryExporter {
public:
  SummaryExporter(UnitWeave &Unit, const UnitEffects &Effects,
                  Equality &Compare)
      : Unit(Unit), Effects(Effects), Compare(Compare), Summaries(Effects) {}

  /// Returns the definitions for the end of the output.
  Codes epilogue();

private:
  /// Returns the body of the function that compares \p Globals and, unless that is null, an object of type \p Opaque.
  Code writeStateFunction(llvm::ArrayRef<const clang::VarDecl *> Globals,
                          clang::QualType Opaque);

  UnitWeave &Unit;
  const UnitEffects &Effects;
  Equality &Compare;
  WriteSummaries Summaries;
};

} // namespace transver

#endif
