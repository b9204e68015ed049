//===- OrderDependence.cpp - Operands whose order matters -----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/effects/OrderDependence.h"
#include "analysis/effects/LibraryCalls.h"
#include "analysis/effects/NewBlocks.h"
#include "analysis/effects/PointsTo.h"
#include "support/Fits.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "clang/AST/ExprCXX.h"
#include "clang/Basic/SourceManager.h"

using namespace clang;

namespace transver {
namespace {

/// Objects, by the member through which they are accessed, or by null.
using Accesses = std::map<const FieldDecl *, PointsTo::Objects>;

struct Footprint {
  Accesses Reads, Writes;
  /// The library functions whose hidden state changes.
  llvm::SmallPtrSet<const FunctionDecl *, 2> Stateful;

  bool ReadsErrno = false, SetsErrno = false;
  bool Synchronizes =
      false;             ///< It may lock, unlock, or start or join a thread.
  bool MayShare = false; ///< It accesses more than local variables.
  bool MayEnd = false;   ///< It may end the program.
  bool MayFail = false;  ///< It has an operation that may be undefined.

  void join(const Footprint &Other) {
    ReadsErrno |= Other.ReadsErrno;
    SetsErrno |= Other.SetsErrno;
    Synchronizes |= Other.Synchronizes;
    MayShare |= Other.MayShare;
    MayEnd |= Other.MayEnd;
    MayFail |= Other.MayFail;
    for (const auto &[Member, Objects] : Other.Reads)
      Reads[Member] |= Objects;
    for (const auto &[Member, Objects] : Other.Writes)
      Writes[Member] |= Objects;
    Stateful.insert(Other.Stateful.begin(), Other.Stateful.end());
  }
};

bool areDisjoint(const FieldDecl *A, const FieldDecl *B) {
  return A && B && A != B && A->getParent() == B->getParent() &&
         !A->getParent()->isUnion();
}

const FieldDecl *innermostMember(const Expr *LValue) {
  const Selection Part = selectionOf(LValue);
  return Part.Field || !Part.Whole ? Part.Field : innermostMember(Part.Whole);
}

bool mayBeShared(const Expr *Object) {
  const VarDecl *V = variableOf(Object);
  return !V || (V->hasGlobalStorage() && !V->getType().isConstQualified() &&
                !V->getASTContext().getSourceManager().isInSystemHeader(
                    V->getLocation()));
}

bool hasUnsequencedOperands(const Stmt &S) {
  const auto *B = dyn_cast<BinaryOperator>(&S);
  return B ? !B->isLogicalOp() && !B->isCommaOp()
           : isa<CallExpr, ArraySubscriptExpr, AtomicExpr>(S);
}

/// Returns true for `i = i++`.
bool modifiesTwice(const Stmt &S) {
  const auto *B = dyn_cast<BinaryOperator>(&S);
  const VarDecl *V =
      B && B->isAssignmentOp() ? namedVariable(B->getLHS()) : nullptr;
  const auto Modifies = [&](const Stmt *Each) {
    return isa<UnaryOperator>(Each) && targetOf(Each) &&
           namedVariable(targetOf(Each)) == V;
  };
  return V && !isa<CallExpr, StmtExpr>(B->getRHS()->IgnoreParenCasts()) &&
         anyIn(B->getRHS(), Modifies);
}

class OrderChecker {
public:
  explicit OrderChecker(UnitCFAs &Unit)
      : Unit(Unit), Graph(CallGraph::get(Unit)), Pointers(Unit) {}

