//===- PointerBounds.cpp - Pointers that stay in their objects ------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/induction/PointerBounds.h"
#include "support/ModelCode.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"

using namespace clang;

namespace transver {
namespace {

/// Spells the pointer that \p E reads or offsets, without blanks and parentheses.
std::string pointerName(const Expr *E) {
  E = E->IgnoreParenCasts();
  if (const auto *Name = dyn_cast<DeclRefExpr>(E))
    return Name->getDecl()->getNameAsString();
  if (const auto *M = dyn_cast<MemberExpr>(E))
    return pointerName(M->getBase()) + (M->isArrow() ? "->" : ".") +
           M->getMemberDecl()->getNameAsString();
  if (const Expr *Target = targetOf(E))
    return pointerName(Target);
  if (const Expr *Pointer = operandOf(E, UO_Deref))
    return "*" + pointerName(Pointer);
  const auto *B = dyn_cast<BinaryOperator>(E);
  return B && B->isAdditiveOp() ? pointerName(B->getLHS()) : "?";
}

/// Collects the pointers that are dereferenced before control can skip ahead.
struct CertainAccesses {
  /// The number of calls around the code. In a callee, `return` skips ahead; in
  /// the loop itself, it ends the loop.
  unsigned Depth = 0;
  llvm::StringSet<> Found = {};
  bool MayHaveSkipped = false;

