//===- Portfolio.cpp - transver check -------------------------------------===//
//
// From a program to a verdict: the program is transformed, engines run side by
// side, and the first definite answer ends the others.
//
//===----------------------------------------------------------------------===//

#include "driver/support/Clang.h"
#include "driver/portfolio/Confirm.h"
#include "driver/support/Limits.h"
#include "driver/portfolio/OwnChecks.h"
#include "driver/support/Process.h"
#include "driver/portfolio/Portfolio.h"
#include "driver/support/Sandbox.h"
#include "driver/portfolio/Vacuity.h"
#include "driver/portfolio/Verdict.h"
#include "driver/portfolio/Models.h"
#include "driver/engines/Engine.h"
#include "driver/engines/Skipped.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/ScopeExit.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Format.h"
#include "llvm/Support/JSON.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/raw_ostream.h"
#include <cmath>
#include <condition_variable>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <mutex>
#include <thread>

using namespace llvm;

namespace transver {
namespace {

//===----------------------------------------------------------------------===//
// Running them
//===----------------------------------------------------------------------===//

/// Whether a run does something undefined because of what the function was called
/// with (--entry): that is worth another question, not a longer search.
bool isBadCall(const Replayed &R) {
  return !R.Fault.empty() && !R.Conditions.empty();
}

/// Runs the engines, at most AtOnce side by side. TaskFor makes the program
/// that one gets, or says why there is none. Look takes a look at an answer
/// before it counts; it may be told to stop. IsVerdict tells whether an answer
/// is the verdict; it ends the others.
std::vector<EngineResult>
runAll(const std::vector<EngineInstance> &Engines,
       function_ref<Task(const EngineInstance &, Answer &Failure)> TaskFor,
       const TemporaryFolder &Folder, Limits Within, unsigned AtOnce,
       function_ref<void(EngineResult &, const Limits &Its)> Look,
       function_ref<bool(const EngineResult &)> IsVerdict) {
  std::vector<EngineResult> Done;
  std::mutex Lock;
  std::condition_variable Changed;
  std::atomic<bool> Stop(false);
  Within.Stop = &Stop;
  unsigned Running = 0;
  std::vector<std::thread> Threads;
  const Clock::time_point Begin = Clock::now();
  const auto Since = [&] {
    return std::chrono::duration<double>(Clock::now() - Begin).count();
  };
  for (const EngineInstance &Who : Engines) {
    std::unique_lock<std::mutex> Held(Lock);
    Changed.wait(Held, [&] { return Running < AtOnce; });
    if (Stop || stopSignal())
      break;
    ++Running;
    std::string Own = Folder.file(Who.Name + (Who.IsForProof ? "-proof" : ""));
    (void)sys::fs::create_directory(Own);
    Threads.emplace_back([&, Who, Own] {
      // What testers find they find soon; then they must not keep the provers
      // from their work. Among themselves they would only give way to strangers.
      Limits Mine = Within;
      if (Who.E && Who.E->Tests)
        Mine.Nice = all_of(Engines,
                           [](const EngineInstance &C) {
                             return C.E && (C.E->Tests || C.E == &Shapes);
                           })
                        ? 2
                        : 10;
      // Most endless loops have a state that recurs, which others find sooner.
      if (Who.E == &ClosedSet && Engines.size() > 1) {
        Mine.Nice = 3;
        std::unique_lock<std::mutex> Held(Lock);
        if (Changed.wait_for(Held, std::chrono::seconds(1),
                             [&] { return bool(Stop); }))
          return void(--Running);
      }
      EngineResult F;
      F.Who = Who;
      Task T = TaskFor(Who, F.What);
      F.NoProof = T.NoProof;
      Session S(T, Own, Mine);
      if (std::string Unlike = whyNotAsked(Who.E, T); !Unlike.empty())
        F.What = Answer::unknown(Unlike);
      else if (F.What.K != Answer::Kind::Failed)
        F.What =
            Who.E ? Who.E->Run(Who.Program, S) : runUserCommand(Who.Program, S);
      if (F.What.JudgesAll)
        F.NoProof = "";
      if (F.What.K == Answer::Kind::False && F.What.Reason.empty())
        F.What.Reason = T.NoAlarm;
      F.Seconds = Since();
      F.What = unlessSkipped(std::move(F.What), Who.E, S);
      if (Who.IsForProof && F.What.K == Answer::Kind::False)
        F.What = Answer::unknown("the log of memory may have no room left");
      Look(F, Within);
      // A fault of another kind must not keep a tester from what was asked for.
      if (Who.E && Who.E->Tests && T.FaultIsError && !isDefinite(F.What) &&
          !F.Run.Fault.empty() && !isBadCall(F.Run) && S.left() > 1 && !Stop) {
        Task Blind = T;
        Blind.FaultIsError = false;
        (void)sys::fs::create_directory(Own + "-again");
        Session Again(Blind, Own + "-again", Mine);
        EngineResult Next = F;
        Next.What = Who.E->Run(Who.Program, Again);
        Next.Seconds = Since();
        Look(Next, Within);
        if (Next.What.K == Answer::Kind::False)
          F = std::move(Next);
      }
      bool Ends = IsVerdict(F);
      {
        std::lock_guard<std::mutex> Held(Lock);
        --Running;
        // What came after the verdict was stopped, and says nothing.
        if (!Stop || isDefinite(F.What))
          Done.push_back(std::move(F));
      }
      // One that contradicts it may be just about to answer.
      if (Ends && !Stop)
        std::this_thread::sleep_for(std::chrono::milliseconds(100));
      if (Ends)
        Stop = true;
      Changed.notify_all();
    });
  }
  for (std::thread &Thread : Threads)
    Thread.join();
  return Done;
}

} // namespace

bool readWanted(const Arguments &Args, CheckOptions &W) {
  if (Args.has("-j") &&
      (Args.get("-j").getAsInteger(10, W.AtOnce) || !W.AtOnce))
    return bad("-j is a number of engines, not '" + Args.get("-j") + "'");
  if (!readLimits(Args, W.Limits))
    return false;
  W.End = after(W.Limits.Seconds);
  return chooseEngines(Args, W.Engines);
}

/// What silence of E leaves open in a text with the claim Silence. Who has seen all
/// runs end need not doubt for those that do not.
static std::string leftOpen(const Engine *E, const Task &T,
                            const Claim &Silence) {
  const bool IsJudged = Silence.IfRunsEnd && E && E->SeesEnds &&
                        !T.Facts.HasThreads && !T.Facts.HasConstructors;
  return IsJudged ? "" : Silence.WhyNot;
}

/// Makes an answer about the program as P has it say no more than P claims, and
/// NoProof says.
static void weaken(Answer &A, const InstrumentedProgram &P, const std::string &NoProof) {
  if (A.K == Answer::Kind::True && !A.JudgesAll && !NoProof.empty())
    A = Answer::unknown("finds no violation, but that is no proof: " + NoProof);
  else if (A.K == Answer::Kind::False && !P.Alarms.WhyNot.empty())
    A = Answer::unknown("finds a violation, but it may be none: " +
                        P.Alarms.WhyNot);
}

/// P without the properties whose violations are assumed away: what is proved
/// without that assumption holds with it.
static InstrumentedProgram withoutAssumed(const InstrumentedProgram &P) {
  InstrumentedProgram Less;
  copy_if(P.Words, std::back_inserter(Less.Words), [&](StringRef Word) {
    return Word.substr(0, 7) != "assume=" &&
           !(Word.consume_front("property=") &&
             is_contained(P.Words, ("assume=" + Word).str()));
  });
  return Less;
}

/// Writes T.Program for an engine that fills sketches, and lets it ask for others.
static bool writeSketch(const Arguments &Args, const InstrumentedProgram &P,
                        const Engine &E, Task &T) {
  InstrumentedProgram Own = withoutAssumed(P);
  if (!T.AsksForProgress)
    Own.Words = P.Words;
  // CBMC, which it asks, knows more of memory than the text can keep.
  if (!P.Proofs.WhyNot.empty())
    Own.Words.push_back("validity=queried");
  T.Transform = [&Args, Own](std::vector<std::string> Words, StringRef Output) {
    return transformAgain(Args, asking(Own, Words), {}, Output);
  };
  Claim Alarm, Silence;
  std::string Why;
  if (!T.Transform({E.Word, "report=" + T.Program + ".json"}, T.Program) ||
      !readClaims(T.Program + ".json", Alarm, Silence, Why))
    return false;
  T.NoProof = Silence.WhyNot;
  return true;
}

/// Lets engines look by themselves, too, where silence about the transformed
/// program is no proof; whether one does.
static bool addNative(const InstrumentedProgram &P, std::vector<EngineInstance> &Engines) {
  if (!P.Proofs.WhyNot.empty())
    for (size_t I = 0, Count = Engines.size(); I < Count; ++I) {
      EngineInstance Native = Engines[I];
      Native.Name += NativeSuffix;
      Native.IsNative = true;
      if (Engines[I].E && Engines[I].E->Profile && !Engines[I].IsForProof &&
          !Engines[I].IsNative &&
          none_of(Engines,
                  [&](const EngineInstance &C) { return C.Name == Native.Name; }) &&
          !ownChecks(*Engines[I].E, P).empty())
        Engines.push_back(std::move(Native));
    }
  return any_of(Engines, [](const EngineInstance &C) { return C.IsNative; });
}

void followValues(const Arguments &Args, std::vector<std::string> &Words) {
  if (Args.get("--engine", "none") == "none" && !Args.has("--engine-command") &&
      !Args.has("--value-analysis"))
    Words.push_back("value-analysis=yes");
}

int runPortfolio(const Arguments &Args, CheckOptions W, Limits Within,
            const TemporaryFolder &Folder, InstrumentedProgram &P, Verdict &V) {
  bool HasModels = false;
  addModelOptions(Args, /*Otherwise=*/true, P.Words, HasModels);
  followValues(Args, P.Words);
  if (Args.has("--witness"))
    P.Words.push_back("invariants=yes");
  if (int Status = prepare(Args, W.Limits.MallocMayFail, Folder, P))
    return Status;
  // (Told with whatever becomes of the rest.)
  const unsigned Ignored = countIgnored(P.Report);
  auto Tell = make_scope_exit([&] {
    if (Ignored && V.S != IsFalse)
      V.Notes.push_back(ignoredText(Ignored));
  });
  if (!P.T.Facts.HasAssembly && isInviolable(P.Report) && !W.RequiresEngine) {
    V.S = IsTrue;
    V.IsSilent = true;
    V.ReportFile = W.ReportFile;
    V.Notes = {"proved without an engine: no operation can violate it"};
    if (P.T.AsksForEnd)
      append_range(V.Notes, whyLoopsEnd(P.Report));
    tellAssumptions(Args, P.T, V, /*HasEngine=*/false);
    return 0;
  }

  // What runs the program gives it arguments, input and files: there the real
  // library does better than any model of it.
  InstrumentedProgram Real;
  TemporaryFolder RealFolder;
  const bool HasReal = HasModels && P.T.Linked.HasModels &&
                       any_of(W.Engines, [](const EngineInstance &C) {
                         return C.E && C.E->Tests;
                       });
  if (HasReal) {
    Real.Words = P.Words;
    withRealLibrary(Real.Words);
    Arguments Quiet = Args; // what there is to say has been said
    Quiet.ClangFlags.push_back("-w");
    if (RealFolder.create() ||
        prepare(Quiet, W.Limits.MallocMayFail, RealFolder, Real))
      return wrong("the program cannot be transformed without library bodies");
    // What it calls is in its text, whatever the compiler knows of it.
    P.T.Flags.push_back("-fno-builtin");
  }
  auto For = [&](const EngineInstance &Who) -> const InstrumentedProgram & {
    return HasReal && Who.E && Who.E->Tests ? Real : P;
  };

  erase_if(W.Engines, [&](const EngineInstance &Who) {
    return Who.E && Who.E->IsFor && !Who.E->IsFor(P.T);
  });
  Task ForProofs = P.T;
  const std::string FullLog = "full-log=error";
  if (P.Proofs.IfLogSuffices) {
    ForProofs.Program = Folder.file("program-for-proofs.c");
    if (transformAgain(Args, P, {FullLog}, ForProofs.Program))
      for (size_t I = 0, Count = W.Engines.size(); I < Count; ++I)
        if (!W.Engines[I].E ||
            (W.Engines[I].E->Proves && !W.Engines[I].E->Word &&
             !W.Engines[I].E->SeesEnds)) {
          W.Engines.push_back(W.Engines[I]);
          W.Engines.back().IsForProof = true;
        }
  }
  const bool HasNative = addNative(P, W.Engines);
  // Each engine gets the program in its own profile.
  auto TaskFor = [&](const EngineInstance &Who, Answer &Failure) {
    Task T = Who.IsForProof ? ForProofs : For(Who).T;
    if (Who.IsNative) {
      T.Program = Folder.file(Who.Name + "-program.c");
      T.OwnChecks = ownChecks(*Who.E, P);
      if (T.OwnChecks.empty())
        Failure = Answer::failed("it has no check of its own for this");
      else if (!transformPlainly(Args, P, *Who.E, Folder, T))
        Failure = Answer::failed("the program cannot be written for it");
      return T;
    }
    if (Who.E == &Shapes) {
      prepareShapes(Args, P, T);
      return T;
    }
    if (Who.E && Who.E->Word) {
      T.Program = Folder.file(Who.Name + "-sketch");
      if (!writeSketch(Args, P, *Who.E, T))
        Failure = Answer::failed("the program cannot be written for it");
      return T;
    }
    std::vector<std::string> More;
    if (Who.IsForProof)
      More.push_back(FullLog);
    if (mustFailAtBounds(Who.E, T))
      More.push_back("bounds=error");
    const std::string Own = Folder.file(
        Who.Name + (Who.IsForProof ? "-program-for-proofs.c" : "-program.c"));
    if (!Who.E || !Who.E->Profile) {
      T.NoProof = leftOpen(Who.E, T, For(Who).Proofs);
      if (T.FailsAtBounds) {
        T.Program = Own;
        if (!transformAgain(Args, P, More, Own))
          Failure = Answer::failed("the program cannot be written for it");
      } else if (Who.E && Who.E->followsAll() && !T.Facts.Nondet.empty() &&
                 transformAgain(Args, For(Who), {"choices=none"}, Own)) {
        T.Program = Own;
      }
      return T;
    }
    T.Program = Own;
    More.push_back(std::string("profile=") + Who.E->Profile);
    // What costs little for a verifier may say too much: runs tell. (They need the
    // inputs without the choices, which only this profile keeps apart.)
    if (StringRef(Who.E->Profile) == "cbmc" &&
        none_of(P.Words,
                [](StringRef W) { return W.substr(0, 7) == "blocks="; }))
      More.push_back("blocks=1");
    if (!addCorrections(*Who.E, P,
                        StringRef(Who.E->Profile) == "cbmc" && T.Facts.Frees,
                        Folder, More)) {
      Failure = Answer::failed("no file can be written for it");
      return T;
    }
    if (Who.E == &Turns) {
      T.Analyse = [&Args, &P, More](std::vector<std::string> Words) {
        append_range(Words, concat<const std::string>(P.Words, More));
        std::vector<std::string> Command;
        clangCommand(P.T.Clang, Words, withInput(Args, {"-fsyntax-only", "-w"}),
                     Command);
        return Command;
      };
      T.Program = P.T.Program;
      return T;
    }
    std::vector<std::string> Once = More;
    Once.push_back("report=" + T.Program + ".json");
    if (!transformAgain(Args, P, Once, T.Program)) {
      Failure = Answer::failed(std::string("the program cannot be written in "
                                           "profile ") +
                               Who.E->Profile);
      return T;
    }
    if (const reported::Report Report = readReport(T.Program + ".json");
        Report.Version) {
      const Claim Alarm = alarmClaim(Report), Silence = silenceClaim(Report);
      T.ProfileFacts = Report.Program;
      T.NoProof = leftOpen(Who.E, T, Silence);
      if (!T.FailsAtBounds && P.Alarms.WhyNot.empty() && P.Granted.empty() &&
          !(Alarm.IfUnboundedMemory && !T.MallocMayFail))
        T.NoAlarm = Alarm.WhyNot;
    }
    if (Who.E->InParts)
      T.Parts = transformParts(Args, P, More, T.Program);
    return T;
  };
  // All that follows a late finding has to be done by then.
  const Clock::time_point Last =
      std::max(Within.Deadline, W.End) + std::chrono::seconds(1);
  std::vector<EngineResult> Done;
  std::atomic<bool> IsSilent(false), IsNativelySilent(false);
  if (!stopSignal())
    Done = runAll(
        W.Engines, TaskFor, Folder, Within, W.AtOnce,
        [&](EngineResult &F, const Limits &Its) {
          const InstrumentedProgram &Own = For(F.Who);
          confirm(Args, Own, Folder, Its, F, Last);
          if (&Own != &P)
            weaken(F.What, Own, F.NoProof.value_or(Own.Proofs.WhyNot));
        },
        [&](const EngineResult &F) {
          if (isBadCall(F.Run))
            return true;
          if (F.What.K == Answer::Kind::False)
            return P.Alarms.WhyNot.empty();
          if (F.What.K != Answer::Kind::True)
            return false;
          (F.Who.IsNative ? IsNativelySilent : IsSilent) = true;
          return (IsSilent && IsNativelySilent) ||
                 (!F.Who.IsNative && (isProof(F, P.Proofs.WhyNot) ||
                                      (W.SilenceEnds && !HasNative)));
        });
  if (int Signal = stopSignal())
    return 128 + Signal;

  const EngineResult *Alarm = nullptr;
  const std::string Property = V.Property;
  V = decide(Done, P.Alarms.WhyNot, P.Proofs.WhyNot, Alarm);
  V.Property = Property;
  if (V.S == IsUnknown && !whyNoSandbox().empty())
    V.Notes.push_back(whyNoSandbox());
  V.ReportFile = W.ReportFile;
  V.IsSilent = IsSilent;
  if (V.S == IsTrue && P.T.AsksOnlyForEnd && V.Proof.Notes.empty())
    V.Notes.push_back("ends: no run comes to a state again");
  doubtVacuous(Args, P, Folder, V);
  tellAssumptions(Args, P.T, V);
  doubtCut(P.T.Linked, V);
  if (Alarm)
    tellAlarm(Args, For(Alarm->Who), *Alarm, Folder, V, Last);
  if (V.S == IsTrue || V.Run.Confirmed)
    return 0;
  // An alarm whose run was stopped for a bad call says less than that.
  for (const EngineResult &F : Done)
    if (isBadCall(F.Run)) {
      V.S = IsUnknown;
      V.Run = F.Run;
      V.Alarm = {};
    }
  return 0;
}

} // namespace transver
