//===- Prune.h - Removing unused declarations -------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Splits the unit's tokens into top-level declarations, and keeps those that the
// roots refer to, transitively. Functions and variables are resolved through the
// AST. Types and enumerators are resolved by spelling, which may keep too many.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_SLICE_PRUNE_H
#define TRANSVER_PASSES_SLICE_PRUNE_H

#include "passes/lower/Pass.h"

namespace transver::slice {

/// Deletes the top-level declarations that \p Roots do not need, and unused
/// local variables. Returns the remaining top-level declarations.
std::vector<clang::Decl *>
removeUnusedDeclarations(LoweredUnit &Unit,
                         llvm::ArrayRef<clang::Decl *> Roots);

} // namespace transver::slice

#endif
