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

/// The C expressions that denote the ghosts of one automaton.
struct Ghosts {
  llvm::StringMap<Code> Locals; ///< Keyed by the name in the automaton.
  /// The state variable; empty if none is needed.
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

/// Returns true if \p A is nondeterministic: some state has several transitions
/// and is not USEFIRST.
bool hasForks(const Automaton &A);

/// Returns why \p A cannot be tracked as a set of states, or an empty string if
/// it can.
const char *checkStateSetSupport(const Automaton &A);

} // namespace transver

#endif
