//===- Phases.cpp - Dividing time among properties ------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/portfolio/Phases.h"
#include "driver/support/Defaults.h"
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

bool isNoEngine(const Capabilities &) { return false; }
bool isTester(const Capabilities &Caps) { return Caps.IsTester; }
bool isQuick(const Capabilities &Caps) {
  return Caps.IsTester || Caps.Scheduling == Priority::Early;
}
bool isProver(const Capabilities &Caps) {
  return Caps.Proves && Caps.Scheduling != Priority::Early;
}
bool isStaticProver(const Capabilities &Caps) {
  return isProver(Caps) && !Caps.IsTester;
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
              double Seconds, bool IsFunction, const SchedulerClock &Time) {
  const double Deadline = Time.now() + Seconds;
  const bool HasOnlyTesters =
      selectEngines(Engines, isTester).size() == Engines.size();
  for (const Phase &P :
       IsFunction && !HasOnlyTesters ? FunctionPhases : ProgramPhases) {
    const auto Groups = formGroups(P.Groups, Checker.status());
    size_t Waiting = Groups.size();
    for (ArrayRef<size_t> Group : Groups) {
      const double Left = Deadline - Time.now();
      if (Left <= 0 || stopSignal())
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

} // namespace transver
