//===- Plugin.cpp - The entry point of the Clang plugin -------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// With emit=text the plugin runs alongside a normal compilation and observes
// its parse. With emit=object it replaces the compiled source
// (output/Object.h).
//
//===----------------------------------------------------------------------===//

#include "frontend/Job.h"
#include "frontend/LoopDiagnostics.h"
#include "frontend/OutputPath.h"
#include "frontend/SecondStage.h"
#include "output/GCCCompat.h"
#include "output/Object.h"
#include "support/Compat.h"
#include "clang/Frontend/FrontendPluginRegistry.h"
#include <sys/resource.h>

using namespace clang;

namespace transver {
namespace {

StringRef nameOf(const FrontendInputFile &Input) {
  return Input.isFile() ? Input.getFile() : StringRef("-");
}

/// Raises the stack limit to 64 MiB, as GCC does. The plugin's traversals need
/// more stack than Clang's parser for each level of nesting.
void raiseStackLimit() {
  constexpr rlim_t Wanted = rlim_t(64) << 20;
  if (rlimit Stack;
      !getrlimit(RLIMIT_STACK, &Stack) && Stack.rlim_cur < Wanted) {
    Stack.rlim_cur = std::min(Wanted, Stack.rlim_max);
    setrlimit(RLIMIT_STACK, &Stack);
  }
}

class TransverAction : public PluginASTAction {
public:
  ActionType getActionType() override { return AddBeforeMainAction; }

  bool ParseArgs(const CompilerInstance &CI,
                 const std::vector<std::string> &Args) override {
    if (CI.getFrontendOpts().ProgramAction == frontend::GeneratePCH ||
        CI.getLangOpts().isCompilingModule())
      return false;
    raiseStackLimit();
    IsIdle = llvm::all_of(
        Args, [](StringRef Arg) { return Arg.split('=').first == "warnings"; });
    if (!parseArguments(Args, CI.getDiagnostics(), Opts, ModelOpts))
      return false;
    const auto &Map = CI.getCodeGenOpts().DebugPrefixMap;
    Opts.PrefixMap.assign(Map.begin(), Map.end());
    if (Opts.PrintsHelp)
      printPluginHelp();
    return !Opts.PrintsHelp;
  }

  std::unique_ptr<ASTConsumer> CreateASTConsumer(CompilerInstance &CI,
                                                 StringRef) override {
    FrontendInputFile Input = currentInput(CI);
    Opts.IsQuiet = CI.getDiagnostics().getIgnoreAllWarnings();
    if (Opts.LoopDiagnostics != LoopDiagnosticsKind::None) {
      if (!lacksProperty(Opts))
        error(
            CI.getDiagnostics(),
            "'diagnose-loops' cannot be combined with a property or an output");
      return Opts.IsQuiet || otherLanguage(CI, Input)
                 ? std::make_unique<ASTConsumer>()
                 : createLoopDiagnoser(CI, Opts);
    }
    if (Opts.Warns && !Opts.IsQuiet && lacksProperty(Opts) &&
        !otherLanguage(CI, Input))
      advise(CI.getDiagnostics(), DiagnosticsEngine::Warning, {},
             "transver: no property is given, so nothing is checked; name one "
             "with '-fplugin-arg-transver-PROPERTY'");
    if (IsIdle || (Opts.LeavesOthers && otherLanguage(CI, Input)))
      return std::make_unique<ASTConsumer>();
    auto Automata = std::make_shared<LoadedAutomata>();
    if (!checkLanguage(CI, Input) ||
        !chooseOutput(CI, nameOf(Input), ModelOpts.Models, Opts) ||
        !readBase(CI, Input, Opts.Condition) ||
        !loadAutomata(Opts, CI.getDiagnostics(), CI.getSourceManager(),
                      *Automata) ||
        !planStages(Opts, *Automata, CI.getDiagnostics()) ||
        !checkCoverage(CI, *Automata) || !chooseForm(CI, Input, *Automata)) {
      // A precompiled AST cannot be replaced by an empty unit.
      if (Input.getKind().getFormat() != InputKind::Precompiled)
        compileNothing(CI);
      return std::make_unique<ASTConsumer>();
    }
    acceptGCCDialect(CI);
    auto J = std::make_unique<Job>(CI, Opts, std::move(Automata),
                                   nameOf(Input).str(), nullptr);
    J->Models = ModelOpts;
    return startJob(std::move(J));
  }

private:
  /// Sets Opts.IsReadable. The readable form needs a single stage that turns one
  /// source file into C.
  bool chooseForm(const CompilerInstance &CI, const FrontendInputFile &Input,
                  const LoadedAutomata &Automata) {
    // That output has one form, which keeps the user's names but not the text.
    if (Opts.IsModular)
      return true;
    const char *Obstacle =
        Opts.isDump() || Opts.Shapes != ShapesKind::None ||
                Opts.Emit == EmitKind::Object
            ? "output other than C"
        : Input.isPreprocessed() ? "preprocessed input"
        : !Opts.With.empty() || !ModelOpts.Directory.empty()
            ? "several units or library models"
        : Automata.Then || Opts.LoopAbstraction != LoopAbstractionKind::None
            ? "loop abstraction or liveness automata"
        : !Opts.Condition.empty() && !Opts.Automata.empty()
            ? "a condition together with a property"
            : nullptr;
    Opts.IsReadable = !Obstacle && Opts.Form != OutputForm::Preprocessed;
    // The markers tell to which line an insertion belongs.
    Opts.LineMarkers |= Opts.IsReadable;
    if (!Obstacle || Opts.Form != OutputForm::Readable)
      return true;
    error(CI.getDiagnostics(),
          Twine("'form=readable' does not support ") + Obstacle);
    return false;
  }

