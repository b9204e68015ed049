//===- Steps.h - The steps of a counterexample ------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Prepares a trace for the HTML report and for SARIF. Each step is a JSON
// object as written by runtime/replay/steps.h, merged with the inputs and the
// violation. The key `words` holds its display text as a prefix, the values,
// and a suffix.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_REPLAY_STEPS_H
#define TRANSVER_DRIVER_REPLAY_STEPS_H

#include "driver/replay/Counterexample.h"

namespace transver {

/// Returns the steps of \p Alarm in order. Without a trace (see traceAlarm()),
/// these are just the events of \p Alarm.
std::vector<llvm::json::Object> stepsOf(const Counterexample &Alarm);

} // namespace transver

#endif
