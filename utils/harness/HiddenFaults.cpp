//===- HiddenFaults.cpp - Faults that are invisible in LLVM IR ------------===//
// SPDX-License-Identifier: Apache-2.0

#include "harness/HiddenFaults.h"
#include "clang/AST/Expr.h"
#include "llvm/ADT/SetVector.h"

using namespace clang;

namespace transver {
namespace {

class HiddenFaultFinder {
public:
  explicit HiddenFaultFinder(const ASTContext &Context) : Context(Context) {}

  /// The findings so far. Each pairs the name of a check (shared/Checks.def)
  /// with the reason why that check may miss a fault in the function.
  llvm::SetVector<std::pair<const char *, const char *>> Found;

  /// Inspects \p S and returns true if it may be a constant expression.
  bool walk(const Stmt *S, bool IsInLoop) {
    if (!S || isa<UnaryExprOrTypeTraitExpr>(S))
      return true;
    IsInLoop |= isa<WhileStmt, DoStmt, ForStmt>(S);
    if (const auto *Element = dyn_cast<ArraySubscriptExpr>(S))
      Indexed = Element->getBase()->IgnoreParens();
    const bool IsIndexed = Indexed == S;
    bool IsConstant = !isa<CallExpr>(S);
    for (const Stmt *Child : S->children())
      IsConstant &= walk(Child, IsInLoop);
    if (const auto *Ref = dyn_cast<DeclRefExpr>(S))
      return !isa<VarDecl>(Ref->getDecl()) || Ref->getType().isConstQualified();
    if (const auto *Cast = dyn_cast<CastExpr>(S);
        Cast && Cast->getCastKind() == CK_ArrayToPointerDecay && !IsIndexed &&
        !Cast->getSubExpr()->isLValue())
      Found.insert({"memory", "a pointer points into a temporary object"});
    if (const auto *Switch = dyn_cast<SwitchStmt>(S); Switch && IsInLoop)
      for (const Stmt *First : Switch->getBody()->children()) {
        if (!isa_and_nonnull<DeclStmt>(First))
          break;
        Found.insert({"unset", "a switch jumps over a declaration"});
      }
    if (isa<BinaryOperator, UnaryOperator>(S))
      checkOperation(*cast<Expr>(S), IsConstant);
    return IsConstant;
  }

private:
  void checkOperation(const Expr &E, bool IsConstant) {
    const auto *Binary = dyn_cast<BinaryOperator>(&E);
    const auto *Unary = dyn_cast<UnaryOperator>(&E);
    if (E.getType()->isComplexIntegerType() &&
        (Binary ? Binary->getOpcode() != BO_Assign && !Binary->isCommaOp()
                : Unary->getOpcode() != UO_Deref)) {
      Found.insert(
          {"overflow", "arithmetic on complex integers is not supported"});
      Found.insert(
          {"division", "arithmetic on complex integers is not supported"});
    }
    Expr::EvalResult Value, Amount;
    if (!IsConstant || !E.getType()->isIntegerType())
      return;
    constexpr const char *Folded = "a constant expression overflows";
    if (!Binary || !Binary->isShiftOp()) {
      if (E.EvaluateAsRValue(Value, Context) && Value.HasUndefinedBehavior)
        Found.insert({"overflow", Folded});
      return;
    }
    if (!Binary->getLHS()->EvaluateAsInt(Value, Context) ||
        !Binary->getRHS()->EvaluateAsInt(Amount, Context))
      return;
    const llvm::APSInt &Left = Value.Val.getInt(), &By = Amount.Val.getInt();
    const bool IsTooFar = By.isNegative() || By.uge(Left.getBitWidth());
    if (IsTooFar)
      Found.insert(
          {"shift",
           "the shift count of a constant expression is out of range"});
    if (Binary->getOpcode() == BO_Shl && Left.isSigned() &&
        (IsTooFar || Left.isNegative() ||
         Left.getActiveBits() + By.getZExtValue() >= Left.getBitWidth()))
      Found.insert({"overflow", Folded});
  }

  const ASTContext &Context;
  /// The base of the array subscript being inspected.
  const Stmt *Indexed = nullptr;
};

} // namespace

llvm::json::Array findHiddenFaults(const FunctionDecl &F) {
  HiddenFaultFinder Finder(F.getASTContext());
  Finder.walk(F.getBody(), false);
  llvm::json::Array All;
  for (auto [Check, Reason] : Finder.Found)
    All.push_back(llvm::json::Object{{"check", Check}, {"why", Reason}});
  return All;
}

} // namespace transver
