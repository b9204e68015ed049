//===- Slice.cpp - The slicing pass ---------------------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// The pass runs twice: it removes statements (Relevance.h), and then, on the
// result, the declarations that have become unused (Prune.cpp). A program that
// cannot be sliced loses only its unreachable declarations.
//
//===----------------------------------------------------------------------===//

#include "output/ProgramFacts.h"
#include "passes/lower/Pass.h"
#include "passes/slice/Rewrite.h"
#include "support/ast/Children.h"

using namespace clang;

namespace transver {

/// Counts the expression statements, initialized local variables, branches,
/// jumps and assembly statements in \p Declarations.
template <typename Range>
static unsigned countStatements(const Range &Declarations) {
  unsigned Count = 0;
  for (const Decl *D : Declarations) {
    const auto *F = dyn_cast<FunctionDecl>(D);
    if (!F || !F->doesThisDeclarationHaveABody())
      continue;
    forEachIn(F->getBody(), [&](const Stmt *S) {
      Count += slice::isBranch(S) || slice::isJump(S) || isa<AsmStmt>(S);
      for (const Stmt *Child : S->children())
        if (const auto *E = dyn_cast_or_null<Expr>(Child))
          Count += isa<DeclStmt>(S) || isStatementOf(E, S);
    });
  }
  return Count;
}

static void pruneSlice(LoweredUnit &Unit, std::vector<Decl *> Roots) {
  const SourceManager &SM = Unit.Context.getSourceManager();
  for (Decl *D : Unit.Context.getTranslationUnitDecl()->decls()) {
    const auto *F = dyn_cast<FunctionDecl>(D);
    // The readable form would have to expand a header to delete from it.
    if ((F && F->isMain()) ||
        (Unit.Opts.IsReadable && SM.isInSystemHeader(D->getLocation())))
      Roots.push_back(D);
  }
  const auto Remaining = slice::removeUnusedDeclarations(Unit, Roots);
  if (Unit.Opts.Stats)
    llvm::errs() << "statements in the slice: " << countStatements(Remaining)
                 << '\n';
}

void sliceProgram(LoweredUnit &Unit) {
  if (Unit.Repetition > 0)
    return pruneSlice(Unit, {});
  const Options &Opts = Unit.Opts;
  if (Opts.Stats)
    llvm::errs() << "statements in the program: "
                 << countStatements(
                        Unit.Context.getTranslationUnitDecl()->decls())
                 << '\n';
  slice::Program P(Unit.Context, /*IsAbstract=*/Opts.SliceDepth != 0);
  if (!P.Unsupported.empty()) {
    // The report has omitted the caveats that an abstraction makes unnecessary.
    Unit.keep(P.UnsupportedAt, "only unreachable code is removed",
              "the program has " + P.Unsupported,
              P.IsAbstract ? Unlowered::Unsound : Unlowered::Note);
    return pruneSlice(Unit, findReachableDecls(Unit.Context));
  }
  const slice::Relevance Slice(P, Opts);
  if (Opts.Slice == SliceKind::Guide)
    return slice::rewriteAsGuide(Unit, P, Slice);
  slice::rewriteAsSlice(Unit, P, Slice);
  Unit.Again = true;
}

} // namespace transver
