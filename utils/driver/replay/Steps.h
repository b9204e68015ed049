//===- Steps.h - A violation step by step -----------------------*- C++ -*-===//
//
// What a violation's run did, for a page (HtmlReport.h) and for other programs
// (Results.h). Each step is an object as runtime/steps.h writes it, with the
// inputs and the violation in their places and, as `words`, what a person reads
// of it: three strings, the second of which are values.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_REPLAY_STEPS_H
#define TRANSVER_DRIVER_REPLAY_STEPS_H

#include "driver/replay/Counterexample.h"

namespace transver {

/// The steps of Run and of its violation, in their order. Where the run has not
/// told them (traceAlarm() lets it), they are the events of Alarm.
llvm::json::Array stepsOf(const Counterexample &Alarm, const Replayed &Run);

} // namespace transver

#endif
