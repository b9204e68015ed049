//===- OpenMP.cpp - Weaving OpenMP directives -----------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/ast/Children.h"
#include "weave/place/Walk.h"
#include "llvm/ADT/ScopeExit.h"

using namespace clang;

namespace transver {

void StatementWalk::visitOpenMP(const OMPExecutableDirective *S, Frame &Fr) {
  // Clauses are part of a pragma and cannot be edited, so check their
  // expressions before the directive.
  W.Program.InClause = true;
  for (const OMPClause *Clause : S->clauses())
    if (Clause)
      for (const Stmt *Child : const_cast<OMPClause *>(Clause)->children())
        if (const auto *E = dyn_cast_or_null<Expr>(Child)) {
          bool Seen = Fr.ImpureSeen;
          // Ignore the side effects of helper expressions that Clang adds to a
          // clause.
          if (!Expressions.visit(E, Use{&Fr, false, true}.mustHoist()).Woven)
            Fr.ImpureSeen = Seen;
        }
  W.Program.InClause = false;
  if (S->isStandaloneDirective())
    return finishStandaloneDirective(S, Fr);
  const Stmt *Body = S->getRawStmt();
  if (const auto *Loop = dyn_cast<OMPLoopBasedDirective>(S)) {
    // OpenMP requires the loops of a loop directive to be in canonical form and
    // perfectly nested, so no code can be inserted into their headers or
    // between them.
    const Stmt *Parent = S;
    Codes Around;
    for (unsigned Count = Loop->getLoopsNumber(); Count; --Count) {
      for (const Stmt *Inner = nullptr; Inner != Body;) {
        Inner = Body;
        if (const auto *Captured = dyn_cast<CapturedStmt>(Body))
          Body = Captured->getCapturedStmt();
        else if (const auto *Canonical = dyn_cast<OMPCanonicalLoop>(Body))
          Body = Canonical->getLoopStmt();
        else if (const auto *Block = dyn_cast<CompoundStmt>(Body);
                 Block && Block->size() == 1 &&
                 isa<ForStmt>(Block->body_front()))
          Body = Block->body_front();
      }
      const auto *For = dyn_cast<ForStmt>(Body);
      if (!For)
        break;
      visitCanonicalLoop(For, Fr, Around);
      Parent = For;
      Body = For->getBody();
    }
    return visitStmt(Body, Parent);
  }
  if (isa<OMPAtomicDirective>(S)) {
    // OpenMP allows only certain statement forms after `#pragma omp atomic`, so
    // insert the checks before the directive.
    Use Ahead = Use{&Fr, false, false}.mustHoist();
    if (const auto *Block = dyn_cast<CompoundStmt>(Body)) {
      for (const Stmt *Child : Block->body())
        if (const auto *E = dyn_cast<Expr>(Child)) {
          const bool Seen = Fr.ImpureSeen;
          Expressions.visit(E, Ahead);
          // In `v = x; x += e;`, OpenMP forbids the update of `x` to depend on
          // `v`. The write to `v` therefore does not prevent moving the
          // update's checks before the directive.
          if (const auto *Read = dyn_cast<BinaryOperator>(E->IgnoreParens());
              Read && Read->getOpcode() == BO_Assign &&
              Read->getLHS()->IgnoreParenImpCasts() ==
                  cast<OMPAtomicDirective>(S)->getV())
            Fr.ImpureSeen = Seen;
        }
    } else if (const auto *E = dyn_cast<Expr>(Body)) {
      Expressions.visit(E, Ahead);
    }
    return;
  }
  // Only the first section may omit its pragma, so each section must remain a
  // single statement.
  if (isa<OMPSectionsDirective, OMPParallelSectionsDirective>(S) &&
      isa<CompoundStmt>(Body)) {
    for (const Stmt *Child : Body->children())
      visitStmt(Child, S);
    return;
  }
  visitStmt(Body, S);
}

void StatementWalk::finishStandaloneDirective(const OMPExecutableDirective *S,
                                              Frame &Fr) {
  const ArrayRef<LayoutEvent> Events = W.Unit.Tokens.events();
  const auto *Own = std::find_if(
      Events.begin() + EventsBefore, Events.end(), [&](const LayoutEvent &E) {
        return E.K == LayoutEvent::Kind::Pragma && E.Where == S->getBeginLoc();
      });
  if (Own == Events.end())
    return;
  for (const Code &Line : std::exchange(Fr.Before, {}))
    W.Unit.Edits.insertLine(Own->At, Line, /*BeforePragmas=*/true,
                            Own - Events.begin());
  EventsBefore = Own - Events.begin() + 1;
}

/// Returns a copy of the header of \p S that declares its own loop variable.
static Code headerText(FunctionWeave &W, const ForStmt &S) {
  TokenIndex For = W.Unit.Tokens.indexOf(S.getForLoc()),
             Close = W.Unit.Tokens.indexOf(S.getRParenLoc());
  Code Type;
  if (const auto *B = dyn_cast_or_null<BinaryOperator>(S.getInit()))
    Type = declare(B->getLHS()->getType(), "", W.Context);
  return c::quote(
      "for ($0", c::list({Type, W.Unit.Fresh.text({For + 2, Close + 1})}, " "));
}

/// Records the outcome for the sites on \p Cond, the condition of an OpenMP
/// loop, without instrumenting them. OpenMP uses the condition only to compute
/// the iteration count and does not evaluate it in each iteration. Termination
/// checks therefore hold, and all other checks are reported as unsupported.
static void keepCondition(FunctionWeave &W, const Expr *Cond) {
  for (const Site *At : W.Sites.OnCondition.lookup(Cond->IgnoreParenImpCasts()))
    if (W.Unit.Automata[At->Automaton]->Property == EndFormula)
      W.Outcomes.holds(*At, "OpenMP computes the iteration count");
    else
      W.Outcomes.refuse(
          At, "the condition of an OpenMP loop must keep its canonical form");
}

void StatementWalk::visitCanonicalLoop(const ForStmt *S, Frame &Outer,
                                       Codes &Around) {
  // The bounds and the step are evaluated once before the loop, and the
  // variable is computed from the iteration number. With `collapse`, an inner
  // loop's bounds may use the outer variables, so they are checked in a copy of
  // the outer loops that precedes the directive.
  Frame Own;
  Own.S = Outer.S;
  Own.CanInsert = Outer.CanInsert;
  Own.ImpureSeen = Outer.ImpureSeen;
  Frame &Fr = Around.empty() ? Outer : Own;
  auto End = llvm::make_scope_exit([&] {
    if (!Own.Before.empty())
      Outer.Before.push_back(c::statements("$0 $1", c::list(Around, " "),
                                           c::braces(c::sequence(Own.Before))));
    Around.push_back(headerText(W, *S));
  });
  Use Ahead = Use{&Fr, false, true}.mustHoist();
  if (const auto *Decls = dyn_cast_or_null<DeclStmt>(S->getInit())) {
    for (const VarDecl *V : variablesDeclaredBy(Decls)) {
      if (V->getInit())
        Expressions.visit(V->getInit(), Ahead);
      W.Program.Scope.push_back(V);
    }
  } else if (const auto *B = dyn_cast_or_null<BinaryOperator>(S->getInit())) {
    Expressions.visit(B->getRHS(), Ahead);
  }
  if (S->getCond()) {
    keepCondition(W, S->getCond());
    Expressions.visit(S->getCond(), Ahead);
  }
  const auto *Step = S->getInc() ? S->getInc()->IgnoreParenImpCasts() : nullptr;
  if (!Step)
    return;
  llvm::SmallVector<const Stmt *, 2> OfVariable = {Step};
  if (const auto *B = dyn_cast<BinaryOperator>(Step)) {
    const Expr *Right = B->getRHS()->IgnoreParenImpCasts();
    const auto *Sum = dyn_cast<BinaryOperator>(Right);
    if (B->getOpcode() == BO_Assign && Sum) { // The step is `i = i + n`.
      OfVariable.push_back(Sum);
      Expressions.visit(Sum->getLHS(), Ahead);
      Expressions.visit(Sum->getRHS(), Ahead);
    } else {
      Expressions.visit(B->getRHS(), Ahead);
    }
  }
  for (const Stmt *Node : OfVariable)
    for (auto *Sites : {&W.Sites.BeforeNode, &W.Sites.AfterNode})
      for (const Site *At : Sites->lookup(Node))
        W.Outcomes.holds(*At,
                         "the loop variable is computed by the OpenMP runtime");
}

} // namespace transver
