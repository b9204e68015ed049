//===- LibraryCheck.h - Checking a library within a budget ------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// In a small library, proofs come first and get a fifth of the budget. The rest
// goes to fuzzing what they leave open (fuzzing/Campaign.h). If coverage stalls
// early, the provers get the remainder. In a larger one, proofs would spare the
// fuzzer little and delay its errors, so they come last.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_CHECK_LIBRARYCHECK_H
#define TRANSVER_DRIVER_CHECK_LIBRARYCHECK_H

#include "driver/check/FunctionChecker.h"
#include "driver/fuzzing/LineCoverage.h"

namespace transver {

/// Proves and fuzzes the functions in \p All, and prints each bug. Leaves the
/// other results in \p All for \p Checker to report. The budget lasts from \p
/// Start to the deadline of \p Checker. \p Reviewed may be null. Returns
/// the coverage, or nothing after an error.
std::optional<LineCoverage>
checkLibrary(const CheckRequest &Request, const Project &P, Change *Reviewed,
             const std::deque<ListedUnit> &Units,
             llvm::MutableArrayRef<CheckedFunction> All,
             FunctionChecker &Checker, Clock::time_point Start);

/// Searches until \p Deadline for public calls that fail in the function of \p
/// Answer, and records them there. Verdict::Reproducer is then the path of a C
/// file. See CampaignOptions for \p HardDeadline. Returns false after an error.
bool fuzzFunction(CheckRequest Request, CheckedFunction &Answer,
                  Clock::time_point Deadline, Clock::time_point HardDeadline);

} // namespace transver

#endif
