//===- Plugin.cpp - The entry point of the Clang plugin -------------------===//
//
// With emit=text the plugin runs alongside a normal compilation and observes
// its parse. With emit=object it replaces the compiled source
// (output/Object.h).
//
//===----------------------------------------------------------------------===//

#include "Plugin.h"
#include "Binding.h"
#include "Compat.h"
#include "OutputPath.h"
#include "Stages.h"
#include "Units.h"
#include "link/Link.h"
#include "lower/Lower.h"
#include "output/Coverage.h"
#include "output/Files.h"
#include "output/GCCCompat.h"
#include "output/Object.h"
#include "output/ProgramFacts.h"
#include "readable/Readable.h"
#include "support/HostedScope.h"
#include "support/Library.h"
#include "support/Temporaries.h"
#include "threads/Modular.h"
#include "clang/Frontend/FrontendPluginRegistry.h"
#include "clang/Frontend/MultiplexConsumer.h"
#include "clang/Lex/Preprocessor.h"
#include "clang/Lex/PreprocessorOptions.h"
#include "llvm/ADT/ScopeExit.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"

using namespace clang;

namespace transver {
namespace {

/// Returns the file that CI is compiling. The name passed to a plugin cannot be
/// used: for preprocessed input it is that of the original file.
FrontendInputFile currentInput(const CompilerInstance &CI) {
  const SourceManager &SM = CI.getSourceManager();
  auto Main = SM.getFileEntryRefForID(SM.getMainFileID());
  const auto &Inputs = CI.getFrontendOpts().Inputs;
  for (const FrontendInputFile &File : Inputs)
    if (Inputs.size() == 1 ||
        (File.isFile() && Main && File.getFile() == Main->getName()))
      return File;
  return FrontendInputFile("-", InputKind(Language::C));
}

StringRef nameOf(const FrontendInputFile &Input) {
  return Input.isFile() ? Input.getFile() : StringRef("-");
}

/// A diagnostic consumer that records the first compile error and its presumed
/// location. The plugin's own diagnostics are instead forwarded to the consumer
/// \c Others.
struct FirstError : DiagnosticConsumer {
  FirstError(DiagnosticConsumer &Others, const char *Builtins)
      : Others(Others), Builtins(Builtins) {}

  void HandleDiagnostic(DiagnosticsEngine::Level Level,
                        const Diagnostic &Info) override {
    if (Info.getID() >= diag::DIAG_UPPER_LIMIT)
      return Others.HandleDiagnostic(Level, Info);
    if (Level < DiagnosticsEngine::Error || !Message.empty())
      return;
    Info.FormatDiagnostic(Message);
    if (Builtins && Message.str().contains("undeclared") &&
        Message.str().contains((Twine("'") + Builtins).str()))
      return Message.clear();
    if (Info.getLocation().isInvalid())
      return;
    const PresumedLoc Place =
        Info.getSourceManager().getPresumedLoc(Info.getLocation());
    File = Place.getFilename();
    Line = std::max(1u, Place.getLine());
  }

  DiagnosticConsumer &Others;
  /// The name prefix of the verifier's built-in functions, or null. Errors
  /// about undeclared names with this prefix are ignored.
  const char *Builtins;
  SmallString<128> Message;
  std::string File;
  unsigned Line = 1;
};

/// Computes the program features for the report (output/ProgramFacts.h), if
/// requested.
struct FactsConsumer : ASTConsumer {
  explicit FactsConsumer(std::optional<reported::ProgramFacts> *Facts)
      : Facts(Facts) {}

  void HandleTranslationUnit(ASTContext &Context) override {
    const HostedScope Hosted(Context);
    if (Facts)
      *Facts = collectProgramFacts(Context);
  }

