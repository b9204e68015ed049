//===- Invariants.cpp - Assuming proved loop invariants -------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "reduce/Invariants.h"
#include "shared/Findings.h"
#include "shared/TextFile.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "support/source/Ranges.h"
#include "weave/unit/Names.h"
#include "llvm/Support/MemoryBuffer.h"

using namespace clang;

namespace transver {

/// Returns the loop that the invariant \p Claim refers to. Returns null unless
/// exactly one loop or label begins on the line that \p Claim names.
static const Stmt *loopOf(const Finding &Claim, const ASTContext &Context) {
  const FunctionDecl *F = functionNamed(Claim.Function, Context);
  llvm::SmallVector<const Stmt *, 1> Loops;
  forEachIn(F ? F->getBody() : nullptr, [&](const Stmt *S) {
    if (!isa<WhileStmt, ForStmt, DoStmt, LabelStmt>(S))
      return;
    const PresumedLoc At =
        Context.getSourceManager().getPresumedLoc(S->getBeginLoc());
    if (At.isValid() && At.getLine() == Claim.Line &&
        At.getFilename() == Claim.File)
      Loops.push_back(S);
  });
  return Loops.size() == 1 ? Loops[0] : nullptr;
}

bool assumeInvariants(StringRef File, ASTContext &Context,
                      const TokenBuffer &Tokens, EditSet &Edits,
                      std::vector<std::string> &Prologue) {
  const auto Buffer = readTextFile(File);
  llvm::Expected<Findings> Found =
      Buffer ? parseFindings((*Buffer)->getBuffer())
             : llvm::errorCodeToError(Buffer.getError());
  if (!Found) {
    errorAt(Context.getDiagnostics(), {}, "cannot read '%0': %1")
        << File << toString(Found.takeError());
    return false;
  }
  Ranges RangeOf(Tokens);
  for (const Finding &Claim : Found->Invariants) {
    const Stmt *Loop = loopOf(Claim, Context);
    // Insert assumptions only into `while` and `for` loops with a condition.
    // Verifiers disagree about where the head of other kinds of loops is.
    const Expr *Guard = isa_and_nonnull<WhileStmt, ForStmt>(Loop)
                            ? controllingExpression(Loop)
                            : nullptr;
    if (const TokenRange Range = Guard ? RangeOf.of(Guard) : TokenRange();
        !Range.empty())
      Edits.insertAfter(Range.Begin - 1,
                        c::quote("__VERIFIER_assume(!!($0)), ", Claim.Text));
  }
  Names Fresh(Tokens);
  Prologue.push_back(prototype("__VERIFIER_assume", Context.VoidTy,
                               Context.IntTy, Fresh, Context));
  return true;
}

} // namespace transver
