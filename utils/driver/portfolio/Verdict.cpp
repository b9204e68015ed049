//===- Verdict.cpp - Combining engine results into a verdict --------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/portfolio/Verdict.h"
#include "automaton/Liveness.h"
#include "driver/adapters/Native.h"
#include "driver/portfolio/Models.h"
#include "driver/replay/Reproducer.h"
#include "driver/replay/Trace.h"
#include "driver/support/Limits.h"
#include "driver/support/Target.h"
#include "harness/api/Names.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/raw_ostream.h"

using namespace llvm;

namespace transver {

bool isEndless(const Counterexample &C, const reported::Report &Report) {
  return any_of(C.Events, [&](const Counterexample::Event &E) {
    return E.K == Counterexample::Event::Kind::Violation &&
           any_of(Report.Automata, [&](const reported::Automaton &A) {
             return A.Property == EndFormula &&
                    (E.Automaton.empty() || A.Name == E.Automaton);
           });
  });
}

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

bool isDefinite(const Answer &A) {
  return A.K == Answer::Kind::True || A.K == Answer::Kind::False;
}

bool isProof(const EngineResult &F, StringRef NoProof) {
  return F.Producer.IsForProof ||
         (F.NoProof ? F.NoProof->empty() : NoProof.empty());
}

Verdict decide(ArrayRef<EngineResult> Done, StringRef NoAlarm,
               StringRef NoProof, const EngineResult *&Alarm) {
  auto IsProof = [&](const EngineResult &F) { return isProof(F, NoProof); };
  Verdict V;
  Alarm = nullptr;
  const EngineResult *True = nullptr, *False = nullptr, *Native = nullptr;
  bool AllFailed = !Done.empty();
  for (const EngineResult &F : Done) {
    assert(F.Producer.E && "a result has no engine");
    assert(
        (F.Reply.K != Answer::Kind::True || F.Producer.capabilities().Proves) &&
        "a fuzzer claims a proof");
    if (!F.Reply.Proved.empty())
      V.ProvedBy = F.Producer.E;
    if (F.Reply.K == Answer::Kind::True && F.Producer.IsNative)
      Native = &F;
    else if (F.Reply.K == Answer::Kind::True &&
             (!True || (IsProof(F) && !IsProof(*True))))
      True = &F;
    if (F.Reply.K == Answer::Kind::False && !False)
      False = &F;
    AllFailed &=
        F.Reply.K == Answer::Kind::Failed ||
        (F.Reply.IsMinorReason && Done.size() > 1 && !isDefinite(F.Reply));
    append_range(V.Proved, F.Reply.Proved);
    for (const auto &[Property, Reason] : F.Reply.ReasonByProperty)
      V.NoteByProperty[Property] = Remark(Reason).by(F.Producer.Name);
    V.Tested += F.Reply.Tested;
    if (!isDefinite(F.Reply))
      V.GaveUp.push_back(F.Producer.E);
  }
  if (True && !False &&
      (IsProof(*True) || !True->NoProof || *True->NoProof == NoProof))
    V.PassedBy = True->Producer.E;
  const EngineResult *By = nullptr;
  if (True && IsProof(*True) && False && NoAlarm.empty()) {
    V.Notes.push_back(
        "the engines contradict each other: " + True->Producer.Name +
        " proves the property, " + False->Producer.Name + " finds a violation");
    return V;
  }
  if (True && IsProof(*True) && !(False && NoAlarm.empty())) {
    By = True;
    V.S = IsTrue;
    V.Proof = By->Reply;
    V.Notes.insert(V.Notes.end(), By->Reply.Notes.begin(),
                   By->Reply.Notes.end());
  } else if (False && NoAlarm.empty()) {
    By = Alarm = False;
    V.S = IsFalse;
  } else if (Native && True && !False) {
    By = Native;
    V.S = IsTrue;
    V.Notes.push_back(std::string("proved by the built-in checks of ") +
                      By->Producer.E->name().str() + " in " +
                      seconds(By->Seconds) + "; " + True->Producer.Name +
                      " finds no violation in the transformed program either");
  }
  // Mention built-in checks that disagree, but keep the verdict.
  for (const EngineResult &F : Done)
    if (F.Producer.IsNative && V.S == IsFalse &&
        F.Reply.K == Answer::Kind::True)
      V.Notes.push_back(std::string("the built-in checks of ") +
                        F.Producer.E->name().str() + " find no violation");
    else if (F.Producer.IsNative && V.S == IsTrue && !F.Run.Reason.empty())
      V.Notes.push_back("the built-in checks of " + F.Producer.E->name().str() +
                        " report a violation that replay does not confirm");
  assert((V.S == IsFalse) == (Alarm != nullptr) && "only false has an alarm");
  assert((V.S != IsFalse || NoAlarm.empty()) && "an uncertain alarm decided");
  assert((V.S != IsTrue || (True && !(False && NoAlarm.empty()))) &&
         "true needs a passing instrumented program and no real alarm");
  if (By) {
    V.DecidedBy = By->Producer.E;
    V.Engine = By->Producer.Name;
    V.Seconds = By->Seconds;
    if (By == True)
      V.Notes.insert(V.Notes.begin(), V.proofNote());
    return V;
  }
  if (True)
    V.Notes.push_back(True->Producer.Name +
                      " finds no violation, but that is not a proof: " +
                      True->NoProof.value_or(NoProof.str()));
  if (False)
    V.Notes.push_back(
        False->Producer.Name +
        " reports a violation that may be a false alarm: " + NoAlarm.str());
  // List the verifiers' reasons first; they are more useful than the testers'.
  for (const int Turn : {0, 1, 2})
    for (const EngineResult &F : Done) {
      if ((F.Reply.IsMinorReason                ? 1
           : F.Producer.capabilities().IsTester ? 2
                                                : 0) != Turn)
        continue;
      if (F.Reply.K == Answer::Kind::Failed)
        V.Notes.push_back(F.Producer.Name + " failed: " + F.Reply.Reason);
      else if (F.Reply.K == Answer::Kind::Unknown &&
               (Done.size() == 1 || !F.Reply.IsInapplicable))
        V.Notes.push_back(Remark(F.Reply.Reason).by(F.Producer.Name));
    }
  if (AllFailed)
    V.S = IsError;
  return V;
}

/// Returns true if the replay \p Run has chosen pseudo-random numbers that the
/// real generator may be unable to yield.
static bool choosesFixedNumbers(const ProgramOptions &Source, const Task &T,
                                const Replayed &Run) {
  bool HasEntropy = false;
  for (const Step &S : Run.Steps) {
    if (api::matches(S.Where.Within, "rand_r erand48 nrand48 jrand48"))
      return true;
    if (api::matches(S.Where.Within, "rand random drand48 lrand48 mrand48"))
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
  if (isEndless(V.Alarm, P.Report) &&
      any_of(Chosen, [](StringRef Name) { return Name.contains("rand"); }))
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
  V.Run = Alarm.Run;
  V.Confirmed = V.Run.Confirmed || Alarm.Reply.RanNatively;
  const std::string Machine = !isCrossCompiled(P.T.Flags) ? ""
                              : findEmulator(P.T).empty()
                                  ? " on the host with the target's data model"
                                  : " under qemu-user";
  const size_t FoundNote = V.Notes.size();
  V.Notes.push_back("found by " + V.Engine + " in " + seconds(V.Seconds) +
                    (V.Confirmed ? ", confirmed by running it" + Machine
                                 : ", not confirmed: " + V.Run.Reason));
  if (!P.Granted.empty())
    V.Notes.push_back("assumed: " + P.Granted);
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
    ProgramInputs EnvironmentInputs = Alarm.Reply.EnvironmentInputs.value_or(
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
    return traceAlarm(Source.within({End}), P, Alarm.Reply, Dir, Level);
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

std::string ignoredText(size_t Count) {
  return "suppressed by the user: " + std::to_string(Count) +
         (Count == 1 ? " operation" : " operations");
}

} // namespace transver
