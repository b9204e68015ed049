//===- UnfoldStatements.cpp - Unfolding statements ------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "reduce/unfold/Unfolder.h"
#include "support/ast/Children.h"

using namespace clang;

namespace transver {

void Unfolder::condition(const Expr *E, const Stmt *Whole, State S, Copy &In,
                         CodeList &Out, const Continuation &True,
                         const Continuation &False, ControlPoint IfTrue,
                         ControlPoint IfFalse) {
  const Evaluation *V = &evaluate(E, Whole, true, S);
  const Expr *Plain = E->IgnoreParenImpCasts();
  const auto *U = dyn_cast<UnaryOperator>(Plain);
  const auto *B = dyn_cast<BinaryOperator>(Plain);
  if (V->Problem && U && U->getOpcode() == UO_LNot)
    return condition(U->getSubExpr(), Whole, S, In, Out, False, True, IfFalse,
                     IfTrue);
  if (V->Problem && B && B->isLogicalOp()) {
    Continuation Right = [&](State T, CodeList &List) {
      condition(B->getRHS(), Whole, T, In, List, True, False, IfTrue, IfFalse);
    };
    ControlPoint Inside = {nullptr,
                           // The right operand has no control point of its own.
                           ControlPoint::Kind::Before};
    if (B->getOpcode() == BO_LAnd)
      condition(B->getLHS(), Whole, S, In, Out, Right, False, Inside, IfFalse);
    else
      condition(B->getLHS(), Whole, S, In, Out, True, Right, IfTrue, Inside);
    return;
  }
  if (V->Problem) {
    V = &Eval.get(E, Whole, true, S, /*HasMarks=*/true);
    if (V->Problem)
      return Text.reportProblem(V->Problem, E->getBeginLoc());
  }
  ResidualCode If = Text.branch(E, Whole, *V);
  for (int End = 0; End < 2; ++End) {
    CodeList &List = End == 0 ? If.First : If.Second;
    State T = dispatch(V->Ends[End], End == 0 ? IfTrue : IfFalse, In, List);
    if (T != Residual::Cut)
      (End == 0 ? True : False)(T, List);
  }
  Out.push_back(std::move(If));
}

bool Unfolder::statement(Copy &In, ControlPoint &P, State &S, CodeList &Out,
                         const Stops &Stop) {
  const Stmt *St = P.S;
  auto Continue = [&](ControlPoint Next) {
    P = Next;
    return true;
  };
  if (const auto *E = dyn_cast<Expr>(St)) {
    const Evaluation &V = evaluate(E, E, false, S);
    expression(E, V, Out);
    P = Where.successor(St);
    S = dispatch(V.Ends[0], P, In, Out);
    return S != Residual::Cut;
  }
  switch (St->getStmtClass()) {
  case Stmt::NullStmtClass:
    return Continue(Where.successor(St));
  case Stmt::LabelStmtClass:
    S = after(S, C.Locations[C.Places.at(P)].Out.front());
    if (S == Residual::Cut) {
      Out.push_back(Text.cut());
      return false;
    }
    [[fallthrough]];
  case Stmt::CaseStmtClass:
  case Stmt::DefaultStmtClass:
    return Continue({labeledStmt(St), ControlPoint::Kind::Before});
  case Stmt::AttributedStmtClass:
    return Continue(
        {cast<AttributedStmt>(St)->getSubStmt(), ControlPoint::Kind::Before});
  case Stmt::CompoundStmtClass: {
    const auto *Compound = cast<CompoundStmt>(St);
    if (Compound->body_empty())
      return Continue(Where.successor(St));
    return Continue({Compound->body_front(), ControlPoint::Kind::Before});
  }
  case Stmt::BreakStmtClass:
    return Continue(Where.breakTarget(St));
  case Stmt::ContinueStmtClass:
    return Continue(Where.continueTarget(St));
  case Stmt::GotoStmtClass:
    return Continue({cast<GotoStmt>(St)->getLabel()->getStmt(),
                     ControlPoint::Kind::Before});
  case Stmt::DeclStmtClass:
    return declaration(In, cast<DeclStmt>(St), P, S, Out, Stop);
  case Stmt::ReturnStmtClass:
    returnStatement(cast<ReturnStmt>(St), S, Out);
    return false;
  case Stmt::IfStmtClass:
    return ifStatement(In, cast<IfStmt>(St), P, S, Out, Stop);
  case Stmt::WhileStmtClass:
  case Stmt::DoStmtClass:
    return Continue({St, ControlPoint::Kind::Head});
  case Stmt::ForStmtClass: {
    const auto *For = cast<ForStmt>(St);
    if (const auto *D = dyn_cast_or_null<DeclStmt>(For->getInit()))
      return declaration(In, D, P, S, Out, Stop);
    if (const auto *E = dyn_cast_or_null<Expr>(For->getInit()))
      return forClause(In, E, P, S, Out);
    return Continue({For, ControlPoint::Kind::Head});
  }
  case Stmt::SwitchStmtClass:
    return switchStatement(In, cast<SwitchStmt>(St), P, S, Out, Stop);
  case Stmt::GCCAsmStmtClass: {
    const Evaluation &V = evaluate(nullptr, St, false, S);
    if (!V.Cuts.empty()) {
      Out.push_back(Text.cut());
      return false;
    }
    Out.push_back(Text.text(RangeOf.ofStatement(St), &V));
    P = Where.successor(St);
    S = dispatch(V.Ends[0], P, In, Out);
    return S != Residual::Cut;
  }
  default:
    Text.reportProblem("a statement of this kind cannot be unfolded",
                       St->getBeginLoc());
    return false;
  }
}

bool Unfolder::forClause(Copy &In, const Expr *E, ControlPoint &P, State &S,
                         CodeList &Out) {
  const Evaluation &V = evaluate(E, P.S, false, S);
  Out.push_back(Text.text(RangeOf.of(E), &V, "$0;", P.S));
  P.K = ControlPoint::Kind::Head;
  S = dispatch(V.Ends[0], P, In, Out);
  return S != Residual::Cut;
}

bool Unfolder::declaration(Copy &In, const DeclStmt *D, ControlPoint &P,
                           State &S, CodeList &Out, const Stops &Stop) {
  const Evaluation &V = evaluate(nullptr, D, false, S);
  const Stmt *Parent = Where.parent(D);
  if (!isa<CompoundStmt>(Parent) && !isa<ForStmt>(Parent))
    Text.reportProblem("a declaration with a label cannot be unfolded",
                       D->getBeginLoc());
  if (Result.Problem)
    return false;
  countStatics(D);
  Copy Inner;
  Inner.Region = D;
  Inner.Outer = &In;
  ResidualCode Block(ResidualCode::Kind::Block);
  Block.Compound = Parent;
  ControlPoint Next = Where.successor(D);
  // If the path is cut off at one declarator of the statement, keep that
  // declarator and drop those after it.
  TokenRange R = RangeOf.ofStatement(D);
  bool CutsDeclared = false;
  for (const Edge *Cut : V.Cuts) {
    if (Cut->Op.K != Operation::Kind::Declare)
      continue;
    CutsDeclared = true;
    TokenRange Own = Tokens.rangeOf(Cut->Op.Var->getSourceRange());
    if (!D->isSingleDecl() && !Own.empty() && Own.End <= R.End)
      R.End = Own.End;
  }
  bool Shortened = R.End != RangeOf.ofStatement(D).End;
  Block.First.push_back(Text.text(R, &V, Shortened ? "$0;" : "$0",
                                  isa<ForStmt>(Parent) ? Parent : nullptr));
  if (CutsDeclared) {
    Block.First.push_back(Text.cut());
    Out.push_back(std::move(Block));
    return false;
  }
  State T = dispatch(V.Ends[0], Next, Inner, Block.First);
  if (T != Residual::Cut)
    emitFrom(Inner, Next, T, Block.First, Stop);
  finish(Inner, Block.First);
  Out.push_back(std::move(Block));
  // Continue after the block that contains the declaration, if a jump leads
  // there.
  return continueAt(In, Where.successor(Parent), P, S, Stop);
}

bool Unfolder::ifStatement(Copy &In, const IfStmt *S, ControlPoint &P,
                           State &From, CodeList &Out, const Stops &Stop) {
  ControlPoint Next = Where.successor(S);
  ControlPoint Then = {S->getThen(), ControlPoint::Kind::Before};
  ControlPoint Else =
      S->getElse() ? ControlPoint{S->getElse(), ControlPoint::Kind::Before}
                   : Next;
  Stops Own = Stop;
  Own.insert(Next);
  const auto Emit = [&](ControlPoint Branch) -> Continuation {
    return [&, Branch](State T, CodeList &List) {
      emitFrom(In, Branch, T, List, Own);
    };
  };
  condition(S->getCond(), S, From, In, Out, Emit(Then),
            S->getElse() ? Emit(Else) : jumpTo(In, Next), Then, Else);
  return continueAt(In, Next, P, From, Stop);
}

} // namespace transver
