//===- ObjectSizes.cpp - The largest objects of a unit --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/ghost/ObjectSizes.h"
#include "support/Library.h"
#include "support/ast/Children.h"

using namespace clang;

namespace transver {

ObjectSizes::ObjectSizes(const ASTContext &Context, uint64_t Otherwise) {
  const auto SizeOf = [&](const CallExpr &Call, unsigned First, unsigned Last) {
    uint64_t Product = 1;
    for (unsigned I = First; I <= Last; ++I) {
      Expr::EvalResult Factor;
      if (I >= Call.getNumArgs() ||
          !Call.getArg(I)->EvaluateAsInt(Factor, Context))
        return Otherwise;
      Product *= Factor.Val.getInt().getLimitedValue(UINT32_MAX);
    }
    return Product;
  };
  const auto Visit = [&](const Stmt *S) {
    if (const auto *Declarations = dyn_cast<DeclStmt>(S))
      for (const Decl *D : Declarations->decls())
        if (const auto *V = dyn_cast<VarDecl>(D);
            V && !V->getType()->isIncompleteType())
          Variable = std::max<uint64_t>(
              Variable,
              V->getType()->isConstantSizeType()
                  ? Context.getTypeSizeInChars(V->getType()).getQuantity()
                  : Otherwise);
    const auto *Call = dyn_cast<CallExpr>(S);
    const FunctionDecl *F = Call ? Call->getDirectCallee() : nullptr;
    if (!F)
      return;
    Block = std::max(Block,
                     has(*F, Trait::SizedBy1)      ? SizeOf(*Call, 0, 0)
                     : has(*F, Trait::SizedBy2)    ? SizeOf(*Call, 1, 1)
                     : has(*F, Trait::SizedByBoth) ? SizeOf(*Call, 0, 1)
                     : !F->hasBody() && (has(*F, Trait::AllocatesAt1) ||
                                         (F->getReturnType()->isPointerType() &&
                                          externalOf(*F) != External::Pure))
                         ? Otherwise
                         : 0);
  };
  for (const Decl *D : Context.getTranslationUnitDecl()->decls())
    if (const auto *F = dyn_cast<FunctionDecl>(D);
        F && F->doesThisDeclarationHaveABody())
      forEachIn(F->getBody(), Visit);
}

} // namespace transver
