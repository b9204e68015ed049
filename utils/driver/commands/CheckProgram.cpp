//===- CheckProgram.cpp - Checking a program with the portfolio -----------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/commands/CheckProgram.h"
#include "driver/check/CandidateBugs.h"
#include "driver/check/PluginOptions.h"
#include "driver/check/Preconditions.h"
#include "driver/check/ProofCache.h"
#include "driver/commands/CheckOptions.h"
#include "driver/commands/Commands.h"
#include "driver/commands/Output.h"
#include "driver/portfolio/BugSearch.h"
#include "driver/portfolio/CrossCheck.h"
#include "driver/portfolio/Models.h"
#include "driver/portfolio/Phases.h"
#include "driver/portfolio/Portfolio.h"
#include "driver/portfolio/SecondOpinion.h"
#include "driver/program/ExcludedExecutions.h"
#include "driver/report/HtmlReport.h"
#include "driver/report/NextStep.h"
#include "driver/report/RegressionTest.h"
#include "driver/report/Text.h"
#include "driver/support/Defaults.h"
#include "driver/support/TimeSharing.h"
#include "shared/Traits.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Format.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/raw_ostream.h"
#include <deque>
#include <future>

using namespace llvm;

namespace transver {
namespace {

/// A default property, and how far it has come.
struct PropertyState {
  DefaultProperty Of;
  Verdict V; ///< While it is unknown, its notes are from the latest attempt.
  bool IsDone = false;
  /// Why the instrumentation may miss violations; empty if it is sound.
  std::string NoProof;
  bool HasNothingWoven = false;     ///< See PropertyStatus.
  std::vector<std::string> Assumed; ///< The properties that its proof assumes.
};

using Group = std::vector<PropertyState *>;

/// Returns false if the violations are known to be on different lines.
bool isAtSameLine(const Counterexample &A, const Counterexample &B) {
  if (A.Events.empty() || B.Events.empty())
    return true;
  const SourceLine &X = A.Events.back().Where, &Y = B.Events.back().Where;
  return X.File == Y.File && X.Line == Y.Line;
}

/// Replaces an engine's note on a whole query by its note on \p Property.
void specializeNotes(Verdict &V, const std::string &Property) {
  if (const auto Own = V.NoteByProperty.find(Property);
      Own != V.NoteByProperty.end())
    for (Remark &Note : V.Notes)
      if (Note.Engine == Own->second.Engine)
        Note = Own->second;
}

/// Extends the user's library table to mark input functions as stateful, so
/// that a loop that reads an input in each iteration is not reported as a hang.
bool addLibrary(CheckRequest &Request, const std::string &Path) {
  std::string Text;
  if (!Request.pluginArg("library").empty()) {
    auto Own = MemoryBuffer::getFile(Request.pluginArg("library"));
    if (!Own)
      return true; // The plugin will report the unreadable file.
    Text = (*Own)->getBuffer().str();
  }
  Request.setPluginArg("library", Path);
  return writeFile(Path, Text + "\n" + keywordOf(External::Stateful).str() +
                             ": __VERIFIER_nondet\n");
}

/// Tests \p Proofs of the properties \p Names by execution, and meanwhile with
/// a second prover.
void testProofs(const CheckRequest &Request, const CheckOptions &Options,
                const InstrumentedProgram &P, ArrayRef<std::string> Names,
                ArrayRef<std::string> Assumed, MutableArrayRef<Verdict> Proofs,
                RefutationHandler OnRefutation) {
  const ProgramOptions Source(Request);
  std::future<std::optional<Verdict>> Executions =
      std::async(std::launch::async,
                 [&] { return crossCheck(Source, P, Names, Options.End); });
  seekSecondOpinions(Source, Options, P, Assumed, Proofs, OnRefutation);
  if (std::optional<Verdict> Found = Executions.get()) {
    TemporaryDirectory Dir;
    (void)Dir.create();
    OnRefutation(std::move(*Found), P, Dir);
  }
}

/// Decides the default properties. The provers run as runPhases() directs, while
/// another thread searches for bugs.
class Checker final : public PropertyChecker, BugListener {
public:
  Checker(const CheckRequest &Request, const CheckOptions &W)
      : Request(Request), Common(Request), W(W) {
    for (DefaultProperty &P : defaultProperties(Request.hasEntry())) {
      PropertyState &I = Items.emplace_back();
      I.V.Property = P.Name;
      I.Of = std::move(P);
    }
  }

