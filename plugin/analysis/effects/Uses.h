//===- Uses.h - A syntactic classification of local variables ---*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_ANALYSIS_EFFECTS_USES_H
#define TRANSVER_ANALYSIS_EFFECTS_USES_H

#include "clang/AST/Decl.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/SetVector.h"

namespace transver {

struct VariableUses {
  /// A partition of the function's automatic variables, excluding parameters.
  /// Plain holds the scalars that are only read and assigned by name; Others
  /// holds the rest.
  llvm::SetVector<const clang::VarDecl *> Plain, Others;
  /// Maps each pointer variable in Plain that is assigned exactly once to the
  /// assigned expression.
  llvm::DenseMap<const clang::VarDecl *, const clang::Expr *> Once;
  /// The parameters that are never modified and whose address is not taken, as
  /// canonical declarations.
  llvm::DenseSet<const clang::VarDecl *> OnlyRead;
  /// For each switch, the variables whose declaration a case label bypasses.
  /// They are indeterminate there, even if an earlier execution assigned them.
  llvm::DenseMap<const clang::Stmt *, llvm::SetVector<const clang::VarDecl *>>
      Skipped;
  /// The variables of nested blocks whose declaration a goto may bypass, so
  /// that their value is indeterminate at the label.
  llvm::SetVector<const clang::VarDecl *> JumpedInto;
};

VariableUses usesIn(const clang::FunctionDecl &F);

} // namespace transver

#endif
