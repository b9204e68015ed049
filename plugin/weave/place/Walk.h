//===- Walk.h - Through a function in the order of evaluation ---*- C++ -*-===//

#ifndef TRANSVER_WEAVE_PLACE_WALK_H
#define TRANSVER_WEAVE_PLACE_WALK_H

#include "weave/place/FunctionWeave.h"
#include "clang/AST/StmtOpenMP.h"

namespace transver {

class StatementWalk;

/// Visits the operands of an expression, and then weaves what stands at it.
class ExpressionWalk {
public:
  ExpressionWalk(FunctionWeave &W, StatementWalk &Statements)
      : W(W), Statements(Statements) {}

  ExprInfo visit(const clang::Expr *E, Use U);
  /// The bounds of arrays of variable length in T.
  ExprInfo visitType(clang::QualType T, Use U);

private:
  /// E has no tokens or no evaluation of its own, and passes its use on to Inner.
  ExprInfo visitThrough(const clang::Expr *E, const clang::Expr *Inner, Use U);
  /// Effect: E itself writes or calls.
  ExprInfo visitParts(const clang::Expr *E, Use U, bool &Effect);
  ExprInfo visitChildren(const clang::Expr *E, Use U);

  FunctionWeave &W;
  StatementWalk &Statements;                ///< for statement expressions
  llvm::DenseSet<const clang::Stmt *> Done; ///< conversions that are woven
  /// The first operands of `a ?: b`, whose value counts.
  llvm::DenseSet<const clang::Expr *> ValueCounts;
  /// What initialises the elements of a range designator, as written.
  llvm::DenseSet<const clang::Expr *> RangeInits;
};

/// Gives each statement a frame, and inserts what has gathered in it.
class StatementWalk {
public:
  explicit StatementWalk(FunctionWeave &W) : W(W) {}

  void visitCompound(const clang::CompoundStmt *S, bool IsStatementExpression);

private:
  /// Visits S, a direct child of Parent. Outer is what S is to be wrapped with:
  /// S itself or its attributes. ElseOf: S is the `if` of an `else if` of that
  /// frame.
  void visitStmt(const clang::Stmt *S, const clang::Stmt *Parent,
                 const clang::Stmt *Outer = nullptr, Frame *ElseOf = nullptr,
                 bool IsValue = false);
  void visitDeclStmt(const clang::DeclStmt *S, Frame &F);
  void visitFor(const clang::ForStmt *S, Frame &F);
  void visitOpenMP(const clang::OMPExecutableDirective *S, Frame &F);
  /// Inserts what has gathered before S, a directive without a statement.
  void finishAlone(const clang::OMPExecutableDirective *S, Frame &F);
  /// Around: the headers of the loops around it that belong to the same
  /// directive; that of S is added.
  void visitCanonicalLoop(const clang::ForStmt *S, Frame &F, Codes &Around);

  FunctionWeave &W;
  /// How many locals were visible where the loops (and switches) around this place
  /// begin.
  std::vector<size_t> ContinueScopes, BreakScopes;
  unsigned EventsBefore = 0; ///< of the next frame
  /// The first label of the next statement, if it has any.
  const clang::Stmt *FirstLabel = nullptr;

public:
  ExpressionWalk Expressions{W, *this};
};

} // namespace transver

#endif