  /// Receives the result; null if it is not requested.
  std::optional<reported::ProgramFacts> *Facts;
};

/// The AST consumer that records the tokens of a translation unit while it is
/// parsed, then transforms the unit and writes the output.
class Consumer : public ASTConsumer {
public:
  Consumer(CompilerInstance &CI, Options Opts,
           std::shared_ptr<LoadedAutomata> Automata, std::string Input,
           std::string *Result, ModelOptions ModelOpts)
      : CI(CI), Opts(std::move(Opts)), Automata(std::move(Automata)),
        Input(std::move(Input)), Result(Result),
        ModelOpts(std::move(ModelOpts)),
        Tokens(TokenBuffer::attach(CI.getPreprocessor())) {
    CI.getPreprocessor().addPPCallbacks(createUnprintableDetector(*Tokens));
    CI.getPreprocessor().addCommentHandler(&Comments);
    if (this->Opts.IsReadable)
      Source.attach(CI.getPreprocessor());
  }

  void HandleTranslationUnit(ASTContext &Context) override {
    CI.getPreprocessor().removeCommentHandler(&Comments);
    DiagnosticsEngine &Diags = CI.getDiagnostics();
    if (Diags.hasErrorOccurred() || Diags.hasUncompilableErrorOccurred())
      return;
    finishParsing(Context, *Tokens);
    const HostedScope Hosted(Context, Opts.Prof != Profile::Native);
    // Clang prints `bool` once it has seen that macro, but the output has no
    // macros.
    const PrintingPolicy Theirs = Context.getPrintingPolicy();
    PrintingPolicy Ours = Theirs;
    Ours.Bool = Context.getLangOpts().Bool;
    Context.setPrintingPolicy(Ours);
    const auto Restore =
        llvm::make_scope_exit([&] { Context.setPrintingPolicy(Theirs); });
    if (Tokens->size() == 0 && sawDeclaration(Context)) {
      error(Diags,
            "another plugin has replaced the preprocessor's token watcher");
      return;
    }
    if (!bindAutomata(CI, *Automata, Opts))
      return;
    if (!ModelOpts.Directory.empty() && !Opts.isDump() &&
        weaveWithModels(CI, Context, *Tokens, ModelOpts, Opts, Automata, Input))
      return;
    Transformed New;
    if (Opts.IsReadable ||
        (Opts.Emit == EmitKind::Object && CI.getCodeGenOpts().CoverageMapping))
      New.Offsets.emplace();
    bool Good = false;
    compat::runOnThread(StackBytes, [&] {
      if (Opts.Shapes != ShapesKind::None && Tokens->Unsupported.empty() &&
          namesAny(Context, Trait::StartsThreads)) {
        New.Text = threads::analyzeEachThread(
                       CI, unitName(Input), Context, *Tokens,
                       {Opts.Shapes == ShapesKind::All, Opts.AllocationsFail,
                        Opts.ExportsInvariants, Opts.ShapeChecks})
                       .asJSON();
        Good = true;
        return;
      }
      Good = transform(Context, *Tokens, *Automata, Opts, Input, New) &&
             writeChecked(Context, New) &&
             (!Opts.IsReadable || restoreSource(New));
      if (Good && needsFacts(New))
        addFacts(Context, New.Report);
    });
    if (Good && Automata->Then)
      return runSecondStage(New);
    if (Good && !Opts.Woven.Report.empty() && !New.Report.empty())
      New.Report = joinReports(Opts.Woven.Report, New.Report);
    if (!Good || !write(New) || !Result || New.Unchanged)
      return;
    if (New.Offsets)
      recordTokenOrigins(Context, *Tokens, New.Text, *New.Offsets);
    *Result = std::move(New.Text);
  }

private:
  /// Converts \p New to the readable form, and frees the tokens. If that fails,
  /// reports an error or writes the preprocessed form, and returns false.
  bool restoreSource(Transformed &New) {
    // Compilers do not preprocess such a file.
    if (compat::endsWith(Opts.Output, ".i"))
      return true;
    const bool IsStream =
        Opts.Output == "-" || compat::startsWith(Opts.Output, "/dev/");
    llvm::SetVector<std::string, std::vector<std::string>,
                    std::set<std::string>>
        Names;
    for (const WovenAutomaton &Each : Automata->all())
      Names.insert(Each.Name);
    llvm::Expected<std::string> Text = makeReadable(
        CI, std::move(Tokens), Source, New.Text, std::move(*New.Offsets),
        {IsStream ? "<stdout>" : StringRef(Opts.Output),
         llvm::join(Names, ", "), !Opts.Condition.empty(), Opts.Prof});
    if (Text) {
      New.Text = std::move(*Text);
      return true;
    }
    DiagnosticsEngine &Diags = CI.getDiagnostics();
    const std::string Reason =
        "cannot keep the source text, because " + toString(Text.takeError());
    if (Opts.Form == OutputForm::Readable) {
      error(Diags, Reason);
      return false;
    }
    if (!Opts.IsQuiet)
      Diags.Report(
          Diags.getCustomDiagID(DiagnosticsEngine::Remark,
                                "transver: %0; writing the preprocessed form"))
          << Reason;
    Opts.IsReadable = false;
    Opts.IsQuiet = true;
    Opts.Avoids &= AvoidIrrelevantCode;
    parseInNestedCompiler(CI, currentInput(CI), [&](CompilerInstance &Nested) {
      Nested.getDiagnostics().setIgnoreAllWarnings(true);
      return createTransformer(Nested, Opts, Automata, Input, nullptr);
    });
    return false;
  }

