//===- EvalOrderHazards.cpp - Where it matters when an operand is read ----===//

#include "analysis/effects/EvalOrderHazards.h"
#include "Compat.h"
#include "cfa/EvaluationOrder.h"
#include "product/Access.h"
#include "support/Library.h"
#include "support/Visitor.h"
#include "llvm/ADT/DenseMap.h"
#include <deque>

using namespace clang;

namespace transver {

bool LateRead::isAssignment() const {
  const auto *B = dyn_cast<BinaryOperator>(E);
  return B && B->getOpcode() == BO_Assign;
}

namespace {

/// What evaluating something changes that others see.
struct LateEffect {
  llvm::DenseSet<const VarDecl *> Named;
  PointsTo::Objects Objects; ///< where pointers lead, as far as that is known
  bool ByPointer = false;    ///< all that has an address

  bool any() const { return ByPointer || !Named.empty() || !Objects.empty(); }
  /// Whether there was something new in Other.
  bool add(const LateEffect &Other) {
    const size_t Before = Named.size();
    const bool Did = ByPointer;
    Named.insert(Other.Named.begin(), Other.Named.end());
    ByPointer |= Other.ByPointer;
    const bool IsMore = Objects |= Other.Objects;
    return IsMore || Named.size() != Before || ByPointer != Did;
  }
};

/// What the functions of a unit change, and which variables pointers lead to.
class Writers : public Visitor {
public:
  Writers(TranslationUnitDecl *Unit, PointsTo *Pointers) : Pointers(Pointers) {
    Anything.ByPointer = true;
    TraverseDecl(Unit);
    for (bool IsNew = true; IsNew;) {
      IsNew = false;
      for (const auto &[Caller, Callee] : Calls) {
        const auto Known = Of.find(Callee);
        if (Known == Of.end())
          continue;
        const LateEffect Copy = Known->second; // the map may grow
        IsNew |= Of[Caller].add(Copy);
      }
    }
  }

  /// What a call of a function changes; null: nothing.
  const LateEffect *of(const CallExpr *Call) const {
    const FunctionDecl *F = Call->getDirectCallee();
    if (!F)
      return &Anything;
    const auto Known = Of.find(F->getCanonicalDecl());
    return Known == Of.end() ? nullptr : &Known->second;
  }
  bool isPointedTo(const VarDecl *V) const { return PointedTo.count(V); }

  bool TraverseFunctionDecl(FunctionDecl *F) override {
    const FunctionDecl *Outer = Current;
    Current = F->getCanonicalDecl();
    const bool GoesOn = Visitor::TraverseFunctionDecl(F);
    Current = Outer;
    return GoesOn;
  }
  bool VisitBinaryOperator(BinaryOperator *B) override {
    return !B->isAssignmentOp() || write(B->getLHS());
  }
  bool VisitUnaryOperator(UnaryOperator *U) override {
    if (U->getOpcode() == UO_AddrOf)
      pointTo(U->getSubExpr());
    return !U->isIncrementDecrementOp() || write(U->getSubExpr());
  }
  bool VisitImplicitCastExpr(ImplicitCastExpr *C) override {
    if (C->getCastKind() == CK_ArrayToPointerDecay)
      pointTo(C->getSubExpr());
    return true;
  }
  bool VisitAsmStmt(AsmStmt *) override { return write(nullptr); }
  bool VisitCallExpr(CallExpr *Call) override {
    const FunctionDecl *F = Call->getDirectCallee();
    if (!F)
      return write(nullptr);
    if (Current)
      Calls.emplace_back(Current, F->getCanonicalDecl());
    if (F->hasBody())
      return true;
    switch (externalOf(*F)) {
    case External::Pure:
    case External::Output:
    case External::Fresh:
    case External::Ends:
    case External::Allocates:
      break;
    default:
      // (Each call by itself writes elsewhere, but that is rarely more.)
      LateEffect &By = Of[F->getCanonicalDecl()];
      if (!Pointers)
        By.ByPointer |= Call->getNumArgs() != 0;
      else
        for (const Expr *Argument : Call->arguments())
          addReached(Pointers->targets(Argument), By.Objects);
    }
    return true;
  }

private:
  /// From, and all to which something there may point.
  void addReached(const PointsTo::Objects &From, PointsTo::Objects &Into) {
    std::vector<PointsTo::Object> Work;
    for (PointsTo::Object O : From)
      Work.push_back(O);
    while (!Work.empty()) {
      const PointsTo::Object At = Work.back();
      Work.pop_back();
      if (Into.test_and_set(At))
        for (PointsTo::Object Held : Pointers->held(At))
          Work.push_back(Held);
    }
  }
  void pointTo(const Expr *E) {
    if (const VarDecl *V = variableOf(E))
      PointedTo.insert(V->getCanonicalDecl());
  }
  /// E is written; null: anything.
  bool write(const Expr *E) {
    const VarDecl *V = E ? variableOf(E) : nullptr;
    if (!Current || (V && V->hasLocalStorage()))
      return true;
    if (!V && E && Pointers)
      Of[Current].Objects |= Pointers->places(E);
    else if (!V)
      Of[Current].ByPointer = true;
    else if (!V->getIdentifier() ||
             !compat::startsWith(V->getName(), "__transver_"))
      Of[Current].Named.insert(V->getCanonicalDecl());
    return true;
  }

