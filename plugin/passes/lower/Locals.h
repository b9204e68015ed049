//===- Locals.h - Syntactic facts about local variables ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_PASSES_LOWER_LOCALS_H
#define TRANSVER_PASSES_LOWER_LOCALS_H

#include "clang/AST/Decl.h"
#include "clang/AST/Expr.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringSet.h"

namespace transver {

/// The declarations and address-taken variables of a function or statement.
struct Locals {
  /// The variables whose address is taken.
  llvm::SetVector<const clang::VarDecl *> AddressTaken;
  /// All declared names.
  llvm::StringSet<> Names;

  explicit Locals(const clang::FunctionDecl &F);
  explicit Locals(const clang::Stmt &S);
};

/// Returns true if \p S may modify \p V other than through a pointer.
bool writes(const clang::Stmt *S, const clang::VarDecl *V);

/// Returns true if \p E has a fixed address: it is a variable, or a member or
/// constant-index element of one.
bool isFixed(const clang::Expr *E);

/// Whether \p D may contain an expression that Stmt::children() does not reach.
bool mayHideExpression(const clang::Decl *D);

/// Returns true if a `goto` in \p Body may jump to before the declaration of a
/// variable whose address is taken, without leaving its block. The object then
/// stays alive.
bool jumpsBackOverObject(const clang::Stmt &Body);

} // namespace transver

#endif
