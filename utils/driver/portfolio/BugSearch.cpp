//===- BugSearch.cpp - Fuzzing for many properties at once ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/portfolio/BugSearch.h"
#include "automaton/Liveness.h"
#include "driver/portfolio/Confirm.h"
#include "driver/portfolio/CrossCheck.h"
#include "driver/portfolio/Models.h"
#include "driver/portfolio/Scheduler.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include <future>
#include <set>

using namespace llvm;

namespace transver {
namespace {

using PropertyList = std::vector<std::string>;

/// The program with some of the properties.
struct SearchVariant {
  PropertyList Properties;
  TemporaryDirectory Dir;
  InstrumentedProgram P;
  bool IsUsable = false;
};

/// One build for the fuzzer, and the state of its campaign.
struct FuzzTarget {
  const SearchVariant *Variant = nullptr; ///< Replays the alarms.
  std::string Dir;
  Task T;
  FuzzingProgress Tested;
  unsigned Rounds = 0;
  std::string Reason;       ///< The fuzzer's latest note.
  bool IsExhausted = false; ///< Another round would be useless.
};

class BugSearch {
public:
  BugSearch(const ProgramOptions &Source, std::vector<std::string> PluginArgs,
            const CheckOptions &Options, const EngineInstance &Fuzzer,
            const Limits &Within, BugListener &Listener)
      : Source(Source.silent().within(Within)), Options(Options),
        Fuzzer(Fuzzer), Within(Within), Listener(Listener) {
    append_range(PluginArgs, Options.PluginOptions);
    for (StringRef Option : PluginArgs)
      if (Option.consume_front("property="))
        Combined.push_back(Option.str());
      else
        CommonArgs.push_back(Option.str());
    if (Options.HasModels)
      withRealLibrary(CommonArgs);
    CommonArgs.push_back("choices=none");
  }

  BugSearchSummary run();

private:
  /// Returns the program with \p Properties, which is transformed on first use.
  SearchVariant &variant(const PropertyList &Properties);
  /// Returns the build for \p Properties, or for Combined if that is empty.
  FuzzTarget &target(PropertyList Properties, bool IsLight = false);
  /// Fuzzes \p Target until a new failure, for at most \p Seconds. Returns true if
  /// there was one.
  bool fuzz(FuzzTarget &Target, double Seconds);
  /// Gives turns to the builds other than the light one.
  void fuzzOtherBuilds(const InstrumentedProgram &All);
  void tryLongInputs(const InstrumentedProgram &All);
  double elapsed() const { return systemClock().now() - Begin; }
  /// Replays the alarm \p A on \p V, and reports the violation if it is new and,
  /// unless \p At is null, on that line. Returns it if it was reported.
  std::optional<Counterexample::Event> triage(const SearchVariant &V,
                                              const EngineAlarm &A,
                                              const SourceLine *At = nullptr);
  /// Reports another property that the operation \p E violates: a null
  /// dereference, for example, is first detected as an invalid access.
  void triageSameOperation(const SearchVariant &V, const EngineAlarm &A,
                           const Counterexample::Event &E);

  const ProgramOptions Source;
  const CheckOptions &Options;
  const EngineInstance &Fuzzer;
  const Limits Within;
  BugListener &Listener;
  const double Begin = systemClock().now();

  std::vector<std::string> CommonArgs;
  /// Holds the corpus, and the builds for replays and reproducers.
  TemporaryDirectory Shared;
  std::atomic<bool> HasTimeouts{false}, IsLightExhausted{false};

