//===- DescribeAlarm.cpp - Explaining a violation to the user -------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/portfolio/DescribeAlarm.h"
#include "driver/adapters/Native.h"
#include "driver/replay/Reproducer.h"
#include "driver/replay/Trace.h"
#include "driver/support/Limits.h"
#include "driver/support/Target.h"
#include "shared/LibraryTable.h"
#include "shared/Wildcards.h"
#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace transver {

static ViolationKinds classifyViolation(const Verdict &V,
                                        const InstrumentedProgram &P) {
  const auto MayBe = [&](StringRef Fault) {
    const std::string Name = automatonForFault(Fault, P);
    return !Name.empty() &&
           (V.violatedAutomaton().empty() || V.violatedAutomaton() == Name);
  };
  return {MayBe("leaked"), isEndless(V.Alarm, P.Report),
          MayBe("use-of-uninitialized-value"),
          MayBe("SEGV") || MayBe("attempting")};
}

/// Returns true if the replay \p Run has chosen pseudo-random numbers that the
/// real generator may be unable to yield.
static bool choosesFixedNumbers(const ProgramOptions &Source, const Task &T,
                                const Replayed &Run) {
  bool HasEntropy = false;
  for (const Step &S : Run.Steps) {
    if (has(S.Where.Within, Trait::IsRandomFromArgument))
      return true;
    if (has(S.Where.Within, Trait::IsRandomFromSeed))
      // Verification tasks mean an unseeded generator to be an input.
      return T.Facts.Seedings
                 ? T.Facts.Seedings > 1 || T.Facts.MayRepeatSeed || !HasEntropy
                 : !T.Facts.IsVerificationTask && !Source.HasEntry;
    HasEntropy = true;
  }
  return false;
}

static void withdrawAlarm(const std::string &Caveat, Verdict &V) {
  V.S = IsUnknown;
  V.Confirmed = false;
  V.Notes = {V.Engine +
             " reports a violation that may be a false alarm: " + Caveat};
  V.Alarm = {};
  V.Run = {};
}

/// Qualifies the violation \p V, which no run of the unmodified program shows.
/// \p FoundNote is the index of the note that says how it was confirmed.
/// \p IsOutOfTime means that the search for such a run was cut short.
static void qualifyUnreproduced(const InstrumentedProgram &P, size_t FoundNote,
                                bool IsOutOfTime, Verdict &V) {
  SetVector<StringRef> Chosen;
  for (const Step &S : V.Run.Steps)
    if (!S.isViolation() && !S.Where.Within.empty())
      Chosen.insert(S.Where.Within);
  const auto Violates = [&](StringRef Fault) {
    const std::string Name = automatonForFault(Fault, P);
    return !Name.empty() && V.violatedAutomaton() == Name;
  };
  // A verification task cannot be linked on its own.
  const bool IsSanitizable = !P.T.Facts.IsVerificationTask &&
                             (Violates("SEGV") || Violates("leaked") ||
                              Violates("use-of-uninitialized-value"));
  std::string Caveat;
  if (isEndless(V.Alarm, P.Report) && any_of(Chosen, [](StringRef Name) {
        return has(Name, Trait::ResemblesRand);
      }))
    Caveat =
        "the random number generator may have to repeat its results forever";
  else if (V.Run.Fault == "stack-overflow" || Violates("stack-overflow"))
    Caveat = "only the instrumented program overflows the stack";
  else if (IsSanitizable && !P.T.Facts.ImpreciselyChecked.empty())
    Caveat = "no sanitizer confirms it, and the program has " +
             P.T.Facts.ImpreciselyChecked;
  if (!Caveat.empty())
    withdrawAlarm(Caveat, V);
  else if (!Chosen.empty())
    V.Notes[FoundNote].Text +=
        " with simulated results of " +
        listOf(std::vector<std::string>(Chosen.begin(), Chosen.end()));
  else if (IsOutOfTime && !P.T.Facts.IsVerificationTask)
    V.Notes.push_back("no time was left to find a command that reproduces it");
  else if (IsSanitizable && !isCrossCompiled(P.T.Flags))
    V.Notes[FoundNote].Text +=
        " with the property's checks, which are stricter than the sanitizers";
}

