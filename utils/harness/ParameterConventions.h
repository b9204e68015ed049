//===- ParameterConventions.h - What callers must provide -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_HARNESS_PARAMETERCONVENTIONS_H
#define TRANSVER_HARNESS_PARAMETERCONVENTIONS_H

#include "clang/AST/Decl.h"
#include "llvm/Support/JSON.h"

namespace transver {

/// Returns true if \p F may have callers that are not checked: it has external
/// linkage or is defined in a header, and its unit does not define main.
bool hasUnknownCallers(const clang::FunctionDecl &F);

/// Guesses from types, names and positions how the parameters of \p F relate:
///
///   lengths     the parameters that look like a length or a pointer to one
///   bounds      maps a pointer parameter to its length or end parameter
///   admissible  the conventional ones among the candidates of Conditions.h
llvm::json::Object describeParameterConventions(const clang::FunctionDecl &F);

} // namespace transver

#endif
