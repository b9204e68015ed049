//===- Aborts.cpp - abort() as a failed assertion -------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// A project's own `CHECK(n > 0)` or `default: abort();` is an assertion by
// another name. Each direct call of abort() is redirected to a wrapper that fails
// as assert() does, so that all engines and replays treat the two alike. In a
// verification task, abort() only ends an execution.
//
//===----------------------------------------------------------------------===//

#include "passes/link/Rewrites.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/ast/Children.h"
#include "clang/Basic/Builtins.h"

using namespace clang;

namespace transver {

static bool callsAbort(const CallExpr &Call) {
  const FunctionDecl *F = Call.getDirectCallee();
  return F && !F->hasBody() && !Call.getNumArgs() &&
         has(*F, Trait::RaisesAbort) &&
         isa<DeclRefExpr>(Call.getCallee()->IgnoreParenImpCasts());
}

void redirectAborts(RewrittenUnit &Unit, bool IsAssertion, bool MayGiveUp) {
  CallRedirects &Redirects = Unit.Program.Redirects;
  std::vector<SourceLocation> Calls;
  for (const Decl *D : Unit.Context.getTranslationUnitDecl()->decls()) {
    const auto *F = dyn_cast<FunctionDecl>(D);
    if (!F || !F->getIdentifier())
      continue;
    if (F->isReferenced() && compat::startsWith(F->getName(), "__VERIFIER_"))
      return;
    if (F->doesThisDeclarationHaveABody() && !isVerifierIntrinsic(*F) &&
        !has(F->getName(), Trait::Assumes))
      forEachIn(F->getBody(), [&](const Stmt *S) {
        if (const auto *Call = dyn_cast<CallExpr>(S); Call && callsAbort(*Call))
          Calls.push_back(
              Call->getCallee()->IgnoreParenImpCasts()->getBeginLoc());
      });
  }
  for (const SourceLocation At : Calls) {
    const PresumedLoc Place =
        Unit.Context.getSourceManager().getPresumedLoc(At);
    const std::string Name =
        "__model_abort_" + std::to_string(Redirects.size() + 1);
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
    Redirects.emplace_back(At, Name);
  }
}

} // namespace transver
