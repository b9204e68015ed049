//===- Unfold.cpp - Unfolding one function for one entry state ------------===//
// SPDX-License-Identifier: Apache-2.0

#include "reduce/unfold/Unfold.h"
#include "reduce/unfold/Unfolder.h"
#include "clang/AST/Attr.h"
#include "llvm/ADT/STLExtras.h"

using namespace clang;

namespace transver {
namespace {

constexpr unsigned MaxFragments = 100000;

/// Returns the reason why \p S cannot be rewritten as a sequence of simple
/// statements and jumps, and sets \p Where to the offending construct. Returns
/// null if \p S can be rewritten.
const char *findUnfoldObstacle(const Stmt *S, SourceLocation &Where) {
  if (!S)
    return nullptr;
  Where = S->getBeginLoc();
  if (isa<IndirectGotoStmt>(S) || isa<AddrLabelExpr>(S))
    return "a computed goto cannot be unfolded";
  if (const auto *Asm = dyn_cast<GCCAsmStmt>(S))
    if (Asm->isAsmGoto())
      return "an asm goto cannot be unfolded";
  if (isa<MSAsmStmt>(S))
    return "Microsoft-style inline assembly cannot be unfolded";
  if (S->getStmtClass() >= Stmt::firstOMPExecutableDirectiveConstant &&
      S->getStmtClass() <= Stmt::lastOMPExecutableDirectiveConstant)
    return "an OpenMP directive cannot be unfolded";
  if (const auto *Attributed = dyn_cast<AttributedStmt>(S))
    for (const Attr *A : Attributed->getAttrs())
      if (A->getKind() == attr::MustTail)
        return "a 'musttail' call cannot be unfolded";
  if (isa<StmtExpr>(S)) {
    // Statement expressions are copied unchanged, so they must not contain
    // jumps.
    std::vector<const Stmt *> Pending = {S};
    while (!Pending.empty()) {
      const Stmt *Part = Pending.back();
      Pending.pop_back();
      if (!Part)
        continue;
      if (isa<LabelStmt, GotoStmt, ReturnStmt, BreakStmt, ContinueStmt>(Part)) {
        Where = Part->getBeginLoc();
        return "a jump in a statement expression cannot be unfolded";
      }
      Pending.insert(Pending.end(), Part->child_begin(), Part->child_end());
    }
    return nullptr;
  }
  for (const Stmt *Child : S->children())
    if (const char *Reason = findUnfoldObstacle(Child, Where))
      return Reason;
  return nullptr;
}

} // namespace

Unfolded Unfolder::run() {
  SourceLocation At;
  if (const char *Reason = findUnfoldObstacle(F.getBody(), At))
    Text.reportProblem(Reason, At);
  for (const ParmVarDecl *P : F.parameters())
    if (P->getOriginalType()->isVariablyModifiedType())
      Text.reportProblem(
          "a function with a variably modified parameter cannot be unfolded",
          P->getLocation());
  if (Result.Problem)
    return std::move(Result);
  Copy Root;
  CodeList All;
  State S = after(Entry, C.Locations[C.Entry].Out.front());
  if (S == Residual::Cut) {
    All.push_back(Text.cut());
  } else {
    emitFrom(Root, {F.getBody(), ControlPoint::Kind::Before}, S, All, {});
    finish(Root, All);
  }
  All.emplace_back(ResidualCode::Kind::Label, EndLabel);
  // The compiler does not know that the function which ends an already verified
  // path never returns. Append an infinite loop to avoid a warning about a
  // missing return value.
  if (!F.getReturnType()->isVoidType() && !mentions(All, EndLabel) &&
      mayFallOff(All))
    All.emplace_back("for (;;) ;", ResidualCode::Kind::Ends);
  Result.Body = writeCode(All, Names.LabelStem);
  return std::move(Result);
}

void Unfolder::emitFrom(Copy &In, ControlPoint P, State S, CodeList &Out,
                        const Stops &Stop) {
  for (;;) {
    if (Result.Problem)
      return;
    S = normalize(P, S);
    if (Stop.count(P) || Where.regionOf(P) != In.Region ||
        In.Written.count({P, S})) {
      Out.push_back(jump(In, P, S));
      return;
    }
    CodeLabel Here = label(In, P, S);
    In.Written.insert({P, S});
    Out.emplace_back(ResidualCode::Kind::Label, Here);
    if (!step(In, P, S, Out, Stop))
      return;
  }
}

bool Unfolder::step(Copy &In, ControlPoint &P, State &S, CodeList &Out,
                    const Stops &Stop) {
  switch (P.K) {
  case ControlPoint::Kind::End:
    emitExitState(S, Out);
    Out.emplace_back(ResidualCode::Kind::Goto, EndLabel);
    return false;
  case ControlPoint::Kind::Head:
    return loop(In, P, S, Out, Stop);
  case ControlPoint::Kind::Increment:
    return forClause(In, cast<ForStmt>(P.S)->getInc(), P, S, Out);
  case ControlPoint::Kind::Condition: {
    const auto *Do = cast<DoStmt>(P.S);
    const ControlPoint Head = {Do, ControlPoint::Kind::Head},
                       Next = Where.successor(Do);
    condition(Do->getCond(), Do, S, In, Out, jumpTo(In, Head), jumpTo(In, Next),
              Head, Next);
    return continueAt(In, Next, P, S, Stop);
  }
  case ControlPoint::Kind::Before:
    return statement(In, P, S, Out, Stop);
  }
  return false;
}

void Unfolder::finish(Copy &In, CodeList &Out) {
  for (bool Progress = true; Progress && !Result.Problem;) {
    Progress = false;
    for (size_t K = 0; K < In.Requested.size(); ++K) {
      auto [P, S] = In.Requested[K];
      if (In.Written.count({P, S}))
        continue;
      emitFrom(In, P, S, Out, {});
      Progress = true;
      if (++Fragments > MaxFragments)
        Text.reportProblem("the residual program would be too large",
                           F.getLocation());
      if (Result.Problem)
        return;
    }
    // Emit the scopes that are entered by a jump past their declaration. That
    // declaration is never executed and only introduces the names.
    for (auto &[D, Copies] : In.Entered) {
      if (Copies.back()->IsFinished)
        continue;
      Copy &Inner = *Copies.back();
      countStatics(D);
      ResidualCode Block(ResidualCode::Kind::Block);
      Block.Compound = Where.parent(D);
      Block.First.push_back(Text.text(RangeOf.ofStatement(D), nullptr));
      finish(Inner, Block.First);
      Inner.IsFinished = true;
      Out.push_back(std::move(Block));
      Progress = true;
    }
  }
}

Unfolded unfold(Reduction &R, unsigned I, Residual::State Entry,
                const UnfoldNames &Names) {
  return Unfolder(R, I, Entry, Names).run();
}

} // namespace transver
