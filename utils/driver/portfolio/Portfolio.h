//===- Portfolio.h - Deciding one query with several engines ----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A query is a program with one or more properties woven in. The portfolio
// transforms the program, runs the engines concurrently (Scheduler.h), replays
// their alarms (Confirm.h), and combines their answers (Verdict.h).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PORTFOLIO_PORTFOLIO_H
#define TRANSVER_DRIVER_PORTFOLIO_PORTFOLIO_H

#include "driver/portfolio/DescribeAlarm.h"
#include "driver/support/Limits.h"

namespace transver {

/// The options of `check` that control the portfolio.
struct CheckOptions {
  std::vector<EngineInstance> Engines;
  RequestedLimits Limits;
  Clock::time_point End; ///< The deadline for all queries together.
  unsigned Jobs = 1;     ///< The number of cores that the engines share.
  /// Plugin options for every query: library models and static analyses.
  std::vector<std::string> PluginOptions;
  bool HasModels = false; ///< PluginOptions enable the library models.
  /// Loop invariants must be reported, because a correctness witness is
  /// requested.
  bool ExportsInvariants = false;
  bool CrossChecks = true; ///< Proofs are tested by execution (CrossCheck.h).
  bool RequiresConfirmation = false; ///< See SecondOpinion.h.
  AlarmDetail Detail;
  /// Stop at the first engine that finds no violation, even if that does not
  /// prove all the properties.
  bool StopIfNoViolation = false;
  /// Run an engine even if the plugin discharges every check.
  bool RequiresEngine = false;
  /// A BugSearch tests the program at the same time.
  bool HasBugSearch = false;
};

/// Transforms \p Source with the plugin options P.PluginArgs into \p P, runs the
/// engines, and stores the verdict in \p V, whose Property must be set.
/// \p Dir must not be shared with another query. Returns 0, or an exit status
/// if there is no verdict.
int runPortfolio(const ProgramOptions &Source, const CheckOptions &Options,
                 Limits Within, const TemporaryDirectory &Dir,
                 InstrumentedProgram &P, Verdict &V);

/// Like runPortfolio(), for a program \p P that is already transformed and has
/// a proof. Fuzzers run only as long as a prover does.
Verdict runSecondQuery(const ProgramOptions &Source,
                       const CheckOptions &Options, Limits Within,
                       const TemporaryDirectory &Dir, InstrumentedProgram &P,
                       const std::string &Property);

/// Like runPortfolio(), for a program that an engine has derived from the
/// user's. Returns the combined answer, without replaying an alarm.
Answer runSubquery(const ProgramOptions &Source, const CheckOptions &Options,
                   Limits Within);

} // namespace transver

#endif
