//===- Parameters.cpp - Copying address-taken parameters ------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// CBMC does not end the lifetime of parameters, so it accepts uses of the
// result of `int *f(int x) { return &x; }`. It handles local variables
// correctly, so each address-taken parameter is copied to a local variable that
// the body uses instead.
//
//===----------------------------------------------------------------------===//

#include "passes/lower/Pass.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "clang/Basic/Builtins.h"

using namespace clang;

namespace transver {

/// Calls \p Do for each address-taken parameter and its function.
static void forEachAddressTakenParameter(
    ASTContext &Context,
    llvm::function_ref<void(const FunctionDecl &, const ParmVarDecl &)> Do) {
  for (const FunctionDecl *F : definedFunctions(Context)) {
    if (F->param_empty())
      continue;
    llvm::SetVector<const VarDecl *> Taken;
    addressesTakenIn(F->getBody(), Taken);
    for (const ParmVarDecl *P : F->parameters())
      if (Taken.count(P))
        Do(*F, *P);
  }
}

bool hasAddressTakenParameters(ASTContext &Context) {
  bool Has = false;
  forEachAddressTakenParameter(Context, [&](auto &, auto &) { Has = true; });
  return Has;
}

void copyParameters(LoweredUnit &Unit) {
  forEachAddressTakenParameter(Unit.Context, [&](const FunctionDecl &F,
                                                 const ParmVarDecl &P) {
    const std::string Name = P.getNameAsString(), Copy = Unit.Fresh.fresh(Name);
    // va_start must still name the parameter itself.
    llvm::DenseSet<const Stmt *> Stay;
    forEachIn(F.getBody(), [&](const Stmt *S) {
      const auto *Name = dyn_cast<DeclRefExpr>(S);
      if (const auto *Call = dyn_cast<CallExpr>(S);
          Call && Call->getBuiltinCallee() == Builtin::BI__builtin_va_start)
        Stay.insert(
            Call->getArg(Call->getNumArgs() - 1)->IgnoreParenImpCasts());
      else if (Name && Name->getDecl() == &P && Stay.insert(Name).second)
        if (const TokenRange Range = Unit.rangeOf(*Name); !Range.empty())
          Unit.Edits.replace(Range, Copy);
    });
    Unit.Edits.insertLineAfter(
        Unit.Tokens.indexOf(F.getBody()->getBeginLoc()),
        c::statements("__typeof__($0) $1 = $0;", Name, Copy));
  });
}

} // namespace transver
