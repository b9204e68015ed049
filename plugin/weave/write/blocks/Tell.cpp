//===- Tell.cpp - TELL ----------------------------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/ast/Children.h"
#include "weave/unit/SiteText.h"
#include "weave/write/Explain.h"

using namespace clang;

namespace transver {
namespace {

/// Returns the truth value of the condition \p Whole, given that \p Op is the
/// branch taken for one of its atomic conditions. Returns std::nullopt if that
/// branch does not determine the value.
std::optional<bool> outcomeOf(const Expr *Whole, const Operation &Op) {
  if (!Whole)
    return {};
  Whole = Whole->IgnoreParenImpCasts();
  if (const auto *Atom = dyn_cast<Expr>(Op.Node);
      Atom && Atom->IgnoreParenImpCasts() == Whole)
    return Op.Truth;
  if (const Expr *Negated = operandOf(Whole, UO_LNot)) {
    const std::optional<bool> Inner = outcomeOf(Negated, Op);
    return Inner ? std::optional<bool>(!*Inner) : Inner;
  }
  const auto *B = dyn_cast<BinaryOperator>(Whole);
  if (!B || !B->isLogicalOp())
    return {};
  const std::optional<bool> Left = outcomeOf(B->getLHS(), Op);
  return Left == (B->getOpcode() == BO_LOr) ? Left : outcomeOf(B->getRHS(), Op);
}

/// Returns true if outcomeOf() can determine the value of the condition \p
/// Whole on every evaluation. That requires \p Whole to be built with `!`, `&&`
/// and `||` from simple, non-constant conditions.
bool endsInAtomicConditions(const Expr *Whole, const ASTContext &Context) {
  Whole = Whole->IgnoreParenImpCasts();
  if (const Expr *Negated = operandOf(Whole, UO_LNot))
    return endsInAtomicConditions(Negated, Context);
  const auto *B = dyn_cast<BinaryOperator>(Whole);
  if (B && B->isLogicalOp())
    return endsInAtomicConditions(B->getLHS(), Context) &&
           endsInAtomicConditions(B->getRHS(), Context);
  return !isa<AbstractConditionalOperator, StmtExpr>(Whole) &&
         !(B && B->isCommaOp()) && !Whole->isEvaluatable(Context);
}

bool isEmpty(const Stmt *S) {
  return isa_and_nonnull<NullStmt, CompoundStmt>(S) &&
         llvm::all_of(S->children(), isEmpty);
}

/// Returns the condition of the `if`, `while` or `for` statement \p S. Returns
/// null if there is none, or if the branches are empty, so that a witness
/// validator could not tell them apart: CPAchecker identifies a branch by its
/// first operation.
const Expr *getWitnessCondition(const Stmt *S) {
  if (const auto *If = dyn_cast_or_null<IfStmt>(S))
    return isEmpty(If->getThen()) && (!If->getElse() || isEmpty(If->getElse()))
               ? nullptr
               : If->getCond();
  return isa_and_nonnull<WhileStmt, ForStmt>(S) && !isEmpty(loopBody(S))
             ? controllingExpression(S)
             : nullptr;
}

Code emitStep(Firing &F, SourceLocation Where, StringRef Kind, StringRef Text) {
  return c::call("__transver_step", {placeArguments(Where, F.Unit),
                                     c::literal(F.Program.F.getName()),
                                     c::literal(Kind), c::literal(Text)});
}

/// Returns the code that traces which way a branch went (explain=branches).
Code emitBranchOutcome(Firing &F) {
  const Stmt *const At = F.S.E->Statement;
  const Expr *const Whole = getWitnessCondition(At);
  const std::optional<bool> Holds = outcomeOf(Whole, F.S.E->Op);
  if (!Holds || !endsInAtomicConditions(Whole, F.Context))
    return "((void)0)";
  const char *const Kind =
      *Holds                                                    ? "holds"
      : isa<IfStmt>(At) && isEmpty(cast<IfStmt>(At)->getElse()) ? "idles"
                                                                : "fails";
  return emitStep(
      F, At->getBeginLoc(), Kind,
      F.Unit.Tokens.text(F.Unit.RangeOf.of(Whole->IgnoreImplicit())));
}

} // namespace

Code expandTELL(Firing &F, const CExpr &Call) {
  if (!F.Unit.Opts.Explain)
    return "(void)0";
  F.Unit.Prims.markUsed(c::UsesExplain);
  const Operation &Op = F.S.E->Op;
  if (F.Unit.Opts.ExplainBranches && Op.K == Operation::Kind::Assume)
    return emitBranchOutcome(F);
  Codes Calls;
  const auto AddVariable = [&](const VarDecl *V) {
    if (!V->getType().isVolatileQualified() && V->getIdentifier())
      Calls.push_back(
          emitValue(F, V->getName(), F.Program.nameOf(V), V->getType()));
  };
  const bool IsEntry = Op.K == Operation::Kind::FunctionEntry,
             IsExit = Op.K == Operation::Kind::FunctionReturn;
  if (IsEntry)
    llvm::for_each(F.Program.F.parameters(), AddVariable);
  const Binding Bound =
      Call.Operands.size() == 2 ? F.bound(Call.Operands[1]->Number) : Binding();
  if (Bound.Variable)
    AddVariable(Bound.Variable);
  else if (Bound.E && !Bound.E->getType().isVolatileQualified())
    Calls.push_back(emitValue(
        F, IsExit ? "return value" : sourceOf(Bound.E->IgnoreParens(), F.Unit),
        F.operand(Bound.E), Bound.E->getType()));
  Calls.push_back(emitStep(F, locationOf(F.S, F.Program.F),
                           IsEntry                           ? "entry"
                           : IsExit                          ? "exit"
                           : Op.K == Operation::Kind::Assume ? "branch"
                           : Op.K == Operation::Kind::Call   ? "call"
                                                             : "operation",
                           textOf(Op, F.Context)));
  return c::parens(c::list(Calls));
}

} // namespace transver
