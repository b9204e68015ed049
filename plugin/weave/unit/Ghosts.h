//===- Ghosts.h - Ghost variables of an automaton ---------------*- C++ -*-===//
//
// The variables and the current state of an automaton become ghost variables:
// the instrumentation reads and writes them, the original program never does.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_UNIT_GHOSTS_H
#define TRANSVER_WEAVE_UNIT_GHOSTS_H

#include "automaton/Automaton.h"
#include "code/Code.h"
#include "llvm/ADT/StringMap.h"

namespace transver {

/// The C expressions for the ghost variables that hold the variables and the
/// current state of one automaton.
struct Ghosts {
  /// The ghost variable for each automaton variable, keyed by the name that the
  /// automaton uses.
  llvm::StringMap<Code> Locals;
  /// The variable that holds the automaton's current state. Empty if the state
  /// is known statically everywhere.
  Code State;
  /// True if the state variable is a bit set of states. A run-time monitor
  /// cannot choose between transitions nondeterministically, so it takes all of
  /// them at once.
  bool IsSet = false;
};

/// Returns the definition of automaton variable \p L, without a storage class.
Code defineLocal(const Local &L, const Code &Name);
/// Returns the declaration of \p Name as a pointer to the type of \p L.
Code definePointer(const Local &L, const Code &Name);
/// Returns true if each function activation has its own copy of \p L.
inline bool isAuto(const Local &L) { return L.Storage == "auto"; }
/// Returns true if each thread has its own copy of \p L.
inline bool isThreadLocal(const Local &L) {
  return !L.Storage.empty() && !isAuto(L);
}

/// Returns true if automaton \p A is nondeterministic: some state has several
/// transitions and is not declared USEFIRST, which would select the first
/// matching one.
bool hasForks(const Automaton &A);

/// Returns the reason why the nondeterministic automaton \p A cannot be
/// monitored at run time by keeping a bit set of its possible states. Returns
/// an empty string if it can be.
const char *checkStateSetSupport(const Automaton &A);

} // namespace transver

#endif
