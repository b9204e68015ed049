//===- LoopDiagnostics.cpp - Warnings about loops during a build ----------===//
// SPDX-License-Identifier: Apache-2.0

#include "frontend/LoopDiagnostics.h"
#include "analysis/value/IntervalAnalysis.h"
#include "analysis/value/SimpleTermination.h"
#include "frontend/Job.h"
#include "product/Product.h"
#include "support/Compat.h"
#include "support/ast/Children.h"

using namespace clang;

namespace transver {

namespace {

class LoopDiagnoser : public ASTConsumer {
public:
  LoopDiagnoser(CompilerInstance &CI, Options Opts)
      : CI(CI), Opts(std::move(Opts)) {
    CI.getPreprocessor().addCommentHandler(&Comments);
  }

  void HandleTranslationUnit(ASTContext &Context) override {
    CI.getPreprocessor().removeCommentHandler(&Comments);
    if (!CI.getDiagnostics().hasErrorOccurred())
      compat::runOnThread(StackBytes, [&] { diagnoseUnit(Context); });
  }

private:
  void diagnoseUnit(ASTContext &Context) {
    std::vector<const Stmt *> Loops;
    for (const FunctionDecl *F : definedFunctions(Context))
      forEachIn(F->getBody(), [&](const Stmt *S) {
        if (isa<ForStmt, WhileStmt, DoStmt>(S) && isOfInterest(*F, *S))
          Loops.push_back(S);
      });
    if (Loops.empty())
      return;
    UnitCFAs CFAs(Context);
    const TerminatingLoops Proved = findTerminatingLoops(
        Context, analyzeValues(CFAs, KnownCallers::StaticOnly));
    for (const Stmt *Loop : Loops) {
      const auto Found = Proved.find(Loop);
      if (Found == Proved.end())
        advise(CI.getDiagnostics(), DiagnosticsEngine::Warning,
               Loop->getBeginLoc(),
               "transver: this loop has no simple ranking function, and may "
               "not end");
      else if (Opts.LoopDiagnostics == LoopDiagnosticsKind::All)
        advise(CI.getDiagnostics(), DiagnosticsEngine::Remark,
               Loop->getBeginLoc(),
               "transver: this loop ends; ranking function: " +
                   Found->second.RankingFunction);
    }
  }

  bool isOfInterest(const FunctionDecl &F, const Stmt &Loop) const {
    const SourceManager &SM = CI.getSourceManager();
    const auto *Do = dyn_cast<DoStmt>(&Loop);
    if (bool Repeats = true;
        SM.isInSystemHeader(SM.getSpellingLoc(Loop.getBeginLoc())) ||
        (Do &&
         Do->getCond()->EvaluateAsBooleanCondition(Repeats,
                                                   F.getASTContext()) &&
         !Repeats))
      return false;
    // This option has no property, so any suppression at the loop counts.
    return llvm::none_of(Opts.IgnoreRules, [&](Ignored Rule) {
      Rule.Properties.clear();
      return Rule.covers("", SM.getPresumedLoc(Loop.getBeginLoc()), F.getName(),
                         SM.getPresumedLineNumber(F.getBeginLoc()),
                         SM.getPresumedLineNumber(F.getBody()->getBeginLoc()));
    });
  }

  CompilerInstance &CI;
  Options Opts;
  AnnotationCommentHandler Comments{Opts.IgnoreRules, Opts.Preconditions};
};

} // namespace

std::unique_ptr<ASTConsumer> createLoopDiagnoser(CompilerInstance &CI,
                                                 const Options &Opts) {
  return std::make_unique<LoopDiagnoser>(CI, Opts);
}

} // namespace transver
