//===- Objects.h - Variables, literals and their initialisers ---*- C++ -*-===//

#ifndef TRANSVER_ANALYSIS_SHAPE_TRANSFER_OBJECTS_H
#define TRANSVER_ANALYSIS_SHAPE_TRANSFER_OBJECTS_H

#include "analysis/shape/domain/Path.h"

namespace transver::shape {

// Pointers to them.
Value objectOf(Path &On, const clang::VarDecl &V);
Value objectOf(Path &On, const clang::StringLiteral &Literal);
Value objectOf(Path &On, const clang::CompoundLiteralExpr &Literal);

/// V, of the innermost function, comes to life.
void declare(Path &On, const clang::VarDecl &V);

/// Makes and initialises the variables of static storage.
void makeStatics(Path &On);
/// Ends the life of those variables of the innermost function of which Ends is true.
void leaveScopes(Path &On, llvm::function_ref<bool(unsigned Slot)> Ends);

} // namespace transver::shape

#endif
