//===- LibraryCheck.h - Checking a library within a budget ------*- C++ -*-===//
//
// Proofs come first and get a fifth of the budget. The rest goes to fuzzing
// what they leave open (fuzzing/Campaign.h). If coverage stalls early, the
// provers get the remainder.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_CHECK_LIBRARYCHECK_H
#define TRANSVER_DRIVER_CHECK_LIBRARYCHECK_H

#include "driver/check/FunctionChecker.h"
#include "driver/fuzzing/Library.h"

namespace transver {

/// Returns true if \p Request allows fuzzing a library through a generated
/// harness.
bool fuzzesLibraries(const CheckRequest &Request);

/// Calls loadLibrary() with the rules of the project's `.transver` file.
std::optional<Library> libraryOf(const CheckRequest &Request,
                                 const std::deque<ListedUnit> &Units,
                                 Clock::time_point Deadline = NoDeadline);

/// Proves and fuzzes the functions in \p All, and prints each bug. Leaves the
/// other results in \p All for \p Checker to report. The budget lasts from \p
/// Start to the deadline of \p Checker. Returns false after an error.
bool checkLibrary(const CheckRequest &Request,
                  const std::deque<ListedUnit> &Units,
                  llvm::MutableArrayRef<CheckedFunction> All,
                  FunctionChecker &Checker, Clock::time_point Start);

/// Searches until \p Deadline for public calls that fail in the function of \p
/// Answer, and records them there. Verdict::Reproducer is then the path of a C
/// file. See CampaignOptions for \p HardDeadline. Returns false after an error.
bool fuzzFunction(CheckRequest Request, const std::deque<ListedUnit> &Units,
                  CheckedFunction &Answer, Clock::time_point Deadline,
                  Clock::time_point HardDeadline);

} // namespace transver

#endif
