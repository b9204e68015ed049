//===- BuiltinAccesses.h - What builtins access -----------------*- C++ -*-===//
//
// `__atomic_store_n(p, …)` and `__builtin_add_overflow(a, b, p)` access *p, and no edge
// says so. Where a program is joined with the world, p goes through a function that
// reads the first and the last byte.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_LINK_BUILTINACCESSES_H
#define TRANSVER_LINK_BUILTINACCESSES_H

#include "link/UnitText.h"

namespace transver {

/// Adds such pointers to Passed, and what they go through to Functions.
void showAccesses(clang::ASTContext &Context, std::string &Functions,
                  PassedValues &Passed);

} // namespace transver

#endif