  void runSecondStage(const Transformed &First) {
    Options Then = *Automata->Then;
    Then.Output = Opts.Output;
    Then.Undefinitions = Opts.Undefinitions;
    Then.Woven.Report = First.Report;
    if (!parseText(CI, Then.Woven.Waiting.Declarations + First.Text,
                   unitName(Input), [&](CompilerInstance &Nested) {
                     return createTransformer(Nested, Then,
                                              Automata->SecondStageAutomata,
                                              Input, Result);
                   }))
      error(
          CI.getDiagnostics(),
          "the second transformation stage failed on the instrumented program");
  }

  /// Lowers the transformed program \p New for the output profile and checks
  /// that the result compiles, unless a later step parses it anyway. If the
  /// result does not compile, either reports an error or falls back to the
  /// untransformed program.
  bool writeChecked(ASTContext &Context, Transformed &New) {
    FirstError Found(*CI.getDiagnostics().getClient(),
                     getProfileInfo(Opts.Prof).Syntax.Builtins);
    if (lowerForProfile(New, Found) && verify(New, Found))
      return true;
    return !Found.Message.empty() && reportOutputError(Found) &&
           fallBack(Context, New);
  }

  /// Parses the output program if it must be checked for compile errors, or if
  /// the report needs facts about it. Returns false if the check is required
  /// and the program does not compile.
  bool verify(const Transformed &New, FirstError &Found) {
    const bool IsC = !Opts.isDump() && Opts.Shapes == ShapesKind::None &&
                     (Opts.LoopAbstraction == LoopAbstractionKind::None ||
                      Opts.LoopAbstraction == LoopAbstractionKind::Induction);
    const bool IsParsedAnyway = Result || Automata->Then;
    const bool MustCheck =
        !New.Unchanged &&
        (Opts.FallsBack || (Opts.Verify == VerifyMode::Yes && !IsParsedAnyway));
    if (!IsC || !(MustCheck || needsFacts(New)))
      return true;
    parseText(
        CI, New.Text, unitName(Input),
        [&](CompilerInstance &) {
          return std::make_unique<FactsConsumer>(needsFacts(New) ? &OutputFacts
                                                                 : nullptr);
        },
        &Found);
    if (Found.Message.empty())
      return true;
    // After an error, the AST is too incomplete to describe the output.
    OutputFacts.reset();
    return !MustCheck;
  }

  /// Returns true if program facts must be added to the report, which is the
  /// case if there is a report and no further stage follows.
  bool needsFacts(const Transformed &New) const {
    return !New.Report.empty() && !Automata->Then;
  }

  /// Adds the program facts to \p Report. The facts describe the output
  /// program, since weaving adds language features and lowering removes some.
  /// If the output is not valid C, they describe the input program, whose AST
  /// is \p Context.
  void addFacts(ASTContext &Context, std::string &Report) {
    reported::Report R = cantFail(reported::parse(Report));
    const reported::ProgramFacts InputFacts = collectProgramFacts(Context);
    R.Program = combineFacts(InputFacts, OutputFacts.value_or(InputFacts));
    R.Linked = collectLinkedCode(Context);
    Report = R.Unlowered || R.Induction ? printSorted(R) : print(R);
  }

