//===- EdgeText.h - The source text of an edge ------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_PRODUCT_EDGETEXT_H
#define TRANSVER_PRODUCT_EDGETEXT_H

#include "cfa/CFA.h"
#include <string>

namespace transver {

/// Prints an edge as CPAchecker does: `x = x + 1;`, `int y = 2;`, `[x < 3]`,
/// `[!(x < 3)]`, `return x;`.
class EdgeText {
public:
  explicit EdgeText(clang::ASTContext &Context) : Context(Context) {}
  /// Pretty-prints E, with macros expanded.
  std::string of(const Edge &E) const { return textOf(E, false); }
  /// Returns E as it is spelled in the source file.
  std::string asWritten(const Edge &E) const { return textOf(E, true); }

private:
  std::string textOf(const Edge &E, bool AsWritten) const;
  clang::ASTContext &Context;
};

} // namespace transver

#endif
