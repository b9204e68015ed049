//===- MonitorNeeds.cpp - What the selected monitors require --------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/cc/MonitorNeeds.h"
#include "automaton/Monitors.h"
#include "automaton/Parser.h"
#include "driver/execution/HangDetector.h"
#include "driver/support/Arguments.h"
#include "driver/support/Property.h"
#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace transver {

static bool remembers(const Automaton &A) {
  return A.States.size() > 1 || A.ForEach != Automaton::Each::Program ||
         !A.Locals.empty() || !A.Shadows.empty() || !A.BlockSets.empty() ||
         !A.ElementSets.empty();
}

static bool marksGoals(const Automaton &A) {
  return A.anyTransition(
      [](const Transition &T) { return T.To == Transition::Target::Goal; });
}

static StringRef replacingSanitizer(const Automaton &A) {
  for (StringRef Native : A.Native)
    if (Native.consume_front(MonitoredBySanitizer))
      return Native;
  return {};
}

bool findMonitorNeeds(ArrayRef<std::string> PluginArgs, bool CanDetectHangs,
                      MonitorNeeds &Needs) {
  const bool SelectsGoal = any_of(
      PluginArgs, [](StringRef Arg) { return Arg.consume_front("goal="); });
  StringRef Races, Memory, Stateful;
  for (const std::string &Arg : PluginArgs) {
    const auto [Option, Name] = StringRef(Arg).split('=');
    Needs.PluginArgs.push_back(Arg);
    if (Option != "property" && Option != "automaton")
      continue;
    const ParsedAutomata Parsed = parseProperty(Name, Option == "automaton");
    const std::vector<Automaton> &All = Parsed.Automata;
    // The plugin reports the errors.
    if (Parsed.hasErrors() || All.empty()) {
      Needs.Plugin = true;
      continue;
    }
    if (all_of(All, [](const Automaton &A) {
          return !replacingSanitizer(A).empty();
        })) {
      for (const Automaton &A : All) {
        Needs.Sanitizers.insert(replacingSanitizer(A).str());
        (replacingSanitizer(A) == "thread" ? Races : Memory) = Name;
      }
      Needs.PluginArgs.pop_back();
      continue;
    }
    if (CanDetectHangs && all_of(All, [](const Automaton &A) {
          return is_contained(A.Native, MonitorsHangs);
        })) {
      Needs.Hangs = true;
      Needs.PluginArgs.pop_back();
      continue;
    }
    Needs.Plugin = true;
    for (const Automaton &A : All) {
      MonitorPlan Plan = planMonitor(A);
      if (marksGoals(A) && !SelectsGoal)
        Plan.Refusal = "it marks coverage goals, which are not violations; use "
                       "--coverage to measure coverage";
      if (!Plan.Refusal.empty())
        return reportFailure(
            "automaton '" + A.Name +
            "' cannot be monitored at run time: " + Plan.Refusal);
      if (remembers(A) || Plan.KeepsConfigurations)
        Stateful = Name;
      Needs.QueriesHeap |= is_contained(A.Native, MonitorsHeap);
    }
  }
  Needs.SharedState = !Stateful.empty();
  if (Needs.QueriesHeap)
    Needs.Sanitizers.insert("address");
  // ThreadSanitizer would also check the variables of the other monitors.
  if (const StringRef Other = Memory.empty() ? Stateful : Memory;
      !Races.empty() && !Other.empty())
    return reportFailure(
        "'" + Races +
        "' is monitored by -fsanitize=thread and cannot be combined with '" +
        Other + "'");
  return true;
}

} // namespace transver
