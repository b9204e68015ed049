//===- Trend.h - Observing whether a loop makes progress --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A heuristic for warnings. It watches a few dozen iterations, and sees
// progress if their paths vary, if they read new memory or input, or if the
// operands of a comparison approach each other or change irregularly. A buffer
// that approaches its capacity is not progress.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HANGS_ANALYSIS_TREND_H
#define TRANSVER_HANGS_ANALYSIS_TREND_H

#include "hangs/analysis/Explore.h"

namespace transver::hangs {

struct Trend {
  Event End = Event::Head; ///< What has ended the observation.
  uint64_t Iterations = 0; ///< The complete ones.
  bool IsStuck = false;    ///< No progress has been seen.
  bool Approaches = false; ///< The operands of some comparison do.
  bool Grows = false;      ///< The heap has been seen to grow.
  uint64_t Period = 0;     ///< Of the paths, in iterations, or 0.
  bool Dispatches = false; ///< The loop itself has an indirect jump.
  static constexpr unsigned MinIterations = 4; ///< Needed to see anything.
};

/// Observes the loop from the machine's current state, which is at the head.
Trend observeTrend(Machine &M);

} // namespace transver::hangs

#endif
