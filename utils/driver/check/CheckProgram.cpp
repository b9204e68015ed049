//===- CheckProgram.cpp - Checking a program with the portfolio -----------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/check/CheckProgram.h"
#include "driver/check/CheckOptions.h"
#include "driver/check/PluginOptions.h"
#include "driver/check/Preconditions.h"
#include "driver/check/ProofCache.h"
#include "driver/check/Publish.h"
#include "driver/portfolio/BugSearch.h"
#include "driver/portfolio/CrossCheck.h"
#include "driver/portfolio/Models.h"
#include "driver/portfolio/Portfolio.h"
#include "driver/portfolio/SecondOpinion.h"
#include "driver/portfolio/TimePolicy.h"
#include "driver/project/ProjectFile.h"
#include "driver/report/NextStep.h"
#include "driver/report/Text.h"
#include "driver/support/Defaults.h"
#include "driver/support/TimeSharing.h"
#include "shared/ModelLimits.h"
#include "shared/TextFile.h"
#include "shared/Traits.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/raw_ostream.h"
#include <deque>
#include <future>

using namespace llvm;

namespace transver {
namespace {

std::string needsFailure(const reported::ProgramFacts &Facts) {
  return std::string("it needs a failed allocation") +
         (Facts.HasThreads ? " or thread creation" : "") +
         "; --malloc never-fails excludes such executions";
}

/// The program of a query, and its files.
struct QueryProgram {
  InstrumentedProgram P;
  TemporaryDirectory Dir;
};

/// What gets one verdict: a default property, or all that the user has named.
struct Goal {
  std::vector<CheckRequest::Property> Requested;
  std::vector<std::string> Names; ///< Those of its automata.
  DefaultProperty Of;
  Verdict V; ///< While it is unknown, its notes are from the latest attempt.
  bool IsDone = false, IsPublished = false;
  /// Why the instrumentation may miss violations; empty if it is sound.
  std::string NoProof;
  bool HasNothingWoven = false;     ///< See PropertyStatus.
  std::vector<std::string> Assumed; ///< The properties that its proof assumes.
  /// Its proof for the executions in which allocations succeed. Once there is one, its queries let them fail.
  std::optional<Verdict> IfAllocationsSucceed;
  /// The latest of those queries.
  std::shared_ptr<const QueryProgram> WithFailures;
};

CheckOptions withFailingAllocations(CheckOptions Options) {
  Options.Limits.MallocMayFail = true;
  transver::withFailingAllocations(Options.PluginOptions);
  return Options;
}

/// Returns the conditions of \p G's proof for the executions without failures.
std::vector<std::string> conditionsOf(const Goal &G,
                                      const reported::ProgramFacts &Facts) {
  std::vector<std::string> Clauses;
  if (Facts.Allocates)
    Clauses.push_back(condition::Allocations);
  if (Facts.HasThreads)
    Clauses.push_back(condition::ThreadCreation);
  append_range(Clauses, G.IfAllocationsSucceed->Conditions);
  return Clauses;
}

/// Reports that \p G is proved only for the executions in which allocations succeed.
void markConditional(Goal &G, const reported::ProgramFacts &Facts) {
  G.V.S = IsUnknown;
  G.V.Reason = UnknownReason::Conditional;
  G.V.Notes.insert(G.V.Notes.begin(),
                   "holds if " + join(conditionsOf(G, Facts), "; and if "));
  G.V.NextStep =
      "a fault may need a failed allocation; try a larger --timelimit or one "
      "--property, or accept the condition with --malloc never-fails";
}

/// Returns false if the violations are known to be on different lines.
bool isAtSameLine(const Counterexample &A, const Counterexample &B) {
  if (A.Events.empty() || B.Events.empty())
    return true;
  const SourceLine &X = A.Events.back().Where, &Y = B.Events.back().Where;
  return X.File == Y.File && X.Line == Y.Line;
}

/// Extends the user's library table to mark input functions as stateful, so
/// that a loop that reads an input in each iteration is not reported as a hang.
bool addLibrary(CheckRequest &Request, const std::string &Path) {
  std::string Text;
  if (!Request.pluginArg("library").empty()) {
    auto Own = readTextFile(Request.pluginArg("library"));
    if (!Own)
      return true; // The plugin will report the unreadable file.
    Text = (*Own)->getBuffer().str();
  }
  Request.setPluginArg("library", Path);
  return writeFile(Path, Text + "\n" + keywordOf(External::Stateful).str() +
                             ": __VERIFIER_nondet\n");
}

/// Decides the goals of a program. The provers run as runPhases() directs. For the
/// default properties, another thread meanwhile searches for bugs.
///
/// Allocations succeed at first, so that a fault which needs a failed allocation never
/// hides one that does not. A goal that is proved thus is then checked again.
class Checker final : public PropertyChecker, BugListener {
public:
  Checker(const CheckRequest &Request, const CheckOptions &W)
      : Request(Request), Common(Request), W(W) {}

