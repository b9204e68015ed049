//===- Reports.h - Results in files -----------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// JSON serves scripts, SARIF code scanning and editors, and JUnit XML test
// dashboards. All are functions of the same records (result/Result.h).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_REPORT_REPORTS_H
#define TRANSVER_DRIVER_REPORT_REPORTS_H

#include "driver/report/Text.h"
#include <map>

namespace transver {

/// Prints the summary of a program or of the function of `--entry`, and writes
/// the requested files. Returns the exit status.
int reportTarget(const CheckRequest &Request, const TargetResult &Target);

/// Likewise for the functions of a library or project, violations first. Their
/// file names are relative to \p SourceRoot, if that is not empty. \p Unchecked
/// says what should have been checked but was not, which is an error.
int reportFunctions(const CheckRequest &Request,
                    const std::vector<TargetResult> &All,
                    FunctionPrinter &Printer, llvm::StringRef SourceRoot = "",
                    llvm::ArrayRef<std::string> Unchecked = {});

/// Returns the path for \p Property if the user has asked for \p File. Each of
/// the default properties gets its own, which ends in `.PROPERTY.Extension`.
std::string pathOfProperty(const CheckRequest &Request, llvm::StringRef File,
                           llvm::StringRef Property, llvm::StringRef Extension);
/// Returns the path of the HTML page of \p Property.
std::string pathOfPage(const CheckRequest &Request, std::string Property);

/// The status of each check, by file, line and column.
using CheckStatuses =
    std::map<std::tuple<std::string, unsigned, unsigned>, Status>;
/// Returns the checks of the function \p F. None is proved unless \p F is.
CheckStatuses checksOf(const TargetResult &F);

/// These return the objects of `--json`, or those that an HTML page shows.
llvm::json::Object asJSON(const PropertyResult &R, bool IsForPage = false);
llvm::json::Object asJSON(const TargetResult &Function, bool IsForPage = false);
/// Returns SARIF 2.1.0 that has the findings, with their code flows.
std::string asSARIF(const CheckRequest &Request,
                    llvm::ArrayRef<TargetResult> All, bool HasFailed = false);
/// Returns a test suite for each target, with a test case for each property.
std::string asJUnit(const CheckRequest &Request,
                    llvm::ArrayRef<TargetResult> All);

/// After a run that has failed, keeps earlier reports from passing for its own.
void reportFailedRun(const CheckRequest &Request);

} // namespace transver

#endif
