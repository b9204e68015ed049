//===- OwnerUses.cpp - Syntactic facts for ownership ----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/ownership/OwnerUses.h"
#include "analysis/effects/Uses.h"
#include "analysis/value/IntervalTransfer.h"
#include "analysis/value/Memory.h"
#include "support/ModelCode.h"
#include "support/ast/Children.h"
#include "support/ast/Visitor.h"

using namespace clang;

namespace transver {

HeapEffect heapEffectOf(const CallExpr &Call) {
  const FunctionDecl *F = libraryCallee(Call);
  if (!F)
    return HeapEffect::None;
  switch (externalOf(*F)) {
  case External::Allocates:
    return HeapEffect::Allocates;
  case External::Frees:
    return HeapEffect::Frees;
  case External::Resizes:
    return HeapEffect::Resizes;
  // getline() reallocates the buffer passed to it. asprintf() does not count,
  // since it overwrites the pointer without freeing it.
  default:
    return isGetlineCall(&Call) ? HeapEffect::ResizesAt1 : HeapEffect::None;
  }
}

const FunctionDecl *enteredBody(const CallExpr &Call) {
  const FunctionDecl *F = Call.getDirectCallee(), *Body = nullptr;
  return F && F->hasBody(Body) && !isOpaque(*F) &&
                 heapEffectOf(Call) == HeapEffect::None
             ? Body
             : nullptr;
}

const Expr *stripPointerCasts(const Expr *E) {
  for (;;) {
    E = E->IgnoreParens();
    const auto *Cast = dyn_cast<CastExpr>(E);
    if (!Cast || !E->getType()->isPointerType() ||
        !Cast->getSubExpr()->getType()->isPointerType())
      return E;
    E = Cast->getSubExpr();
  }
}
const VarDecl *pointerVariable(const Expr *E) {
  return E->getType()->isPointerType() ? namedVariable(stripPointerCasts(E))
                                       : nullptr;
}

bool OwnerUses::isInScope(const VarDecl *V, const CallExpr *Call) const {
  const auto It = ScopeOf.find(V);
  if (It == ScopeOf.end()) // Parameters and globals are always in scope.
    return true;
  unsigned At = ScopeOf.lookup(Call);
  while (At && At != It->second)
    At = Outer[At];
  return At == It->second;
}

void OwnerUses::addAddressTaken(const FunctionDecl &F) {
  const FunctionDecl *Body = nullptr;
  if (F.hasBody(Body))
    AddressTakenFunctions.insert(Body);
  else // An indirect call of free() would go unnoticed.
    TakesExternalAddress = true;
}

namespace {

class OwnerUseCollector : public Visitor {
public:
  explicit OwnerUseCollector(OwnerUses &Into) : Into(Into) {
    Into.Outer.push_back(0);
  }

