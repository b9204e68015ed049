//===- Reduce.cpp - Reducers for conditional model checking ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "reduce/Reduce.h"
#include "automaton/print/Print.h"
#include "output/Input.h"
#include "product/EdgeText.h"
#include "reduce/produce/Produce.h"
#include "reduce/produce/Split.h"
#include "weave/runtime/NativeRuntime.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Format.h"
#include "llvm/Support/SHA256.h"

using namespace clang;

namespace transver {
namespace {

void report(const ASTContext &Context, DiagnosticsEngine::Level Level,
            const Twine &Text, SourceLocation Loc = {}) {
  diagnose(Context.getDiagnostics(), Level, Loc, "%0") << Text.str();
}

/// Reports \p Text at \p Range in the source of the condition \p C.
void reportIn(const Condition &C, TextRange Range, ASTContext &Context,
              AutomatonDiagnostic::Level Level, const std::string &Text) {
  showMessages(C.Source, AutomatonDiagnostic{Level, Range, Text, ""},
               Context.getDiagnostics(), Context.getSourceManager());
}

llvm::Expected<std::unique_ptr<llvm::MemoryBuffer>>
textOfCondition(const Covered &Runs, ASTContext &Context,
                const TokenBuffer &Tokens) {
  if (!Runs.File.empty())
    return readInput(Runs.File);
  return llvm::MemoryBuffer::getMemBufferCopy(
      Runs.BaseOutline
          ? produceCondition(*Runs.BaseOutline, Context, Tokens)
          : conditionOfPart(Runs.Part, Runs.Parts, Context, Tokens),
      "<condition>");
}

/// Checks that the condition automaton \p C was generated for this program, if
/// \p C records a program hash. Reports an error and returns false on a
/// mismatch.
bool checkProgramHash(const Condition &C, ASTContext &Context) {
  if (C.Program.empty())
    return true;
  const std::string Own = hashOfInput(Context.getSourceManager());
  if (Own != C.Program)
    reportIn(C, C.Parsed.Automata.front().ProgramRange, Context,
             AutomatonDiagnostic::Level::Error,
             "the condition was generated for a different program; the hash of "
             "this one is '" +
                 Own + "'");
  return Own == C.Program;
}

/// Warns about program operations for which a condition automaton from
/// CPAchecker has no transition. Such operations suggest that the automaton was
/// generated for another program.
void reportUnlisted(const ConditionRun &Run, ASTContext &Context) {
  constexpr unsigned MaxWarnings = 5;
  unsigned Count = 0;
  if (!Run.condition().IsCPAchecker)
    return;
  for (const auto &[State, Edge] : Run.Unlisted) {
    if (++Count > MaxWarnings)
      break;
    const Stmt *Node = Edge->E->Op.Node;
    SourceLocation Loc = Edge->E->Op.Var ? Edge->E->Op.Var->getLocation()
                         : Node          ? Node->getBeginLoc()
                                         : Edge->C->Function->getLocation();
    report(Context, DiagnosticsEngine::Warning,
           "state '" + Run.condition().States[State].Name +
               "' of the condition has no transition for this step; no paths "
               "are removed after it",
           Loc);
  }
  if (Run.Unlisted.size() > MaxWarnings)
    report(Context, DiagnosticsEngine::Note,
           Twine(Run.Unlisted.size() - MaxWarnings) +
               " more states have no transition for a step");
}

/// Calls \p Visit for each transition of the condition automaton \p C that can
/// help to remove paths: its source state is not accepting and not bypassed,
/// and can reach an accepting state.
void forEachRelevantTransition(
    const Condition &C,
    llvm::function_ref<void(const ConditionTransition &)> Visit) {
  for (unsigned I = 0; I < C.States.size(); ++I)
    if (C.canAccept(I) && !C.States[I].IsAccepting && !C.States[I].IsStraight)
      for (const ConditionTransition &T : C.States[I].Transitions)
        Visit(T);
}

/// If some program operations matched no transition of a condition automaton
/// from CPAchecker, warns how many of the automaton's transitions into an
/// accepting state were taken nevertheless.
void reportUsedCuts(const ConditionRun &Run, ASTContext &Context) {
  const Condition &C = Run.condition();
  unsigned Cuts = 0, Used = 0;
  forEachRelevantTransition(C, [&](const ConditionTransition &T) {
    if (T.To != ResidualState && C.States[T.To].IsAccepting) {
      ++Cuts;
      Used += Run.Used.count(&T);
    }
  });
  if (C.IsContracted && !Run.Unlisted.empty() && Used < Cuts)
    report(Context, DiagnosticsEngine::Warning,
           Twine(Used) + " of " + Twine(Cuts) +
               " transitions into accepting states of the condition match the "
               "program; some verified paths may be kept");
}

/// Warns if the condition automaton removes no path because none of its
/// transitions matches the program.
void reportUnused(const ConditionRun &Run, ASTContext &Context) {
  const Condition &C = Run.condition();
  if (C.Initial == ResidualState || C.States[C.Initial].IsAccepting ||
      !Run.Used.empty())
    return;
  if (!C.canAccept(C.Initial))
    return report(Context, DiagnosticsEngine::Remark,
                  "the condition covers no execution; no paths are removed");
  reportIn(
      C, C.States[C.Initial].Range, Context,
      AutomatonDiagnostic::Level::Warning,
      "no transition of the condition matches a step of the program; no paths "
      "are removed");
}

/// Prints the table for --stats.
void printStats(Reduction &R, const ConditionRun &Run) {
  raw_ostream &OS = llvm::errs();
  const Condition &C = Run.condition();
  Residual::Size Before = programSize(R.Unit), After = R.Product.size();
  if (R.Opts.Reducer == ReducerKind::Identity || R.Product.initial() == 0) {
    After = Before; // The output is the original program.
  } else if (R.KeepsState) {
    // Each piece of inserted code adds one location and one edge.
    After.Locations = distinctLocations(R.Unit, R.Product) + R.Sites;
    After.Edges = Before.Edges + R.Sites;
  }
  unsigned All = 0, Relevant = 0;
  for (const ConditionState &S : C.States)
    All += S.IsAccepting ? 0 : S.Transitions.size();
  forEachRelevantTransition(C,
                            [&](const ConditionTransition &) { ++Relevant; });
  auto Row = [&](StringRef Name, unsigned Value,
                 std::optional<unsigned> Of = {}) {
    OS << llvm::left_justify(Name, 48) << Value;
    if (Of)
      OS << llvm::format(" (%.0f %%)", *Of ? 100.0 * Value / *Of : 0.0);
    OS << '\n';
  };
  Row("states of the condition", C.States.size());
  Row("states of the determinized condition", Run.size() - 1);
  Row("locations of the program", Before.Locations);
  Row("edges of the program", Before.Edges);
  Row("locations of the residual program", After.Locations, Before.Locations);
  Row("edges of the residual program", After.Edges, Before.Edges);
  Row("edges of the condition", All);
  Row("edges of the condition that can lead to a cut", Relevant);
  Row("edges of the condition that matched a step", Run.Used.size());
  Row("edges at which paths are cut", After.Cuts);
  unsigned Line = 1, At = 0;
  forEachRelevantTransition(C, [&](const ConditionTransition &T) {
    if (Run.Used.count(&T))
      return;
    const llvm::MemoryBuffer &Buffer = *C.Source.Buffers[T.Range.Buffer];
    StringRef Text = Buffer.getBuffer();
    if (T.Range.Begin < At)
      Line = 1, At = 0;
    Line += Text.slice(At, T.Range.Begin).count('\n');
    At = T.Range.Begin;
    OS << Buffer.getBufferIdentifier() << ':' << Line
       << ": unmatched: " << Text.slice(T.Range.Begin, T.Range.End) << '\n';
  });
}

/// Returns a call at which unfolding would lose precision. At such a call,
/// external code may call back, so the product in \p R forgets the automaton
/// state, whereas the product \p Dynamic, which keeps the state in a variable,
/// can still remove paths in a callback or afterward. Returns null if there is no
/// such call.
const Edge *findStateLosingCall(const Reduction &R, Residual &Dynamic) {
  for (const auto &[I, Id] : R.Product.callsThatResetState()) {
    const Edge &Call = R.Unit.get(I).Edges[Id];
    for (const auto &[Entry, In] : Dynamic.instances(I))
      if (const auto Before = In.At.find(Call.From); Before != In.At.end())
        for (Residual::State S : Before->second)
          if (S != 0 && Dynamic.isLive(I, Call.From, S) &&
              Dynamic.after(S, I, Id) != Residual::Cut)
            return &Call;
  }
  return nullptr;
}

/// Emits the residual program with the selected reducer. Falls back to a state
/// variable if the product cannot be expressed in C.
bool write(Reduction &R, ConditionRun &Run) {
  if (R.Opts.Reducer == ReducerKind::Ghost) {
    R.KeepsState = R.Product.initial() != 0;
    return !R.KeepsState || writeGhost(R);
  }
  // The fallback to a state variable needs a separate product, in which no
  // states are merged.
  std::optional<Residual> Kept;
  const auto Keep = [&]() -> Residual & {
    return Kept ? *Kept
                : Kept.emplace(R.Unit, R.Steps, Run, ReducerKind::Ghost);
  };
  std::string Reason;
  SourceLocation ReasonLoc;
  if (!R.Product.callsThatResetState().empty())
    if (const Edge *Call = findStateLosingCall(R, Keep())) {
      Reason = "this call may enter functions whose address is taken";
      ReasonLoc = placeOf(Call->Op);
    }
  if (Reason.empty() &&
      (R.Product.initial() == 0 || writeProduct(R, Reason, ReasonLoc)))
    return true;
  report(R.Context, DiagnosticsEngine::Warning,
         Reason + "; the state of the condition is kept in a variable instead",
         ReasonLoc);
  Residual &Dynamic = Keep();
  Reduction Other{R.Context, R.Tokens, R.Opts,  R.Edits,   R.Unit,
                  R.Steps,   Dynamic,  R.Fresh, R.RangeOf, R.CutFunction};
  bool Good = Dynamic.initial() == 0 || writeGhost(Other);
  R.UsesCut |= Other.UsesCut;
  R.Sites += Other.Sites;
  R.KeepsState = true;
  return Good;
}

/// Prints the product of the program and the condition automaton as a graph
/// whose nodes are pairs of a program location and an automaton state.
std::string dumpProduct(Reduction &R, DumpKind Kind) {
  std::string Text;
  llvm::raw_string_ostream OS(Text);
  bool IsDot = Kind == DumpKind::Dot;
  EdgeText Printer(R.Context);
  auto Quoted = [](StringRef Plain) {
    std::string Out;
    for (char C : Plain)
      Out += C == '"' || C == '\\' ? std::string("\\") + C
             : C == '\n'           ? std::string(" ")
                                   : std::string(1, C);
    return Out;
  };
  auto NodeName = [&](unsigned I, Residual::State Entry, LocationId L,
                      Residual::State S) {
    return (R.Unit.Functions[I].Decl->getName() + (IsDot ? "_" : "/") +
            llvm::Twine(Entry) + (IsDot ? "_l" : ": l") + llvm::Twine(L) +
            (IsDot ? "_" : " in state ") + llvm::Twine(S))
        .str();
  };
  if (IsDot)
    OS << "digraph product {\n  node [shape=box, fontname=\"Helvetica\"];\n"
          "  edge [fontname=\"Courier\", fontsize=10];\n"
          "  cut [shape=octagon];\n";
  std::set<std::string> Seen;
  auto Node = [&](unsigned I, Residual::State Entry, LocationId L,
                  Residual::State S) {
    std::string Name = NodeName(I, Entry, L, S);
    if (IsDot && Seen.insert(Name).second) {
      PresumedLoc P = R.Context.getSourceManager().getPresumedLoc(
          R.Unit.get(I).Locations[L].Where);
      OS << "  \"" << Name << "\" [label=\""
         << R.Unit.Functions[I].Decl->getName() << " l" << L << " (line "
         << (P.isValid() ? P.getLine() : 0) << ")\\n"
         << Quoted(R.Product.describe(S)) << "\"];\n";
    }
    return Name;
  };
  R.Product.forEachEdge([&](unsigned I, Residual::State Entry, LocationId From,
                            Residual::State S, EdgeId Id, LocationId To,
                            Residual::State Next) {
    std::string Left = Node(I, Entry, From, S);
    std::string Right =
        Next == Residual::Cut ? std::string("cut") : Node(I, Entry, To, Next);
    std::string Label = Printer.of(R.Unit.get(I).Edges[Id]);
    if (IsDot)
      OS << "  \"" << Left << "\" -> \"" << Right << "\" [label=\""
         << Quoted(Label) << "\"];\n";
    else
      OS << Left << " --" << Label << "--> " << Right << '\n';
  });
  if (IsDot)
    OS << "}\n";
  return OS.str();
}

/// Ends every execution at the entry of main.
void cutAtMain(Reduction &R) {
  for (const UnitCFAs::Function &F : R.Unit.Functions) {
    if (!F.Decl->isMain())
      continue;
    const auto *Body = cast<CompoundStmt>(F.Decl->getBody());
    R.Edits.insertLineAfter(R.Tokens.indexOf(Body->getLBracLoc()),
                            c::statement(c::call(R.CutFunction)));
    R.UsesCut = true;
    ++R.Sites;
  }
}

} // namespace

std::string hashOfInput(const SourceManager &SM) {
  StringRef Text = SM.getBufferData(SM.getMainFileID());
  return "sha256:" +
         llvm::toHex(llvm::SHA256::hash(llvm::arrayRefFromStringRef(Text)),
                     /*LowerCase=*/true);
}

ReduceResult reduce(ASTContext &Context, const TokenBuffer &Tokens,
                    const Options &Opts, EditSet &Edits) {
  ReduceResult Result;
  auto Buffer = textOfCondition(Opts.Condition, Context, Tokens);
  if (!Buffer) {
    report(Context, DiagnosticsEngine::Error,
           "cannot read condition '" + Opts.Condition.File +
               "': " + toString(Buffer.takeError()));
    Result.Good = false;
    return Result;
  }
  std::unique_ptr<Condition> C =
      readCondition(std::move(*Buffer), staticDeclarations(Context, Tokens));
  showMessages(C->Source, C->Parsed.Diagnostics, Context.getDiagnostics(),
               Context.getSourceManager());
  Result.Good = !C->Parsed.hasErrors() && checkProgramHash(*C, Context);
  if (!Result.Good)
    return Result;

  UnitCFAs Unit(Context);
  Unit.Wanted.Places = true;
  Ranges RangeOf(Tokens);
  ProgramSteps Steps(Unit, Tokens, RangeOf, C.get());
  ConditionRun Run(*C, Steps);
  Residual Product(Unit, Steps, Run, Opts.Reducer, Opts.FoldBound);
  Names Fresh(Tokens);
  Reduction R{Context, Tokens,  Opts,  Edits,   Unit,
              Steps,   Product, Fresh, RangeOf, Fresh.fresh("cut")};
  if (Opts.isReducerDump()) {
    llvm::raw_string_ostream OS(Result.Dump);
    if (Opts.DumpCondition == DumpKind::Dot)
      printAutomatonAsDot(OS, C->Parsed.Automata.front());
    else if (Opts.DumpCondition == DumpKind::Text)
      printAutomaton(OS, C->Parsed.Automata.front());
    if (Opts.DumpProduct != DumpKind::None)
      OS << dumpProduct(R, Opts.DumpProduct);
    return Result;
  }
  if (Run.TooMany)
    report(Context, DiagnosticsEngine::Warning,
           "the determinized condition has too many states; some covered paths "
           "are kept");
  if (C->ProvesNothing)
    report(Context, DiagnosticsEngine::Remark,
           "the paths that this condition covers were not verified; a proof of "
           "the residual program does not apply to the original");
  reportUnused(Run, Context);
  reportUnlisted(Run, Context);
  reportUsedCuts(Run, Context);
  if (Opts.Reducer != ReducerKind::Identity) {
    if (Product.initial() == Residual::Cut)
      cutAtMain(R);
    else
      Result.Good = write(R, Run);
  }
  if (R.UsesCut) {
    // Ending an already verified path is not a real program exit, so it must
    // not trigger the checks that run at exit.
    std::string Body;
    if (Opts.Cut == CutKind::Assume) {
      Result.Prologue.push_back(prototype("__VERIFIER_assume", Context.VoidTy,
                                          Context.IntTy, Fresh, Context));
      Body = "__VERIFIER_assume(0); ";
    }
    bool Exits = Opts.Cut == CutKind::Exit;
    Result.Prologue.push_back(
        prototype(Exits ? "exit" : "abort", Context.VoidTy,
                  Exits ? Context.IntTy : Context.VoidTy, Fresh, Context));
    Result.Prologue.push_back(c::statements("static void $0(void) { $1$2; }",
                                            R.CutFunction, Body,
                                            Exits ? "exit(0)" : "abort()")
                                  .str());
  }
  if (Opts.Prof == Profile::Native)
    addNativeRuntime({isUndefined("reach_error", Context), /*Choose=*/false,
                      R.UsesCut && Opts.Cut == CutKind::Assume},
                     Context, Fresh, Result.Prologue, Result.Epilogue);
  if (Opts.Stats)
    printStats(R, Run);
  return Result;
}

} // namespace transver
