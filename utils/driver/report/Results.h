//===- Results.h - Verdicts for other programs ------------------*- C++ -*-===//
//
// `check --sarif FILE` is for code scanning and editors, `--junit FILE` for
// whatever shows tests. One file has the answers about all properties that were
// asked, and what it says of a property are the first words of its automaton.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_REPORT_RESULTS_H
#define TRANSVER_DRIVER_REPORT_RESULTS_H

#include "driver/portfolio/Verdict.h"

namespace transver {

/// Properties that were woven into one program, and the answer.
struct QueryResult {
  std::vector<std::string> Properties;
  Verdict V;
};

/// What is known of one property.
struct Result {
  std::string Property;
  Status S;
  const Verdict *V;
  std::string Why; ///< for a person: who proved it, or why nobody knows
};

/// For a line that does not begin with its place: `a.c:3:9: ` in Text becomes
/// `a.c, line 3: `. Editors would take all before it for the name of a file.
std::string withoutLocationSyntax(llvm::StringRef Text);

/// What stands before the first `:LINE: ` or `:LINE:COLUMN: ` of Text, and that line.
std::pair<std::string, unsigned> leadingPlace(llvm::StringRef Text);

/// The line of a function for people and editors, `PLACE: Words REST`. The place
/// is that with which What begins, else the function's own.
std::string lineWithPlace(llvm::StringRef File, unsigned Line,
                          llvm::StringRef Words, llvm::StringRef What);

/// The results as SARIF 2.1.0; violations with the steps of their runs.
std::string asSARIF(const Arguments &Args, llvm::ArrayRef<Result> Results);

/// The results as JUnit's XML: a test case for each property.
std::string asJUnit(const Arguments &Args, llvm::ArrayRef<Result> Results);

/// Writes the files that Args ask for; false, and a report, if one cannot be
/// written.
bool writeResults(const Arguments &Args, llvm::ArrayRef<QueryResult> All);

} // namespace transver

#endif
