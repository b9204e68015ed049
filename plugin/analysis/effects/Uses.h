//===- Uses.h - How a function treats its variables -------------*- C++ -*-===//

#ifndef TRANSVER_ANALYSIS_EFFECTS_USES_H
#define TRANSVER_ANALYSIS_EFFECTS_USES_H

#include "clang/AST/Decl.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/SetVector.h"

namespace transver {

struct VariableUses {
  /// Those of the function that live on its stack, without parameters: numbers and
  /// pointers that are only read and assigned, by their names; and the others.
  llvm::SetVector<const clang::VarDecl *> Plain, Others;
  /// Plain ones that are written at one place, and what they get there.
  llvm::DenseMap<const clang::VarDecl *, const clang::Expr *> Once;
  /// Parameters that keep the value that they are passed, canonical.
  llvm::DenseSet<const clang::VarDecl *> OnlyRead;
  /// What the cases of a switch may find declared, but not executed: what such a
  /// variable had the last time is gone.
  llvm::DenseMap<const clang::Stmt *, llvm::SetVector<const clang::VarDecl *>>
      Skipped;
  /// A goto may lead behind the declaration into a block that is entered more than
  /// once; the same.
  llvm::SetVector<const clang::VarDecl *> JumpedInto;
};

VariableUses usesIn(const clang::FunctionDecl &F);

} // namespace transver

#endif
