//===- Report.cpp - Builds the transformation report ----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "output/Report.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver {

unsigned ReportBuilder::addAutomaton(StringRef Name, StringRef Property,
                                     StringRef Caveat, unsigned States,
                                     bool IfEndless) {
  reported::Automaton &A = Unit.Automata.emplace_back();
  A.Name = Name.str();
  A.Property = Property.str();
  A.States = States;
  ClaimEvidence &G = Evidence.emplace_back();
  (IfEndless ? G.NonterminationCaveat : G.Caveat) = Caveat.str();
  return Evidence.size() - 1;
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

/// Returns a report entry that states whether a guarantee, such as soundness,
/// holds. If it does not hold in general, \p Refusal is the reason, and \p If,
/// unless null, names a condition under which it does hold.
static reported::Claim claim(bool Holds, std::string Refusal, const char *If) {
  if (Holds)
    return {true};
  return {false, std::move(Refusal), If ? If : ""};
}

/// Returns the claim that there are no false alarms, which holds only under
/// \p Assumption unless that is empty. \p IsOnlyMemory is true if the
/// assumption is just that allocations succeed.
static reported::Claim alarmClaim(const std::string &Assumption,
                                  bool IsOnlyMemory) {
  reported::Claim Result =
      claim(Assumption.empty(), "the violation is real only if " + Assumption,
            IsOnlyMemory ? reported::IfUnboundedMemory : nullptr);
  Result.Assumption = Assumption;
  return Result;
}

void ReportBuilder::addPlace(unsigned Automaton, Place P) {
  P.Claims = {alarmClaim(P.AlarmCaveat, P.OnlyUnboundedMemory),
              claim(P.Caveats.empty(), join(P.Caveats, "; "),
                    P.OnlyLog ? reported::IfLogSuffices : nullptr)};
  if (P.IsChecked) {
    Unit.Automata[Automaton].Places.push_back(P);
  } else {
    Operation O;
    std::tie(O.File, O.Line, O.Column, O.Function) =
        std::tie(P.File, P.Line, P.Column, P.Function);
    O.Outcome = P.Caveats.empty() ? "holds" : "skipped";
    O.Reason = join(P.Caveats, "; ");
    add(Automaton, std::move(O));
    Evidence[Automaton].UncheckedPlaces += !P.Caveats.empty();
  }
  Evidence[Automaton].Places.push_back(std::move(P));
}

static const char NotAtomic[] = "some operations are not checked atomically";

reported::Claim ReportBuilder::ClaimEvidence::alarm() const {
  if (Weakened)
    return {false, NotAtomic};
  const Place *First = nullptr;
  bool OnlyMemory = AlarmCaveat.empty();
  for (const Place &P : Places)
    if (!P.AlarmCaveat.empty()) {
      First = First ? First : &P;
      OnlyMemory &= P.OnlyUnboundedMemory;
    }
  return alarmClaim(First ? First->AlarmCaveat : AlarmCaveat, OnlyMemory);
}

reported::Claim ReportBuilder::ClaimEvidence::soundness(bool HasSkipped) const {
  if (HasSkipped || Weakened)
    return {false, HasSkipped ? "some operations were skipped" : NotAtomic};
  const Place *First = nullptr;
  bool OnlyLog = NonterminationCaveat.empty();
  for (const Place &P : Places)
    if (!P.Caveats.empty()) {
      First = First ? First : &P;
      OnlyLog &= P.OnlyLog;
    }
  return claim(!First && Caveat.empty() && NonterminationCaveat.empty(),
               First             ? First->Caveats[0]
               : !Caveat.empty() ? Caveat
                                 : NonterminationCaveat,
               !Caveat.empty()    ? nullptr
               : First && OnlyLog ? reported::IfLogSuffices
                                  : reported::IfRunsEnd);
}

std::string ReportBuilder::json(StringRef Input, StringRef Output) {
  Unit.Version = reported::ThisVersion;
  Unit.Input = Input.str();
  Unit.Output = Output.str();
  for (size_t I = 0; I != Evidence.size(); ++I) {
    reported::Automaton &A = Unit.Automata[I];
    const ClaimEvidence &G = Evidence[I];
    A.RequiresTermination = !G.NonterminationCaveat.empty();
    A.Matched = A.Woven + A.Holds + A.Skipped;
    A.IsHarmless = A.Woven && A.Woven == G.Notes && !G.ChecksAtExit;
    A.Claims = {G.alarm(), G.soundness(A.Skipped != G.UncheckedPlaces)};
  }
  return reported::print(Unit);
}

} // namespace transver
