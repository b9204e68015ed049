//===- Layout.h - Control points and regions of a function ------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Computes the syntactic successor of each statement, the targets of `break`
// and `continue`, and the *region* of each control point. A region is a
// declaration together with the rest of its block. Regions nest; the function's
// outermost level belongs to none.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_REDUCE_UNFOLD_LAYOUT_H
#define TRANSVER_REDUCE_UNFOLD_LAYOUT_H

#include "cfa/CFA.h"
#include "llvm/ADT/DenseMap.h"

namespace transver {

class Layout {
public:
  explicit Layout(const clang::FunctionDecl &F);

  /// Returns the control point reached when \p S completes normally.
  ControlPoint successor(const clang::Stmt *S) const;
  /// Return the targets of a `break` and a `continue` in \p S.
  ControlPoint breakTarget(const clang::Stmt *S) const;
  ControlPoint continueTarget(const clang::Stmt *S) const;

  /// Returns the last declaration statement whose scope contains the control
  /// point \p P, or null if there is none.
  const clang::DeclStmt *regionOf(ControlPoint P) const;
  /// Returns the last declaration statement whose scope contains the
  /// declaration \p D, or null if there is none.
  const clang::DeclStmt *enclosingRegion(const clang::DeclStmt *D) const {
    return RegionOf.lookup(D);
  }
  /// Returns the statement that directly contains \p S.
  const clang::Stmt *parent(const clang::Stmt *S) const {
    return Parents.lookup(S);
  }

private:
  void visit(const clang::Stmt *S, const clang::DeclStmt *Region);

  llvm::DenseMap<const clang::Stmt *, const clang::Stmt *> Parents;
  llvm::DenseMap<const clang::Stmt *, const clang::DeclStmt *> RegionOf;
};

} // namespace transver

#endif
