//===- Reactions.h - What an automaton does at a site, as a tree -*- C++ -*-===//
//
// A site has a reaction for each set of states that reach it, and a reaction has alternatives.
// Some match only under a condition that woven code asks: a pointer holds that function, a
// variable of the automaton has that value. With USEFIRST the first that matches is taken; with
// USEALL any one that does, by choice, and it is only asked where there is something to choose.
//
// The result says neither where it stands nor whether as a statement or as an expression.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_WRITE_REACTIONS_H
#define TRANSVER_WEAVE_WRITE_REACTIONS_H

#include "weave/write/Firing.h"

namespace transver {

/// All that is done at the site of F.
Code reactionsOf(Firing &F);

/// The actions of F.Alt and its move, in one of the states From.
Code actionsOf(Firing &F, llvm::ArrayRef<unsigned> From);

/// What stands where Assertion fails, or, without one, where the target is an error.
Code violation(Firing &F, const Action *Assertion = nullptr);

} // namespace transver

#endif
