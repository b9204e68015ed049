//===- Liveness.h - Liveness properties -------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// `G(request -> F reply)` is expressed by an automaton with a PENDING STATE: no
// execution may stay in pending states forever or terminate in one. The
// property is woven in two stages. The first weaves the automaton together with
// a counter of its transitions into and out of pending states. The automaton's
// state is then an ordinary program variable, and the second stage checks a
// form of termination: it looks for a repeated state (or fails to find a
// ranking function) while the automaton is pending and the counter is
// unchanged.
//
// If there are FAIR states, only executions that enter them infinitely often
// count.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_AUTOMATON_LIVENESS_H
#define TRANSVER_AUTOMATON_LIVENESS_H

#include "automaton/Automaton.h"
#include "llvm/ADT/StringRef.h"

namespace transver {

/// The formulas in the PROPERTY clause that identify a termination automaton
/// (EndFormula) and the automaton generated for the second stage of a liveness
/// check (ResponseFormula).
constexpr char EndFormula[] = "F end", ResponseFormula[] = "G F !pending";

/// The information that the first stage of a liveness check, which weaves the
/// automaton, passes to the second stage, which searches for a repeated state.
struct Liveness {
  /// The name of the variable that counts transitions into and out of pending
  /// states; empty if there are no such states.
  std::string Turns;
  /// A C expression that is true while the automaton is in a pending state.
  std::string Condition;
  /// Declarations to prepend to the instrumented program.
  std::string Declarations;
  /// The source text of the automata that search for a repeated state.
  std::string Lasso;
};

/// Returns true if Name is one of the counters that addLivenessCounters() adds.
inline bool isLivenessCounter(llvm::StringRef Name) {
  return Name == "pending_turns" || Name == "fair_turns";
}

bool hasPendingStates(const Automaton &A);

/// Extends \p A with two counters: one for its transitions into and out of
/// pending states, and one for its transitions into fair states. \p A must have
/// a pending state.
Liveness addLivenessCounters(Automaton &A);

} // namespace transver

#endif
