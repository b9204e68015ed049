//===- Callees.h - Detection of unsupported calls ---------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The analysis executes the body of a callee. That is unsound if the linker
// resolves the name to another function, if the compiler treats the callee as a
// library builtin, or if a library model omits some of the function's
// preconditions. Such calls are rejected.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_SHAPES_TRANSFER_CALLEES_H
#define TRANSVER_ENGINES_SHAPES_TRANSFER_CALLEES_H

#include "engines/shapes/domain/FunctionInfo.h"

namespace transver::shape {

/// Returns why the call of F in Caller is unsupported, or an empty string if it
/// is supported.
std::string explainUnsupported(const clang::FunctionDecl &F,
                               const clang::CallExpr &Call,
                               const FunctionInfo &Caller);

} // namespace transver::shape

#endif
