//===- LocalNames.h - Names declared in a function --------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_WEAVE_UNIT_LOCALNAMES_H
#define TRANSVER_WEAVE_UNIT_LOCALNAMES_H

#include "support/source/Ranges.h"
#include "clang/AST/Decl.h"
#include <vector>

namespace transver {

/// The names that a function declares, with their scopes.
class LocalNames {
public:
  LocalNames(const clang::FunctionDecl &F, Ranges &RangeOf,
             const TokenBuffer &Tokens);
  /// Returns true if, at token \p At, another declaration shadows \p V, which
  /// is declared at token \p Own.
  bool isShadowed(const clang::NamedDecl *V, TokenIndex Own,
                  TokenIndex At) const;

  struct Name {
    const clang::NamedDecl *D;
    TokenIndex Index;
    TokenRange Scope;
  };

private:
  std::vector<Name> All;
};

} // namespace transver

#endif
