//===- MergeReports.h - What the checks of functions have written -*- C++ -*-===//
//
// Each function is checked by a process of its own, which can write what other
// programs and people read (--sarif, --junit, --report). Of all these files one
// becomes one, as if the functions had been asked about together.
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

/// The name of a function, and the text of the file that its check has written.
using Written = std::pair<std::string, std::string>;

/// One SARIF log with one run. What several functions come to is told once.
std::string joinSARIF(llvm::ArrayRef<Written> All);

/// One file of JUnit with the test suites of all.
std::string joinJUnit(llvm::ArrayRef<Written> All);

} // namespace transver

#endif
