//===- Aborts.cpp - abort() as a failed assertion -------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// A project's own `CHECK(n > 0)` or `default: abort();` is an assertion by
// another name. Each use of abort() is redirected to a wrapper that fails
// as assert() does, so that all engines and replays treat the two alike. In a
// verification task, abort() only ends an execution.
//
//===----------------------------------------------------------------------===//

#include "passes/link/Rewrites.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/ast/Children.h"
#include "clang/Basic/Builtins.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/SetVector.h"

using namespace clang;

namespace transver {

void redirectAborts(RewrittenUnit &Unit, bool IsAssertion, bool MayGiveUp,
                    bool IncludesTraps) {
  CallRedirects &Redirects = Unit.Program.Redirects;
  llvm::SetVector<const Expr *> Uses;
  llvm::DenseSet<const Expr *> Callees;
  std::vector<const Expr *> Traps;
  const auto Scan = [&](const Stmt *S) {
    if (const auto *Call = dyn_cast<CallExpr>(S)) {
      Callees.insert(Call->getCallee()->IgnoreParenImpCasts());
      if (Call->getBuiltinCallee() == Builtin::BI__builtin_trap &&
          IncludesTraps)
        Uses.insert(Call->getCallee()->IgnoreParenImpCasts());
      else if (Call->getBuiltinCallee() == Builtin::BI__builtin_trap)
        Traps.push_back(Call);
    }
    const auto *Name = dyn_cast<DeclRefExpr>(S);
    const auto *F = Name ? dyn_cast<FunctionDecl>(Name->getDecl()) : nullptr;
    if (F && !F->hasBody() && !F->getNumParams() && has(*F, Trait::RaisesAbort))
      Uses.insert(Name);
  };
  for (const Decl *D : Unit.Context.getTranslationUnitDecl()->decls()) {
    if (const auto *V = dyn_cast<VarDecl>(D))
      forEachIn(V->getInit(), Scan);
    const auto *F = dyn_cast<FunctionDecl>(D);
    if (!F || !F->getIdentifier())
      continue;
    if (F->isReferenced() && compat::startsWith(F->getName(), "__VERIFIER_"))
      return;
    if (F->doesThisDeclarationHaveABody() && !isVerifierIntrinsic(*F) &&
        !has(F->getName(), Trait::Assumes))
      forEachIn(F->getBody(), Scan);
  }
  if (MayGiveUp && !Traps.empty()) {
    Unit.Before += "extern void __model_gives_up(void);\n";
    for (const Expr *Trap : Traps)
      Unit.replace(*Trap,
                   c::quote("(__model_gives_up(), $0)", Unit.tokensOf(*Trap)));
  }
  llvm::StringSet<> Defined;
  for (const Expr *Use : Uses) {
    const SourceLocation At = Use->getBeginLoc();
    const PresumedLoc Place =
        Unit.Context.getSourceManager().getPresumedLoc(At);
    // Pointers to abort() must stay equal.
    const std::string Name =
        "__model_abort_" +
        std::to_string(Callees.count(Use) ? Redirects.size() + 1 : 0);
    Redirects.emplace_back(At, Name);
    if (!Defined.insert(Name).second)
      continue;
    const Code File = c::literal(Place.getFilename());
    Unit.Before +=
        c::statements(
            "# $0 $1\n__attribute__((noreturn)) static void $2(void) { $3$4 "
            "}\n",
            Place.getLine(), File, Name,
            MayGiveUp
                ? "extern void __model_gives_up(void); __model_gives_up(); "
                : "",
            IsAssertion
                ? c::statements("extern __attribute__((noreturn)) void "
                                "__assert_fail(const char *, "
                                "const char *, unsigned, const char *); "
                                "__assert_fail(\"abort() is not reached\", $1, "
                                "$0, \"\");",
                                Place.getLine(), File)
                : Code("extern __attribute__((noreturn)) void abort(void); "
                       "abort();"))
            .str();
  }
}

} // namespace transver
