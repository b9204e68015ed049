//===- BugSearch.cpp - Fuzzing for many properties at once ----------------===//

#include "driver/portfolio/BugSearch.h"
#include "automaton/Liveness.h"
#include "driver/portfolio/Confirm.h"
#include "driver/portfolio/CrossCheck.h"
#include "driver/portfolio/Models.h"
#include "driver/portfolio/Scheduler.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include <set>

using namespace llvm;

namespace transver {
namespace {

using PropertyList = std::vector<std::string>;

/// The program with some of the properties, and the state of its fuzzer.
struct FuzzedVariant {
  PropertyList Properties;
  TemporaryDirectory Dir;
  InstrumentedProgram P;
  Task T;
  FuzzingProgress Tested;
  bool IsUsable = false;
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
  FuzzedVariant &variant(const PropertyList &Properties);
  /// Fuzzes \p V until a new failure, for at most \p Seconds. Returns false if
  /// \p V is exhausted.
  bool fuzz(FuzzedVariant &V, unsigned Seconds);
  /// Replays the alarm \p A on \p V, and reports the violation if it is new and,
  /// unless \p At is null, on that line. Returns it if it was reported.
  std::optional<Counterexample::Event> triage(FuzzedVariant &V, const Answer &A,
                                              const SourceLine *At = nullptr);
  /// Reports another property that the operation \p E violates: a null
  /// dereference, for example, is first detected as an invalid access.
  void triageSameOperation(const FuzzedVariant &V, const Answer &A,
                           const Counterexample::Event &E);

  const ProgramOptions Source;
  const CheckOptions &Options;
  const EngineInstance &Fuzzer;
  const Limits Within;
  BugListener &Listener;
  const double Begin = systemClock().now();

