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

/// Rewrites `a.c:3:9: ` as `a.c, line 3: `. In the middle of a line, editors
/// would take everything before the numbers for a file name.
std::string withoutLocationSyntax(llvm::StringRef Text);

/// Returns the text before the first `:LINE: ` or `:LINE:COLUMN: `, and LINE.
std::pair<std::string, unsigned> leadingPlace(llvm::StringRef Text);

/// Returns `LOCATION: Message REST`. The location is the one that \p Description starts
/// with, if any, and otherwise \p File and \p Line.
std::string lineWithPlace(llvm::StringRef File, unsigned Line,
                          llvm::StringRef Message, llvm::StringRef Description);

/// Returns the results as SARIF 2.1.0, with code flows for violations.
std::string asSARIF(const Arguments &Args, llvm::ArrayRef<Result> Results);

/// Returns the results as JUnit XML, with one test case per property.
std::string asJUnit(const Arguments &Args, llvm::ArrayRef<Result> Results);

/// Writes `--sarif` and `--junit`. Returns false after reporting an error.
bool writeResults(const Arguments &Args, llvm::ArrayRef<QueryResult> All);

} // namespace transver

#endif
