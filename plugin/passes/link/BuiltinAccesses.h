//===- BuiltinAccesses.h - Explicit memory accesses of builtins -*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// `__atomic_store_n(p, ...)` and `__builtin_add_overflow(a, b, p)` access *p,
// but no CFA edge represents the access. To make it visible to automata, p is
// passed through a helper that reads the first and the last byte of *p.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_LINK_BUILTINACCESSES_H
#define TRANSVER_PASSES_LINK_BUILTINACCESSES_H

#include "passes/link/UnitText.h"

namespace transver {

/// Makes the memory accesses of builtins visible to automata. Appends each
/// pointer argument that a builtin dereferences to \p Passed, to be wrapped in
/// a helper that reads through it, and appends the helpers' definitions to \p
/// Functions.
void exposeBuiltinAccesses(clang::ASTContext &Context, std::string &Functions,
                           PassedValues &Passed);

} // namespace transver

#endif
