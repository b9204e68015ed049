//===- LinkModels.cpp - Linking a program with the library models ---------===//
// SPDX-License-Identifier: Apache-2.0

#include "automaton/DiagnosticSink.h"
#include "frontend/ClosedProgram.h"
#include "frontend/Job.h"
#include "frontend/LoadModels.h"
#include "frontend/Units.h"
#include "output/Object.h"
#include "passes/entry/ExternalStubs.h"
#include "passes/link/AllocationFailures.h"
#include "passes/link/Link.h"
#include "passes/link/Models.h"
#include "passes/link/ScanfCalls.h"
#include "passes/link/Signals.h"
#include "passes/link/TaskIdioms.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/Types.h"
#include "weave/OpenUnit.h"
#include "clang/AST/Attr.h"
#include "clang/Lex/Preprocessor.h"
#include "clang/Lex/PreprocessorOptions.h"
#include "llvm/Support/Path.h"

using namespace clang;

namespace transver {

namespace {

/// A diagnostic consumer that forwards the transformation's diagnostics and
/// records the first compile error. The program has already compiled without
/// the library models, so such an error is caused by the code linked to it.
class LinkErrorFinder : public DiagnosticConsumer {
public:
  explicit LinkErrorFinder(DiagnosticConsumer &Target) : Target(Target) {}

  void HandleDiagnostic(DiagnosticsEngine::Level Level,
                        const Diagnostic &Info) override {
    SmallString<128> Message;
    Info.FormatDiagnostic(Message);
    if (Level >= DiagnosticsEngine::Error &&
        !compat::startsWith(Message, "transver: ")) {
      if (!Found && Info.hasSourceManager()) {
        PresumedLoc Place = Info.getSourceManager().getPresumedLoc(
            Info.getSourceManager().getExpansionLoc(Info.getLocation()));
        if (Place.isValid()) {
          File = Place.getFilename();
          Line = Place.getLine();
        }
        Text = std::string(Message);
      }
      Found = true;
    }
    if (!Found)
      Target.HandleDiagnostic(Level, Info);
  }

