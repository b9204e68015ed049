//===- BuiltinAliases.cpp - Builtin names of library functions ------------===//
// SPDX-License-Identifier: Apache-2.0
//
// A compiler treats `__builtin_memcpy` as `memcpy`, but verifiers treat it as
// an unknown function. Such calls are therefore redirected to the library
// function.
//
//===----------------------------------------------------------------------===//

#include "passes/link/Rewrites.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/Types.h"
#include "support/ast/Visitor.h"
#include "support/source/Prologue.h"
#include "clang/Basic/Builtins.h"

using namespace clang;

namespace transver {

void redirectBuiltinAliases(RewrittenUnit &Unit) {
  ASTContext &Context = Unit.Context;
  llvm::StringSet<> Declared;
  forEachVisited(Context.getTranslationUnitDecl(), [&](const Stmt *S) {
    const auto *Call = dyn_cast<CallExpr>(S);
    const FunctionDecl *F = Call ? Call->getDirectCallee() : nullptr;
    const unsigned Id = F ? F->getBuiltinID() : 0;
    // A constant call may be used where C requires a constant expression.
    if (!Id || !Context.BuiltinInfo.isLibFunction(Id) ||
        Context.BuiltinInfo.hasCustomTypechecking(Id) ||
        Call->isEvaluatable(Context))
      return;
    StringRef Name = F->getName();
    if (!Name.consume_front("__builtin_") || compat::startsWith(Name, "va_") ||
        hasExactly(Name, Trait::MeansBuiltinAlloca))
      return;
    const unsigned Plain = Context.Idents.get(Name).getBuiltinID();
    if (!Plain || !Context.BuiltinInfo.isPredefinedLibFunction(Plain))
      return;
    const DeclContext::lookup_result Known = lookupGlobal(Name, Context);
    if (!Known.empty() && !isa<FunctionDecl>(*Known.begin()))
      return;
    if (Known.empty() && Declared.insert(Name).second)
      Unit.Before += declarationOf(*F, Name, Context) + "\n";
    Unit.Program.Redirects.emplace_back(
        Call->getCallee()->IgnoreParenImpCasts()->getBeginLoc(), Name.str());
  });
}

} // namespace transver
