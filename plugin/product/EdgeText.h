//===- EdgeText.h - The source text of an edge ------------------*- C++ -*-===//

#ifndef TRANSVER_PRODUCT_EDGETEXT_H
#define TRANSVER_PRODUCT_EDGETEXT_H

#include "cfa/CFA.h"
#include <string>

namespace transver {

/// The text of an edge as CPAchecker writes it: `x = x + 1;`, `int y = 2;`,
/// `[x < 3]`, `[!(x < 3)]`, `return x;`.
class EdgeText {
public:
  explicit EdgeText(clang::ASTContext &Context) : Context(Context) {}
  /// As Clang prints it, without macros.
  std::string of(const Edge &E) const;
  /// As it is spelled in the file.
  std::string asWritten(const Edge &E) const;

private:
  std::string textOf(const Edge &E, bool AsWritten) const;
  clang::ASTContext &Context;
};

} // namespace transver

#endif
