//===- Vacuity.cpp - Detecting vacuous proofs -----------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/portfolio/Vacuity.h"
#include "driver/adapters/CBMC.h"
#include "driver/portfolio/Models.h"
#include "driver/program/ExcludedExecutions.h"
#include "driver/support/Files.h"
#include "driver/support/Limits.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/FileSystem.h"

using namespace llvm;

namespace transver {

// An automaton that reports every program exit as an error.
static const char RunEnds[] = "INSTRUMENTATION AUTOMATON RunEnds\n"
                              "INITIAL STATE Run;\n"
                              "STATE USEFIRST Run :\n"
                              "  MATCH EXIT -> ERROR(\"a run ends\");\n"
                              "END AUTOMATON\n";

/// Returns true if CBMC proves that no execution of \p P, transformed with the
/// additional plugin options \p PluginArgs, reaches the program's exit.
static bool provesNoExit(const ProgramOptions &Source,
                         const InstrumentedProgram &P,
                         const TemporaryDirectory &Dir,
                         std::vector<std::string> PluginArgs,
                         double Seconds = 5) {
  // CBMC succeeds only after unwinding all loops completely, so an execution
  // that does not exit must stop at an assumption.
  const std::string Program = cbmcEngine().locate();
  const std::string Own = Dir.file("vacuity"), Automaton = Own + "/ends.spc";
  Task T = P.T;
  T.Program = Own + "/program.c";
  // An execution that stays in `while (1);` is not blocked by an assumption.
  T.Property.MustTerminate = true;
  PluginArgs.insert(
      PluginArgs.end(),
      {"automaton=" + Automaton, "abort=ignore",
       std::string("profile=") + cbmcEngine().capabilities().Profile});
  // Threads wait by means of assumptions, so a possible deadlock must count as an exit.
  const std::string Report = Own + "/report.json";
  if (T.Facts.HasThreads)
    PluginArgs.insert(PluginArgs.end(), {"avoid=threads", "skip=remark",
                                         "waits=error", "report=" + Report});
  if (Program.empty() || Seconds <= 0 || sys::fs::create_directory(Own) ||
      writeWholeFile(Automaton, RunEnds) ||
      !transformAgain(Source.within({after(Seconds)}), P, PluginArgs,
                      T.Program))
    return false;
  // Sequentialization may have cut off executions.
  if (T.Facts.HasThreads)
    if (const auto Left = readReport(Report).Unlowered; !Left || !Left->empty())
      return false;
  Session S(T, Own, Limits{after(Seconds), 0, nullptr, 0});
  return cbmcEngine().run(Program, S).proof();
}

bool alwaysViolates(const ProgramOptions &Source, const InstrumentedProgram &P,
                    const TemporaryDirectory &Dir, double Seconds) {
  // Give up if the harness generates only some of the function's possible
  // arguments, because the remaining arguments may cause no violation.
  if (!P.T.Linked.HarnessLimits.empty())
    return false;
  std::vector<std::string> PluginArgs = {"entry-returns"};
  for (StringRef Arg : P.PluginArgs)
    if (Arg.consume_front("property=") || Arg.consume_front("automaton="))
      PluginArgs.push_back(("assume=" + Arg).str());
  InstrumentedProgram Any;
  Any.T = P.T;
  copy_if(P.PluginArgs, std::back_inserter(Any.PluginArgs),
          [](StringRef Arg) { return !Arg.consume_front("precondition="); });
  return provesNoExit(Source, Any, Dir, std::move(PluginArgs), Seconds);
}

bool hasUnsatisfiablePreconditions(const ProgramOptions &Source,
                                   const InstrumentedProgram &P,
                                   const TemporaryDirectory &Dir) {
  return provesNoExit(Source, P, Dir, {"entry-called"});
}

void rejectVacuousProof(const ProgramOptions &Source,
                        const InstrumentedProgram &P,
                        const TemporaryDirectory &Dir, Verdict &V) {
  // A residual program may legitimately have no executions.
  if (!V.provesAnything() || V.S == IsFalse || !P.T.Facts.HasAssumptions ||
      any_of(P.PluginArgs, excludesExecutions))
    return;
  // The test is often inconclusive, but the time limit must not prevent it.
  const bool HasTime = secondsLeft() > 1,
             IsVacuous = provesNoExit(Source, P, Dir, {});
  if (!IsVacuous && !stopSignal() && (HasTime || secondsLeft() > 0))
    return;
  V.withdrawProofs(IsVacuous
                       ? "no execution satisfies the program's assumptions"
                       : "there was no time to test the program's assumptions");
}

} // namespace transver
