//===- StatementText.cpp - Source text of specialized statements ----------===//
// SPDX-License-Identifier: Apache-2.0

#include "reduce/unfold/StatementText.h"
#include "cfa/EvaluationOrder.h"
#include "support/ast/Children.h"
#include "llvm/ADT/STLExtras.h"

using namespace clang;

namespace transver {

bool isPure(const Stmt *S) {
  return !anyIn(S, [](const Stmt *Each) {
    return isa<CallExpr, StmtExpr, AtomicExpr, VAArgExpr, CompoundLiteralExpr>(
               Each) ||
           targetOf(Each);
  });
}

void StatementText::reportProblem(const char *Reason, SourceLocation At) {
  if (Result.Problem)
    return;
  Result.Problem = Reason;
  Result.ProblemAt = At;
}

Code StatementText::edited(TokenRange R, std::vector<TokenEdit> Edits) {
  llvm::sort(Edits, [](const TokenEdit &A, const TokenEdit &B) {
    return std::make_pair(A.R.Begin, ~A.R.End) <
           std::make_pair(B.R.Begin, ~B.R.End);
  });
  Codes Out;
  TokenIndex At = R.Begin;
  for (size_t I = 0; I < Edits.size();) {
    const TokenEdit &Outer = Edits[I];
    if (Outer.R.Begin < At || Outer.R.End > R.End) {
      ++I;
      continue;
    }
    if (At < Outer.R.Begin)
      Out.push_back(c::tokens({At, Outer.R.Begin}));
    size_t J = I + 1;
    std::vector<TokenEdit> Inner;
    for (; J < Edits.size() && Edits[J].R.Begin < Outer.R.End; ++J)
      Inner.push_back(Edits[J]);
    if (Outer.R.Begin > R.Begin && Tokens[Outer.R.Begin].hasLeadingSpace())
      Out.push_back(" ");
    Out.push_back(c::fill(Outer.Template, edited(Outer.R, std::move(Inner))));
    At = Outer.R.End;
    I = J;
  }
  if (At < R.End)
    Out.push_back(c::tokens({At, R.End}));
  return c::paste(Out);
}

Code StatementText::tokens(const Stmt *S) {
  TokenRange R = RangeOf.of(S);
  return R.empty() ? std::string() : Tokens.text(R);
}

bool StatementText::operandsOf(const Edge &E, Codes &Steps) {
  auto Add = [&](const Expr *Operand) {
    if (!isPure(Operand))
      return false;
    const Code Own = tokens(Operand);
    if (!isa<DeclRefExpr, IntegerLiteral>(Operand->IgnoreParenImpCasts()) &&
        !Own.empty())
      Steps.push_back(c::quote("(void)($0)", Own));
    return true;
  };
  auto AddLValue = [&](const Expr *LValue) {
    LValue = LValue->IgnoreParens();
    if (const auto *Element = dyn_cast<ArraySubscriptExpr>(LValue))
      return Add(Element->getLHS()) && Add(Element->getRHS());
    if (const Expr *Pointer = operandOf(LValue, UO_Deref))
      return Add(Pointer);
    return isPure(LValue);
  };
  if (const auto *Call = dyn_cast_or_null<CallExpr>(E.Op.Node)) {
    for (const Expr *Argument : Call->arguments())
      if (!Add(Argument))
        return false;
    return isPure(Call->getCallee());
  }
  if (const auto *B = dyn_cast_or_null<BinaryOperator>(E.Op.Node))
    return takesRightFirst(*B) ? Add(B->getRHS()) && AddLValue(B->getLHS())
                               : AddLValue(B->getLHS()) && Add(B->getRHS());
  if (const auto *U = dyn_cast_or_null<UnaryOperator>(E.Op.Node))
    return AddLValue(U->getSubExpr());
  return isa_and_nonnull<AsmStmt>(E.Op.Node);
}

std::vector<StatementText::TokenEdit>
StatementText::editsOf(const Evaluation &V) {
  std::vector<TokenEdit> Edits;
  const Code Inner = c::hole(0);
  for (const auto &[Call, Callee] : V.Enters) {
    std::string Name = Names.FunctionName(Callee.first, Callee.second);
    if (Name.empty())
      continue;
    TokenRange R = RangeOf.of(Call->getCallee()->IgnoreParenImpCasts());
    if (R.empty()) {
      reportProblem("cannot locate the source text of a callee",
                    Call->getBeginLoc());
      continue;
    }
    Edits.push_back({R, Name});
  }
  for (const Edge *E : V.Cuts) {
    Codes Operands;
    const auto *Node = dyn_cast_or_null<Expr>(E->Op.Node);
    if (!Node || E->Op.K == Operation::Kind::Declare)
      // A path that ends at a declaration or at a non-expression is handled by
      // the caller, which emits a separate statement.
      continue;
    if (!operandsOf(*E, Operands)) {
      reportProblem("cannot remove an already verified operation whose "
                    "operands have side effects",
                    Node->getBeginLoc());
      continue;
    }
    Result.UsesCut = true;
    // Put the call that ends the path before the operation with the comma
    // operator, which works even if the operation has type void.
    Operands.append({Names.Cut, Inner});
    Edits.push_back({RangeOf.of(Node), c::parens(c::list(Operands))});
  }
  for (const Edge *E : V.CutOutcomes) {
    const auto *Atom = cast<Expr>(E->Op.Node);
    Result.UsesCut = true;
    Edits.push_back(
        {RangeOf.of(Atom->IgnoreParenImpCasts()),
         c::quote(E->Op.Truth ? "(($0) && ($1, 1))" : "(($0) || ($1, 0))",
                  Inner, Names.Cut)});
  }
  for (const auto &[Atom, States] : V.Marks) {
    Result.UsesState = true;
    // Returns the code for one outcome of the condition. It stores the
    // automaton state in the state variable, unless no value was recorded for
    // that outcome.
    auto Mark = [&, &States = States](bool Truth) {
      auto S = States.find(Truth);
      return S == States.end() ? Code(int(Truth))
                               : c::quote("($0 = $1, $2)", Names.State,
                                          S->second, int(Truth));
    };
    Edits.push_back(
        {RangeOf.of(Atom->IgnoreParenImpCasts()),
         c::quote("(($0) ? $1 : $2)", Inner, Mark(true), Mark(false))});
  }
  return Edits;
}

ResidualCode StatementText::cut() {
  Result.UsesCut = true;
  ResidualCode Out(c::statement(Names.Cut), ResidualCode::Kind::Ends);
  Out.IsCut = true;
  return Out;
}

Code StatementText::evaluated(TokenRange R, const Evaluation *V) {
  return edited(R, V ? editsOf(*V) : std::vector<TokenEdit>());
}

ResidualCode StatementText::text(TokenRange R, const Evaluation *V,
                                 const char *Form, const Stmt *Around) {
  ResidualCode Out(c::statements(Form, evaluated(R, V)));
  if (!R.empty())
    Out.Line = Around ? lineOf(Around) : c::lineOf(R.Begin);
  return Out;
}

void StatementText::header(ResidualCode &Into, const Stmt *Whole,
                           const Expr *Cond, const Evaluation &V,
                           const char *Form) {
  Into.Line = lineOf(Whole);
  Into.Head = c::quote(Form, evaluated(RangeOf.of(Cond), &V));
}

ResidualCode StatementText::branch(const Expr *Cond, const Stmt *Whole,
                                   const Evaluation &V) {
  ResidualCode Out(ResidualCode::Kind::If);
  header(Out, Whole, Cond, V, "if ($0)");
  Out.Negated = c::quote("if (!($0))", evaluated(RangeOf.of(Cond), &V));
  return Out;
}

} // namespace transver
