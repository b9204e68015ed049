//===- Branches.cpp - Sites on the branches of conditions and switches ----===//
// SPDX-License-Identifier: Apache-2.0

#include "support/Compat.h"
#include "support/ast/Children.h"
#include "weave/place/FunctionWeave.h"
#include <map>

using namespace clang;

namespace transver {
namespace {

/// Returns true if the loop body \p S contains a `break` that exits that loop.
bool containsBreak(const Stmt *S) {
  if (!S)
    return false;
  if (isa<BreakStmt>(S))
    return true;
  // A statement expression before a nested loop or switch may break out of ours.
  if (const auto *For = dyn_cast<ForStmt>(S))
    return containsBreak(For->getInit());
  if (const auto *Switch = dyn_cast<SwitchStmt>(S))
    return containsBreak(Switch->getCond());
  if (isa<WhileStmt, DoStmt>(S))
    return false;
  return llvm::any_of(S->children(), containsBreak);
}

/// Collects the atomic conditions that determine the outcome of \p Cond.
void collectAtoms(const Expr *Cond,
                  llvm::SmallVectorImpl<const Expr *> &Atoms) {
  // Look through casts, as the CFA does when it splits a condition.
  const Expr *Whole = Cond->IgnoreParenImpCasts();
  Cond = Cond->IgnoreParenCasts();
  if (const Expr *Negated = operandOf(Cond, UO_LNot))
    return collectAtoms(Negated, Atoms);
  if (const auto *C = dyn_cast<BinaryConditionalOperator>(Cond)) {
    collectAtoms(C->getCommon(), Atoms);
    return collectAtoms(C->getFalseExpr(), Atoms);
  }
  if (const auto *B = dyn_cast<BinaryOperator>(Cond)) {
    if (B->getOpcode() == BO_Comma)
      return collectAtoms(B->getRHS(), Atoms);
    if (B->isLogicalOp()) {
      collectAtoms(B->getLHS(), Atoms);
      return collectAtoms(B->getRHS(), Atoms);
    }
  }
  if (const auto *C = dyn_cast<ConditionalOperator>(Cond)) {
    collectAtoms(C->getCond(), Atoms);
    collectAtoms(C->getTrueExpr(), Atoms);
    return collectAtoms(C->getFalseExpr(), Atoms);
  }
  Atoms.push_back(Whole);
}

/// Returns true if two sites take the same transitions in the same states.
bool reactAlike(const Site &A, const Site &B) {
  const auto AreSame = [](const Reaction &X, const Reaction &Y) {
    return X.States == Y.States &&
           sameAlternatives(X.Alternatives, Y.Alternatives);
  };
  return A.Dynamic == B.Dynamic &&
         std::equal(A.Reactions.begin(), A.Reactions.end(), B.Reactions.begin(),
                    B.Reactions.end(), AreSame);
}

/// Returns the C code for the switch label \p Label, such as `case 1:` or `case
/// 1 ... 3:`. Returns `default:` if \p Label is the default label or null.
Code labelOf(const SwitchCase *Label, const ASTContext &Context) {
  const auto Value = [&](const Expr *E) -> Code {
    llvm::APSInt Number;
    compat::evaluateInt(*E, Context, Number);
    // The minimum value cannot be written as a literal.
    if (Number.isSigned() && Number.isMinSignedValue())
      return minOf(E->getType(), Context);
    return c::quote(Number.isUnsigned() ? "$0u" : "$0",
                    llvm::toString(Number, 10));
  };
  const auto *Case = dyn_cast_or_null<CaseStmt>(Label);
  if (!Case)
    return "default:";
  return Case->getRHS() ? c::quote("case $0 ... $1:", Value(Case->getLHS()),
                                   Value(Case->getRHS()))
                        : c::quote("case $0:", Value(Case->getLHS()));
}

} // namespace

void weaveCondition(FunctionWeave &W, const Expr *E, Use U,
                    const SiteList &Sites, bool IsValueNeeded) {
  const QualType Type = decayed(E->getType().getUnqualifiedType(), W.Context);
  if (IsValueNeeded && !W.Temps.canDeclare(Type, U))
    return W.Outcomes.refuse(
        Sites, "the value of the condition cannot be stored in a temporary");
  Codes WhenTrue, WhenFalse;
  for (const Site *S : Sites)
    (S->E->Op.Truth ? WhenTrue : WhenFalse).append(W.Write.calls(S, "C"));
  if (WhenTrue.empty() && WhenFalse.empty())
    return;
  const TokenRange R = W.Unit.RangeOf.of(E);
  if (IsValueNeeded)
    return W.Unit.Edits.replace(
        R, c::quote("($0 = $1, $0 ? ($2) : ($3), $0)",
                    W.Temps.temporary(Type, U, "condition"), c::tokens(R),
                    c::block(WhenTrue), c::block(WhenFalse)));
  const bool IsPrimary =
      !W.FormBuilder.isPlaced(E) &&
      isa<DeclRefExpr, CallExpr, MemberExpr, ArraySubscriptExpr>(E);
  W.Unit.Edits.replace(
      R, c::quote(WhenFalse.empty()  ? "($0 && ($1, 1))"
                  : WhenTrue.empty() ? "($0 || ($2, 0))"
                                     : "($0 ? ($1, 1) : ($2, 0))",
                  IsPrimary ? c::tokens(R) : c::parens(c::tokens(R)),
                  c::sequence(WhenTrue), c::sequence(WhenFalse)));
}

void weaveSwitch(FunctionWeave &W, const SwitchStmt *S, Frame &Fr) {
  // Code after a case label would also run on fall-through. Instead, pass the
  // controlling value to a helper that switches over the same labels.
  Codes Cases;
  llvm::DenseSet<const SwitchCase *> Handled;
  bool HasDefault = false;
  for (const Site *At : W.Sites.OnSwitch.lookup(S)) {
    const Code Text = W.Write.statement(*At);
    if (Text.empty())
      continue;
    const SwitchCase *C = At->E->Op.Case;
    Handled.insert(C);
    HasDefault |= !isa_and_nonnull<CaseStmt>(C);
    Cases.push_back(c::statements("$0 $1 break;", labelOf(C, W.Context), Text));
    W.Outcomes.woven(*At, "C");
  }
  if (Cases.empty())
    return;
  // List the remaining cases too, so that they do not reach `default`.
  for (const SwitchCase *C = S->getSwitchCaseList(); C && HasDefault;
       C = C->getNextSwitchCase())
    if (isa<CaseStmt>(C) && !Handled.count(C))
      Cases.push_back(c::statements("$0 break;", labelOf(C, W.Context)));
  const Expr *Cond = S->getCond();
  const Code Name = W.Unit.Shared.function(
      "switch", "void",
      c::quote("$0 value", typeName(Cond->getType(), W.Context)),
      c::statements("{ switch (value) $0 }", c::braces(c::sequence(Cases))));
  const Use U{&Fr, false, true};
  if (W.Program.isRepeatable(Cond) && U.isFirst())
    return Fr.Before.push_back(
        c::statement(c::call(Name, W.Program.textOf(Cond))));
  Form F;
  F.Value = W.FormBuilder.hold(Cond, U, /*MustHold=*/true, F.Steps);
  F.Steps.push_back(c::call(Name, F.Value));
  W.FormBuilder.place(Cond->IgnoreImplicit(), F);
}

void takeConditionLines(FunctionWeave &W, const Expr *Cond, const Stmt *S,
                        Frame &Fr) {
  if (W.Sites.OnCondition.empty())
    return;
  const auto *If = dyn_cast<IfStmt>(S);
  const Stmt *Body = If ? If->getThen() : loopBody(S),
             *Else = If ? If->getElse() : nullptr;
  llvm::SmallVector<const Expr *, 4> Atoms;
  collectAtoms(Cond, Atoms);
  bool IsAtomic = Atoms.size() == 1 && Atoms[0] == Cond->IgnoreParenImpCasts();

  // Each atomic condition (an operand of `&&`, `||` or `!`) has its own sites
  // to instrument. Group the sites by branch outcome and by automaton. If all
  // sites of a group take the same transitions, one statement serves for the
  // whole group.
  std::map<std::pair<bool, unsigned>, SiteList> Groups;
  for (const Expr *Atom : Atoms)
    for (const Site *At : W.Sites.OnCondition.lookup(Atom)) {
      bool GoesOn = At->E->Op.Truth;
      if (!IsAtomic) {
        Trigger::Kind Kind = At->Reactions[0].Alternatives[0].T->When->K;
        if (Kind != Trigger::Kind::Cond && Kind != Trigger::Kind::NotCond)
          continue;
        GoesOn = Kind == Trigger::Kind::Cond;
      }
      Groups[{GoesOn, At->Automaton}].push_back(At);
    }
  llvm::DenseSet<const Site *> Taken;
  for (auto &[Key, Group] : Groups) {
    Codes *Lines = nullptr;
    if (Key.first)
      Lines = &W.Sites.BodyLines[Body];
    else if (!If && !containsBreak(Body) && Fr.TempOwner == &Fr)
      Lines = &Fr.After;
    else if (Else && !isa<IfStmt>(Else))
      Lines = &W.Sites.BodyLines[Else];
    bool Alike = true;
    for (const Site *At : Group)
      Alike &= reactAlike(*At, *Group[0]);
    if (!Lines || !Alike)
      continue;
    const Codes Written = W.Write.statements(Group[0]);
    if (Written.empty())
      continue;
    Lines->append(Written);
    for (const Site *At : Group) {
      Taken.insert(At);
      W.Outcomes.settle(*At);
    }
  }
  for (const Expr *Atom : Atoms)
    llvm::erase_if(W.Sites.OnCondition[Atom],
                   [&](const Site *At) { return Taken.count(At); });
}

} // namespace transver
