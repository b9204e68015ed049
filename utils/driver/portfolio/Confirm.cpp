//===- Confirm.cpp - Confirming alarms by replay --------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/portfolio/Confirm.h"
#include "automaton/Embedded.h"
#include "driver/portfolio/CrossCheck.h"
#include "driver/portfolio/Models.h"
#include "driver/support/Cache.h"
#include "driver/support/Limits.h"
#include "driver/support/Messages.h"
#include "driver/support/Target.h"
#include "shared/LibraryTable.h"
#include "shared/Wildcards.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/FileSystem.h"
#include <set>

using namespace llvm;

namespace transver {

/// Translates a sanitizer's name for a fault into a message.
static std::string describeFault(StringRef Fault) {
  const std::pair<StringRef, StringRef> Messages[] = {
      {"SEGV", "access to an unmapped address"},
      {"stack-overflow", "the stack overflows"},
      {"heap-buffer-overflow",
       "access outside the bounds of a heap allocation"},
      {"buffer-overflow", "access outside the bounds of a variable"},
      {"negative-size", "size argument is too large"},
      {"use-after-free", "use of memory after it is freed"},
      {"use-after", "use of a variable after its lifetime ended"},
      {"attempting", "free of a pointer that is not a live heap allocation"},
      {"invalid-bool-load", "load of a _Bool that is neither 0 nor 1"},
      {"function-type-mismatch", "call through an incompatible function type"},
      {"misaligned", "use of a pointer that is not aligned for its type"},
      {"use-of-uninitialized-value", "use of an uninitialized value"}};
  if (Fault.contains("no-argument"))
    return "the function was called without this argument";
  for (const auto &[Part, Text] : Messages)
    if (Fault.contains(Part))
      return (Text + " (" + Fault + ")").str();
  return Fault.str();
}

/// Sets the explanation of the last step of \p R, for violations that the
/// instrumentation did not report itself.
static void explainLast(Replayed &R, const std::string &Text,
                        const std::string &Property) {
  const SourceLine &At = R.Steps.back().Where;
  raw_string_ostream(R.Explanation)
      << json::Value(json::Object{{"text", Text},
                                  {"property", Property},
                                  {"file", At.File},
                                  {"line", At.Line}});
}

void acceptFaultAsViolation(const InstrumentedProgram &P, Replayed &R) {
  const std::string Name = automatonForFault(R.Fault, P);
  if (Name.empty())
    return;
  R.Confirmed = true;
  R.IsRefuted = false;
  R.Steps.push_back({{}, R.FaultAt});
  explainLast(R, describeFault(R.Fault), Name);
}

namespace {

/// Returns true if an input may be an address that a tester observed. Addresses
/// are not reproducible across executions.
bool guessesAddress(const EngineAlarm &A, const Task &T) {
  return any_of(A.Inputs, [&](const Input &I) {
    uint64_t Value;
    return I.Type == "unsigned long" &&
           !StringRef(I.Value).getAsInteger(0, Value) && Value > UINT16_MAX &&
           !is_contained(T.Constants, I.Value);
  });
}

/// Returns true if the alarm \p A may depend on choices that a replay cannot
/// reproduce, such as the thread schedule or which allocations fail. \p
/// ReplayReport is the path of the plugin's report for the replayed program.
bool dependsOnUnreplayableChoices(const EngineAlarm &A,
                                  const InstrumentedProgram &P,
                                  StringRef ReplayReport) {
  if (!P.AlarmAssumption.empty() ||
      (A.RanNatively && (P.T.Facts.HasThreads || guessesAddress(A, P.T))))
    return true;
  if (!P.T.Facts.HasThreads && !P.T.Options.MallocMayFail)
    return false;
  // If the program calls the real C library, the alarm may instead stem from a
  // model that only approximates that library, so the refutation stands.
  const auto Facts = readReport(ReplayReport).Program;
  return Facts && !Facts->CallsRealLibrary;
}

/// Returns true if the violation in \p R may need time to stand still, which
/// the models of clocks allow.
bool mayNeedStoppedClock(const Replayed &R, const InstrumentedProgram &P) {

  std::set<uint64_t> Readers;
  bool Rereads = false, HasSlept = false, MeasuresSleep = false;
  for (const Step &S : R.Steps) {
    HasSlept |= !Readers.empty() && has(S.Where.Within, Trait::WaitsForTime);
    if (!has(S.Where.Within, Trait::ReadsClock))
      continue;
    Rereads |= !Readers.insert(S.Where.Line).second;
    MeasuresSleep |= HasSlept;
  }
  return MeasuresSleep ||
         (Rereads && isEndless(explain(R, P.Report), P.Report));
}

/// Returns the plugin options for a program that explains the alarm of \p F.
std::vector<std::string> replayOptions(const EngineResult &F) {
  std::vector<std::string> Options = {"explain=yes", "real-library=pure"};
  // Instrument loops that read input too, although their non-termination
  // assumes that the input repeats forever. The replay observes whether the
  // input really does repeat.
  if (F.Reply.alarm()->IsEndless)
    Options.push_back("environment=repeats");
  // These engines report only the program's inputs, so the replayed program
  // must not read the instrumentation's choices from them.
  if (F.Producer.capabilities().isFuzzer() || F.Reply.alarm()->OmitsChoices)
    Options.push_back("choices=none");
  return Options;
}

/// Replays the alarm \p A. If that refutes it, asks its engine for complete inputs and tries again.
Replayed replayAlarm(const ProgramOptions &Source, const InstrumentedProgram &P,
                     EngineAlarm &A, Session &S, Replay &Runner) {
  Replayed R = Runner.run(A, A.IsGuess || A.IsUndefined);
  acceptFaultAsViolation(P, R);
  if (A.IsUndefined && !R.Confirmed) {
    R = replayUnmodified(Source, P,
                         A.EnvironmentInputs.value_or(ProgramInputs()), S);
    acceptFaultAsViolation(P, R);
  }
  if (EngineAlarm Complete;
      R.IsRefuted && A.Again &&
      A.Again(S, Complete).Termination == ProcessStatus::How::Exited) {
    A.Inputs = std::move(Complete.Inputs);
    R = Runner.run(A);
    acceptFaultAsViolation(P, R);
  }
  if (R.Confirmed && !R.Hang.empty())
    explainLast(R, R.Hang, P.T.Property.TerminationName);
  return R;
}

/// Returns why the replay \p R may show only what a stub or a scheduler was free to choose, or an empty string.
std::string doubtAboutEnvironment(const InstrumentedProgram &P,
                                  const EngineAlarm &A, const Replayed &R,
                                  Replay &Runner) {
  const auto Stub =
      find_if(R.Steps, [](const Step &S) { return S.Where.IsAssumed; });
  if (Stub != R.Steps.end() &&
      !(R.Confirmed &&
        is_contained(P.T.Linked.PointerStubs, Stub->Where.Within) &&
        Runner.isIndependentOfStubs(A, R.Steps.back().Where)))
    return "no definition is available for '" + Stub->Where.Within +
           "', called at " + Stub->Where.File + ":" +
           std::to_string(Stub->Where.Line);
  if (!R.Confirmed && !P.T.Linked.Stubs.empty())
    return "no definition is available for '" + P.T.Linked.Stubs[0] +
           "', and " + R.Reason;
  if (!R.Hang.empty() && (P.T.Facts.HasThreads || !P.T.Linked.Stubs.empty()))
    return "the execution may be infinite only if the scheduler or an "
           "undefined function repeats one choice forever";
  return "";
}

/// Returns why the violation that \p R has reached may not count, or an empty string.
std::string doubtAboutViolation(const InstrumentedProgram &P,
                                const EngineAlarm &A, const Replayed &R) {
  if (P.AlarmAssumption.empty() && mayNeedStoppedClock(R, P))
    return "the execution may need a clock that stands still";
  // A non-terminating execution must be free of undefined behavior. Other
  // violations stand even after an overflow.
  const PropertyTraits &Property = P.T.Property;
  if (!R.Overflow.empty() &&
      (A.IsEndless ||
       (Property.OverflowMayDiverge &&
        (Property.ChecksOnlyTermination || !Property.ChecksTermination ||
         isEndless(explain(R, P.Report), P.Report)))))
    return "the execution depends on undefined signed overflow: " + R.Overflow;
  return "";
}

/// Returns why the alarm \p A falls with its failed replay \p R. Returns an empty string if the replay is inconclusive.
std::string doubtAboutUnconfirmed(const InstrumentedProgram &P,
                                  const EngineAlarm &A, const Replayed &R,
                                  StringRef ReplayReport) {
  if (!A.Doubt.empty())
    return A.Doubt + ", and " + R.Reason;
  if (R.IsIncomplete ||
      (R.IsRefuted && !dependsOnUnreplayableChoices(A, P, ReplayReport)))
    return R.Reason;
  if (R.IsRefuted && !A.RanNatively && !P.T.Facts.WaitFunction.empty())
    return "the engine may assume that '" + P.T.Facts.WaitFunction +
           "' returns without blocking, and " + R.Reason;
  return "";
}

/// Does confirm() with the library that the engine has used.
void confirmAsReported(const ProgramOptions &Source,
                       const InstrumentedProgram &P,
                       const TemporaryDirectory &Dir, const Limits &Within,
                       EngineResult &F, Clock::time_point Last) {
  EngineAlarm &A = *F.Reply.alarm();
  Limits ReplayLimits = Within.takePrecedence();
  std::vector<std::string> PluginArgs = replayOptions(F);
  // An engine's later alarms reuse the files of the same variant.
  const InstrumentedProgram Variant = withOptions(P, A.Instead);
  const std::string Own = Dir.file("replay-" + CacheKey(F.Producer.Name)
                                                   .addAll(Variant.PluginArgs)
                                                   .addAll(PluginArgs)
                                                   .str()
                                                   .substr(0, 16)),
                    Program = Own + "/explaining.c", Report = Program + ".json";
  (void)sys::fs::create_directory(Own);
  if (P.T.Facts.HasThreads || P.T.Options.MallocMayFail)
    PluginArgs.push_back("report=" + Report);
  Task ReplayTask = P.T;
  if (sys::fs::exists(Program) ||
      transformAgain(Source.within({Last, 0, Within.Stop}), Variant, PluginArgs,
                     Program))
    ReplayTask.Program = Program;
  // Allow a few extra seconds to replay an alarm that arrives near the
  // deadline.
  ReplayLimits.Deadline = std::min(std::max(Within.Deadline, after(5)), Last);
  ReplayLimits.Memory = 0;
  Session S(ReplayTask, Own, ReplayLimits);
  Replay Runner(S);
  const Replayed &R = F.Run = replayAlarm(Source, P, A, S, Runner);
  if (!A.Undefined.empty()) {
    Inconclusive Why{A.Undefined};
    Why.IsUndefined = true;
    F.Reply = std::move(Why);
    return;
  }
  std::string Doubt =
      !R.Confirmed && S.left() <= 0
          ? "the time limit was reached before the counterexample was "
            "replayed; a larger --timelimit may help"
          : doubtAboutEnvironment(P, A, R, Runner);
  if (Doubt.empty())
    Doubt = R.Confirmed ? doubtAboutViolation(P, A, R)
                        : doubtAboutUnconfirmed(P, A, R, Report);
  if (!Doubt.empty())
    F.Reply = Answer::unknown(
        "reports a violation that may be a false alarm: " + Doubt);
}

/// Returns the functions whose simulated results may be all that makes \p C
/// endless. A model chooses each result anew, and knows nothing of pipes, children
/// and timers. So these are the calls in the cycle, and earlier ones that concern
/// such objects.
std::vector<std::string> findDoubtfulCalls(const Counterexample &C) {
  std::vector<std::string> Names;
  bool IsInCycle = false;
  for (const Counterexample::Event &E : C.Events) {
    IsInCycle |= E.K == Counterexample::Event::Kind::Choice &&
                 E.Type == "_Bool" && E.Value != "0";
    const std::string &Name = E.Where.Within;
    if (E.K == Counterexample::Event::Kind::Input && !Name.empty() &&
        !E.Where.IsSignal && !is_contained(Names, Name) &&
        (IsInCycle || has(Name, Trait::Waits) ||
         has(Name, Trait::EnablesSelfDeadlock) ||
         has(Name, Trait::TerminatesAsynchronously)))
      Names.push_back(Name);
  }
  return Names;
}

/// Returns true if the real library could take the place of the models of \p P.
/// A verification task means them to choose, and so does a user who writes one.
bool hasRealCounterpart(const InstrumentedProgram &P) {
  return !P.T.Facts.IsVerificationTask && !isCrossCompiled(P.T.Flags) &&
         none_of(P.PluginArgs, [](StringRef Option) {
           return Option.split('=').first == "model-file";
         });
}

/// Returns the claim that the real library hangs on the inputs of \p R and \p C.
EngineAlarm makeRealHang(const Replayed &R, const Counterexample &C) {
  EngineAlarm A;
  A.HasInputs = A.OmitsChoices = A.IsEndless = true;
  for (const Counterexample::Event &E : C.Events)
    if (E.Where.Within.empty() &&
        (E.K == Counterexample::Event::Kind::Input || E.Where.IsShape))
      A.Inputs.push_back({E.Type, E.Value});
  A.EnvironmentInputs = R.Was.value_or(ProgramInputs());
  withRealLibrary(A.Instead);
  return A;
}

} // namespace

bool isObservedHang(const EngineResult &F) {
  return F.Reply.alarm() && F.Reply.alarm()->IsEndless && F.Run.Confirmed;
}

void confirm(const ProgramOptions &Source, const InstrumentedProgram &P,
             const TemporaryDirectory &Dir, const Limits &Within,
             EngineResult &F, Clock::time_point Last) {
  if (!F.Reply.alarm() ||
      (!P.Alarms.Refusal.empty() &&
       (!F.Reply.alarm()->IsEndless || P.T.Facts.HasThreads)))
    return;
  confirmAsReported(Source, P, Dir, Within, F, Last);
  if (!F.Reply.alarm() || !F.Run.Confirmed || !hasRealCounterpart(P))
    return;
  const Counterexample Simulated = explain(F.Run, P.Report);
  const std::vector<std::string> Calls = findDoubtfulCalls(Simulated);
  if (Calls.empty() || !isEndless(Simulated, P.Report))
    return;
  EngineResult Real = F;
  Real.Reply = makeRealHang(F.Run, Simulated);
  confirmAsReported(Source, P, Dir, Within, Real, Last);
  if (!Real.Reply.alarm() || !Real.Run.Confirmed ||
      !isEndless(explain(Real.Run, P.Report), P.Report)) {
    F.Reply = Answer::unknown(
        "reports a violation that may be a false alarm: it needs simulated "
        "results of " +
        listOf(Calls) + ", and is not confirmed with the real ones");
    F.Run = {};
  } else if (Real.Run.Steps.back().Where.Line !=
             F.Run.Steps.back().Where.Line) {
    F = std::move(Real); // It is another loop that hangs.
  }
}

} // namespace transver