  /// Reports that the generated program does not compile. Returns true if this
  /// was reported only as a warning, in which case the caller writes the
  /// untransformed program instead.
  bool reportOutputError(const FirstError &Found) {
    // With emit=object, compileTransformed() handles the fallback.
    const bool FallsBack = Opts.FallsBack && !Result;
    DiagnosticsEngine &Diags = CI.getDiagnostics();
    SourceManager &SM = CI.getSourceManager();
    const auto File = CI.getFileManager().getOptionalFileRef(Found.File);
    const SourceLocation Loc =
        File ? SM.translateFileLineCol(&File->getFileEntry(), Found.Line, 1)
             : SourceLocation();
    Diags.Report(
        Loc,
        Diags.getCustomDiagID(
            FallsBack ? DiagnosticsEngine::Warning : DiagnosticsEngine::Error,
            "transver: internal error: the code generated here does not "
            "compile: %0%select{|; writing the program unchanged}1"))
        << Found.Message << FallsBack;
    return FallsBack;
  }

  /// Replaces the transformed program \p New with the untransformed translation
  /// unit.
  bool fallBack(ASTContext &Context, Transformed &New) {
    // Delete any report from an earlier run, which would otherwise appear to
    // describe this output.
    if (llvm::sys::fs::is_regular_file(Opts.Report) &&
        !llvm::sys::fs::equivalent(Opts.Report, Input))
      (void)llvm::sys::fs::remove(Opts.Report);
    Options Plain;
    Plain.Prof = Profile::Native;
    Plain.LineMarkers = Opts.LineMarkers;
    Plain.Undefinitions = Opts.Undefinitions;
    // Reset the options, so that there is no report and no second stage.
    Plain.Output = Opts.Output;
    Opts = std::move(Plain);
    Automata = std::make_shared<LoadedAutomata>();
    New = {};
    return transform(Context, *Tokens, *Automata, Opts, Input, New);
  }

  /// Rewrites \p New to eliminate the C constructs that the output profile does
  /// not allow. Returns false on error. A parse error is stored in \p Found;
  /// any other error has been reported.
  bool lowerForProfile(Transformed &New, FirstError &Found) {
    if (Opts.isDump() || !needsLowering(Opts.Prof, New.Avoids))
      return true;
    Opts.Avoids = New.Avoids;
    if (Opts.Slice != SliceKind::None)
      Opts.SliceKeepsLoops |= dependsOnTermination(New.Report);
    DiagnosticsEngine &Diags = CI.getDiagnostics();
    const OutputProfile &P = getProfileInfo(Opts.Prof);
    std::vector<Unlowered> Left;
    if (!lower(CI, unitName(Input), Opts, New.Text, Left, Found,
               Opts.IsReadable ? &*New.Offsets : nullptr)) {
      if (Found.Message.empty())
        error(Diags, Twine("cannot translate the program into the C dialect of "
                           "profile '") +
                         P.Name + "'");
      return false;
    }
    for (const Unlowered &K : Left)
      if (K.Kind == Unlowered::Refused && !Opts.SkipIsRemark)
        error(Diags, K.text() + "; use 'skip=remark' to continue anyway");
      else if (!Diags.getIgnoreAllWarnings())
        Diags.Report(
            Diags.getCustomDiagID(DiagnosticsEngine::Remark, "transver: %0"))
            << K.text();
    if (!New.Report.empty())
      addToReport(New.Report, Opts, Left);
    return !Diags.hasErrorOccurred();
  }

  /// Writes the output file and the report.
  bool write(const Transformed &New) {
    OutputFiles Files;
    for (auto [Path, Text] : {std::make_pair(&Opts.Output, &New.Text),
                              std::make_pair(&Opts.Report, &New.Report)}) {
      if (Path->empty())
        continue;
      if (Input != "-" && llvm::sys::fs::equivalent(*Path, Input)) {
        error(CI.getDiagnostics(), "'" + *Path + "' is both input and output");
        return false;
      }
      if (llvm::Error E = Files.add(*Path, *Text)) {
        error(CI.getDiagnostics(), toString(std::move(E)));
        return false;
      }
    }
    if (llvm::Error E = Files.commit()) {
      error(CI.getDiagnostics(), toString(std::move(E)));
      return false;
    }
    return true;
  }