  std::vector<std::string> CommonArgs;
  PropertyList Combined; ///< The properties of the main variant.
  /// Holds the corpus, and the builds for replays and reproducers.
  TemporaryDirectory Shared;
  std::map<PropertyList, FuzzedVariant> Variants;
  /// The property, file and line of each violation so far.
  std::set<std::tuple<std::string, std::string, unsigned>> Seen;
  unsigned Rounds = 0;
  bool HasTimeouts = false;
  std::string Reason;
};

FuzzedVariant &BugSearch::variant(const PropertyList &Properties) {
  const auto [Entry, IsNew] = Variants.try_emplace(Properties);
  FuzzedVariant &V = Entry->second;
  if (!IsNew)
    return V;
  V.Properties = Properties;
  for (const std::string &Name : Properties)
    V.P.PluginArgs.push_back("property=" + Name);
  append_range(V.P.PluginArgs, CommonArgs);
  if (V.Dir.create() ||
      prepare(Source, Options.Limits.MallocMayFail, V.Dir, V.P))
    return V;
  V.T = V.P.T;
  V.T.Property.UndefinedChecks = confirmableChecks(Source, V.P);
  V.T.Options.Round.emplace().Corpus = Shared.file("corpus");
  V.IsUsable =
      !errorToBool(Fuzzer.E->prepare({Source, V.P, V.Dir, Fuzzer.Name}, V.T));
  return V;
}

std::optional<Counterexample::Event>
BugSearch::triage(FuzzedVariant &V, const Answer &A, const SourceLine *At) {
  EngineResult Result;
  Result.Producer = Fuzzer;
  Result.Reply = A;
  Result.Seconds = systemClock().now() - Begin;
  // A caveat counts only for the automaton that the replay identifies.
  InstrumentedProgram P = V.P;
  P.Alarms = {};
  const Clock::time_point Last = Options.End + TimeLimitScope::Grace;
  confirm(Source, P, Shared, Within, Result, Last);
  if (Result.Reply.K != Answer::Kind::False || !Result.Run.Confirmed) {
    if (!At && !Result.Reply.Reason.empty())
      Reason = Result.Reply.Reason;
    return std::nullopt;
  }
  Counterexample::Event E = explain(Result.Run, P.Report).Events.back();
  if (V.Properties.size() == 1)
    E.Automaton = V.Properties.front();
  const Claim Caveat = alarmClaim(P.Report, E.Automaton);
  if (!is_contained(V.Properties, E.Automaton) ||
      (!V.P.Alarms.Refusal.empty() && !Caveat.Refusal.empty()) ||
      (At && (At->File != E.Where.File || At->Line != E.Where.Line)) ||
      !Seen.emplace(E.Automaton, E.Where.File, E.Where.Line).second)
    return std::nullopt;
  const EngineResult *Alarm = nullptr;
  Verdict Found = decide(Result, "", "", Alarm);
  Found.Property = E.Automaton;
  AlarmDetail Detail;
  if (Listener.isOpen(E.Automaton)) {
    Detail = Options.Detail;
    Found.ReportFile = Options.ReportFile;
  }
  describeAlarm(Source, P, Result, Detail, Shared, Found, Last);
  if (Found.S != IsFalse)
    return std::nullopt;
  Listener.found(std::move(Found), P, V.Dir);
  return E;
}

void BugSearch::triageSameOperation(const FuzzedVariant &V, const Answer &A,
                                    const Counterexample::Event &E) {
  PropertyList Others;
  for (const reported::Automaton &Each : V.P.Report.Automata) {
    const auto IsHere = [&](const reported::Operation &O) {
      return O.Outcome == "woven" && O.File == E.Where.File &&
             O.Line == E.Where.Line;
    };
    if (Each.Places.empty() && Listener.isOpen(Each.Name) &&
        !is_contained(Others, Each.Name) && any_of(Each.Operations, IsHere))
      Others.push_back(Each.Name);
  }
  if (!Others.empty() && !A.IsEndless && variant(Others).IsUsable)
    triage(variant(Others), A, &E.Where);
}

bool BugSearch::fuzz(FuzzedVariant &V, unsigned Seconds) {
  if (!V.IsUsable || V.IsExhausted)
    return false;
  FuzzingRound &Round = *V.T.Options.Round;
  Round.Seconds = Seconds;
  const std::string Dir = V.Dir.file(Fuzzer.Name);
  (void)sys::fs::create_directory(Dir);
  Limits Own = Within;
  Own.Work.Seed += Rounds++;
  const bool HasRunLimit = Own.Work.Runs != WorkLimits::Unlimited;
  if (HasRunLimit)
    Own.Work.Runs -= std::min<uint64_t>(Own.Work.Runs, V.Tested.Executions);
  Session S(V.T, Dir, Own);
  const Activity Running(join(V.Properties, "+"), Fuzzer.Name,
                         S.progressFile());
  const Answer A = Fuzzer.E->run(Fuzzer.Program, S);
  const bool HasRun = A.Tested.Executions > V.Tested.Executions;
  V.Tested = A.Tested;
  HasTimeouts |= A.HasTimeouts;
  if (A.K != Answer::Kind::False) {
    V.IsExhausted = HasRunLimit || !HasRun || A.K == Answer::Kind::Failed;
    if (Reason.empty())
      Reason = A.Reason;
    return true;
  }
  // A failure before main, for example, cannot be skipped.
  const std::string Function = StringRef(A.Site).split(':').first.str();
  V.IsExhausted =
      A.Site.empty() || !HasRun || is_contained(Round.KnownSites, Function);
  const std::optional<Counterexample::Event> E = triage(V, A);
  // If this caller of the site brought nothing new, skip its other callers too.
  Round.KnownSites.push_back(E ? A.Site : Function);
  if (E && Listener.recovers(E->Automaton) && Combined.size() > 1)
    erase_if(Combined, [&](StringRef Name) { return Name == E->Automaton; });
  else if (E && Seen.size() <= 4)
    triageSameOperation(V, A, *E);
  return true;
}

BugSearchSummary BugSearch::run() {
  if (Shared.create())
    return {};
  const InstrumentedProgram &All = variant(Combined).P;
  const std::string Uninitialized =
      automatonForFault("use-of-uninitialized-value", All);
  std::string Termination;
  for (const reported::Automaton &A : All.Report.Automata)
    if (A.Property == EndFormula)
      Termination = A.Name;
  // Other variants get a turn whenever the time spent has grown by half.
  double NextTurn = 3;
  while (secondsLeft(Within) > 0) {
    const double Elapsed = systemClock().now() - Begin;
    const unsigned Seconds = static_cast<unsigned>(std::max(1.0, Elapsed / 2));
    bool HasWorked = fuzz(variant(Combined), Seconds);
    if (HasWorked && systemClock().now() - Begin < NextTurn)
      continue;
    for (const std::string &Name :
         {HasTimeouts ? Termination : "", Uninitialized})
      if (Listener.isOpen(Name) && secondsLeft(Within) > 0)
        HasWorked |= fuzz(variant({Name}), std::max(1u, Seconds / 3));
    if (!HasWorked)
      break;
    NextTurn = 1.5 * (systemClock().now() - Begin);
  }
  BugSearchSummary Summary;
  for (const auto &Entry : Variants)
    Summary.Tested += Entry.second.Tested;
  if (!Reason.empty())
    Summary.Reason = Fuzzer.Name + ": " + Reason;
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
