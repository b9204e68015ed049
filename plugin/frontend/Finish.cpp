//===- Finish.cpp - The stages after printing -----------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "frontend/Job.h"
#include "frontend/SecondStage.h"
#include "output/Coverage.h"
#include "output/Object.h"
#include "output/ProgramFacts.h"
#include "output/readable/Readable.h"
#include "passes/Lower.h"
#include "shared/OutputFiles.h"
#include "support/Compat.h"
#include "support/ast/HostedScope.h"
#include "support/source/CBMCDialect.h"
#include "llvm/ADT/StringExtras.h"

using namespace clang;

namespace transver {

/// A diagnostic consumer that records the first compile error and its presumed
/// location. The plugin's own diagnostics are instead forwarded to the consumer
/// \c Others.
struct Job::FirstError : DiagnosticConsumer {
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

/// Lowers the transformed program New for the output profile and checks
/// that the result compiles, unless a later step parses it anyway. If the
/// result does not compile, either reports an error or falls back to the
/// untransformed program.
bool Job::lowerAndVerify() {
  FirstError Found(*CI.getDiagnostics().getClient(),
                   getProfileInfo(Opts.Prof).Syntax.Builtins);
  if (lowerForProfile(Found) && verify(Found))
    return true;
  return !Found.Message.empty() && reportOutputError(Found) && fallBack();
}

/// Rewrites New to eliminate the C constructs that the output profile does
/// not allow. Returns false on error. A parse error is stored in \p Found;
/// any other error has been reported.
bool Job::lowerForProfile(FirstError &Found) {
  if (!needsLowering(Opts.Prof, New.Avoids))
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
      diagnose(Diags, DiagnosticsEngine::Remark, {}, "%0") << K.text();
  if (!New.Report.empty())
    addToReport(New.Report, Opts, Left);
  return !Diags.hasErrorOccurred();
}

/// Parses the output program if it must be checked for compile errors, or if
/// the report needs facts about it. Returns false if the check is required
/// and the program does not compile.
bool Job::verify(FirstError &Found) {
  const bool IsC = Opts.LoopAbstraction == LoopAbstractionKind::None ||
                   Opts.LoopAbstraction == LoopAbstractionKind::Induction;
  // The compiler would show a mistake of the user's automaton in generated code.
  const bool IsParsedAnyway =
      (Result && !Automata->hasCustom()) || Automata->Then;
  const bool MustCheck =
      !New.Unchanged &&
      (Opts.FallsBack || (Opts.Verify == VerifyMode::Yes && !IsParsedAnyway));
  if (!IsC || !(MustCheck || needsFacts()))
    return true;
  std::unique_ptr<TokenBuffer> Parsed;
  parseText(
      CI, New.Text, unitName(Input),
      [&](CompilerInstance &Nested) {
        if (Tokens->UsesCBMCDialect) {
          Parsed = TokenBuffer::attach(Nested.getPreprocessor());
          acceptCBMCDialect(Nested, *Parsed);
        }
        return afterParsing([this](ASTContext &Output) {
          const HostedScope Hosted(Output);
          if (needsFacts())
            OutputFacts = collectProgramFacts(Output);
        });
      },
      &Found);
  if (Found.Message.empty())
    return true;
  // After an error, the AST is too incomplete to describe the output.
  OutputFacts.reset();
  return !MustCheck;
}

/// Reports that the generated program does not compile. Returns true if this
/// was reported only as a warning, in which case the caller writes the
/// untransformed program instead.
bool Job::reportOutputError(const FirstError &Found) {
  // With emit=object, compileTransformed() handles the fallback.
  const bool FallsBack = Opts.FallsBack && !Result;
  const auto Level =
      FallsBack ? DiagnosticsEngine::Warning : DiagnosticsEngine::Error;
  if (blameAutomaton(Level))
    return FallsBack;
  SourceManager &SM = CI.getSourceManager();
  const auto File = CI.getFileManager().getOptionalFileRef(Found.File);
  const SourceLocation Loc =
      File ? SM.translateFileLineCol(&File->getFileEntry(), Found.Line, 1)
           : SourceLocation();
  diagnose(CI.getDiagnostics(), Level, Loc,
           "internal error: the code generated here does not compile: "
           "%0%select{|; writing the program unchanged}1")
      << Found.Message << FallsBack;
  return FallsBack;
}

/// Replaces the transformed program New with the untransformed translation
/// unit.
bool Job::fallBack() {
  Options Plain;
  Plain.Prof = Profile::Native;
  Plain.IsStandalone = false;
  Plain.LineMarkers = Opts.LineMarkers;
  Plain.Undefinitions = Opts.Undefinitions;
  // Reset the options, so that there is no report and no second stage.
  Plain.Output = Opts.Output;
  Opts = std::move(Plain);
  Automata = std::make_shared<LoadedAutomata>();
  New = {};
  Print = {};
  AddsLines = false;
  CompanionPath.clear();
  Edits = std::make_unique<EditSet>();
  return addPrologue() && printEdits();
}

/// Converts New to the readable form, and frees the tokens. If that fails,
/// reports an error or writes the preprocessed form, and returns false.
bool Job::restoreSource() {
  // Compilers do not preprocess such a file.
  if (compat::endsWith(Opts.Output, ".i"))
    return true;
  const bool IsStream =
      Opts.Output == "-" || compat::startsWith(Opts.Output, "/dev/");
  llvm::Expected<std::string> Text = makeReadable(
      CI, std::move(Tokens), Source, New.Text, std::move(*New.Offsets),
      {IsStream ? "<stdout>" : StringRef(Opts.Output), Opts.Question.Properties,
       !Opts.Condition.empty()});
  if (Text) {
    New.Text = std::move(*Text);
    return true;
  }
  const std::string Reason =
      "cannot keep the source text, because " + toString(Text.takeError());
  if (Opts.Form == OutputForm::Readable)
    return fail(Reason);
  if (!Opts.IsQuiet)
    diagnose(CI.getDiagnostics(), DiagnosticsEngine::Remark, {},
             "%0; writing the preprocessed form")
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

/// The facts describe the output, since weaving adds language features and
/// lowering removes some. If the output is not valid C, they describe the
/// input.
bool Job::addFacts() {
  reported::Report R = cantFail(reported::parse(New.Report));
  const reported::ProgramFacts InputFacts = collectProgramFacts(*Context);
  R.Program = combineFacts(InputFacts, OutputFacts.value_or(InputFacts));
  R.Linked = collectLinkedCode(*Context);
  New.Report = R.Unlowered || R.Induction ? printSorted(R) : print(R);
  return true;
}

bool Job::runSecondStage() {
  Options Then = *Automata->Then;
  Then.Output = Opts.Output;
  Then.Undefinitions = Opts.Undefinitions;
  Then.Woven.Report = New.Report;
  if (!parseText(CI, Then.Woven.Waiting.Declarations + New.Text,
                 unitName(Input),
                 [&](CompilerInstance &Nested) {
                   return createTransformer(Nested, Then,
                                            Automata->SecondStageAutomata,
                                            Input, Result);
                 }) &&
      !blameAutomaton(DiagnosticsEngine::Error))
    error(CI.getDiagnostics(),
          "the second transformation stage failed on the instrumented program");
  return false;
}

bool Job::write() {
  if (!Opts.Woven.Report.empty() && !New.Report.empty())
    New.Report = joinReports(Opts.Woven.Report, New.Report);
  OutputFiles Files;
  for (auto [Path, Text] : {std::make_pair(&Opts.Output, &New.Text),
                            std::make_pair(&CompanionPath, &Companion),
                            std::make_pair(&Opts.Report, &New.Report)}) {
    if (Path->empty())
      continue;
    if (llvm::Error E = Files.add(*Path, *Text))
      return fail(toString(std::move(E)));
  }
  if (llvm::Error E = Files.commit())
    return fail(toString(std::move(E)));
  if (!Result || New.Unchanged)
    return true;
  if (New.Offsets)
    recordTokenOrigins(*Context, *Tokens, New.Text, *New.Offsets);
  *Result = std::move(New.Text);
  return true;
}

} // namespace transver
