//===- Reached.h - Declarations reachable by name ---------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_SUPPORT_REACHED_H
#define TRANSVER_SUPPORT_REACHED_H

#include "clang/AST/Decl.h"
#include "llvm/ADT/SetVector.h"

namespace transver {

using Decls = llvm::SetVector<const clang::Decl *>;

/// Returns the defined functions and static-storage variables that D refers to
/// directly. Each is represented by its definition, if it has one.
Decls namedIn(const clang::Decl &D);

/// Returns F and the transitive closure of namedIn(), which contains all code
/// that a call of F can execute.
Decls reachedFrom(llvm::ArrayRef<const clang::FunctionDecl *> Functions);
inline Decls reachedFrom(const clang::FunctionDecl &F) {
  return reachedFrom(&F);
}

} // namespace transver

#endif
