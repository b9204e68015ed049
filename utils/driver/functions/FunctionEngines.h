//===- FunctionEngines.h - The engines for many functions at once -*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// An Engine (adapters/Engine.h) decides one instrumented program. The engines here take
// all functions of a library at once. A project, a commit, a work unit and `--entry`
// differ only in their functions, their engines and their deadlines.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_FUNCTIONS_FUNCTIONENGINES_H
#define TRANSVER_DRIVER_FUNCTIONS_FUNCTIONENGINES_H

#include "driver/check/ListedUnit.h"
#include "driver/fuzzing/LineCoverage.h"
#include "driver/portfolio/TimePolicy.h"
#include "driver/result/Baseline.h"

namespace transver {

/// Functions to check, and what the engines have found so far.
struct FunctionQuery {
  const CheckRequest &Request;
  const std::deque<ListedUnit> &Units;
  llvm::MutableArrayRef<CheckedFunction> All;
  FunctionDeadlines Plan;
  const Project *P = nullptr; ///< Needed for the fuzzer, and with Reviewed.
  Change *Reviewed = nullptr; ///< The change under review, if any.
  FunctionPrinter *Printer =
      nullptr;                     ///< If set, prints the results as they come.
  const Baseline *Known = nullptr; ///< Its findings are no errors.
  /// Nor are the faults of this one's base commit. It is Reviewed, or the change since
  /// the baseline, or null.
  Change *Earlier = nullptr;
  LineCoverage Coverage = {};
  bool HasFuzzerFailed = false; ///< It could not be built or started.
};

/// Checks the functions of a query that it applies to, and updates their results.
/// Returns false after reporting an error.
using FunctionEngine = bool(FunctionQuery &);

FunctionEngine runLoopProver; ///< Loops.h
FunctionEngine runFuzzer;     ///< Fuzz.h
FunctionEngine runProvers;    ///< FunctionChecker.h

/// Runs \p Engines in order, and combines their results. Returns false after
/// reporting an error.
bool runFunctionEngines(FunctionQuery &Query,
                        llvm::ArrayRef<FunctionEngine *> Engines);

/// Returns the exit status after an engine has failed.
int statusOfFailure();

} // namespace transver

#endif
