//===- Spin.h - Loops that wait for nothing ---------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// An event loop can nearly always be ended by a clock, a signal or a new client,
// so it is not infinite. It still *spins* if it never blocks, because of an
// event or an error that it does not handle. To see that, the loop is emulated
// with the outside world frozen as it is now. This is an observation, and leads
// only to warnings.
//
// A loop that polls for something that has not happened yet is not reported,
// unless its timeout looks computed.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HANGS_ANALYSIS_SPIN_H
#define TRANSVER_HANGS_ANALYSIS_SPIN_H

#include "hangs/analysis/Loop.h"
#include "hangs/machine/Kernel.h"

namespace transver::hangs {

/// Returns the call among M.kernel().Seen that best explains why the emulated
/// iterations have achieved nothing, or null.
const IdleCall *findCause(Machine &M);

/// Returns a warning if the loop spins in the state \p Start, which must have
/// written no memory. Leaves the machine frozen.
std::optional<LoopResult> findSpin(Machine &M, const State &Start);

} // namespace transver::hangs

#endif
