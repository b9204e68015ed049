//===- Trace.h - Replay with an execution trace -----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_REPLAY_TRACE_H
#define TRANSVER_DRIVER_REPLAY_TRACE_H

#include "driver/program/InstrumentedProgram.h"
#include "driver/replay/Replay.h"

namespace transver {

/// The detail of a trace: every step, or only the branches taken.
enum class Traced { Steps, Branches };

/// Replays the alarm \p A in a variant of the program \p P that records a
/// trace. The result is unconfirmed if that variant cannot be built or shows no
/// violation.
Replayed traceAlarm(const ProgramOptions &Source, const InstrumentedProgram &P,
                    const EngineAlarm &A, const TemporaryDirectory &Dir,
                    Traced Detail);

} // namespace transver

#endif
