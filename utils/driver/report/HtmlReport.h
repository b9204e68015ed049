//===- HtmlReport.h - The HTML report ---------------------------*- C++ -*-===//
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
#include "driver/support/Arguments.h"
#include "driver/support/Process.h"

namespace transver {

/// Sets \p File to the path of the HTML report, given the \p Value of --report.
/// The value `html` means \p Stem followed by `.html`; `html=FILE` and
/// `FILE.html` name the file. For any other value, reports an error and returns
/// false.
bool readReportOption(llvm::StringRef Value, llvm::StringRef Stem,
                      std::string &File);

/// The verdict to display.
struct HtmlReport {
  std::string Verdict, Property, Engine, Seconds;
  std::vector<std::string> Notes;
  bool IsViolation = false, IsConfirmed = false;
  Counterexample Alarm;
  Replayed Run; ///< The confirming replay, with its trace if recorded.
};

/// The program that a report describes: the driver's command line, the plugin
/// options without output paths, the task given to the engines, and the
/// plugin's report on the transformation.
struct ReportedProgram {
  const Arguments &Args;
  llvm::ArrayRef<std::string> PluginArgs;
  const Task &T;
  const reported::Report &Report;
};

/// Returns the HTML text of the report. Sections that cannot be computed are
/// omitted.
std::string writeHtml(const HtmlReport &Shown, const ReportedProgram &P,
                      const TemporaryDirectory &Dir);

/// Returns the index page. \p Functions is an array of objects with `function`,
/// `file`, `line`, `verdict`, `pages` (each with `name` and `href`), and
/// optionally `what` and `preconditions`.
std::string writeIndexPage(llvm::json::Value Functions,
                           llvm::ArrayRef<std::string> Files);

} // namespace transver

#endif
