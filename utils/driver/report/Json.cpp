//===- Json.cpp - Results as JSON -----------------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/report/LoopReport.h"
#include "driver/report/NextStep.h"
#include "driver/report/Reports.h"
#include "driver/support/Defaults.h"
#include "driver/support/StringUtils.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"
#include <cmath>

using namespace llvm;

namespace transver {

static void addText(json::Object &To, StringRef Key, StringRef Text) {
  if (!Text.empty())
    To[Key] = utf8(Text);
}

static void append(json::Object &To, StringRef Key, json::Value Element) {
  To.try_emplace(Key, json::Array())
      .first->second.getAsArray()
      ->push_back(std::move(Element));
}

static json::Object asJSON(const Remark &R) {
  json::Object O;
  if (R.Line)
    O = json::Object{{"file", utf8(R.File)}, {"line", R.Line}};
  if (R.Column)
    O["column"] = R.Column;
  addText(O, "text", R.Text);
  return O;
}

static json::Object asJSON(const Counterexample::Event &E) {
  using Kind = Counterexample::Event::Kind;
  json::Object O = asJSON(Remark(E.Where, E.Column, ""));
  O["kind"] = E.K == Kind::Input    ? "input"
              : E.K == Kind::Choice ? "choice"
                                    : "violation";
  addText(O, "type", E.Type);
  addText(O, "value", E.Value);
  addText(O, "function", E.Where.Function);
  addText(O, "within", E.Where.Within);
  addText(O, "argument", E.Where.Argument);
  addText(O, "variable", E.Where.Variable);
  addText(O, "automaton", E.Automaton);
  addText(O, E.IsExplained ? "text" : "operation", E.Operation);
  for (const auto &[Where, Text] : E.Notes)
    append(O, "notes", asJSON(Remark(Where, 0, Text)));
  return O;
}

static json::Object asJSON(const CheckStatuses &Checks) {
  json::Array Sites;
  for (const auto &[At, S] : Checks)
    Sites.push_back(json::Object{{"file", utf8(std::get<0>(At))},
                                 {"line", std::get<1>(At)},
                                 {"column", std::get<2>(At)},
                                 {"status", nameOf(S)}});
  return json::Object{{"total", int64_t(Checks.size())},
                      {"proved", count(make_second_range(Checks), IsTrue)},
                      {"sites", std::move(Sites)}};
}

/// Returns a C test, a command, or else the list of the inputs.
static std::string bestReproducer(const PropertyResult &R) {
  if (!R.Test.empty() || !R.Reproducer.empty())
    return R.Test.empty() ? R.Reproducer : R.Test;
  std::string Inputs;
  for (const Counterexample::Event &E : R.Alarm.Events)
    if (const SourceLine &At = E.Where;
        E.K == Counterexample::Event::Kind::Input)
      Inputs += (!At.Argument.empty()   ? At.Argument
                 : !At.Variable.empty() ? At.Variable
                                        : "input") +
                " = " + E.Value +
                (At.Line ? " (line " + utostr(At.Line) + ")\n" : "\n");
  return Inputs;
}

static void addViolations(const PropertyResult &R, json::Object &To) {
  if (R.S != IsFalse)
    return;
  json::Object Violation = asJSON(R.summary());
  addText(Violation, "reproducer", bestReproducer(R));
  append(To, "violations", std::move(Violation));
  for (const PropertyResult &Other : R.MoreViolations)
    addViolations(Other, To);
}

static void addDetails(const PropertyResult &R, bool IsForPage,
                       json::Object &To) {
  if (R.isConditional())
    To["conditional"] = true;
  for (const ResultDetail &D : R.details()) {
    To[D.Key] = utf8(D.Text);
    // A page shows the reproducer at the line of the violation.
    if (IsForPage && D.Text != R.Reproducer)
      append(To, "details", utf8(D.Label.str() + ": " + D.Text));
  }
}

static void addLink(StringRef Name, StringRef Path, json::Object &To) {
  if (!Path.empty())
    append(To, "pages",
           json::Object{{"name", utf8(Name)}, {"href", utf8(Path)}});
}

json::Object asJSON(const PropertyResult &R, bool IsForPage) {
  json::Object O{{"property", utf8(R.Property)},
                 {"finds", utf8(labelOfProperty(R.Property))},
                 {"verdict", nameOf(R.S)},
                 {"notes", textArray(R.noteTexts())}};
  addDetails(R, IsForPage, O);
  if (!R.Engine.empty()) {
    O["engine"] = R.Engine;
    O["seconds"] = std::round(R.Seconds * 1000) / 1000;
  }
  if (R.S == IsTrue && R.SecondProver)
    O["confirmed_by"] = R.SecondProver->empty() ? json::Value(nullptr)
                                                : json::Value(*R.SecondProver);
  if (R.S == IsTrue && !R.Assumes.empty())
    O["assumptions"] = textArray(R.Assumes);
  for (const Precondition &Each : R.Preconditions)
    append(O, "preconditions",
           json::Object{{"condition", utf8(Each.Condition)},
                        {"else", utf8(Each.Else.str())}});
  CheckStatuses Checks;
  for (const CheckSite &Site : R.Sites)
    Checks[{Site.File, Site.Line, Site.Column}] = R.statusOf(Site);
  if (!Checks.empty())
    O["checks"] = asJSON(Checks);
  if (R.Tested.Executions)
    O["tested"] = json::Object{{"executions", int64_t(R.Tested.Executions)},
                               {"edges", int64_t(R.Tested.Edges)}};
  if (R.S != IsFalse)
    return O;
  O["confirmed"] = R.Confirmed;
  if (IsForPage) {
    addViolations(R, O);
    addLink("steps", sys::path::filename(R.PagePath), O);
    return O;
  }
  O["counterexample"] = json::Array();
  for (const Counterexample::Event &E : R.Alarm.Events)
    append(O, "counterexample", asJSON(E));
  for (const PropertyResult &Other : R.MoreViolations)
    append(O, "more_violations", asJSON(Other));
  return O;
}

CheckStatuses checksOf(const TargetResult &F) {
  CheckStatuses Checks;
  const auto Mark = [&](const auto &At, Status S) {
    // The engines spell the name of a file in different ways.
    const bool IsOwn =
        At.File == F.File || sys::fs::equivalent(At.File, F.File);
    Checks[{IsOwn ? F.File : At.File, At.Line, At.Column}] = S;
  };
  for (const CheckSite &Site : F.Sites)
    Mark(Site, F.status() == IsTrue ? IsTrue : IsUnknown);
  for (const PropertyResult *R : F.violations())
    Mark(R->summary(), IsFalse);
  // A function that was not analyzed must not look as if nothing were left.
  if (Checks.empty() && F.status() != IsTrue)
    Checks[{F.File, F.Line, 0}] = IsUnknown;
  return Checks;
}

json::Object asJSON(const TargetResult &F, bool IsForPage) {
  json::Object O{{"function", utf8(F.Name)},
                 {"file", utf8(F.File)},
                 {"line", F.Line},
                 {"verdict", nameOf(F.status())},
                 {"checks", asJSON(checksOf(F))}};
  addText(O, "what", F.summary().str());
  addText(O, "preconditions", join(F.preconditions(), "; "));
  addText(O, "assumes", join(F.assumptions(), "; "));
  for (const unsigned Line : F.Ignored)
    append(O, "ignored", Line);
  if (F.Loops && !IsForPage)
    for (const LoopResult &L : *F.Loops)
      append(O, "loops", asJSON(L));
  if (F.CoveredPercent)
    O["coveredPercent"] = *F.CoveredPercent;
  if (F.isUnknownFor(UnknownReason::CandidateBug))
    O["candidateBug"] = true;
  PropertyResult Worst = F.worst();
  if (Worst.Seconds > 0)
    O["seconds"] = Worst.Seconds;
  if (F.status() == IsUnknown) {
    Worst.NextStep = suggestNextStep(F);
    O["obstacle"] = asJSON(F.summary());
  }
  addDetails(Worst, IsForPage, O);
  for (const PropertyResult &R : F.Properties) {
    addViolations(R, O);
    if (IsForPage)
      addLink(F.Properties.size() > 1 ? R.Property : "steps", R.PagePath, O);
  }
  return O;
}

} // namespace transver
