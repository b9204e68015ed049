//===- ParameterConventions.h - What callers must provide -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_HARNESS_PARAMETERCONVENTIONS_H
#define TRANSVER_HARNESS_PARAMETERCONVENTIONS_H

#include "passes/entry/Requirements.h"
#include "clang/AST/Decl.h"
#include "llvm/Support/JSON.h"

namespace transver {

/// Returns true if \p F may have callers that are not checked: it has external
/// linkage or is defined in a header, and its unit does not define main.
bool hasUnknownCallers(const clang::FunctionDecl &F);

/// Guesses from types, names and positions how the parameters of \p F relate:
///
///   bounded     the pointers that have a length or an end, and those ends
///   admissible  the conventional ones among the candidates of Conditions.h; `*` is a number
///
/// A function for which one of \p Stated gives a size needs no other fixed size.
llvm::json::Object
describeParameterConventions(const clang::FunctionDecl &F,
                             llvm::ArrayRef<Requirement> Stated);

} // namespace transver

#endif
