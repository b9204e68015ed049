//===- Monitor.h - Calls of the monitors' runtime library -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Separately compiled units pass their messages to utils/runtime/monitor, and
// let it run a nondeterministic automaton in all of its configurations
// (automaton/Monitors.h):
//
//   if (__transver_step_begin(&set, where, variables...))
//     do { transitions } while (__transver_step_next());
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_WRITE_MONITOR_H
#define TRANSVER_WEAVE_WRITE_MONITOR_H

#include "weave/write/Firing.h"

namespace transver {

/// Returns the code that reports the failure of \p Assertion or, if that is
/// null, the error that the current transition leads to.
Code emitMonitorViolation(Firing &F, const Action *Assertion);

/// Returns a statement that runs \p Body in each configuration.
Code emitForEachConfiguration(Firing &F, const Code &Body);

/// Returns the lvalue for \p Name, an occurrence of MonitorPlan::Key.
/// Evaluating it tells the runtime library how the key is used.
Code emitKeyUse(Firing &F, const CExpr &Name);

/// Returns a nondeterministic Boolean.
Code emitChoice(Firing &F);

/// Returns the code that ends the path or, if the monitor keeps a set of
/// configurations, discards the current one.
Code emitStop(Firing &F);

} // namespace transver

#endif
