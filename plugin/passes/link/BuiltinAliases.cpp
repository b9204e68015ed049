//===- BuiltinAliases.cpp - Builtin names of library functions ------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/link/BuiltinAliases.h"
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
  BuiltinAliasFinder(ASTContext &Context, std::string &Functions,
                     CallRedirects &Calls)
      : Context(Context), Functions(Functions), Calls(Calls) {}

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
      Functions +=
          c::statements("$0\n", declarationOf(*F, Name, Context)).str();
    Calls.emplace_back(Call->getCallee()->IgnoreParenImpCasts()->getBeginLoc(),
                       Name.str());
    return true;
  }

private:
  ASTContext &Context;
  std::string &Functions;
  CallRedirects &Calls;
  llvm::StringSet<> Declared;
};

} // namespace

void redirectBuiltinAliases(ASTContext &Context, std::string &Functions,
                            CallRedirects &Calls) {
  BuiltinAliasFinder(Context, Functions, Calls)
      .TraverseDecl(Context.getTranslationUnitDecl());
}

} // namespace transver
