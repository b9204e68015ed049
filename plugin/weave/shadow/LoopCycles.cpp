//===- LoopCycles.cpp - The paths on which a state can repeat -------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/shadow/LoopCycles.h"
#include "product/LoopOutcome.h"
#include "support/MachineInt.h"
#include "support/ast/Children.h"
#include "clang/AST/Attr.h"
#include "llvm/ADT/MapVector.h"

using namespace clang;

namespace transver {

LoopCycles::LoopCycles(UnitCFAs &Unit, unsigned Function, LocationId Head)
    : Function(Function), C(Unit.get(Function)), Head(Head),
      Locations(loopRegion(C, Head, Unit.Context)) {
  collectEdges();
  if (beginsIteration(C.Locations[Head])) {
    Checks.push_back(Head);
    return;
  }
  for (const Edge &E : C.Edges)
    if (E.Statement && E.Statement == C.Locations[Head].Loop &&
        loopOutcome(E) == LoopOutcome::Continues)
      Checks.push_back(E.To);
}

void LoopCycles::collectEdges() {
  Edges.clear();
  Declared.clear();
  for (LocationId L : Locations.set_bits())
    for (EdgeId E : C.Locations[L].Out)
      if (contains(C.Edges[E])) {
        Edges.push_back(E);
        if (const Operation &Op = C.Edges[E].Op;
            Op.K == Operation::Kind::Declare && Op.Var->hasLocalStorage())
          Declared.insert(Op.Var);
      }
  llvm::sort(Edges);
}

std::vector<EdgeId> LoopCycles::avoidBarriers(const UnitEffects &Effects) {
  // The state may also be saved after a barrier in the condition.
  SmallVector<LocationId, 4> Start = Checks;
  Start.push_back(Head);
  const llvm::BitVector Forward =
      Effects.reachedBeforeBarrier(Function, Start, &Locations);
  std::vector<EdgeId> Reached;
  llvm::copy_if(Edges, std::back_inserter(Reached),
                [&](EdgeId E) { return Forward.test(C.Edges[E].From); });
  Locations = Effects.leadingTo(Function, Head, Forward);
  if (!Locations.test(Head))
    Locations.reset();
  collectEdges();
  return Reached;
}

bool LoopCycles::hasCycle(LocationId Start,
                          llvm::function_ref<bool(const Edge &)> Avoids) const {
  llvm::BitVector Seen(C.Locations.size());
  for (SmallVector<LocationId, 16> Work = {Start}; !Work.empty();)
    for (EdgeId Id : C.Locations[Work.pop_back_val()].Out)
      if (const Edge &E = C.Edges[Id];
          contains(E) && !Seen.test(E.To) && !Avoids(E)) {
        Seen.set(E.To);
        Work.push_back(E.To);
      }
  return Seen.test(Start);
}

/// Returns the small constant that the assignment \p S adds, or 0.
static int stepOf(const Stmt *S) {
  constexpr unsigned MaxStep = 1024;
  if (const auto *U = dyn_cast<UnaryOperator>(S))
    return U->isIncrementOp() ? 1 : -1;
  const auto *B = cast<BinaryOperator>(S);
  const auto *By = dyn_cast<IntegerLiteral>(B->getRHS()->IgnoreParenImpCasts());
  if (!By || By->getValue().ugt(MaxStep) ||
      !By->getType()->isSpecificBuiltinType(BuiltinType::Int))
    return 0;
  const int Size = By->getValue().getZExtValue();
  return B->getOpcode() == BO_AddAssign   ? Size
         : B->getOpcode() == BO_SubAssign ? -Size
                                          : 0;
}

/// True if \p E is \p V, possibly incremented or decremented.
static bool isValueOf(const Expr *E, const VarDecl *V) {
  E = E->IgnoreParenImpCasts();
  return namedVariable(isa<UnaryOperator>(E) && targetOf(E) ? targetOf(E)
                                                            : E) == V;
}

/// True if there is a value of the integer \p V with which the branch \p Op is
/// never taken.
static bool excludesAValue(const Operation &Op, const VarDecl *V) {
  const auto *E = dyn_cast_or_null<Expr>(Op.Node);
  if (Op.K != Operation::Kind::Assume || !E)
    return false;
  const auto *B = dyn_cast<BinaryOperator>(E->IgnoreParenImpCasts());
  if (!B || !B->isComparisonOp())
    return isValueOf(E, V);
  if (!isValueOf(B->getLHS(), V) || !V->getASTContext().hasSameUnqualifiedType(
                                        B->getLHS()->getType(), V->getType()))
    return false;
  const BinaryOperatorKind Holds =
      Op.Truth ? B->getOpcode()
               : BinaryOperator::negateComparisonOp(B->getOpcode());
  return Holds == BO_LT || Holds == BO_GT ||
         (Holds == BO_NE &&
          isa<IntegerLiteral>(B->getRHS()->IgnoreParenImpCasts()));
}

/// True if the condition \p S uses \p V other than as an argument.
static bool testsVariable(const Stmt *S, const VarDecl *V) {
  if (!S || isa<CallExpr>(S))
    return false;
  if (const auto *Name = dyn_cast<DeclRefExpr>(S))
    return Name->getDecl() == V;
  return llvm::any_of(S->children(), [&](const Stmt *Child) {
    return testsVariable(Child, V);
  });
}

/// True if adding a constant to a value of type \p T cannot wrap around.
static bool overflowIsUndefined(QualType T, const ASTContext &Context) {
  if (T->isPointerType())
    return !T->isVariablyModifiedType() &&
           !T->getPointeeType()->isIncompleteType() &&
           Context.getTypeSize(T->getPointeeType());
  return MachineInt(T, Context).isOverflowUndefined();
}

const VarDecl *LoopCycles::findCounter(
    const UnitEffects &Effects,
    llvm::function_ref<bool(const VarDecl *, bool)> Accepts) const {
  llvm::SmallMapVector<const VarDecl *, SmallVector<const Edge *, 2>, 8> Writes;
  SmallVector<const Stmt *, 4> Exits;
  for (EdgeId Id : Edges) {
    const Edge &E = C.Edges[Id];
    if (isa_and_nonnull<AsmStmt>(E.Op.Node))
      return nullptr;
    if (E.Op.K == Operation::Kind::Assume && isa<Expr>(E.Op.Node) &&
        llvm::any_of(C.Locations[E.From].Out,
                     [&](EdgeId Other) { return !contains(C.Edges[Other]); }))
      Exits.push_back(E.Op.Node);
    if (const Expr *Target =
            E.Op.K == Operation::Kind::Evaluate ? targetOf(E.Op.Node) : nullptr)
      if (const VarDecl *V = baseVariable(Target))
        Writes[V].push_back(&E);
  }
  for (const auto &Entry : Writes) {
    const VarDecl *V = Entry.first;
    const ArrayRef<const Edge *> Steps = Entry.second;
    const QualType T = V->getType();
    const int Step = stepOf(Steps[0]->Op.Node);
    if (!V->hasLocalStorage() || V->hasAttr<BlocksAttr>() ||
        Effects.isAddressTaken(V) || Declared.count(V) ||
        T.isVolatileQualified() || T->isBooleanType() ||
        !(T->isIntegerType() || T->isPointerType()) ||
        llvm::any_of(
            Steps,
            [&](const Edge *E) { return stepOf(E->Op.Node) * Step <= 0; }) ||
        !Accepts(V, llvm::any_of(Exits, [&](const Stmt *S) {
                   return testsVariable(S, V);
                 })))
      continue;
    const auto IsStep = [&](const Edge &E) {
      return llvm::is_contained(Steps, &E);
    };
    if (hasCycle(Head, IsStep))
      continue;
    if (overflowIsUndefined(T, V->getASTContext()))
      return V;
    // To wrap around in steps of 1, it would pass the value that ends the loop.
    if (T->isIntegerType() && Steps.size() == 1 && std::abs(Step) == 1 &&
        llvm::any_of(Edges, [&](EdgeId Test) {
          return excludesAValue(C.Edges[Test].Op, V) &&
                 !hasCycle(Steps[0]->From,
                           [&](const Edge &E) { return &E == &C.Edges[Test]; });
        }))
      return V;
  }
  return nullptr;
}

const ValueDecl *LoopCycles::findIdleMember(
    llvm::function_ref<bool(const Expr *)> Accepts) const {
  for (EdgeId Id : Edges) {
    const Edge &Step = C.Edges[Id];
    const auto *Member = dyn_cast_or_null<MemberExpr>(
        Step.Op.K == Operation::Kind::Evaluate ? targetOf(Step.Op.Node)
                                               : nullptr);
    if (!Member || Member->isArrow() || Step.Op.Node != Step.Statement ||
        !Member->getType()->isIntegerType() || stepOf(Step.Op.Node) <= 0 ||
        !Accepts(Member) ||
        hasCycle(Head, [&](const Edge &E) { return &E == &Step; }))
      continue;
    bool IsUsed = false;
    for (EdgeId Other : Edges)
      forEachIn(C.Edges[Other].Op.Node, [&](const Stmt *S) {
        const auto *Use = dyn_cast<MemberExpr>(S);
        IsUsed |= Use && Use != Member &&
                  Use->getMemberDecl() == Member->getMemberDecl();
      });
    if (!IsUsed)
      return Member->getMemberDecl();
  }
  return nullptr;
}

} // namespace transver
