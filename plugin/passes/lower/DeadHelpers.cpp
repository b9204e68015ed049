//===- DeadHelpers.cpp - Removing unused generated helpers ----------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Removes the helper functions that are unreferenced after inlining, with all
// their declarations.
//
//===----------------------------------------------------------------------===//

#include "passes/lower/Pass.h"
#include "support/Compat.h"
#include "support/ast/Children.h"
#include "clang/AST/Decl.h"

using namespace clang;

namespace transver {

bool isGeneratedHelper(const FunctionDecl &F) {
  // Names that start with `__transver_own_` belong to functions of the input
  // program that were renamed, not to generated helpers.
  return F.getIdentifier() && !F.isExternallyVisible() &&
         compat::startsWith(F.getName(), "__transver_") &&
         !compat::startsWith(F.getName(), "__transver_own_");
}

void dropHelpers(LoweredUnit &Unit) {
  for (const FunctionDecl *F : fileScopeDecls<FunctionDecl>(Unit.Context)) {
    if (!isGeneratedHelper(*F))
      continue;
    if (F->hasAttrs() || F->isReferenced()) {
      if (F->doesThisDeclarationHaveABody())
        Unit.keep(F->getLocation(), "function '" + F->getName() + "'",
                  "a call cannot be inlined, or its address is taken");
      continue;
    }
    TokenRange Range = Unit.rangeOf(*F);
    if (Range.empty())
      continue;
    if (!F->doesThisDeclarationHaveABody())
      ++Range.End; // Include the `;`.
    Unit.Edits.replace(Range, Code());
    // The callees of the removed helper may now be unused too, so repeat the
    // pass.
    Unit.Again = true;
  }
}

} // namespace transver
