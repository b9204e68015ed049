//===- Access.h - Reads and writes of memory --------------------*- C++ -*-===//
//
// The patterns `{READ($1)}`, `{WRITE($1)}` and `{ACCESS($1)}` match loads,
// assignments, increments and decrements; `$1` is the accessed lvalue. A
// compound assignment counts as a write, and also matches `{UPDATE($1)}`. The
// accesses of library functions are matched by patterns for their calls
// instead.
//
// This file also has the queries on lvalues that the analyses share.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PRODUCT_ACCESS_H
#define TRANSVER_PRODUCT_ACCESS_H

#include "automaton/Automaton.h"
#include "cfa/CFA.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/SmallPtrSet.h"

namespace transver {

/// True if Pattern is READ, WRITE, UPDATE or ACCESS.
bool isAccessPattern(const CExpr &Pattern);

/// Returns the lvalue that \p Op accesses if the access is of the kind that \p
/// Pattern names (READ, WRITE, UPDATE or ACCESS). Otherwise returns null.
const clang::Expr *accessedBy(const CExpr &Pattern, const Operation &Op);

/// True if the statement Whole discards the value of Read, as in `(void)x;`.
bool isDiscarded(const clang::Expr *Read, const clang::Stmt *Whole);

/// Adds to \p Into the last statement of each non-void GNU statement expression
/// within \p S. That statement yields the expression's value.
void valuesOfStatementExpressions(const clang::Stmt *S,
                                  llvm::DenseSet<const clang::Stmt *> &Into);

/// Returns the variable that the lvalue is a part of, or null if it is accessed
/// through a pointer.
const clang::VarDecl *variableOf(const clang::Expr *LValue);

/// True if the lvalue involves a dereference or a subscript, rather than being
/// a variable, a compound literal, or a member of one.
bool isIndirect(const clang::Expr *LValue);

/// Collects the variables whose address, or the address of a part of them, is
/// taken: by `&`, by `__builtin_addressof`, or by the decay of an array that is
/// not immediately subscripted. This class is for clients that traverse the AST
/// anyway; others use addressesTakenIn or UnitCFAs::isAddressTaken.
class AddressCollector {
public:
  /// Canonical declarations are added to Into, in source order.
  explicit AddressCollector(llvm::SetVector<const clang::VarDecl *> &Into)
      : Into(Into) {}

  /// Records the variable whose address \p S takes, if any. Must be called for
  /// every AST node, parents before their children.
  void visit(const clang::Stmt &S);

private:
  llvm::SetVector<const clang::VarDecl *> &Into;
  /// Array decays that are subscripted and have not been visited yet.
  llvm::SmallPtrSet<const clang::Expr *, 8> Subscripted;
};

/// Adds the variables whose address is taken in S; see AddressCollector.
void addressesTakenIn(const clang::Stmt *S,
                      llvm::SetVector<const clang::VarDecl *> &Into);

/// Returns true if \p Array is the last member of a struct or any member of a
/// union, and so may extend past its declared length.
bool isTrailing(const clang::Expr *Array);
bool isTrailing(const clang::FieldDecl &Array);

} // namespace transver

#endif
