//===- SplitStatements.cpp - Splitting statements -------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Rewrites each statement whose expression E splits into the statements BEFORE
// and the value V (Parts.h):
//
//   if (E) S          { BEFORE if (V) S }         also switch, return, E;
//   while (E) S       while (1) { BEFORE if (!(V)) break; S }
//   do S while (E);   do { S NEXT: BEFORE } while (V);
//   for (A; E; I) S   for (A; ;) { BEFORE if (!(V)) break; { S } NEXT: I }
//
// Where there is a label NEXT, `continue` in S becomes `goto NEXT`. Temporaries
// are declared in a block around the statement.
//
//===----------------------------------------------------------------------===//

#include "passes/lower/Parts.h"
#include "support/ast/Children.h"
#include "support/ast/Visitor.h"
#include "support/source/Ranges.h"

using namespace clang;

namespace transver {
namespace {

constexpr const char *Description = "several operations in one statement";

/// Collects the `continue` statements of one loop body and detects statement
/// expressions in it.
class ContinueFinder : public Visitor {
public:
  bool VisitContinueStmt(ContinueStmt *S) override {
    Found.push_back(S);
    return true;
  }
  bool TraverseForStmt(ForStmt *) override { return true; }
  bool TraverseWhileStmt(WhileStmt *) override { return true; }
  bool TraverseDoStmt(DoStmt *) override { return true; }
  bool VisitStmtExpr(StmtExpr *) override {
    HasStatementExpressions = true;
    return true;
  }
  std::vector<const ContinueStmt *> Found;
  bool HasStatementExpressions = false;
};

/// Returns true if \p E may refer to \p V.
bool names(const Stmt *E, const VarDecl *V) {
  if (const auto *R = dyn_cast<DeclRefExpr>(E))
    return R->getDecl() == V;
  if (const auto *Trait = dyn_cast<UnaryExprOrTypeTraitExpr>(E))
    if (Trait->isArgumentType())
      return Trait->getTypeOfArgument()->isVariablyModifiedType() ||
             isa<TypeOfExprType>(Trait->getTypeOfArgument());
  return llvm::any_of(E->children(), [&](const Stmt *Child) {
    return Child && names(Child, V);
  });
}

class Splitter {
public:
  Splitter(LoweredUnit &Unit, const FunctionDecl &F)
      : Unit(Unit), Finder(Unit, F) {}

  /// Splits the expressions in \p S and its substatements. \p InBlock is true
  /// if \p S is directly in a block, so that statements can be inserted before
  /// it.
  void visit(const Stmt *S, bool InBlock = false);

private:
  /// The code to insert around a statement.
  struct Frame {
    const Stmt *S;
    Codes Before = {};
    bool IsBlock = false; ///< A block was opened and must be closed.
  };

  /// Splits \p E into leading statements, which are appended to \p Into, and a
  /// remaining value, which replaces \p E in the output.
  void place(const Expr *E, Codes &Into);
  /// Reports that \p E was not split, and discards its temporaries.
  void abandon(const Expr *E) {
    (void)Finder.takeDeclarations();
    reportUnsplit(E);
  }
  /// Reports that \p E was not split, and visits the statements nested in it.
  void reportUnsplit(const Expr *E);
  /// Reports every expression in the unsupported statement \p S as unsplit.
  void reportUnsplitInside(const Stmt *S, const char *Reason);
  void visitInside(const Stmt *S);
  /// Inserts an opening brace before the statement F.S, followed by the
  /// declarations of the temporaries and the statements F.Before. Does nothing
  /// if there are neither.
  void open(Frame &F);
  void close(const Frame &F);
  void visitExpr(const Expr *E, bool InBlock);
  void visitDecl(const DeclStmt *S, bool InBlock);
  void visitWhile(const WhileStmt *S);
  void visitDo(const DoStmt *S);
  void visitFor(const ForStmt *S);
  /// Replaces each `continue` in the loop body \p Body by a `goto` to a new
  /// label, and stores the label's name in \p Label. \p Label stays empty if
  /// there is no `continue`. Returns false if the replacement is not possible.
  bool redirect(const Stmt *Body, Code &Label);