  /// Returns the name of the input's language, or null if it is C.
  static const char *otherLanguage(const CompilerInstance &CI,
                                   const FrontendInputFile &Input) {
    const LangOptions &Language = CI.getLangOpts();
    bool IsAST = Input.getKind().getFormat() == InputKind::Precompiled;
    return IsAST                                 ? "a precompiled AST"
           : Language.OpenCL                     ? "OpenCL"
           : Language.CUDA                       ? "CUDA"
           : Language.CPlusPlus && Language.ObjC ? "Objective-C++"
           : Language.ObjC                       ? "Objective-C"
           : Language.CPlusPlus                  ? "C++"
                                                 : nullptr;
  }

  static bool checkLanguage(const CompilerInstance &CI,
                            const FrontendInputFile &Input) {
    const char *Name = otherLanguage(CI, Input);
    if (Name)
      error(CI.getDiagnostics(),
            Twine("cannot transform ") + Name + " input; only C is supported");
    return !Name;
  }

  /// Reports an error and returns false if the requested source-based coverage
  /// is unsupported. Coverage can be mapped back to the original source only if
  /// the transformation is a single weaving stage, and never for MC/DC
  /// (output/Coverage.h).
  bool checkCoverage(const CompilerInstance &CI,
                     const LoadedAutomata &Automata) const {
    const CodeGenOptions &Code = CI.getCodeGenOpts();
    if (Opts.Emit != EmitKind::Object || !Code.CoverageMapping)
      return true;
    if (compat::hasMCDCCoverage(Code))
      error(CI.getDiagnostics(),
            "'-fcoverage-mcdc' is not supported for instrumented programs; use "
            "'-fcoverage-mapping' alone for line and branch coverage");
    else if (!Opts.Condition.empty() || Automata.Then)
      error(CI.getDiagnostics(),
            "'-fcoverage-mapping' is not supported for residual programs or "
            "two-stage transformations; use '--coverage' for line coverage");
    return !CI.getDiagnostics().hasErrorOccurred();
  }

  Options Opts;
  ModelOptions ModelOpts;
  bool IsIdle = false; ///< True if no option asks for any output.
};

FrontendPluginRegistry::Add<TransverAction>
    Registration("transver", "weaves automata into C programs");

} // namespace
} // namespace transver