  std::recursive_mutex Lock; ///< Guards the next three members.
  PropertyList Combined;     ///< The properties that are checked together.
  std::map<PropertyList, SearchVariant> Variants;
  std::map<std::pair<PropertyList, bool>, FuzzTarget> Targets;
  /// Guards the following members, and the builds in Shared.
  std::mutex TriageLock;
  /// The property, file and line of each violation so far.
  std::set<std::tuple<std::string, std::string, unsigned>> Seen;
  std::string Reason;
};

SearchVariant &BugSearch::variant(const PropertyList &Properties) {
  const std::lock_guard<std::recursive_mutex> Held(Lock);
  const auto [Entry, IsNew] = Variants.try_emplace(Properties);
  SearchVariant &V = Entry->second;
  if (!IsNew)
    return V;
  V.Properties = Properties;
  for (const std::string &Name : Properties)
    V.P.PluginArgs.push_back("property=" + Name);
  append_range(V.P.PluginArgs, CommonArgs);
  V.IsUsable = !V.Dir.create() &&
               !prepare(Source, Options.Limits.MallocMayFail, V.Dir, V.P);
  return V;
}

FuzzTarget &BugSearch::target(PropertyList Properties, bool IsLight) {
  const std::lock_guard<std::recursive_mutex> Held(Lock);
  if (Properties.empty())
    Properties = Combined;
  FuzzTarget &Target = Targets[{Properties, IsLight}];
  if (Target.Variant)
    return Target;
  const SearchVariant &V = *(Target.Variant = &variant(Properties));
  Target.Dir = V.Dir.file(IsLight ? "light" : "full");
  Task &T = Target.T = V.P.T;
  T.Property.UndefinedChecks = confirmableChecks(Source, V.P);
  T.Options.Round.emplace().Corpus = Shared.file("corpus");
  Target.IsExhausted =
      !V.IsUsable || sys::fs::create_directory(Target.Dir) ||
      errorToBool(Fuzzer.E->prepare({Source, V.P, V.Dir, Fuzzer.Name}, T));
  if (!IsLight || Target.IsExhausted)
    return Target;
  std::vector<std::string> Stateless;
  for (const std::string &Name : Properties)
    if (Listener.property(Name).Cost == 0)
      Stateless.push_back("property=" + Name);
  T.Program = Target.Dir + "/program.c";
  T.Property.UndefinedChecks =
      T.Property.UndefinedChecks.empty() ? "" : "array-bounds";
  // A thread schedule is valid only for the program in which it was found.
  Target.IsExhausted =
      Stateless.empty() || T.Facts.HasThreads ||
      !transformAgain(Source, withOptions(V.P, Stateless), {}, T.Program);
  return Target;
}

std::optional<Counterexample::Event> BugSearch::triage(const SearchVariant &V,
                                                       const EngineAlarm &A,
                                                       const SourceLine *At) {
  EngineResult Result;
  Result.Producer = Fuzzer;
  Result.Reply = A;
  Result.Reply.alarm()->IsGuess |= At != nullptr;
  Result.Seconds = elapsed();
  // A caveat counts only for the automaton that the replay identifies.
  InstrumentedProgram P = V.P;
  P.Alarms = {};
  const Clock::time_point Last = Options.End + TimeLimitScope::Grace;
  confirm(Source, P, Shared, Within, Result, Last);
  if (!Result.Reply.alarm() || !Result.Run.Confirmed) {
    const std::string Why =
        Result.Reply.alarm() ? A.Doubt : Result.Reply.reason();
    if (!At && !A.IsGuess && !Why.empty())
      Reason = Why;
    return std::nullopt;
  }
  Counterexample::Event E = explain(Result.Run, P.Report).Events.back();
  if (V.Properties.size() == 1)
    E.Automaton = V.Properties.front();
  const Claim Caveat = alarmClaim(P.Report, E.Automaton);
  if (!is_contained(V.Properties, E.Automaton) ||
      (!V.P.Alarms.Refusal.empty() && !Caveat.Refusal.empty() &&
       (!isObservedHang(Result) || P.T.Facts.HasThreads)) ||
      (At && (At->File != E.Where.File || At->Line != E.Where.Line)) ||
      !Seen.emplace(E.Automaton, E.Where.File, E.Where.Line).second)
    return std::nullopt;
  const EngineResult *Alarm = nullptr;
  Verdict Found = decide(Result, Caveats(), Alarm);
  Found.Property = E.Automaton;
  AlarmDetail Detail;
  if (Listener.isOpen(E.Automaton)) {
    Detail = Options.Detail;
  }
  describeAlarm(Source, P, Result, Detail, Shared, Found, Last);
  if (Found.S != IsFalse)
    return std::nullopt;
  Listener.found(std::move(Found), P, V.Dir);
  return E;
}

void BugSearch::triageSameOperation(const SearchVariant &V,
                                    const EngineAlarm &A,
                                    const Counterexample::Event &E) {
  // Always the same variant for one property, so that it is built only once.
  PropertyList Others;
  copy_if(V.Properties, std::back_inserter(Others), [&](StringRef Name) {
    return Name != E.Automaton && Listener.property(Name).Cost == 0;
  });
  std::set<StringRef> Texts;
  for (const reported::Automaton &Each : V.P.Report.Automata)
    for (const reported::Operation &O : Each.Operations)
      if (Each.Name == E.Automaton && O.Line == E.Where.Line &&
          O.Column == E.PreprocessedColumn)
        Texts.insert(O.Text);
  const auto IsCheckedHere = [&](const reported::Automaton &Each) {
    return is_contained(Others, Each.Name) && Listener.isOpen(Each.Name) &&
           any_of(Each.Operations, [&](const reported::Operation &O) {
             return O.Outcome == "woven" && O.Line == E.Where.Line &&
                    Texts.count(O.Text);
           });
  };
  if (!A.IsEndless && any_of(V.P.Report.Automata, IsCheckedHere) &&
      variant(Others).IsUsable)
    triage(variant(Others), A, &E.Where);
}

bool BugSearch::fuzz(FuzzTarget &Target, double Seconds) {
  if (Target.IsExhausted || secondsLeft(Within) <= 0)
    return false;
  const SearchVariant &V = *Target.Variant;
  FuzzingRound &Round = *Target.T.Options.Round;
  Round.Seconds = static_cast<unsigned>(std::max(1.0, Seconds));
  Limits Own = Within;
  Own.Work.Seed += Target.Rounds++;
  const bool HasRunLimit = Own.Work.Runs != WorkLimits::Unlimited;
  if (HasRunLimit)
    Own.Work.Runs -=
        std::min<uint64_t>(Own.Work.Runs, Target.Tested.Executions);
  Session S(Target.T, Target.Dir, Own);
  const Activity Running(join(V.Properties, "+"), Fuzzer.Name,
                         S.progressFile());
  const Answer Reply = Fuzzer.E->run(Fuzzer.Program, S);
  const bool HasRun = Reply.Tested.Executions > Target.Tested.Executions;
  Target.Tested = Reply.Tested;
  if (Reply.HasTimeouts)
    HasTimeouts = true;
  if (!Reply.alarm()) {
    Target.IsExhausted = HasRunLimit || !HasRun || Reply.hasFailed();
    Target.Reason = Reply.reason();
    return false;
  }
  const EngineAlarm &A = *Reply.alarm();
  // A failure before main, for example, cannot be skipped.
  const std::string Place = StringRef(A.Site).split(':').first.str();
  Target.IsExhausted =
      A.Site.empty() || !HasRun || is_contained(Round.KnownSites, Place);
  const std::lock_guard<std::mutex> Triaging(TriageLock);
  const std::optional<Counterexample::Event> E = triage(V, A);
  // If this caller brought nothing new, skip the other callers too.
  Round.KnownSites.push_back(E ? A.Site : Place);
  if (E && Listener.property(E->Automaton).Recovers) {
    const std::lock_guard<std::recursive_mutex> Held(Lock);
    // Only a check in the light build hides other violations.
    if (Combined.size() > 1 && V.Properties.size() > 1 &&
        Listener.property(E->Automaton).Cost == 0)
      erase_if(Combined, [&](StringRef Name) { return Name == E->Automaton; });
  } else if (E) {
    triageSameOperation(V, A, *E);
  }
  return true;
}

void BugSearch::fuzzOtherBuilds(const InstrumentedProgram &All) {
  if (secondsLeft(Within) <= 0)
    return;
  const std::string Uninitialized =
      automatonForFault("use-of-uninitialized-value", All);
  std::string Termination;
  for (const reported::Automaton &A : All.Report.Automata)
    if (A.Property == EndFormula)
      Termination = A.Name;
  const std::future<void> LongInputs =
      std::async(std::launch::async, [&] { tryLongInputs(All); });
  for (bool HasWork = true; HasWork && secondsLeft(Within) > 0;) {
    HasWork = !IsLightExhausted;
    bool HasFailed = false;
    const auto GiveTurn = [&](const PropertyList &Properties) {
      if (!Properties.empty() && !Listener.isOpen(Properties.front()))
        return;
      FuzzTarget &Target = target(Properties);
      HasWork |= !Target.IsExhausted;
      HasFailed |= fuzz(Target, elapsed() / 10);
    };
    // By decreasing chance of finding what the light build misses. A timeout
    // there, which may come at any time, makes a hang the most likely.
    bool HasSoughtHangs = false;
    const auto SeekHangs = [&] {
      if (HasTimeouts && !std::exchange(HasSoughtHangs, true))
        GiveTurn({Termination});
    };
    SeekHangs();
    GiveTurn({Uninitialized});
    SeekHangs();
    GiveTurn({});
    SeekHangs();
    // Leave this core to the provers for a while.
    if (!HasFailed)
      systemClock().sleep(0.4 * elapsed(), IsLightExhausted);
  }
  LongInputs.wait();
}

void BugSearch::tryLongInputs(const InstrumentedProgram &All) {
  const auto IsOpen = [&](StringRef Name) { return Listener.isOpen(Name); };
  if (IsOpen(automatonForFault("SEGV", All)) ||
      IsOpen(automatonForFault("stack-overflow", All)))
    testLongInputs(Source, All, Within, IsOpen, [&](Verdict Found) {
      Listener.found(std::move(Found), All, Shared);
    });
}

BugSearchSummary BugSearch::run() {
  if (Shared.create())
    return {};
  FuzzTarget *Light = &target({}, /*IsLight=*/true);
  std::thread Others([this, &All = Light->Variant->P] {
    systemClock().sleep(/*Seconds=*/1.5, IsLightExhausted);
    fuzzOtherBuilds(All);
  });
  while (secondsLeft(Within) > 0 &&
         !(Light = &target({}, /*IsLight=*/true))->IsExhausted)
    fuzz(*Light, elapsed() / 2);
  IsLightExhausted = true;
  Others.join();
  BugSearchSummary Summary;
  for (const auto &Entry : Targets) {
    Summary.Tested += Entry.second.Tested;
    if (Reason.empty())
      Reason = Entry.second.Reason;
  }
  if (!Reason.empty())
    Summary.Reason = Remark(Reason).by(Fuzzer.Name);
  return Summary;
}

} // namespace

BugSearchSummary searchBugs(const ProgramOptions &Source,
                            std::vector<std::string> PluginArgs,
                            const CheckOptions &Options,
                            const EngineInstance &Fuzzer, const Limits &Within,
                            BugListener &Listener) {
  return BugSearch(Source, std::move(PluginArgs), Options, Fuzzer, Within,
                   Listener)
      .run();
}

} // namespace transver
