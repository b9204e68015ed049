//===- Cleanups.h - Calls at the ends of scopes, written out ----*- C++ -*-===//
//
// Verifiers skip `__attribute__((cleanup(f)))`, and no edge stands for its call. Where
// a program is joined with the world it calls f itself, on each way out of the scope:
//
//     { T v; … if (c) { int r = E; f(&v); return r; } … f(&v); }
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_LINK_CLEANUPS_H
#define TRANSVER_LINK_CLEANUPS_H

#include "link/UnitText.h"

namespace transver {

/// The replacements, inner ones first. A function keeps its attributes if a name is
/// hidden where it is needed, or if a scope ends in the value of a statement expression.
Replacements callCleanups(clang::ASTContext &Context,
                          const TokenBuffer &Tokens);

} // namespace transver

#endif
