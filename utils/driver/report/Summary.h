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
  Verdict V;           ///< If undecided, holds the latest reason.
  std::string NoProof; ///< The soundness caveat for this property, or empty.
  /// The plugin discharged all its checks; only a sanitizer could find more.
  bool HasNothingWoven = false;
};

/// Prints the summary of Items and writes `--json`. Returns the exit status.
int printSummary(const Arguments &Args, const std::deque<Item> &Items);

/// Like printSummary(), for a list of verdicts on the default properties.
int printDefaultVerdicts(const Arguments &Args,
                         llvm::ArrayRef<QueryResult> All);

/// Derives the output file for \p Property from \p File, by replacing its
/// extension with `PROPERTY.End`.
std::string fileOfProperty(llvm::StringRef File, llvm::StringRef Property,
                           llvm::StringRef End);

} // namespace transver

#endif
