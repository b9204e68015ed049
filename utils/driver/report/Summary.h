//===- Summary.h - One line for each default property -----------*- C++ -*-===//

#ifndef TRANSVER_DRIVER_REPORT_SUMMARY_H
#define TRANSVER_DRIVER_REPORT_SUMMARY_H

#include "driver/report/Results.h"
#include "driver/support/Defaults.h"
#include <deque>

namespace transver {

/// A default property and its current verdict.
struct Item {
  DefaultProperty Of;
  bool IsDone = false;
  /// The property's verdict. While it is "unknown", its notes give the reason
  /// from the latest attempt.
  Verdict V;
  /// Why the instrumentation may miss violations of this property; empty if it
  /// is sound.
  std::string NoProof;
  /// The plugin inserted no checks for the property, because it discharged all
  /// of them statically. Only a run under a sanitizer could still find a
  /// violation.
  bool HasNothingWoven = false;
  /// The violations at other locations than that of V.
  std::vector<Verdict> MoreViolations = {};
};

/// Prints the violation \p V of a default property, ahead of the summary.
void printViolation(const Verdict &V);

/// Prints a summary of the verdicts in \p Items, and writes them to the file
/// given by `--json`, if any. Returns the exit status.
int printSummary(const Arguments &Args, const std::deque<Item> &Items);

/// Prints the violations among the verdicts \p All on the default properties,
/// and then the summary.
int printDefaultVerdicts(const Arguments &Args,
                         llvm::ArrayRef<QueryResult> All);

/// Derives the output file for \p Property from \p File, by replacing its
/// extension with `PROPERTY.End`.
std::string fileOfProperty(llvm::StringRef File, llvm::StringRef Property,
                           llvm::StringRef End);

} // namespace transver

#endif
