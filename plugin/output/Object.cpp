//===- Object.cpp - Compiling the instrumented program --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "output/Object.h"
#include "output/Coverage.h"
#include "output/GCCCompat.h"
#include "output/optimize/MonitorPasses.h"
#include "shared/code/Code.h"
#include "shared/code/Unroll.h"
#include "support/Compat.h"
#include "support/options/Options.h"
#include "clang/Basic/TargetInfo.h"
#include "clang/Frontend/FrontendActions.h"
#include "clang/Frontend/Utils.h"
#include "clang/Lex/Preprocessor.h"
#include "clang/Lex/PreprocessorOptions.h"
#include "clang/Parse/ParseAST.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/StringSaver.h"

using namespace clang;

namespace transver {
namespace {

/// Collects the dependencies of a parse, as for -MD.
class ReadFiles : public DependencyCollector {
public:
  struct File {
    std::string Name;
    bool IsSystem;
  };
  bool needSystemDependencies() override { return true; }
  bool sawDependency(StringRef Name, bool, bool IsSystem, bool,
                     bool IsMissing) override {
    if (!IsMissing)
      Files.push_back({Name.str(), IsSystem});
    return true;
  }
  std::vector<File> Files;
};

/// The action of a nested compiler. It derives from PreprocessorFrontendAction
/// and builds the AST itself, because Clang adds the consumers of all plugins
/// to AST actions, and they must run only in the outer compiler.
class NestedAction : public PreprocessorFrontendAction {
public:
  NestedAction(ConsumerFactory Transformer, ReadFiles *Files)
      : Transformer(Transformer), Files(Files) {}

protected:
  void ExecuteAction() override {
    CompilerInstance &CI = getCompilerInstance();
    if (Files)
      Files->attachToPreprocessor(CI.getPreprocessor());
    acceptGCCDialect(CI);
    CI.createASTContext();
    CI.setASTConsumer(Transformer(CI));
    CI.createSema(TU_Complete, nullptr);
    ParseAST(CI.getSema());
  }

private:
  ConsumerFactory Transformer;
  ReadFiles *Files;
};

/// Runs \p Nested, and returns false after an error. \p Files may be null.
bool parseWith(CompilerInstance &Nested, ConsumerFactory Consumer,
               ReadFiles *Files = nullptr) {
  NestedAction Action(Consumer, Files);
  return Nested.ExecuteAction(Action) &&
         !Nested.getDiagnostics().hasErrorOccurred();
}

/// Forwards diagnostics to Target, and turns the transformation's errors into
/// warnings, because the unit will be compiled unchanged.
class Downgrade : public ForwardingDiagnosticConsumer {
public:
  Downgrade(DiagnosticConsumer &Target, std::string &Reason)
      : ForwardingDiagnosticConsumer(Target), Reason(Reason) {}

