//===- Scheduler.h - Running engines concurrently ---------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Runs each engine in a thread, until one result decides the query. The
// scheduler knows engines only by their capabilities, and reads the time through
// an interface, so that it can be tested without processes and without waiting.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PORTFOLIO_SCHEDULER_H
#define TRANSVER_DRIVER_PORTFOLIO_SCHEDULER_H

#include "driver/portfolio/Verdict.h"
#include "llvm/ADT/ArrayRef.h"

namespace transver {

/// The scheduler's source of time. All times are in seconds.
class SchedulerClock {
public:
  virtual ~SchedulerClock() = default;
  /// Returns the time since an arbitrary, fixed point.
  virtual double now() const = 0;
  /// Blocks for \p Seconds, or until \p Interrupt is true.
  virtual void sleep(double Seconds, const std::atomic<bool> &Interrupt) = 0;
};

/// Returns the real clock.
SchedulerClock &systemClock();

/// How one engine is started.
struct Launch {
  /// The increment of the nice value of the engine's processes.
  int Nice = 0;
  /// The number of seconds to wait before starting the engine.
  double Delay = 0;
};

/// Returns the priority and delay with which to start the engine \p Instance,
/// given \p All engines that run on the same query.
Launch planLaunch(const EngineInstance &Instance,
                  llvm::ArrayRef<EngineInstance> All);

/// The interface through which the scheduler runs an engine and judges its
/// result. Its methods are called from several threads.
class EngineRunner {
public:
  virtual ~EngineRunner() = default;
  /// Runs \p Instance. It must return soon after Within.Stop becomes true.
  virtual EngineResult run(const EngineInstance &Instance,
                           const Limits &Within) = 0;
  /// Returns true if \p Result makes the remaining engines unnecessary.
  virtual bool isDecisive(const EngineResult &Result) = 0;
};

/// Runs \p Engines at once (see JobLimit), and stops all of them shortly after
/// the first decisive result. Returns the results in the order of their
/// arrival, without those of engines that were interrupted.
std::vector<EngineResult> runEngines(llvm::ArrayRef<EngineInstance> Engines,
                                     EngineRunner &Runner, Limits Within,

                                     SchedulerClock &Time);

} // namespace transver

#endif
