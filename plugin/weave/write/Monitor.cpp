//===- Monitor.cpp - Calls of the monitors' runtime library ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/write/Monitor.h"
#include "weave/unit/SiteText.h"

using namespace clang;

namespace transver {

Code emitMonitorViolation(Firing &F, const Action *Assertion) {
  const Code Message = c::literal(monitorMessage(F.A, *F.Alt->T, Assertion));
  if (!F.G.Monitor)
    return c::error(c::call("__transver_fails", {F.where(), Message}));
  const Local *Key = F.G.Monitor->Key;
  return c::block(c::ifThen(
      c::error(c::call("__transver_step_fails",
                       {F.where(), Message, c::literal(Key ? Key->Name : "")})),
      "continue"));
}

Code emitForEachConfiguration(Firing &F, const Code &Body) {
  const MonitorPlan &Plan = *F.G.Monitor;
  Codes Variables;
  // The roles are those of utils/runtime/monitor/configurations.c.
  const auto Add = [&](const Code &Role, const Code &Name) {
    Variables.push_back(c::quote("$0, (void *)&$1, sizeof $1", Role, Name));
  };
  if (!F.G.State.empty())
    Add("'d'", F.G.State);
  for (const Local *L : Plan.Dependent) {
    const Code Name = F.G.Locals.lookup(L->Name);
    // Only integers and pointers are equal exactly if their bytes are.
    Add(L == Plan.Key
            ? c::quote("__builtin_classify_type($0) <= 5 ? 'k' : 'd'", Name)
            : Code("'d'"),
        Name);
  }
  for (const Local *L : Plan.Common)
    Add("'c'", F.G.Locals.lookup(L->Name));
  const Code Begin =
      c::call("__transver_step_begin", {c::quote("&$0", F.G.Configurations),
                                        F.where(), c::list(Variables), "0"});
  F.Unit.HasConfigurations = true;
  return c::statements("{ if ($0) do $1 while (__transver_step_next()); }",
                       c::choice(c::error(Begin)), c::braces(Body));
}

Code emitKeyUse(Firing &F, const CExpr &Name) {
  const auto Found = F.G.Monitor->ComparedWith.find(&Name);
  const Code Notice =
      Found == F.G.Monitor->ComparedWith.end()
          ? c::call("__transver_step_uses_key")
          : c::quote("__transver_step_compares_key((unsigned long)($0))",
                     Found->second ? F.expression(*Found->second) : Code("0"));
  return c::quote("(*($0, &$1))", Notice, F.G.Locals.lookup(Name.Text));
}

Code emitChoice(Firing &F) {
  return F.G.Monitor ? c::choice(c::call("__transver_step_choose"))
                     : F.Unit.Prims.choice();
}

Code emitStop(Firing &F) {
  const Code Stop = F.Unit.Prims.stop();
  return F.G.Monitor
             ? c::ifThen(c::call("__transver_step_discard"), "continue", Stop)
             : Stop;
}

} // namespace transver
