//===- Gate.h - What a passing run of a project guarantees ------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A CI job accepts the statuses 0 and 2. Two things make that a check that a maintainer
// can require: findings that the project already had do not fail it, and a change
// that was not checked does.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_FUNCTIONS_GATE_H
#define TRANSVER_DRIVER_FUNCTIONS_GATE_H

#include "driver/functions/FunctionEngines.h"

namespace transver {

/// The baseline of a run, and the commit with which its faults are compared.
class KnownFindings {
public:
  /// Reads the baseline that \p Request selects, if any. \p Reviewed may be null.
  /// Returns false after reporting an error.
  bool read(const CheckRequest &Request, const Project &P, Change *Reviewed);
  /// Sets Known and Earlier.
  void addTo(FunctionQuery &Query);
  /// Prints the listed findings that \p Query has not found, and forgets the fixed ones.
  void removeFixed(const FunctionQuery &Query);
  /// Records the violations in \p Results. Returns false after reporting an error.
  bool write(llvm::ArrayRef<TargetResult> Results);

private:
  std::optional<Baseline> File;
  bool IsUsed = false; ///< It exists, and is not being written.
  Change SinceCommit;
  Change *Earlier = nullptr;
};

/// Turns the provers' violations that the baseline of \p Query lists into warnings.
void excuseListedViolations(FunctionQuery &Query);

/// Returns true if the change may be why \p Source does not compile, or may act on it.
bool mayConcern(const Change &Reviewed, const Compilation &Source);

/// Returns a message for each way in which the change of \p Query has not been
/// checked. \p Unlisted are the results of the units that could not be read.
std::vector<std::string> findUnchecked(const FunctionQuery &Query,
                                       llvm::ArrayRef<TargetResult> Unlisted);

} // namespace transver

#endif