  static bool sawDeclaration(const ASTContext &Context) {
    for (const Decl *D : Context.getTranslationUnitDecl()->decls())
      if (D->getLocation().isValid())
        return true;
    return false;
  }

  CompilerInstance &CI;
  Options Opts;
  std::shared_ptr<LoadedAutomata> Automata;
  std::string Input;
  std::string *Result;
  ModelOptions ModelOpts;
  std::unique_ptr<TokenBuffer> Tokens;
  SourceRecord Source;
  /// The features of the output program; set by verify().
  std::optional<reported::ProgramFacts> OutputFacts;
  AnnotationCommentHandler Comments{Opts.IgnoreRules, Opts.Preconditions};
};

} // namespace

std::unique_ptr<ASTConsumer>
createTransformer(CompilerInstance &CI, Options Opts,
                  std::shared_ptr<LoadedAutomata> Automata, std::string Input,
                  std::string *Result) {
  return std::make_unique<Consumer>(CI, std::move(Opts), std::move(Automata),
                                    std::move(Input), Result, ModelOptions());
}

namespace {

class TransverAction : public PluginASTAction {
public:
  ActionType getActionType() override { return AddBeforeMainAction; }

  bool ParseArgs(const CompilerInstance &CI,
                 const std::vector<std::string> &Args) override {
    if (CI.getFrontendOpts().ProgramAction == frontend::GeneratePCH ||
        CI.getLangOpts().isCompilingModule())
      return false;
    IsIdle = llvm::all_of(
        Args, [](StringRef Arg) { return Arg.split('=').first == "warnings"; });
    std::vector<std::string> Others = Args;
    if (!takeModelOptions(Others, CI.getDiagnostics(), ModelOpts) ||
        !parseOptions(Others, CI.getDiagnostics(), Opts))
      return false;
    if (!ModelOpts.Directory.empty())
      Opts.Others = OtherUnits::None;
    if (ModelOpts.Directory.empty() ||
        (Opts.Emit == EmitKind::Text && !Opts.IsPart))
      return true;
    error(
        CI.getDiagnostics(),
        "'model-dir' cannot be combined with 'emit=object' or 'program=parts'");
    return false;
  }

