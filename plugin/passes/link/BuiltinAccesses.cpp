//===- BuiltinAccesses.cpp - Explicit memory accesses of builtins ---------===//
// SPDX-License-Identifier: Apache-2.0
//
// `__atomic_store_n(p, ...)` and `__builtin_add_overflow(a, b, p)` access *p,
// but no CFA edge represents the access. To make it visible to automata, p is
// passed through a helper that reads the first and the last byte of *p.
//
//===----------------------------------------------------------------------===//

#include "passes/link/Rewrites.h"
#include "support/HiddenAccesses.h"

using namespace clang;

namespace transver {

void exposeBuiltinAccesses(RewrittenUnit &Unit) {
  ASTContext &Context = Unit.Context;
  llvm::StringSet<> Written;
  const std::vector<const Expr *> Pointers = hiddenAccesses(Context);
  // Wrap inner expressions first, because edits must nest.
  for (const Expr *Pointer : llvm::reverse(Pointers)) {
    const QualType T = Pointer->getType();
    if (!isNameable(T) || T->getPointeeType()->isIncompleteType())
      continue;
    const std::string
        Last = std::to_string(
            Context.getTypeSizeInChars(T->getPointeeType()).getQuantity() - 1),
        Name = AccessWrapperPrefix + Last;
    if (Written.insert(Name).second)
      Unit.addHelper("builtin", "touches", {{"TOUCH", Name}, {"LAST", Last}});
    Unit.Program.Passed.emplace_back(Pointer,
                                     c::cast(declare(T, "", Context), Name));
  }
}

} // namespace transver
