//===- NextStep.cpp - Advice for unknown results --------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/report/NextStep.h"
#include "automaton/Liveness.h"
#include "driver/execution/Sandbox.h"
#include "driver/portfolio/EngineSelection.h"

using namespace llvm;

namespace transver {

std::string suggestNextStep(const CheckRequest &Request,
                            const InstrumentedProgram &P, const Verdict &V) {
  const RequestedLimits Limits = Request.limits();
  const std::string Longer =
      "--timelimit " +
      utostr(1 + static_cast<uint64_t>((Limits.Seconds - 0.5) / 12)) + "m";
  const std::string Alone =
      !Request.checksDefaults() ? "" : "--property " + V.Property + " ";
  // First the obstacles that no amount of time overcomes.
  if (stopSignal())
    return "run the same command again, which continues from here";
  if (!P.Report.Version)
    return "run again with " + Longer;
  if (!Request.EngineCommands.empty() && P.T.Linked.Stubs.empty())
    return "change the custom engine's bound, or let all engines try, by "
           "omitting --engine-command";
  if (Request.namesEngines())
    return "let all engines try, by omitting the --engine options";
  if (!getSandboxError().empty())
    return "install bubblewrap, so that the program can be tested";
  if (!P.T.Linked.Stubs.empty())
    return "add the file that defines '" + P.T.Linked.Stubs.front() +
           "', or a model of it with --models FILE.c";
  if (!missingProverHint(Request).empty())
    return "install cbmc";
  if (!Limits.Work.areAbsent())
    return "run again without the --max-* limits";
  if (V.Tested.IsGrowing)
    return "the coverage is still growing; continue with " + Longer;
  if (!P.Report.ModelLimit.empty())
    return "supply a model with --models FILE.c, since " + P.Report.ModelLimit;
  const StringRef Name = Alone.empty() ? StringRef() : V.Property;
  const auto Open =
      find_if(V.Sites, [](const CheckSite &Site) { return !Site.IsProved; });
  const bool IsTermination =
      any_of(P.Report.Automata, [&](const reported::Automaton &A) {
        return A.Name == V.Property && A.Property == EndFormula;
      });
  if (IsTermination && Open != V.Sites.end())
    return "search longer, with " + Longer +
           "; or, if the loop ends, state what decreases in each iteration, "
           "with " +
           Alone + "--ranking-function '" + utostr(Open->Line) + ":EXPRESSION'";
  const Claim Sound = soundnessClaim(P.Report, Name);
  const bool IsUnsound = !Sound.Refusal.empty() && !Sound.IfRunsEnd;
  if (IsUnsound && !P.T.Facts.IsVerificationTask)
    return Request.CorpusDirs.empty()
               ? "a proof is unlikely; give the fuzzer a directory of "
                 "realistic input files with --corpus DIR"
               : "a proof is unlikely; test for longer, with " + Longer;
  if (V.IsOutOfTime || V.Notes.empty())
    return "give the provers more time, with " + Alone + Longer;
  if (IsUnsound)
    return "remove the obstacle to a proof: " + Sound.Refusal;
  return "supply a loop invariant, with " + Alone +
         "--invariant 'LINE:CONDITION'";
}

std::string suggestNextStep(const TargetResult &F) {
  if (!F.worst().NextStep.empty())
    return F.worst().NextStep;
  if (F.isUnknownFor(UnknownReason::NotChecked))
    return "run the command again to continue, or with a larger --timelimit";
  if (F.isUnknownFor(UnknownReason::Conditional))
    return CheckTheCondition;
  if (F.isUnknownFor(UnknownReason::CandidateBug))
    return "state the precondition of " + F.Name +
           "() with '// transver: requires CONDITION', or fix it if it should "
           "have none";
  return "check " + F.Name + "() alone and for longer, with --entry " + F.Name +
         " --timelimit 5m";
}

} // namespace transver
