//===- Unpublished.h - Allocations that no other thread knows ---*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// After `T *p = malloc(...)`, no other thread can access the allocation until the
// value of `p` is copied. This file finds the uses of a pointer that make no copy.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_RACES_UNPUBLISHED_H
#define TRANSVER_ANALYSIS_RACES_UNPUBLISHED_H

#include "clang/AST/Expr.h"
#include "llvm/ADT/DenseSet.h"

namespace transver::races {

/// Returns `p` if \p LValue is `*p` or a member of it, and otherwise null.
const clang::VarDecl *basePointerOf(const clang::Expr *LValue);

/// The references to pointer variables that only access the pointee, directly
/// or in a callee.
class PrivateUses {
public:
  /// Returns true if \p Reference, in the body of \p F, is such a use.
  bool contains(const clang::Expr *Reference, const clang::FunctionDecl &F);

private:
  void scan(const clang::FunctionDecl &F);
  bool isOnlyDereferenced(const clang::FunctionDecl &F, unsigned Parameter);

  llvm::DenseSet<const clang::FunctionDecl *> Scanned;
  llvm::DenseSet<const clang::Expr *> Uses;
};

} // namespace transver::races

#endif