  const Expr *run() {
    std::vector<CallGraph::Node> Roots = {Graph.externalNode()};
    for (unsigned I = 0; I < Graph.numFunctions(); ++I)
      if (Unit.Functions[I].Decl->isMain())
        Roots.push_back(I);
    const llvm::BitVector Reached = Graph.reachableFrom(Roots);
    const auto Counts = [&](unsigned I) {
      return Reached.test(I) && !isModelCode(*Unit.Functions[I].Decl);
    };
    std::vector<Footprint> Own(Graph.numFunctions());
    for (unsigned I = 0; I < Own.size(); ++I)
      if (Counts(I))
        forEachIn(Unit.Functions[I].Decl->getBody(), [&](const Stmt *S) {
          addOwn(*S, /*ForCaller=*/true, Own[I]);
        });
    ByComponent = Graph.summarize(Own);
    for (Current = 0; Current < Own.size() && !Found; ++Current)
      if (Counts(Current))
        check(Unit.Functions[Current].Decl->getBody());
    return Found;
  }

private:
  /// Without points-to sets, Unknown stands for all that a pointer may reach.
  bool isPrecise() const { return Pointers.Problem.empty(); }

  void addPlace(const Expr *LValue, bool ForCaller, Accesses &To) {
    const VarDecl *V = variableOf(LValue);
    const Expr *Pointer = rootOf(LValue).Pointer;
    if (V ? ForCaller && V->hasLocalStorage()
          : !Pointer || (ForCaller && Blocks.holdsOne(Pointer)))
      return;
    PointsTo::Objects &Objects = To[innermostMember(LValue)];
    if (V)
      Objects.set(Pointers.objectOf(V));
    else if (isPrecise())
      Objects |= Pointers.places(LValue);
    if (!isPrecise() && (!V || Unit.isAddressTaken(V->getCanonicalDecl())))
      Objects.set(PointsTo::Unknown);
  }

  void addTargets(const Expr *Pointer, bool ForCaller, Accesses &To) {
    if (const Expr *Object =
            addressedBy(*Pointer->IgnoreParenNoopCasts(Unit.Context)))
      addPlace(Object, ForCaller, To);
    else if (!Pointer->getType()->isPointerType() ||
             (ForCaller && Blocks.holdsOne(Pointer)))
      return;
    else if (isPrecise())
      To[nullptr] |= Pointers.targets(Pointer);
    else
      To[nullptr].set(PointsTo::Unknown);
  }

  void addLibraryCall(const CallExpr &Call, const FunctionDecl &F,
                      bool ForCaller, Footprint &To) {
    const External Effect = externalOf(F);
    const bool OnlyReads = llvm::is_contained(
        ArrayRef<External>{External::Pure, External::Output, External::Fresh,
                           External::NoReturn, External::Allocates},
        Effect);
    for (const Expr *Argument : Call.arguments()) {
      const QualType Target = Argument->getType()->getPointeeType();
      To.MayFail |= !Target.isNull();
      if (!Target.isNull())
        addTargets(Argument, ForCaller,
                   OnlyReads || Target.isConstQualified() ? To.Reads
                                                          : To.Writes);
    }
    To.Synchronizes |= has(F, Trait::OrdersThreads);
    To.MayEnd |= has(F, Trait::Exits);
    To.MayFail |= F.isNoReturn() && !has(F, Trait::Exits);
    To.SetsErrno |=
        Effect == External::Stateful &&
        (!has(F, Trait::IsDeterministic) || has(F, Trait::StoresEndPointer));
    if (Effect == External::Stateful && F.getIdentifier() &&
        isKnown(F.getName()) && !reportsEndOfFile(Call))
      To.Stateful.insert(F.getCanonicalDecl());
  }