  /// Checks all default properties. Returns 0, or an exit status after an
  /// error.
  int run();
  const std::deque<PropertyState> &items() const { return Items; }

private:
  using Guard = std::unique_lock<std::recursive_mutex>;

  std::vector<PropertyStatus> status() const override;
  /// Checks the properties \p Indices together, and repeats the query for the
  /// undecided ones as long as each query decides at least one property.
  int check(ArrayRef<size_t> Indices, std::vector<EngineInstance> Engines,
            double Seconds) override;

  bool isOpen(StringRef Property) const override {
    const Guard Held(Lock);
    return any_of(Items, [&](const PropertyState &I) {
      return I.Of.Name == Property && !I.IsDone;
    });
  }
  const DefaultProperty &property(StringRef Name) const override {
    return find_if(Items,
                   [&](const PropertyState &I) { return I.Of.Name == Name; })
        ->Of;
  }
  void found(Verdict V, const InstrumentedProgram &P,
             const TemporaryDirectory &Dir) override;

  /// Runs one query on the properties in Current, releasing \p Held meanwhile.
  int runQuery(CheckOptions &Options, Limits Within, Guard &Held);
  /// Derives the verdict of each property in Current from the verdict \p V of
  /// the query that checked them together, and assumed \p Assumed.
  void note(const InstrumentedProgram &P, const TemporaryDirectory &Dir,
            Verdict V, ArrayRef<std::string> Assumed);
  /// Returns the proof of \p Property that is part of \p V, if any.
  std::optional<Verdict> partialProof(const std::string &Property,
                                      const InstrumentedProgram &P,
                                      const Verdict &V) const;
  /// Returns the violated properties, which later queries assume.
  std::vector<std::string> violated() const;
  void adoptCachedProofs();
  /// Moves a fuzzer from W.Engines to a thread of its own, if there is one.
  std::future<BugSearchSummary>
  startBugSearch(const std::vector<std::string> &PluginArgs);
  void crossCheckProofs();
  void annotate(const BugSearchSummary &Search);
  bool isAllDone() const {
    const Guard Held(Lock);
    return all_of(Items, [](const PropertyState &I) { return I.IsDone; });
  }

  const CheckRequest &Request;
  CheckRequest Common; ///< Request, with the options that every query adds.
  CheckOptions W;
  /// The preconditions of the entry function, accumulated over all queries.
  std::vector<Precondition> Preconditions;
  Clock::time_point EndOfQueries; ///< Leaves time for the cross-check.
  bool IsFirst = true;
  /// The program of the first query, which has all properties.
  InstrumentedProgram First;
  std::vector<const Engine *>
      Exhausted; ///< They have proved all that they can.
  std::atomic<bool> StopQuery{false}, StopSearch{false}, HasWriteError{false};

