//===- FunctionChecker.h - The phases of checking functions -----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_CHECK_FUNCTIONCHECKER_H
#define TRANSVER_DRIVER_CHECK_FUNCTIONCHECKER_H

#include "driver/check/Functions.h"
#include "driver/support/Cache.h"
#include "llvm/ADT/StringSet.h"

namespace transver {

/// `transver WorkerCommand REQUEST RESULT` reads a CheckRequest from one file,
/// runs the portfolio, and writes a TargetResult to the other. The separate
/// process keeps a crash on one function from ending the whole run.
inline constexpr char WorkerCommand[] = "--worker";

/// Returns the time for one engine and one of \p Count functions. Most functions
/// need far less, so this is more than an equal share of \p Seconds.
double secondsPerFunction(double Seconds, size_t Count);

/// Checks functions in two phases.
class FunctionChecker {
public:
  /// All work ends at \p End. \p Request must outlive this object.
  FunctionChecker(const CheckRequest &Request, Clock::time_point End,
                  double SecondsPerFunction);

  Clock::time_point deadline() const { return End; }

  /// Runs the `preconditions` engine until \p Deadline on the functions in \p All
  /// that await it, if the options allow that engine. A violation in one of \p
  /// Candidates is only a candidate bug. Returns false after an error.
  bool prove(const std::deque<ListedUnit> &Units,
             llvm::MutableArrayRef<CheckedFunction> All,
             Clock::time_point Deadline,
             const llvm::StringSet<> &Candidates = {});
  /// Runs the portfolio on the functions in \p All that are not
  /// done. Running checks also end at \p Deadline. Returns false after an error.
  bool runPortfolio(llvm::MutableArrayRef<CheckedFunction> All,
                    Clock::time_point Deadline);

  /// If set, prints each violation as soon as it is confirmed.
  FunctionPrinter *Printer = nullptr;

private:
  /// Processes the prover's answer \p F. Returns false after reporting an error.
  bool adopt(CheckedFunction &F, bool IsCandidate);
  /// Returns the key for the portfolio's result.
  CacheKey keyOf(const CheckedFunction &F) const;
  /// Returns a digest of where the code of \p F is, and of the wanted reports.
  std::string layoutOf(const CheckedFunction &F) const;
  /// Returns the portfolio's results for the properties of \p F. \p Workers
  /// such calls share the jobs.
  TargetResult check(const CheckedFunction &F, const std::string &Dir,
                     Clock::time_point Deadline, size_t Workers) const;

  const CheckRequest &Request;
  const Clock::time_point End;
  const double SecondsPerFunction;
  CacheKey Common = CacheKey("function"); ///< The options and the installation.
};

} // namespace transver

#endif
