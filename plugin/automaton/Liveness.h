//===- Liveness.h - Liveness properties -------------------------*- C++ -*-===//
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

/// The PROPERTY formulas of termination automata and of the second stage.
constexpr char EndFormula[] = "F end", ResponseFormula[] = "G F !pending";

/// What the first stage passes to the second.
struct Liveness {
  std::string Turns;     ///< name of the counter; empty without pending states
  std::string Condition; ///< C expression: the automaton is pending
  std::string Declarations; ///< to be prepended to the instrumented program
  /// source of the automata that find a repeated state
  std::string Lasso;
};

/// Returns true if Name is one of the counters that addLivenessCounters() adds.
inline bool isLivenessCounter(llvm::StringRef Name) {
  return Name == "pending_turns" || Name == "fair_turns";
}

bool hasPendingStates(const Automaton &A);

/// Turns A, which must have pending states, into the first stage's automaton.
Liveness addLivenessCounters(Automaton &A);

} // namespace transver

#endif