  bool Found = false;
  std::string File, Text;
  unsigned Line = 0;

private:
  DiagnosticConsumer &Target;
};

/// Generates a stub for each function in \p Names that needs one and is
/// declared, possibly implicitly, in \p Scope or a nested scope. Functions in
/// \p Done are skipped, and newly stubbed ones are added to it. The pointer
/// analysis \p Uses is computed when it is first needed, from the reachable
/// code alone if execution \p StartsAtMain.
void addAssumedBodies(const DeclContext &Scope,
                      llvm::ArrayRef<std::string> Names,
                      std::optional<PointerUses> &Uses, bool HasBounds,
                      bool StartsAtMain, llvm::StringSet<> &Done,
                      AroundProgram &Text) {
  for (const Decl *D : Scope.decls()) {
    const auto *F = dyn_cast<FunctionDecl>(D);
    if (!F || !F->getIdentifier())
      continue;
    if (F->doesThisDeclarationHaveABody()) {
      addAssumedBodies(*F, Names, Uses, HasBounds, StartsAtMain, Done, Text);
    } else if (std::binary_search(Names.begin(), Names.end(), F->getName()) &&
               needsStub(*F) && Done.insert(F->getName()).second) {
      if (!Uses)
        compat::runOnThread(StackBytes, [&] {
          const ReachableScope Reachable(F->getASTContext(), StartsAtMain);
          Uses.emplace(F->getASTContext());
        });
      emitStub(*F, *Uses, HasBounds, Text.Before, Text.After);
    }
  }
}

/// Returns the library functions that the program defines itself. They are
/// renamed so that the real library and sanitizer runtimes do not call them.
std::vector<std::string>
findOverriddenLibraryFunctions(const ASTContext &Context,
                               const ModelLibrary &W) {
  std::vector<std::string> Names;
  llvm::StringSet<> Aliased;
  const bool IsTask = isWrittenForVerifiers(Context);
  for (const Decl *D : Context.getTranslationUnitDecl()->decls()) {
    if (const auto *Alias = D->getAttr<AliasAttr>())
      Aliased.insert(Alias->getAliasee());
    const auto *F = dyn_cast<FunctionDecl>(D);
    if (F && F->doesThisDeclarationHaveABody() && F->isExternallyVisible() &&
        F->getIdentifier() && !F->hasAttr<AsmLabelAttr>() &&
        (W.mayHave(F->getName()) || (IsTask && isInHostLibrary(F->getName()))))
      Names.push_back(F->getNameAsString());
  }
  llvm::erase_if(Names, [&](const auto &Name) { return Aliased.count(Name); });
  return Names;
}

/// Returns true if \p Scope declares, possibly implicitly, a function or
/// variable that the program uses but does not define, and that may need a
/// library model or a stub.
bool mayNeedModels(const DeclContext &Scope, const ModelLibrary &W) {
  for (const Decl *D : Scope.decls()) {
    const auto *Named = dyn_cast<NamedDecl>(D);
    if (const auto *F = dyn_cast<FunctionDecl>(D);
        F && F->doesThisDeclarationHaveABody() && mayNeedModels(*F, W))
      return true;
    if (!Named || !Named->getIdentifier() || !D->isReferenced())
      continue;
    const auto *F = dyn_cast<FunctionDecl>(D);
    if (!W.mayHave(Named->getName()) &&
        !(F && (needsStub(*F) || isVerifierIntrinsic(*F))))
      continue;
    const FunctionDecl *Definition = nullptr;
    if (F ? !F->isDefined(Definition) || Definition->isInlined()
          : isa<VarDecl>(D) && !cast<VarDecl>(D)->hasDefinition())
      return true;
  }
  return false;
}

} // namespace

/// Appends to \p Lines the preprocessor directives that the linked \p Units
/// need. The directives rename the symbols of the library models, and of the
/// library functions \p Own that the program defines itself, so that the real
/// library does not bind to them. They also undefine command-line macros that
/// clash with an identifier in a model.
static void addLinkDirectives(CompilerInstance &CI, const ModelLibrary &W,
                              llvm::ArrayRef<std::string> Own,
                              llvm::ArrayRef<UnitText> Units,
                              std::vector<std::string> &Lines) {
  for (const std::string &Name :
       llvm::concat<const std::string>(W.joined(), Own))
    Lines.push_back(
        c::quote("#pragma redefine_extname $0 __model_$0", Name).str());
  for (const auto &[Macro, IsUndef] : CI.getPreprocessorOpts().Macros)
    if (StringRef Name = StringRef(Macro).take_until(
            [](char C) { return C == '=' || C == '('; });
        !IsUndef && llvm::any_of(llvm::drop_begin(Units), [&](const auto &U) {
          return U.Identifiers.count(Name);
        }))
      Lines.push_back(c::quote("#undef $0", Name).str());
}

/// Links \p Program with the library models it needs and transforms the result
/// with the options \p Then. If the linked program does not compile, retries
/// without the model or stub that caused the error. Returns true if no models
/// were linked, so that \p J must transform the program itself.
static bool linkAndWeave(Job &J, Options Then, ModelLibrary &W,
                         UnitText Program, AroundProgram Always,
                         llvm::SmallVectorImpl<StringRef> &Needed,
                         llvm::ArrayRef<std::string> Own) {
  ASTContext &Context = *J.Context;
  const ModelOptions &Given = J.Models;
  DiagnosticsEngine &Diags = J.CI.getDiagnostics();
  const bool HasEntry = Given.hasHarness();
  const std::vector<std::string> Undefinitions = Then.Undefinitions;
  std::string Reason;
  Program.File = J.Input;
  Program.IsWhole = true;
  // Pruning does not see the names in stated preconditions.
  if (HasEntry && namesExist(*J.Automata, Context) && Given.Main.Stated.empty())
    Program.EntryFunction = findEntry(Context, Given.Main.Function, Reason);
  const UnitText Closed = Program;
  const auto Open = [&] {
    bool Good = false;
    compat::runOnThread(
        StackBytes, [&] { Good = buildUnitText(Context, *J.Tokens, Program); });
    return Good;
  };
  if (!Open())
    return false;
  for (const FunctionDecl *Builtin : Program.VerifierBuiltins)
    Always.add(*Builtin, emitVerifierBuiltin(*Builtin));
  std::optional<PointerUses> Uses;
  llvm::StringSet<> NotAssumed;
  for (;;) {
    std::vector<UnitText> Units = W.join(Program, Needed);
    std::string Text;
    AroundProgram Around = Always;
    llvm::StringSet<> Done = NotAssumed;
    addAssumedBodies(*Context.getTranslationUnitDecl(), W.missing(), Uses,
                     Given.hasModelLimits(), !HasEntry, Done, Around);
    bool NeedsMore = false;
    const std::string Assumed = Around.Before + Around.After;
    const auto Require = [&](StringRef Name) {
      if (llvm::is_contained(Needed, Name) ||
          !StringRef(Assumed).contains(Name))
        return;
      Needed.push_back(Name);
      NeedsMore = true;
    };
    llvm::for_each(OpaqueNames, Require);
    llvm::for_each(ScanHelpers, Require);
    llvm::for_each(StubHelpers, Require);
    llvm::for_each(OutOfMemoryHelpers, Require);
    if (NeedsMore)
      continue;
    if (Own.empty() && Program.Rewritten.empty() && W.joined().empty() &&
        Around.Before.empty() && Around.After.empty() && !Program.EntryFunction)
      return true;
    if (!mergeUnits(Units, Text, Reason))
      return !HasEntry || J.fail(Reason);
    Text = Around.Before + Text + Around.After;
    Then.Undefinitions = Undefinitions;
    llvm::append_range(Then.Undefinitions, Program.Undefinitions);
    addLinkDirectives(J.CI, W, Own, Units, Then.Undefinitions);
    Then.IsPruned = Program.EntryFunction;
    LinkErrorFinder LinkError(*Diags.getClient());
    parseText(
        J.CI, Text, unitName(J.Input),
        [&](CompilerInstance &Nested) {
          return createTransformer(Nested, Then, J.Automata, J.Input, nullptr);
        },
        &LinkError);
    if (!LinkError.Found)
      return false;
    // Generated code has a pseudo file name that identifies the function at
    // fault: `<models>/f()` for the stub of f, and `<models>/f` for an input
    // function f.
    StringRef File = LinkError.File;
    if (File.consume_front(ModelPrefix)) {
      File.consume_back("()");
      if (llvm::is_contained(W.missing(), File) &&
          NotAssumed.insert(File).second)
        continue;
    }
    if (W.disableModelAt(LinkError.File, LinkError.Line))
      continue;
    if (Program.EntryFunction) {
      // Removing the code that is unreachable from the entry function may have
      // removed something necessary, so retry with the whole program.
      Program = Closed;
      Program.EntryFunction = nullptr;
      if (!Open())
        return false;
      continue;
    }
    if (HasEntry)
      return J.fail("cannot generate a harness for '" + Given.Main.Function +
                    "': " + LinkError.Text);
    diagnose(Diags, DiagnosticsEngine::Warning, {},
             "not using the library models: they conflict with the program "
             "(%0:%1: %2)")
        << LinkError.File << LinkError.Line << LinkError.Text;
    return true;
  }
}

bool Job::linkModels() {
  // Do not link models of these functions: the verification engines, the real
  // library and the automata all handle them exactly, without a loop.
  llvm::SmallVector<StringRef, 16> Without;
  for (const std::string &Name : functionsOf(External::Fills))
    if (has(Name, Trait::IsBuiltIntoCBMC))
      Without.push_back(Name);
  for (const Decl *D : Context->getTranslationUnitDecl()->decls())
    if (hasSignificantAsmLabel(*D))
      Without.push_back(cast<NamedDecl>(D)->getName());
  // With loop abstraction, do not link models of the scanf family either. The
  // abstraction only needs to know that these functions write to their
  // arguments.
  if (Opts.LoopAbstraction != LoopAbstractionKind::None)
    for (const auto &Each : Context->Idents)
      if (scansInput(Each.getKey()))
        Without.push_back(Each.getKey());
  std::vector<std::string> Macros = getModelMacros(*this);
  const auto IsNamed = [&](StringRef Name) {
    return isReferencedIn(*Context, Name);
  };
  // Code that is added regardless of which models are linked.
  AroundProgram Always;
  UnitText Program;
  // The shape analysis uses contracts for some functions, handles the arguments
  // of main and uninitialized variables itself, and does not support signals.
  const bool IsForShapes = Opts.Shapes != ShapesKind::None;
  if (!Models.HasLibrary) {
    Signals Come;
    Come.AreModeled = false;
    if (!IsForShapes)
      Come = analyzeSignals(*this, Always);
    Program.Passed = Come.Passed;
    if (Come.AreModeled && Come.MaxSignals)
      Always.After += emitHandlerDispatch(Come.Handlers);
    Macros.push_back("__MODEL_SIGNALS=" + std::to_string(Come.MaxSignals));
    if (!Come.AreModeled)
      for (const std::string &Name : functionsOf(Trait::HandlesSignals))
        Without.push_back(Name);
  }
  const bool HasSignals = !Program.Passed.empty();
  Program.ChangesRounding =
      llvm::any_of(functionsOf(Trait::ChangesRoundingMode), IsNamed);
  if (Program.ChangesRounding)
    Macros.push_back("__MODEL_ROUNDS");
  ModelLibrary W(Models.Directory, Without, Models.HasLibrary,
                 [&](StringRef Path) {
                   return loadModel(CI, Models.Directory, Macros, Path);
                 });
  std::string Reason;
  if (!W.open(Reason))
    return fail(Reason);
  // Like a model, a contract is unavailable if the target's C library lacks its
  // headers.
  if (IsForShapes)
    for (StringRef File : ContractFiles)
      (void)W.addModels(Models.Directory + "/contracts/" + File.str());
  for (const std::string &File : Models.Models)
    if (!W.addModels(File))
      return fail("the models in '" + File + "' do not compile");
  compat::runOnThread(StackBytes,
                      [&] { makeEffectsExplicit(*this, W, Program, Always); });
  Options Then = Opts;
  // The program now makes its allocations fail itself.
  Then.AllocationsFail &= !Models.AllMayFail;
  const bool HasEntry = Models.hasHarness();
  if (HasEntry) {
    Program.RenamedMain = RenamedMain;
    Always.After =
        generateHarness(*this, Then, Program.Rewritten, Always.Before);
    if (Always.After.empty())
      return false;
  }
  llvm::SmallVector<StringRef, 4> Needed;
  if (const FunctionDecl *Main = findEntry(*Context, "main", Reason);
      Main && !HasEntry && !Models.HasLibrary && !IsForShapes &&
      readsArguments(*Main)) {
    Program.RenamedMain = RenamedMain;
    Always.After += emitMainWithArguments(*Main, "main", RenamedMain);
    Needed.push_back("__model_arguments");
    if (readsEnvironment(*Main))
      Needed.push_back("__model_variables");
  }
  if (HasSignals)
    Needed.push_back(DeliverSignals);
  const std::vector<std::string> Own =
      findOverriddenLibraryFunctions(*Context, W);
  if (!HasEntry && Needed.empty() && Own.empty() &&
      Program.AddedInitializers.empty() && Program.Redirects.empty() &&
      Program.Passed.empty() && Program.Rewritten.empty() &&
      !Program.EntryFunction && Always.Before.empty() && Always.After.empty() &&
      !mayNeedModels(*Context->getTranslationUnitDecl(), W))
    return true;
  return linkAndWeave(*this, std::move(Then), W, std::move(Program),
                      std::move(Always), Needed, Own);
}

} // namespace transver
