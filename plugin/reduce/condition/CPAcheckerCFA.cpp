//===- CPAcheckerCFA.cpp - Model of CPAchecker's CFA ----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "reduce/condition/CPAcheckerCFA.h"
#include "cfa/EvaluationOrder.h"
#include "support/ast/Children.h"
#include "llvm/ADT/STLExtras.h"

using namespace clang;

namespace transver {

/// Strips parentheses and casts from the atomic branch condition \p Atom, so
/// that TransVer's CFA and this model of CPAchecker's CFA use the same key for
/// it.
static const Expr *keyOf(const Expr *Atom) { return Atom->IgnoreParenCasts(); }

bool canBranch(const Stmt *S) {
  if (!S || isa<UnaryExprOrTypeTraitExpr>(S))
    return false;
  if (const auto *B = dyn_cast<BinaryOperator>(S); B && B->isLogicalOp())
    return true;
  if (const auto *Call = dyn_cast<CallExpr>(S)) {
    const FunctionDecl *F = Call->getDirectCallee();
    if (!F || F->isDefined())
      return true;
  }
  return isa<AbstractConditionalOperator>(S) || isa<StmtExpr>(S) ||
         llvm::any_of(S->children(), canBranch);
}

CPAcheckerCFA::CPAcheckerCFA(const FunctionDecl &F, ASTContext &Context,
                             const TextTable &Texts, SpellingFn GetSpellings)
    : Context(Context), Texts(Texts), GetSpellings(GetSpellings) {
  visitStatement(F.getBody());
}

//===----------------------------------------------------------------------===//
// Queries
//===----------------------------------------------------------------------===//

bool CPAcheckerCFA::getOutcomes(const Expr *Atom, bool Truth,
                                llvm::SmallVectorImpl<Outcome> &Into) const {
  auto Found = Atoms.find(keyOf(Atom));
  if (Found == Atoms.end() || OutOfOrder.count(Atom))
    return false;
  Next N = Truth ? Found->second.first : Found->second.second;
  while (N.L) {
    const Leaf &L = *N.L;
    // Account for the negations between the whole condition and this operand.
    bool Holds = N.Truth != L.IsNegated;
    const Root &R = *L.Parent;
    if (!L.IsConstant)
      Into.push_back(
          {Holds ? &R.Holds : &R.Fails, Holds ? &R.Fails : &R.Holds});
    N = L.Ends[N.Truth] ? R.Then[Holds] : Next();
  }
  return true;
}

//===----------------------------------------------------------------------===//
// Labels
//===----------------------------------------------------------------------===//

CPAcheckerCFA::Root *CPAcheckerCFA::addRoot(const Expr *E) {
  Root &R = Roots.emplace_back();
  auto Add = [&](Ids &To, llvm::StringRef Text) {
    if (unsigned Id = Texts.find(Text))
      To.push_back(Id);
  };
  for (const std::string &Text : GetSpellings(E)) {
    Add(R.Holds, Text);
    Add(R.Fails, "!(" + Text + ")");
    // CPAchecker removes a negation by dropping the first two characters and
    // the last one, even if the parentheses do not match.
    if (llvm::StringRef(Text).substr(0, 2) == "!(")
      Add(R.Fails, llvm::StringRef(Text).drop_front(2).drop_back());
  }
  return &R;
}

const CPAcheckerCFA::EnclosingText *
CPAcheckerCFA::enclosingText(const Stmt *Text, const EnclosingText *Outer,
                             bool IsPrinted) {
  EnclosingText &New =
      TextStorage.emplace_back(EnclosingText{{}, Outer, IsPrinted});
  for (const std::string &Spelling : GetSpellings(Text))
    if (unsigned Id = Texts.find(Spelling))
      New.Text.push_back(Id);
  return &New;
}

//===----------------------------------------------------------------------===//
// Conditions
//===----------------------------------------------------------------------===//

void CPAcheckerCFA::visitWholeCondition(const Expr *E, Next IfTrue,
                                        Next IfFalse) {
  Root *R = addRoot(E);
  R->Then[1] = IfTrue;
  R->Then[0] = IfFalse;
  visitCondition(E, R, enclosingText(E, nullptr), /*IsNegated=*/false, true,
                 true);
}

/// Visits \p E, which is the branch condition \p R itself or one of its
/// operands under `&&`, `||` and `!`. \p TrueEnds and \p FalseEnds state
/// whether the respective value of \p E decides the whole condition.
void CPAcheckerCFA::visitCondition(const Expr *E, const Root *R,
                                   const EnclosingText *In, bool IsNegated,
                                   bool TrueEnds, bool FalseEnds) {
  E = E->IgnoreParenImpCasts();
  if (const Expr *Negated = operandOf(E, UO_LNot))
    return visitCondition(Negated, R, In, !IsNegated, FalseEnds, TrueEnds);
  if (const auto *B = dyn_cast<BinaryOperator>(E); B && B->isLogicalOp()) {
    bool And = B->getOpcode() == BO_LAnd;
    visitCondition(B->getLHS(), R, In, IsNegated, !And && TrueEnds,
                   And && FalseEnds);
    return visitCondition(B->getRHS(), R, In, IsNegated, TrueEnds, FalseEnds);
  }
  Leaves.push_back({R, IsNegated, {FalseEnds, TrueEnds}});
  Leaf *L = &Leaves.back();
  L->IsConstant = foldedValue(E, Context).has_value();
  visitTested(E, {L, true}, {L, false}, In);
}

/// Visits \p E, the first operand of `E ?: x`.
void CPAcheckerCFA::visitCommon(const Expr *E, Next IfTrue,
                                const EnclosingText *In) {
  visitValue(E, In);
  Root *R = addRoot(E);
  R->Then[1] = IfTrue;
  Leaves.push_back({R, false, {true, true}});
  Atoms[keyOf(E)] = {{&Leaves.back(), true}, {&Leaves.back(), false}};
}

/// Visits \p E, whose value CPAchecker computes and then tests, taking the
/// branch outcome \p IfTrue or \p IfFalse. TransVer's CFA instead branches
/// directly on the atomic conditions in \p E.
void CPAcheckerCFA::visitTested(const Expr *E, Next IfTrue, Next IfFalse,
                                const EnclosingText *In) {
  E = stripConditionCasts(E);
  if (const Expr *Negated = operandOf(E, UO_LNot))
    return visitTested(Negated, IfFalse, IfTrue, In);
  if (const auto *B = dyn_cast<BinaryOperator>(E)) {
    if (B->getOpcode() == BO_Comma) {
      visitValue(B->getLHS(), enclosingText(B->getLHS(), In));
      return visitTested(B->getRHS(), IfTrue, IfFalse,
                         enclosingText(B->getRHS(), In));
    }
    if (B->isLogicalOp()) {
      bool And = B->getOpcode() == BO_LAnd;
      visitWholeCondition(B->getLHS(), And ? Next() : IfTrue,
                          And ? IfFalse : Next());
      return visitWholeCondition(B->getRHS(), IfTrue, IfFalse);
    }
  }
  if (const auto *C = dyn_cast<ConditionalOperator>(E)) {
    visitWholeCondition(C->getCond(), {}, {});
    visitTested(C->getTrueExpr(), IfTrue, IfFalse,
                printed(C->getTrueExpr(), In));
    return visitTested(C->getFalseExpr(), IfTrue, IfFalse,
                       printed(C->getFalseExpr(), In));
  }
  if (const auto *C = dyn_cast<BinaryConditionalOperator>(E)) {
    visitCommon(C->getCommon(), IfTrue, In);
    return visitTested(C->getFalseExpr(), IfTrue, IfFalse,
                       printed(C->getFalseExpr(), In));
  }
  Atoms[keyOf(E)] = {IfTrue, IfFalse};
  if (Swapped)
    OutOfOrder.insert(E->IgnoreParens());
  visitValue(E, In);
}

//===----------------------------------------------------------------------===//
// Values and statements
//===----------------------------------------------------------------------===//

void CPAcheckerCFA::visitChildren(const Stmt *S, const EnclosingText *In) {
  for (const Stmt *Child : S->children()) {
    if (const auto *E = dyn_cast_or_null<Expr>(Child))
      visitValue(E, In);
    else if (Child)
      visitStatement(Child);
  }
}

void CPAcheckerCFA::visitValue(const Expr *E, const EnclosingText *In) {
  if (!E || isa<UnaryExprOrTypeTraitExpr>(E))
    return;
  EnclosingTexts[E] = In;
  if (Swapped)
    OutOfOrder.insert(E);
  if (const auto *S = dyn_cast<StmtExpr>(E))
    return visitStatement(S->getSubStmt());
  if (const auto *Opaque = dyn_cast<OpaqueValueExpr>(E))
    return visitValue(Opaque->getSourceExpr(), In);
  if (const auto *List = dyn_cast<InitListExpr>(E);
      List && List->getSemanticForm())
    return visitChildren(List->getSemanticForm(), In);
  if (const auto *C = dyn_cast<ConditionalOperator>(E)) {
    visitWholeCondition(C->getCond(), {}, {});
    visitValue(C->getTrueExpr(), printed(C->getTrueExpr(), In));
    return visitValue(C->getFalseExpr(), printed(C->getFalseExpr(), In));
  }
  if (const auto *C = dyn_cast<BinaryConditionalOperator>(E)) {
    visitCommon(C->getCommon(), {}, In);
    return visitValue(C->getFalseExpr(), printed(C->getFalseExpr(), In));
  }
  const auto *B = dyn_cast<BinaryOperator>(E);
  if (!B)
    return visitChildren(E, In);
  if (B->isLogicalOp()) {
    visitWholeCondition(B->getLHS(), {}, {});
    return visitWholeCondition(B->getRHS(), {}, {});
  }
  if (B->getOpcode() == BO_Comma) {
    visitValue(B->getLHS(), enclosingText(B->getLHS(), In));
    return visitValue(B->getRHS(), printed(B->getRHS(), In));
  }
  // CPAchecker always evaluates the left operand first.
  bool Other =
      takesRightFirst(*B) && canBranch(B->getLHS()) && canBranch(B->getRHS());
  Swapped += Other;
  visitChildren(E, In);
  Swapped -= Other;
}

void CPAcheckerCFA::visitStatement(const Stmt *S) {
  if (!S)
    return;
  if (const auto *E = dyn_cast<Expr>(S))
    return visitValue(E, enclosingText(S, nullptr));
  if (isa<ReturnStmt, DeclStmt, AsmStmt>(S)) {
    const EnclosingText *In = enclosingText(S, nullptr);
    EnclosingTexts[S] = In;
    if (const auto *D = dyn_cast<DeclStmt>(S)) {
      for (const Decl *One : D->decls())
        if (const auto *V = dyn_cast<VarDecl>(One); V && !V->hasGlobalStorage())
          visitValue(V->getInit(), In);
      return;
    }
    return visitChildren(S, In);
  }
  if (isa<IfStmt, WhileStmt, DoStmt>(S)) {
    const Expr *Cond = controllingExpression(S);
    visitWholeCondition(Cond, {}, {});
    for (const Stmt *Child : S->children())
      if (Child != Cond)
        visitStatement(Child);
    return;
  }
  if (const auto *For = dyn_cast<ForStmt>(S)) {
    visitStatement(For->getInit());
    const Expr *Cond = For->getCond();
    while (Cond) {
      const auto *B = dyn_cast<BinaryOperator>(Cond);
      if (!B || B->getOpcode() != BO_Comma)
        break;
      visitStatement(B->getLHS());
      Cond = B->getRHS();
    }
    if (Cond)
      visitWholeCondition(Cond, {}, {});
    visitStatement(For->getInc());
    return visitStatement(For->getBody());
  }
  if (const auto *Switch = dyn_cast<SwitchStmt>(S)) {
    visitValue(Switch->getCond(), enclosingText(S, nullptr));
    return visitStatement(Switch->getBody());
  }
  if (const auto *Case = dyn_cast<SwitchCase>(S))
    return visitStatement(Case->getSubStmt());
  visitChildren(S, nullptr);
}

} // namespace transver
