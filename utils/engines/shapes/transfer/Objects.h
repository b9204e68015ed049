//===- Objects.h - Variables, literals and their initializers ---*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_ENGINES_SHAPES_TRANSFER_OBJECTS_H
#define TRANSVER_ENGINES_SHAPES_TRANSFER_OBJECTS_H

#include "engines/shapes/domain/Path.h"

namespace transver::shape {

// These return a pointer to the object of a variable or literal, creating it if
// necessary.
Value objectOf(Path &Exec, const clang::VarDecl &V);
Value objectOf(Path &Exec, const clang::StringLiteral &Literal);
Value objectOf(Path &Exec, const clang::CompoundLiteralExpr &Literal);

/// Returns the size in bytes up to which an array or alloca fits on the stack.
/// SV-COMP does not limit the stack of a verification task.
Int maxStackObject(const clang::ASTContext &Context);

/// Executes the declaration of V, a local variable of the innermost function.
void declare(Path &Exec, const clang::VarDecl &V);

/// Creates and initializes the variables with static storage duration.
void makeStatics(Path &Exec);
/// Ends the lifetime of the innermost function's variables whose slots satisfy
/// Ends.
void leaveScopes(Path &Exec, llvm::function_ref<bool(unsigned Slot)> Ends);

} // namespace transver::shape

#endif