  mutable std::recursive_mutex Lock; ///< Guards the following members.
  /// The properties, in the order of the summary.
  std::deque<PropertyState> Items;
  Group Current; ///< The properties of the running query.
  std::optional<ProofCache> Cache;
};

std::vector<PropertyStatus> Checker::status() const {
  const Guard Held(Lock);
  std::vector<PropertyStatus> All;
  for (const PropertyState &I : Items)
    All.push_back({I.Of.Cost, I.IsDone, I.HasNothingWoven});
  return All;
}

std::vector<std::string> Checker::violated() const {
  std::vector<std::string> Names;
  for (const PropertyState &I : Items)
    if (I.V.S == IsFalse && (!I.Of.Recovers || Request.hasEntry()))
      Names.push_back(I.Of.Name);
  return Names;
}

void Checker::adoptCachedProofs() {
  for (PropertyState &I : Items)
    if (std::optional<Verdict> Known = Cache->lookup(I.Of.Name, violated());
        Known && !I.IsDone) {
      I.V = std::move(*Known);
      I.IsDone = true;
    }
}

void Checker::found(Verdict V, const InstrumentedProgram &P,
                    const TemporaryDirectory &Dir) {
  const Guard Held(Lock);
  PropertyState &I = *find_if(
      Items, [&](const PropertyState &I) { return I.Of.Name == V.Property; });
  if (I.V.S == IsFalse) {
    const auto IsSame = [&](const PropertyResult &Old) {
      return isAtSameLine(V.Alarm, Old.Alarm);
    };
    if (!IsSame(I.V) && none_of(I.V.MoreViolations, IsSame))
      printResult(Request, I.V.MoreViolations.emplace_back(V), outs());
    return;
  }
  // After a violation, the proofs cover only the executions that avoid it.
  if (I.V.S == IsTrue && none_of(Items, [](const PropertyState &Other) {
        return Other.V.S == IsFalse;
      }))
    V.Notes.push_back(ContradictsProof);
  I.V = std::move(V);
  I.IsDone = true;
  Cache->erase(I.Of.Name);
  adoptCachedProofs();
  if (all_of(Current, [](const PropertyState *I) { return I->IsDone; }))
    StopQuery = true;
  if (!publish(Common, P, Dir, I.V))
    HasWriteError = true;
}

std::optional<Verdict> Checker::partialProof(const std::string &Property,
                                             const InstrumentedProgram &P,
                                             const Verdict &V) const {
  // Proofs of individual properties are not checked for vacuity, so ignore them
  // if the program has assumptions.
  if (V.S == IsTrue || V.IsAssumed || P.T.Facts.HasAssumptions ||
      !is_contained(V.Proved, Property) ||
      (V.S == IsFalse && V.violatedAutomaton().empty()))
    return std::nullopt;
  Verdict Proof;
  Proof.S = IsTrue;
  Proof.DecidedBy = V.ProvedBy;
  Proof.Engine = V.ProvedBy->name().str();
  Proof.Notes = {Proof.proofNote()};
  addAssumptions(ProgramOptions(Request), P.T, Proof);
  return Proof;
}

void Checker::note(const InstrumentedProgram &P, const TemporaryDirectory &Dir,
                   Verdict V, ArrayRef<std::string> Assumed) {
  // The replay identifies the violated property.
  const auto Violated = find_if(Current, [&](const PropertyState *I) {
    return V.S == IsFalse &&
           (Current.size() == 1 || V.violatedAutomaton() == I->Of.Name);
  });
  if (Violated != Current.end()) {
    V.Property = (*Violated)->Of.Name;
    found(V, P, Dir);
  }
  for (PropertyState *I : Current) {
    // A query that ended during the transformation has nothing to add.
    if (I->IsDone || (!P.Report.Version && !I->V.Notes.empty()))
      continue;
    const std::string &Name = I->Of.Name;
    I->NoProof = soundnessClaim(P.Report, Name).Refusal;
    I->HasNothingWoven = hasNothingWoven(P.Report, Name);
    const bool IsTrivial = !V.IsAssumed && holdsTrivially(P.Report, Name);
    if (std::optional<Verdict> Proof = partialProof(Name, P, V)) {
      I->V = std::move(*Proof);
    } else if (Violated == Current.end()) {
      I->V = V;
      specializeNotes(I->V, Name);
      I->V.S = V.S == IsTrue || IsTrivial ||
                       (V.FoundNoViolation && V.PassedBy && I->NoProof.empty())
                   ? IsTrue
                   : IsUnknown;
      // The prover of this property may differ from that of the whole query.
      if (I->V.S == IsTrue &&
          (V.S != IsTrue ||
           (IsTrivial && V.DecidedBy &&
            !(V.DecidedBy == V.ProvedBy && is_contained(V.Proved, Name))))) {
        I->V.DecidedBy = IsTrivial ? nullptr : V.PassedBy;
        I->V.Engine = I->V.DecidedBy ? I->V.DecidedBy->name().str() : "";
        I->V.Notes = {I->V.proofNote()};
      }
      erase_if(I->V.Preconditions,
               [&](const Precondition &N) { return N.Automaton != Name; });
    }
    I->V.Property = Name;
    I->V.Sites = collectCheckSites(P, Name);
    I->IsDone = I->V.S == IsTrue;
    I->Assumed = Assumed;
    if (I->IsDone)
      Cache->insert(I->V, Assumed);
  }
}

int Checker::runQuery(CheckOptions &Options, Limits Within, Guard &Held) {
  CheckRequest Each = Common;
  for (const PropertyState *I : Current)
    Each.Properties.push_back({I->Of.Name});
  if (!IsFirst)
    Each.ClangFlags.insert(Each.ClangFlags.begin(), "-w");
  InstrumentedProgram P;
  std::vector<std::string> Names;
  TemporaryDirectory Dir;
  if (!Dir.createOrReport() || !buildPluginOptions(Each, P.PluginArgs, Names))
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
  std::atomic<bool> Yield(W.HasBugSearch && !IsFirst);
  if (Yield)
    Within.Yield = &Yield;
  Held.unlock();
  const int Status = checkQuery(Each, Options, Within, Dir, P, V);
  Held.lock();
  if (Status)
    return Status;
  if (std::exchange(IsFirst, false))
    First = P;
  // Engines that analyze the uninstrumented source check all properties at
  // once. Do not run them again, unless a violation interrupted them.
  if (V.S != IsFalse || !V.Proved.empty())
    erase_if(Options.Engines, [](const EngineInstance &C) {
      return C.capabilities().Input == InputKind::Source;
    });
  for (const Engine *E : V.GaveUp)
    if (E->capabilities().Input == InputKind::Source)
      Exhausted.push_back(E);
  Preconditions = V.Preconditions;
  note(P, Dir, std::move(V), Assumed);
  return 0;
}

int Checker::check(ArrayRef<size_t> Indices,
                   std::vector<EngineInstance> Engines, double Seconds) {
  CheckOptions Own = W;
  Own.Engines = std::move(Engines);
  // A query transforms the program several times before a prover starts.
  constexpr double MinTransformations = 7;
  if (!Request.hasEntry())
    Seconds = std::max(Seconds, MinTransformations * First.Seconds);
  const Limits Within = W.Limits.until(std::min(after(Seconds), EndOfQueries));
  if (W.HasBugSearch &&
      secondsLeft(Within) < MinTransformations / 2 * First.Seconds)
    return 0;
  Guard Held(Lock);
  Current.clear();
  // The first query also has the properties with cached proofs, which the
  // cross-check needs.
  for (size_t Index = 0; Index < Items.size(); ++Index)
    if (IsFirst || (is_contained(Indices, Index) &&
                    Items[Index].V.Reason != UnknownReason::CandidateBug))
      Current.push_back(&Items[Index]);
  for (size_t Before = 0;;) {
    if (!IsFirst)
      erase_if(Current, [](const PropertyState *I) { return I->IsDone; });
    // Even if no engine is selected, run the first query, because the plugin's
    // static analyses may decide some properties.
    if (Current.empty() || Current.size() == Before ||
        (Own.Engines.empty() && !IsFirst) || secondsLeft(Within) <= 0)
      return 0;
    Before = Current.size();
    if (int Status = runQuery(Own, Within, Held))
      return Status;
  }
}

std::future<BugSearchSummary>
Checker::startBugSearch(const std::vector<std::string> &PluginArgs) {
  const auto Found = find_if(W.Engines, [](const EngineInstance &E) {
    return E.capabilities().FuzzesInRounds;
  });
  if (Found == W.Engines.end() || Request.hasEntry() ||
      is_contained(Request.Files, "-"))
    return {};
  const EngineInstance Fuzzer = std::move(*Found);
  W.Engines.erase(Found);
  W.HasBugSearch = true;
  return std::async(std::launch::async, [this, Fuzzer, PluginArgs] {
    Limits Within = W.Limits.until(W.End);
    Within.Stop = &StopSearch;
    return searchBugs(ProgramOptions(Common), PluginArgs, W, Fuzzer, Within,
                      *this);
  });
}

void Checker::crossCheckProofs() {
  std::vector<std::string> Proved;
  std::vector<Verdict> Proofs;
  Guard Held(Lock);
  for (const PropertyState &I : Items) {
    if (I.V.S == IsTrue)
      Proved.push_back(I.Of.Name);
    // A proof from the cache has had its second opinion.
    if (I.V.S == IsTrue && !I.V.SecondProver)
      Proofs.emplace_back(I.V).GaveUp = Exhausted;
  }
  const std::vector<std::string> Assumed = violated();
  Held.unlock();
  InstrumentedProgram P = First;
  for (const Precondition &Each : Preconditions)
    P.PluginArgs.push_back("precondition=" + Each.Condition);
  testProofs(Request, W, P, Proved, Assumed, Proofs,
             [&](Verdict V, const auto &In, const auto &Dir) {
               found(std::move(V), In, Dir);
             });
  Held.lock();
  for (const Verdict &Proof : Proofs)
    for (PropertyState &I : Items) {
      if (I.Of.Name != Proof.Property || I.V.S != IsTrue)
        continue;
      I.V = Proof;
      Cache->erase(I.Of.Name);
      if (I.V.S == IsTrue)
        Cache->insert(I.V, I.Assumed);
    }
}

void Checker::annotate(const BugSearchSummary &Search) {
  for (PropertyState &I : Items) {
    if (First.Report.Version)
      I.V.Sites = collectCheckSites(First, I.Of.Name);
    if (I.V.S == IsTrue && !violated().empty())
      I.V.Assumes.push_back("for executions without an earlier violation of " +
                            join(violated(), " or "));
    if (I.IsDone)
      continue;
    I.V.Tested += Search.Tested;
    I.V.NextStep = suggestNextStep(Request, First, I.V);
    if (!Search.Reason.Text.empty())
      I.V.Notes.push_back(Search.Reason);
    if (!I.NoProof.empty() && (I.V.FoundNoViolation || I.HasNothingWoven))
      I.V.Notes.insert(I.V.Notes.begin(), I.NoProof);
    if (I.V.Notes.empty())
      I.V.Notes = {stopSignal() ? "interrupted"
                   : Request.usesOnly("none") && !isOver(W.End)
                       ? "the static analyses do not prove it"
                       : NotCheckedInTime};
  }
}

int Checker::run() {
  const TimeLimitScope Limit(W.End);
  // Continue past operations that cannot be instrumented.
  if (Request.pluginArg("skip").empty())
    Common.setPluginArg("skip", "remark");
  TemporaryDirectory Dir;
  if (!Dir.createOrReport() || !addLibrary(Common, Dir.file("library.txt")))
    return IsError;
  CheckRequest All = Common;
  for (const PropertyState &I : Items)
    All.Properties.push_back({I.Of.Name});
  std::vector<std::string> PluginArgs, Names;
  if (!buildPluginOptions(All, PluginArgs, Names))
    return IsError;
  Cache.emplace(Request, W);
  adoptCachedProofs();
  if (isAllDone())
    return 0;

  std::future<BugSearchSummary> Search = startBugSearch(PluginArgs);
  const bool IsFunction = Request.hasEntry();
  const double ForCrossCheck =
      W.RequiresConfirmation ? W.Limits.Seconds / 3
      : W.CrossChecks && !IsFunction
          ? std::min(SecondOpinionSeconds, W.Limits.Seconds / 10)
          : 0;
  EndOfQueries = after(secondsLeft({W.End}) - ForCrossCheck);
  const int Status = runPhases(*this, W.Engines, secondsLeft({EndOfQueries}),
                               IsFunction, systemClock());
  if (!Status && W.CrossChecks)
    crossCheckProofs();
  const bool IsCutShort = secondsLeft({W.End}) <= 0;
  while (!Status && Search.valid() && !isAllDone() &&
         Search.wait_for(std::chrono::milliseconds(10)) !=
             std::future_status::ready)
    continue;
  StopSearch = true;
  annotate(Search.valid() ? Search.get() : BugSearchSummary());
  // A run that starts with an open property repeats the cross-check, but none
  // repeats the test for vacuous proofs.
  if (!Status && !(IsCutShort && (isAllDone() || First.T.Facts.HasAssumptions)))
    Cache->save();
  return HasWriteError ? IsError : Status;
}

/// Decides the properties \p Names together, within the time limit, and
/// publishes the verdict \p V. Returns 0, or an exit status after an error.
int decideProperty(const CheckRequest &Request, const CheckOptions &W,
                   ArrayRef<std::string> Names, const TemporaryDirectory &Dir,
                   InstrumentedProgram &P, Verdict &V) {
  std::optional<TimeLimitScope> Limit(W.End);
  ProofCache Cache(Request, W);
  if (std::optional<Verdict> Known = Cache.lookup(V.Property)) {
    V = std::move(*Known);
    return publish(Request, P, Dir, V) ? 0 : IsError;
  }
  if (int Status = checkQuery(Request, W, W.Limits.until(W.End), Dir, P, V))
    return Status;
  if (V.S == IsUnknown) {
    V.NextStep = suggestNextStep(Request, P, V);
    if (!missingProverHint(Request).empty())
      V.Notes.push_back(missingProverHint(Request));
  }
  std::optional<Verdict> Refutation;
  bool IsPublished = false;
  if (V.S == IsTrue && W.CrossChecks)
    testProofs(Request, W, P, Names, /*Assumed=*/{}, V,
               [&](Verdict Found, const auto &In, const auto &Files) {
                 if (Refutation)
                   return;
                 Refutation.emplace(std::move(Found))
                     .Notes.push_back(ContradictsProof);
                 IsPublished = publish(Request, In, Files, *Refutation);
               });
  if (Refutation) {
    V = std::move(*Refutation);
    return IsPublished ? 0 : IsError;
  }
  // Without time left, the tests of the proof may have been cut short.
  if (V.S == IsTrue && secondsLeft({W.End}) > 0) {
    Cache.insert(V);
    Cache.save();
  }
  Limit.reset();
  return publish(Request, P, Dir, V) ? 0 : IsError;
}

int checkNamed(const CheckRequest &Request, const CheckOptions &W,
               TargetResult &Target) {
  InstrumentedProgram P;
  std::vector<std::string> Names;
  TemporaryDirectory Dir;
  if (!buildPluginOptions(Request, P.PluginArgs, Names) ||
      !Dir.createOrReport())
    return IsError;
  Verdict V;
  V.Property = join(Names, "+");
  if (int Status = decideProperty(Request, W, Names, Dir, P, V))
    return Status;
  Target.addJoint(V, Names);
  return 0;
}

} // namespace

int checkProgram(const CheckRequest &Request, TargetResult &Target) {
  CheckOptions W;
  if (!parseCheckOptions(Request, W))
    return IsError;
  const CleanupScope Tidy;
  const JobLimit Cores(Request.jobs());
  if (!Request.checksDefaults())
    return checkNamed(Request, W, Target);
  if (!Request.Output.Witnesses.empty())
    return reportErrorStatus(
        "--witness requires a single property; use --property");
  W.StopIfNoViolation = true;
  Checker C(Request, W);
  if (int Status = C.run())
    return Status;
  for (const PropertyState &I : C.items())
    Target.Properties.push_back(I.V);
  return 0;
}

} // namespace transver
