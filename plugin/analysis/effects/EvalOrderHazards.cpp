//===- EvalOrderHazards.cpp - Order-dependent operands --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/effects/EvalOrderHazards.h"
#include "analysis/effects/CallGraph.h"
#include "cfa/EvaluationOrder.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/ast/Attributes.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "support/ast/Visitor.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/Support/SaveAndRestore.h"
#include <memory>

using namespace clang;

namespace transver {

namespace {

/// The objects that evaluating an expression may write, excluding the local
/// variables that its callees assign by name.
struct WriteSet {
  /// Variables with static storage that are written by name.
  llvm::DenseSet<const VarDecl *> Named;
  /// Objects that are written through pointers, if points-to sets are known.
  PointsTo::Objects Objects;
  bool ByPointer = false; ///< Any address-taken object may be written.
  bool AnyGlobal = false; ///< Any variable with static storage may be written.

  bool any() const {
    return ByPointer || AnyGlobal || !Named.empty() || !Objects.empty();
  }

  void join(const WriteSet &Other) {
    Named.insert(Other.Named.begin(), Other.Named.end());
    Objects |= Other.Objects;
    ByPointer |= Other.ByPointer;
    AnyGlobal |= Other.AnyGlobal;
  }
};

/// Computes the objects that each call may write, including through its
/// transitive callees.
class CallWrites {
public:
  CallWrites(UnitCFAs &Unit, PointsTo *Pointers)
      : Graph(CallGraph::get(Unit)), Pointers(Pointers) {
    const CallTargets &Targets = Unit.calls();
    for (unsigned I = 0; I < Graph.numFunctions(); ++I)
      for (const CallExpr *Call : Targets.sitesIn(I).Calls)
        recordExternalCall(*Call);

    std::vector<WriteSet> Own(Graph.numFunctions());
    for (unsigned I = 0; I < Graph.numFunctions(); ++I)
      forEachVisited(Unit.Functions[I].Decl->getBody(), [&](const Stmt *S) {
        if (const Expr *Target = targetOf(S))
          write(Target, Own[I]);
        addExternalEffect(*S, Own[I]);
      });
    ByComponent = Graph.summarize(Own);
  }

  /// Adds to \p Into the objects that may be written by the calls that \p S
  /// itself makes. Calls in the children of \p S are ignored.
  void addEffect(const Stmt &S, WriteSet &Into) const {
    addExternalEffect(S, Into);
    if (const auto *Call = dyn_cast<CallExpr>(&S))
      Into.join(ByComponent[Graph.componentOf(Graph.nodeOf(*Call))]);
    // Declarations with cleanup functions, and assembly, can occur in a
    // statement expression.
    if (const auto *Decls = dyn_cast<DeclStmt>(&S))
      for (const Decl *D : Decls->decls())
        if (const FunctionDecl *Cleanup = cleanupOf(*D))
          Into.join(ByComponent[Graph.componentOf(Graph.nodeOf(*Cleanup))]);
  }

private:
  /// Records the writes through the arguments of a function without a body.
  /// All calls of the function share one effect, because it may retain
  /// pointers.
  void recordExternalCall(const CallExpr &Call) {
    const FunctionDecl *F = Call.getDirectCallee();
    if (!F || F->hasBody())
      return;
    switch (externalOf(*F)) {
    case External::Pure:
    case External::Output:
    case External::Fresh:
    case External::NoReturn:
    case External::Allocates:
      break;
    default:
      WriteSet &By = Externals[F->getCanonicalDecl()];
      if (!Pointers)
        By.ByPointer |= Call.getNumArgs() != 0;
      else
        for (const Expr *Argument : Call.arguments())
          for (PointsTo::Object O : Pointers->targets(Argument))
            Pointers->addReachable(O, By.Objects);
    }
  }

  /// Adds the writes of \p S if it is atomic, assembly, or a call that may run
  /// code outside the unit.
  void addExternalEffect(const Stmt &S, WriteSet &Into) const {
    Into.ByPointer |= isa<AtomicExpr, AsmStmt>(S);
    Into.AnyGlobal |= isa<AsmStmt>(S);
    const auto *Call = dyn_cast<CallExpr>(&S);
    if (!Call)
      return;
    const FunctionDecl *F = Call->getDirectCallee();
    if (!F)
      Into.ByPointer = true;
    else if (const auto Found = Externals.find(F->getCanonicalDecl());
             Found != Externals.end())
      Into.join(Found->second);
  }

  void write(const Expr *LValue, WriteSet &Into) {
    const VarDecl *V = variableOf(LValue);
    if (!V && Pointers)
      Into.Objects |= Pointers->places(LValue);
    else if (!V)
      Into.ByPointer = true;
    else if (isAlias(*V))
      Into.AnyGlobal = Into.ByPointer = true;
    else if (!V->hasLocalStorage() &&
             (!V->getIdentifier() ||
              !compat::startsWith(V->getName(), "__transver_")))
      Into.Named.insert(V->getCanonicalDecl());
  }

