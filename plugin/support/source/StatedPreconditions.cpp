//===- StatedPreconditions.cpp - User-written preconditions ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/source/StatedPreconditions.h"
#include "clang/Basic/SourceManager.h"

using namespace clang;

namespace transver {
namespace {

/// Returns true if the comment at At is on or before the last line of D.
bool isUpTo(SourceLocation At, const Decl &D, const SourceManager &SM) {
  const SourceLocation End = SM.getExpansionLoc(D.getEndLoc());
  return End.isValid() && SM.getFileID(End) == SM.getFileID(At) &&
         SM.getExpansionLineNumber(End) >= SM.getExpansionLineNumber(At);
}

} // namespace

const FunctionDecl *declarationFor(const StatedPrecondition &N,
                                   ASTContext &Context) {
  const FunctionDecl *Found = nullptr;
  for (const Decl *D : Context.getTranslationUnitDecl()->decls()) {
    const auto *F = dyn_cast<FunctionDecl>(D);
    if (N.Function.empty() && isUpTo(N.At, *D, Context.getSourceManager()))
      return F;
    // A precondition given by function name uses the definition's parameters.
    if (F && F->getIdentifier() && F->getName() == N.Function &&
        F->doesThisDeclarationHaveABody())
      Found = F;
  }
  return Found;
}

} // namespace transver
