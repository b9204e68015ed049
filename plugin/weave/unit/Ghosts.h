//===- Ghosts.h - An automaton's variables in C ----------------*- C++ -*-===//
//
// The variables of an automaton, and the state that it is in, are ghosts:
// global variables of the output that the program does not know.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_UNIT_GHOSTS_H
#define TRANSVER_WEAVE_UNIT_GHOSTS_H

#include "automaton/Automaton.h"
#include "code/Code.h"
#include "llvm/ADT/StringMap.h"

namespace transver {

/// The ghosts of one automaton in the output.
struct Ghosts {
  llvm::StringMap<Code> Locals; ///< by the automaton's name for them
  Code State;                   ///< the state variable, if one is kept
  /// The state variable is a set of states, as bits: nobody chooses for a
  /// monitor, so it follows all branches of a fork.
  bool IsSet = false;
};

/// The definition of an automaton variable, without its storage class.
Code defineLocal(const Local &L, const Code &Name);
/// The declaration of a pointer to it.
Code definePointer(const Local &L, const Code &Name);
/// True if each activation has its own.
inline bool isAuto(const Local &L) { return L.Storage == "auto"; }
/// True if each thread has its own.
inline bool isOfThread(const Local &L) {
  return !L.Storage.empty() && !isAuto(L);
}

/// A state of which several transitions may be taken.
bool hasForks(const Automaton &A);

/// Why a monitor cannot follow all branches of A's forks; empty if it can.
const char *whyNoSet(const Automaton &A);

} // namespace transver

#endif
