//===- StatedPreconditions.h - User-written preconditions -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
//   // transver: requires n > 0
//   // transver: requires n <= the number of elements at values
//   int average(const int *values, int n);
//
// A precondition is a C expression that may also use the phrases with which
// `transver check` prints inferred preconditions. It is written before or on
// the line of a function's declaration, or in the file `.transver`
// (`requires=average requires n > 0`).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_SOURCE_STATEDPRECONDITIONS_H
#define TRANSVER_SUPPORT_SOURCE_STATEDPRECONDITIONS_H

#include "clang/AST/ASTContext.h"
#include <string>

namespace transver {

struct StatedPrecondition {
  std::string Condition;
  /// The function's name; empty if the precondition comes from a comment.
  std::string Function;
  clang::SourceLocation At = {}; ///< location of the comment
};

/// Returns the declaration whose parameter names \p N uses, or null.
const clang::FunctionDecl *declarationFor(const StatedPrecondition &N,
                                          clang::ASTContext &Context);

} // namespace transver

#endif
