//===- Portfolio.cpp - Deciding one query with several engines ------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/portfolio/Portfolio.h"
#include "driver/adapters/Skipped.h"
#include "driver/execution/Sandbox.h"
#include "driver/portfolio/Confirm.h"
#include "driver/portfolio/CrossCheck.h"
#include "driver/portfolio/Models.h"
#include "driver/portfolio/Scheduler.h"
#include "driver/portfolio/TimePolicy.h"
#include "driver/portfolio/Vacuity.h"
#include "driver/replay/Reproducer.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/ScopeExit.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Threading.h"
#include <future>

using namespace llvm;

namespace transver {
namespace {

/// See Priority::LargePrograms.
constexpr uint64_t LargeProgramBytes = 20000;

/// Returns true if the arguments of the entry function (`--entry`) caused
/// undefined behavior. That calls for a new precondition, not a longer search.
bool isBadCall(const Replayed &R) {
  return !R.Fault.empty() && !R.Conditions.empty();
}

/// Changes the answer \p A to "unknown" if the instrumentation of \p P does not
/// justify it: a proof if \p NoProof gives a reason why violations may be
/// missed, and an alarm if \p P may have false alarms.
void weaken(Answer &A, const InstrumentedProgram &P,
            const std::string &NoProof) {
  if (A.proof() && !A.proof()->IsUnconditional && !NoProof.empty())
    A = Answer::unknown("finds no violation, but that is not a proof: " +
                        NoProof);
  else if (A.alarm() && !P.Alarms.Refusal.empty())
    A = Answer::unknown("reports a violation that may be a false alarm: " +
                        P.Alarms.Refusal);
}

/// Returns the limits for the transformations that precede the engines. They
/// may exceed a query's share of the time, since they often prove the property
/// themselves.
Limits preparationLimits(const CheckOptions &Options, const Limits &Within) {
  return {std::max(Within.Deadline, Options.End) + TimeLimitScope::Grace,
          /*Memory=*/0,
          Within.Stop,
          /*Nice=*/0,
          /*Work=*/{},
          Within.Yield};
}

/// Handles a transformation that has failed with \p Status. Returns 0 and makes
/// \p V "unknown" if it has run out of time, and an exit status otherwise.
int unknownIfLate(int Status, const Limits &Within, Verdict &V) {
  if (secondsLeft(Within) > 0)
    return Status;
  V.S = IsUnknown;
  V.IsOutOfTime = true;
  V.Notes = {stopSignal()
                 ? "interrupted"
                 : "out of time while transforming the program; a larger "
                   "--timelimit may help"};
  return 0;
}

/// Returns true if arguments, standard input or files determine the executions.
bool isDrivenByInput(const Task &T) {
  return !T.Facts.IsVerificationTask && !T.Facts.HasThreads &&
         (T.Facts.UsesMainParameters ||
          is_contained(T.Facts.ModelAssumptions, "input-size"));
}

/// The state of one query while its engines run.
class Query final : public EngineRunner {
public:
  Query(const ProgramOptions &Source, const CheckOptions &Options,
        Limits Within, const TemporaryDirectory &Dir, InstrumentedProgram &P)
      : Source(Source), Options(Options), Within(Within), Dir(Dir), P(P),
        Engines(Options.Engines),
        Last(std::max(Within.Deadline, Options.End) + TimeLimitScope::Grace) {}

  /// Runs the engines. Returns 0, or an exit status if there is no verdict.
  int solve(Verdict &V);
  /// Runs the engines without replaying their alarms.
  Answer solveSubquery();
  /// Like solve(); see runSecondQuery().
  int solveAgain(Verdict &V) {
    IsRepeated = true;
    return solve(V);
  }

  EngineResult run(const EngineInstance &Instance, const Limits &Own) override;
  bool isDecisive(const EngineResult &Result) override;

private:
  bool prepareForTesters();
  void addProofInstances();
  void addNativeInstances();
  void giveHeadStart();
  void replay(EngineResult &Result, const Limits &Own);
  void conclude(ArrayRef<EngineResult> Results, Verdict &V);