  PointsTo *Pointers;
  LateEffect Anything;
  const FunctionDecl *Current = nullptr;
  llvm::DenseMap<const FunctionDecl *, LateEffect> Of;
  llvm::DenseSet<const VarDecl *> PointedTo;
  std::vector<std::pair<const FunctionDecl *, const FunctionDecl *>> Calls;
};

class LateReadFinder : public Visitor {
public:
  LateReadFinder(const ASTContext &Context, const Writers &Known,
                 PointsTo *Pointers)
      : Context(Context), Known(Known), Pointers(Pointers) {}
  std::vector<LateRead> Found;

  bool TraverseFunctionDecl(FunctionDecl *F) override {
    const bool Outer = IsInFunction;
    IsInFunction = true;
    const bool GoesOn = Visitor::TraverseFunctionDecl(F);
    IsInFunction = Outer;
    return GoesOn;
  }
  bool VisitBinaryOperator(BinaryOperator *B) override {
    if (B->getOpcode() == BO_Assign && takesRightFirst(*B)) {
      const LateEffect *Left = effectOf(B->getLHS());
      if (Left &&
          (B->getRHS()->HasSideEffects(Context) || isLate(B->getRHS(), *Left)))
        add(B);
    } else if (!B->isAssignmentOp() && !B->isLogicalOp() &&
               B->getOpcode() != BO_Comma) {
      inOrder({B->getLHS(), B->getRHS()});
    }
    return true;
  }
  bool VisitArraySubscriptExpr(ArraySubscriptExpr *E) override {
    inOrder({E->getLHS(), E->getRHS()});
    return true;
  }
  bool VisitCallExpr(CallExpr *Call) override {
    // Some of the compiler's own have to see what they are given.
    const FunctionDecl *F = Call->getDirectCallee();
    if (!F || !F->getIdentifier() ||
        !compat::startsWith(F->getName(), "__builtin_"))
      inOrder(llvm::SmallVector<const Expr *, 8>(Call->arg_begin(),
                                                 Call->arg_end()));
    return true;
  }
  bool VisitStmt(Stmt *S) override {
    const auto *List = dyn_cast<InitListExpr>(S);
    if (List)
      inOrder(llvm::SmallVector<const Expr *, 8>(List->inits().begin(),
                                                 List->inits().end()));
    return true;
  }

private:
  void add(const Expr *E) {
    if (Seen.insert(E).second) // lists are visited in both forms
      Found.push_back({E});
  }

  /// What the calls in S change; null: nothing.
  const LateEffect *effectOf(const Stmt *S) {
    if (!S || !IsInFunction || isa<UnaryExprOrTypeTraitExpr>(S) ||
        S->child_begin() == S->child_end())
      return nullptr;
    const auto Old = EffectAt.find(S);
    if (Old != EffectAt.end())
      return Old->second ? &Effects[Old->second - 1] : nullptr;
    LateEffect All;
    if (const auto *Call = dyn_cast<CallExpr>(S))
      if (const LateEffect *Of = Known.of(Call))
        All = *Of;
    for (const Stmt *Child : S->children())
      if (const LateEffect *Of = effectOf(Child))
        All.add(*Of);
    if (All.any())
      Effects.push_back(std::move(All));
    else
      return EffectAt[S] = 0, nullptr;
    EffectAt[S] = Effects.size();
    return &Effects.back();
  }

