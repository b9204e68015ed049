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
#include "driver/report/Results.h"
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
  llvm::json::Object Result; ///< The verdict as a row of writeIndexPage().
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

/// Returns a violation as the pages show it below its line. \p Reproducer is a
/// command, a C program or a list of inputs.
llvm::json::Object violationAt(llvm::StringRef File, unsigned Line,
                               unsigned Column, llvm::StringRef Text,
                               llvm::StringRef Reproducer);

/// Returns violationAt() for the counterexample, if any, of the \p Result that
/// `--json` writes for a property.
llvm::json::Array violationsOf(const llvm::json::Object &Result);

/// Returns the overview page, which lists \p Results and marks their checks in
/// the source. Each is what `--json` writes for a `function` or a `property`, with
/// its `violations` and its `pages` (each with `name` and `href`). File names are
/// relative to \p Root, if given. \p Assumptions apply to all proofs.
std::string writeIndexPage(llvm::json::Array Results,
                           llvm::ArrayRef<std::string> Files,
                           llvm::StringRef Root = "",
                           llvm::StringRef Assumptions = "");

/// Returns \p V as one of the results of writeIndexPage().
llvm::json::Object asPageResult(const Verdict &V);

/// Writes the overview of the properties \p All of one program to \p Page, unless
/// that is empty. Returns false after reporting an error.
bool writeOverview(const Arguments &Args, llvm::ArrayRef<QueryResult> All,
                   llvm::StringRef Page);

} // namespace transver

#endif