  const CallGraph &Graph;
  PointsTo *Pointers;
  llvm::DenseMap<const FunctionDecl *, WriteSet> Externals;
  std::vector<WriteSet> ByComponent;
};

class HazardFinder : public Visitor {
public:
  HazardFinder(UnitCFAs &Unit, PointsTo *Pointers)
      : Unit(Unit), Context(Unit.Context), Calls(Unit, Pointers),
        Pointers(Pointers) {}
  std::vector<EvalOrderHazard> Found;

  bool TraverseFunctionDecl(FunctionDecl *F) override {
    llvm::SaveAndRestore<bool> Saved(IsInFunction, true);
    return Visitor::TraverseFunctionDecl(F);
  }
  bool VisitBinaryOperator(BinaryOperator *B) override {
    if (B->isCompoundAssignmentOp() ||
        (B->isAssignmentOp() && takesRightFirst(*B))) {
      const WriteSet *Left = effectOf(B->getLHS());
      if ((Left && (B->getRHS()->HasSideEffects(Context) ||
                    readsModified(B->getRHS(), *Left))) ||
          (writesShared(B->getLHS()) && containsNode<CallExpr>(B->getRHS())))
        add(B, EvalOrderHazard::Assignment);
    } else if (B->isAssignmentOp()) {
      if (const WriteSet *Right = effectOf(B->getRHS());
          Right && changesAddress(*Right, B->getLHS()))
        add(B->getLHS(), EvalOrderHazard::Address);
    } else if (!B->isLogicalOp() && B->getOpcode() != BO_Comma) {
      inOrder({B->getLHS(), B->getRHS()});
    }
    return true;
  }
  bool VisitArraySubscriptExpr(ArraySubscriptExpr *E) override {
    inOrder({E->getLHS(), E->getRHS()});
    return true;
  }
  bool VisitCallExpr(CallExpr *Call) override {
    // Some builtins inspect the form of their arguments, which must not be
    // rewritten.
    if (Call->isUnevaluatedBuiltinCall(Context))
      return true;
    llvm::SmallVector<const Expr *, 8> Operands = {Call->getCallee()};
    llvm::append_range(Operands, Call->arguments());
    inOrder(Operands, Call);
    return true;
  }
  bool VisitStmt(Stmt *S) override {
    const auto *List = dyn_cast<InitListExpr>(S);
    if (List)
      inOrder(llvm::SmallVector<const Expr *, 8>(List->inits().begin(),
                                                 List->inits().end()),
              List);
    if (const auto *Atomic = dyn_cast<AtomicExpr>(S))
      inOrder({Atomic->getSubExprs(), Atomic->getNumSubExprs()});
    return true;
  }

private:
  /// Returns true if \p E itself assigns an object that a callee can access.
  bool writesShared(const Expr *E) const {
    return anyIn(E, [&](const Stmt *S) {
      const VarDecl *V = targetOf(S) ? variableOf(targetOf(S)) : nullptr;
      return V ? !compat::startsWith(V->getName(), "__transver_") &&
                     (V->hasGlobalStorage() ||
                      Unit.isAddressTaken(V->getCanonicalDecl()))
               : targetOf(S) != nullptr;
    });
  }

  void add(const Expr *E, EvalOrderHazard::Kind K) {
    if (Seen.insert({E, K})
            .second) // Initializer lists are visited in two forms.
      Found.push_back({E, K});
  }

  /// Returns the writes of the calls within S, or null if there are none.
  const WriteSet *effectOf(const Stmt *S) {
    if (!S || !IsInFunction || isa<UnaryExprOrTypeTraitExpr>(S) ||
        (isa<Expr>(S) && S->child_begin() == S->child_end()))
      return nullptr;
    if (const auto Old = EffectAt.find(S); Old != EffectAt.end())
      return Old->second.get();
    WriteSet All;
    Calls.addEffect(*S, All);
    for (const Stmt *Child : S->children())
      if (const WriteSet *Of = effectOf(Child))
        All.join(*Of);
    std::unique_ptr<WriteSet> &New = EffectAt[S];
    if (All.any())
      New = std::make_unique<WriteSet>(std::move(All));
    return New.get();
  }

  /// Returns true if the writes in \p By may modify \p V or a part of it.
  bool writesTo(const WriteSet &By, const VarDecl *V) const {
    V = V->getCanonicalDecl();
    return By.Named.count(V) || (By.AnyGlobal && V->hasGlobalStorage()) ||
           (isAlias(*V) && By.any()) ||
           (By.ByPointer && Unit.isAddressTaken(V)) ||
           (Pointers && !By.Objects.empty() &&
            By.Objects.test(Pointers->objectOf(V)));
  }
  /// Returns true if the writes in \p By may modify the lvalue \p E, which is
  /// accessed through a pointer.
  bool changesMemory(const WriteSet &By, const Expr *E) const {
    if (By.ByPointer || !Pointers)
      return By.ByPointer || llvm::any_of(By.Named, [&](const VarDecl *V) {
               return Unit.isAddressTaken(V);
             });
    const PointsTo::Objects &Read = Pointers->places(E);
    return Read.intersects(By.Objects) ||
           llvm::any_of(By.Named, [&](const VarDecl *V) {
             return Read.test(Pointers->objectOf(V));
           });
  }

