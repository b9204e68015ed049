//===- Pipeline.cpp - The order of the stages -----------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "frontend/Job.h"
#include "shared/OwnFiles.h"
#include "support/Compat.h"
#include "support/ast/HostedScope.h"
#include "support/source/CBMCDialect.h"
#include "clang/Frontend/MultiplexConsumer.h"
#include "clang/Lex/Preprocessor.h"
#include "clang/Lex/PreprocessorOptions.h"

using namespace clang;

namespace transver {

namespace {

enum class Phase {
  Input, ///< Before the parse. Nested jobs skip this phase.
  Parsed,
  Edit, ///< On a thread with a large stack.
  Output
};

struct Stage {
  /// What a job produces.
  enum Goal {
    Shapes = 1,
    Harness = 2,
    Dump = 4,
    Abstract = 8, ///< A program with abstracted loops.
    Exact = 16,   ///< Any other program.
    Program = Abstract | Exact,
    Any = 31
  };

  Phase When;
  bool (Job::*Run)();
  Goal For;
  bool (*IsNeeded)(const Job &);
};

Stage::Goal goalOf(const Options &Opts) {
  if (Opts.Shapes != ShapesKind::None)
    return Stage::Shapes;
  if (Opts.Harness != HarnessKind::None)
    return Stage::Harness;
  if (Opts.isDump())
    return Stage::Dump;
  return Opts.LoopAbstraction == LoopAbstractionKind::None ? Stage::Exact
                                                           : Stage::Abstract;
}

bool reducesAndWeaves(const Options &Opts) {
  return Opts.With.empty() && !Opts.Condition.empty() &&
         !Opts.Automata.empty() && !Opts.isDump();
}

bool usesModels(const Job &J) {
  return !J.Models.Directory.empty() && !J.Opts.isDump();
}

// clang-format off
#define STAGE(PHASE, RUN, GOAL, CONDITION)                                     \
  {Phase::PHASE, &Job::RUN, Stage::GOAL,                                       \
   []([[maybe_unused]] const Job &J) { return CONDITION; }},
/// All stages, in order. The passes of lowerAndVerify are in passes/Lower.cpp.
constexpr Stage Stages[] = {
  STAGE(Input,  compileObject,     Any,      J.Opts.Emit == EmitKind::Object)
  STAGE(Input,  linkUnits,         Any,      !J.Opts.With.empty())
  STAGE(Input,  reduceFirst,       Any,      reducesAndWeaves(J.Opts))
  STAGE(Parsed, bindNames,         Any,      true)
  STAGE(Parsed, proveFunctions,    Abstract, J.Opts.IsModular)
  STAGE(Parsed, linkModels,        Any,      usesModels(J))
  STAGE(Parsed, rejectUnsupported, Any,      !J.Tokens->Unsupported.empty())
  STAGE(Parsed, addCompanion,      Program,  J.completesTask() && J.Opts.mayUseMacros())
  STAGE(Edit,   runShapeModule,    Shapes,   true)
  STAGE(Edit,   runHarnessModule,  Harness,  true)
  STAGE(Edit,   runHarnessModule,  Dump,     J.Opts.DumpCfa == DumpKind::Functions)
  STAGE(Edit,   dump,              Dump,     true)
  STAGE(Edit,   addPrologue,       Program,  true)
  STAGE(Edit,   printAbstraction,  Abstract, true)
  STAGE(Edit,   addInvariants,     Exact,    !J.Opts.Proved.empty())
  STAGE(Edit,   weaveAutomata,     Exact,    !J.Automata->Entries.empty())
  STAGE(Edit,   applyCondition,    Exact,    !J.Opts.Condition.empty())
  STAGE(Edit,   printEdits,        Exact,    true)
  STAGE(Edit,   lowerAndVerify,    Program,  true)
  STAGE(Edit,   planTask,          Program,  J.completesTask())
  STAGE(Edit,   restoreSource,     Program,  J.Opts.IsReadable)
  STAGE(Edit,   completeTask,      Program,  J.completesTask())
  STAGE(Edit,   addFacts,          Program,  J.needsFacts())
  STAGE(Output, runSecondStage,    Any,      J.Automata->Then.has_value())
  STAGE(Output, write,             Any,      true)
};
#undef STAGE
// clang-format on

bool runPhase(Job &J, Phase Current) {
  for (const Stage &S : Stages)
    if (S.When == Current && S.For & goalOf(J.Opts) && S.IsNeeded(J) &&
        !(J.*S.Run)())
      return false;
  return true;
}

/// Records the tokens of a unit while it is parsed, and then runs the remaining
/// stages.
class JobConsumer : public ASTConsumer {
public:
  explicit JobConsumer(std::unique_ptr<Job> Own) : J(std::move(Own)) {
    Preprocessor &PP = J->CI.getPreprocessor();
    J->Tokens = recordTokens(PP);
    // The analyses would misread an implication.
    if (J->Opts.IsStandalone && !J->Opts.UsesValueAnalysis)
      acceptCBMCDialect(J->CI, *J->Tokens);
    PP.addCommentHandler(&Comments);
    if (J->Opts.IsReadable)
      J->Source.attach(PP);
  }

