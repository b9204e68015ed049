//===- Monitor.cpp - Calls of the monitors' runtime library ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/write/Monitor.h"
#include "weave/ghost/Blocks.h"
#include "weave/unit/SiteText.h"
#include "weave/write/LValuePath.h"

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

/// Returns true if \p Path lies within a variable whenever INBOUNDS holds.
static bool isBoundedByType(const LValuePath &Path) {
  const auto *Ref = dyn_cast<DeclRefExpr>(Path.From);
  const auto *V = Ref ? dyn_cast<VarDecl>(Ref->getDecl()) : nullptr;
  return !Path.IsPointer && V && V->hasDefinition() && !V->isWeak() &&
         llvm::all_of(Path.Indices, [](const LValuePath::Index &I) {
           return bool(I.Length);
         });
}

Code emitMonitoredAccess(Firing &F, const Action &Assertion,
                         ArrayRef<const CExpr *> Conjuncts) {
  if (!F.Unit.isMonitor() || F.Unit.Opts.Explain || F.G.Monitor ||
      Conjuncts.size() != 3 || !isBlock(*Conjuncts[0], "BASE") ||
      !isBlock(*Conjuncts[2], "WITHIN"))
    return {};
  const unsigned Capture = Conjuncts[0]->Operands[1]->Number;
  const auto Is = [&](const CExpr &E, StringRef Keyword) {
    return isBlock(E, Keyword) && E.Operands[1]->Number == Capture;
  };
  const auto &Within = Conjuncts[2]->Operands;
  const Expr *Object = F.bound(Capture).E;
  if (!Object || !Is(*Conjuncts[1], "INBOUNDS") || !Is(*Within[2], "BASE") ||
      !Is(*Within[3], "ADDRESS") || !Is(*Within[4], "SIZE"))
    return {};
  const Code Function =
      F.Unit.BlockSets->function(F.S.Automaton, Within[1]->Text, "WITHIN");
  const LValuePath Path(Object, F.Context);
  const Code InBounds = F.expression(*Conjuncts[1]);
  if (isBoundedByType(Path))
    return c::check(InBounds, emitMonitorViolation(F, &Assertion));
  const bool IsMember =
      Path.isDirect() && F.Program.isValueAvailable(Path.base());
  const Code Pointer =
      IsMember ? F.pass(c::cast(F.Unit.AddressType,
                                F.Program.partText(Path.base(), F.Text)),
                        F.Context.getUIntPtrType())
               : F.expression(*Within[2]);
  const Code Call = c::error(
      c::call(Function.str() + (IsMember ? "_member" : "_element"),
              {Pointer, c::quote("$0 - $1", F.expression(*Within[3]), Pointer),
               F.expression(*Within[4]), F.where(),
               c::literal(monitorMessage(F.A, *F.Alt->T, &Assertion))}));
  return InBounds.str() == "1"
             ? Call
             : c::ifThen(InBounds, Call, emitMonitorViolation(F, &Assertion));
}

Code emitForEachConfiguration(Firing &F, const Code &Body) {
  const MonitorPlan &Plan = *F.G.Monitor;
  Codes Variables;
  // The roles are those of utils/runtime/monitor/configurations.h.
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
