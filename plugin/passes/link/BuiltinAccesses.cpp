//===- BuiltinAccesses.cpp - Explicit memory accesses of builtins ---------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/link/BuiltinAccesses.h"
#include "passes/link/Added.h"
#include "support/HiddenAccesses.h"

using namespace clang;

namespace transver {

void exposeBuiltinAccesses(ASTContext &Context, std::string &Functions,
                           PassedValues &Passed) {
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
      Functions +=
          c::paste({modelLineMarker("builtin"),
                    added("touches", {{"TOUCH", Name}, {"LAST", Last}})})
              .str();
    Passed.emplace_back(Pointer, c::cast(declare(T, "", Context), Name));
  }
}

} // namespace transver