  void HandleTranslationUnit(ASTContext &Context) override {
    J->CI.getPreprocessor().removeCommentHandler(&Comments);
    DiagnosticsEngine &Diags = J->CI.getDiagnostics();
    if (Diags.hasErrorOccurred() || Diags.hasUncompilableErrorOccurred())
      return;
    J->Context = &Context;
    const SourceManager &SM = Context.getSourceManager();
    for (unsigned I = 0; I < SM.local_sloc_entry_size(); ++I)
      if (const SrcMgr::SLocEntry &Entry = SM.getLocalSLocEntry(I);
          Entry.isFile() &&
          Entry.getFile().getFileCharacteristic() == SrcMgr::C_User)
        noteInput(Entry.getFile().getName());
    finishParsing(Context, *J->Tokens);
    if (J->Tokens->size() == 0 &&
        llvm::any_of(Context.getTranslationUnitDecl()->decls(),
                     [](const Decl *D) { return D->getLocation().isValid(); }))
      return error(
          Diags,
          "another plugin has replaced the preprocessor's token watcher");
    const HostedScope Hosted(Context, J->Opts.Prof != Profile::Native);
    // Clang prints `bool` once it has seen that macro, but the output has no
    // macros.
    const PrintingPolicy Theirs = Context.getPrintingPolicy();
    PrintingPolicy Ours = Theirs;
    Ours.Bool = false;
    Context.setPrintingPolicy(Ours);
    bool Continues = runPhase(*J, Phase::Parsed);
    if (Continues)
      compat::runOnThread(StackBytes,
                          [&] { Continues = runPhase(*J, Phase::Edit); });
    if (Continues)
      runPhase(*J, Phase::Output);
    Context.setPrintingPolicy(Theirs);
  }

private:
  const std::unique_ptr<Job> J;
  AnnotationCommentHandler Comments{J->Opts.IgnoreRules, J->Opts.Preconditions};
};

} // namespace

std::unique_ptr<ASTConsumer> startJob(std::unique_ptr<Job> J) {
  if (!runPhase(*J, Phase::Input))
    return J->Replacement ? std::move(J->Replacement)
                          : std::make_unique<ASTConsumer>();
  if (!J->Replacement) {
    // Include a precompiled header as source, so that its tokens are recorded.
    J->CI.getPreprocessorOpts().ImplicitPCHInclude.clear();
    return std::make_unique<JobConsumer>(std::move(J));
  }
  std::vector<std::unique_ptr<ASTConsumer>> Both;
  Both.push_back(std::move(J->Replacement));
  Both.push_back(std::make_unique<JobConsumer>(std::move(J)));
  return std::make_unique<MultiplexConsumer>(std::move(Both));
}

std::unique_ptr<ASTConsumer>
createTransformer(CompilerInstance &CI, Options Opts,
                  std::shared_ptr<LoadedAutomata> Automata, std::string Input,
                  std::string *Result) {
  return std::make_unique<JobConsumer>(std::make_unique<Job>(
      CI, std::move(Opts), std::move(Automata), std::move(Input), Result));
}

} // namespace transver
