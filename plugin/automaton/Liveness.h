//===- Liveness.h - Something good happens at last --------------*- C++ -*-===//
//
// `G(request -> F reply)` is an automaton with a PENDING STATE: no run may stay in
// such states for ever, or end there. That is woven in two steps. First the
// automaton is, with a counter of its turns into and out of pending states. Then
// its state is a variable like any other of the program, and what is left to be
// asked is termination: a state recurs (or nothing falls) while the automaton
// waits and makes no turn.
//
// If some state is FAIR, only runs count that enter such states again and again.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_AUTOMATON_LIVENESS_H
#define TRANSVER_AUTOMATON_LIVENESS_H

#include "automaton/Automaton.h"
#include "llvm/ADT/StringRef.h"

namespace transver {

/// The formula of automata that ask whether each run ends, and that of the second
/// step here.
constexpr char EndFormula[] = "F end", ResponseFormula[] = "G F !pending";

/// What the second step has to know of the first.
struct Liveness {
  std::string Turns;     ///< the counter's name in the woven text; empty: none
  std::string Condition; ///< that the automaton waits
  std::string Declarations; ///< have to stand before that text
  std::string Lasso;        ///< automata that look for a state that recurs
};

/// Whether a variable of an automaton is one of the counters, which its author has not
/// written.
inline bool isLivenessCounter(llvm::StringRef Name) {
  return Name == "pending_turns" || Name == "fair_turns";
}

bool hasPendingStates(const Automaton &A);

/// Makes A, which has such states, the automaton of the first step.
Liveness addLivenessCounters(Automaton &A);

} // namespace transver

#endif
