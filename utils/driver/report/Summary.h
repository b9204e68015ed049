//===- Summary.h - One line for each default property -----------*- C++ -*-===//

#ifndef TRANSVER_DRIVER_REPORT_SUMMARY_H
#define TRANSVER_DRIVER_REPORT_SUMMARY_H

#include "driver/report/Results.h"
#include "driver/support/Defaults.h"
#include <deque>

namespace transver {

/// A property, and what is known of it.
struct Item {
  DefaultProperty Of;
  bool IsDone = false;
  Verdict V;           ///< also the latest reason why it is open
  std::string NoProof; ///< what silence leaves open in this program
  /// No operation is left that could violate it: only who runs the program with
  /// checks of its own may find more.
  bool HasNothingWoven = false;
};

/// Prints the summary of Items and writes `--json`. Returns the exit status.
int printSummary(const Arguments &Args, const std::deque<Item> &Items);

/// Prints a line for each of All, the verdicts about the default properties, and writes them as
/// JSON if that is asked for; the exit status.
int printDefaultVerdicts(const Arguments &Args, llvm::ArrayRef<QueryResult> All);

/// The file for the violation of Property, where the user has named one for all.
std::string fileOfProperty(llvm::StringRef File, llvm::StringRef Property,
                           llvm::StringRef End);

} // namespace transver

#endif