void describeAlarm(const ProgramOptions &Source, const InstrumentedProgram &P,
                   const EngineResult &Alarm, AlarmDetail Detail,
                   const TemporaryDirectory &Dir, Verdict &V,
                   Clock::time_point End) {
  const EngineAlarm &Reported = *Alarm.Reply.alarm();
  V.Run = Alarm.Run;
  V.Confirmed = V.Run.Confirmed || Reported.RanNatively;
  const std::string Machine = !isCrossCompiled(P.T.Flags) ? ""
                              : findEmulator(P.T).empty()
                                  ? " on the host with the target's data model"
                                  : " under qemu-user";
  const size_t FoundNote = V.Notes.size();
  V.Notes.push_back("found by " + V.Engine + " in " + seconds(V.Seconds) +
                    (V.Confirmed ? ", confirmed by running it" + Machine
                                 : ", not confirmed: " + V.Run.Reason));
  if (!P.AlarmAssumption.empty())
    V.Notes.push_back("assumed: " + P.AlarmAssumption);
  if (!V.Run.Overflow.empty())
    V.Notes.push_back("earlier undefined behavior: " + V.Run.Overflow);
  V.Alarm = explain(V.Run, P.Report);
  // Look for a reproducer only if the execution reads no __VERIFIER_nondet
  // inputs, which a program compiled without TransVer cannot be given.
  bool HasInputs = any_of(V.Alarm.Events, [](const Counterexample::Event &E) {
    return E.K == Counterexample::Event::Kind::Input && E.Where.Within.empty();
  });
  if (V.Run.Confirmed && !HasInputs && !Source.HasEntry) {
    Session S(P.T, reproducerDirectory(Dir),
              Limits{std::min(after(600), End), 0, nullptr, 0});
    ProgramInputs EnvironmentInputs = Reported.EnvironmentInputs.value_or(
        V.Run.Was.value_or(ProgramInputs()));
    EnvironmentInputs.NeedsDirectory = P.T.NamesFiles;
    V.Reproducer = findReproducer(Source, EnvironmentInputs, V.Alarm,
                                  classifyViolation(V, P), S);
    if (V.Reproducer.empty())
      qualifyUnreproduced(P, FoundNote, S.left() <= 0, V);
    if (V.S != IsFalse)
      return;
    if (V.Reproducer.empty() && V.Run.Was && !V.Run.Was->Arguments.empty()) {
      std::string Text;
      for (const std::string &Each : V.Run.Was->Arguments)
        Text += " " + shellWord(Each);
      V.Notes.push_back("called with" + Text);
    }
  }
  if (V.Reproducer.empty() && choosesFixedNumbers(Source, P.T, V.Run))
    return withdrawAlarm(
        "it needs pseudo-random numbers that the program's seed may not yield",
        V);
  const auto Trace = [&](Traced Level) {
    return traceAlarm(Source.within({End}), P, Reported, Dir, Level);
  };
  if (Detail.Branches)
    if (Replayed Seen = Trace(Traced::Branches);
        Seen.Confirmed && Seen.Steps.size() == V.Run.Steps.size())
      V.Branches = std::move(Seen.Trace);
  if (Detail.Steps) {
    Replayed Seen = Trace(Traced::Steps);
    // Take all details of the counterexample from the traced execution, because
    // addresses differ between executions.
    if (Seen.Confirmed && Seen.Steps.size() == V.Run.Steps.size()) {
      V.Run = std::move(Seen);
      V.Alarm = explain(V.Run, P.Report);
    }
  }
}

} // namespace transver
