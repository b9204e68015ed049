//===- Confirm.h - Confirming alarms by replay ------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Engines report false alarms, for example because they approximate a library
// function or give undefined behavior a meaning. Each alarm is therefore
// replayed (Replay.h), and dropped if the replay refutes it. An unconfirmed
// alarm is kept only if replay is inconclusive: the engine reports no inputs,
// or the violation depends on the thread schedule or on allocation failures.
// A hang that may stem from the library models must also occur without them.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PORTFOLIO_CONFIRM_H
#define TRANSVER_DRIVER_PORTFOLIO_CONFIRM_H

#include "driver/portfolio/Verdict.h"

namespace transver {

/// If F.Reply is an alarm, replays it and stores the outcome in F.Run. If the
/// alarm is rejected, F.Reply becomes "unknown", with a reason. The replay
/// stops at the time \p Last.
void confirm(const ProgramOptions &Source, const InstrumentedProgram &P,
             const TemporaryDirectory &Dir, const Limits &Within,
             EngineResult &F,
             Clock::time_point Last = Clock::time_point::max());

/// Returns true if the hang detector has confirmed the alarm of \p F. It observes
/// what the woven automaton can only assume, so the caveats of that do not apply.
bool isObservedHang(const EngineResult &F);

/// Marks \p R as confirmed if it ended in a sanitizer fault that an automaton
/// of \p P declares to be a violation.
void acceptFaultAsViolation(const InstrumentedProgram &P, Replayed &R);

} // namespace transver

#endif
