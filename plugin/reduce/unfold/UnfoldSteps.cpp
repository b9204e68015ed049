//===- UnfoldSteps.cpp - Unfolding simple statements and jumps ------------===//
// SPDX-License-Identifier: Apache-2.0

#include "reduce/unfold/Unfolder.h"
#include "support/Types.h"
#include "llvm/ADT/STLExtras.h"

using namespace clang;

namespace transver {

/// Returns true if \p S may have no edge in the CFA.
static bool isEmptyStatement(const Stmt *S) {
  if (const auto *Declaration = dyn_cast<DeclStmt>(S))
    return llvm::none_of(Declaration->decls(), [](const Decl *D) {
      return isa<VarDecl>(D) && cast<VarDecl>(D)->hasLocalStorage();
    });
  return isa<NullStmt, CompoundStmt, AttributedStmt>(S) &&
         llvm::all_of(S->children(), isEmptyStatement);
}

Residual::State Unfolder::normalize(ControlPoint P, State S) {
  // An empty statement shares its location with the code that follows it in the
  // source, which need not be its successor, as in `if (c) {} else f();`.
  if (P.S && isEmptyStatement(P.S))
    return S;
  auto Found = C.Places.find(P);
  return Found == C.Places.end() ? S : Product.at(I, Entry, Found->second, S);
}

CodeLabel Unfolder::label(Copy &In, ControlPoint P, State S) {
  auto [Known, New] = In.Labels.try_emplace({P, S}, NextLabel);
  if (New) {
    ++NextLabel;
    In.Requested.push_back({P, S});
    In.Waiting[P].push_back(S);
  }
  return Known->second;
}

ResidualCode Unfolder::jump(Copy &In, ControlPoint P, State S) {
  S = normalize(P, S);
  const DeclStmt *Region = Where.regionOf(P);
  // Walk outward from the current scope copy to the innermost one whose scope
  // contains the jump target P.
  Copy *At = &In;
  auto Contains = [&](const DeclStmt *Outer) {
    for (const DeclStmt *R = Region;; R = Where.enclosingRegion(R)) {
      if (R == Outer)
        return true;
      if (!R)
        return false;
    }
  };
  while (!Contains(At->Region))
    At = At->Outer;
  // The jump bypasses the declarations between that scope and P. Find or create
  // a copy of the scope of each, outermost first.
  std::vector<const DeclStmt *> Between;
  for (const DeclStmt *R = Region; R != At->Region;
       R = Where.enclosingRegion(R))
    Between.push_back(R);
  for (const DeclStmt *R : llvm::reverse(Between)) {
    std::vector<std::unique_ptr<Copy>> &Inner = At->Entered[R];
    if (Inner.empty() || Inner.back()->IsFinished) {
      Inner.push_back(std::make_unique<Copy>());
      Inner.back()->Region = R;
      Inner.back()->Outer = At;
    }
    At = Inner.back().get();
  }
  return ResidualCode(ResidualCode::Kind::Goto, label(*At, P, S));
}

Unfolder::Continuation Unfolder::jumpTo(Copy &In, ControlPoint P) {
  return
      [this, &In, P](State S, CodeList &Out) { Out.push_back(jump(In, P, S)); };
}

bool Unfolder::continueAt(Copy &In, ControlPoint Next, ControlPoint &P,
                          State &S, const Stops &Stop) {
  if (Stop.count(Next) || Where.regionOf(Next) != In.Region)
    return false;
  const std::optional<State> Requested = In.takeRequested(Next);
  if (!Requested)
    return false;
  P = Next;
  S = *Requested;
  return true;
}

std::optional<Residual::State> RegionCopy::takeRequested(ControlPoint P) {
  for (std::deque<State> &Here = Waiting[P]; !Here.empty();) {
    const State S = Here.front();
    Here.pop_front();
    if (!Written.count({P, S}))
      return S;
  }
  return std::nullopt;
}

Residual::State Unfolder::dispatch(const Evaluation::End &End, ControlPoint P,
                                   Copy &In, CodeList &Out) {
  if (!End.isReached())
    return Residual::Cut;
  if (!End.isDynamic()) {
    State Only = End.States.begin()->second;
    if (Only == Residual::Cut)
      Out.push_back(Text.cut());
    return Only;
  }
  if (!P.S && P.K == ControlPoint::Kind::Before) {
    Text.reportProblem(
        "cannot unfold an operand that may end in several automaton states",
        F.getLocation());
    return Residual::Cut;
  }
  // Group the values of the state variable by the automaton state that they
  // lead to, so that each state needs only one test.
  std::map<State, std::vector<State>> ByState;
  for (const auto &[Variable, S] : End.States)
    ByState[S == Residual::Cut ? S : normalize(P, S)].push_back(Variable);
  Result.UsesState |= ByState.size() > 1;
  for (auto At = ByState.begin(); std::next(At) != ByState.end(); ++At) {
    ResidualCode If(ResidualCode::Kind::If);
    Codes Tests;
    for (State V : At->second)
      Tests.push_back(c::quote("$0 == $1", Names.State, V));
    If.Head = c::quote("if ($0)", c::list(Tests, " || "));
    If.Negated = c::quote("if (!($0))", c::list(Tests, " || "));
    If.First.push_back(At->first == Residual::Cut ? Text.cut()
                                                  : jump(In, P, At->first));
    Out.push_back(std::move(If));
  }
  State Last = ByState.rbegin()->first;
  if (Last == Residual::Cut)
    Out.push_back(Text.cut());
  return Last;
}

void Unfolder::leave(const Evaluation::End &End, ControlPoint P, Copy &In,
                     CodeList &Out) {
  State S = dispatch(End, P, In, Out);
  if (S != Residual::Cut)
    Out.push_back(jump(In, P, S));
}

void Unfolder::emitExitState(State S, CodeList &Out) {
  if (!returnsState())
    return;
  Result.UsesState = true;
  Out.emplace_back(c::statements("$0 = $1;", Names.State, atExit(S)));
}

const Evaluation &Unfolder::evaluate(const Expr *E, const Stmt *Whole,
                                     bool IsCondition, State S) {
  const Evaluation &V = Eval.get(E, Whole, IsCondition, S);
  if (!V.Problem || IsCondition)
    return V;
  const Evaluation &Marked = Eval.get(E, Whole, IsCondition, S, true);
  if (Marked.Problem)
    Text.reportProblem(V.Problem, E ? E->getBeginLoc() : Whole->getBeginLoc());
  return Marked;
}

void Unfolder::countStatics(const DeclStmt *D) {
  for (const Decl *One : D->decls())
    if (const auto *Variable = dyn_cast<VarDecl>(One))
      if (Variable->isStaticLocal() && ++StaticCopies[Variable] > 1)
        Text.reportProblem("unfolding would duplicate a static variable",
                           Variable->getLocation());
}

void Unfolder::expression(const Expr *E, const Evaluation &V, CodeList &Out) {
  const auto *Root = E->IgnoreParenImpCasts();
  for (const Edge *Cut : V.Cuts) {
    if (Cut->Op.Node != Root)
      continue;
    Codes Operands;
    const auto *B = dyn_cast<BinaryOperator>(Root);
    if (Text.operandsOf(*Cut, Operands)) {
      if (!Operands.empty()) {
        Out.emplace_back(c::statement(c::list(Operands)));
        Out.back().Line = Text.lineOf(E);
      }
      Out.push_back(Text.cut());
      return;
    }
    // Evaluate the right-hand side only for its side effects.
    if (B && isPure(B->getLHS())) {
      Evaluation Rest = V;
      Rest.Cuts.clear();
      Out.push_back(Text.text(RangeOf.of(B->getRHS()), &Rest, "(void)($0);"));
      Out.push_back(Text.cut());
      return;
    }
  }
  Out.push_back(Text.text(RangeOf.ofStatement(E), &V));
}

void Unfolder::returnStatement(const ReturnStmt *R, State S, CodeList &Out) {
  const Evaluation &V = evaluate(nullptr, R, false, S);
  if (Result.Problem)
    return;
  TokenRange Whole = RangeOf.ofStatement(R);
  const Expr *Value = R->getRetValue();
  if (V.CutsReturn) {
    if (Value &&
        !(isPure(Value) && isa<IntegerLiteral>(Value->IgnoreParenImpCasts())))
      Out.push_back(Text.text(RangeOf.of(Value), &V, "(void)($0);"));
    Out.push_back(Text.cut());
    return;
  }
  const Evaluation::End &End = V.Ends[0];
  // The state variable need not be assigned if a callee in the return
  // expression has already left the right value in it.
  bool IsSame = End.isDynamic();
  for (const auto &[Variable, To] : End.States)
    IsSame &= Variable == atExit(To);
  if (!returnsState() || IsSame || !End.isReached()) {
    Out.push_back(Text.text(Whole, &V));
    Out.back().K = ResidualCode::Kind::Ends;
    return;
  }
  bool Calls = Value && !isPure(Value);
  std::string Temporary;
  if (Calls && !F.getReturnType()->isVoidType()) {
    Temporary = Fresh.fresh("result");
    QualType Type = F.getReturnType().getUnqualifiedType();
    std::string Declared = Temporary;
    Type.getAsStringInternal(Declared, F.getASTContext().getPrintingPolicy());
    Out.push_back(
        Text.text(RangeOf.of(Value), &V, isComma(*Value) ? "($0)" : "$0"));
    Out.back().Head = c::quote("{ $0 = $1;", Declared, Out.back().Head);
  } else if (Calls) {
    Out.push_back(Text.text(RangeOf.of(Value), &V, "$0;"));
  }
  if (!End.isDynamic()) {
    emitExitState(End.States.begin()->second, Out);
  } else {
    Result.UsesState = true;
    Codes Cases;
    for (const auto &[Variable, To] : End.States)
      Cases.push_back(c::statements("if ($0 == $1) $0 = $2; ", Names.State,
                                    Variable, atExit(To)));
    Out.emplace_back(c::list(Cases, "else "));
  }
  Out.push_back(
      !Calls ? Text.text(Whole, &V)
             : ResidualCode(c::quote(
                   Temporary.empty() ? "return;" : "return $0; }", Temporary)));
  Out.back().K = ResidualCode::Kind::Ends;
}

} // namespace transver
