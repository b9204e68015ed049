//===- TimePolicy.cpp - How check divides its time ------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/portfolio/TimePolicy.h"
#include "driver/support/Defaults.h"
#include "driver/support/Limits.h"
#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace transver {
namespace {

/// How a phase partitions the open properties.
enum class Grouping {
  Together, ///< All undecided properties form one group.
  /// The stateless properties (cost 0) form one group. Each other property
  /// follows in a group of its own, by increasing cost. Properties for which
  /// the plugin inserted no checks come last.
  ByCost,
  /// Each property for which the plugin inserted checks is a group of its own.
  Separately
};

using EngineFilter = bool (*)(const Capabilities &);

bool isAnyEngine(const Capabilities &) { return true; }
bool isNoEngine(const Capabilities &) { return false; }
bool isTester(const Capabilities &Caps) { return Caps.isTester(); }
bool isQuick(const Capabilities &Caps) {
  return Caps.isTester() || Caps.Scheduling == Priority::Early;
}
bool isProver(const Capabilities &Caps) {
  return Caps.proves() && Caps.Scheduling != Priority::Early;
}
bool isStaticProver(const Capabilities &Caps) {
  return isProver(Caps) && !Caps.isTester();
}

/// One phase of checking: how the properties are grouped, and which engines
/// run. Each group gets the fraction Share of the remaining time, divided by
/// the number of waiting groups or by MaxDivisor, whichever is smaller.
struct Phase {
  Grouping Groups;
  EngineFilter Engines;
  double Share;
  size_t MaxDivisor;
};

/// The fraction of the time limit for the testing phase. It is large because
/// testing finds most bugs of ordinary programs, and most proofs take only
/// seconds.
constexpr double TestersShare = 0.55;
constexpr size_t EqualShares = SIZE_MAX;

constexpr Phase ProgramPhases[] = {
    {Grouping::Together, isQuick, TestersShare, EqualShares},
    {Grouping::ByCost, isProver, 1, EqualShares},
    {Grouping::Separately, isProver, 1, EqualShares}};

/// The phases for checking a single function. Verifiers decide a function
/// quickly, so testers come last. The first phase runs only the plugin. In the
/// second phase, early groups get more time, because the preconditions found
/// for them are reused for later groups.
constexpr Phase FunctionPhases[] = {
    {Grouping::Together, isNoEngine, 1, EqualShares},
    {Grouping::ByCost, isStaticProver, 1, 2},
    {Grouping::Separately, isProver, 1, EqualShares}};

constexpr Phase JointPhases[] = {
    {Grouping::Together, isAnyEngine, 1, EqualShares}};

/// A query transforms the program this often before a prover starts.
constexpr double TransformationsPerQuery = 7;

constexpr double FailingAllocationsShare = 0.25;

/// The shares that are kept for testing proofs, and for required second proofs.
constexpr double CrossCheckShare = 0.1, ConfirmationShare = 1.0 / 3;

/// The loop prover's share, if the fuzzer follows.
constexpr double LoopsShare = 0.5;
/// The share for the base commit. The fuzzer compares its own faults as it goes.
constexpr double ComparisonShare = 0.5, ComparisonShareAfterFuzzing = 1.0 / 16;
constexpr double LostProofsShare = 0.25;
/// The fuzzer's share with `--entry`.
constexpr double EntryFuzzerShare = 0.25;
/// In a larger library or with an explicit limit, a stalled fuzzer leaves only the
/// last part to the provers.
constexpr size_t MaxSmallLibrary = 150;
constexpr double LateHandoverShare = 0.25;
/// The same for a change, of whose time the fuzzer gets at least three quarters.
constexpr double ChangeHandoverShare = 0.1;
/// Most functions need far less, so each may have more than an equal share.
constexpr double UsualFunctionSeconds = 20, MinFunctionShare = 1.0 / 15;
/// Cleaning up and writing the reports take time in proportion to the project.
constexpr double ReportSecondsPerFunction = 0.0005, MaxReportShare = 0.05;

Clock::duration durationOf(double Seconds) {
  return std::chrono::duration_cast<Clock::duration>(
      std::chrono::duration<double>(Seconds));
}

std::vector<std::vector<size_t>> formGroups(Grouping How,
                                            ArrayRef<PropertyStatus> All) {
  std::vector<std::vector<size_t>> Groups;
  const auto Add = [&](bool AsOne, auto Selects) {
    const size_t Before = Groups.size();
    for (size_t I = 0; I < All.size(); ++I) {
      if (All[I].IsDone || !Selects(All[I]))
        continue;
      if (!AsOne || Groups.size() == Before)
        Groups.emplace_back();
      Groups.back().push_back(I);
    }
  };
  switch (How) {
  case Grouping::Together:
    Add(/*AsOne=*/true, [](const PropertyStatus &) { return true; });
    break;
  case Grouping::ByCost:
    for (unsigned Cost = 0; Cost <= MaxCost; ++Cost)
      Add(/*AsOne=*/Cost == 0, [&](const PropertyStatus &P) {
        return P.Cost == Cost && !P.HasNothingWoven;
      });
    Add(/*AsOne=*/false,
        [](const PropertyStatus &P) { return P.HasNothingWoven; });
    break;
  case Grouping::Separately:
    Add(/*AsOne=*/false,
        [](const PropertyStatus &P) { return !P.HasNothingWoven; });
    break;
  }
  return Groups;
}

std::vector<EngineInstance> selectEngines(ArrayRef<EngineInstance> Engines,
                                          EngineFilter Filter) {
  std::vector<EngineInstance> Selected;
  copy_if(Engines, std::back_inserter(Selected),
          [&](const EngineInstance &E) { return Filter(E.capabilities()); });
  return Selected;
}

} // namespace

