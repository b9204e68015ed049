//===- DescribeAlarm.h - Explaining a violation to the user -----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_PORTFOLIO_DESCRIBEALARM_H
#define TRANSVER_DRIVER_PORTFOLIO_DESCRIBEALARM_H

#include "driver/portfolio/Verdict.h"

namespace transver {

/// Selects the traces of a violating execution that describeAlarm() records.
/// Each trace costs another replay.
struct AlarmDetail {
  bool Branches = false; ///< The branches taken, for a witness.
  /// Record every step of the execution.
  bool Steps = false;
};

/// Adds the counterexample, notes and reproducer for \p Alarm to \p V. The
/// search for a reproducer stops at \p End. It may show that only a model allows
/// the execution, and then withdraws the violation.
void describeAlarm(const ProgramOptions &Source, const InstrumentedProgram &P,
                   const EngineResult &Alarm, AlarmDetail Detail,
                   const TemporaryDirectory &Dir, Verdict &V,
                   Clock::time_point End = Clock::time_point::max());

} // namespace transver

#endif
