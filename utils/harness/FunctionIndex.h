//===- FunctionIndex.h - Function index for per-function checking -*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_HARNESS_FUNCTIONINDEX_H
#define TRANSVER_HARNESS_FUNCTIONINDEX_H

#include "support/source/Ignored.h"
#include "support/source/TokenBuffer.h"
#include "clang/AST/ASTContext.h"
#include <string>

namespace transver {

/// Returns a JSON object on one line. Its array `functions` has each function
/// defined outside system headers:
///
///   name, file, line   its name and location
///   key                a hash of its reachable code and of all declarations
///   code               a hash of its reachable code and of the declarations it uses
///   ignores            its suppressions
///   unseen             the faults that its LLVM IR hides (HiddenFaults.h)
///   conventions        only if it is public: see ParameterConventions.h
///   requires           the preconditions that the user has stated for it
///   reaches            itself and the reachable functions, as indices of `bodies`
///
/// The array `bodies` has the `file`, and the `first` and `last` line, of each.
/// The string `stated` is emitPreconditionFunctions() applied to \p
/// Preconditions.
std::string listFunctions(clang::ASTContext &Context, const TokenBuffer &Tokens,
                          llvm::ArrayRef<Ignored> Suppressions,
                          llvm::ArrayRef<StatedPrecondition> Preconditions);

} // namespace transver

#endif
