//===- PrintVerdict.cpp - A verdict as text, JSON or HTML -----------------===//

#include "driver/report/PrintVerdict.h"
#include "driver/program/ExcludedExecutions.h"
#include "driver/report/HtmlReport.h"
#include "driver/report/OpenChecks.h"
#include "driver/report/Results.h"
#include "driver/support/Limits.h"
#include <cmath>

using namespace llvm;

namespace transver {

void printAttributes(const Verdict &V, json::OStream &JSON) {
  JSON.attribute("verdict", V.text());
  if (!V.Engine.empty()) {
    JSON.attribute("engine", V.Engine);
    JSON.attribute("seconds", std::round(V.Seconds * 1000) / 1000);
  }
  JSON.attributeArray("notes", [&] {
    for (const std::string &Note : V.Notes)
      JSON.value(Note);
  });
  if (V.S == IsTrue && !V.Assumes.empty())
    JSON.attribute("assumptions", json::Array(V.Assumes));
  if (!V.Preconditions.empty())
    JSON.attributeArray("preconditions", [&] {
      for (const Precondition &N : V.Preconditions)
        JSON.object([&] {
          JSON.attribute("condition", N.Condition);
          JSON.attribute("else", N.Else);
        });
    });
  if (V.S == IsFalse) {
    JSON.attribute("confirmed", V.Confirmed);
    if (!V.Reproducer.empty())
      JSON.attribute("command", V.Reproducer);
    JSON.attributeBegin("counterexample");
    printJSON(V.Alarm, JSON);
    JSON.attributeEnd();
  }
  printCheckAttributes(V, JSON);
}

static std::string asJSON(const Arguments &Args, const Verdict &V) {
  std::string Text;
  raw_string_ostream Stream(Text);
  json::OStream JSON(Stream, 2);
  JSON.object([&] {
    printAttributes(V, JSON);
    printLeftOut(Args, JSON);
  });
  Stream << '\n';
  return Stream.str();
}

bool writeReport(const Arguments &Args, const InstrumentedProgram &P,
                 const TemporaryDirectory &Dir, const Verdict &V) {
  HtmlReport Shown;
  Shown.Verdict = V.text();
  Shown.Property = V.Property;
  Shown.Engine = V.Engine;
  Shown.Seconds = V.Engine.empty() ? "" : seconds(V.Seconds);
  Shown.Notes = V.Notes;
  Shown.IsViolation = V.S == IsFalse;
  Shown.IsConfirmed = V.Confirmed;
  Shown.Alarm = V.Alarm;
  Shown.Run = V.Run;
  Shown.Result = asPageResult(V);
  return writeFile(V.ReportFile,
                   writeHtml(Shown, {Args, P.PluginArgs, P.T, P.Report}, Dir));
}

void printVerdict(const Verdict &V, raw_ostream &OS) {
  OS << styled(OS,
               V.S == IsTrue      ? TextStyle::Success
               : V.S == IsUnknown ? TextStyle::Warning
                                  : TextStyle::Error,
               V.text())
     << '\n';
  for (const std::string &Note : V.Notes)
    OS << "  " << Note << '\n';
  for (const Precondition &N : V.Preconditions)
    OS << "  it needs " << N.Condition << "; else "
       << withoutLocationSyntax(N.Else) << '\n';
  printText(V.Alarm, OS);
  if (!V.Reproducer.empty())
    OS << "  without TransVer: " << V.Reproducer << '\n';
}

bool printResult(const Arguments &Args, const Verdict &V) {
  const OutputScope Printing;
  printVerdict(V, outs());
  if (V.S == IsUnknown) {
    printOpenChecks(V, "  ", /*MaxSites=*/10, outs());
    if (V.Tested.Executions)
      outs() << "  " << describeTesting(V.Tested) << '\n';
    if (!V.NextStep.empty())
      outs() << "  next step: " << V.NextStep << '\n';
  }
  if (const std::string Description = describeExcluded(Args);
      !Description.empty() && V.S == IsTrue)
    outs() << "  not checked: " << Description << '\n';
  return !Args.has("--json") || writeFile(Args.get("--json"), asJSON(Args, V));
}

} // namespace transver
