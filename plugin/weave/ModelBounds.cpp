//===- ModelBounds.cpp - Behavior at the limits of library models ---------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/ModelBounds.h"
#include "shared/ModelLimits.h"
#include "support/Compat.h"
#include "support/ModelCode.h"
#include "support/ast/Children.h"
#include "llvm/ADT/MapVector.h"

using namespace clang;

namespace transver {

/// For each function that a library model calls on exceeding a bound, records
/// whether a call of it may be reachable.
static llvm::MapVector<StringRef, bool> collectBounds(const UnitWeave &Unit) {
  llvm::MapVector<StringRef, bool> Bounds;
  for (const FunctionDecl *F : definedFunctions(Unit.Context)) {
    if (!isModelCode(*F))
      continue;
    forEachIn(F->getBody(), [&](const Stmt *S) {
      const FunctionDecl *Callee = directCalleeOf(S);
      if (Callee && Callee->getIdentifier() &&
          compat::startsWith(Callee->getName(), ModelLimitPrefix))
        Bounds[Callee->getName()] |=
            !Unit.Known || !Unit.Known->Unreachable.count(S);
    });
  }
  return Bounds;
}

void defineBounds(UnitWeave &Unit, std::vector<std::string> &Epilogue) {
  const BoundsKind Kind = Unit.Opts.Bounds;
  std::string Reason;
  for (const auto &[Name, IsLive] : collectBounds(Unit)) {
    const bool HasPointer = Name == HavocObjectLimit;
    if (HasPointer && Unit.Opts.Prof == Profile::CBMC) {
      Epilogue.push_back(
          c::statements("extern void __CPROVER_havoc_object(void *); "
                        "void $0(void *p) { __CPROVER_havoc_object(p); }",
                        Name)
              .str());
      continue;
    }
    if (IsLive && Reason.empty() &&
        (Kind != BoundsKind::Open || !isUnwindingLimit(Name)))
      Reason = describeModelLimit(Name);
    if (Kind == BoundsKind::Open)
      continue;
    const Code Body = c::sequence(
        {HasPointer ? "(void)p" : "",
         Kind == BoundsKind::Error ? c::error(c::call(ReachError)) : Code()});
    Unit.Prims.markUsed(Body.uses());
    Epilogue.push_back(c::statements("void $0($1) $2", Name,
                                     HasPointer ? "void *p" : "void",
                                     c::braces(Body))
                           .str());
  }
  if (Reason.empty())
    return;
  Unit.Report.setModelLimit(Reason);
  for (unsigned I = 0; I < Unit.Automata.size(); ++I)
    if (Kind == BoundsKind::Pass)
      Unit.Report.addCaveat(I, Reason);
    else if (Kind == BoundsKind::Error)
      Unit.Report.addAlarmCaveat(
          I, "the execution stays within the model limits: " + Reason);
  if (Kind == BoundsKind::Pass && !Unit.Opts.IsQuiet)
    diagnose(Unit.Context.getDiagnostics(), DiagnosticsEngine::Remark, {},
             "violations may be missed: %0 (use 'bounds=error' to report "
             "executions that exceed the limit)")
        << Reason;
}

} // namespace transver
