//===- Ranges.h - Token ranges of AST nodes ---------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Clang finds the start of `a + b + … + z` by descending to `a`, so querying
// every subexpression of a long chain takes quadratic time. This class computes
// each range once, from the ranges of the children.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_SOURCE_RANGES_H
#define TRANSVER_SUPPORT_SOURCE_RANGES_H

#include "support/source/TokenBuffer.h"
#include "clang/AST/Expr.h"
#include "clang/AST/Stmt.h"
#include "llvm/ADT/DenseMap.h"

namespace transver {

/// Strips implicit casts and full expressions, which have no tokens of their
/// own.
inline const clang::Stmt *stripWithoutTokens(const clang::Stmt *S) {
  for (;;) {
    if (const auto *Cast = llvm::dyn_cast<clang::ImplicitCastExpr>(S))
      S = Cast->getSubExpr();
    else if (const auto *Full = llvm::dyn_cast<clang::FullExpr>(S))
      S = Full->getSubExpr();
    else
      return S;
  }
}
inline const clang::Expr *stripWithoutTokens(const clang::Expr *E) {
  return llvm::cast<clang::Expr>(
      stripWithoutTokens(static_cast<const clang::Stmt *>(E)));
}

class Ranges {
public:
  explicit Ranges(const TokenBuffer &Tokens) : Tokens(Tokens) {}

  /// The tokens of S; empty if S has none of its own.
  TokenRange of(const clang::Stmt *S);

  /// The tokens of a statement with the `;` that ends it.
  TokenRange ofStatement(const clang::Stmt *S);

  /// Clears the cache. Call this after finishing a function.
  void forget() { Known.clear(); }

  /// Reserves cache space for the given number of nodes.
  void expect(unsigned Nodes) { Known.reserve(Nodes); }

private:
  TokenRange compute(const clang::Stmt *S);
  /// The first token of the attributes that end right before token At; At if
  /// there are none.
  TokenIndex beforeAttributes(TokenIndex At) const;

  const TokenBuffer &Tokens;
  llvm::DenseMap<const clang::Stmt *, TokenRange> Known;
};

/// Returns the innermost statement with which \p Last ends, such as the assignment
/// in `if (a) if (b) x = 1;`. It determines whether a `;` follows.
const clang::Stmt *trailingStatement(const clang::Stmt *Last);

} // namespace transver

#endif
