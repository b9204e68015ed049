//===- Result.cpp - The outcome of a check --------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/result/Result.h"
#include "driver/support/Limits.h"

using namespace llvm;

namespace transver {

Remark Remark::by(StringRef Name) const {
  Remark Attributed = *this;
  Attributed.Engine = Name.str();
  return Attributed;
}

std::string Remark::location() const {
  return Line ? File + ":" + utostr(Line) +
                    (Column ? ":" + utostr(Column) : "") + ": "
              : "";
}

std::string Remark::str() const {
  return (Engine.empty() ? "" : Engine + ": ") + location() + Text;
}

std::vector<ResultDetail> PropertyResult::details() const {
  std::vector<ResultDetail> All = {
      {"command", "without TransVer", Reproducer},
      {"next_step", "next step", NextStep},
  };
  erase_if(All, [](const ResultDetail &D) { return D.Text.empty(); });
  return All;
}

static std::string asAssumption(StringRef Clause) {
  return ("assuming that " + Clause).str();
}

void PropertyResult::addCondition(StringRef Clause) {
  Conditions.push_back(Clause.str());
  Assumes.push_back(asAssumption(Clause));
}

void PropertyResult::removeCondition(StringRef Clause) {
  erase_if(Conditions, [&](StringRef Each) { return Each == Clause; });
  erase_if(Assumes,
           [&](StringRef Each) { return Each == asAssumption(Clause); });
}

void PropertyResult::rejectConditions(ArrayRef<StatedCondition> Accepted,
                                      StringRef Function) {
  std::vector<std::string> Clauses = Conditions;
  for (const Precondition &Each : Preconditions)
    if (Each.IsUnchecked)
      Clauses.push_back("its callers ensure: " + Each.Condition);
  erase_if(Clauses, [&](StringRef Each) {
    return isAccepted(Accepted, Each, Function);
  });
  if (S != IsTrue || Clauses.empty())
    return;
  std::vector<Precondition> Needed = std::move(Preconditions);
  setUnknown(UnknownReason::Conditional,
             "holds if " + join(Clauses, "; and if "));
  Preconditions = std::move(Needed);
  NextStep = CheckTheCondition;
}

Remark PropertyResult::summary() const {
  if (S != IsFalse)
    return S == IsTrue || Notes.empty() ? Remark() : Notes[0].by("");
  if (Alarm.Events.empty())
    return Property;
  const Counterexample::Event &E = Alarm.Events.back();
  return {E.Where, E.Column, E.Operation.empty() ? Property : E.Operation};
}

std::string PropertyResult::provers() const {
  return "by " + (Engine.empty() ? StaticAnalysis : Engine) +
         (!SecondProver           ? ""
          : SecondProver->empty() ? " only"
                                  : ", confirmed by " + *SecondProver);
}

std::string PropertyResult::proofNote() const {
  if (Engine.empty())
    return "proved " + (SecondProver ? provers() : "without an engine") +
           ": no operation can violate the property";
  return "proved " + provers() +
         (Seconds == 0 ? ""
                       : (SecondProver ? ", in " : " in ") + seconds(Seconds));
}

void PropertyResult::setSecondProver(const std::string &Name, bool IsRequired) {
  assert(S == IsTrue && "not a proof");
  const auto Old = find(Notes, Remark(proofNote()));
  SecondProver = Name;
  if (IsRequired && Name.empty())
    setUnknown(UnknownReason::Unconfirmed,
               "a proof " + provers() +
                   " does not satisfy --cross-check=required");
  else
    (Old == Notes.end() ? Notes.emplace_back() : *Old) = proofNote();
}

std::vector<std::string> PropertyResult::noteTexts() const {
  std::vector<std::string> Texts;
  for (const Remark &Note : Notes)
    Texts.push_back(Note.str());
  return Texts;
}

Status PropertyResult::statusOf(const CheckSite &Site) const {
  if (S == IsFalse && !Alarm.Events.empty()) {
    const Counterexample::Event &E = Alarm.Events.back();
    if (E.Where.File == Site.File && E.Where.Line == Site.Line &&
        (E.Column == Site.Column || (!E.Column && !Site.IsProved)))
      return IsFalse;
  }
  return S == IsTrue || Site.IsProved ? IsTrue : IsUnknown;
}

size_t PropertyResult::countUnprovedChecks() const {
  return count_if(
      Sites, [&](const CheckSite &Site) { return statusOf(Site) != IsTrue; });
}

void PropertyResult::setUnknown(UnknownReason Why, const Remark &Note) {
  PropertyResult Unknown;
  Unknown.Property = Property;
  Unknown.Reason = Why;
  Unknown.Notes = {Note};
  *this = std::move(Unknown);
}

const PropertyResult &TargetResult::worst() const {
  static const PropertyResult Nothing;
  const auto Severity = [](const PropertyResult &R) {
    return std::tuple(R.S == IsFalse, R.S == IsError, R.S != IsTrue,
                      R.S == IsUnknown ? int(R.Reason) : 0,
                      R.SecondProver == "");
  };
  const auto Worst = std::max_element(
      Properties.begin(), Properties.end(),
      [&](const auto &A, const auto &B) { return Severity(A) < Severity(B); });
  return Worst == Properties.end() ? Nothing : *Worst;
}

Remark TargetResult::summary() const {
  Remark Summary = worst().summary();
  if (status() != IsUnknown)
    return Summary;
  if (!Summary.Line &&
      any_of(Properties, [](const PropertyResult &R) { return R.S == IsTrue; }))
    Summary.Text += " [" + worst().Property + "]";
  if (!NotCalled.empty())
    Summary.Text += (Summary.Text.empty() ? "" : "; ") +
                    ("not called because " + NotCalled);
  return Summary;
}

std::vector<const PropertyResult *> TargetResult::violations() const {
  std::vector<const PropertyResult *> All;
  for (const PropertyResult &R : Properties)
    if (R.S == IsFalse) {
      All.push_back(&R);
      append_range(All, make_pointer_range(R.MoreViolations));
    }
  return All;
}

std::vector<std::string> TargetResult::preconditions() const {
  std::vector<std::string> All;
  for (const PropertyResult &R : Properties)
    for (const Precondition &Each : R.Preconditions)
      if (!is_contained(All, Each.Condition))
        All.push_back(Each.Condition);
  return All;
}

std::vector<std::string> TargetResult::assumptions() const {
  std::vector<std::string> All;
  for (const PropertyResult &R : Properties)
    for (const std::string &Each : R.Assumes)
      if (R.S == IsTrue && !is_contained(All, Each))
        All.push_back(Each);
  return All;
}

void TargetResult::addJoint(const PropertyResult &Whole,
                            ArrayRef<std::string> Names) {
  // If the violated property is not known, it keeps the joint name.
  const std::string Violated = is_contained(Names, Whole.violatedAutomaton())
                                   ? Whole.violatedAutomaton().str()
                                   : Whole.Property;
  if (Whole.S == IsFalse)
    Properties.emplace_back(Whole).Property = Violated;
  for (const std::string &Name : Names) {
    if (Whole.S == IsFalse && Name == Violated)
      continue;
    Properties.emplace_back(Whole).Property = Name;
    if (Whole.S == IsFalse)
      Properties.back().setUnknown(UnknownReason::OtherViolation,
                                   Violated +
                                       " is violated, so checking stopped");
    if (&Name != Names.data())
      Properties.back().Page.clear();
  }
}

void TargetResult::addViolation(PropertyResult Violation) {
  assert(Violation.S == IsFalse && "not a violation");
  const auto Old = find_if(Properties, [&](const PropertyResult &R) {
    return R.Property == Violation.Property;
  });
  if (Old == Properties.end())
    Properties.push_back(std::move(Violation));
  else if (Old->S == IsFalse)
    Old->MoreViolations.push_back(std::move(Violation));
  else
    *Old = std::move(Violation);
}

void TargetResult::excuseViolations(StringRef Earlier) {
  Remark Fault = summary();
  Fault.Text += ", but also in " + Earlier.str();
  for (const PropertyResult *V : violations()) {
    Warnings.emplace_back(*V).IsOld = true;
    Warnings.back().MoreViolations.clear();
  }
  for (PropertyResult &R : Properties)
    R.setUnknown(UnknownReason::OldViolation, Fault);
}

void TargetResult::setUnknown(UnknownReason Why, const Remark &Note,
                              const std::string &NextStep) {
  if (Properties.empty())
    Properties.emplace_back().Property = "check";
  for (PropertyResult &R : Properties)
    if (R.S != IsFalse) {
      R.setUnknown(Why, Note);
      R.NextStep = NextStep;
    }
}

StringRef nameOf(Status S) {
  return S == IsTrue    ? "proved"
         : S == IsFalse ? "violated"
         : S == IsError ? "error"
                        : "unknown";
}

} // namespace transver
