//===- TimePolicy.h - How check divides its time ----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The shares of `--timelimit` are decided here. How an engine, the search for
// preconditions or the cross-check spends its own share is left to it.
//
// A program is checked in phases. Each phase partitions the open properties into
// groups, and runs some of the engines on one group after the other. Time that a
// group does not use goes to the later ones. The last part is kept for testing the proofs.
//
// The functions of a library go to the loop prover, the fuzzer and the provers in turn.
// Each hands over when it is done, or at its deadline.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PORTFOLIO_TIMEPOLICY_H
#define TRANSVER_DRIVER_PORTFOLIO_TIMEPOLICY_H

#include "driver/portfolio/Scheduler.h"

namespace transver {

/// The state of one property, as far as scheduling depends on it.
struct PropertyStatus {
  /// The estimated cost of verifying the property; see DefaultProperty::Cost.
  unsigned Cost = 0;
  bool IsDone = false;
  /// The plugin inserted no checks for the property, because it discharged all
  /// of them statically. Only a run under a sanitizer could still find a
  /// violation.
  bool HasNothingWoven = false;
};

/// The interface through which runPhases() checks properties, which it
/// identifies by their indices.
class PropertyChecker {
public:
  virtual ~PropertyChecker() = default;
  /// Returns the current status of every property.
  virtual std::vector<PropertyStatus> status() const = 0;
  /// Runs \p Engines on the properties \p Group for at most \p Seconds. Returns
  /// 0, or an exit status that ends all phases.
  virtual int check(llvm::ArrayRef<size_t> Group,
                    std::vector<EngineInstance> Engines, double Seconds) = 0;
};

/// What the phases are for.
enum class Workload {
  Program,  ///< The default properties of a program.
  Function, ///< Those of a single function (`--entry`).
  Joint     ///< Properties that the user has named. They are one query.
};

/// Runs the phases for at most \p Seconds. Returns 0, or an exit status after an
/// error.
int runPhases(PropertyChecker &Checker, llvm::ArrayRef<EngineInstance> Engines,
              double Seconds, Workload Work, const SchedulerClock &Time);

/// The time for all second opinions on a program, unless they are required.
constexpr double SecondOpinionSeconds = 2;

/// Returns how much of the limit \p Seconds the phases leave for testing proofs.
double secondsForCrossCheck(double Seconds, Workload Work, bool IsRequired);

/// Returns the least time in which a query is of use, if one transformation of
/// the program takes \p Seconds.
double minQuerySeconds(double Seconds);

/// Returns the time in which a query that was given \p Seconds may repeat its proofs
/// with failing allocations, if less than that is left of its own.
double secondsForFailingAllocations(double Seconds, bool IsAllThatRemains);

/// Returns how long the other engines of a query with \p Seconds wait for the
/// cheapest bug search, if there are too few cores for all.
double headStartSeconds(double Seconds, bool IsFuzzer);

/// The deadlines for checking functions, in their order.
struct FunctionDeadlines {
  Clock::time_point Loops;
  /// From this time on, the fuzzer hands over if its coverage has stalled.
  Clock::time_point EarliestHandover;
  Clock::time_point Fuzzer;
  Clock::time_point Provers;
  /// For comparing the provers' violations with the base commit.
  Clock::time_point Comparison;
  double SecondsPerFunction = 0; ///< For the provers.
};

/// What the deadlines for a library depend on.
struct LibraryWorkload {
  size_t Functions = 0;
  size_t Affected = 0; ///< Those that a change under review affects, or all.
  bool IsFuzzed = false, IsChange = false;
  bool HasExplicitLimit = false;
};

/// Divides the time from \p Start to \p End, which is left of a limit of \p Seconds.
FunctionDeadlines planLibrary(const LibraryWorkload &Work, double Seconds,
                              Clock::time_point Start, Clock::time_point End);

/// Likewise for `--entry`.
FunctionDeadlines planEntry(double Seconds, Clock::time_point Start,
                            Clock::time_point End);

/// Returns the deadline for finding the loops whose proofs a change has lost.
Clock::time_point deadlineForLostProofs(const FunctionDeadlines &Plan);

/// Returns the provers' time for each function of the base commit.
double secondsPerOldFunction(const FunctionDeadlines &Plan);

} // namespace transver

#endif
