//===- HtmlReport.h - The HTML report ---------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// `check --report html` writes a self-contained HTML file with the verdict and
// its assumptions, the source with the instrumentation inline, the control-flow
// automata, the property automata, and a counterexample that can be stepped
// through.
//
// The page (report/page.html, .css, .js) is embedded in the driver. Its data is
// one JSON object in which `<` is escaped, so a program cannot inject markup.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_REPORT_HTMLREPORT_H
#define TRANSVER_DRIVER_REPORT_HTMLREPORT_H

#include "driver/replay/Counterexample.h"
#include "driver/replay/Replay.h"
#include "driver/report/Reports.h"
#include "driver/support/Process.h"
#include "driver/support/Request.h"

namespace transver {

/// Returns the page for the result \p R on \p P, the program of \p Source.
/// Sections that cannot be computed are omitted.
std::string renderPage(const Compilation &Source, const InstrumentedProgram &P,
                       const TemporaryDirectory &Dir, const PropertyResult &R);

/// Returns the page that lists \p Results, which asJSON() has made, and marks
/// their checks in the source. File names are relative to \p Root, if given. \p
/// Assumptions apply to all proofs.
std::string renderOverview(llvm::json::Array Results,
                           llvm::ArrayRef<std::string> Files,
                           llvm::StringRef Root = "",
                           llvm::StringRef Assumptions = "");

} // namespace transver

#endif