  /// Returns true if the writes in \p By may change which object \p LValue
  /// denotes.
  bool changesAddress(const WriteSet &By, const Expr *LValue) const {
    const Selection Part = selectionOf(LValue);
    if (const auto *Literal =
            dyn_cast<CompoundLiteralExpr>(LValue->IgnoreParens()))
      return readsModified(Literal->getInitializer(), By);
    return (Part.Index && readsModified(Part.Index, By)) ||
           (Part.Pointer && readsModified(Part.Pointer, By)) ||
           (Part.Whole && changesAddress(By, Part.Whole));
  }

  /// Returns true if a verifier that moves the side effects of \p E before it
  /// would then read an object that \p By may modify.
  bool readsModified(const Expr *E, const WriteSet &By) const {
    E = E->IgnoreParens();
    if (const Expr *Object = addressedBy(*E))
      return changesAddress(By, Object);
    // The values of these are constant, or are kept in a temporary.
    const auto *U = dyn_cast<UnaryOperator>(E);
    if (isa<CallExpr, StmtExpr, UnaryExprOrTypeTraitExpr>(E) ||
        (U && U->isPostfix()))
      return false;
    if (const Expr *Target = targetOf(E))
      return readsModified(Target, By);
    if (const auto *B = dyn_cast<BinaryOperator>(E); B && B->isCommaOp())
      return readsModified(B->getRHS(), By);
    if (!E->isLValue())
      return llvm::any_of(E->children(), [&](const Stmt *Child) {
        return isa_and_nonnull<Expr>(Child) &&
               readsModified(cast<Expr>(Child), By);
      });
    const VarDecl *V = variableOf(E);
    return changesAddress(By, E) ||
           (V ? V->getType().isVolatileQualified() ||
                    (!V->getType().isConstQualified() && writesTo(By, V))
              : rootOf(E).Pointer && changesMemory(By, E));
  }

  /// \p Parent is the call or the list to which \p Operands belong, if any.
  void inOrder(llvm::ArrayRef<const Expr *> Operands,
               const Expr *Parent = nullptr) {
    WriteSet LaterWrites;
    for (size_t I = IsInFunction ? Operands.size() : 0; I-- > 0;) {
      const Expr *E = Operands[I];
      if (!E)
        continue;
      // Clang copies a struct argument only at the call.
      const Expr *Struct = E->IgnoreImpCasts();
      if (isa_and_nonnull<CallExpr>(Parent) && E->getType()->isRecordType() &&
          Struct->isLValue() &&
          !isa<CompoundLiteralExpr>(Struct->IgnoreParens())) {
        if (LaterWrites.any() && changesAddress(LaterWrites, Struct))
          add(Struct, EvalOrderHazard::Address);
      } else if (LaterWrites.any()) {
        keepValue(E, LaterWrites);
      }
      if (const WriteSet *Of = I ? effectOf(E) : nullptr)
        LaterWrites.join(*Of);
      // Unlike operands, initializers are sequenced, and may assign.
      forEachIn(I && isa_and_nonnull<InitListExpr>(Parent) ? E : nullptr,
                [&](const Stmt *S) {
                  if (const VarDecl *V =
                          targetOf(S) ? variableOf(targetOf(S)) : nullptr)
                    LaterWrites.Named.insert(V->getCanonicalDecl());
                  else
                    LaterWrites.ByPointer |= targetOf(S) != nullptr;
                });
    }
  }

  void keepValue(const Expr *E, const WriteSet &Later) {
    if (const auto *Designated = dyn_cast<DesignatedInitExpr>(E))
      return keepValue(Designated->getInit(), Later);
    // A literal must stay in its block, so only its initializers are wrapped.
    const Expr *Object = addressedBy(*E->IgnoreParenCasts());
    if (const auto *Literal = dyn_cast<CompoundLiteralExpr>(
            (Object ? Object : E)->IgnoreParenCasts()))
      return keepValue(Literal->getInitializer(), Later);
    if (const auto *List = dyn_cast<InitListExpr>(E)) {
      for (const Expr *Init : List->inits())
        if (Init)
          keepValue(Init, Later);
    } else if (readsModified(E, Later)) {
      add(E, EvalOrderHazard::Value);
    }
  }

  UnitCFAs &Unit;
  const ASTContext &Context;
  const CallWrites Calls;
  PointsTo *Pointers;
  bool IsInFunction = false;
  /// Caches effectOf().
  llvm::DenseMap<const Stmt *, std::unique_ptr<WriteSet>> EffectAt;
  llvm::DenseSet<std::pair<const Expr *, int>> Seen;
};

} // namespace

std::vector<EvalOrderHazard> findEvalOrderHazards(UnitCFAs &Unit,
                                                  PointsTo *Pointers) {
  HazardFinder All(Unit, Pointers);
  All.TraverseDecl(Unit.Context.getTranslationUnitDecl());
  return std::move(All.Found);
}

} // namespace transver
