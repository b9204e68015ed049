//===- UnfoldLoops.cpp - Unfolding loops and switches ---------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "reduce/unfold/Unfolder.h"
#include "support/ast/Children.h"
#include "llvm/ADT/STLExtras.h"

using namespace clang;

namespace transver {

constexpr unsigned MaxNesting = 30;

static bool isLabelOf(const SwitchCase *C, const SwitchStmt *S) {
  for (const SwitchCase *Own = S->getSwitchCaseList(); Own;
       Own = Own->getNextSwitchCase())
    if (Own == C)
      return true;
  return false;
}

bool Unfolder::loop(Copy &In, ControlPoint &P, State &S, CodeList &Out,
                    const Stops &Stop) {
  const Stmt *Loop = P.S;
  if (const auto *Do = dyn_cast<DoStmt>(Loop))
    return doLoop(In, Do, P, S, Out, Stop);
  ControlPoint Head = P, Next = Where.successor(Loop);
  const Stmt *Body = isa<ForStmt>(Loop) ? cast<ForStmt>(Loop)->getBody()
                                        : cast<WhileStmt>(Loop)->getBody();
  const Expr *Cond = controllingExpression(Loop);
  ControlPoint First = {Body, ControlPoint::Kind::Before};
  Stops Own = Stop;
  Own.insert(Head);
  Own.insert(Next);
  CodeLabel Again = label(In, Head, S);
  const Evaluation *V = Cond ? &evaluate(Cond, Loop, true, S) : nullptr;
  if (V && V->Problem) {
    condition(
        Cond, Loop, S, In, Out,
        [&](State T, CodeList &List) { emitFrom(In, First, T, List, Own); },
        jumpTo(In, Next), First, Next);
    return continueAt(In, Next, P, S, Stop);
  }
  CodeList Iteration;
  State Inside = V ? dispatch(V->Ends[0], First, In, Iteration) : S;
  if (Inside != Residual::Cut &&
      !(Cond &&
        emitStableLoop(In, Loop, Cond, First, Inside, S, Iteration, Own)))
    emitFrom(In, First, Inside, Iteration, Own);
  if (mentions(Iteration, Again)) {
    ResidualCode While("for (;;)", ResidualCode::Kind::While);
    While.Target = Again;
    While.First = std::move(Iteration);
    While.Line = Text.lineOf(Loop);
    if (V)
      Text.header(While, Loop, Cond, *V, "while ($0)");
    Out.push_back(std::move(While));
    if (V)
      leave(V->Ends[1], Next, In, Out);
  } else if (!V) {
    append(Out, std::move(Iteration));
  } else {
    // No path returns to the loop head in the same automaton state, so this
    // iteration becomes an `if` statement. Nest the following iterations inside
    // it.
    Stops After = Stop;
    After.insert(Next);
    if (Nesting < MaxNesting)
      while (const std::optional<State> T = In.takeRequested(Head)) {
        ++Nesting;
        emitFrom(In, Head, *T, Iteration, After);
        --Nesting;
      }
    ResidualCode If = Text.branch(Cond, Loop, *V);
    If.First = std::move(Iteration);
    leave(V->Ends[1], Next, In, If.Second);
    Out.push_back(std::move(If));
  }
  return continueAt(In, Next, P, S, Stop);
}

bool Unfolder::leadsTo(const Evaluation &V, ControlPoint P, State S) {
  const Evaluation::End &End = V.Ends[0];
  return !V.Problem && End.isReached() && !End.isDynamic() && !End.isCut() &&
         normalize(P, End.States.begin()->second) == S;
}

bool Unfolder::emitStableLoop(Copy &In, const Stmt *Loop, const Expr *Cond,
                              ControlPoint First, State Inside, State Here,
                              CodeList &Iteration, const Stops &Own) {
  ControlPoint Head = {Loop, ControlPoint::Kind::Head};
  Inside = normalize(First, Inside);
  if (Inside == Here || In.Written.count({First, Inside}) ||
      In.Written.count({Head, Inside}) || normalize(Head, Inside) != Inside)
    return false;
  const Evaluation &V = Eval.get(Cond, Loop, true, Inside);
  if (!leadsTo(V, First, Inside))
    return false;
  ResidualCode Do(ResidualCode::Kind::Do);
  Do.Target = label(In, Head, Inside);
  emitFrom(In, First, Inside, Do.First, Own);
  if (!mentions(Do.First, Do.Target)) {
    append(Iteration, std::move(Do.First));
    return true;
  }
  In.Written.insert({Head, Inside});
  Do.First.emplace_back(ResidualCode::Kind::Label, Do.Target);
  Text.header(Do, Loop, Cond, V, "while ($0);");
  Iteration.push_back(std::move(Do));
  leave(V.Ends[1], Where.successor(Loop), In, Iteration);
  return true;
}

bool Unfolder::doLoop(Copy &In, const DoStmt *Do, ControlPoint &P, State &S,
                      CodeList &Out, const Stops &Stop) {
  ControlPoint Head = P, Next = Where.successor(Do),
               Test = {Do, ControlPoint::Kind::Condition};
  Stops Own = Stop;
  Own.insert(Head);
  Own.insert(Test);
  Own.insert(Next);
  const size_t Before = In.Requested.size();
  CodeList Iteration;
  emitFrom(In, {Do->getBody(), ControlPoint::Kind::Before}, S, Iteration, Own);
  // The automaton states in which this iteration reaches the loop condition.
  std::set<State> Requested;
  for (const auto &[At, T] : llvm::drop_begin(In.Requested, Before))
    if (At == Test)
      Requested.insert(T);
  if (Requested.size() == 1) {
    State At = *Requested.begin();
    const Evaluation &V = evaluate(Do->getCond(), Do, true, At);
    if (leadsTo(V, Head, S)) {
      ResidualCode Loop(ResidualCode::Kind::Do);
      Loop.Target = label(In, Test, At);
      In.Written.insert({Test, At});
      Loop.First = std::move(Iteration);
      Loop.First.emplace_back(ResidualCode::Kind::Label, Loop.Target);
      Text.header(Loop, Do->getCond(), Do->getCond(), V, "while ($0);");
      Out.push_back(std::move(Loop));
      leave(V.Ends[1], Next, In, Out);
      return continueAt(In, Next, P, S, Stop);
    }
  }
  append(Out, std::move(Iteration));
  return continueAt(In, Test, P, S, Stop) || continueAt(In, Next, P, S, Stop);
}

bool Unfolder::switchStatement(Copy &In, const SwitchStmt *S, ControlPoint &P,
                               State &From, CodeList &Out, const Stops &Stop) {
  ControlPoint Next = Where.successor(S);
  const Evaluation &V = evaluate(S->getCond(), S, false, From);
  if (Result.Problem)
    return false;
  const Evaluation::End &End = V.Ends[0];
  if (End.isDynamic() || !End.isReached()) {
    Text.reportProblem("cannot unfold a switch whose controlling expression "
                       "does not end in a unique automaton state",
                       S->getBeginLoc());
    return false;
  }
  State At = End.States.begin()->second;
  const size_t Before = In.Requested.size();
  ResidualCode Switch(ResidualCode::Kind::Switch);
  Text.header(Switch, S, S->getCond(), V, "switch ($0)");
  for (EdgeId Id = 0; Id < C.Edges.size(); ++Id) {
    const Edge &E = C.Edges[Id];
    if (E.Op.K != Operation::Kind::Assume || E.Op.Node != S)
      continue;
    State T = after(At, Id);
    const ControlPoint Target =
        E.Op.Case ? ControlPoint{E.Op.Case, ControlPoint::Kind::Before} : Next;
    CodeList Then = {T == Residual::Cut ? Text.cut() : jump(In, Target, T)};
    Code Label = "default";
    if (const auto *Case = dyn_cast_or_null<CaseStmt>(E.Op.Case))
      Label = Case->getRHS()
                  ? c::quote("case $0 ... $1", Text.tokens(Case->getLHS()),
                             Text.tokens(Case->getRHS()))
                  : c::quote("case $0", Text.tokens(Case->getLHS()));
    Switch.Cases.push_back({Label, std::move(Then)});
  }
  Out.push_back(std::move(Switch));
  // Emit the body, starting from each case label.
  Stops Own = Stop;
  Own.insert(Next);
  for (size_t K = Before; K < In.Requested.size() && !Result.Problem; ++K) {
    const auto [First, T] = In.Requested[K];
    const auto *Case = dyn_cast_or_null<SwitchCase>(First.S);
    if (Case && First.K == ControlPoint::Kind::Before &&
        !In.Written.count({First, T}) && isLabelOf(Case, S))
      emitFrom(In, First, T, Out, Own);
  }
  return continueAt(In, Next, P, From, Stop);
}

} // namespace transver
