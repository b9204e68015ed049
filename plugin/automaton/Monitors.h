//===- Monitors.h - Automata as run-time monitors ---------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A verifier explores each nondeterministic choice of an automaton on a path of
// its own. A monitor has only one execution, so it keeps the set of all
// configurations (a state and the values of the variables) that the choices
// lead to (utils/runtime/monitor/configurations.c). This file decides what a
// configuration consists of, or why an automaton cannot be monitored.
//
// Shared by the weaver, which emits calls to the runtime library, and
// transver-cc, which links it.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_AUTOMATON_MONITORS_H
#define TRANSVER_AUTOMATON_MONITORS_H

#include "automaton/Automaton.h"
#include "llvm/ADT/DenseMap.h"

namespace transver {

/// The argument of a NATIVE clause by which an automaton declares that its sets
/// of memory blocks (BLOCKS) model the heap. When the program is executed,
/// queries on these sets can then be answered by AddressSanitizer
/// (weave/ghost/Watched.h).
constexpr const char *MonitorsHeap = "monitor heap";

/// The prefix of a NATIVE clause that names a sanitizer, which transver-cc uses
/// instead of the automaton.
constexpr const char *MonitoredBySanitizer = "monitor -fsanitize=";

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

/// How an automaton is monitored in a separately compiled program.
struct MonitorPlan {
  /// The reason why the automaton cannot be monitored, or an empty string.
  std::string Refusal;
  /// True if the monitor keeps a set of configurations. The remaining members
  /// are meaningful only then.
  bool KeepsConfigurations = false;
  bool IsPerThread = false; ///< Each thread has its own set.
  /// The variables that may depend on a choice.
  std::vector<const Local *> Dependent;
  /// The other assigned variables, on which all configurations agree.
  std::vector<const Local *> Common;
  /// The dependent variable by which the set is indexed, or null. It affects
  /// only the speed of the monitor.
  const Local *Key = nullptr;
  /// Maps each occurrence of a variable that is merely tested for equality to
  /// the other operand, or to null if it is used as a truth value.
  llvm::DenseMap<const CExpr *, const CExpr *> ComparedWith;
};

/// Plans the monitor for \p A. The result points into \p A.
MonitorPlan planMonitor(const Automaton &A);

} // namespace transver

#endif
