//===- LoopOutcome.cpp - The branches that decide a loop condition --------===//
// SPDX-License-Identifier: Apache-2.0

#include "product/LoopOutcome.h"
#include "support/ast/Children.h"

using namespace clang;

namespace transver {
namespace {

LoopOutcome negate(LoopOutcome O) {
  return O == LoopOutcome::Continues ? LoopOutcome::Exits
         : O == LoopOutcome::Exits   ? LoopOutcome::Continues
                                     : O;
}

/// Returns the outcome of the condition Cond, given that its atomic condition
/// Atom evaluates to Truth. Sets Found to whether Atom occurs in Cond.
LoopOutcome decide(const Expr *Cond, const Expr *Atom, bool Truth,
                   bool &Found) {
  // This also looks through `__extension__`, _Generic and
  // __builtin_choose_expr.
  Cond = Cond->IgnoreParenCasts();
  Found = false;
  if (Cond == Atom->IgnoreParenCasts()) {
    Found = true;
    return Truth ? LoopOutcome::Continues : LoopOutcome::Exits;
  }
  if (const Expr *Negated = operandOf(Cond, UO_LNot))
    return negate(decide(Negated, Atom, Truth, Found));
  if (const auto *B = dyn_cast<BinaryOperator>(Cond)) {
    if (B->getOpcode() == BO_Comma)
      return decide(B->getRHS(), Atom, Truth, Found);
    if (!B->isLogicalOp())
      return LoopOutcome::Undecided;
    LoopOutcome Left = decide(B->getLHS(), Atom, Truth, Found);
    LoopOutcome Decisive =
        B->getOpcode() == BO_LAnd ? LoopOutcome::Exits : LoopOutcome::Continues;
    if (Found)
      return Left == Decisive ? Left : LoopOutcome::Undecided;
    return decide(B->getRHS(), Atom, Truth, Found);
  }
  if (const auto *C = dyn_cast<BinaryConditionalOperator>(Cond)) {
    decide(C->getCommon(), Atom, Truth, Found);
    if (Found)
      return Truth ? LoopOutcome::Continues : LoopOutcome::Undecided;
    return decide(C->getFalseExpr(), Atom, Truth, Found);
  }
  if (const auto *C = dyn_cast<ConditionalOperator>(Cond)) {
    decide(C->getCond(), Atom, Truth, Found);
    if (Found)
      return LoopOutcome::Undecided;
    LoopOutcome First = decide(C->getTrueExpr(), Atom, Truth, Found);
    return Found ? First : decide(C->getFalseExpr(), Atom, Truth, Found);
  }
  return LoopOutcome::Undecided;
}

} // namespace

LoopOutcome loopOutcome(const Edge &E) {
  if (E.Op.K != Operation::Kind::Assume || !E.Op.Node || !E.Statement ||
      isa<Expr>(E.Statement))
    return LoopOutcome::Undecided;
  const Expr *Cond = controllingExpression(E.Statement);
  const auto *Atom = dyn_cast<Expr>(E.Op.Node);
  bool Found;
  return Cond && Atom ? decide(Cond, Atom, E.Op.Truth, Found)
                      : LoopOutcome::Undecided;
}

bool beginsIteration(const Location &L) {
  if (!L.IsLoopHead)
    return false;
  const auto *For = dyn_cast_or_null<ForStmt>(L.Loop);
  return !L.Loop || isa<DoStmt>(L.Loop) || (For && !For->getCond());
}

} // namespace transver