  void visit(const Stmt *S);
  void visitCall(const CallExpr &Call);
  void visitAccess(const Expr *E);
  /// Visits a condition that is true.
  void visitGuard(const Expr *E) {
    const auto *B =
        E ? dyn_cast<BinaryOperator>(E->IgnoreParenImpCasts()) : nullptr;
    if (!B || B->getOpcode() != BO_LAnd)
      return visit(E);
    visitGuard(B->getLHS());
    visitGuard(B->getRHS());
  }
};

void CertainAccesses::visitAccess(const Expr *E) {
  E = stripMembers(E);
  if (isa<MemberExpr, ArraySubscriptExpr, UnaryOperator>(E))
    Found.insert(pointerName(cast<Expr>(*E->child_begin())));
}

void CertainAccesses::visitCall(const CallExpr &Call) {
  constexpr unsigned MaxDepth = 3;
  const FunctionDecl *F = Call.getDirectCallee();
  if (!F || Depth == MaxDepth)
    return;
  const bool IsLibrary = !hasOwnBody(*F);
  CertainAccesses Callee{Depth + 1};
  if (!IsLibrary)
    Callee.visit(F->getBody(F));
  for (const auto &[P, Argument] : llvm::zip(F->parameters(), Call.arguments()))
    if (IsLibrary || Callee.Found.count(P->getName()))
      Found.insert(pointerName(Argument));
  // What remains after the callee's own names are globals.
  for (const Decl *D : F->decls())
    if (const auto *V = dyn_cast<VarDecl>(D))
      Callee.Found.erase(V->getName());
  for (const auto &Global : Callee.Found)
    Found.insert(Global.getKey());
}

void CertainAccesses::visit(const Stmt *S) {
  if (!S || MayHaveSkipped || isa<UnaryExprOrTypeTraitExpr>(S))
    return;
  if (const Expr *Operand = operandOf(S, CK_LValueToRValue))
    visitAccess(Operand);
  else if (const Expr *Target = targetOf(S))
    visitAccess(Target);
  else if (const auto *Call = dyn_cast<CallExpr>(S))
    visitCall(*Call);
  const auto *B = dyn_cast<BinaryOperator>(S);
  if (isa<IfStmt, SwitchStmt, WhileStmt, AbstractConditionalOperator>(S) ||
      (B && B->isLogicalOp())) {
    visit(*S->child_begin());
  } else if (const auto *For = dyn_cast<ForStmt>(S)) {
    visit(For->getInit());
    visit(For->getCond());
  } else if (isa<Expr, CompoundStmt, DeclStmt, LabelStmt, ReturnStmt>(S)) {
    for (const Stmt *Child : S->children())
      visit(Child);
  }
  if (!isa<Expr>(S))
    forEachIn(S, [&](const Stmt *Part) {
      MayHaveSkipped |=
          isa<ContinueStmt, GotoStmt>(Part) || (Depth && isa<ReturnStmt>(Part));
    });
}

/// Returns true if \p Code modifies the variable \p Name only by steps in the
/// given direction.
bool movesOnly(ArrayRef<const Stmt *> Code, StringRef Name, bool IsUp,
               const ASTContext &Context) {
  bool Holds = true;
  for (const Stmt *Part : Code)
    forEachIn(Part, [&](const Stmt *S) {
      const auto *U = dyn_cast<UnaryOperator>(S);
      if (U && (U->isIncrementDecrementOp() || U->getOpcode() == UO_AddrOf) &&
          pointerName(U->getSubExpr()) == Name)
        Holds &= IsUp ? U->isIncrementOp() : U->isDecrementOp();
      const auto *B = dyn_cast<BinaryOperator>(S);
      if (!B || !B->isAssignmentOp() || pointerName(B->getLHS()) != Name)
        return;
      Expr::EvalResult Step;
      Holds &= B->getOpcode() == (IsUp ? BO_AddAssign : BO_SubAssign) &&
               (B->getRHS()
                    ->IgnoreParenImpCasts()
                    ->getType()
                    ->isUnsignedIntegerType() ||
                (B->getRHS()->EvaluateAsInt(Step, Context) &&
                 Step.Val.getInt() >= 0));
    });
  return Holds;
}

/// Adds the pairs of pointers that \p Guard keeps in order while \p Code moves
/// them toward each other.
void addConverging(const Expr *Guard, ArrayRef<const Stmt *> Code,
                   const ASTContext &Context, llvm::StringSet<> &Into) {
  const auto *B =
      Guard ? dyn_cast<BinaryOperator>(Guard->IgnoreParenImpCasts()) : nullptr;
  if (B && B->getOpcode() == BO_LAnd) {
    addConverging(B->getLHS(), Code, Context, Into);
    addConverging(B->getRHS(), Code, Context, Into);
  }
  if (!B || !B->isRelationalOp())
    return;
  const std::string Left = pointerName(B->getLHS()),
                    Right = pointerName(B->getRHS());
  const bool IsLess = B->getOpcode() == BO_LT || B->getOpcode() == BO_LE;
  if (movesOnly(Code, Left, IsLess, Context) &&
      movesOnly(Code, Right, !IsLess, Context)) {
    Into.insert(Left);
    Into.insert(Right);
  }
}

} // namespace

PointerBounds::PointerBounds(const Region &R, const UnitCFAs &Unit,
                             LoopModSet &Known) {
  const Stmt *Function = Unit.Functions[R.Function].Decl->getBody();
  const auto *For = dyn_cast_or_null<ForStmt>(R.Head);
  const Expr *Guard = R.Head ? controllingExpression(R.Head) : nullptr,
             *Step = For ? For->getInc() : nullptr;
  const Stmt *Body =
      R.isRecursion() || R.isLabel() ? Function : loopBody(R.Head);
  CertainAccesses Accesses;
  Accesses.visitGuard(Guard);
  Accesses.visit(Step);
  Accesses.visit(R.isLabel() ? R.Head : Body);
  Bounded = std::move(Accesses.Found);

  std::vector<const Stmt *> Code = {Guard, Step, Body};
  const llvm::BitVector Called = Known.calledIn(R);
  for (unsigned I : Called.set_bits())
    if (!isModelCode(*Unit.Functions[I].Decl))
      Code.push_back(Unit.Functions[I].Decl->getBody());
  addConverging(Guard, Code, Unit.Context, Bounded);
  for (const Stmt *Part : Code)
    forEachIn(Part, [&](const Stmt *S) {
      const auto *B = dyn_cast<BinaryOperator>(S);
      const auto *U = dyn_cast<UnaryOperator>(S);
      if (B ? B->isAdditiveOp() || B->isCompoundAssignmentOp()
            : U && (U->isIncrementDecrementOp() ||
                    (U->getOpcode() == UO_AddrOf &&
                     isa<ArraySubscriptExpr>(U->getSubExpr()->IgnoreParens()))))
        HasArithmetic |= cast<Expr>(S)->getType()->isPointerType();
    });
  // The models stay within the buffers that they are given.
  HasArithmetic &= !isModelCode(*Unit.Functions[R.Function].Decl);
}

bool PointerBounds::isBounded(StringRef LValue) const {
  std::string Name = LValue.str();
  llvm::erase_if(Name, [](char C) { return StringRef(" ()").contains(C); });
  return !HasArithmetic || Bounded.count(Name);
}

bool mayStepBeforeStart(const Stmt *Loop) {
  // The pointers that move backward; those that may move by more than one
  // element; those that are compared, and not just with `>` or `!=`.
  llvm::StringSet<> Backward, Leaping, Compared, Passing;
  forEachIn(Loop, [&](const Stmt *S) {
    const auto *B = dyn_cast<BinaryOperator>(S);
    const auto Subtracts = [](const Expr *E) {
      const auto *Sum = dyn_cast<BinaryOperator>(E->IgnoreParenCasts());
      return Sum && Sum->getOpcode() == BO_Sub;
    };
    if (const Expr *Target = targetOf(S);
        Target && Target->getType()->isPointerType()) {
      if (B ? B->getOpcode() == BO_SubAssign ||
                  (B->getOpcode() == BO_Assign && Subtracts(B->getRHS()))
            : cast<UnaryOperator>(S)->isDecrementOp())
        (B ? Leaping : Backward).insert(pointerName(Target));
    } else if (B && B->isComparisonOp()) {
      for (const auto &[Moved, Limit, Above] :
           {std::tuple(B->getLHS(), B->getRHS(), BO_GT),
            std::tuple(B->getRHS(), B->getLHS(), BO_LT)}) {
        Compared.insert(pointerName(Moved));
        if (Subtracts(Limit) ||
            (B->isRelationalOp() && B->getOpcode() != Above))
          Passing.insert(pointerName(Moved));
      }
    }
  });
  return llvm::any_of(Compared.keys(), [&](StringRef Name) {
    return Leaping.count(Name) || (Backward.count(Name) && Passing.count(Name));
  });
}

} // namespace transver