  const InstrumentedProgram &programFor(const EngineInstance &Instance) const {
    return ForTesters && Instance.capabilities().isTester() ? *ForTesters : P;
  }
  double elapsed() const { return systemClock().now() - Begin; }

  const ProgramOptions &Source;
  const CheckOptions &Options;
  const Limits Within;
  const TemporaryDirectory &Dir;
  InstrumentedProgram &P;
  std::vector<EngineInstance> Engines;
  const Clock::time_point Last; ///< The deadline for replaying a late alarm.
  double Begin = 0;

  /// The variant of the program for engines that execute it, which calls the
  /// real C library instead of the library models.
  std::optional<InstrumentedProgram> ForTesters;
  TemporaryDirectory TestersDir;
  /// The path of the program for the instances with EngineInstance::IsForProof.
  std::string ProgramForProofs;
  bool IsSubquery = false, IsRepeated = false;
  std::atomic<int> ProversLeft{0};
  bool HasNative = false;
  std::string Property;
  std::atomic<bool> IsOutOfTime{false};
  std::timed_mutex Replaying;
  /// Whether some engine found no violation in the instrumented program, and
  /// whether some engine found none with its built-in checks.
  std::atomic<bool> WovenChecksPass{false}, NativeChecksPass{false};
};

/// Generates the variant of the program that calls the real C library, if a
/// testing engine needs it. Testers need no library models, because they supply
/// real arguments, input and files. Returns false if the transformation fails.
bool Query::prepareForTesters() {
  if (!Options.HasModels || !P.T.Linked.HasModels ||
      none_of(Engines, [](const EngineInstance &E) {
        return E.capabilities().isTester();
      }))
    return true;
  ForTesters.emplace().PluginArgs = P.PluginArgs;
  withRealLibrary(ForTesters->PluginArgs);
  // The compiler must not replace calls of modeled library functions by its
  // built-ins.
  P.T.Flags.push_back("-fno-builtin");
  return !TestersDir.create() &&
         !prepare(Source.withoutWarnings().within(
                      preparationLimits(Options, Within)),
                  Options.Limits.MallocMayFail, TestersDir, *ForTesters);
}

/// If the transformation is sound only while its log of memory writes does not
/// overflow, runs each unbounded verifier a second time on a program that
/// treats that overflow as a violation.
void Query::addProofInstances() {
  ProgramForProofs = Dir.file("program-for-proofs.c");
  if (!P.Proofs.IfLogSuffices ||
      !transformAgain(Source.within(Within), P, {FullLogIsError},
                      ProgramForProofs))
    return;
  for (size_t I = 0, Count = Engines.size(); I < Count; ++I) {
    const Capabilities &Caps = Engines[I].capabilities();
    if (Caps.proves() && Caps.Input == InputKind::Instrumented &&
        !Caps.covers(CoversEndlessRuns)) {
      Engines.push_back(Engines[I]);
      Engines.back().IsForProof = true;
    }
  }
}

/// If the instrumentation may miss violations, adds a second instance of each
/// engine that has built-in checks for the property, to run those checks.
void Query::addNativeInstances() {
  for (size_t I = 0, Count = Engines.size(); I < Count; ++I) {
    EngineInstance Native = Engines[I];
    if (P.Proofs.Refusal.empty() || Native.IsForProof || Native.IsNative)
      continue;
    Native.Name += NativeSuffix;
    Native.IsNative = true;
    if (!Native.E->nativeChecks(P).empty() &&
        none_of(Engines,
                [&](const EngineInstance &E) { return E.Name == Native.Name; }))
      Engines.push_back(std::move(Native));
  }
  HasNative =
      any_of(Engines, [](const EngineInstance &E) { return E.IsNative; });
}

/// If there are more engines than cores, lets the cheapest bug search and the
/// quick provers run first.
void Query::giveHeadStart() {
  const bool Fuzzes = isDrivenByInput(P.T);
  const auto IsCheapest = [&](const EngineInstance &E) {
    return Fuzzes ? E.capabilities().isFuzzer()
                  : E.capabilities().Scheduling == Priority::Leading &&
                        !E.IsForProof && !E.IsNative;
  };
  if (Source.HasEntry || P.T.Facts.HasThreads || none_of(Engines, IsCheapest) ||
      Options.Engines.size() <= Options.Jobs)
    return;
  for (EngineInstance &E : Engines)
    if (!IsCheapest(E) && E.capabilities().Scheduling != Priority::Early)
      E.Delay = headStartSeconds(secondsLeft(Within), Fuzzes);
}

void Query::replay(EngineResult &Result, const Limits &Own) {
  if (IsSubquery)
    return;
  // Engines often find the same violation, and one replay is faster alone.
  std::unique_lock<std::timed_mutex> Turn(Replaying, std::defer_lock);
  if (Result.Reply.alarm())
    (void)Turn.try_lock_for(
        std::chrono::duration<double>(std::min(1.0, secondsLeft(Own) / 2)));
  const InstrumentedProgram &Program = programFor(Result.Producer);
  std::future<void> Building;
  // A program that reads nondeterministic values has no reproducer.
  if (Turn &&
      (isDrivenByInput(P.T) ||
       (Result.Reply.alarm() && Result.Reply.alarm()->Inputs.empty())) &&
      !Source.HasEntry)
    Building = std::async(std::launch::async, [&] {
      Session S(Program.T, reproducerDirectory(Dir),
                {Last, /*Memory=*/0, Own.Stop});
      prebuildReproducer(Source, S);
    });
  confirm(Source, Program, Dir, Own, Result, Last);
  // decide() knows only the soundness caveats of P, so apply those of any other
  // variant of the program here.
  if (&Program != &P && !isObservedHang(Result))
    weaken(Result.Reply, Program,
           Result.NoProof.value_or(Program.Proofs.Refusal));
}

EngineResult Query::run(const EngineInstance &Instance, const Limits &Own) {
  const Engine &E = *Instance.E;
  const std::string Directory =
      Dir.file(Instance.Name + (Instance.IsForProof ? "-proof" : ""));
  (void)sys::fs::create_directory(Directory);
  const ProgramOptions Limited = Source.within(Own);
  const Preparation In{Limited,       programFor(Instance), Dir,
                       Instance.Name, Instance.IsForProof,  Instance.IsNative};
  Task T = In.Program.T;
  if (Instance.IsForProof)
    T.Program = ProgramForProofs;
  if (E.capabilities().isFuzzer())
    T.Property.UndefinedChecks = confirmableChecks(Source, In.Program);

  Session S(T, Directory, Own);
  std::optional<Activity> Running;
  if (!IsSubquery)
    Running.emplace(Property, Instance.Name, S.progressFile());
  EngineResult Result;
  Result.Producer = Instance;
  Answer &A = Result.Reply;
  if (Error Failure = In.IsNative ? E.prepareNative(In, T) : E.prepare(In, T))
    A = Answer::failed(toString(std::move(Failure)));
  if (std::string Mismatch = E.checkDataModel(T); !Mismatch.empty())
    A = Answer::unknown(Mismatch);
  else if (!A.hasFailed())
    A = E.run(Instance.Program, S);
  else if (S.left() <= 0)
    A = S.ended(Instance.Name, {ProcessStatus::How::TimedOut, 0, {}});
  Result.Seconds = elapsed();
  if (!E.capabilities().isTester() && S.left() <= 0)
    IsOutOfTime = true;
  Result.NoProof = T.Prepared.NoProof;
  if (A.proof() && A.proof()->IsUnconditional)
    Result.NoProof = "";
  for (const reported::Automaton *Each : checkedAutomata(P)) {
    if (Each->Unprovable.empty())
      continue;
    Result.NoProof = Each->Unprovable;
    erase_if(A.Proved, [&](StringRef Name) { return Name == Each->Name; });
  }
  if (A.alarm())
    A.alarm()->doubt(T.Prepared.NoAlarm);
  A = unlessSkipped(std::move(A), E, S);
  if (Instance.IsForProof && A.alarm())
    A = Answer::unknown(
        "the log of memory writes used to compare states may overflow");
  bool IsUndefined = A.alarm() && A.alarm()->IsUndefined;
  replay(Result, Own);

  // A fault that violates no checked property must not hide one that does, so
  // the tester tries again and ignores that kind of fault.
  EngineResult Retry = Result;
  std::string RetryDirectory = Directory;
  while (E.capabilities().isTester() && !isDefinite(Retry.Reply) &&
         !isBadCall(Retry.Run) && S.left() > 1) {
    if (IsUndefined && !T.Property.UndefinedChecks.empty())
      T.Property.UndefinedChecks.clear();
    else if (T.Property.FaultIsError && !Retry.Run.Fault.empty())
      T.Property.FaultIsError = false;
    else
      break;
    RetryDirectory += "-again";
    (void)sys::fs::create_directory(RetryDirectory);
    Session Again(T, RetryDirectory, Own);
    Retry.Run = {};
    Retry.Reply = E.run(Instance.Program, Again);
    Retry.Seconds = elapsed();
    IsUndefined = Retry.Reply.alarm() && Retry.Reply.alarm()->IsUndefined;
    replay(Retry, Own);
    if (Retry.Reply.alarm())
      return Retry;
  }
  return Result;
}

bool Query::isDecisive(const EngineResult &Result) {
  if (isBadCall(Result.Run) ||
      (IsRepeated && Result.Producer.capabilities().proves() &&
       --ProversLeft == 0))
    return true;
  if (Result.Reply.alarm())
    return P.Alarms.Refusal.empty() || isObservedHang(Result);
  if (!Result.Reply.proof())
    return false;
  (Result.Producer.IsNative ? NativeChecksPass : WovenChecksPass) = true;
  return (WovenChecksPass && NativeChecksPass) ||
         (!Result.Producer.IsNative &&
          (isProof(Result, P.Proofs.Refusal) ||
           (Options.StopIfNoViolation && !HasNative)));
}

void Query::conclude(ArrayRef<EngineResult> Results, Verdict &V) {
  const EngineResult *Alarm = nullptr;
  V = decide(Results, Caveats(P), Alarm);
  V.Property = Property;
  V.IsOutOfTime = IsOutOfTime;
  if (V.S != IsTrue && V.S != IsFalse && stopSignal()) {
    V.S = IsUnknown;
    V.Notes = {"interrupted"};
  }
  if (V.S == IsUnknown && !getSandboxError().empty())
    V.Notes.push_back(getSandboxError());
  if (V.S == IsTrue && P.T.Property.ChecksOnlyTermination &&
      V.Proof.Notes.empty())
    V.Notes.push_back("terminates: no execution repeats a state");
  if (!IsRepeated)
    rejectVacuousProof(Source, P, Dir, V);
  addAssumptions(Source, P.T, V);
  rejectIncompleteProof(P.T.Linked, V);
  if (Alarm)
    describeAlarm(Source, programFor(Alarm->Producer), *Alarm, Options.Detail,
                  Dir, V, Last);
  if (V.S == IsTrue || V.Run.Confirmed)
    return;
  for (const EngineResult &Result : Results)
    if (V.S == IsUnknown && Result.Reply.open() &&
        Result.Reply.open()->IsUndefined && Result.Run.Confirmed) {
      V.Notes = {Result.Reply.reason()};
      V.Alarm = explain(Result.Run, P.Report);
    }
  // Prefer a replay in which the entry function's arguments caused undefined
  // behavior. It is more informative than an unconfirmed alarm.
  for (const EngineResult &Result : Results)
    if (isBadCall(Result.Run)) {
      V.S = IsUnknown;
      V.Run = Result.Run;
      V.Alarm = {};
    }
}

int Query::solve(Verdict &V) {
  Property = V.Property;
  // The remaining testers vary only the values of __VERIFIER_nondet_*().
  if (Options.HasBugSearch && isDrivenByInput(P.T))
    erase_if(Engines, [](const EngineInstance &E) {
      return E.capabilities().Method == Technique::Enumeration;
    });
  if (!prepareForTesters()) {
    const int Status =
        unknownIfLate(IsError, preparationLimits(Options, Within), V);
    return Status == IsError
               ? reportErrorStatus(
                     "cannot transform the program without library models")
               : Status;
  }
  erase_if(Engines,
           [&](const EngineInstance &E) { return !E.E->supports(P.T); });
  uint64_t SourceBytes = 0;
  for (const std::string &File : Source.Files)
    if (uint64_t Size; !sys::fs::file_size(File, Size))
      SourceBytes += Size;
  if (Options.Engines.size() > 1 && SourceBytes < LargeProgramBytes)
    erase_if(Engines, [](const EngineInstance &E) {
      return E.capabilities().Scheduling == Priority::LargePrograms;
    });
  if (IsRepeated) {
    ProversLeft = count_if(Engines, [](const EngineInstance &E) {
      return E.capabilities().proves();
    });
    if (!ProversLeft)
      return 0;
  } else {
    addProofInstances();
    addNativeInstances();
    giveHeadStart();
  }
  Begin = systemClock().now();
  std::vector<EngineResult> Results =
      runEngines(Engines, *this, Within, systemClock());
  // A contradiction would give "unknown", and leave the first proof standing.
  if (IsRepeated && any_of(Results, [](const EngineResult &R) {
        return R.Reply.alarm() && R.Run.Confirmed;
      }))
    erase_if(Results, [](const EngineResult &R) { return !R.Run.Confirmed; });
  conclude(Results, V);
  return 0;
}

Answer Query::solveSubquery() {
  IsSubquery = true;
  erase_if(Engines,
           [&](const EngineInstance &E) { return !E.E->supports(P.T); });
  const std::vector<EngineResult> Results =
      runEngines(Engines, *this, Within, systemClock());
  const EngineResult *Alarm = nullptr;
  const Verdict V = decide(Results, Caveats(P), Alarm);
  if (Alarm)
    return Alarm->Reply;
  return V.S == IsTrue ? Answer(EngineProof())
                       : Answer::unknown(join(V.noteTexts(), "; "));
}

} // namespace

Answer runSubquery(const ProgramOptions &Source, const CheckOptions &Options,
                   Limits Within) {
  TemporaryDirectory Dir;
  InstrumentedProgram P;
  P.PluginArgs = Options.PluginOptions;
  if (Dir.create() || prepare(Source, Options.Limits.MallocMayFail, Dir, P))
    return Answer::failed("cannot transform the derived program");
  if (holdsTrivially(P.Report))
    return EngineProof();
  return Query(Source, Options, Within, Dir, P).solveSubquery();
}

Verdict runSecondQuery(const ProgramOptions &Source,
                       const CheckOptions &Options, Limits Within,
                       const TemporaryDirectory &Dir, InstrumentedProgram &P,
                       const std::string &Property) {
  Verdict V;
  V.Property = Property;
  return Query(Source, Options, Within, Dir, P).solveAgain(V) ? Verdict() : V;
}

int runPortfolio(const ProgramOptions &Source, const CheckOptions &Options,
                 Limits Within, const TemporaryDirectory &Dir,
                 InstrumentedProgram &P, Verdict &V) {
  append_range(P.PluginArgs, Options.PluginOptions);
  if (Options.ExportsInvariants)
    P.PluginArgs.push_back("invariants=yes");
  const Limits Preparing = preparationLimits(Options, Within);
  {
    const Activity Running(V.Property, "static analysis");
    if (int Status = prepare(Source.within(Preparing),
                             Options.Limits.MallocMayFail, Dir, P))
      return unknownIfLate(Status, Preparing, V);
  }
  const std::vector<unsigned> Ignored = ignoredLines(P.Report);
  auto Annotate = make_scope_exit([&] {
    V.Sites = collectCheckSites(P);
    V.IgnoredLines = Ignored;
    if (!Ignored.empty() && V.S != IsFalse)
      V.Notes.push_back(ignoredText(Ignored.size()));
  });
  if (!holdsTrivially(P.Report) || Options.RequiresEngine)
    return Query(Source, Options, Within, Dir, P).solve(V);
  V.S = IsTrue;
  V.FoundNoViolation = true;
  V.Notes = {V.proofNote()};
  if (P.T.Property.ChecksTermination)
    append_range(V.Notes, terminationNotes(P.Report));
  addAssumptions(Source, P.T, V, /*HasEngine=*/false);
  if (followsFromTypes(P.Report))
    V.Conditions.clear();
  return 0;
}

} // namespace transver
