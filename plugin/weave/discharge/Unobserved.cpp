//===- Unobserved.cpp - Constructs without CFA edges ----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/discharge/Unobserved.h"
#include "product/Match.h"
#include "product/Nodes.h"
#include "support/ast/Visitor.h"
#include "weave/unit/SiteText.h"
#include "clang/AST/Attr.h"
#include "llvm/ADT/STLExtras.h"

using namespace clang;

namespace transver {
namespace {

class Finder : public Visitor {
public:
  bool VisitBlockExpr(BlockExpr *E) override {
    Blocks.push_back(E);
    return true;
  }
  bool VisitVarDecl(VarDecl *V) override {
    if (V->hasAttr<CleanupAttr>())
      Cleanups.push_back(V);
    return true;
  }
  std::vector<const BlockExpr *> Blocks;
  std::vector<const VarDecl *> Cleanups;
};

/// Returns true if \p Test, a side condition of a pattern, fails whenever the
/// captured operand with the number \p Capture is the name of a function.
bool excludesFunctions(const TypeTest &Test, unsigned Capture) {
  if (Test.K == TypeTest::Kind::And)
    return llvm::any_of(Test.Operands,
                        [&](const std::unique_ptr<TypeTest> &Part) {
                          return excludesFunctions(*Part, Capture);
                        });
  return Test.K == TypeTest::Kind::Not &&
         Test.Operands[0]->K == TypeTest::Kind::Function &&
         Test.Operands[0]->Capture == Capture;
}

/// Returns true if \p Root may match a call of the cleanup function \p F, whose
/// result is never assigned.
bool mayMatchCall(const Trigger &Root, const FunctionDecl &F) {
  return hasNode(Root, [&](const Trigger &T) {
    const CExpr *E = T.Pattern.Expr.get();
    if (!E || E->K != CExpr::Kind::Call)
      return T.K == Trigger::Kind::FunctionCall && T.Text == F.getName();
    return calleeName(E).empty() || namesFunction(*E->Operands[0], F.getName());
  });
}

} // namespace

bool reportUnobserved(UnitWeave &Unit) {
  ASTContext &Context = Unit.Context;
  const ArrayRef<const Automaton *> Automata = Unit.Automata;
  const bool AsRemark = Unit.Opts.SkipIsRemark;
  // Skip the AST traversal if the unit can contain neither block literals nor
  // `cleanup` attributes, which is the common case.
  auto IsKnown = [&](StringRef Keyword) {
    return Context.Idents.find(Keyword) != Context.Idents.end();
  };
  if (!Context.getLangOpts().Blocks && !IsKnown("cleanup") &&
      !IsKnown("__cleanup__"))
    return true;
  Finder Found;
  Found.TraverseDecl(Context.getTranslationUnitDecl());
  DiagnosticsEngine &Diags = Context.getDiagnostics();
  auto Level = AsRemark ? DiagnosticsEngine::Remark : DiagnosticsEngine::Error;
  auto Skip = [&](unsigned Automaton, SourceLocation Loc, StringRef Reason) {
    ReportBuilder::Operation O;
    O.Outcome = "skipped";
    setPlace(O, Loc, Context.getSourceManager());
    O.Reason = Reason.str();
    Unit.Report.add(Automaton, std::move(O));
    Unit.Gaps.push_back(
        {Loc, Reason.str(), "call a function explicitly instead"});
  };
  bool Good = true;
  for (const BlockExpr *E : Found.Blocks) {
    diagnose(Diags, Level, E->getCaretLocation(),
             "the body of a block literal is not instrumented");
    for (unsigned I = 0; I < Automata.size(); ++I)
      Skip(I, E->getCaretLocation(),
           "the body of a block literal is not instrumented");
    Good = AsRemark;
  }
  for (const VarDecl *V : Found.Cleanups) {
    const FunctionDecl *F = V->getAttr<CleanupAttr>()->getFunctionDecl();
    bool Matters = false;
    for (unsigned I = 0; I < Automata.size(); ++I) {
      if (!Automata[I]->anyTransition([&](const Transition &T) {
            const CExpr *E = T.When->Pattern.Expr.get();
            if (E && E->K == CExpr::Kind::Call && T.Where &&
                E->Operands[0]->K == CExpr::Kind::Capture &&
                excludesFunctions(*T.Where, E->Operands[0]->Number))
              return false;
            return mayMatchCall(*T.When, *F);
          }))
        continue;
      Matters = true;
      Skip(I, V->getLocation(),
           "the call of a cleanup function is not instrumented");
    }
    if (!Matters && Unit.Opts.Others == OtherUnits::Linked &&
        !Context.getSourceManager().isInSystemHeader(V->getLocation()))
      Unit.Gaps.push_back(
          {V->getLocation(),
           "some verifiers, such as CBMC, do not call cleanup functions",
           "call a function explicitly instead"});
    if (!Matters)
      continue;
    diagnose(Diags, Level, V->getLocation(),
             "the call of cleanup function %0 for %1 is not instrumented")
        << F << V;
    Good = AsRemark;
  }
  return Good;
}

} // namespace transver