  /// Whether By changes V, or a part of it.
  bool changes(const LateEffect &By, const VarDecl *V) const {
    V = V->getCanonicalDecl();
    if (V->getType()->isArrayType() || V->getType().isConstQualified())
      return false; // of an array: its address
    return V->getType().isVolatileQualified() || By.Named.count(V) ||
           (By.ByPointer && Known.isPointedTo(V)) ||
           (Pointers && !By.Objects.empty() &&
            By.Objects.test(Pointers->objectOf(V)));
  }
  /// Whether By changes what the lvalue E is, to which a pointer leads.
  bool changesMemory(const LateEffect &By, const Expr *E) const {
    if (By.ByPointer || !Pointers)
      return By.ByPointer || llvm::any_of(By.Named, [&](const VarDecl *V) {
               return Known.isPointedTo(V);
             });
    const PointsTo::Objects &Read = Pointers->places(E);
    return Read.intersects(By.Objects) ||
           llvm::any_of(By.Named, [&](const VarDecl *V) {
             return Read.test(Pointers->objectOf(V));
           });
  }

  /// Whether By changes what E reads. (What is an operation itself, these
  /// verifiers take where it stands.)
  bool isLate(const Expr *E, const LateEffect &By) const {
    E = E->IgnoreParenCasts();
    if (const auto *R = dyn_cast<DeclRefExpr>(E)) {
      const auto *V = dyn_cast<VarDecl>(R->getDecl());
      return V && changes(By, V);
    }
    if (const auto *U = dyn_cast<UnaryOperator>(E)) {
      if (U->getOpcode() ==
          UO_AddrOf) // of what a pointer leads to: the pointer
        return !variableOf(U->getSubExpr()) && isLate(U->getSubExpr(), By);
      return !U->isIncrementDecrementOp() &&
             ((U->getOpcode() == UO_Deref && changesMemory(By, U)) ||
              isLate(U->getSubExpr(), By));
    }
    if (const auto *B = dyn_cast<BinaryOperator>(E))
      return !B->isAssignmentOp() &&
             ((B->getOpcode() != BO_Comma && isLate(B->getLHS(), By)) ||
              isLate(B->getRHS(), By));
    if (const auto *C = dyn_cast<ConditionalOperator>(E))
      return isLate(C->getCond(), By) || isLate(C->getTrueExpr(), By) ||
             isLate(C->getFalseExpr(), By);
    if (const auto *M = dyn_cast<MemberExpr>(E))
      return (M->isArrow() && !M->getType()->isArrayType() &&
              changesMemory(By, M)) ||
             isLate(M->getBase(), By);
    if (const auto *S = dyn_cast<ArraySubscriptExpr>(E)) {
      const VarDecl *V = variableOf(S);
      return (V ? By.Named.count(V->getCanonicalDecl()) ||
                      (By.ByPointer &&
                       Known.isPointedTo(V->getCanonicalDecl())) ||
                      (Pointers && By.Objects.test(Pointers->objectOf(V)))
                : changesMemory(By, S)) ||
             isLate(S->getBase(), By) || isLate(S->getIdx(), By);
    }
    return false;
  }

  void inOrder(llvm::ArrayRef<const Expr *> Operands) {
    LateEffect Behind;
    for (size_t I = Operands.size(); I-- > 0;) {
      if (!Operands[I])
        continue;
      if (Behind.any() && isLate(Operands[I], Behind))
        add(Operands[I]);
      if (const LateEffect *Of = I ? effectOf(Operands[I]) : nullptr)
        Behind.add(*Of);
    }
  }

  const ASTContext &Context;
  const Writers &Known;
  PointsTo *Pointers;
  bool IsInFunction = false;
  llvm::DenseMap<const Stmt *, unsigned> EffectAt; ///< 1 + its place; 0: none
  std::deque<LateEffect> Effects;
  llvm::DenseSet<const Expr *> Seen;
};

} // namespace

std::vector<LateRead> findLateReads(ASTContext &Context, PointsTo *Pointers) {
  TranslationUnitDecl *Unit = Context.getTranslationUnitDecl();
  const Writers Known(Unit, Pointers);
  LateReadFinder All(Context, Known, Pointers);
  All.TraverseDecl(Unit);
  return std::move(All.Found);
}

} // namespace transver
