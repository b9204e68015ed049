//===- Cleanups.h - Explicit calls of cleanup functions ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Verifiers ignore `__attribute__((cleanup(f)))`, and no CFA edge represents
// the call. The attribute is therefore replaced by a call of f at every exit
// from the variable's scope:
//
//     { T v; ... if (c) { int r = E; f(&v); return r; } ... f(&v); }
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_LINK_CLEANUPS_H
#define TRANSVER_PASSES_LINK_CLEANUPS_H

#include "passes/link/UnitText.h"

namespace transver {

/// Returns the edits that make cleanup calls explicit, inner ones first. A
/// function is left unchanged if that cannot be done exactly, for example
/// because a name that a call needs is shadowed, or because the scope is a
/// statement expression.
Replacements lowerCleanups(clang::ASTContext &Context,
                           const TokenBuffer &Tokens);

} // namespace transver

#endif