int runPhases(PropertyChecker &Checker, ArrayRef<EngineInstance> Engines,
              double Seconds, Workload Work, const SchedulerClock &Time) {
  const double Deadline = Time.now() + Seconds;
  const bool HasOnlyTesters =
      selectEngines(Engines, isTester).size() == Engines.size();
  ArrayRef<Phase> Phases = ProgramPhases;
  if (Work == Workload::Joint)
    Phases = JointPhases;
  else if (Work == Workload::Function && !HasOnlyTesters)
    Phases = FunctionPhases;
  for (const Phase &P : Phases) {
    const auto Groups = formGroups(P.Groups, Checker.status());
    size_t Waiting = Groups.size();
    for (ArrayRef<size_t> Group : Groups) {
      const double Left = Deadline - Time.now();
      // Even a late transformation may decide the only query.
      if ((Left <= 0 && Work != Workload::Joint) || stopSignal())
        return 0;
      double Share = P.Share * Left / std::min(Waiting--, P.MaxDivisor);
      EngineFilter Filter = P.Engines;
      const std::vector<PropertyStatus> All = Checker.status();
      if (all_of(Group, [&](size_t I) { return All[I].HasNothingWoven; })) {
        Filter = isTester;
        Share = std::min(Share, TestersShare * Seconds);
      }
      if (int Status =
              Checker.check(Group, selectEngines(Engines, Filter), Share))
        return Status;
    }
  }
  return 0;
}

double secondsForCrossCheck(double Seconds, Workload Work, bool IsRequired) {
  // A single query gives what it does not need to the cross-check anyway.
  if (Work == Workload::Joint)
    return 0;
  if (IsRequired)
    return ConfirmationShare * Seconds;
  return Work == Workload::Function
             ? 0
             : std::min(SecondOpinionSeconds, CrossCheckShare * Seconds);
}

double minQuerySeconds(double Seconds) {
  return TransformationsPerQuery * Seconds;
}

double secondsForFailingAllocations(double Seconds, bool IsAllThatRemains) {
  return IsAllThatRemains ? Seconds : FailingAllocationsShare * Seconds;
}

double headStartSeconds(double Seconds, bool IsFuzzer) {
  return std::min(IsFuzzer ? 0.8 : 0.25, Seconds / 10);
}

FunctionDeadlines planLibrary(const LibraryWorkload &Work, double Seconds,
                              Clock::time_point Start, Clock::time_point End) {
  double Left = std::chrono::duration<double>(End - Start).count();
  Left -= std::min(ReportSecondsPerFunction * Work.Functions,
                   MaxReportShare * Left);
  FunctionDeadlines Plan;
  Plan.Comparison = Start + durationOf(Left);
  if (Work.IsChange) {
    Left *= 1 - (Work.IsFuzzed ? ComparisonShareAfterFuzzing : ComparisonShare);
    Seconds *= 1 - ComparisonShare;
  }
  Plan.Provers = Plan.Fuzzer = Start + durationOf(Left);
  Plan.Loops = Start + durationOf(Work.IsFuzzed ? LoopsShare * Left : Left);
  if (Work.HasExplicitLimit || Work.Functions > MaxSmallLibrary)
    Plan.EarliestHandover =
        Plan.Fuzzer - durationOf(Work.IsChange
                                     ? ChangeHandoverShare * Left
                                     : std::max(UsualFunctionSeconds,
                                                LateHandoverShare * Left));
  Plan.SecondsPerFunction =
      std::max(std::min(UsualFunctionSeconds,
                        Seconds / std::clamp<size_t>(Work.Affected, 1, 3)),
               MinFunctionShare * Seconds);
  return Plan;
}

FunctionDeadlines planEntry(double Seconds, Clock::time_point Start,
                            Clock::time_point End) {
  FunctionDeadlines Plan;
  Plan.Loops = Plan.Provers = Plan.Comparison = End;
  Plan.Fuzzer = Start + durationOf(EntryFuzzerShare * Seconds);
  return Plan;
}

Clock::time_point deadlineForLostProofs(const FunctionDeadlines &Plan) {
  return after(LostProofsShare * secondsLeft({Plan.Provers}));
}

double secondsPerOldFunction(const FunctionDeadlines &Plan) {
  return std::min(UsualFunctionSeconds, secondsLeft({Plan.Comparison}) / 2);
}

} // namespace transver