  bool TraverseCompoundStmt(CompoundStmt *S) override {
    return within([&] { return Visitor::TraverseCompoundStmt(S); });
  }
  bool TraverseForStmt(ForStmt *S) override {
    return within([&] { return Visitor::TraverseForStmt(S); });
  }
  bool VisitVarDecl(VarDecl *V) override {
    add(*V);
    if (V->hasLocalStorage())
      Into.ScopeOf[V->getCanonicalDecl()] = Scope;
    if (V->getInit() && V->getType()->isPointerType())
      consume(V->getInit());
    return true;
  }
  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    if (const auto *F = dyn_cast<FunctionDecl>(E->getDecl());
        F && !Callees.count(E))
      Into.addAddressTaken(*F);
    if (const auto *V = dyn_cast<VarDecl>(E->getDecl()))
      add(*V);
    return true;
  }
  bool VisitBinaryOperator(BinaryOperator *E) override {
    if (E->getOpcode() == BO_Assign && E->getType()->isPointerType() &&
        namedVariable(E->getLHS()))
      consume(E->getRHS());
    return true;
  }
  bool VisitUnaryOperator(UnaryOperator *E) override {
    if (E->getOpcode() == UO_AddrOf && !Borrowed.count(E))
      Into.Untrackable.insert(namedVariable(E->getSubExpr()));
    return true;
  }
  bool VisitReturnStmt(ReturnStmt *S) override {
    if (const Expr *Value = S->getRetValue();
        Value && Value->getType()->isPointerType()) {
      consume(Value);
      Into.Released.insert(pointerVariable(Value));
    }
    return true;
  }
  bool VisitCallExpr(CallExpr *Call) override {
    Into.ScopeOf[Call] = Scope;
    if (!Call->getDirectCallee())
      return true;
    Callees.insert(Call->getCallee()->IgnoreParenImpCasts());
    const HeapEffect Effect = heapEffectOf(*Call);
    if (Effect == HeapEffect::Frees || Effect == HeapEffect::Resizes)
      Into.Freed.insert(pointerVariable(Call->getArg(0)));
    if (Effect == HeapEffect::ResizesAt1) {
      Borrowed.insert(Call->getArg(0)->IgnoreParenCasts());
      Into.Freed.insert(addressedVariable(Call->getArg(0)));
    }
    if (const FunctionDecl *Body = enteredBody(*Call)) {
      Into.Calls.insert(Body);
      for (unsigned I = 0;
           I < std::min(Call->getNumArgs(), Body->getNumParams()); ++I)
        if (const VarDecl *V = pointerVariable(Call->getArg(I)))
          Into.Passed.emplace_back(V,
                                   Body->getParamDecl(I)->getCanonicalDecl());
      // A builtin such as __builtin_addressof(p) takes an lvalue and may expose
      // it.
    } else if (Call->getBuiltinCallee()) {
      for (const Expr *Argument : Call->arguments())
        if (Argument->isLValue())
          Into.Untrackable.insert(namedVariable(Argument));
    }
    return true;
  }

private:
  template <typename Walk> bool within(Walk Inside) {
    const unsigned Around = Scope;
    Scope = Into.Outer.size();
    Into.Outer.push_back(Around);
    const bool Continue = Inside();
    Scope = Around;
    return Continue;
  }
  void add(const VarDecl &V) {
    const QualType T = V.getType();
    if (T->isPointerType() && !T.isVolatileQualified())
      Into.Variables.insert(V.getCanonicalDecl());
  }
  void consume(const Expr *E) {
    E = stripPointerCasts(E);
    if (const auto *Call = dyn_cast<CallExpr>(E))
      Into.Consumed.insert(Call);
    if (const auto *Choice = dyn_cast<ConditionalOperator>(E)) {
      consume(Choice->getTrueExpr());
      consume(Choice->getFalseExpr());
    }
  }

  OwnerUses &Into;
  unsigned Scope = 0;
  llvm::DenseSet<const Expr *> Callees, Borrowed;
};

} // namespace

OwnerUses collectOwnerUses(const FunctionDecl &F) {
  OwnerUses Uses;
  for (const ParmVarDecl *P : F.parameters())
    if (P->getType()->isPointerType() && !P->getType().isVolatileQualified())
      Uses.Variables.insert(P->getCanonicalDecl());
  OwnerUseCollector Read(Uses);
  Read.TraverseStmt(F.getBody());
  // A variable whose declaration a jump can bypass has an unknown value.
  const VariableUses Jumps = usesIn(F);
  for (const VarDecl *V : Jumps.JumpedInto)
    Uses.Untrackable.insert(V->getCanonicalDecl());
  for (const auto &[Where, Set] : Jumps.Skipped)
    for (const VarDecl *V : Set)
      Uses.Untrackable.insert(V->getCanonicalDecl());
  Uses.Freed.erase(nullptr);
  Uses.Released.insert(Uses.Freed.begin(), Uses.Freed.end());
  return Uses;
}

OwnerUses collectOwnerUses(const Expr &Initializer) {
  OwnerUses Uses;
  OwnerUseCollector Read(Uses);
  Read.TraverseStmt(const_cast<Expr *>(&Initializer));
  return Uses;
}

} // namespace transver
