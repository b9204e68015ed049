//===- Primitives.h - Built-in functions of the analysis --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Library functions are modeled in C (utils/models/contracts) on top of a few
// primitives that the analysis implements itself, such as allocating a block,
// measuring a string, writing bytes and choosing an arbitrary integer.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_SHAPES_TRANSFER_PRIMITIVES_H
#define TRANSVER_ENGINES_SHAPES_TRANSFER_PRIMITIVES_H

#include "engines/shapes/domain/Path.h"

namespace transver::shape {

/// Returns true if \p F is a primitive, that is, a function that the analysis
/// implements itself. Other functions are analyzed by executing their bodies.
bool isPrimitive(const clang::FunctionDecl &F);
/// Executes a call of the primitive F and returns its result.
Value callPrimitive(Path &Exec, const clang::FunctionDecl &F,
                    const clang::CallExpr &Call,
                    llvm::ArrayRef<Value> Arguments);

// The variadic arguments of a call are the members of a struct node. The first
// pointer in a `va_list` points to that node, and its offset is the index of
// the next argument.

/// Returns the node of the pointer inside the `va_list` \p List that refers to
/// the next variadic argument. Returns 0 if execution of the path has ended.
NodeId vaListCell(Path &Exec, Value List);
/// Implements `va_arg`.
Value nextArgument(Path &Exec, Value List, const clang::Type *T);
/// Returns the number of characters that `vprintf(Format, List)` prints. Checks
/// that the string arguments are readable and do not overlap the destination
/// To.
LinearExpr printedLength(Path &Exec, const Value &To, Value Format, Value List);

} // namespace transver::shape

#endif
