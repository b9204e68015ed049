//===- CallTargets.cpp - The possible callees of each call ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "product/CallTargets.h"
#include "product/Match.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/ast/Visitor.h"
#include "clang/AST/Attr.h"
#include "llvm/ADT/SetVector.h"

using namespace clang;

namespace transver {
namespace {

/// Collects the call sites, the address-taken functions, and the constructs
/// that make the order of calls unknown.
class Collector : public Visitor {
public:
  Collector(const UnitCFAs &Unit, UnitListener *Listener)
      : SitesOf(Unit.Functions.size()), Unit(Unit), Listener(Listener) {}

  std::vector<CallTargets::Sites> SitesOf;
  llvm::SetVector<const FunctionDecl *> AddressTaken;
  llvm::DenseSet<const Stmt *> TailCalls;
  bool HasUnknownCallOrder = false, StartsAsyncCode = false;

  bool TraverseFunctionDecl(FunctionDecl *F) override {
    if (!F->doesThisDeclarationHaveABody())
      return Visitor::TraverseFunctionDecl(F);
    const unsigned I = Unit.indexOf(*F);
    Current = &SitesOf[I];
    if (Listener)
      Listener->enter(I);
    const bool Continues = Visitor::TraverseFunctionDecl(F);
    if (Listener)
      Listener->leave();
    Current = &FileScope;
    return Continues;
  }

  bool VisitAsmStmt(AsmStmt *S) override {
    Current->Assembly.push_back(S);
    return true;
  }
  bool VisitStmt(Stmt *S) override {
    if (Listener)
      Listener->visit(*S);
    return true;
  }

  bool VisitAttributedStmt(AttributedStmt *S) override {
    for (const Attr *A : S->getAttrs())
      if (A->getKind() == attr::MustTail)
        TailCalls.insert(S->getSubStmt());
    return true;
  }

  bool VisitCallExpr(CallExpr *Call) override {
    Current->Calls.push_back(Call);
    if (const auto *Ref =
            dyn_cast<DeclRefExpr>(Call->getCallee()->IgnoreParenImpCasts());
        Ref && isa<FunctionDecl>(Ref->getDecl())) {
      Callees.push_back(Ref);
      // SIG_DFL and SIG_IGN are integer constants; they install no handler.
      if (Call->getNumArgs() == 2 &&
          isa<IntegerLiteral>(Call->getArg(1)->IgnoreParenCasts()))
        Harmless = Ref;
    }
    return true;
  }

  // Calls without a call expression: cleanup functions, constructors, aliases.
  bool VisitVarDecl(VarDecl *V) override {
    if (const auto *Cleanup = V->getAttr<CleanupAttr>()) {
      Current->Cleanups.push_back(Cleanup->getFunctionDecl());
      AddressTaken.insert(Cleanup->getFunctionDecl()->getCanonicalDecl());
      HasUnknownCallOrder = true;
    }
    return true;
  }
  bool VisitFunctionDecl(FunctionDecl *F) override {
    HasUnknownCallOrder |= F->hasAttr<ConstructorAttr>() ||
                           F->hasAttr<AliasAttr>() || F->hasAttr<IFuncAttr>() ||
                           F->hasAttr<WeakRefAttr>();
    return true;
  }

