//===- Access.h - Reads and writes of memory --------------------*- C++ -*-===//
//
// `{READ($1)}`, `{WRITE($1)}` and `{ACCESS($1)}` in an automaton match where an
// object in memory is read or written by C's own operations: a value is loaded,
// assigned, incremented. `$1` is the lvalue, with its type and its address. (A
// compound assignment reads and writes one object, and counts as a write.) What
// library functions access is told by patterns of their calls.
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

/// The pattern of an access.
bool isAccessPattern(const CExpr &Pattern);

/// The lvalue that Op accesses in the way that Pattern asks for, or null.
const clang::Expr *accessedBy(const CExpr &Pattern, const Operation &Op);

/// Whether the value that Read gives is thrown away by the statement Whole, as
/// in `(void)x;`.
bool isDiscarded(const clang::Expr *Read, const clang::Stmt *Whole);

/// Adds the statements of S that are the values of statement expressions, which
/// are not thrown away.
void valuesOfStatementExpressions(const clang::Stmt *S,
                                  llvm::DenseSet<const clang::Stmt *> &Into);

/// The variable that the lvalue is a part of; null if it lies behind a pointer.
const clang::VarDecl *variableOf(const clang::Expr *LValue);

/// Whether the lvalue is reached by a pointer or an index, and not only a
/// variable, a compound literal, or a member of one.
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

  /// Must be called for every node, parents before their children.
  void visit(const clang::Stmt &S);

private:
  llvm::SetVector<const clang::VarDecl *> &Into;
  /// Array decays that are subscripted and have not been visited yet.
  llvm::SmallPtrSet<const clang::Expr *, 8> Subscripted;
};

/// Adds the variables whose address is taken in S; see AddressCollector.
void addressesTakenIn(const clang::Stmt *S,
                      llvm::SetVector<const clang::VarDecl *> &Into);

} // namespace transver

#endif
