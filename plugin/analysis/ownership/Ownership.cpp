//===- Ownership.cpp - Ownership of heap allocations ----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/ownership/Ownership.h"
#include "analysis/ownership/OwnerAnalysis.h"
#include "analysis/value/ClobberedOperands.h"
#include "analysis/value/IntervalTransfer.h"
#include "analysis/value/Memory.h"
#include "cfa/CFA.h"
#include "support/Compat.h"
#include "support/ModelCode.h"
#include "support/ast/Attributes.h"
#include "support/ast/Children.h"
#include "clang/AST/Attr.h"
#include "llvm/ADT/STLExtras.h"
#include <optional>

using namespace clang;

namespace transver {
namespace owners {

void Program::add(const FunctionDecl &F) {
  if (!Names.insert(F.getCanonicalDecl()).second)
    return;
  Functions.push_back(std::make_unique<Function>());
  Functions.back()->F = &F;
  Functions.back()->Uses = collectOwnerUses(F);
}

bool Program::collect(ASTContext &Context) {
  for (const Decl *D : Context.getTranslationUnitDecl()->decls()) {
    if (isAlias(*D))
      return false;
    const auto *F = dyn_cast<FunctionDecl>(D);
    const FunctionDecl *Body = nullptr;
    if (F && F->hasBody(Body)) {
      if (F->hasAttr<ConstructorAttr>() || F->hasAttr<DestructorAttr>())
        AddressTakenFunctions.insert(Body);
      if (F->isMain())
        add(*Body);
    }
    const auto *V = dyn_cast<VarDecl>(D);
    if (!V || !V->getInit())
      continue;
    const OwnerUses Uses = collectOwnerUses(*V->getInit());
    Untrackable.insert(Uses.Untrackable.begin(), Uses.Untrackable.end());
    AddressTakenFunctions.insert(Uses.AddressTakenFunctions.begin(),
                                 Uses.AddressTakenFunctions.end());
    if (Uses.TakesExternalAddress || V->hasAttr<SectionAttr>())
      return false;
  }
  for (const FunctionDecl *F : AddressTakenFunctions)
    add(*F);
  constexpr size_t Limit = 2000;
  for (size_t I = 0; I < Functions.size(); ++I) {
    if (I == Limit || isGeneratedStub(*Functions[I]->F))
      return false;
    const OwnerUses &Uses = Functions[I]->Uses;
    if (Uses.TakesExternalAddress)
      return false;
    Untrackable.insert(Uses.Untrackable.begin(), Uses.Untrackable.end());
    Released.insert(Uses.Released.begin(), Uses.Released.end());
    const std::vector<const FunctionDecl *> Named(
        Uses.AddressTakenFunctions.begin(), Uses.AddressTakenFunctions.end()),
        Called(Uses.Calls.begin(), Uses.Calls.end());
    AddressTakenFunctions.insert(Named.begin(), Named.end());
    for (const FunctionDecl *Each : Named)
      add(*Each);
    for (const FunctionDecl *Each : Called)
      add(*Each);
  }
  findCallbackVariables();
  for (const std::unique_ptr<Function> &Each : Functions)
    for (const VarDecl *V : Each->Uses.Freed)
      if (isa<ParmVarDecl>(V))
        ConsumingParams.insert(V);
  for (size_t Before = ~size_t(0); Before != ConsumingParams.size();) {
    Before = ConsumingParams.size();
    for (const std::unique_ptr<Function> &Each : Functions)
      for (const auto &[V, To] : Each->Uses.Passed)
        if (ConsumingParams.count(To) && isa<ParmVarDecl>(V))
          ConsumingParams.insert(V);
  }
  return true;
}

/// Finds the variables used by functions that the library may call at any time,
/// and whether the program calls its own `main`.
void Program::findCallbackVariables() {
  llvm::SetVector<const FunctionDecl *> Called = AddressTakenFunctions;
  for (size_t I = 0; I < Called.size(); ++I)
    for (const std::unique_ptr<Function> &Each : Functions)
      if (Each->F == Called[I]) {
        const OwnerUses &Uses = Each->Uses;
        CallbackVariables.insert(Uses.Variables.begin(), Uses.Variables.end());
        Called.insert(Uses.Calls.begin(), Uses.Calls.end());
      }
  for (const std::unique_ptr<Function> &Each : Functions)
    IsMainCalled |= !isModelCode(*Each->F) &&
                    llvm::any_of(Each->Uses.Calls, [](const FunctionDecl *F) {
                      return F->isMain() || F->getName() == RenamedMain;
                    });
}

bool OwnerAnalysis::isOwner(const VarDecl &V) const {
  if (All.Untrackable.count(&V))
    return false;
  if (isa<ParmVarDecl>(V))
    return All.ConsumingParams.count(&V) &&
           !All.AddressTakenFunctions.count(Current.F);
  const Expr *Init = V.getAnyInitializer();
  const bool IsDefined = llvm::any_of(V.redecls(), [](const VarDecl *Each) {
    return Each->isThisDeclarationADefinition() != VarDecl::DeclarationOnly;
  });
  return !V.hasGlobalStorage() ||
         (!Found.Refuted.count(&V) && IsDefined && (!Init || isNull(Init)));
}

bool OwnerAnalysis::prepare() {
  if (!Current.C) {
    Current.C = CFA::build(*Current.F, Context);
    Current.Clobbered = findClobberedOperands(*Current.F->getBody(), nullptr);
  }
  for (const VarDecl *V : Current.Uses.Variables)
    if (isOwner(*V)) {
      Slots[V] = Owners.size();
      Owners.push_back(V);
      if (!V->hasLocalStorage() || isa<ParmVarDecl>(V))
        Sources.push_back(V);
    }
  for (const Edge &E : Current.C->Edges) {
    const auto *Call =
        E.Op.K == Operation::Kind::Call ? cast<CallExpr>(E.Op.Node) : nullptr;
    if (!Call)
      continue;
    const HeapEffect Effect = heapEffectOf(*Call);
    const FunctionDecl *Body = enteredBody(*Call);
    if ((Effect != HeapEffect::None && Effect != HeapEffect::Frees) ||
        (Body && Found.isFresh(*Body)))
      Sources.push_back(Call);
  }
  constexpr size_t Limit = 1 << 22;
  return Sources.size() <= MaxSources &&
         Owners.size() * Current.C->Locations.size() <= Limit;
}

} // namespace owners

Ownership analyzeOwnership(ASTContext &Unit, const KnownValues &Known,
                           bool MayFail, raw_ostream *Dump) {
  using namespace owners;
  owners::Program All;
  if (Known.HasAsyncCode || !All.collect(Unit))
    return {};
  owners::Findings Found;
  std::string LastStates;
  do {
    LastStates.clear();
    llvm::raw_string_ostream OS(LastStates);
    Found.HasChanged = Found.MayFreeInvalid = false;
    Found.FlowsInto.clear();
    for (const auto &Each : All.Functions) {
      OwnerAnalysis Analysis(All, *Each, Found, Known, MayFail);
      if (!Analysis.prepare())
        return {};
      Analysis.run(Dump ? &OS : nullptr);
      if (Found.IsUnknown)
        return {};
    }
  } while (Found.HasChanged);
  if (Dump)
    *Dump << LastStates;

  Ownership Result;
  Result.HasNoInvalidFree = !Found.MayFreeInvalid;
  // Find all sources of allocations that transitively flow into a leak. Memory
  // leaks only if one of them is a call; the other sources (variables and
  // functions) merely pass allocations on.
  std::vector<Source> Work = {nullptr};
  llvm::DenseSet<Source> Seen = {nullptr};
  Result.HasNoLeak = true;
  while (!Work.empty()) {
    const Source At = Work.back();
    Work.pop_back();
    for (const Source From : Found.FlowsInto[At])
      if (Seen.insert(From).second)
        Work.push_back(From);
  }
  for (const auto &Each : All.Functions)
    for (const Edge &E : Each->C->Edges)
      if (E.Op.K == Operation::Kind::Call && Seen.count(E.Op.Node))
        Result.HasNoLeak = false;
  return Result;
}

} // namespace transver
