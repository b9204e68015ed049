//===- Report.cpp - What was matched, woven and skipped -------------------===//

#include "output/Report.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver {

unsigned ReportBuilder::addAutomaton(StringRef Name, StringRef Property,
                                     StringRef Doubt, unsigned States,
                                     bool IfEndless) {
  reported::Automaton &A = Unit.Automata.emplace_back();
  A.Name = Name.str();
  A.Property = Property.str();
  A.States = States;
  Grounds &G = Behind.emplace_back();
  (IfEndless ? G.EndlessDoubt : G.Doubt) = Doubt.str();
  return Behind.size() - 1;
}

void ReportBuilder::add(unsigned Automaton, Operation O) {
  reported::Automaton &A = Unit.Automata[Automaton];
  if (O.Outcome == "woven")
    countWoven(Automaton, !O.Reason.empty());
  else
    ++(O.Outcome == "holds" ? A.Holds : A.Skipped);
  if (Keep)
    A.Operations.push_back(std::move(O));
}

void ReportBuilder::addGoal(unsigned Automaton, Operation O) {
  ++GoalCount;
  if (Keep)
    Unit.Automata[Automaton].Goals.push_back(
        {GoalCount, O.File, O.Line, O.Column, O.Function, O.Text});
}

/// A claim that holds, or else one that does not; If may be null.
static reported::Claim claim(bool Holds, std::string WhyNot, const char *If) {
  if (Holds)
    return {true};
  return {false, std::move(WhyNot), If ? If : ""};
}

/// Returns the claim that there are no false alarms, which holds only under
/// \p Assumption unless that is empty. \p IsOnlyMemory is true if the
/// assumption is just that allocations succeed.
static reported::Claim alarmClaim(const std::string &Assumption,
                                  bool IsOnlyMemory) {
  reported::Claim Result =
      claim(Assumption.empty(), "it is if " + Assumption,
            IsOnlyMemory ? reported::IfUnboundedMemory : nullptr);
  Result.Assumption = Assumption;
  return Result;
}

void ReportBuilder::addPlace(unsigned Automaton, Place P) {
  P.Claims = {alarmClaim(P.AlarmDoubt, P.OnlyUnboundedMemory),
              claim(P.Doubts.empty(), join(P.Doubts, "; "),
                    P.OnlyLog ? reported::IfLogSuffices : nullptr)};
  Unit.Automata[Automaton].Places.push_back(P);
  Behind[Automaton].Places.push_back(std::move(P));
}

static const char NotAtomic[] = "some operations are not checked atomically";

reported::Claim ReportBuilder::Grounds::alarm() const {
  if (Weakened)
    return {false, NotAtomic};
  const Place *First = nullptr;
  bool OnlyMemory = AlarmDoubt.empty();
  for (const Place &P : Places)
    if (!P.AlarmDoubt.empty()) {
      First = First ? First : &P;
      OnlyMemory &= P.OnlyUnboundedMemory;
    }
  return alarmClaim(First ? First->AlarmDoubt : AlarmDoubt, OnlyMemory);
}

reported::Claim ReportBuilder::Grounds::silence(bool HasSkipped) const {
  if (HasSkipped || Weakened)
    return {false, HasSkipped ? "some operations were skipped" : NotAtomic};
  const Place *First = nullptr;
  bool OnlyLog = EndlessDoubt.empty();
  for (const Place &P : Places)
    if (!P.Doubts.empty()) {
      First = First ? First : &P;
      OnlyLog &= P.OnlyLog;
    }
  return claim(!First && Doubt.empty() && EndlessDoubt.empty(),
               First            ? First->Doubts[0]
               : !Doubt.empty() ? Doubt
                                : EndlessDoubt,
               !Doubt.empty()     ? nullptr
               : First && OnlyLog ? reported::IfLogSuffices
                                  : reported::IfRunsEnd);
}

std::string ReportBuilder::json(StringRef Input, StringRef Output) {
  Unit.Version = reported::ThisVersion;
  Unit.Input = Input.str();
  Unit.Output = Output.str();
  for (size_t I = 0; I != Behind.size(); ++I) {
    reported::Automaton &A = Unit.Automata[I];
    const Grounds &G = Behind[I];
    A.RequiresTermination = !G.EndlessDoubt.empty();
    A.Matched = A.Woven + A.Holds + A.Skipped;
    A.IsHarmless = A.Woven && A.Woven == G.Notes && !G.HasJudge;
    A.Claims = {G.alarm(), G.silence(A.Skipped)};
  }
  return reported::print(Unit);
}

} // namespace transver