  bool VisitDeclRefExpr(DeclRefExpr *Ref) override {
    const auto *F = dyn_cast<FunctionDecl>(Ref->getDecl());
    if (!F)
      return true;
    // After a function like setjmp(), control may return here from anywhere.
    // After one that starts a thread or installs a handler, other code may run
    // concurrently.
    if (Ref != Harmless && Seen.insert(F).second) {
      StartsAsyncCode |= has(*F, Trait::StartsAsyncCode);
      HasUnknownCallOrder |= StartsAsyncCode || has(*F, Trait::ReturnsTwice);
    }
    if (!Callees.empty() && Callees.back() == Ref)
      Callees.pop_back();
    else
      AddressTaken.insert(F->getCanonicalDecl());
    return true;
  }

private:
  const UnitCFAs &Unit;
  UnitListener *Listener;
  /// Collects the calls at file scope, which are never evaluated and are
  /// ignored.
  CallTargets::Sites FileScope;
  CallTargets::Sites *Current = &FileScope;
  llvm::DenseSet<const FunctionDecl *> Seen;
  /// The references that name the callee of a direct call and that the
  /// traversal has yet to visit. Any other reference to a function takes its
  /// address.
  llvm::SmallVector<const DeclRefExpr *, 4> Callees;
  /// The callee of a call that installs no handler, such as `signal(SIGINT,
  /// SIG_IGN)`.
  const DeclRefExpr *Harmless = nullptr;
};

} // namespace

void CallTargets::traverse(const UnitCFAs &Unit, UnitListener &Listener) {
  Collector(Unit, &Listener)
      .TraverseDecl(Unit.Context.getTranslationUnitDecl());
}

bool CallTargets::startsThreadsOrHandlers(const UnitCFAs &Unit) {
  struct First : Collector {
    using Collector::Collector;
    bool VisitDeclRefExpr(DeclRefExpr *Ref) override {
      return Collector::VisitDeclRefExpr(Ref) && !StartsAsyncCode;
    }
  } Find(Unit, nullptr);
  Find.TraverseDecl(Unit.Context.getTranslationUnitDecl());
  return Find.StartsAsyncCode;
}

CallTargets::CallTargets(const UnitCFAs &Unit, UnitListener *Listener)
    : Unit(Unit), HasMain(Unit.isWholeProgram()) {
  Collector C(Unit, Listener);
  C.TraverseDecl(Unit.Context.getTranslationUnitDecl());
  SitesOf = std::move(C.SitesOf);
  AddressTaken = std::move(C.AddressTaken);
  TailCalls = std::move(C.TailCalls);
  for (const FunctionDecl *F : AddressTaken) {
    bool IsNew = F->getIdentifier() && TakenNames.insert(F->getName()).second;
    if (F->hasBody())
      continue;
    TakenExternals.push_back(F);
    if (IsNew && isUnknown(*F))
      TakenUnknown.push_back(F->getName());
  }
  HasUnknownCallOrder = C.HasUnknownCallOrder || Unit.IsPart;
  StartsAsyncCode = C.StartsAsyncCode;
  for (unsigned I = 0; I < Unit.Functions.size(); ++I)
    if (AddressTaken.count(Unit.Functions[I].Decl->getCanonicalDecl()))
      Taken.push_back(I);
  CalledBack = Taken;
  for (unsigned I = 0; I < Unit.Functions.size(); ++I) {
    const FunctionDecl *F = Unit.Functions[I].Decl;
    IndexOf[F->getCanonicalDecl()] = I;
    Alone.push_back(I);
    if (!HasMain && F->isExternallyVisible() &&
        !AddressTaken.count(F->getCanonicalDecl()))
      CalledBack.push_back(I);
  }
}

llvm::ArrayRef<unsigned> CallTargets::targets(const CallExpr *Call,
                                              bool &Unknown) const {
  Unknown = false;
  if (const FunctionDecl *F = Call->getDirectCallee()) {
    auto Found = IndexOf.find(F->getCanonicalDecl());
    if (Found != IndexOf.end())
      return llvm::ArrayRef<unsigned>(Alone).slice(Found->second, 1);
    Unknown = true;
    return mayCallBack(*F) ? llvm::ArrayRef<unsigned>(CalledBack)
                           : llvm::ArrayRef<unsigned>();
  }
  Unknown = true;
  unsigned Count = Call->getNumArgs();
  auto [Found, New] = TakenFor.try_emplace(Count);
  if (New)
    llvm::copy_if(Taken, std::back_inserter(Found->second), [&](unsigned I) {
      return acceptsArguments(*Unit.Functions[I].Decl, Count);
    });
  return Found->second;
}

bool CallTargets::mayCallBack(const FunctionDecl &F) {
  return !F.getBuiltinID() &&
         !compat::startsWith(F.getIdentifier() ? F.getName() : "",
                             "__VERIFIER_");
}

bool CallTargets::isEnteredFromOutside(unsigned I) const {
  const FunctionDecl *F = Unit.Functions[I].Decl;
  return F->hasAttr<ConstructorAttr>() || F->hasAttr<DestructorAttr>() ||
         AddressTaken.count(F->getCanonicalDecl()) ||
         (!HasMain && F->isExternallyVisible());
}

} // namespace transver
