//===- Phases.h - Dividing time among properties ----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Without `--property`, `check` decides all default properties within one time
// limit. It works in phases. Each phase partitions the open properties into
// groups, and runs some of the engines on one group after the other. Time that a
// group does not use goes to the later ones.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PORTFOLIO_PHASES_H
#define TRANSVER_DRIVER_PORTFOLIO_PHASES_H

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

/// Runs the phases for at most \p Seconds. \p IsFunction selects the phases for
/// a single function (`--entry`). Returns 0, or an exit status after an error.
int runPhases(PropertyChecker &Checker, llvm::ArrayRef<EngineInstance> Engines,
              double Seconds, bool IsFunction, const SchedulerClock &Time);

} // namespace transver

#endif
