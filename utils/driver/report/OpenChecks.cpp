//===- OpenChecks.cpp - What an unknown verdict leaves open ---------------===//

#include "driver/report/OpenChecks.h"
#include "automaton/Liveness.h"
#include "driver/support/Limits.h"
#include "driver/support/Sandbox.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace transver {

static StringRef statusOfSite(const Verdict &V, const CheckSite &Site) {
  if (V.S == IsFalse && !V.Alarm.Events.empty()) {
    const Counterexample::Event &E = V.Alarm.Events.back();
    if (E.Where.File == Site.File && E.Where.Line == Site.Line &&
        (E.Column == Site.Column || (!E.Column && !Site.IsProved)))
      return "violated";
  }
  return V.S == IsTrue || Site.IsProved ? "proved" : "open";
}

size_t countOpenChecks(const Verdict &V) {
  return count_if(V.Sites, [&](const CheckSite &Site) {
    return statusOfSite(V, Site) != "proved";
  });
}

void printOpenChecks(const Verdict &V, StringRef Prefix, size_t MaxSites,
                     raw_ostream &OS) {
  const size_t Open = countOpenChecks(V);
  if (!Open)
    return;
  OS << Prefix << V.Sites.size() - Open << " of " << V.Sites.size()
     << " checks proved";
  if (Open > MaxSites)
    OS << "; --report html shows all " << Open << " open ones";
  OS << '\n';
  for (const CheckSite &Site : V.Sites) {
    if (Site.IsProved)
      continue;
    if (!MaxSites--)
      return;
    constexpr size_t MaxLength = 60;
    printDiagnosticPrefix(OS, {Site.File, "", Site.Line}, Site.Column)
        << "open check: " << Site.Text.substr(0, MaxLength)
        << (Site.Text.size() > MaxLength ? "...\n" : "\n");
  }
}

std::string describeTesting(const FuzzingProgress &Tested) {
  return formatv("tested with {0:N} executions, which covered {1:N} edges",
                 Tested.Executions, Tested.Edges);
}

void printCheckAttributes(const Verdict &V, json::OStream &JSON) {
  if (!V.Sites.empty())
    JSON.attributeObject("checks", [&] {
      JSON.attribute("total", int64_t(V.Sites.size()));
      JSON.attribute("proved", int64_t(V.Sites.size() - countOpenChecks(V)));
      JSON.attributeArray("sites", [&] {
        for (const CheckSite &Site : V.Sites) {
          json::Value Entry = toJSON(Site);
          (*Entry.getAsObject())["status"] = statusOfSite(V, Site);
          JSON.value(Entry);
        }
      });
    });
  if (V.Tested.Executions)
    JSON.attribute("tested",
                   json::Object{{"executions", int64_t(V.Tested.Executions)},
                                {"edges", int64_t(V.Tested.Edges)}});
  if (!V.NextStep.empty())
    JSON.attribute("next_step", V.NextStep);
}

std::string suggestNextStep(const Arguments &Args, const InstrumentedProgram &P,
                            const Verdict &V) {
  RequestedLimits Limits;
  (void)readLimits(Args, Limits);
  const std::string Longer =
      "--timelimit " +
      utostr(1 + static_cast<uint64_t>((Limits.Seconds - 0.5) / 12)) + "m";
  const std::string Alone = Args.has("--property") || Args.has("--automaton")
                                ? ""
                                : "--property " + V.Property + " ";
  // First the obstacles that no amount of time overcomes.
  if (stopSignal())
    return "run the same command again, which continues from here";
  if (!P.Report.Version)
    return "run again with " + Longer;
  if (Args.has("--engine") || Args.has("--engine-command"))
    return "let all engines try, by omitting the --engine options";
  if (!getSandboxError().empty())
    return "install bubblewrap, so that the program can be tested";
  if (!P.T.Linked.Stubs.empty())
    return "add the file that defines '" + P.T.Linked.Stubs.front() +
           "', or a model of it with --models FILE.c";
  if (!missingProverHint(Args).empty())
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
    return "state what decreases in each iteration, with " + Alone +
           "--ranking-function '" + utostr(Open->Line) + ":EXPRESSION'";
  if (const Claim Sound = soundnessClaim(P.Report, Name);
      !Sound.Refusal.empty() && !Sound.IfRunsEnd &&
      !P.T.Facts.IsVerificationTask)
    return "a proof is unlikely; give the fuzzer realistic inputs with "
           "--corpus DIR";
  if (V.IsOutOfTime || V.Notes.empty())
    return "give the provers more time, with " + Alone + Longer;
  return "supply a loop invariant, with " + Alone +
         "--invariant 'LINE:CONDITION'";
}

} // namespace transver
