//===- Instance.h - An automaton at one loop or function --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_WEAVE_UNIT_INSTANCE_H
#define TRANSVER_WEAVE_UNIT_INSTANCE_H

#include "weave/shadow/Plan.h"
#include "weave/unit/Ghosts.h"

namespace transver {

/// The ghost variables and generated code that an automaton declared FOR EACH
/// LOOP or FOR EACH FUNCTION has for one particular loop or function. Created
/// by weave/ghost/Shadows.h.
struct Instance {
  const Place *P = nullptr;
  std::string Number; ///< The suffix of the names of its ghosts.
  Ghosts G;
  Codes Save; ///< The statements that save the program state (SAVE).
  /// The program state differs from the saved one (DIFFERS) if any of these
  /// conditions holds.
  Codes Differs;
  /// The condition under which the current iteration is scheduled to save the
  /// program state (weave/ghost/Schedule.cpp). Set only if the output is
  /// executed rather than verified.
  Code Due;
  /// The code for the automaton's nondeterministic choice, NONDET(), of whether
  /// to save the program state. If empty, the default code from
  /// Shadows::choice() is used.
  Code Choice;
  /// Declarations to insert before the loop or at the start of the function.
  Codes Declarations;
  /// The statements that reset the ghost variables when the loop is entered.
  Codes Resets;
  /// The ghost variables that are declared as local variables of the
  /// instrumented function, with the names that they have in the output.
  /// Generated helper functions receive them by address.
  std::vector<Local> OfFunction;
  /// The number of variables that this loop or function takes from the shared
  /// pool of shadow copies, by type.
  llvm::StringMap<unsigned> SharedUsed;
  /// A scalar part of the recorded state, printed when a violation is
  /// explained.
  struct Shown {
    std::string Name;
    Code Text;
    clang::QualType Type;
    /// The condition under which the value is initialized and may be read.
    /// Empty if it can always be read.
    Code IfAssigned;
  };
  std::vector<Shown> State;
};

} // namespace transver

#endif
