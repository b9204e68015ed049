//===- Owners.cpp - Blocks that one variable holds ------------------------===//

#include "analysis/ownership/Owners.h"
#include "Compat.h"
#include "cfa/CFA.h"
#include "analysis/value/Memory.h"
#include "analysis/value/ClobberedOperands.h"
#include "analysis/ownership/OwnerAnalysis.h"
#include "analysis/value/IntervalTransfer.h"
#include "support/Children.h"
#include "support/ModelCode.h"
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
  Functions.back()->Uses = ownerUsesIn(F);
}

bool Program::collect(ASTContext &Context) {
  for (const Decl *D : Context.getTranslationUnitDecl()->decls()) {
    if (D->hasAttr<AliasAttr>() || D->hasAttr<IFuncAttr>())
      return false;
    const auto *F = dyn_cast<FunctionDecl>(D);
    const FunctionDecl *Body = nullptr;
    if (F && F->hasBody(Body)) {
      if (F->hasAttr<ConstructorAttr>() || F->hasAttr<DestructorAttr>())
        Shown.insert(Body);
      if (F->isMain())
        add(*Body);
    }
    const auto *V = dyn_cast<VarDecl>(D);
    if (!V || !V->getInit())
      continue;
    const OwnerUses Uses = ownerUsesIn(*V->getInit());
    Addressed.insert(Uses.Addressed.begin(), Uses.Addressed.end());
    Shown.insert(Uses.Shown.begin(), Uses.Shown.end());
    if (Uses.ShowsOthers || V->hasAttr<SectionAttr>())
      return false;
  }
  for (const FunctionDecl *F : Shown)
    add(*F);
  constexpr size_t Most = 2000;
  for (size_t I = 0; I < Functions.size(); ++I) {
    if (I == Most || isGuessed(*Functions[I]->F))
      return false;
    const OwnerUses &Uses = Functions[I]->Uses;
    if (Uses.ShowsOthers)
      return false;
    Addressed.insert(Uses.Addressed.begin(), Uses.Addressed.end());
    Released.insert(Uses.Released.begin(), Uses.Released.end());
    const std::vector<const FunctionDecl *> Named(Uses.Shown.begin(),
                                                  Uses.Shown.end()),
        Called(Uses.Calls.begin(), Uses.Calls.end());
    Shown.insert(Named.begin(), Named.end());
    for (const FunctionDecl *Each : Named)
      add(*Each);
    for (const FunctionDecl *Each : Called)
      add(*Each);
  }
  findSeen();
  for (const std::unique_ptr<Function> &Each : Functions)
    for (const VarDecl *V : Each->Uses.Freed)
      if (isa<ParmVarDecl>(V))
        Takes.insert(V);
  for (size_t Before = ~size_t(0); Before != Takes.size();) {
    Before = Takes.size();
    for (const std::unique_ptr<Function> &Each : Functions)
      for (const auto &[V, To] : Each->Uses.Passed)
        if (Takes.count(To) && isa<ParmVarDecl>(V))
          Takes.insert(V);
  }
  return true;
}

/// Finds the variables of file scope that functions name which the library may call, at
/// any time.
void Program::findSeen() {
  llvm::SetVector<const FunctionDecl *> Called = Shown;
  for (size_t I = 0; I < Called.size(); ++I)
    for (const std::unique_ptr<Function> &Each : Functions)
      if (Each->F == Called[I]) {
        const OwnerUses &Uses = Each->Uses;
        Seen.insert(Uses.Variables.begin(), Uses.Variables.end());
        Called.insert(Uses.Calls.begin(), Uses.Calls.end());
      }
  for (const std::unique_ptr<Function> &Each : Functions)
    IsMainCalled |= !isModelCode(*Each->F) &&
                    llvm::any_of(Each->Uses.Calls, [](const FunctionDecl *F) {
                      return F->isMain() || F->getName() == OwnMain;
                    });
}

bool OwnerAnalysis::isOwner(const VarDecl &V) const {
  if (All.Addressed.count(&V))
    return false;
  if (isa<ParmVarDecl>(V))
    return All.Takes.count(&V) && !All.Shown.count(Now.F);
  const Expr *Init = V.getAnyInitializer();
  const bool IsHere = llvm::any_of(V.redecls(), [](const VarDecl *Each) {
    return Each->isThisDeclarationADefinition() != VarDecl::DeclarationOnly;
  });
  return !V.hasGlobalStorage() ||
         (!Found.Dropped.count(&V) && IsHere && (!Init || isNull(Init)));
}

bool OwnerAnalysis::prepare() {
  if (!Now.C) {
    Now.C = CFA::build(*Now.F, Context);
    Now.Outdated = outdatedIn(*Now.F->getBody(), nullptr);
  }
  for (const VarDecl *V : Now.Uses.Variables)
    if (isOwner(*V)) {
      NumberOf[V] = Owners.size();
      Owners.push_back(V);
      if (!V->hasLocalStorage() || isa<ParmVarDecl>(V))
        Sources.push_back(V);
    }
  for (const Edge &E : Now.C->Edges) {
    const auto *Call =
        E.Op.K == Operation::Kind::Call ? cast<CallExpr>(E.Op.Node) : nullptr;
    if (!Call)
      continue;
    const BlockWord Word = blockWordOf(*Call);
    const FunctionDecl *Body = enteredBody(*Call);
    if ((Word != BlockWord::None && Word != BlockWord::Frees) ||
        (Body && Found.isFresh(*Body)))
      Sources.push_back(Call);
  }
  constexpr size_t Most = 1 << 22;
  return Sources.size() <= MaxSources &&
         Owners.size() * Now.C->Locations.size() <= Most;
}

} // namespace owners

Ownership ownershipIn(ASTContext &Unit, const KnownValues &Known,
                      bool MayFail) {
  using namespace owners;
  owners::Program All;
  if (Known.IsOpen || !All.collect(Unit))
    return {};
  owners::Findings Found;
  do {
    Found.IsNew = Found.IsWrong = false;
    Found.WentInto.clear();
    for (const auto &Each : All.Functions) {
      OwnerAnalysis Round(All, *Each, Found, Known, MayFail);
      if (!Round.prepare())
        return {};
      Round.follow();
      if (Found.IsUnknown)
        return {};
    }
  } while (Found.IsNew);

  Ownership Result;
  Result.FreesRight = !Found.IsWrong;
  // What became of what was lost? Only calls hand out blocks.
  std::vector<Source> Work = {nullptr};
  llvm::DenseSet<Source> Seen = {nullptr};
  Result.LosesNone = true;
  while (!Work.empty()) {
    const Source At = Work.back();
    Work.pop_back();
    for (const Source From : Found.WentInto[At])
      if (Seen.insert(From).second)
        Work.push_back(From);
  }
  for (const auto &Each : All.Functions)
    for (const Edge &E : Each->C->Edges)
      if (E.Op.K == Operation::Kind::Call && Seen.count(E.Op.Node))
        Result.LosesNone = false;
  return Result;
}

} // namespace transver
