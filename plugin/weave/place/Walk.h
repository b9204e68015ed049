//===- Walk.h - Traversing a function in evaluation order -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_WEAVE_PLACE_WALK_H
#define TRANSVER_WEAVE_PLACE_WALK_H

#include "weave/place/FunctionWeave.h"
#include "clang/AST/StmtOpenMP.h"

namespace transver {

class StatementWalk;

/// Traverses expressions in evaluation order. Instruments the operands of an
/// expression first, and then the expression itself.
class ExpressionWalk {
public:
  ExpressionWalk(FunctionWeave &W, StatementWalk &Statements)
      : W(W), Statements(Statements) {}

  ExprInfo visit(const clang::Expr *E, Use U);
  /// Visits the size expressions of the variable-length arrays in \p T.
  ExprInfo visitType(clang::QualType T, Use U);

private:
  /// Visits a transparent node \p E, such as parentheses or an implicit cast,
  /// whose operand \p Inner is evaluated in the same context.
  ExprInfo visitThrough(const clang::Expr *E, const clang::Expr *Inner, Use U);
  /// Visits the operands of \p E. Sets \p Effect if \p E itself has a side
  /// effect.
  ExprInfo visitParts(const clang::Expr *E, Use U, bool &Effect);
  ExprInfo visitInitList(const clang::InitListExpr *List, Use U);

  FunctionWeave &W;
  /// Visits the statements inside statement expressions.
  StatementWalk &Statements;
  /// The conversions that are already instrumented.
  llvm::DenseSet<const clang::Stmt *> Done;
  /// The first operands of `a ?: b`, which are both a condition and a value.
  llvm::DenseSet<const clang::Expr *> IsValueNeeded;
  /// The initializers of range designators, in their syntactic form.
  llvm::DenseSet<const clang::Expr *> RangeInits;
};

/// Traverses the statements of a function. For each statement, collects the
/// code to insert around it in a Frame, and then inserts that code.
class StatementWalk {
public:
  explicit StatementWalk(FunctionWeave &W) : W(W) {}

  void visitCompound(const clang::CompoundStmt *S, bool IsStatementExpression);

private:
  /// Visits \p S, a direct child of \p Parent. \p Outer is the statement to
  /// insert code around: \p S or the AttributedStmt that contains it. If \p S
  /// is the `if` of an `else if`, \p ElseOf is the frame of the enclosing `if`.
  void visitStmt(const clang::Stmt *S, const clang::Stmt *Parent,
                 const clang::Stmt *Outer = nullptr, Frame *ElseOf = nullptr,
                 bool IsValue = false);
  /// Visits \p S, a labeled statement or switch case.
  void visitLabeled(const clang::Stmt *S, const clang::Stmt *Parent,
                    bool IsValue);
  void visitDeclStmt(const clang::DeclStmt *S, Frame &F);
  void visitFor(const clang::ForStmt *S, Frame &F);
  void visitOpenMP(const clang::OMPExecutableDirective *S, Frame &F);
  /// Inserts the lines in F.Before in front of \p S, an OpenMP directive that
  /// has no associated statement.
  void finishStandaloneDirective(const clang::OMPExecutableDirective *S,
                                 Frame &F);
  /// Visits the header of an OpenMP loop. \p Around holds the headers of the
  /// enclosing loops of the same directive; the header of \p S is appended.
  void visitCanonicalLoop(const clang::ForStmt *S, Frame &F, Codes &Around);

  FunctionWeave &W;
  /// For each enclosing statement that `continue` or `break` can target, the
  /// number of local variables that are in scope at the start of that
  /// statement.
  std::vector<size_t> ContinueScopes, BreakScopes;
  /// The value of Frame::EventsBefore for the next statement to be visited.
  unsigned EventsBefore = 0;
  /// The first label of the next statement, or null.
  const clang::Stmt *FirstLabel = nullptr;

public:
  ExpressionWalk Expressions{W, *this};
};

} // namespace transver

#endif