  void HandleDiagnostic(DiagnosticsEngine::Level Level,
                        const Diagnostic &Info) override {
    SmallString<128> Message;
    Info.FormatDiagnostic(Message);
    constexpr StringRef Ours = "transver: ";
    if (Level >= DiagnosticsEngine::Error &&
        compat::startsWith(Message, Ours)) {
      if (Reason.empty())
        Reason = Message.substr(Ours.size()).str();
      Level = DiagnosticsEngine::Warning;
    } else if (Level >= DiagnosticsEngine::Error) {
      IsInvalidC = true;
    }
    if (IsInvalidC)
      Reason.clear();
    ForwardingDiagnosticConsumer::HandleDiagnostic(Level, Info);
  }

private:
  /// Receives the transformation's first error, or is cleared if the program is
  /// not valid C.
  std::string &Reason;
  bool IsInvalidC = false;
};

bool wasFreestanding(const CompilerInstance &Outer) {
  return Outer.hasPreprocessor() &&
         StringRef(Outer.getPreprocessor().getPredefines())
             .contains("#define __STDC_HOSTED__ 0");
}

/// Creates a compiler with the language options that Outer had while parsing,
/// before any HostedScope.
std::unique_ptr<CompilerInstance>
createNested(CompilerInstance &Outer,
             std::shared_ptr<CompilerInvocation> Invocation,
             DiagnosticConsumer *Client) {
  auto Nested = compat::nestedCompiler(Outer, std::move(Invocation), Client);
  if (wasFreestanding(Outer))
    Nested->getLangOpts().Freestanding = true;
  return Nested;
}

/// Returns Outer's invocation with all outputs disabled.
std::shared_ptr<CompilerInvocation> nestedInvocation(CompilerInstance &Outer) {
  auto Invocation = std::make_shared<CompilerInvocation>(Outer.getInvocation());
  FrontendOptions &Front = Invocation->getFrontendOpts();
  Front.Inputs.clear();
  Front.ProgramAction = frontend::ParseSyntaxOnly;
  Front.OutputFile.clear();
  Front.DisableFree = false;
  // Only the outer compiler prints statistics and timings. Disabling carets
  // also suppresses the diagnostic count.
  Front.ShowStats = false;
  Invocation->getCodeGenOpts().TimePasses = false;
  Invocation->getDependencyOutputOpts() = DependencyOutputOptions();
  Invocation->getDiagnosticOpts().ShowCarets = false;
  // Outer may already have freed the remapped buffers.
  Invocation->getPreprocessorOpts().clearRemappedFiles();
  return Invocation;
}

/// Makes \p Text the input file, under the buffer's name, and disables warnings.
void setInput(CompilerInvocation &Invocation,
              std::unique_ptr<llvm::MemoryBuffer> Text) {
  const StringRef Name = Text->getBufferIdentifier();
  Invocation.getFrontendOpts().Inputs.emplace_back(Name,
                                                   InputKind(Language::C));
  Invocation.getPreprocessorOpts().addRemappedFile(Name, Text.release());
  Invocation.getDiagnosticOpts().IgnoreWarnings = true;
}

StringRef nameOf(const FrontendInputFile &Input) {
  return unitName(Input.isFile() ? Input.getFile() : "-");
}

/// Parses and transforms Input in a nested compiler. Returns false after an
/// error, which Outer's diagnostic client has shown. If the unit is valid C and
/// Reason is not null, it receives the reason for the failure.
bool runNested(CompilerInstance &Outer, const FrontendInputFile &Input,
               ConsumerFactory Transformer, ReadFiles *Files,
               std::string *Reason) {
  std::shared_ptr<CompilerInvocation> Invocation = nestedInvocation(Outer);
  FrontendOptions &Front = Invocation->getFrontendOpts();
  SourceManager &SM = Outer.getSourceManager();
  const FileEntry *Main = SM.getFileEntryForID(SM.getMainFileID());
  bool IsStdin = !Input.isFile() || Input.getFile() == "-";
  if (!IsStdin && ((Main && !Main->isNamedPipe()) ||
                   llvm::sys::fs::is_regular_file(Input.getFile()))) {
    Front.Inputs.push_back(Input);
  } else {
    // The input is a stream that Outer has consumed. Remap it as a file rather
    // than a buffer, so that it has a directory for resolving includes.
    const StringRef Name = nameOf(Input);
    Invocation->getPreprocessorOpts().addRemappedFile(
        Name, llvm::MemoryBuffer::getMemBufferCopy(
                  SM.getBufferData(SM.getMainFileID()), Name)
                  .release());
    Front.Inputs.push_back(FrontendInputFile(Name, Input.getKind()));
  }

  DiagnosticConsumer &Client = *Outer.getDiagnostics().getClient();
  std::unique_ptr<CompilerInstance> Nested =
      createNested(Outer, std::move(Invocation),
                   Reason ? new Downgrade(Client, *Reason)
                          : new ForwardingDiagnosticConsumer(Client));
  const bool Good = parseWith(*Nested, Transformer, Files);
  if (Reason && !Reason->empty())
    diagnose(Nested->getDiagnostics(), DiagnosticsEngine::Note, {},
             "compiling this translation unit without instrumentation");
  return Good;
}

/// Makes Text the main file of a compiler that has not started to lex.
void replaceMainFile(CompilerInstance &CI, StringRef Text, StringRef Name) {
  // Use a file entry: the sanitizers look up the main file.
  SourceManager &SM = CI.getSourceManager();
  FileEntryRef Entry =
      CI.getFileManager().getVirtualFileRef(Name, Text.size(), 0);
  SM.overrideFileContents(Entry,
                          llvm::MemoryBuffer::getMemBufferCopy(Text, Name));
  SM.setMainFileID(SM.createFileID(Entry, SourceLocation(), SrcMgr::C_User));
  CI.getPreprocessor().setPredefines("");
  // The text already includes the contents of any precompiled header.
  CI.getPreprocessorOpts().ImplicitPCHInclude.clear();
}

/// Makes CI record in the object file that the unit Name is not instrumented.
/// The linker concatenates these notes. CI must not have read a token yet.
void notePlain(CompilerInstance &CI, StringRef Name, StringRef Reason) {
  if (!CI.getTarget().getTriple().isOSBinFormatELF())
    return;
  Preprocessor &PP = CI.getPreprocessor();
  const Code Note = c::quote(".pushsection .transver.plain,\"\"\n"
                             ".asciz $0\n.popsection",
                             c::literal((Name + ": " + Reason).str()));
  PP.setPredefines(
      c::quote("$0__asm__($1);\n", PP.getPredefines(), c::literal(Note.str()))
          .str());
  // A precompiled header would replace the predefines, which include it as
  // source anyway.
  CI.getPreprocessorOpts().ImplicitPCHInclude.clear();
}

/// Makes Outer fail and compile an empty unit.
std::unique_ptr<ASTConsumer> stop(CompilerInstance &Outer) {
  DiagnosticsEngine &Diags = Outer.getDiagnostics();
  if (!Diags.hasErrorOccurred()) {
    // The client has already shown the errors. Report one silently so that this
    // engine also knows about the failure.
    bool Own = Diags.ownsClient();
    DiagnosticConsumer *Client =
        Own ? Diags.takeClient().release() : Diags.getClient();
    IgnoringDiagConsumer Ignore;
    Diags.setClient(&Ignore, /*ShouldOwnClient=*/false);
    errorAt(Diags, {}, "stopped");
    Diags.setClient(Client, Own);
  }
  compileNothing(Outer);
  return std::make_unique<ASTConsumer>();
}

void addObjectPasses(llvm::PassBuilder &Passes) {
  addCoveragePass(Passes);
  addMonitorPasses(Passes);
}

/// Makes Outer compile Text, or the unchanged unit Name if Text is empty. Read
/// and MoreFiles become its dependencies.
std::unique_ptr<ASTConsumer>
continueWith(CompilerInstance &Outer, StringRef Text, StringRef Name,
             ReadFiles Read, llvm::ArrayRef<std::string> MoreFiles) {
  DiagnosticsEngine &Diags = Outer.getDiagnostics();
  // Dependency generators observe entered files, so replay those that the
  // nested compiler entered.
  SourceManager &SM = Outer.getSourceManager();
  if (Text.empty()) // The outer compiler reads the included files itself.
    Read.Files.clear();
  for (const std::string &File : MoreFiles)
    Read.Files.push_back({File, false});
  if (PPCallbacks *Callbacks = Outer.getPreprocessor().getPPCallbacks())
    for (const ReadFiles::File &File : Read.Files) {
      auto Entry = Outer.getFileManager().getFileRef(File.Name);
      if (!Entry) {
        consumeError(Entry.takeError());
        continue;
      }
      SrcMgr::CharacteristicKind Kind =
          File.IsSystem ? SrcMgr::C_System : SrcMgr::C_User;
      compat::announceFile(*Callbacks, SM,
                           SM.createFileID(*Entry, SourceLocation(), Kind),
                           Kind);
    }

  if (!Text.empty()) {
    replaceMainFile(Outer, Text, Name);
    remapCoverageRegions(Outer);
    compat::addPasses(Outer.getCodeGenOpts(), addObjectPasses);
  }
  // Raise the bracket nesting limit. Instrumented code nests deeper than the
  // original, which has already been checked against the limit.
  Outer.getLangOpts().BracketDepth *= 8;
  // The nested compiler has already shown the front end's warnings. Re-enable
  // them after parsing, for the back end.
  bool Ignored = Diags.getIgnoreAllWarnings();
  Diags.setIgnoreAllWarnings(true);
  return afterParsing(
      [&Diags, Ignored](ASTContext &) { Diags.setIgnoreAllWarnings(Ignored); });
}

} // namespace

std::unique_ptr<ASTConsumer>
afterParsing(llvm::unique_function<void(ASTContext &)> Run) {
  struct Consumer : ASTConsumer {
    llvm::unique_function<void(ASTContext &)> Run;
    void HandleTranslationUnit(ASTContext &Context) override { Run(Context); }
  };
  auto Result = std::make_unique<Consumer>();
  Result->Run = std::move(Run);
  return Result;
}

std::unique_ptr<ASTConsumer>
compileTransformed(CompilerInstance &Outer, const FrontendInputFile &Input,
                   llvm::ArrayRef<std::string> MoreFiles,
                   const TransformerFactory &Transformer, bool FallsBack) {
  std::string Text, Reason;
  ReadFiles Read;
  bool Good = runNested(
      Outer, Input,
      [&](CompilerInstance &Nested) { return Transformer(Nested, Text); },
      &Read, FallsBack ? &Reason : nullptr);
  if (!Good && Reason.empty())
    return stop(Outer);
  if (!Good) {
    notePlain(Outer, nameOf(Input), Reason);
    Text.clear();
  }
  return continueWith(Outer, Text, nameOf(Input), std::move(Read), MoreFiles);
}

std::unique_ptr<ASTConsumer>
compileJoined(CompilerInstance &Outer, const FrontendInputFile &Input,
              llvm::ArrayRef<std::string> MoreFiles,
              llvm::function_ref<bool(UnitParser, std::string &Text)> Join) {
  ReadFiles Read;
  const auto Parse = [&](const FrontendInputFile &Unit,
                         ConsumerFactory Consumer) {
    return runNested(Outer, Unit, Consumer, &Read, nullptr);
  };
  std::string Text;
  if (!Join(Parse, Text))
    return stop(Outer);
  return continueWith(Outer, Text, nameOf(Input), std::move(Read), MoreFiles);
}

bool parseInNestedCompiler(CompilerInstance &Outer,
                           const FrontendInputFile &Input,
                           ConsumerFactory Consumer) {
  return runNested(Outer, Input, Consumer, nullptr, nullptr);
}

bool parseText(CompilerInstance &Outer, StringRef Text, StringRef Name,
               ConsumerFactory Consumer, DiagnosticConsumer *Listener) {
  std::shared_ptr<CompilerInvocation> Invocation = nestedInvocation(Outer);
  PreprocessorOptions &Preprocessing = Invocation->getPreprocessorOpts();
  // The text is already preprocessed.
  Preprocessing.UsePredefines = false;
  Preprocessing.Macros.clear();
  Preprocessing.Includes.clear();
  Preprocessing.MacroIncludes.clear();
  Preprocessing.ImplicitPCHInclude.clear();
  for (const auto &[Macro, Body] : c::unrollingMacros(Text))
    Preprocessing.addMacroDef(Macro + "=" + Body);
  // Warnings about the original have been shown.
  setInput(*Invocation, llvm::MemoryBuffer::getMemBufferCopy(Text, Name));
  if (Listener)
    Invocation->getDiagnosticOpts().ErrorLimit = 0;
  std::unique_ptr<CompilerInstance> Nested = createNested(
      Outer, std::move(Invocation),
      new ForwardingDiagnosticConsumer(
          Listener ? *Listener : *Outer.getDiagnostics().getClient()));
  // Instrumented code nests deeper than the original.
  Nested->getLangOpts().BracketDepth *= 8;
  return parseWith(*Nested, Consumer);
}

bool preprocessText(CompilerInstance &Outer, const std::string &Text,
                    StringRef Name,
                    llvm::function_ref<void(Preprocessor &)> Run) {
  struct RunAction : PreprocessorFrontendAction {
    llvm::function_ref<void(Preprocessor &)> Run;
    void ExecuteAction() override {
      Run(getCompilerInstance().getPreprocessor());
    }
  } Action;
  Action.Run = Run;
  std::shared_ptr<CompilerInvocation> Invocation = nestedInvocation(Outer);
  Invocation->getPreprocessorOpts().Macros.clear();
  Invocation->getPreprocessorOpts().Includes.clear();
  Invocation->getPreprocessorOpts().MacroIncludes.clear();
  setInput(*Invocation, llvm::MemoryBuffer::getMemBuffer(Text, Name));
  std::unique_ptr<CompilerInstance> Nested = compat::nestedCompiler(
      Outer, std::move(Invocation), new IgnoringDiagConsumer);
  return Nested->ExecuteAction(Action) &&
         !Nested->getDiagnostics().hasErrorOccurred();
}

/// Clang's driver passes no include paths for preprocessed input. Gives \p
/// Invocation the defaults for Outer's target in that case.
static void ensureIncludePaths(const CompilerInstance &Outer,
                               CompilerInvocation &Invocation) {
  auto &Paths = Invocation.getHeaderSearchOpts().UserEntries;
  if (!Paths.empty())
    return;
  const std::string Program =
      llvm::sys::fs::getMainExecutable(nullptr, nullptr);
  const std::string Target = "--target=" + Outer.getTargetOpts().Triple;
  const std::string &Root = Outer.getHeaderSearchOpts().Sysroot;
  const std::string Sysroot = "--sysroot=" + (Root == "/" ? "" : Root);
  std::unique_ptr<CompilerInvocation> Plain =
      compat::invocationOf({Program.c_str(), Target.c_str(), Sysroot.c_str(),
                            "-fsyntax-only", "x.c"});
  if (Plain)
    Paths = Plain->getHeaderSearchOpts().UserEntries;
}

void parseSource(CompilerInstance &Outer, StringRef Text, StringRef Name,
                 ConsumerFactory Consumer, DiagnosticConsumer &Listener) {
  std::shared_ptr<CompilerInvocation> Invocation = nestedInvocation(Outer);
  setInput(*Invocation, llvm::MemoryBuffer::getMemBufferCopy(Text, Name));
  Invocation->getPreprocessorOpts().ImplicitPCHInclude.clear();
  ensureIncludePaths(Outer, *Invocation);
  Invocation->getDiagnosticOpts().Pedantic = false;
  Invocation->getDiagnosticOpts().PedanticErrors = false;
  parseWith(*compat::nestedCompiler(Outer, std::move(Invocation),
                                    new ForwardingDiagnosticConsumer(Listener)),
            Consumer);
}

/// Returns Outer's invocation without the flags that concern only the program.
static std::shared_ptr<CompilerInvocation>
modelInvocation(CompilerInstance &Outer, llvm::ArrayRef<std::string> Macros) {
  std::shared_ptr<CompilerInvocation> Invocation = nestedInvocation(Outer);
  PreprocessorOptions &Preprocessing = Invocation->getPreprocessorOpts();
  Preprocessing.Includes.clear();
  Preprocessing.MacroIncludes.clear();
  Preprocessing.ImplicitPCHInclude.clear();
  // Drop the program's own macros. Also drop _FORTIFY_SOURCE, which redirects
  // calls to other functions.
  llvm::erase_if(Preprocessing.Macros, [](const auto &Macro) {
    return Macro.first[0] != '_' ||
           compat::startsWith(Macro.first, "_FORTIFY_SOURCE");
  });
  Preprocessing.addMacroDef("_GNU_SOURCE");
  for (const std::string &Macro : Macros)
    Preprocessing.addMacroDef(Macro);
  // Map the C99 keywords that the models use to their GNU spellings, which are
  // also available in C89.
  if (!Outer.getLangOpts().C99)
    for (const char *Word : {"inline=__inline", "restrict=__restrict"})
      Preprocessing.addMacroDef(Word);
  HeaderSearchOptions &Headers = Invocation->getHeaderSearchOpts();
  llvm::erase_if(Headers.UserEntries, [](const HeaderSearchOptions::Entry &E) {
    return E.Group == frontend::Quoted || E.Group == frontend::Angled;
  });
  return Invocation;
}

static std::string
describeInvocation(CompilerInstance &Outer,
                   const std::shared_ptr<CompilerInvocation> &Invocation) {
  Invocation->getFrontendOpts().PluginArgs.clear();
  Invocation->getCodeGenOpts().MainFileName.clear();
  Invocation->getCodeGenOpts().DebugCompilationDir.clear();
  Invocation->getCodeGenOpts().CoverageCompilationDir.clear();
  Invocation->getCodeGenOpts().CoverageDataFile.clear();
  Invocation->getCodeGenOpts().CoverageNotesFile.clear();
  Invocation->getDiagnosticOpts().IgnoreWarnings = true;
  llvm::BumpPtrAllocator Memory;
  llvm::StringSaver Saver(Memory);
  SmallVector<const char *> Flags;
  Invocation->generateCC1CommandLine(
      Flags, [&](const Twine &Flag) { return Saver.save(Flag).data(); });
  if (wasFreestanding(Outer))
    Flags.push_back("-ffreestanding");
  SmallString<256> Text;
  for (const char *Flag : Flags)
    (Text += '\0') += Flag;
  return Text.str().str();
}

static std::string currentDirectory() {
  SmallString<256> Path;
  (void)llvm::sys::fs::current_path(Path);
  return Path.str().str();
}

std::string describeModelFlags(CompilerInstance &Outer,
                               llvm::ArrayRef<std::string> Macros) {
  const std::shared_ptr<CompilerInvocation> Invocation =
      modelInvocation(Outer, Macros);
  const HeaderSearchOptions &Headers = Invocation->getHeaderSearchOpts();
  std::vector<std::string> Paths = Headers.VFSOverlayFiles;
  Paths.push_back(Headers.Sysroot);
  for (const HeaderSearchOptions::Entry &Each : Headers.UserEntries)
    Paths.push_back(Each.Path);
  const bool IsRelative = llvm::any_of(Paths, [](StringRef Path) {
    return !Path.empty() && llvm::sys::path::is_relative(Path);
  });
  return (IsRelative ? currentDirectory() : "") +
         describeInvocation(Outer, Invocation);
}

std::string describeProgramFlags(CompilerInstance &Outer) {
  return currentDirectory() +
         describeInvocation(Outer, nestedInvocation(Outer));
}

bool parseModelFile(CompilerInstance &Outer, StringRef Path, StringRef ShownAs,
                    llvm::ArrayRef<std::string> Macros,
                    ConsumerFactory Consumer, std::vector<std::string> &Read) {
  auto Buffer = llvm::MemoryBuffer::getFile(Path, /*IsText=*/true);
  if (!Buffer)
    return false;
  std::shared_ptr<CompilerInvocation> Invocation =
      modelInvocation(Outer, Macros);
  const Code Text =
      c::quote("# 1 $0 3\n$1", c::literal(ShownAs), (*Buffer)->getBuffer());
  setInput(*Invocation, llvm::MemoryBuffer::getMemBufferCopy(Text.str(), Path));
  ensureIncludePaths(Outer, *Invocation);
  ReadFiles Files;
  const bool Compiles = parseWith(
      *createNested(Outer, std::move(Invocation), new IgnoringDiagConsumer),
      Consumer, &Files);
  Read = {Path.str()};
  for (const ReadFiles::File &File : Files.Files)
    Read.push_back(File.Name);
  return Compiles;
}

void compileNothing(CompilerInstance &CI) {
  replaceMainFile(CI, "", "<transver>");
}

} // namespace transver

TRANSVER_OFFER_PASSES(transver::addObjectPasses)
