//===- Standalone.cpp - The stages that complete the task -----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "automaton/DiagnosticSink.h"
#include "frontend/Job.h"
#include "frontend/LoadModels.h"
#include "output/Boilerplate.h"
#include "output/Object.h"
#include "passes/entry/InputUsage.h"
#include "passes/link/Companion.h"
#include "passes/link/ModelMacros.h"
#include "passes/link/TaskIdioms.h"
#include "shared/OwnFiles.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "weave/unit/OtherUnits.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"

using namespace clang;

namespace transver {

constexpr const char *CompanionHeading =
    "/* Written by TransVer: the library and the entry point, for CBMC alone. "
    "*/\n";

/// Returns true unless \p Path is a file that the user may have written.
static bool isFreeForCompanion(const std::string &Path) {
  return isOwnFile(Path) || !llvm::sys::fs::exists(Path);
}

using Functions = std::vector<const FunctionDecl *>;

static Functions findExternalFunctions(const ASTContext &Context) {
  Functions Found;
  for (const FunctionDecl *F : definedFunctions(Context))
    if (F->isExternallyVisible() &&
        (!F->isInlined() || F->isInlineDefinitionExternallyVisible()) &&
        !Context.getSourceManager().isInSystemHeader(F->getLocation()) &&
        !isProgramEnd(F->getName()) &&
        !compat::startsWith(F->getName(), "__VERIFIER_"))
      Found.push_back(F);
  return Found;
}

/// Returns those of \p Candidates that can pass memory to their caller only as their result.
static Functions findSelfContained(Functions Candidates,
                                   const InputUsage &Usage,
                                   const ASTContext &Context) {
  if (llvm::any_of(Usage.MutableGlobals,
                   [&](const VarDecl *V) {
                     return holdsPointer(V->getType(), Context);
                   }) ||
      Usage.MutableStaticLocal ||
      llvm::any_of(getLinkedDecls(Context), [](const ValueDecl *D) {
        return D->isReferenced() && isDefinedInOtherUnit(*D);
      }))
    return {};
  llvm::erase_if(Candidates, [&](const FunctionDecl *F) {
    return (!F->getReturnType()->isPointerType() &&
            holdsPointer(F->getReturnType(), Context)) ||
           llvm::any_of(F->parameters(), [&](const ParmVarDecl *P) {
             const QualType To = P->getType()->getPointeeType();
             return To.isNull()
                        ? holdsPointer(P->getType(), Context)
                        : To->isFunctionType() || To->isIncompleteType() ||
                              holdsPointer(To, Context);
           });
  });
  return Candidates;
}

/// Returns the source of a function that calls one of \p Called with arbitrary
/// arguments, and describes it in \p Start.
static std::string generateEntryPoint(Functions Called,
                                      const ASTContext &Context,
                                      StringRef Input, Options &Opts,
                                      EntryPoint &Start) {
  const size_t Wanted = Called.size();
  const InputUsage Usage(Called);
  const bool IsHarness = !Opts.Entry.empty() && Called[0]->param_empty();
  if (Opts.Question.ChecksExit && !Opts.Question.OverApproximates)
    Opts.LastCalls =
        IsHarness ? Called : findSelfContained(Called, Usage, Context);
  // An external name of the unit makes it unique in the program.
  const std::string Name =
      "__transver_entry_" + Called.front()->getNameAsString();
  std::string Text = emitEntryPoint(Name, Called, Usage, Opts.LastCalls);
  if (Called.empty())
    return "";
  Start.Function = Name;
  Start.Coverage = "The command calls " +
                   (Wanted == 1 ? "'" + Called[0]->getNameAsString() + "'"
                    : Called.size() == Wanted
                        ? "each external function of " +
                              llvm::sys::path::filename(Input).str()
                        : std::to_string(Called.size()) + " of " +
                              std::to_string(Wanted) + " external functions") +
                   " with any arguments" +
                   (StringRef(Text).contains(HarnessLimitMarker)
                        ? ", but with structures of limited size."
                        : ".") +
                   (Wanted > 1 ? " 'entry=NAME' selects one." : "");
  if (Opts.Question.ChecksExit && Opts.LastCalls.size() < Wanted)
    Start.Coverage += " The checks at exit are skipped after a function that "
                      "may pass memory to its caller.";
  return Text;
}

static std::vector<std::string> companionMacros(ASTContext &Context,
                                                const Options &Opts,
                                                const ModelOptions &Given) {
  std::vector<std::string> Macros = macrosForModels(
      Context, Opts.Others == OtherUnits::None || !hasOtherUnits(Context));
  llvm::append_range(Macros, Given.Macros);
  Macros.insert(Macros.end(), {"__MODEL_IS_COMPANION", "__MODEL_HAS_BOUNDS",
                               "__MODEL_SIGNALS=0"});
  return Macros;
}

bool Job::addCompanion() {
  // An earlier job on this input may have set them.
  Opts.Unmodeled.clear();
  Opts.Replaced.clear();
  Opts.LastCalls.clear();
  const bool NeedsModels = Opts.Models.empty();
  std::string Nearest, EntryText;
  const FunctionDecl *Main =
      findEntry(*Context, Opts.Entry.empty() ? "main" : Opts.Entry, Nearest);
  if (!Main && !Opts.Entry.empty())
    return fail("no function '" + Opts.Entry + "' is defined here" +
                didYouMean(Nearest));
  std::optional<LibraryUse> Use;
  std::vector<std::string> Macros;
  compat::runOnThread(StackBytes, [&] {
    if (Main && Main->isMain()) {
      if (NeedsModels && readsArguments(*Main))
        EntryText = emitMainWithArguments(
            *Main, Start.Function = "__transver_main", "main");
    } else if (const Functions Called =
                   Main ? Functions{Main} : findExternalFunctions(*Context);
               // A proof project has harnesses of its own.
               !Called.empty() && (Main || !Opts.HasContracts)) {
      EntryText = generateEntryPoint(Called, *Context, Input, Opts, Start);
    }
    Use.emplace(*Context);
    if (!NeedsModels)
      Use->Symbols.remove_if([](const ValueDecl *D) {
        return !compat::startsWith(D->getName(), "__VERIFIER_");
      });
    if (!Use->Symbols.empty() || Start.Function == "__transver_main")
      Macros = companionMacros(*Context, Opts, Models);
  });
  // Signals would have to be delivered within the program's own code.
  const auto Signals = functionsOf(Trait::HandlesSignals);
  SmallVector<StringRef, 16> Without(Signals.begin(), Signals.end());
  llvm::append_range(Without, functionsOf(Trait::IsBuiltIntoCBMC));
  const std::string Directory = installedModels();
  ModelLibrary Library(
      Directory, Without, /*OnlyHelpers=*/false,
      [&](StringRef Path) { return loadModel(CI, Directory, Macros, Path); });
  if (std::string Reason; !Library.open(Reason) && !Macros.empty())
    return fail(Reason);
  Precedence Order(CI.getPreprocessor());
  Companion =
      writeCompanion(*Context, *Use, Library, EntryText, Opts.Unmodeled, Order);
  if (!Companion.empty())
    Companion = undefineMacrosIn(Companion, CI.getPreprocessor()) + Companion;
  // A proof project links goto binaries, among which a strong definition wins.
  if (NeedsModels && Opts.Others != OtherUnits::None && !Opts.HasContracts &&
      !Tokens->HasContracts) {
    if (!Main || hasOtherUnits(*Context))
      for (const FunctionDecl *F : findExternalFunctions(*Context))
        if (hasModel(*F, Library)) {
          Opts.Replaced.push_back(F);
          Order.addDefinition(*F);
        }
    Heading = Order.heading();
    Companion = Order.around(Companion);
  }
  Opts.VerifierTests = Source.VerifierTests;
  return true;
}

/// Decides what the text needs while it is still preprocessed.
bool Job::planTask() {
  if (!Opts.definesError())
    return true;
  const bool KeepsOwnError =
      Automata->Entries.empty() && definesFunction(*Context, "reach_error");
  Boilerplate =
      writeBoilerplate(New.Text, *Context, !KeepsOwnError, Opts, Heading);
  if (Opts.mayUseMacros() && (Opts.HasContracts || Tokens->HasContracts))
    Boilerplate += hideGhostsFromContracts(New.Text, CI.getLangOpts());
  return true;
}

bool Job::completeTask() {
  constexpr StringRef ByteOrderMark = "\xEF\xBB\xBF";
  const bool HasMark = compat::startsWith(New.Text, ByteOrderMark);
  New.Text.erase(0, HasMark ? ByteOrderMark.size() : 0);
  const bool HasReturns =
      compat::endsWith(StringRef(New.Text).split('\n').first, "\r");
  const auto Lines = [&](StringRef Text) {
    return HasReturns ? llvm::join(llvm::split(Text, '\n'), "\r\n")
                      : Text.str();
  };
  if (Opts.mayUseMacros() && Opts.HasContracts)
    Boilerplate += exemptHelpersFromChecks(New.Text, CI.getLangOpts());
  insertBoilerplate(New.Text, Lines(Boilerplate));
  std::string Comment;
  compat::runOnThread(StackBytes, [&] {
    Comment = writeFirstComment(CI, Opts, unitName(Input), Start,
                                isWrittenForVerifiers(*Context));
  });
  New.Text.insert(0, (HasMark ? ByteOrderMark.str() : "") +
                         Lines(Comment + Heading));
  if (Companion.empty())
    return true;
  const std::string Name = (llvm::sys::path::stem(Opts.Output) + ".h").str();
  if (Opts.IsReadable && compat::endsWith(Opts.Output, ".c") &&
      StringRef(Name).find_first_of("\"\n\\") == StringRef::npos &&
      isFreeForCompanion(
          CompanionPath = Opts.Output.substr(0, Opts.Output.size() - 1) + "h"))
    Companion.insert(0, CompanionHeading);
  else
    CompanionPath.clear();
  New.Text += Lines(
      (compat::endsWith(New.Text, "\n") ? "" : "\n") +
      std::string("#ifdef __CPROVER__\n") +
      (CompanionPath.empty() ? Companion : "#include \"" + Name + "\"\n") +
      "#endif\n");
  return true;
}

} // namespace transver
