//===- OwnerUses.h - Syntactic facts for ownership --------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A syntactic pass that precedes the ownership analysis (Ownership.h). It finds
// the pointer variables of a function that can own an allocation, those that
// are freed or passed on, and the calls whose result is stored or returned.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_OWNERSHIP_OWNERUSES_H
#define TRANSVER_ANALYSIS_OWNERSHIP_OWNERUSES_H

#include "clang/AST/Decl.h"
#include "clang/AST/Expr.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/SetVector.h"
#include <vector>

namespace transver {

/// The effect of a library call on the heap. ResizesAt1 reallocates the pointer
/// that its first argument points to, like getline().
enum class HeapEffect { None, Allocates, Frees, Resizes, ResizesAt1 };
HeapEffect heapEffectOf(const clang::CallExpr &Call);

/// Returns the definition of the function that \p Call calls directly. Returns
/// null if there is none, or if the callee is opaque or a heap function of the
/// library.
const clang::FunctionDecl *enteredBody(const clang::CallExpr &Call);

/// Returns \p E without parentheses and pointer-to-pointer casts.
const clang::Expr *stripPointerCasts(const clang::Expr *E);

/// If the pointer expression \p E is a variable, possibly cast, returns its
/// canonical declaration. Otherwise returns null.
const clang::VarDecl *pointerVariable(const clang::Expr *E);

/// How a function uses pointers. All variables are canonical declarations.
struct OwnerUses {
  /// The pointer variables that the function declares or references.
  llvm::SetVector<const clang::VarDecl *> Variables;
  /// Variables that may change other than by a direct assignment.
  llvm::DenseSet<const clang::VarDecl *> Untrackable;
  /// Freed holds the variables that are freed or reallocated here. Released
  /// also includes those that are returned.
  llvm::DenseSet<const clang::VarDecl *> Freed, Released;
  /// Pairs of an argument variable and the parameter that receives it.
  std::vector<std::pair<const clang::VarDecl *, const clang::VarDecl *>> Passed;
  /// Calls whose result is assigned to a variable or returned.
  llvm::DenseSet<const clang::CallExpr *> Consumed;
  /// The definitions of the direct callees.
  llvm::SetVector<const clang::FunctionDecl *> Calls;
  /// The definitions of the functions whose address is taken.
  llvm::SetVector<const clang::FunctionDecl *> AddressTakenFunctions;
  bool TakesExternalAddress =
      false; ///< The address of a function without a body is taken.
  void addAddressTaken(const clang::FunctionDecl &F);

  /// Returns true if \p V is in scope at \p Call.
  bool isInScope(const clang::VarDecl *V, const clang::CallExpr *Call) const;
  std::vector<unsigned> Outer; ///< The parent of each scope.
  /// Maps each local variable and each call to the number of its innermost
  /// enclosing scope, which is an index into Outer.
  llvm::DenseMap<const void *, unsigned> ScopeOf;
};

OwnerUses collectOwnerUses(const clang::FunctionDecl &F);

/// Collects the uses in the initializer of a global.
OwnerUses collectOwnerUses(const clang::Expr &Initializer);

} // namespace transver

#endif
