//===- Results.h - SARIF and JUnit output -----------------------*- C++ -*-===//
//
// `check --sarif FILE` serves code scanning and editors, `--junit FILE` serves
// test dashboards. One file covers all checked properties. Property
// descriptions come from the leading comments of their automata.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_REPORT_RESULTS_H
#define TRANSVER_DRIVER_REPORT_RESULTS_H

#include "driver/portfolio/Verdict.h"

namespace transver {

/// The verdict for properties that were checked together.
struct QueryResult {
  std::vector<std::string> Properties;
  Verdict V;
};

/// The result for one property.
struct Result {
  std::string Property;
  Status S;
  const Verdict *V;
  std::string Reason; ///< Which engine proved it, or why it is undecided.
};

/// Rewrites each location such as `a.c:3:9: ` in \p Text as `a.c, line 3: `.
/// This is for locations in the middle of an output line, where editors would
/// take all text before the numbers for a file name.
std::string withoutLocationSyntax(llvm::StringRef Text);

/// Returns the file and line of the location `FILE:LINE: ` or
/// `FILE:LINE:COLUMN: ` at the start of \p Text. Returns an empty name and 0 if
/// there is no location.
std::pair<std::string, unsigned> leadingPlace(llvm::StringRef Text);

/// Formats an output line that consists of a location, \p Message and \p
/// Description. If \p Description starts with a location, that location is
/// moved to the front; otherwise \p File and \p Line are used.
std::string lineWithPlace(llvm::StringRef File, unsigned Line,
                          llvm::StringRef Message, llvm::StringRef Description);

/// Returns the results as SARIF 2.1.0, with code flows for violations.
std::string asSARIF(const Arguments &Args, llvm::ArrayRef<Result> Results);

/// Returns the results as JUnit XML, with one test case per property.
std::string asJUnit(const Arguments &Args, llvm::ArrayRef<Result> Results);

/// Writes the results \p All to the files given by `--sarif` and `--junit`, if
/// any. Returns false after reporting an error.
bool writeResults(const Arguments &Args, llvm::ArrayRef<QueryResult> All);

} // namespace transver

#endif
