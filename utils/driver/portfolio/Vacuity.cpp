//===- Vacuity.cpp - Detecting vacuous proofs -----------------------------===//

#include "driver/portfolio/Vacuity.h"
#include "driver/engines/CBMC.h"
#include "driver/portfolio/Models.h"
#include "driver/program/LeftOut.h"
#include "driver/support/Files.h"
#include "driver/support/Limits.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/FileSystem.h"

using namespace llvm;

namespace transver {

// Reports every program exit as an error. The checked property is already
// proved, so no other violation is possible.
static const char RunEnds[] = "INSTRUMENTATION AUTOMATON RunEnds\n"
                              "INITIAL STATE Run;\n"
                              "STATE USEFIRST Run :\n"
                              "  MATCH EXIT -> ERROR(\"a run ends\");\n"
                              "END AUTOMATON\n";

/// Returns true if CBMC proves that no execution of \p P, transformed with the
/// additional plugin options \p Words, reaches the program's exit.
static bool provesNoExit(const ProgramOptions &Source,
                         const InstrumentedProgram &P,
                         const TemporaryFolder &Folder,
                         std::vector<std::string> Words, double Seconds = 5) {
  // CBMC succeeds only after unwinding all loops completely, so an execution
  // that does not exit must stop at an assumption.
  const std::string Program = cbmcEngine().locate();
  const std::string Own = Folder.file("vacuity"), Automaton = Own + "/ends.spc";
  Task T = P.T;
  T.Program = Own + "/program.c";
  // An execution that stays in `while (1);` is not blocked by an assumption.
  T.Property.MustTerminate = true;
  Words.insert(Words.end(),
               {"automaton=" + Automaton, "abort=ignore",
                std::string("profile=") + cbmcEngine().capabilities().Profile});
  if (Program.empty() || Seconds <= 0 || sys::fs::create_directory(Own) ||
      writeWholeFile(Automaton, RunEnds) ||
      !transformAgain(Source, P, Words, T.Program))
    return false;
  Session S(T, Own, Limits{after(Seconds), 0, nullptr, 0});
  return cbmcEngine().run(Program, S).K == Answer::Kind::True;
}

bool alwaysViolates(const ProgramOptions &Source, const InstrumentedProgram &P,
                    const TemporaryFolder &Folder, double Seconds) {
  // If the harness covers only some arguments, the others may cause no
  // violation.
  if (!P.T.Linked.HarnessLimits.empty())
    return false;
  std::vector<std::string> Words = {"entry-returns"};
  for (StringRef Word : P.Words)
    if (Word.consume_front("property=") || Word.consume_front("automaton="))
      Words.push_back(("assume=" + Word).str());
  InstrumentedProgram Any;
  Any.T = P.T;
  copy_if(P.Words, std::back_inserter(Any.Words),
          [](StringRef Word) { return !Word.consume_front("precondition="); });
  return provesNoExit(Source, Any, Folder, std::move(Words), Seconds);
}

bool hasUnsatisfiablePreconditions(const ProgramOptions &Source,
                                   const InstrumentedProgram &P,
                                   const TemporaryFolder &Folder) {
  return provesNoExit(Source, P, Folder, {"entry-called"});
}

void rejectVacuousProof(const ProgramOptions &Source,
                        const InstrumentedProgram &P,
                        const TemporaryFolder &Folder, Verdict &V) {
  // project/Preconditions.cpp handles --entry. A residual program may
  // legitimately have no executions.
  if (V.S != IsTrue || !P.T.Facts.HasAssumptions || Source.HasEntry ||
      any_of(P.Words, leavesOut) || !provesNoExit(Source, P, Folder, {}))
    return;
  V.S = IsUnknown;
  V.FoundNoViolation = false;
  V.Notes = {V.Engine + " finds no violation, but that is not a proof: no "
                        "execution satisfies the program's assumptions"};
}

} // namespace transver