  /// Adds the accesses of \p S itself, without those of its children and callees.
  void addOwn(const Stmt &S, bool ForCaller, Footprint &To) {
    To.MayFail |= isa<WhileStmt, DoStmt, ForStmt, GotoStmt>(S) ||
                  (isa<CastExpr>(S) &&
                   cast<CastExpr>(S).getCastKind() == CK_FloatingToIntegral);
    if (Arith A; isa<Expr>(S) && getArith(cast<Expr>(&S), Unit.Context, A))
      To.MayFail |=
          (A.Type->isSignedIntegerType() && !alwaysFits(A, Unit.Context)) ||
          ((A.Kind == ArithKind::Div || A.Kind == ArithKind::Rem) &&
           !A.Right->isEvaluatable(Unit.Context));
    if (const auto *B = dyn_cast<BinaryOperator>(&S);
        B && (B->isShiftOp() || B->isShiftAssignOp()))
      To.MayFail |= !B->getRHS()->isEvaluatable(Unit.Context);
    if (const Expr *Operand = operandOf(&S, CK_LValueToRValue)) {
      const Expr *Pointer = rootOf(Operand).Pointer;
      const auto *From =
          Pointer ? dyn_cast<CallExpr>(Pointer->IgnoreParens()) : nullptr;
      // A callee reads errno after a call of its own.
      To.ReadsErrno |=
          !ForCaller && From && From->getDirectCallee() &&
          has(*From->getDirectCallee(), Trait::ReturnsErrnoAddress);
      To.MayFail |= isIndirect(Operand);
      To.MayShare |= mayBeShared(Operand);
      addPlace(Operand, ForCaller, To.Reads);
    } else if (const Expr *Target = targetOf(&S)) {
      To.MayFail |= isIndirect(Target);
      To.MayShare |= mayBeShared(Target);
      addPlace(Target, ForCaller, To.Writes);
    } else if (const auto *Next = dyn_cast<VAArgExpr>(&S)) {
      addTargets(Next->getSubExpr(), ForCaller, To.Writes);
    } else if (const auto *Atomic = dyn_cast<AtomicExpr>(&S)) {
      addTargets(Atomic->getPtr(), ForCaller, To.Writes);
    } else if (const auto *Call = dyn_cast<CallExpr>(&S)) {
      if (const FunctionDecl *F = Call->getDirectCallee(); F && !hasOwnBody(*F))
        addLibraryCall(*Call, *F, ForCaller, To);
    }
  }

  /// Returns true if \p O is a variable of a function that cannot be active
  /// before the current one calls it.
  bool belongsToCallee(PointsTo::Object O) const {
    const VarDecl *V = Pointers.variable(O);
    const auto *F = V && V->hasLocalStorage()
                        ? dyn_cast<FunctionDecl>(V->getDeclContext())
                        : nullptr;
    return F &&
           Graph.componentOf(Graph.nodeOf(*F)) < Graph.componentOf(Current);
  }

  bool overlap(const Accesses &A, const Accesses &B) const {
    for (const auto &[OneMember, One] : A)
      for (const auto &[OtherMember, Other] : B)
        if (!areDisjoint(OneMember, OtherMember) && One.intersects(Other))
          for (const PointsTo::Object O : One &Other)
            if (!belongsToCallee(O))
              return true;
    return false;
  }

  bool conflict(const Footprint &A, const Footprint &B) const {
    return overlap(A.Writes, B.Reads) || overlap(A.Reads, B.Writes) ||
           overlap(A.Writes, B.Writes) || (A.ReadsErrno && B.SetsErrno) ||
           (A.SetsErrno && B.ReadsErrno) ||
           llvm::any_of(A.Stateful,
                        [&](auto *F) { return B.Stateful.count(F); });
  }

  /// Returns true if \p A may exit for just the values for which \p B fails, as in
  /// `f(checked(n), 100 / n)`, or may take the lock that \p B needs.
  static bool mayGuard(const Footprint &A, const Footprint &B) {
    return (A.MayEnd && B.MayFail) || (A.Synchronizes && B.MayShare);
  }

  /// Returns true if \p Call is of a wrapper of the allocator that rejects no value.
  bool endsOnlyWithoutMemory(const CallExpr &Call) {
    if (!Blocks.holdsOne(&Call))
      return false;
    const FunctionDecl *F = Call.getDirectCallee();
    if (const auto [Old, IsNew] = Wrappers.try_emplace(F, false); !IsNew)
      return Old->second;
    const bool Holds = !hasOwnBody(*F) || !mayRejectValue(F->getBody());
    return Wrappers[F] = Holds;
  }

