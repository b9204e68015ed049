//===- Transform.cpp - The transformation pipeline ------------------------===//

#include "Transform.h"
#include "Compat.h"
#include "DumpAnalysis.h"
#include "analysis/effects/AddressDependence.h"
#include "analysis/shape/ShapeAnalysis.h"
#include "api/Harness.h"
#include "automaton/Assume.h"
#include "automaton/Embedded.h"
#include "automaton/print/Print.h"
#include "cfa/CFA.h"
#include "harness/DescribeInterface.h"
#include "harness/FunctionIndex.h"
#include "induction/LoopAbstraction.h"
#include "lower/Lower.h"
#include "lower/Pass.h"
#include "output/Input.h"
#include "output/ProgramFacts.h"
#include "product/ObservedEdges.h"
#include "reduce/Invariants.h"
#include "reduce/Reduce.h"
#include "reduce/produce/PlainVariables.h"
#include "reduce/produce/Produce.h"
#include "source/Printer.h"
#include "source/Prologue.h"
#include "support/LargePages.h"
#include "support/Library.h"
#include "clang/AST/Decl.h"
#include "llvm/ADT/ScopeExit.h"
#include "llvm/Support/BuryPointer.h"
#include "llvm/Support/FileSystem.h"

using namespace clang;

namespace transver {

std::vector<WovenAutomaton> LoadedAutomata::all() const {
  std::vector<WovenAutomaton> All;
  for (const auto &E : Entries)
    for (const Automaton &A : E->Parsed.Automata)
      All.push_back({&A, E->Property.empty() ? A.Name : E->Property,
                     E->Property.empty()});
  return All;
}

std::vector<std::string> LoadedAutomata::files() const {
  std::vector<std::string> Files;
  for (const auto &E : Entries)
    for (const auto &Buffer : E->Text.Buffers)
      if (llvm::sys::fs::exists(Buffer->getBufferIdentifier()))
        Files.push_back(Buffer->getBufferIdentifier().str());
  return Files;
}

/// Reports an automaton's diagnostics through Clang's engine, so that they are
/// formatted and counted like Clang's own.
void showMessages(const SourceText &Text,
                  llvm::ArrayRef<AutomatonDiagnostic> Messages,
                  DiagnosticsEngine &Diags, SourceManager &SM) {
  std::vector<SourceLocation> Starts;
  for (const auto &Buffer : Text.Buffers)
    Starts.push_back(SM.getLocForStartOfFile(
        SM.createFileID(llvm::MemoryBuffer::getMemBufferCopy(
            Buffer->getBuffer(), Buffer->getBufferIdentifier()))));
  for (const AutomatonDiagnostic &D : Messages) {
    DiagnosticsEngine::Level Level =
        D.L == AutomatonDiagnostic::Level::Error ? DiagnosticsEngine::Error
        : D.L == AutomatonDiagnostic::Level::Warning
            ? DiagnosticsEngine::Warning
            : DiagnosticsEngine::Note;
    unsigned Id = Diags.getCustomDiagID(Level, "%0");
    if (D.Range.Buffer >= Starts.size()) {
      Diags.Report(Id) << D.Message;
      continue;
    }
    SourceLocation Begin =
        Starts[D.Range.Buffer].getLocWithOffset(D.Range.Begin);
    SourceLocation End = Starts[D.Range.Buffer].getLocWithOffset(
        std::max(D.Range.Begin, D.Range.End));
    DiagnosticBuilder Builder = Diags.Report(Begin, Id);
    Builder << D.Message
            << CharSourceRange::getCharRange(SourceRange(Begin, End));
    if (!D.FixIt.empty())
      Builder << FixItHint::CreateReplacement(
          CharSourceRange::getCharRange(SourceRange(Begin, End)), D.FixIt);
  }
}

namespace {

void dumpCfas(raw_ostream &OS, ASTContext &Context, DumpKind Kind) {
  std::vector<std::unique_ptr<CFA>> Automata;
  std::vector<const CFA *> Pointers;
  for (const Decl *D : Context.getTranslationUnitDecl()->decls()) {
    const auto *F = dyn_cast<FunctionDecl>(D);
    if (!F || !F->doesThisDeclarationHaveABody() ||
        Context.getSourceManager().isInSystemHeader(F->getLocation()))
      continue;
    Automata.push_back(CFA::build(*F, Context));
    Pointers.push_back(Automata.back().get());
  }
  if (Kind == DumpKind::Dot)
    dumpCFAsAsDot(OS, Pointers, Context);
  else if (Kind == DumpKind::Json)
    dumpCFAsAsJSON(OS, Pointers, Context);
  else
    for (const CFA *C : Pointers)
      dumpCFA(OS, *C, Context);
}

/// Unlike FunctionDecl::isMain(), this also holds in freestanding code.
bool definesMain(ASTContext &Context) {
  return llvm::any_of(
      Context.getTranslationUnitDecl()->lookup(&Context.Idents.get("main")),
      [](const NamedDecl *D) { return D->hasBody(); });
}

void dumpUnit(raw_ostream &OS, ASTContext &Context, const TokenBuffer &Tokens,
              const Options &Opts) {
  if (Opts.DumpCfa == DumpKind::Functions)
    OS << listFunctions(Context, Tokens, Opts.IgnoreRules, Opts.Preconditions);
  else if (Opts.DumpCfa == DumpKind::Variables)
    OS << listPlainVariables(Context);
  else if (Opts.DumpCfa == DumpKind::Facts)
    OS << toJSON(collectProgramFacts(Context)) << '\n';
  else if (Opts.DumpCfa == DumpKind::Main)
    OS << (definesMain(Context) ? "yes\n" : "no\n");
  else if (Opts.DumpCfa != DumpKind::None)
    dumpCfas(OS, Context, Opts.DumpCfa);
}

void dumpAutomata(raw_ostream &OS, const LoadedAutomata &Automata,
                  DumpKind Kind) {
  for (const auto &E : Automata.Entries)
    for (const Automaton &A : E->Parsed.Automata)
      if (Kind == DumpKind::Dot)
        printAutomatonAsDot(OS, A);
      else
        printAutomaton(OS, A);
}

} // namespace

/// Reads the results of a partial verification from the file Opts.Findings
/// (shared/Findings.h), and prints a condition automaton that accepts the
/// executions already verified.
static bool writeCondition(const Options &Opts, ASTContext &Context,
                           const TokenBuffer &Tokens, raw_ostream &OS) {
  const std::string &Path = Opts.Findings;
  DiagnosticsEngine &Diags = Context.getDiagnostics();
  auto Buffer = readInput(Path);
  if (!Buffer) {
    error(Diags, "cannot read findings '" + Path +
                     "': " + toString(Buffer.takeError()));
    return false;
  }
  auto Found = parseFindings((*Buffer)->getBuffer());
  if (!Found) {
    error(Diags, "'" + Path + "': " + toString(Found.takeError()));
    return false;
  }
  OS << produceCondition(*Found, Context, Tokens, Opts.UsesValueAnalysis);
  return true;
}

/// A keyword in the source of an automaton, such as `RANK`, that is replaced by
/// the value of a plugin option.
struct Placeholder {
  StringRef Keyword, Option;
  std::string Value; ///< empty if a required option is missing
};

static std::vector<Placeholder> getPlaceholders(const Options &Opts) {
  // The default error functions apply only if the user names neither a function
  // nor a label.
  bool Nothing = Opts.Function.empty() && Opts.Label.empty();
  auto Or = [](const std::string &Name, const char *Default) {
    return Name.empty() ? std::string(Default) : Name;
  };
  return {{"RANK", "rank=EXPRESSION",
           Opts.Rank.empty() ? std::string() : "(" + Opts.Rank + ")"},
          {"FUNCTION_NAME", "function=NAME",
           Or(Opts.Function, Nothing ? "reach_error" : "__transver_none")},
          {"OLD_NAME", "", Nothing ? "__VERIFIER_error" : "__transver_none"},
          {"LABEL_NAME", "label=NAME", Or(Opts.Label, "__transver_none")}};
}

/// Substitutes option values for the placeholders in an automaton's source.
static bool substitutePlaceholders(const Options &Opts, StringRef Name,
                                   LoadedAutomata::Entry &E,
                                   DiagnosticsEngine &Diags) {
  StringRef Text = E.Text.Buffers[0]->getBuffer();
  auto IsPart = [](char C) {
    return isalnum(static_cast<unsigned char>(C)) || C == '_';
  };
  const std::vector<Placeholder> Placeholders = getPlaceholders(Opts);
  std::string New;
  bool Found = false;
  for (size_t I = 0; I < Text.size();) {
    // Placeholders in comments are left alone.
    size_t End = I;
    while (End < Text.size() && IsPart(Text[End]))
      ++End;
    if (compat::startsWith(Text.substr(I), "//"))
      End = std::min(Text.find('\n', I), Text.size());
    End = std::max(End, I + 1);
    StringRef Part = Text.slice(I, End);
    auto Given = llvm::find_if(
        Placeholders, [&](const Placeholder &W) { return W.Keyword == Part; });
    I = End;
    if (Given == Placeholders.end()) {
      New += Part;
      continue;
    }
    if (Given->Value.empty()) {
      error(Diags, "'" + Name + "' needs the option '" + Given->Option + "'");
      return false;
    }
    New += Given->Value;
    Found = true;
  }
  if (Found)
    E.Text.Buffers[0] = llvm::MemoryBuffer::getMemBufferCopy(
        New, E.Text.Buffers[0]->getBufferIdentifier());
  return true;
}

static const Trigger *findBlankEdge(const Trigger &T) {
  for (const std::unique_ptr<Trigger> &Part : T.Operands)
    if (const Trigger *Found = findBlankEdge(*Part))
      return Found;
  return T.K == Trigger::Kind::Text && T.Text.empty() ? &T : nullptr;
}

/// Reports an error if an automaton matches the blank (no-op) edges of
/// CPAchecker's CFA, as the automata exported by CPAchecker do. A woven
/// automaton would wait for such an edge forever and make every program appear
/// safe.
static void rejectBlankEdges(ParsedAutomata &Parsed) {
  for (const Automaton &A : Parsed.Automata)
    for (const State &S : A.States)
      for (const Transition &T : S.Transitions)
        if (const Trigger *Blank = findBlankEdge(*T.When))
          return Parsed.Diagnostics.push_back(
              {AutomatonDiagnostic::Level::Error, Blank->Range,
               "blank edges of CPAchecker's control-flow automaton cannot be "
               "matched in a program, because they execute no operation",
               ""});
}

/// Loads the descriptions of library functions from the file given by the
/// option `library=FILE`, if any.
static bool loadLibrary(const Options &Opts, DiagnosticsEngine &Diags,
                        SourceManager &SM) {
  if (Opts.Library.empty())
    return true;
  auto Buffer = llvm::MemoryBuffer::getFile(Opts.Library, /*IsText=*/true);
  if (!Buffer) {
    error(Diags, "cannot read library '" + Opts.Library +
                     "': " + Buffer.getError().message());
    return false;
  }
  LibraryError Error = addLibrary((*Buffer)->getBuffer());
  if (Error.Message.empty())
    return true;
  SourceLocation Start =
      SM.getLocForStartOfFile(SM.createFileID(std::move(*Buffer)));
  SourceLocation Begin = Start.getLocWithOffset(Error.Begin);
  Diags.Report(Begin, Diags.getCustomDiagID(DiagnosticsEngine::Error, "%0"))
      << Error.Message
      << CharSourceRange::getCharRange(
             SourceRange(Begin, Start.getLocWithOffset(Error.End)));
  return false;
}

bool loadAutomata(const Options &Opts, DiagnosticsEngine &Diags,
                  SourceManager &SM, LoadedAutomata &Into) {
  bool Good = loadLibrary(Opts, Diags, SM);
  std::vector<std::string> Directories = propertyDirectories();
  for (const Options::Source &Source : Opts.Automata) {
    auto E = std::make_unique<LoadedAutomata::Entry>();
    if (Source.IsFile) {
      auto Buffer = llvm::MemoryBuffer::getFile(Source.Name, /*IsText=*/true);
      if (!Buffer) {
        error(Diags, "cannot read automaton '" + Source.Name +
                         "': " + Buffer.getError().message());
        Good = false;
        continue;
      }
      E->Text.Buffers.push_back(std::move(*Buffer));
    } else {
      std::unique_ptr<llvm::MemoryBuffer> Buffer =
          loadProperty(Source.Name, Directories);
      if (!Buffer) {
        error(Diags, "cannot read property '" + Source.Name + "'");
        Good = false;
        continue;
      }
      E->Text.Buffers.push_back(std::move(Buffer));
      E->Property = Source.Name;
    }
    if (!substitutePlaceholders(Opts, Source.Name, *E, Diags)) {
      Good = false;
      continue;
    }
    E->Parsed = parseAutomata(E->Text);
    // A built-in property means the same in every program, apart from RANK.
    E->IsUnbound = !Opts.Rank.empty() || Source.IsFile ||
                   !isBuiltInProperty(Source.Name, Directories);
    if (!Opts.isDump())
      rejectBlankEdges(E->Parsed);
    showMessages(E->Text, E->Parsed.Diagnostics, Diags, SM);
    Good &= !E->Parsed.hasErrors();
    if (!Source.IsFile && llvm::is_contained(Opts.Assumed, Source.Name))
      for (Automaton &A : E->Parsed.Automata)
        assume(A);
    for (const Automaton &A : E->Parsed.Automata)
      if (A.K == Automaton::Kind::Condition && !Opts.isDump()) {
        error(Diags, "'" + A.Name +
                         "' is a condition automaton and cannot be woven; pass "
                         "it as 'condition=FILE'");
        Good = false;
      }
    Into.Entries.push_back(std::move(E));
  }
  return Good;
}

/// Abstracts the loops of the program and stores the output in \p Result.
/// Depending on the kind of abstraction, the output is either C or a sketch,
/// that is, a program with placeholders for invariants.
static bool abstractLoops(ASTContext &Context, const TokenBuffer &Tokens,
                          const Options &Opts, StringRef InputName,
                          PrintOptions Print, Transformed &Result) {
  EditSet Edits;
  if (Opts.LoopAbstraction == LoopAbstractionKind::Plain) {
    Names Fresh(Tokens);
    enforceEvalOrder(Context, Tokens, Fresh, Edits);
    if (findAddressDependence(Context))
      Print.Epilogue.push_back(refusalOf("the value of an address"));
  }
  if (std::string Refusal = applyCBMCWorkarounds(Context, Tokens, Edits);
      !Refusal.empty())
    Print.Epilogue.push_back(std::move(Refusal));
  if (Opts.LoopAbstraction == LoopAbstractionKind::Plain) {
    printUnit(Result.Text, Tokens, Edits, Print);
    return true;
  }
  LoopAbstractionResult Written = abstractLoops(Context, Tokens, Opts, Edits);
  if (!Written.Good)
    return false;
  Sketch &K = Written.Holes;
  llvm::append_range(Print.Prologue, Written.Prologue);
  if (K.Refused.empty())
    printUnit(K.Text, Tokens, Edits, Print);
  const Filling With = getDefaultFilling(K);
  Result.Text = Opts.LoopAbstraction == LoopAbstractionKind::Induction
                    ? fill(K, With)
                    : K.write();
  Result.Report = reportClaims(K, With, InputName);
  return true;
}

/// Implements the option `harness=`. Returns false after reporting an error.
static bool generateHarness(ASTContext &Context, const TokenBuffer &Tokens,
                            const Options &Opts, std::string &Text) {
  api::Interface Unit = describeInterface(Context, Tokens, Opts.Preconditions);
  Unit.Conventions = Opts.Conventions;
  if (Opts.Harness == HarnessKind::Interface) {
    llvm::raw_string_ostream(Text) << toJSON(Unit) << '\n';
    return true;
  }
  llvm::Expected<api::Harness> Plan =
      api::planHarness(api::link({std::move(Unit)}));
  if (!Plan || Plan->Steps.empty()) {
    error(Context.getDiagnostics(),
          Plan ? api::explainEmptyHarness(*Plan) : toString(Plan.takeError()));
    return false;
  }
  Text = api::printHarness(*Plan);
  return true;
}

bool transform(ASTContext &Context, const TokenBuffer &Tokens,
               const LoadedAutomata &Automata, const Options &Opts,
               llvm::StringRef InputName, Transformed &Result) {
  if (!Tokens.Unsupported.empty()) {
    DiagnosticsEngine &Diags = Context.getDiagnostics();
    Diags.Report(Tokens.UnsupportedAt,
                 Diags.getCustomDiagID(DiagnosticsEngine::Error,
                                       "transver: %0 is not supported"))
        << Tokens.Unsupported;
    return false;
  }
  Result.Text.clear();
  if (Opts.Shapes != ShapesKind::None) {
    Result.Text = shape::analyzeShapes(Context, {Opts.Shapes == ShapesKind::All,
                                                 Opts.AllocationsFail,
                                                 Opts.ExportsInvariants})
                      .asJSON();
    return true;
  }
  if (Opts.Harness != HarnessKind::None)
    return generateHarness(Context, Tokens, Opts, Result.Text);
  if (Opts.isDump()) {
    llvm::raw_string_ostream OS(Result.Text);
    if (Opts.DumpAutomaton != DumpKind::None)
      dumpAutomata(OS, Automata, Opts.DumpAutomaton);
    dumpUnit(OS, Context, Tokens, Opts);
    if (!Opts.DumpAnalysis.empty())
      if (llvm::Error E = dumpAnalysis(OS, Opts.DumpAnalysis, Context)) {
        error(Context.getDiagnostics(), toString(std::move(E)));
        return false;
      }
    bool Good = true;
    if (!Opts.Findings.empty())
      Good = writeCondition(Opts, Context, Tokens, OS);
    if (Opts.isReducerDump()) {
      EditSet Unused;
      ReduceResult Reduced = reduce(Context, Tokens, Opts, Unused);
      OS << Reduced.Dump;
      Good = Reduced.Good;
    }
    OS.flush();
    return Good;
  }

  // The process exits soon, so do not spend time freeing the edits, unless the readable form needs their memory.
  auto Owned = std::make_unique<EditSet>();
  EditSet &Edits = *Owned;
  auto Bury = llvm::make_scope_exit([&] {
    if (!Opts.IsReadable)
      llvm::BuryPointer(std::move(Owned));
  });
  PrintOptions Print;
  bool AddsLines = false;
  const auto Avoid = [&](unsigned More) {
    Result.Avoids |= dropAbsentConstructs(More, Context);
    // Emit line markers whenever a lowering pass follows, because that pass
    // takes its source locations from them.
    Print.LineMarkers =
        Opts.LineMarkers || needsLowering(Opts.Prof, Result.Avoids);
  };
  Avoid(Opts.Avoids);
  Print.Prologue = undefinitions(Tokens);
  Print.Prologue.insert(Print.Prologue.end(), Opts.Undefinitions.begin(),
                        Opts.Undefinitions.end());
  if (Opts.Prof != Profile::Native)
    for (std::string &Line : implicitDeclarations(Context))
      Print.Prologue.push_back(std::move(Line));
  if (Opts.LoopAbstraction != LoopAbstractionKind::None)
    return abstractLoops(Context, Tokens, Opts, InputName, std::move(Print),
                         Result);
  if (!Opts.Proved.empty() &&
      !assumeInvariants(Opts.Proved, Context, Tokens, Edits, Print.Prologue))
    return false;
  if (!Automata.Entries.empty()) {
    for (const WovenAutomaton &W : Automata.all())
      if (W.A->usesCPAcheckerSemantics() && !Opts.IsQuiet)
        warnOfUnseenCalls(*W.A, Context);
    WeaveResult Woven =
        weave(Context, Tokens, Automata.all(), Opts, InputName, Edits);
    if (!Woven.Good)
      return false;
    releaseFreePages();
    Print.Prologue.insert(Print.Prologue.end(), Woven.Prologue.begin(),
                          Woven.Prologue.end());
    Print.Epilogue = Woven.Epilogue;
    AddsLines = !Woven.Prologue.empty() || !Woven.Epilogue.empty();
    Result.Report = std::move(Woven.Report);
    // If a second stage follows, do not lower constructors yet, because that
    // stage needs main unchanged. Do not lower anything if the text can be
    // parsed only after the second stage has prepended its declarations.
    if (Automata.Then)
      Woven.Avoids &= Automata.Then->Woven.Waiting.Declarations.empty()
                          ? ~AvoidConstructors
                          : 0u;
    if (Opts.Prof != Profile::Native && Opts.Emit == EmitKind::Text &&
        !Opts.IsPart)
      Avoid(Woven.Avoids & ~Opts.Avoids);
  }
  if (!Opts.Condition.empty()) {
    ReduceResult Reduced = reduce(Context, Tokens, Opts, Edits);
    if (!Reduced.Good)
      return false;
    Print.Prologue.insert(Print.Prologue.end(), Reduced.Prologue.begin(),
                          Reduced.Prologue.end());
    Print.Epilogue = Reduced.Epilogue;
  }
  Result.Unchanged = Edits.empty() && !AddsLines &&
                     Opts.Slice == SliceKind::None && Opts.Condition.empty();
  Print.Offsets = Result.Offsets ? &*Result.Offsets : nullptr;
  printUnit(Result.Text, Tokens, Edits, Print);
  return true;
}

} // namespace transver
