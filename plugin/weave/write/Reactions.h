//===- Reactions.h - Code for an automaton's reactions ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A site has one reaction for each group of automaton states that behave alike
// there, and a reaction has one alternative for each transition that may match.
// An alternative may have a run-time guard, for example that a function pointer
// has a certain target or that an automaton variable has a certain value.
//
// In a USEFIRST state, the first matching alternative is taken. In a USEALL
// state, one is chosen nondeterministically; no choice is generated for
// alternatives that exclude each other.
//
// The resulting tree can be printed as a statement or as an expression.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_WRITE_REACTIONS_H
#define TRANSVER_WEAVE_WRITE_REACTIONS_H

#include "weave/write/Firing.h"

namespace transver {

/// Returns the code that runs the automaton's matching transitions at F.S.
Code translateReactions(Firing &F);

/// Returns the code for the actions and the state change of the current
/// transition F.Alt, given that the automaton is in one of the states \p From.
Code translateActions(Firing &F, llvm::ArrayRef<unsigned> From);

/// Returns the code that reports the failure of \p Assertion or, if that is
/// null, a transition to an error state.
Code violation(Firing &F, const Action *Assertion = nullptr);

} // namespace transver

#endif