  /// Returns true if \p Test has the value \p Outcome only if a new block is null.
  bool impliesFailure(const Expr *Test, bool Outcome) {
    Test = Test->IgnoreParenImpCasts();
    if (const auto *Not = dyn_cast<UnaryOperator>(Test);
        Not && Not->getOpcode() == UO_LNot)
      return impliesFailure(Not->getSubExpr(), !Outcome);
    const auto *B = dyn_cast<BinaryOperator>(Test);
    if (B && B->getOpcode() == (Outcome ? BO_LAnd : BO_LOr))
      return impliesFailure(B->getLHS(), Outcome) ||
             impliesFailure(B->getRHS(), Outcome);
    const auto IsNull = [](const Expr *E) {
      return isa<IntegerLiteral, CXXNullPtrLiteralExpr>(E->IgnoreParenCasts());
    };
    if (B && B->isEqualityOp() && IsNull(B->getLHS()) != IsNull(B->getRHS()))
      return impliesFailure(IsNull(B->getLHS()) ? B->getRHS() : B->getLHS(),
                            Outcome == (B->getOpcode() == BO_NE));
    return !Outcome && Test->getType()->isPointerType() &&
           Blocks.holdsOne(B && B->getOpcode() == BO_Assign ? B->getLHS()
                                                            : Test);
  }

  /// Returns true if \p S may end the program although its allocations succeed.
  bool mayRejectValue(const Stmt *S) {
    if (const auto *If = dyn_cast_or_null<IfStmt>(S))
      return mayRejectValue(If->getCond()) ||
             (!impliesFailure(If->getCond(), true) &&
              mayRejectValue(If->getThen())) ||
             (!impliesFailure(If->getCond(), false) &&
              mayRejectValue(If->getElse()));
    if (const auto *Call = dyn_cast_or_null<CallExpr>(S);
        Call && !endsOnlyWithoutMemory(*Call) &&
        ((Call->getDirectCallee() &&
          has(*Call->getDirectCallee(), Trait::Exits)) ||
         ByComponent[Graph.componentOf(Graph.nodeOf(*Call))].MayEnd))
      return true;
    return S && llvm::any_of(S->children(), [&](const Stmt *Child) {
             return mayRejectValue(Child);
           });
  }

  /// Returns the footprint of \p S, and sets Found if a part of it depends on the order.
  Footprint check(const Stmt *S) {
    Footprint All;
    if (!S || Found || isa<UnaryExprOrTypeTraitExpr>(S))
      return All;
    if (const auto *Generic = dyn_cast<GenericSelectionExpr>(S))
      return check(Generic->getResultExpr());
    forAllChildren(S, [&](const Stmt *Child) {
      const Footprint Own = check(Child);
      if (!Found && hasUnsequencedOperands(*S) &&
          (conflict(All, Own) || mayGuard(All, Own) || mayGuard(Own, All)))
        Found = cast<Expr>(S);
      All.join(Own);
    });
    if (!Found && modifiesTwice(*S))
      Found = cast<Expr>(S);
    addOwn(*S, /*ForCaller=*/false, All);
    if (const auto *Call = dyn_cast<CallExpr>(S)) {
      const bool Ended = All.MayEnd;
      All.join(ByComponent[Graph.componentOf(Graph.nodeOf(*Call))]);
      if (endsOnlyWithoutMemory(*Call))
        All.MayEnd = Ended;
    }
    return All;
  }

  UnitCFAs &Unit;
  const CallGraph &Graph;
  PointsTo Pointers;
  NewBlocks Blocks;
  llvm::DenseMap<const FunctionDecl *, bool> Wrappers;
  std::vector<Footprint> ByComponent;
  unsigned Current = 0; ///< The function that is being checked.
  const Expr *Found = nullptr;
};

} // namespace

const Expr *findOrderDependence(UnitCFAs &Unit) {
  return OrderChecker(Unit).run();
}

} // namespace transver
