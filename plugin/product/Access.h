//===- Access.h - Reads and writes of memory --------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The patterns `{READ($1)}`, `{WRITE($1)}` and `{ACCESS($1)}` match loads,
// assignments, increments and decrements; `$1` is the accessed lvalue. A
// compound assignment counts as a write, and also matches `{UPDATE($1)}`. The
// accesses of library functions are matched by patterns for their calls
// instead.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PRODUCT_ACCESS_H
#define TRANSVER_PRODUCT_ACCESS_H

#include "automaton/Automaton.h"
#include "cfa/CFA.h"
#include "llvm/ADT/DenseSet.h"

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

/// Returns true if \p Array is the last member of a struct or any member of a
/// union, and so may extend past its declared length.
bool isTrailing(const clang::Expr *Array);
bool isTrailing(const clang::FieldDecl &Array);

} // namespace transver

#endif
