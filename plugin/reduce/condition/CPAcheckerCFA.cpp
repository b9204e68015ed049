//===- CPAcheckerCFA.cpp - Model of CPAchecker's CFA ----------------------===//

#include "reduce/condition/CPAcheckerCFA.h"
#include "Compat.h"
#include "cfa/EvaluationOrder.h"
#include "llvm/ADT/STLExtras.h"

using namespace clang;

namespace transver {
namespace {

/// Normalizes an atom, so that our CFA and this traversal use the same key for
/// it.
const Expr *keyOf(const Expr *Atom) { return Atom->IgnoreParenCasts(); }

} // namespace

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

Mirror::Mirror(const FunctionDecl &F, ASTContext &Context,
               const TextTable &Texts, Spell Spelled)
    : Context(Context), Texts(Texts), Spelled(Spelled) {
  statement(F.getBody());
}

//===----------------------------------------------------------------------===//
// Queries
//===----------------------------------------------------------------------===//

bool Mirror::outcomes(const Expr *Atom, bool Truth,
                      llvm::SmallVectorImpl<Outcome> &Into) const {
  auto Found = Atoms.find(keyOf(Atom));
  if (Found == Atoms.end() || OutOfOrder.count(Atom))
    return false;
  Next N = Truth ? Found->second.first : Found->second.second;
  while (N.L) {
    const Leaf &L = *N.L;
    bool Holds = N.Truth != L.IsNegated; // The outcome of the Root's text.
    const Root &R = *L.Of;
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

Mirror::Root *Mirror::root(const Expr *E) {
  Roots.emplace_back();
  Root &R = Roots.back();
  std::vector<std::string> Spellings;
  Spelled(E, Spellings);
  auto Add = [&](Ids &To, llvm::StringRef Text) {
    if (unsigned Id = Texts.find(Text))
      To.push_back(Id);
  };
  for (const std::string &Text : Spellings) {
    Add(R.Holds, Text);
    Add(R.Fails, "!(" + Text + ")");
    // CPAchecker removes a negation by dropping the first two characters and
    // the last one, even if the parentheses do not match.
    if (llvm::StringRef(Text).substr(0, 2) == "!(")
      Add(R.Fails, llvm::StringRef(Text).drop_front(2).drop_back());
  }
  return &R;
}

const Mirror::Around *Mirror::around(const Stmt *Text, const Around *Outer,
                                     bool IsPrinted) {
  Places.emplace_back();
  Around &New = Places.back();
  New.Outer = Outer;
  New.IsPrinted = IsPrinted;
  std::vector<std::string> Spellings;
  Spelled(Text, Spellings);
  for (const std::string &Spelling : Spellings)
    if (unsigned Id = Texts.find(Spelling))
      New.Text.push_back(Id);
  return &New;
}

//===----------------------------------------------------------------------===//
// Conditions
//===----------------------------------------------------------------------===//

void Mirror::wholeCondition(const Expr *E, Next IfTrue, Next IfFalse) {
  Root *R = root(E);
  R->Then[1] = IfTrue;
  R->Then[0] = IfFalse;
  condition(E, R, around(E, nullptr), /*IsNegated=*/false, true, true);
}

/// Visits E, an operand of `&&`, `||` or `!` within the condition R.
void Mirror::condition(const Expr *E, const Root *R, const Around *In,
                       bool IsNegated, bool TrueEnds, bool FalseEnds) {
  E = E->IgnoreParenImpCasts();
  if (const auto *U = dyn_cast<UnaryOperator>(E);
      U && U->getOpcode() == UO_LNot)
    return condition(U->getSubExpr(), R, In, !IsNegated, FalseEnds, TrueEnds);
  if (const auto *B = dyn_cast<BinaryOperator>(E); B && B->isLogicalOp()) {
    bool And = B->getOpcode() == BO_LAnd;
    condition(B->getLHS(), R, In, IsNegated, !And && TrueEnds,
              And && FalseEnds);
    return condition(B->getRHS(), R, In, IsNegated, TrueEnds, FalseEnds);
  }
  Leaves.push_back({R, IsNegated, {FalseEnds, TrueEnds}});
  Leaf *L = &Leaves.back();
  L->IsConstant = foldedValue(E, Context).has_value();
  tested(E, {L, true}, {L, false}, In);
}

/// Visits E, whose value is tested by the given branches. Our CFA branches
/// directly on the atoms of E instead of computing that value.
void Mirror::tested(const Expr *E, Next IfTrue, Next IfFalse,
                    const Around *In) {
  E = stripConditionCasts(E);
  if (const auto *U = dyn_cast<UnaryOperator>(E);
      U && U->getOpcode() == UO_LNot)
    return tested(U->getSubExpr(), IfFalse, IfTrue, In);
  if (const auto *B = dyn_cast<BinaryOperator>(E)) {
    if (B->getOpcode() == BO_Comma) {
      value(B->getLHS(), around(B->getLHS(), In));
      return tested(B->getRHS(), IfTrue, IfFalse, around(B->getRHS(), In));
    }
    if (B->isLogicalOp()) {
      bool And = B->getOpcode() == BO_LAnd;
      wholeCondition(B->getLHS(), And ? Next() : IfTrue,
                     And ? IfFalse : Next());
      return wholeCondition(B->getRHS(), IfTrue, IfFalse);
    }
  }
  if (const auto *C = dyn_cast<ConditionalOperator>(E)) {
    wholeCondition(C->getCond(), {}, {});
    tested(C->getTrueExpr(), IfTrue, IfFalse,
           around(C->getTrueExpr(), In, /*IsPrinted=*/true));
    return tested(C->getFalseExpr(), IfTrue, IfFalse,
                  around(C->getFalseExpr(), In, /*IsPrinted=*/true));
  }
  if (const auto *C = dyn_cast<BinaryConditionalOperator>(E)) {
    value(C->getCommon(), In);
    Root *R = root(C->getCommon());
    R->Then[1] = IfTrue;
    Leaves.push_back({R, false, {true, true}});
    Atoms[keyOf(C->getCommon())] = {{&Leaves.back(), true},
                                    {&Leaves.back(), false}};
    return tested(C->getFalseExpr(), IfTrue, IfFalse,
                  around(C->getFalseExpr(), In, /*IsPrinted=*/true));
  }
  Atoms[keyOf(E)] = {IfTrue, IfFalse};
  if (Swapped)
    OutOfOrder.insert(E->IgnoreParens());
  value(E, In);
}

//===----------------------------------------------------------------------===//
// Values and statements
//===----------------------------------------------------------------------===//

void Mirror::children(const Stmt *S, const Around *In) {
  for (const Stmt *Child : S->children()) {
    if (const auto *E = dyn_cast_or_null<Expr>(Child))
      value(E, In);
    else if (Child)
      statement(Child);
  }
}

void Mirror::value(const Expr *E, const Around *In) {
  if (!E || isa<UnaryExprOrTypeTraitExpr>(E))
    return;
  Arounds[E] = In;
  if (Swapped)
    OutOfOrder.insert(E);
  if (const auto *S = dyn_cast<StmtExpr>(E))
    return statement(S->getSubStmt());
  if (const auto *Opaque = dyn_cast<OpaqueValueExpr>(E))
    return Opaque->getSourceExpr() ? value(Opaque->getSourceExpr(), In)
                                   : void();
  if (const auto *List = dyn_cast<InitListExpr>(E);
      List && List->getSemanticForm())
    return children(List->getSemanticForm(), In);
  if (const auto *C = dyn_cast<ConditionalOperator>(E)) {
    wholeCondition(C->getCond(), {}, {});
    value(C->getTrueExpr(), around(C->getTrueExpr(), In, /*IsPrinted=*/true));
    return value(C->getFalseExpr(),
                 around(C->getFalseExpr(), In, /*IsPrinted=*/true));
  }
  if (const auto *C = dyn_cast<BinaryConditionalOperator>(E)) {
    value(C->getCommon(), In);
    Leaves.push_back({root(C->getCommon()), false, {true, true}});
    Atoms[keyOf(C->getCommon())] = {{&Leaves.back(), true},
                                    {&Leaves.back(), false}};
    return value(C->getFalseExpr(),
                 around(C->getFalseExpr(), In, /*IsPrinted=*/true));
  }
  const auto *B = dyn_cast<BinaryOperator>(E);
  if (!B)
    return children(E, In);
  if (B->isLogicalOp()) {
    wholeCondition(B->getLHS(), {}, {});
    return wholeCondition(B->getRHS(), {}, {});
  }
  if (B->getOpcode() == BO_Comma) {
    value(B->getLHS(), around(B->getLHS(), In));
    return value(B->getRHS(), around(B->getRHS(), In, /*IsPrinted=*/true));
  }
  // CPAchecker always evaluates the left operand first.
  bool Other =
      takesRightFirst(*B) && canBranch(B->getLHS()) && canBranch(B->getRHS());
  Swapped += Other;
  children(E, In);
  Swapped -= Other;
}

void Mirror::statement(const Stmt *S) {
  if (!S)
    return;
  if (const auto *E = dyn_cast<Expr>(S))
    return value(E, around(S, nullptr));
  if (isa<ReturnStmt>(S) || isa<DeclStmt>(S) || isa<AsmStmt>(S)) {
    const Around *In = around(S, nullptr);
    Arounds[S] = In;
    if (const auto *D = dyn_cast<DeclStmt>(S)) {
      for (const Decl *One : D->decls())
        if (const auto *V = dyn_cast<VarDecl>(One); V && !V->hasGlobalStorage())
          value(V->getInit(), In);
      return;
    }
    return children(S, In);
  }
  if (const auto *If = dyn_cast<IfStmt>(S)) {
    wholeCondition(If->getCond(), {}, {});
    statement(If->getThen());
    return statement(If->getElse());
  }
  if (const auto *While = dyn_cast<WhileStmt>(S)) {
    wholeCondition(While->getCond(), {}, {});
    return statement(While->getBody());
  }
  if (const auto *Do = dyn_cast<DoStmt>(S)) {
    wholeCondition(Do->getCond(), {}, {});
    return statement(Do->getBody());
  }
  if (const auto *For = dyn_cast<ForStmt>(S)) {
    statement(For->getInit());
    const Expr *Cond = For->getCond();
    while (Cond) {
      const auto *B = dyn_cast<BinaryOperator>(Cond);
      if (!B || B->getOpcode() != BO_Comma)
        break;
      statement(B->getLHS());
      Cond = B->getRHS();
    }
    if (Cond)
      wholeCondition(Cond, {}, {});
    statement(For->getInc());
    return statement(For->getBody());
  }
  if (const auto *Switch = dyn_cast<SwitchStmt>(S)) {
    value(Switch->getCond(), around(S, nullptr));
    return statement(Switch->getBody());
  }
  if (const auto *Case = dyn_cast<SwitchCase>(S))
    return statement(Case->getSubStmt());
  children(S, nullptr);
}

} // namespace transver
