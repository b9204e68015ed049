//===- Ghosts.h - Ghost variables of an automaton ---------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The variables and the current state of an automaton become ghost variables:
// the instrumentation reads and writes them, the original program never does.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_UNIT_GHOSTS_H
#define TRANSVER_WEAVE_UNIT_GHOSTS_H

#include "automaton/Monitors.h"
#include "shared/code/Code.h"
#include "llvm/ADT/StringMap.h"

namespace transver {

/// The C expressions for the ghost variables that hold the variables and the
/// current state of one automaton.
struct Ghosts {
  /// The ghost variable for each automaton variable, keyed by the name that the
  /// automaton uses.
  llvm::StringMap<Code> Locals;
  /// The definitions that are emitted only on first use, with the same keys.
  llvm::StringMap<Code> Deferred = {};
  /// The variable that holds the automaton's current state. Empty if the state
  /// is known statically everywhere.
  Code State;
  /// True if the state variable is a bit set of states. A run-time monitor
  /// cannot choose between transitions nondeterministically, so it takes all of
  /// them at once.
  bool IsSet = false;
  /// Non-null if a monitor keeps a set of configurations, which it loads into
  /// the ghost variables one at a time.
  std::shared_ptr<const MonitorPlan> Monitor = {};
  Code Configurations = {}; ///< The variable that points to that set.
};

/// Returns the definition of automaton variable \p L, without a storage class.
Code defineLocal(const Local &L, const Code &Name);
/// Returns the declaration of \p Name as a pointer to the type of \p L.
Code definePointer(const Local &L, const Code &Name);

} // namespace transver

#endif