  std::unique_ptr<ASTConsumer> CreateASTConsumer(CompilerInstance &CI,
                                                 StringRef) override {
    FrontendInputFile Input = currentInput(CI);
    Opts.IsQuiet = CI.getDiagnostics().getIgnoreAllWarnings();
    if (Opts.Warns && !Opts.IsQuiet && lacksProperty(Opts) &&
        !otherLanguage(CI, Input))
      advise(CI.getDiagnostics(), DiagnosticsEngine::Warning, {},
             "transver: no property is given, so nothing is checked; name one "
             "with '-fplugin-arg-transver-PROPERTY'");
    if (IsIdle || (Opts.LeavesOthers && otherLanguage(CI, Input)))
      return std::make_unique<ASTConsumer>();
    auto Automata = std::make_shared<LoadedAutomata>();
    if (!checkLanguage(CI, Input) || !readBase(CI, Input, Opts.Condition) ||
        !loadAutomata(Opts, CI.getDiagnostics(), CI.getSourceManager(),
                      *Automata) ||
        !planStages(Opts, *Automata, CI.getDiagnostics()) ||
        !checkCoverage(CI, *Automata) || !chooseForm(CI, Input, *Automata) ||
        !chooseOutput(CI, nameOf(Input), Opts)) {
      // A precompiled AST cannot be replaced by an empty unit.
      if (Input.getKind().getFormat() != InputKind::Precompiled)
        compileNothing(CI);
      return std::make_unique<ASTConsumer>();
    }
    acceptGCCDialect(CI);
    std::string Name = nameOf(Input).str();
    if (Opts.Emit == EmitKind::Object)
      return compileTransformed(
          CI, Input, Automata->files(),
          [&](CompilerInstance &Nested, std::string &Text) {
            return createTransformer(Nested, Opts, Automata, Name, &Text);
          },
          Opts.FallsBack);
    if (!Opts.With.empty())
      return mergeAndWeave(CI, Input, std::move(Automata), Name);
    if (!Opts.Condition.empty() && !Opts.Automata.empty() && !Opts.isDump())
      return reduceAndWeave(CI, Input, std::move(Automata), Name);
    // Include a precompiled header as source, so that its tokens are recorded.
    CI.getPreprocessorOpts().ImplicitPCHInclude.clear();
    return createFinalConsumer(CI, Opts, std::move(Automata), Name);
  }

private:
  /// Sets Opts.IsReadable. The readable form needs a single stage that turns one
  /// source file into C.
  bool chooseForm(const CompilerInstance &CI, const FrontendInputFile &Input,
                  const LoadedAutomata &Automata) {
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

  /// Creates the consumer that writes the final output.
  std::unique_ptr<ASTConsumer>
  createFinalConsumer(CompilerInstance &CI, Options Last,
                      std::shared_ptr<LoadedAutomata> Automata,
                      const std::string &Name) {
    return std::make_unique<Consumer>(CI, std::move(Last), std::move(Automata),
                                      Name, nullptr, ModelOpts);
  }

  /// Applies a condition and automata together: first generates the residual
  /// program in a nested compiler, then lets \p CI parse that program and weave
  /// the automata into it.
  std::unique_ptr<ASTConsumer>
  reduceAndWeave(CompilerInstance &CI, const FrontendInputFile &Input,
                 std::shared_ptr<LoadedAutomata> Automata,
                 const std::string &Name) {
    Options First = Opts, Then = Opts;
    First.Automata.clear();
    First.Output.clear();
    First.Report.clear();
    // Lowering for the profile happens after weaving.
    if (First.Prof != Profile::Native)
      First.Prof = Profile::SvComp;
    First.Avoids = 0;
    First.LineMarkers = true;
    Then.Condition.clear();
    std::vector<std::unique_ptr<ASTConsumer>> Both;
    Both.push_back(compileTransformed(
        CI, Input, Automata->files(),
        [&](CompilerInstance &Nested, std::string &Text) {
          return recordingNames(
              Nested, *Automata,
              createTransformer(Nested, First,
                                std::make_shared<LoadedAutomata>(), Name,
                                &Text));
        }));
    Both.push_back(
        createFinalConsumer(CI, std::move(Then), std::move(Automata), Name));
    return std::make_unique<MultiplexConsumer>(std::move(Both));
  }

  /// Handles a program of several translation units: parses each unit in a
  /// nested compiler and links them into one source text, then lets \p CI parse
  /// that text and weave the automata into it.
  std::unique_ptr<ASTConsumer>
  mergeAndWeave(CompilerInstance &CI, const FrontendInputFile &Input,
                std::shared_ptr<LoadedAutomata> Automata,
                const std::string &Name) {
    std::vector<FrontendInputFile> Inputs = {Input};
    for (const std::string &File : Opts.With) {
      if (llvm::sys::fs::equivalent(File, Opts.Output)) {
        error(CI.getDiagnostics(), "'" + File + "' is both input and output");
        compileNothing(CI);
        return std::make_unique<ASTConsumer>();
      }
      InputKind Kind = Input.getKind();
      Inputs.emplace_back(File, InputKind(Kind.getLanguage(), Kind.getFormat(),
                                          compat::endsWith(File, ".i")));
    }
    std::vector<std::unique_ptr<ASTConsumer>> Both;
    Both.push_back(compileLinkedUnits(CI, Inputs, *Automata, Opts));
    Both.push_back(
        createFinalConsumer(CI, std::move(Opts), std::move(Automata), Name));
    return std::make_unique<MultiplexConsumer>(std::move(Both));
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
    if (!Name)
      return true;
    error(CI.getDiagnostics(),
          Twine("cannot transform ") + Name + " input; only C is supported");
    return false;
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