  /// Returns 0, or an exit status after an error.
  int run(TargetResult &Target);

private:
  using Guard = std::unique_lock<std::recursive_mutex>;

  std::vector<PropertyStatus> status() const override;
  /// Checks the properties \p Indices together, and repeats the query for the
  /// undecided ones as long as each query decides at least one property.
  int check(ArrayRef<size_t> Indices, std::vector<EngineInstance> Engines,
            double Seconds) override;

  bool isOpen(StringRef Property) const override {
    const Guard Held(Lock);
    return any_of(Goals, [&](const Goal &I) {
      return I.Of.Name == Property && !I.IsDone && !I.IfAllocationsSucceed;
    });
  }
  const DefaultProperty &property(StringRef Name) const override {
    return find_if(Goals, [&](const Goal &I) { return I.Of.Name == Name; })->Of;
  }
  void found(Verdict V, const InstrumentedProgram &P,
             const TemporaryDirectory &Dir) override;

  bool isJoint() const { return !Request.checksDefaults(); }
  /// Creates the goals. Returns false after reporting an error.
  bool addGoals();
  /// Creates the default goals that are, or are not, only for programs with threads.
  void addDefaultGoals(bool ForThreads);
  /// Decides the goals within the time limit.
  int decideGoals();
  /// Does check() for the goals whose allocations do, or do not, fail.
  int repeatQuery(ArrayRef<size_t> Indices, CheckOptions Options,
                  bool IsFailing, double Seconds);
  /// Runs one query on the properties in Current, releasing \p Held meanwhile.
  int runQuery(CheckOptions &Options, bool IsFailing, Limits Within,
               Guard &Held);
  /// Gives the goals in Current their parts of the verdict \p Whole of the query
  /// that checked them together, and assumed \p Assumed.
  void record(const QueryProgram &Query, bool IsFailing, Verdict Whole,
              ArrayRef<std::string> Assumed);
  /// Returns the violated properties, which later queries assume.
  std::vector<std::string> violated() const;
  void adoptCachedProofs();
  /// Moves a fuzzer from W.Engines to a thread of its own, if there is one.
  std::future<BugSearchSummary> startBugSearch();
  /// Tests the proofs by execution, and meanwhile with a second prover.
  void crossCheckProofs();
  /// Lists each precondition under the proved property that it serves, or else under another.
  void assignPreconditions();
  void annotate(const BugSearchSummary &Search);
  bool isAllDone() const {
    const Guard Held(Lock);
    return all_of(Goals, [](const Goal &I) { return I.IsDone; });
  }
  bool needsBugSearch() const {
    const Guard Held(Lock);
    return any_of(Goals, [](const Goal &I) {
      return !I.IsDone && !I.IfAllocationsSucceed;
    });
  }

  const CheckRequest &Request;
  CheckRequest Common; ///< Request, with the options that every query adds.
  CheckOptions W;
  std::vector<StatedCondition> Accepted;
  std::optional<EngineInstance> Fuzzer; ///< That of the bug search, if any.
  /// The preconditions of the entry function, accumulated over all queries.
  std::vector<Precondition> Preconditions;
  Clock::time_point EndOfQueries; ///< Leaves time for the cross-check.
  bool IsFirst = true;
  /// The plugin options for all goals, and the names of their automata.
  std::vector<std::string> AllPluginArgs, AllNames;
  /// The program of the first query, which has all goals.
  std::shared_ptr<const QueryProgram> First = std::make_shared<QueryProgram>();
  TemporaryDirectory CommonDir;
  std::vector<const Engine *>
      Exhausted; ///< They have proved all that they can.
  std::vector<const Engine *> GaveUpOnFailures;
  std::atomic<bool> StopQuery{false}, StopSearch{false}, HasWriteError{false};

