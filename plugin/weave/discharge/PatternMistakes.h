//===- PatternMistakes.h - Patterns that cannot match -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A pattern with a misspelled function, or with the wrong number of arguments,
// matches nothing, so the program would be proved correct trivially.
//
// In a whole program it is suspicious that an automaton cannot reach an error.
// One unit of several need not use any function that the automaton names, so a
// warning needs evidence in the unit: it uses the function with other
// parameters, or uses one whose name is a slip of the pen away.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_DISCHARGE_PATTERNMISTAKES_H
#define TRANSVER_WEAVE_DISCHARGE_PATTERNMISTAKES_H

#include "automaton/Automaton.h"
#include "clang/AST/ASTContext.h"

namespace transver {

struct UnitWeave;

/// Returns true if a function in a pattern of \p A would cause a warning in the
/// whole program \p Context.
bool hasMistakenCallee(const Automaton &A, const clang::ASTContext &Context);

/// Warns about the patterns of the user's automaton number \p Index that cannot
/// match, and withdraws its soundness claim. \p HasMatched tells whether any of
/// its transitions matches in this unit.
void reportPatternMistakes(UnitWeave &Unit, unsigned Index, bool HasMatched);

} // namespace transver

#endif
