//===- Stages.cpp - Two-stage transformation ------------------------------===//

#include "Stages.h"
#include "Units.h"
#include "shared/Reported.h"

using namespace llvm;

namespace transver {

bool planStages(Options &Opts, LoadedAutomata &Automata,
                clang::DiagnosticsEngine &Diags) {
  if (Opts.isDump())
    return true;
  const auto ChecksTermination = [](const std::unique_ptr<LoadedAutomata::Entry> &E) {
    return any_of(E->Parsed.Automata,
                  [](const Automaton &A) { return A.Property == EndFormula; });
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
              "automaton '" + A.Name + "' has pending states, and " +
                  (Then.Woven.ChecksTermination ? "another one asks about runs without "
                                        "end, too: ask one after the other"
                                      : "needs a verifier: it cannot be run"));
        return false;
      }
      Then.Woven.ChecksTermination = true;
      Waiting = addLivenessCounters(A);
      Lasso->Property = E->Property.empty() ? A.Name : E->Property;
    }
  const bool HasRounds = Opts.LoopAbstraction != LoopAbstractionKind::None;
  if (Opts.Avoids & AvoidThreads && (HasRounds || Then.Woven.ChecksTermination)) {
    error(Diags, "threads that take turns keep what can be reached, not which "
                 "runs end; leave out 'avoid=threads', or 'rounds' and what "
                 "asks about runs without end");
    return false;
  }
  if (HasRounds ? all_of(Automata.Entries, ChecksTermination) : Waiting.Turns.empty())
    return true;
  Automata.SecondStageAutomata = std::make_shared<LoadedAutomata>();
  if (HasRounds) {
    erase_if(Automata.Entries, ChecksTermination);
  } else {
    Lasso->Text.Buffers.push_back(
        MemoryBuffer::getMemBufferCopy(Waiting.Lasso));
    Lasso->Parsed = parseAutomata(Lasso->Text);
    Automata.SecondStageAutomata->Entries.push_back(std::move(Lasso));
  }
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

std::string joinReports(StringRef First, StringRef Second) {
  reported::Report All = cantFail(reported::parse(First)),
                   More = cantFail(reported::parse(Second));
  if (More.Induction)
    for (reported::Automaton &A : All.Automata)
      A.Claims.NoFalseAlarms = {false, "rounds begin in any state"};
  append(All, std::move(More));
  return printSorted(All);
}

} // namespace transver
