//===- SecondStage.cpp - Two-stage transformation -------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "frontend/SecondStage.h"
#include "frontend/Units.h"
#include "shared/Reported.h"
#include "weave/discharge/AutomatonQueries.h"

using namespace llvm;

namespace transver {

/// Sets Opts.Question, before the automata are divided among the stages.
static void describeQuestion(const LoadedAutomata &Automata, Options &Opts) {
  auto &Q = Opts.Question;
  std::vector<std::string> Names;
  for (const WovenAutomaton &W : Automata.all()) {
    if (!is_contained(Names, W.Name))
      Names.push_back(W.Name);
    Q.IsLiveness |= hasPendingStates(*W.A);
    Q.RecordsStates |= Q.IsLiveness || !W.A->Shadows.empty();
    Q.ChecksAccesses |= matchesAccesses(*W.A);
    Q.ChecksExit |= reactsAtEnd(*W.A);
  }
  Q.Properties = join(Names, ", ");
  Q.IsResidual = !Opts.Condition.empty();
  Q.OverApproximates = Opts.Slice != SliceKind::None ||
                       Opts.LoopAbstraction != LoopAbstractionKind::None;
  // Lowering knows a violation only as `reach_error()`.
  Opts.NamesViolations =
      Opts.mayUseMacros() && !Opts.Explain &&
      !needsLowering(Opts.Prof, Opts.Avoids & ~AvoidIrrelevantCode) &&
      (Opts.LoopAbstraction == LoopAbstractionKind::None ||
       Opts.LoopAbstraction == LoopAbstractionKind::Induction);
}

bool planStages(Options &Opts, LoadedAutomata &Automata,
                clang::DiagnosticsEngine &Diags) {
  if (Opts.isDump())
    return true;
  describeQuestion(Automata, Opts);
  const auto ChecksTermination =
      [](const std::unique_ptr<LoadedAutomata::Entry> &E) {
        return any_of(E->Parsed.Automata, [](const Automaton &A) {
          return A.Property == EndFormula;
        });
      };
  Options Then = Opts;
  Liveness &Waiting = Then.Woven.Waiting;
  Then.Woven.ChecksReachability = true;
  Then.Woven.ChecksTermination = any_of(Automata.Entries, ChecksTermination);
  auto Lasso = std::make_unique<LoadedAutomata::Entry>();
  for (const auto &E : Automata.Entries)
    for (Automaton &A : E->Parsed.Automata) {
      if (!hasPendingStates(A))
        continue;
      if (Then.Woven.ChecksTermination || Opts.Prof == Profile::Native) {
        error(Diags,
              "automaton '" + A.Name +
                  "' checks liveness (it has a PENDING or FAIR state), so it " +
                  (Then.Woven.ChecksTermination
                       ? "cannot be combined with another automaton that "
                         "checks liveness or termination; check them separately"
                       : "cannot be used with 'profile=native'"));
        return false;
      }
      Then.Woven.ChecksTermination = true;
      Waiting = addLivenessCounters(A);
      Lasso->Property = E->Property.empty() ? A.Name : E->Property;
    }
  const bool AbstractsLoops = Opts.LoopAbstraction != LoopAbstractionKind::None;
  if (Opts.Avoids & AvoidThreads &&
      (AbstractsLoops || Then.Woven.ChecksTermination)) {
    error(Diags,
          "'avoid=threads' preserves only reachability, and cannot be combined "
          "with 'loop-abstraction' or with termination or liveness properties");
    return false;
  }
  Opts.IsModular = Opts.LoopAbstraction == LoopAbstractionKind::Induction &&
                   all_of(Automata.Entries, ChecksTermination) &&
                   Opts.Condition.empty();
  if (Opts.Clauses != ClauseDialect::None &&
      (!Opts.IsModular || Opts.Output == "-")) {
    error(
        Diags,
        "'clauses' needs 'loop-abstraction=induction', termination as the only "
        "property, and an output other than '-'");
    return false;
  }
  if (AbstractsLoops ? all_of(Automata.Entries, ChecksTermination)
                     : Waiting.Turns.empty())
    return true;
  Automata.SecondStageAutomata = std::make_shared<LoadedAutomata>();
  if (AbstractsLoops) {
    erase_if(Automata.Entries, ChecksTermination);
  } else {
    Lasso->Text.Buffers.push_back(
        MemoryBuffer::getMemBufferCopy(Waiting.Lasso));
    Lasso->Parsed = parseAutomata(Lasso->Text);
    Automata.SecondStageAutomata->Entries.push_back(std::move(Lasso));
  }
  if (Opts.Others == OtherUnits::Linked)
    Opts.Others = OtherUnits::Unobserved;
  Then.Others = OtherUnits::None;
  Then.Condition.clear();
  Then.IgnoreRules.clear();
  Automata.Then = std::move(Then);
  // Lowering for the profile happens in the second stage.
  Opts.LoopAbstraction = LoopAbstractionKind::None;
  Opts.Prof = Profile::SvComp;
  Opts.Avoids = 0;
  Opts.LineMarkers = true;
  return true;
}

bool dependsOnTermination(StringRef Report) {
  return !Report.empty() && any_of(cantFail(reported::parse(Report)).Automata,
                                   [](const reported::Automaton &A) {
                                     return A.RequiresTermination ||
                                            A.Property == EndFormula;
                                   });
}

std::string joinReports(StringRef First, StringRef Second) {
  reported::Report All = cantFail(reported::parse(First)),
                   More = cantFail(reported::parse(Second));
  if (More.Induction)
    for (reported::Automaton &A : All.Automata)
      A.Claims.NoFalseAlarms = {
          false, "loop iterations start from an arbitrary state"};
  append(All, std::move(More));
  return printSorted(All);
}

} // namespace transver
