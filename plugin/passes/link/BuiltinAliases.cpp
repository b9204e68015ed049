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
#include "support/Types.h"
#include "support/ast/Visitor.h"
#include "support/source/Prologue.h"
#include "clang/Basic/Builtins.h"

using namespace clang;

namespace transver {
namespace {

class BuiltinAliasFinder : public Visitor {
public:
  explicit BuiltinAliasFinder(RewrittenUnit &Unit) : Unit(Unit) {}

  bool VisitCallExpr(CallExpr *Call) override {
    const FunctionDecl *F = Call->getDirectCallee();
    const unsigned Id = F ? F->getBuiltinID() : 0;
    // A constant call may be used where C requires a constant expression.
    if (!Id || !Context.BuiltinInfo.isLibFunction(Id) ||
        Context.BuiltinInfo.hasCustomTypechecking(Id) ||
        Call->isEvaluatable(Context))
      return true;
    StringRef Name = F->getName();
    if (!Name.consume_front("__builtin_") || compat::startsWith(Name, "va_") ||
        Name == "alloca")
      return true;
    const unsigned Plain = Context.Idents.get(Name).getBuiltinID();
    if (!Plain || !Context.BuiltinInfo.isPredefinedLibFunction(Plain))
      return true;
    const DeclContext::lookup_result Known = lookupGlobal(Name, Context);
    if (!Known.empty() && !isa<FunctionDecl>(*Known.begin()))
      return true;
    if (Known.empty() && Declared.insert(Name).second)
      Unit.Before +=
          c::statements("$0\n", declarationOf(*F, Name, Context)).str();
    Unit.Program.Redirects.emplace_back(
        Call->getCallee()->IgnoreParenImpCasts()->getBeginLoc(), Name.str());
    return true;
  }

private:
  RewrittenUnit &Unit;
  ASTContext &Context = Unit.Context;
  llvm::StringSet<> Declared;
};

} // namespace

void redirectBuiltinAliases(RewrittenUnit &Unit) {
  BuiltinAliasFinder(Unit).TraverseDecl(Unit.Context.getTranslationUnitDecl());
}

} // namespace transver
