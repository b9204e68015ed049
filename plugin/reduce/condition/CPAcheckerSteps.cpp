//===- CPAcheckerSteps.cpp - Steps for contracted conditions --------------===//
// SPDX-License-Identifier: Apache-2.0

#include "product/CallTargets.h"
#include "reduce/condition/Steps.h"
#include "support/ast/Children.h"
#include "llvm/ADT/STLExtras.h"

using namespace clang;

namespace transver {

//===----------------------------------------------------------------------===//
// Spellings
//===----------------------------------------------------------------------===//

namespace {

/// Returns the canonical spellings of a source range: after macro expansion,
/// and as written.
std::vector<std::string> spellingsOf(SourceRange Range, TokenRange Expanded,
                                     const TokenBuffer &Tokens,
                                     const ASTContext &Context) {
  std::vector<std::string> Into;
  auto Add = [&](llvm::StringRef Text) {
    std::string Canonical = canonicalText(Text);
    // CPAchecker drops backquotes.
    Canonical.erase(std::remove(Canonical.begin(), Canonical.end(), '`'),
                    Canonical.end());
    if (!Canonical.empty() && !llvm::is_contained(Into, Canonical))
      Into.push_back(std::move(Canonical));
  };
  if (!Expanded.empty())
    Add(Tokens.text(Expanded));
  if (Range.isValid())
    Add(writtenText(Range, Context));
  return Into;
}

/// Visits the declarations in \p S of functions and of variables with static
/// storage duration.
void forEachStaticDeclaration(const Stmt *S,
                              llvm::function_ref<void(const DeclStmt *)> Add) {
  if (!S || isa<UnaryExprOrTypeTraitExpr>(S))
    return;
  if (const auto *D = dyn_cast<DeclStmt>(S))
    if (llvm::any_of(D->decls(), [](const Decl *One) {
          const auto *V = dyn_cast<VarDecl>(One);
          return isa<FunctionDecl>(One) || (V && V->hasGlobalStorage());
        }))
      Add(D);
  for (const Stmt *Child : S->children())
    forEachStaticDeclaration(Child, Add);
}

} // namespace

llvm::StringSet<> staticDeclarations(ASTContext &Context,
                                     const TokenBuffer &Tokens) {
  llvm::StringSet<> Result;
  auto Add = [&](TokenRange R) {
    // CPAchecker's labels omit a leading `__extension__`.
    while (!R.empty() && Tokens[R.Begin].is(tok::kw___extension__))
      ++R.Begin;
    if (R.empty())
      return;
    for (const std::string &Text : spellingsOf(
             {Tokens[R.Begin].getLocation(), Tokens[R.End - 1].getLocation()},
             R, Tokens, Context))
      Result.insert(Text);
  };
  llvm::DenseSet<TokenIndex> Bodies;
  for (const FunctionDecl *F : definedFunctions(Context)) {
    Bodies.insert(Tokens.indexOf(F->getBody()->getBeginLoc()));
    forEachStaticDeclaration(F->getBody(), [&](const DeclStmt *S) {
      Add(Tokens.rangeOf(S->getSourceRange()));
    });
  }
  // A file-scope declaration ends at a `;` or at the start of a function body.
  TokenIndex Begin = 0;
  unsigned Depth = 0;
  bool InBody = false;
  for (TokenIndex I = 0; I < Tokens.size(); ++I) {
    const clang::Token &T = Tokens[I];
    if (Depth == 0 && Bodies.count(I)) {
      Add({Begin, I});
      InBody = true;
    }
    if (T.isOneOf(tok::l_brace, tok::l_paren, tok::l_square)) {
      ++Depth;
      continue;
    }
    if (T.isOneOf(tok::r_brace, tok::r_paren, tok::r_square) && Depth)
      --Depth;
    if (Depth != 0 || !(T.is(tok::semi) || (InBody && T.is(tok::r_brace))))
      continue;
    if (!InBody)
      Add({Begin, I});
    InBody = false;
    Begin = I + 1;
  }
  return Result;
}

//===----------------------------------------------------------------------===//
// Branches without effect
//===----------------------------------------------------------------------===//

namespace {

/// Follows the edges without side effects that start at location \p L, and
/// returns the location reached. If these edges form a cycle, returns some
/// location on the cycle. \p Budget limits the number of locations visited.
LocationId skipEffectFreeEdges(const CFA &C, LocationId L, unsigned &Budget) {
  while (Budget) {
    --Budget;
    const auto &Out = C.Locations[L].Out;
    if (Out.size() == 1) {
      const Operation &Op = C.Edges[Out[0]].Op;
      const auto *E = dyn_cast_or_null<Expr>(Op.Node);
      bool IsEffectFree = Op.K == Operation::Kind::Blank ||
                          (Op.K == Operation::Kind::Evaluate && E &&
                           !E->HasSideEffects(C.Function->getASTContext()));
      if (!IsEffectFree)
        return L;
      L = C.Edges[Out[0]].To;
      continue;
    }
    if (Out.size() != 2 || C.Edges[Out[0]].Op.K != Operation::Kind::Assume)
      return L;
    LocationId End = skipEffectFreeEdges(C, C.Edges[Out[0]].To, Budget);
    if (End != skipEffectFreeEdges(C, C.Edges[Out[1]].To, Budget))
      return L;
    L = End;
  }
  return L;
}

} // namespace

const ProgramSteps::CPAcheckerInfo &
ProgramSteps::getCPAcheckerInfo(const FunctionDecl &Function) {
  const FunctionDecl *F = Function.getDefinition();
  std::unique_ptr<CPAcheckerInfo> &Known = CPAcheckerInfos[F];
  if (Known)
    return *Known;
  auto GetSpellings = [&](const Stmt *S) {
    return spellingsOf(S->getSourceRange(), RangeOf.of(S), Tokens, Context);
  };
  Known = std::make_unique<CPAcheckerInfo>(
      CPAcheckerInfo{CPAcheckerCFA(*F, Context, *Texts, GetSpellings), {}});
  const CFA &C = Unit.get(Unit.indexOf(*F));
  for (const Location &L : C.Locations) {
    if (L.Out.size() != 2 || C.Edges[L.Out[0]].Op.K != Operation::Kind::Assume)
      continue;
    unsigned Budget = 100;
    LocationId End = skipEffectFreeEdges(C, C.Edges[L.Out[0]].To, Budget);
    if (End == skipEffectFreeEdges(C, C.Edges[L.Out[1]].To, Budget) && Budget)
      Known->WithoutEffect.insert(C.Edges[L.Out[0]].Op.Node);
  }
  return *Known;
}

//===----------------------------------------------------------------------===//
// Steps
//===----------------------------------------------------------------------===//

/// Adds to \p Into the steps that CPAchecker takes for the switch edge \p E:
/// one comparison of the switch value for each case label, up to and including
/// the label that \p E selects.
void ProgramSteps::addCPAcheckerSwitch(const CFA &C, const Edge &E,
                                       EdgeSteps &Into) const {
  const Expr *Switched = cast<SwitchStmt>(E.Op.Node)->getCond();
  if (foldedValue(Switched, Context))
    return;
  for (const CaseStmt *Case : comparedCases(C, E)) {
    Step &S = Into.Steps.emplace_back(E, /*IsBranch=*/true);
    S.IsEqual = Case == E.Op.Case;
    S.M = Step::Move::Equals;
    S.Value = valueText(Case->getLHS(), Context);
    if (const Expr *Last = Case->getRHS()) {
      S.M = S.IsEqual ? Step::Move::InRange : Step::Move::OutOfRange;
      S.Last = valueText(Last, Context);
    }
  }
}

EdgeSteps ProgramSteps::makeCPAcheckerSteps(const CFA &C, const Edge &E) {
  EdgeSteps New = {&E, &C};
  const CallTargets &Calls = Unit.calls();
  auto Add = [&](Step::Move M) -> Step & {
    New.Steps.emplace_back(E, /*IsBranch=*/M == Step::Move::Branches).M = M;
    return New.Steps.back();
  };
  auto AddText = [&](const Stmt *Node) {
    const CPAcheckerInfo &Function = getCPAcheckerInfo(*C.Function);
    if (Function.Model.isOutOfOrder(Node) && isa<CallExpr>(Node))
      Add(Step::Move::Unknown);
    else if (const CPAcheckerCFA::EnclosingText *In =
                 Function.Model.enclosingText(Node))
      Add(Step::Move::Passes).In = In;
  };
  switch (E.Op.K) {
  case Operation::Kind::Blank:
  case Operation::Kind::Read:
  case Operation::Kind::Load:
  case Operation::Kind::Convert:
    break;
  case Operation::Kind::FunctionEntry:
    if (!C.Function->isMain() &&
        Calls.isEnteredFromOutside(Unit.indexOf(*C.Function)))
      Add(Step::Move::Enters).Callee = C.Function;
    break;
  case Operation::Kind::Assume: {
    New.After = true;
    if (isa<SwitchStmt>(E.Op.Node)) {
      addCPAcheckerSwitch(C, E, New);
      break;
    }
    const CPAcheckerInfo &Function = getCPAcheckerInfo(*C.Function);
    llvm::SmallVector<CPAcheckerCFA::Outcome, 2> Outcomes;
    if (!Function.Model.getOutcomes(cast<Expr>(E.Op.Node), E.Op.Truth,
                                    Outcomes))
      Add(Step::Move::Unknown);
    for (const CPAcheckerCFA::Outcome &One : Outcomes) {
      Step &S = Add(Step::Move::Branches);
      S.Outcome = One;
      S.HasNoEffect = Function.WithoutEffect.count(E.Op.Node);
    }
    break;
  }
  case Operation::Kind::Call: {
    const auto *Call = cast<CallExpr>(E.Op.Node);
    const FunctionDecl *F = Call->getDirectCallee();
    if (F)
      AddText(Call);
    bool Unknown;
    if (!F || llvm::any_of(Calls.targets(Call, Unknown), [&](unsigned I) {
          return Unit.Functions[I].Decl->getCanonicalDecl() ==
                     F->getCanonicalDecl() &&
                 Calls.isEnteredFromOutside(I);
        }))
      Add(Step::Move::Calls).IsByPointer = !F;
    break;
  }
  case Operation::Kind::Return:
    New.After = true;
    if (!cast<CallExpr>(E.Op.Node)->getDirectCallee())
      Add(Step::Move::Returns);
    break;
  // CPAchecker has no separate edge for storing the result of a call.
  case Operation::Kind::Evaluate:
    if (isAssignment(E.Op.Node) && !canBranch(E.Op.Node))
      AddText(E.Op.Node);
    break;
  case Operation::Kind::Declare:
    if (!E.Op.Var->hasGlobalStorage() && !canBranch(E.Op.Var->getInit()))
      AddText(E.Op.Node);
    break;
  case Operation::Kind::FunctionReturn:
    if (E.Op.Node)
      AddText(E.Op.Node);
    break;
  }
  return New;
}

} // namespace transver