  mutable std::recursive_mutex Lock; ///< Guards the following members.
  /// The properties, in the order of the summary.
  std::deque<Goal> Goals;
  std::vector<Goal *> Current; ///< The properties of the running query.
  std::optional<ProofCache> Cache;
};

std::vector<PropertyStatus> Checker::status() const {
  const Guard Held(Lock);
  std::vector<PropertyStatus> All;
  for (const Goal &I : Goals)
    All.push_back({I.Of.Cost, I.IsDone, I.HasNothingWoven});
  return All;
}

std::vector<std::string> Checker::violated() const {
  std::vector<std::string> Names;
  for (const Goal &I : Goals)
    if (I.V.S == IsFalse && (!I.Of.Recovers || Request.hasEntry()))
      Names.push_back(I.Of.Name);
  return Names;
}

void Checker::adoptCachedProofs() {
  for (Goal &I : Goals)
    if (std::optional<Verdict> Known = Cache->lookup(I.Of.Name, violated());
        Known && !I.IsDone) {
      I.V = std::move(*Known);
      I.IsDone = true;
    }
}

void Checker::found(Verdict V, const InstrumentedProgram &P,
                    const TemporaryDirectory &Dir) {
  const Guard Held(Lock);
  Goal &I = *find_if(Goals, [&](const Goal &I) {
    return isJoint() || I.Of.Name == V.Property;
  });
  if (I.V.S == IsFalse) {
    const auto IsSame = [&](const PropertyResult &Old) {
      return isAtSameLine(V.Alarm, Old.Alarm);
    };
    if (!isJoint() && !IsSame(I.V) && none_of(I.V.MoreViolations, IsSame))
      printResult(Request, I.V.MoreViolations.emplace_back(V), outs());
    return;
  }
  // After a violation, the proofs cover only the executions that avoid it.
  if (I.V.S == IsTrue &&
      none_of(Goals, [](const Goal &Other) { return Other.V.S == IsFalse; }))
    V.Notes.push_back(ContradictsProof);
  I.V = std::move(V);
  I.IsDone = I.IsPublished = true;
  Cache->erase(I.Of.Name);
  adoptCachedProofs();
  if (all_of(Current, [](const Goal *I) { return I->IsDone; }))
    StopQuery = true;
  if (!publish(isJoint() ? Request : Common, P, Dir, I.V))
    HasWriteError = true;
}

void Checker::record(const QueryProgram &Query, bool IsFailing, Verdict Whole,
                     ArrayRef<std::string> Assumed) {
  const auto &[P, Dir] = Query;
  if (IsFailing && Whole.S == IsFalse) {
    // An engine's own failures cannot be replayed, and it would blame a program for giving up.
    // So would the models, if handlers follow the exit.
    if (P.T.Options.FailuresAreInputs && Whole.Confirmed &&
        P.T.Facts.HasExitHandlers &&
        Whole.violatedAutomaton() == automatonForFault("leaked", P))
      Whole.setUnknown(UnknownReason::Undecided,
                       "a block is lost after a failed allocation, perhaps "
                       "only on the way out");
    else if (P.T.Options.FailuresAreInputs && Whole.Confirmed)
      Whole.Notes.push_back(needsFailure(P.T.Facts));
    else
      Whole.setUnknown(
          UnknownReason::Undecided,
          "a violation that needs a failed allocation is not confirmed");
  }
  // The replay identifies the violated property.
  const auto Violated = find_if(Current, [&](const Goal *G) {
    return Whole.S == IsFalse &&
           (Current.size() == 1 || Whole.violatedAutomaton() == G->Of.Name);
  });
  if (Violated != Current.end() && !isJoint()) {
    Whole.Property = (*Violated)->Of.Name;
    if (!IsFailing) {
      found(Whole, P, Dir);
    } else if (Goal &G = **Violated; !G.IsDone) {
      // It is published after all others.
      G.V = Whole;
      G.IsDone = true;
    }
  }
  for (Goal *G : Current) {
    // A query that ended during the transformation has nothing to add.
    if (G->IsDone || (!P.Report.Version && !G->V.Notes.empty()))
      continue;
    if (isJoint()) {
      G->V = Whole;
    } else {
      G->NoProof = soundnessClaim(P.Report, G->Of.Name).Refusal;
      G->HasNothingWoven = hasNothingWoven(P.Report, G->Of.Name);
      if (Verdict Own =
              verdictOn(G->Of.Name, Whole, ProgramOptions(Request), P);
          Own.S == IsTrue || Violated == Current.end())
        G->V = std::move(Own);
    }
    if (G->V.S == IsTrue && overlooksFailingAllocations(Request, P.T)) {
      G->IfAllocationsSucceed = std::exchange(G->V, Verdict());
      G->V.Property = G->Of.Name;
      G->HasNothingWoven = false;
    }
    G->IsDone = G->V.S == IsTrue || G->V.S == IsFalse;
    G->Assumed = Assumed;
    if (G->V.S == IsTrue)
      Cache->insert(G->V, Assumed);
  }
}

int Checker::runQuery(CheckOptions &Options, bool IsFailing, Limits Within,
                      Guard &Held) {
  CheckRequest Each = Common;
  for (const Goal *I : Current)
    append_range(Each.Properties, I->Requested);
  if (!IsFirst)
    Each.ClangFlags.insert(Each.ClangFlags.begin(), "-w");
  const auto Query = std::make_shared<QueryProgram>();
  auto &[P, Dir] = *Query;
  std::vector<std::string> Names;
  if (IsFirst)
    std::tie(P.PluginArgs, Names) = std::tie(AllPluginArgs, AllNames);
  if (!Dir.createOrReport() ||
      (!IsFirst && !buildPluginOptions(Each, P.PluginArgs, Names)))
    return IsError;
  const auto Assumed = IsFirst ? std::vector<std::string>() : violated();
  for (const std::string &Name : Assumed)
    P.PluginArgs.insert(P.PluginArgs.end(),
                        {"property=" + Name, "assume=" + Name});
  Verdict V;
  V.Property = join(Names, "+");
  V.Preconditions = Preconditions;
  StopQuery = false;
  Within.Stop = &StopQuery;
  // Several provers run at once, and must leave a core to the fuzzer.
  std::atomic<bool> Yield(W.HasBugSearch && !IsFirst && !StopSearch);
  if (Yield)
    Within.Yield = &Yield;
  Held.unlock();
  const int Status = checkQuery(Each, Options, Within, Dir, P, V);
  Held.lock();
  if (Status)
    return Status;
  if (std::exchange(IsFirst, false)) {
    First = Query;
    if (!isJoint() && First->P.T.Facts.HasThreads)
      addDefaultGoals(/*ForThreads=*/true);
  }
  // Engines that analyze the uninstrumented source check all properties at
  // once. Do not run them again, unless a violation interrupted them.
  if (V.S != IsFalse || !V.Proofs.empty())
    erase_if(Options.Engines, [](const EngineInstance &C) {
      return C.capabilities().Input == InputKind::Source;
    });
  for (const Engine *E : V.GaveUp)
    if (E->capabilities().Input == InputKind::Source)
      Exhausted.push_back(E);
  if (IsFailing)
    append_range(GaveUpOnFailures, V.GaveUp);
  Preconditions = V.Preconditions;
  for (Goal *G : Current)
    if (IsFailing && !G->IsDone)
      G->WithFailures = Query;
  record(*Query, IsFailing, std::move(V), Assumed);
  return 0;
}

int Checker::check(ArrayRef<size_t> Indices,
                   std::vector<EngineInstance> Engines, double Seconds) {
  CheckOptions Own = W;
  Own.Engines = std::move(Engines);
  const Clock::time_point End = after(Seconds);
  if (int Status = repeatQuery(Indices, Own, /*IsFailing=*/false, Seconds))
    return Status;
  // A quick prover has only the first phase, of which little may have been left.
  for (const EngineInstance &E : W.Engines)
    if (E.capabilities().Scheduling == Priority::Early && !Request.hasEntry() &&
        !is_contained(GaveUpOnFailures, E.E) &&
        none_of(Own.Engines,
                [&](const EngineInstance &Each) { return Each.E == E.E; }))
      Own.Engines.push_back(E);
  // The bug search lets no allocation fail. A fuzzer never finishes, so it joins only
  // the provers that may take as long.
  if (Fuzzer && any_of(Own.Engines, [](const EngineInstance &E) {
        return !E.capabilities().isTester() &&
               E.capabilities().Scheduling != Priority::Early;
      }))
    Own.Engines.push_back(*Fuzzer);
  if (Fuzzer && !needsBugSearch() && !isAllDone())
    StopSearch = true;
  return repeatQuery(
      Indices, withFailingAllocations(Own), /*IsFailing=*/true,
      std::max(secondsLeft({End}),
               secondsForFailingAllocations(Seconds, !needsBugSearch())));
}

int Checker::repeatQuery(ArrayRef<size_t> Indices, CheckOptions Own,
                         bool IsFailing, double Seconds) {
  const double Least = minQuerySeconds(First->P.Seconds);
  if (!Request.hasEntry())
    Seconds = std::max(Seconds, Least);
  const Limits Within = W.Limits.until(std::min(after(Seconds), EndOfQueries));
  if (W.HasBugSearch && secondsLeft(Within) < Least / 2)
    return 0;
  Guard Held(Lock);
  Current.clear();
  // The first query also has the properties with cached proofs, which the
  // cross-check needs. It may prove goals that runPhases() has not seen yet.
  for (size_t Index = 0; Index < Goals.size(); ++Index)
    if (Goal &G = Goals[Index];
        IsFirst ? !IsFailing
                : (is_contained(Indices, Index) ||
                   (IsFailing && !G.WithFailures)) &&
                      G.V.Reason != UnknownReason::CandidateBug)
      Current.push_back(&G);
  for (size_t Before = 0;;) {
    if (!IsFirst)
      erase_if(Current, [&](const Goal *I) {
        return I->IsDone || I->IfAllocationsSucceed.has_value() != IsFailing;
      });
    // Even if no engine is selected, run the first query, because the plugin's
    // static analyses may decide some properties.
    const bool IsNew =
        IsFirst || (IsFailing && any_of(Current, [](const Goal *I) {
                      return !I->WithFailures;
                    }));
    if (Current.empty() || Current.size() == Before ||
        (Own.Engines.empty() && !IsNew) ||
        (secondsLeft(Within) <= 0 && !(IsFirst && isJoint())))
      return 0;
    Before = Current.size();
    if (int Status = runQuery(Own, IsFailing, Within, Held))
      return Status;
  }
}

std::future<BugSearchSummary> Checker::startBugSearch() {
  const auto Found = find_if(W.Engines, [](const EngineInstance &E) {
    return E.capabilities().isDefaultFuzzer();
  });
  if (Found == W.Engines.end() || isJoint() || Request.hasEntry())
    return {};
  Fuzzer = std::move(*Found);
  W.Engines.erase(Found);
  W.HasBugSearch = true;
  return std::async(std::launch::async, [this] {
    Limits Within = W.Limits.until(W.End);
    Within.Stop = &StopSearch;
    return searchBugs(ProgramOptions(Common), AllPluginArgs, W, *Fuzzer, Within,
                      *this);
  });
}

void Checker::crossCheckProofs() {
  std::vector<std::string> Proved;
  std::vector<Verdict> Proofs;
  Guard Held(Lock);
  for (const Goal &I : Goals) {
    if (I.V.S == IsTrue)
      append_range(Proved, I.Names);
    // A proof from the cache has had its second opinion.
    if (I.V.S == IsTrue && !I.V.SecondProver)
      append_range(Proofs.emplace_back(I.V).GaveUp, Exhausted);
  }
  const std::vector<std::string> Assumed = violated();
  Held.unlock();
  InstrumentedProgram P = First->P;
  for (const Precondition &Each : Preconditions)
    if (const std::string Option = "precondition=" + Each.Condition;
        !is_contained(P.PluginArgs, Option))
      P.PluginArgs.push_back(Option);
  const ProgramOptions Source(Request);
  // The second prover must answer the same question as the first.
  CheckOptions Same = W;
  TemporaryDirectory SameDir;
  if (!Proofs.empty() && overlooksFailingAllocations(Request, P.T)) {
    Same = withFailingAllocations(W);
    transver::withFailingAllocations(P.PluginArgs);
    if (InstrumentedProgram Failing = P;
        !SameDir.create() && !prepare(Source.withoutWarnings().within({W.End}),
                                      /*MallocMayFail=*/true, SameDir, Failing))
      P = std::move(Failing);
    else
      Same.Engines.clear();
  }
  std::future<std::optional<Verdict>> Executions = std::async(
      std::launch::async, [&] { return crossCheck(Source, P, Proved, W.End); });
  seekSecondOpinions(Source, Same, P, Assumed, Proofs,
                     [&](Verdict V, const auto &In, const auto &Dir) {
                       found(std::move(V), In, Dir);
                     });
  if (std::optional<Verdict> Found = Executions.get()) {
    TemporaryDirectory Dir;
    (void)Dir.create();
    found(std::move(*Found), P, Dir);
  }
  Held.lock();
  for (const Verdict &Proof : Proofs)
    for (Goal &I : Goals) {
      if (I.Of.Name != Proof.Property || I.V.S != IsTrue)
        continue;
      I.V = Proof;
      Cache->erase(I.Of.Name);
      if (I.V.S == IsTrue)
        Cache->insert(I.V, I.Assumed);
    }
}

void Checker::assignPreconditions() {
  std::vector<Goal *> Proved;
  for (Goal &I : Goals) {
    I.V.Preconditions.clear();
    if (I.V.S == IsTrue)
      Proved.push_back(&I);
  }
  for (const Precondition &Each : Preconditions)
    if (const auto Own = find_if(
            Proved,
            [&](const Goal *I) { return I->Of.Name == Each.Automaton; });
        !Proved.empty())
      (Own == Proved.end() ? Proved[0] : *Own)->V.Preconditions.push_back(Each);
}

void Checker::annotate(const BugSearchSummary &Search) {
  for (Goal &I : Goals)
    if (!I.IsDone && I.IfAllocationsSucceed && !W.RequiresConfirmation &&
        all_of(conditionsOf(I, First->P.T.Facts), [&](StringRef Clause) {
          return isAccepted(Accepted, Clause, Request.Entry);
        })) {
      I.V = *I.IfAllocationsSucceed;
      I.IsDone = true;
    }
  if (!isJoint())
    assignPreconditions();
  for (Goal &I : Goals) {
    if (First->P.Report.Version && !isJoint()) {
      I.V.Sites = collectCheckSites(First->P, I.Of.Name);
      I.V.IgnoredLines = ignoredLines(First->P.Report);
    }
    if (I.V.S == IsTrue && !violated().empty())
      I.V.Assumes.push_back(assumed::NoViolationOf + join(violated(), " or "));
    if (!I.IsDone && I.IfAllocationsSucceed)
      markConditional(I, First->P.T.Facts);
    if (I.IsDone || I.V.S == IsError || I.IfAllocationsSucceed)
      continue;
    I.V.Tested += Search.Tested;
    I.V.NextStep = suggestNextStep(Request, First->P, I.V);
    if (!Search.Reason.Text.empty())
      I.V.Notes.push_back(Search.Reason);
    if (!I.NoProof.empty() && (I.V.FoundNoViolation || I.HasNothingWoven))
      I.V.Notes.insert(I.V.Notes.begin(), I.NoProof);
    if (I.V.Notes.empty())
      I.V.Notes = {stopSignal() ? "interrupted"
                   : !EngineSelection(Request).hasQueryEngines() &&
                           !isOver(W.End)
                       ? "the static analyses do not prove it"
                       : NotCheckedInTime};
    // The summary of the default properties has this hint once.
    if (isJoint() && !missingProverHint(Request).empty())
      I.V.Notes.push_back(missingProverHint(Request));
  }
}

void Checker::addDefaultGoals(bool ForThreads) {
  for (DefaultProperty &P : defaultProperties(Request.hasEntry())) {
    if (P.IsOnlyForThreads != ForThreads)
      continue;
    Goal &G = Goals.emplace_back();
    G.Requested = {{P.Name}};
    G.Names = {G.V.Property = P.Name};
    G.Of = std::move(P);
  }
}

bool Checker::addGoals() {
  CheckRequest All = Request;
  if (!isJoint()) {
    addDefaultGoals(/*ForThreads=*/false);
    W.StopIfNoViolation = true;
    // Continue past operations that cannot be instrumented.
    if (Request.pluginArg("skip").empty())
      Common.setPluginArg("skip", "remark");
    if (!CommonDir.createOrReport() ||
        !addLibrary(Common, CommonDir.file("library.txt")))
      return false;
    All = Common;
    for (const Goal &G : Goals)
      append_range(All.Properties, G.Requested);
  }
  if (!buildPluginOptions(All, AllPluginArgs, AllNames))
    return false;
  if (isJoint()) {
    Goal &G = Goals.emplace_back();
    G.Requested = std::exchange(Common.Properties, {});
    G.Names = AllNames;
    G.Of.Name = G.V.Property = join(AllNames, "+");
  }
  return true;
}

int Checker::decideGoals() {
  const TimeLimitScope Limit(W.End);
  Cache.emplace(Request, W);
  adoptCachedProofs();
  if (isAllDone())
    return 0;

  std::future<BugSearchSummary> Search = startBugSearch();
  const Workload Work = isJoint()            ? Workload::Joint
                        : Request.hasEntry() ? Workload::Function
                                             : Workload::Program;
  EndOfQueries = W.End;
  if (W.CrossChecks)
    EndOfQueries = after(
        secondsLeft({W.End}) -
        secondsForCrossCheck(W.Limits.Seconds, Work, W.RequiresConfirmation));
  const int Status = runPhases(*this, W.Engines, secondsLeft({EndOfQueries}),
                               Work, systemClock());
  if (!Status && W.CrossChecks)
    crossCheckProofs();
  const bool IsCutShort = secondsLeft({W.End}) <= 0;
  while (!Status && Search.valid() && needsBugSearch() &&
         Search.wait_for(std::chrono::milliseconds(10)) !=
             std::future_status::ready)
    continue;
  StopSearch = true;
  annotate(Search.valid() ? Search.get() : BugSearchSummary());
  // A run that starts with an open property repeats the cross-check, but none
  // repeats the test for vacuous proofs, or finds out that there are threads.
  if (!Status &&
      (isJoint() ? Goals[0].V.S == IsTrue : !First->P.T.Facts.HasThreads) &&
      !(IsCutShort && (isAllDone() || First->P.T.Facts.HasAssumptions)))
    Cache->save();
  return HasWriteError ? IsError : Status;
}

int Checker::run(TargetResult &Target) {
  if (!addGoals())
    return IsError;
  Accepted = acceptedConditions(Request, Request);
  if (const int Status = decideGoals())
    return Status;
  for (Goal &G : Goals) {
    G.V.rejectConditions(Accepted, Request.Entry);
    withdrawIfBuildDiffers(Request, G.V);
    // Of the default properties, only the violated ones are more than a line in
    // the summary. Witnesses and pages are not subject to the time limit.
    const QueryProgram &Query = G.WithFailures ? *G.WithFailures : *First;
    if ((isJoint() || G.V.S == IsFalse) && !G.IsPublished &&
        !publish(isJoint() ? Request : Common, Query.P, Query.Dir, G.V))
      return IsError;
    Target.addJoint(G.V, G.Names);
  }
  return 0;
}

} // namespace

int checkProgram(const CheckRequest &Request, TargetResult &Target) {
  CheckOptions W;
  if (!parseCheckOptions(Request, W))
    return IsError;
  if (Request.checksDefaults() && !Request.Output.Witnesses.empty())
    return reportErrorStatus(
        "--witness requires a single property; use --property");
  const CleanupScope Tidy;
  const JobLimit Cores(Request.jobs());
  return Checker(Request, W).run(Target);
}

} // namespace transver
