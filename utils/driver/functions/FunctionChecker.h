//===- FunctionChecker.h - Running the provers on functions -----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_FUNCTIONS_FUNCTIONCHECKER_H
#define TRANSVER_DRIVER_FUNCTIONS_FUNCTIONCHECKER_H

#include "driver/functions/Functions.h"
#include "driver/functions/Linkage.h"
#include "driver/support/Cache.h"

namespace transver {

/// `transver WorkerCommand REQUEST RESULT` reads a CheckRequest from one file,
/// runs the portfolio, and writes a TargetResult to the other. The separate
/// process keeps a crash on one function from ending the whole run.
inline constexpr char WorkerCommand[] = "--worker";

/// Runs the portfolio on each function, with the units that it reaches.
class FunctionChecker {
public:
  /// All work ends at \p End. \p Request and \p Units must outlive this object.
  FunctionChecker(const CheckRequest &Request,
                  const std::deque<ListedUnit> &Units, Clock::time_point End,
                  double SecondsPerFunction);

  /// Checks the functions in \p All that are not done. Returns false after an error.
  bool run(llvm::MutableArrayRef<CheckedFunction> All);

  /// If set, prints each violation as soon as it is confirmed.
  FunctionPrinter *Printer = nullptr;

private:
  /// Returns the key for the portfolio's result.
  CacheKey keyOf(const CheckedFunction &F) const;
  /// Returns a digest of where the code of \p F is, and of the wanted reports.
  std::string layoutOf(const CheckedFunction &F) const;
  /// Returns the portfolio's results for the properties of \p F. \p Workers
  /// such calls share the jobs.
  TargetResult check(const CheckedFunction &F, const std::string &Dir,
                     size_t Workers) const;

  const CheckRequest &Request;
  const Linkage Linked;
  const Clock::time_point End;
  const double SecondsPerFunction;
  CacheKey Common = CacheKey("function"); ///< The options and the installation.
};

} // namespace transver

#endif
