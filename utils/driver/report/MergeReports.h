//===- MergeReports.h - Merging per-function reports ------------*- C++ -*-===//
//
// Each function is checked by its own process, which writes its own SARIF and
// JUnit files. These functions merge them into one file per format.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_REPORT_MERGEREPORTS_H
#define TRANSVER_DRIVER_REPORT_MERGEREPORTS_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringRef.h"
#include "llvm/Support/JSON.h"
#include <string>
#include <utility>
#include <vector>

namespace transver {

/// A function's name and the contents of its report.
using Written = std::pair<std::string, std::string>;

/// Merges the SARIF logs in \p All into one log with a single run. Duplicate
/// results are listed once.
std::string joinSARIF(llvm::ArrayRef<Written> All);

/// Returns a JUnit file with all test suites.
std::string joinJUnit(llvm::ArrayRef<Written> All);

} // namespace transver

#endif