  /// Returns the last token of \p S, including its `;`.
  TokenIndex endOf(const Stmt *S) const;
  TokenIndex beginOf(const Stmt *S) const { return Unit.rangeOf(*S).Begin; }
  static Code line(ArrayRef<Code> Steps) {
    return c::statement(c::sequence(Steps));
  }
  /// Returns the definition of \p Label, or empty code if there is no label.
  static Code target(const Code &Label) {
    return Label.empty() ? Code() : c::statements("$0: ; ", Label);
  }
  static Code leaveUnless(const Code &Condition) {
    return c::statements("if (!($0)) break;", Condition);
  }

  LoweredUnit &Unit;
  PartFinder Finder;
};

TokenIndex Splitter::endOf(const Stmt *S) const {
  S = trailingStatement(S);
  TokenIndex End = Unit.rangeOf(*S).End - 1;
  if (!isa<CompoundStmt>(S) && !Unit.Tokens[End].is(tok::semi) &&
      End + 1 < Unit.Tokens.size() && Unit.Tokens[End + 1].is(tok::semi))
    ++End;
  return End;
}

void Splitter::visitInside(const Stmt *S) {
  if (const auto *E = dyn_cast_or_null<StmtExpr>(S)) {
    const CompoundStmt *Body = E->getSubStmt();
    for (const Stmt *Child : Body->body()) {
      const Stmt *Bare = Child;
      while (const auto *Label = dyn_cast<LabelStmt>(Bare))
        Bare = Label->getSubStmt();
      const auto *Value = dyn_cast<Expr>(Bare);
      if (Child != Body->body_back() || !Value) {
        visit(Child, true);
        continue;
      }
      Finder.Reason = "it is the value of a statement expression";
      reportUnsplit(Value);
    }
    return;
  }
  if (S)
    for (const Stmt *Child : S->children())
      visitInside(Child);
}

void Splitter::reportUnsplitInside(const Stmt *S, const char *Reason) {
  for (const Stmt *Child : S->children())
    if (const auto *E = dyn_cast_or_null<Expr>(Child)) {
      Finder.Reason = Reason;
      reportUnsplit(E);
    } else if (Child) {
      reportUnsplitInside(Child, Reason);
    }
}

void Splitter::reportUnsplit(const Expr *E) {
  if (Finder.needsSplit(E))
    Unit.keep(E->getExprLoc(), Description, Finder.Reason);
  visitInside(E);
}

void Splitter::place(const Expr *E, Codes &Into) {
  if (!Finder.needsSplit(E))
    return visitInside(E);
  Parts P;
  if (!Finder.split(E, P, /*Used=*/true))
    return abandon(E);
  Into.append(P.Before);
  Unit.Edits.replace(Unit.rangeOf(*E), P.Value);
}

void Splitter::open(Frame &F) {
  Codes Declared = Finder.takeDeclarations();
  if (Declared.empty() && F.Before.empty())
    return;
  F.IsBlock = true;
  Unit.Edits.insertLine(beginOf(F.S),
                        c::quote(Declared.empty() ? "{ $1" : "{ $0 $1",
                                 line(Declared), line(F.Before)),
                        /*BeforePragmas=*/true);
}

void Splitter::close(const Frame &F) {
  if (F.IsBlock)
    Unit.Edits.insertAfter(endOf(F.S), " }");
}

void Splitter::visit(const Stmt *S, bool InBlock) {
  if (!S)
    return;
  Frame F{S};
  if (const auto *Block = dyn_cast<CompoundStmt>(S)) {
    for (const Stmt *Child : Block->body())
      visit(Child, true);
  } else if (const auto *E = dyn_cast<Expr>(S)) {
    visitExpr(E, InBlock);
  } else if (const auto *Declaration = dyn_cast<DeclStmt>(S)) {
    visitDecl(Declaration, InBlock);
  } else if (const auto *If = dyn_cast<IfStmt>(S)) {
    place(If->getCond(), F.Before);
    open(F);
    visit(If->getThen());
    visit(If->getElse());
    close(F);
  } else if (const auto *Switch = dyn_cast<SwitchStmt>(S)) {
    place(Switch->getCond(), F.Before);
    open(F);
    visit(Switch->getBody());
    close(F);
  } else if (const auto *Return = dyn_cast<ReturnStmt>(S)) {
    if (const Expr *Value = Return->getRetValue()) {
      place(Value, F.Before);
      open(F);
      close(F);
    }
  } else if (const auto *While = dyn_cast<WhileStmt>(S)) {
    visitWhile(While);
  } else if (const auto *Do = dyn_cast<DoStmt>(S)) {
    visitDo(Do);
  } else if (const auto *For = dyn_cast<ForStmt>(S)) {
    visitFor(For);
  } else if (isa<LabelStmt, SwitchCase>(S)) {
    visit(labeledStmt(S));
  } else if (const auto *Attributed = dyn_cast<AttributedStmt>(S)) {
    // The attributes apply to this exact statement, so it cannot be split.
    if (isa<CompoundStmt>(Attributed->getSubStmt()))
      visit(Attributed->getSubStmt());
    else
      reportUnsplitInside(S, "the enclosing statement has an attribute");
  } else if (!isa<NullStmt>(S)) {
    reportUnsplitInside(S, "it is inside an unsupported kind of statement");
  }
}

void Splitter::visitExpr(const Expr *E, bool InBlock) {
  if (!Finder.needsSplit(E))
    return visitInside(E);
  Codes Statements;
  if (!Finder.splitStatement(E, Statements))
    return abandon(E);
  // If the last generated statement needs a semicolon, put it in place of E, so
  // that it ends with the `;` of the original statement.
  Code Last;
  if (!Statements.empty() && !Statements.back().is(c::Kind::Statements) &&
      !Statements.back().is(c::Kind::If))
    Last = Statements.pop_back_val();
  const Codes Declared = Finder.takeDeclarations();
  const bool IsBlock = !InBlock || !Declared.empty();
  const Code Text = c::quote(!Declared.empty() ? "{ $0 $1"
                             : IsBlock         ? "{ $1"
                                               : "$1",
                             line(Declared), line(Statements));
  if (!Statements.empty() || IsBlock)
    Unit.Edits.insertLine(beginOf(E), Text, /*BeforePragmas=*/true);
  Unit.Edits.replace(Unit.rangeOf(*E), Last);
  close({E, {}, IsBlock});
}

/// Returns true if the initializer of \p V can become a separate assignment.
bool isAssignable(const VarDecl &V) {
  return V.getType()->isScalarType() && !V.getType().isConstQualified() &&
         V.getInitStyle() == VarDecl::CInit && !isa<InitListExpr>(V.getInit());
}

/// Splits the initializers of a declaration. Suppose that E splits into the
/// statements BEFORE and the value V. Then `int a = 1, b = E, c = 2;` becomes
/// `BEFORE int a = 1, b = V, c = 2;` if that is equivalent, which is possible
/// only for the first initializer that is split. Otherwise it becomes `int a =
/// 1, b, c; BEFORE b = V; c = 2;`.
void Splitter::visitDecl(const DeclStmt *S, bool InBlock) {
  std::vector<const VarDecl *> Variables;
  // Indices into Variables: First is the first variable whose initializer must
  // be split, and Start is the first whose initializer becomes a separate
  // assignment.
  size_t First = 0, Start = 0;
  bool CanHoist = true, HasBounds = false, NeedsSplit = false;
  for (const Decl *D : S->decls()) {
    const auto *V = dyn_cast<VarDecl>(D);
    if (!V)
      continue;
    Variables.push_back(V);
    const Expr *Init = V->isStaticLocal() ? nullptr : V->getInit();
    bool IsBound = V->getType()->isVariablyModifiedType();
    if (Init && Finder.needsSplit(Init)) {
      if (NeedsSplit)
        continue;
      NeedsSplit = true;
      First = Variables.size() - 1;
      CanHoist &= !IsBound && llvm::none_of(Variables, [&](const VarDecl *O) {
        return names(Init, O);
      });
      continue;
    }
    HasBounds |= NeedsSplit && IsBound;
    if (!NeedsSplit)
      CanHoist &= !IsBound && (!Init || Init->isEvaluatable(Unit.Context));
    visitInside(Init);
  }
  if (!NeedsSplit)
    return;
  for (Start = First + CanHoist; Start < Variables.size(); ++Start)
    if (Finder.needsSplit(Variables[Start]->getInit()))
      break;
  std::vector<const VarDecl *> Moved;
  for (const VarDecl *V : ArrayRef<const VarDecl *>(Variables).slice(Start))
    if (V->getInit() && !V->isStaticLocal() &&
        (Finder.needsSplit(V->getInit()) ||
         !V->getInit()->isEvaluatable(Unit.Context)))
      Moved.push_back(V);
  bool IsApart =
      Moved.empty() || (!HasBounds && llvm::all_of(Moved, [](const VarDecl *V) {
        return isAssignable(*V);
      }));
  auto Stays = [&](const char *Reason) {
    for (const VarDecl *V : Variables)
      if (Finder.needsSplit(V->getInit())) {
        if (Reason)
          Finder.Reason = Reason;
        reportUnsplit(V->getInit());
      }
  };
  if (!InBlock || !IsApart)
    return Stays(InBlock ? "it is inside a declaration that cannot be split"
                         : "it is a declaration with a label");

  Codes Before;
  Parts Ahead;
  bool Splits = !CanHoist || Finder.split(Variables[First]->getInit(), Ahead,
                                          /*Used=*/true);
  Codes Declared = Finder.takeDeclarations();
  for (const VarDecl *V : Moved) {
    Parts P;
    Splits = Splits && Finder.split(V->getInit(), P, /*Used=*/true);
    Before.append(P.Before);
    Before.push_back(c::assign(V->getName(), P.Value));
  }
  Codes DeclaredAfter = Finder.takeDeclarations();
  if (!Splits)
    return Stays(nullptr);
  if (CanHoist) {
    Unit.Edits.replace(Unit.rangeOf(*Variables[First]->getInit()), Ahead.Value);
    Declared.append(Ahead.Before);
    if (!Declared.empty())
      Unit.Edits.insertLine(beginOf(S), line(Declared), true);
  }
  for (const VarDecl *V : Moved) {
    TokenRange Init = Unit.rangeOf(*V->getInit());
    // Remove the `=` too.
    Unit.Edits.replace({Init.Begin - 1, Init.End}, Code());
  }
  DeclaredAfter.append(Before);
  if (!Moved.empty())
    Unit.Edits.insertAfter(endOf(S), c::quote(" $0", line(DeclaredAfter)));
}

bool Splitter::redirect(const Stmt *Body, Code &Label) {
  ContinueFinder Finder;
  Finder.TraverseStmt(const_cast<Stmt *>(Body));
  if (Finder.Found.empty())
    return true;
  if (Finder.HasStatementExpressions)
    return false;
  Label = Unit.Fresh.fresh("next");
  for (const ContinueStmt *C : Finder.Found)
    Unit.Edits.replace(Unit.rangeOf(*C), c::quote("goto $0", Label));
  return true;
}

void Splitter::visitWhile(const WhileStmt *S) {
  Frame F{S};
  Parts P;
  const Expr *Cond = S->getCond();
  if (!Finder.needsSplit(Cond) || !Finder.split(Cond, P, /*Used=*/true)) {
    abandon(Cond);
    return visit(S->getBody());
  }
  open(F);
  Unit.Edits.replace(Unit.rangeOf(*Cond), "1");
  Unit.Edits.insertLine(
      beginOf(S->getBody()),
      c::quote("{ $0 $1", line(P.Before), leaveUnless(P.Value)),
      /*BeforePragmas=*/true);
  visit(S->getBody());
  Unit.Edits.insertAfter(endOf(S->getBody()), " }");
  close(F);
}

void Splitter::visitDo(const DoStmt *S) {
  Frame F{S};
  Parts P;
  Code Next;
  const Expr *Cond = S->getCond();
  bool Splits = Finder.needsSplit(Cond) && Finder.split(Cond, P, /*Used=*/true);
  if (Splits && !redirect(S->getBody(), Next)) {
    Finder.Reason = "the enclosing loop has a statement expression";
    Splits = false;
  }
  if (!Splits) {
    abandon(Cond);
    return visit(S->getBody());
  }
  open(F);
  Unit.Edits.insertLine(beginOf(S->getBody()), "{", /*BeforePragmas=*/true);
  visit(S->getBody());
  Unit.Edits.insertAfter(endOf(S->getBody()),
                         c::quote(" $0$1 }", target(Next), line(P.Before)));
  Unit.Edits.replace(Unit.rangeOf(*Cond), P.Value);
  close(F);
}

void Splitter::visitFor(const ForStmt *S) {
  Frame F{S};
  // The init clause is evaluated once.
  if (const auto *Init = dyn_cast_or_null<Expr>(S->getInit())) {
    Codes Statements;
    if (Finder.needsSplit(Init) && Finder.splitStatement(Init, Statements)) {
      F.Before = std::move(Statements);
      Unit.Edits.replace(Unit.rangeOf(*Init), " ");
    } else {
      reportUnsplit(Init);
    }
  } else if (const auto *Init = dyn_cast_or_null<DeclStmt>(S->getInit())) {
    for (const Decl *D : Init->decls())
      if (const auto *V = dyn_cast<VarDecl>(D);
          V && Finder.needsSplit(V->getInit())) {
        if (Init->isSingleDecl()) {
          place(V->getInit(), F.Before);
          continue;
        }
        Finder.Reason = "it is in a 'for' clause with several declarators";
        reportUnsplit(V->getInit());
      }
  }
  // The condition and the increment are evaluated in each iteration.
  Codes First, Last;
  Code Next;
  Parts P;
  const Expr *Cond = S->getCond(), *Inc = S->getInc();
  bool SplitsCond = Finder.needsSplit(Cond), SplitsInc = Finder.needsSplit(Inc);
  SplitsCond = SplitsCond && Finder.split(Cond, P, /*Used=*/true);
  if (!SplitsCond)
    reportUnsplit(Cond);
  SplitsInc = SplitsInc && Finder.splitStatement(Inc, Last) &&
              redirect(S->getBody(), Next);
  if (!SplitsInc) {
    reportUnsplit(Inc);
    Last.clear();
  }
  open(F);
  if (SplitsCond) {
    First = std::move(P.Before);
    First.push_back(leaveUnless(P.Value));
    Unit.Edits.replace(Unit.rangeOf(*Cond), " ");
  }
  if (SplitsInc)
    Unit.Edits.replace(Unit.rangeOf(*Inc), " ");
  if (SplitsCond || SplitsInc)
    Unit.Edits.insertLine(beginOf(S->getBody()),
                          c::quote("{ $0 {", line(First)),
                          /*BeforePragmas=*/true);
  visit(S->getBody());
  if (SplitsCond || SplitsInc)
    Unit.Edits.insertAfter(endOf(S->getBody()),
                           c::quote(" } $0$1 }", target(Next), line(Last)));
  close(F);
}

} // namespace

void splitSequences(LoweredUnit &Unit) {
  for (const FunctionDecl *F : definedFunctions(Unit.Context)) {
    if (Unit.Context.getSourceManager().isInSystemHeader(F->getLocation()))
      continue;
    Splitter(Unit, *F).visit(F->getBody());
  }
}

} // namespace transver
