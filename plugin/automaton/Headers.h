//===- Headers.h - The C headers that an automaton names --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_AUTOMATON_HEADERS_H
#define TRANSVER_AUTOMATON_HEADERS_H

#include "automaton/Parser.h"

namespace transver {

/// Returns the ranges of the `#include <header>` directives in \p Text, which
/// the lexer skips. The headers define the names that a program lacks.
std::vector<TextRange> findHeaderDirectives(const SourceText &Text);

/// Returns true if \p Name has an uppercase letter, as the names of most macros
/// and enumerators do.
inline bool looksLikeMacro(llvm::StringRef Name) {
  return Name != Name.lower();
}

} // namespace transver

#endif
