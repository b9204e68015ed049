//===- Statements.cpp - Weaving statements --------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/ast/Children.h"
#include "weave/ghost/Shadows.h"
#include "weave/place/Walk.h"
#include "clang/AST/Attr.h"

using namespace clang;

namespace transver {
namespace {

/// Returns the statement that removes local variables from the log of memory
/// writes (weave/ghost/MemoryLog.h) when their scope ends. It covers the
/// variables in W.Program.Scope from index \p First on. Returns no statement if
/// none of them can be in the log.
Codes unlogVariablesFrom(FunctionWeave &W, size_t First) {
  const ArrayRef<const VarDecl *> Scope = W.Program.Scope;
  const Code Forget =
      W.Unit.Shadow->forget(Scope.drop_front(std::min(First, Scope.size())));
  return Forget.empty() ? Codes() : Codes{c::statement(Forget)};
}

/// Inserts the instrumentation \p Begins, which must run at the start of the
/// `else if` statement \p S, into the condition of \p S. Inserting it as a
/// statement would turn a long `else if` chain into deeply nested blocks.
void beginElseIf(FunctionWeave &W, const IfStmt *S, const SiteList &Begins) {
  const TokenRange R = W.Unit.RangeOf.of(S->getCond());
  const Form F{W.Write.calls(Begins, "C"), c::tokens(R)};
  if (!F.Steps.empty() && !R.empty())
    W.Unit.Edits.replace(R, c::parens(F.whole()));
}

/// Inserts the lines collected in \p Fr around its statement.
void finish(FunctionWeave &W, Frame &Fr) {
  if (Fr.Temps.empty() && Fr.Before.empty() && Fr.After.empty())
    return;
  TokenRange R = W.Unit.RangeOf.ofStatement(Fr.S);
  if (R.empty()) {
    errorAt(W.Context.getDiagnostics(), Fr.S->getBeginLoc(),
            "cannot instrument a statement that has no source tokens");
    W.Unit.Failed = true;
    return;
  }
  bool IsDeclaration = isa<DeclStmt>(Fr.S);
  bool InBlock = isa<CompoundStmt>(Fr.Parent);
  bool C99 = W.Context.getLangOpts().C99;
  bool Braces = !InBlock && !IsDeclaration && !Fr.IsValue;
  // A declaration cannot follow a label before C23, and must be at the start of
  // a block before C99.
  if (InBlock && (!C99 || Fr.Labels) && !Fr.Temps.empty() && !IsDeclaration &&
      !Fr.IsValue)
    Braces = true;
  TokenIndex First = R.Begin, Last = R.End - 1;
  // Put the opening brace, if any, and the declarations of the temporaries on
  // one line. If the statement is itself a labeled declaration, no brace is
  // needed, since other declarations are then valid after the label too.
  const Code Opening =
      c::list({Braces ? "{" : "", c::list(Fr.Temps, " ")}, " ");
  const auto *Block = dyn_cast<CompoundStmt>(Fr.Parent);
  if (!Opening.empty() && Fr.IsValue && !C99 && Block)
    // The last statement of a statement expression cannot be wrapped in a
    // block.
    W.Unit.Edits.insertLineAfter(W.Unit.Tokens.indexOf(Block->getLBracLoc()),
                                 Opening);
  else if (!Opening.empty() && Fr.IsValue && Fr.Labels)
    W.Unit.Edits.insertLine(W.Unit.RangeOf.of(Fr.Labels).Begin, Opening);
  else if (!Opening.empty())
    W.Unit.Edits.insertLine(First, Opening, Fr.WithPragmas, Fr.EventsBefore);
  for (const Code &Line : Fr.Before)
    W.Unit.Edits.insertLine(First, Line, Fr.WithPragmas, Fr.EventsBefore);
  for (const Code &Line : Fr.After)
    W.Unit.Edits.insertLineAfter(Last, Line);
  if (Braces)
    W.Unit.Edits.insertAfter(Last, " }");
}

} // namespace

void StatementWalk::visitCompound(const CompoundStmt *S,
                                  bool IsStatementExpression) {
  size_t Outside = W.Program.Scope.size();
  for (const Code &Line : W.Sites.BodyLines.lookup(S))
    W.Unit.Edits.insertLineAfter(W.Unit.Tokens.indexOf(S->getLBracLoc()), Line);
  for (const Stmt *Child : S->body())
    visitStmt(Child, S, nullptr, nullptr,
              IsStatementExpression && Child == S->body_back());
  const bool Leaves =
      isa_and_nonnull<ReturnStmt, BreakStmt, ContinueStmt, GotoStmt>(
          S->body_back());
  if (W.Unit.Shadow && !IsStatementExpression && !Leaves)
    for (const Code &Line : unlogVariablesFrom(W, Outside))
      W.Unit.Edits.insertLine(W.Unit.Tokens.indexOf(S->getRBracLoc()), Line);
  W.Program.Scope.resize(Outside);
}

void StatementWalk::visitLabeled(const Stmt *S, const Stmt *Parent,
                                 bool IsValue) {
  // Insert the pending lines before the label. Add braces if the labeled
  // statement is not directly in a block.
  if (const Codes Lines = W.Sites.BodyLines.lookup(S); !Lines.empty()) {
    TokenRange R = W.Unit.RangeOf.ofStatement(S);
    bool Braces = !isa<CompoundStmt>(Parent);
    if (Braces)
      W.Unit.Edits.insertLine(R.Begin, "{");
    for (const Code &Line : Lines)
      W.Unit.Edits.insertLine(R.Begin, Line);
    if (Braces)
      W.Unit.Edits.insertAfter(R.End - 1, " }");
  }
  if (!FirstLabel)
    FirstLabel = S;
  visitStmt(labeledStmt(S), Parent, nullptr, nullptr, IsValue);
}

void StatementWalk::visitStmt(const Stmt *S, const Stmt *Parent,
                              const Stmt *Outer, Frame *ElseOf, bool IsValue) {
  if (!S)
    return;
  if (!Outer)
    Outer = S;
  if (const auto *Compound = dyn_cast<CompoundStmt>(S)) {
    FirstLabel = nullptr;
    return visitCompound(Compound, false);
  }
  if (isa<LabelStmt>(S) || isa<SwitchCase>(S))
    return visitLabeled(S, Parent, IsValue);
  if (const auto *Attributed = dyn_cast<AttributedStmt>(S))
    return visitStmt(Attributed->getSubStmt(), Parent, Outer, nullptr, IsValue);

  Frame Fr;
  Fr.S = S;
  Fr.Parent = Parent;
  Fr.Labels = std::exchange(FirstLabel, nullptr);
  Fr.TempOwner = ElseOf ? ElseOf->TempOwner : &Fr;
  Fr.CanInsert = !ElseOf;
  Fr.IsValue = IsValue;
  Fr.EventsBefore = EventsBefore;
  const bool IsLoop = isa<WhileStmt, ForStmt, DoStmt>(S);
  Fr.WithPragmas = Outer != S || IsLoop || isa<OMPExecutableDirective>(S);
  Fr.Before = W.Sites.BodyLines.lookup(S);
  const SiteList Begins = W.Sites.OnStatement.lookup(S);
  if (!ElseOf)
    writeBefore(W, Begins, Fr);
  if (W.Unit.Shadow) {
    Fr.Temps.append(W.Unit.Shadow->Lines.BeforeLoop.lookup(S));
    Fr.Before.append(W.Unit.Shadow->Lines.AtEntries.lookup(S));
  }

  bool Visit = W.Sites.isInteresting(S);
  if (IsLoop)
    ContinueScopes.push_back(W.Program.Scope.size());
  if (IsLoop || isa<SwitchStmt>(S))
    BreakScopes.push_back(W.Program.Scope.size());
  if (W.Unit.Shadow && (isa<BreakStmt>(S) || isa<ContinueStmt>(S))) {
    const std::vector<size_t> &Left =
        isa<BreakStmt>(S) ? BreakScopes : ContinueScopes;
    if (!Left.empty())
      Fr.Before.append(unlogVariablesFrom(W, Left.back()));
  }
  if (const auto *E = dyn_cast<Expr>(S)) {
    if (Visit)
      Expressions.visit(E, {&Fr, false, IsValue});
  } else if (const auto *Decls = dyn_cast<DeclStmt>(S)) {
    visitDeclStmt(Decls, Fr);
  } else if (const auto *Return = dyn_cast<ReturnStmt>(S)) {
    if (const Expr *Value = Return->getRetValue();
        Visit || W.Sites.OnReturn.count(S))
      weaveReturn(
          W, Return,
          !Value || Expressions.visit(Value, {&Fr, false, true}).isPure(), Fr);
  } else if (const auto *If = dyn_cast<IfStmt>(S)) {
    if (Visit) {
      takeConditionLines(W, If->getCond(), If, Fr);
      Expressions.visit(If->getCond(), {&Fr, false, true});
    }
    if (ElseOf && !Begins.empty())
      beginElseIf(W, If, Begins);
    Fr.CanInsert = false;
    visitStmt(If->getThen(), If);
    visitStmt(If->getElse(), If, nullptr,
              isa_and_nonnull<IfStmt>(If->getElse()) ? &Fr : nullptr);
  } else if (const auto *While = dyn_cast<WhileStmt>(S)) {
    Fr.CanInsert = false;
    if (Visit) {
      takeConditionLines(W, While->getCond(), While, Fr);
      Expressions.visit(While->getCond(), {&Fr, false, true});
    }
    visitStmt(While->getBody(), While);
  } else if (const auto *For = dyn_cast<ForStmt>(S)) {
    visitFor(For, Fr);
  } else if (const auto *Do = dyn_cast<DoStmt>(S)) {
    Fr.CanInsert = false;
    visitStmt(Do->getBody(), Do);
    if (Visit)
      Expressions.visit(Do->getCond(), {&Fr, false, true});
  } else if (const auto *Switch = dyn_cast<SwitchStmt>(S)) {
    if (Visit) {
      Expressions.visit(Switch->getCond(), {&Fr, false, true});
      weaveSwitch(W, Switch, Fr);
    }
    Fr.CanInsert = false;
    visitStmt(Switch->getBody(), Switch);
  } else if (const auto *OpenMP = dyn_cast<OMPExecutableDirective>(S)) {
    visitOpenMP(OpenMP, Fr);
  } else if (const auto *Captured = dyn_cast<CapturedStmt>(S)) {
    return visitStmt(Captured->getCapturedStmt(), Parent, Outer);
  } else {
    ExprInfo Operands;
    for (const Stmt *Child : S->children()) {
      if (const auto *E = dyn_cast_or_null<Expr>(Child))
        Operands.join(Expressions.visit(E, {&Fr, false, true}));
      else if (Child)
        visitStmt(Child, S);
      Fr.CanInsert = false;
    }
    // An `asm` statement is an operation itself. Code can be inserted only
    // before its operands, so they must not affect that code.
    if (!Operands.Writes && !Operands.Woven)
      Fr.Before.append(W.Write.statements(W.Sites.BeforeNode.lookup(S)));
  }
  if (IsLoop)
    ContinueScopes.pop_back();
  if (IsLoop || isa<SwitchStmt>(S))
    BreakScopes.pop_back();
  Fr.S = Outer;
  finish(W, Fr);
}

void StatementWalk::visitFor(const ForStmt *S, Frame &Fr) {
  size_t Outside = W.Program.Scope.size();
  if (const auto *Decls = dyn_cast_or_null<DeclStmt>(S->getInit()))
    visitDeclStmt(Decls, Fr);
  else if (const auto *E = dyn_cast_or_null<Expr>(S->getInit());
           E && W.Sites.isInteresting(S))
    Expressions.visit(E, {&Fr, false, false});
  Fr.CanInsert = false;
  if (S->getCond() && W.Sites.isInteresting(S)) {
    takeConditionLines(W, S->getCond(), S, Fr);
    Expressions.visit(S->getCond(), {&Fr, false, true});
  }
  if (S->getInc() && W.Sites.isInteresting(S))
    Expressions.visit(S->getInc(), {&Fr, false, false});
  visitStmt(S->getBody(), S);
  W.Program.Scope.resize(Outside);
}

} // namespace transver
