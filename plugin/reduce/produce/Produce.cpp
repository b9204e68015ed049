//===- Produce.cpp - Generating conditions from results -------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "reduce/produce/Produce.h"
#include "analysis/value/IntervalAnalysis.h"
#include "automaton/Lexer.h"
#include "product/CallTargets.h"
#include "reduce/Reduce.h"
#include "reduce/condition/Steps.h"
#include "reduce/produce/Bounds.h"
#include "reduce/produce/Reachability.h"
#include "support/ModelCode.h"
#include "support/ast/Children.h"
#include "weave/unit/SiteText.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringSet.h"
#include <map>
#include <optional>

using namespace clang;

namespace transver {
namespace {

/// How the generated automaton treats a program step, in order of priority: as
/// a check that the verifier could not prove, as the start of a loop iteration,
/// as the start of a verified path, or not at all.
enum class StepClass { Unproved, Iteration, Covered, Plain };

/// A program step for which the generated automaton has a transition.
struct NamedStep {
  const EdgeSteps *In = nullptr;
  StepClass Is = StepClass::Plain;
  std::string Trigger;
  /// The text of the check, if the verifier could not prove this step.
  std::string CheckText;
};

bool isCallOf(const Operation &Op, StringRef Name) {
  const FunctionDecl *Callee = directCalleeOf(Op.Node);
  return Callee && Callee->getIdentifier() && Callee->getName() == Name;
}

PresumedLoc presumed(const ASTContext &Context, SourceLocation Loc) {
  return Context.getSourceManager().getPresumedLoc(Loc);
}

/// A set of CFA edges or locations, stored as flags that are indexed first by
/// function and then by edge or location.
using EdgeSet = std::vector<std::vector<bool>>;

/// Maps a verifier's results to the CFA edges of the program. If a find...()
/// method cannot map all of them, it stores the reason in Reason.
class EdgeMarks {
public:
  EdgeMarks(const Findings &F, UnitCFAs &Unit);

  bool findGoals(const TokenBuffer &Tokens, Ranges &RangeOf,
                 std::string &Reason);
  bool findUnproved(std::string &Reason);
  bool findIterations(std::string &Reason);
  void findDifferences(const Outline &Base, const Outline &Own,
                       std::string &Reason);
  void findInfeasible();
  void dropIrrelevant();

  EdgeSet Goal, Done, Unproved, Iteration, Infeasible;
  std::vector<std::vector<const Finding *>> UnprovedCheck;

private:
  bool mayCall(const Operation &Op, llvm::StringRef Name);
  bool spans(const Edge &E, const Finding &Where) const;

  const Findings &F;
  UnitCFAs &Unit;
};

/// Determines which paths are already verified, and generates the automaton
/// transitions for the steps at which those paths begin.
class Producer {
public:
  Producer(const Findings &F, ASTContext &Context, const TokenBuffer &Tokens)
      : F(F), Context(Context), Tokens(Tokens), Unit(Context), RangeOf(Tokens),
        Steps(Unit, Tokens, RangeOf, /*For=*/nullptr) {}

  /// Returns the source of the condition automaton. If \p Base, an earlier
  /// version of the program, is not null, the steps that differ from it count
  /// as unproved.
  std::string run(const Outline *Base, bool UsesIntervals = false);

private:
  EdgeSet pendingOf(const EdgeSet &Met);
  void classify();
  bool nameSteps();
  llvm::SetVector<std::pair<unsigned, LocationId>> findOpenLocations();
  void indexSteps();
  bool dropShared();
  std::string text(bool AcceptsAtOnce, llvm::StringRef Reason) const;
  bool isStep(unsigned I, EdgeId E) {
    const EdgeSteps &S = Steps.getSteps(Unit.get(I))[E];
    return !S.Steps.empty() && !S.Steps.front().IsOptional;
  }

  const Findings &F;
  ASTContext &Context;
  const TokenBuffer &Tokens;
  UnitCFAs Unit;
  Ranges RangeOf;
  ProgramSteps Steps;

  std::optional<EdgeMarks> Marks;
  std::vector<std::vector<StepClass>> Classes;
  std::vector<NamedStep> Named;
  llvm::DenseMap<const EdgeSteps *, StepClass *> ClassOf;
  std::map<unsigned, std::vector<const EdgeSteps *>> ByLine;
  bool CoversAll = false;
  /// A description of the verified paths, for the comment at the top of the
  /// generated automaton.
  std::string Summary;
};

/// Marks the CFA edges that are verification or coverage goals: every call of
/// reach_error() and, for a test suite, the branch outcomes that its results
/// list. A call of reach_error() that the results do not mention counts as
/// unverified, unless the results come from a bounded verifier.
bool EdgeMarks::findGoals(const TokenBuffer &Tokens, Ranges &RangeOf,
                          std::string &Reason) {
  struct Count {
    unsigned Listed = 0, Done = 0, Edges = 0;
  };
  std::map<std::string, Count> Known;
  auto Key = [&](llvm::StringRef File, unsigned Line, unsigned Column,
                 llvm::StringRef Function, llvm::StringRef Text) {
    return (File + "\n" + llvm::Twine(Line) + "\n" +
            llvm::Twine(F.AreExecuted ? Column : 0) + "\n" + Function + "\n" +
            (F.AreExecuted ? Text : ""))
        .str();
  };
  for (const Finding &G : F.Goals) {
    Count &C = Known[Key(G.File, G.Line, G.Column, G.Function, G.Text)];
    ++C.Listed;
    C.Done += G.IsDone;
  }
  std::vector<std::tuple<unsigned, EdgeId, Count *>> Found;
  for (unsigned I = 0; I < Unit.Functions.size(); ++I) {
    const CFA &C = Unit.get(I);
    for (EdgeId Id = 0; Id < C.Edges.size(); ++Id) {
      const Operation &Op = C.Edges[Id].Op;
      bool IsError = mayCall(Op, "reach_error");
      if (!IsError && !(F.AreExecuted && Op.K == Operation::Kind::Assume))
        continue;
      PresumedLoc P = presumed(Unit.Context, placeOf(Op));
      std::string Name = P.isInvalid()
                             ? std::string()
                             : Key(P.getFilename(), P.getLine(), P.getColumn(),
                                   C.Function->getName(),
                                   describeOperation(Op, Tokens, RangeOf));
      auto At = Known.find(Name);
      if (!IsError && At == Known.end())
        continue;
      Goal[I][Id] = true;
      Done[I][Id] = !F.Bounds.empty();
      if (At == Known.end())
        continue;
      ++At->second.Edges;
      Found.push_back({I, Id, &At->second});
    }
  }
  // If the results and the program disagree on the number of goals at a
  // location, treat all of them as unverified.
  for (const auto &[I, Id, C] : Found)
    Done[I][Id] = C->Edges == C->Listed && C->Done == C->Listed;
  for (const Finding &G : F.Goals)
    if (F.AreExecuted && !G.IsDone &&
        !Known[Key(G.File, G.Line, G.Column, G.Function, G.Text)].Edges) {
      Reason = "the goal '" + G.Text + "' matches no branch outcome";
      return false;
    }
  return true;
}

/// Returns true if the operation of the edge \p E, or its statement, extends
/// over the source line that the finding \p Where names. Verifiers may report
/// any line of a statement.
bool EdgeMarks::spans(const Edge &E, const Finding &Where) const {
  unsigned First = 0, Last = 0;
  auto Add = [&](SourceLocation Begin, SourceLocation End) {
    PresumedLoc From = presumed(Unit.Context, Begin),
                To = presumed(Unit.Context, End);
    if (From.isInvalid() || To.isInvalid() ||
        From.getFilename() != llvm::StringRef(Where.File))
      return;
    First = First ? std::min(First, From.getLine()) : From.getLine();
    Last = std::max(Last, To.getLine());
  };
  if (E.Op.Node)
    Add(E.Op.Node->getBeginLoc(), E.Op.Node->getEndLoc());
  if (E.Op.Var)
    Add(E.Op.Var->getBeginLoc(), E.Op.Var->getEndLoc());
  if (const Stmt *S = E.Statement) {
    // For a statement with substatements, use only its header.
    SourceLocation End = S->getEndLoc();
    if (isa<IfStmt, WhileStmt>(S))
      End = controllingExpression(S)->getEndLoc();
    else if (const auto *Switch = dyn_cast<SwitchStmt>(S))
      End = Switch->getCond()->getEndLoc();
    else if (const auto *For = dyn_cast<ForStmt>(S))
      End = For->getRParenLoc();
    if (const auto *Do = dyn_cast<DoStmt>(S))
      Add(Do->getWhileLoc(), End);
    else if (!isa<CompoundStmt>(S))
      Add(S->getBeginLoc(), End);
  }
  return First && First <= Where.Line && Where.Line <= Last;
}

/// Returns true if \p Op may call the function \p Name directly, through a
/// pointer, or as a callback from external code.
bool EdgeMarks::mayCall(const Operation &Op, StringRef Name) {
  if (Op.K != Operation::Kind::Call)
    return false;
  const auto *Call = cast<CallExpr>(Op.Node);
  const FunctionDecl *Callee = Call->getDirectCallee();
  if (isCallOf(Op, Name))
    return true;
  if (!Unit.calls().takesAddressOf(Name))
    return false;
  return !Callee || (!Callee->hasBody() && CallTargets::mayCallBack(*Callee));
}

/// Marks the edges of the verifier's unproved checks. Returns false if one of
/// them cannot be located.
bool EdgeMarks::findUnproved(std::string &Reason) {
  std::vector<bool> IsPlaced(F.Unproved.size());
  for (unsigned I = 0; I < Unit.Functions.size(); ++I) {
    const CFA &C = Unit.get(I);
    auto Mark = [&](EdgeId Id, unsigned D) {
      Unproved[I][Id] = true;
      IsPlaced[D] = true;
      if (!UnprovedCheck[I][Id])
        UnprovedCheck[I][Id] = &F.Unproved[D];
    };
    for (unsigned D = 0; D < F.Unproved.size(); ++D) {
      if (!F.Unproved[D].Callee.empty()) {
        IsPlaced[D] = true;
        for (EdgeId Id = 0; Id < C.Edges.size(); ++Id)
          if (mayCall(C.Edges[Id].Op, F.Unproved[D].Callee))
            Mark(Id, D);
        continue;
      }
      if (F.Unproved[D].Function != C.Function->getName())
        continue;
      bool Any = false;
      for (EdgeId Id = 0; Id < C.Edges.size(); ++Id)
        if (spans(C.Edges[Id], F.Unproved[D])) {
          Mark(Id, D);
          Any = true;
        }
      // If no edge lies on the reported line, treat the entry of the function
      // as unproved.
      if (!Any)
        for (EdgeId Id : C.Locations[C.Entry].Out)
          Mark(Id, D);
    }
  }
  for (unsigned D = 0; D < F.Unproved.size(); ++D)
    if (!IsPlaced[D]) {
      Reason = "'" + F.Unproved[D].Text +
               "' is unproved and cannot be located in any function";
      return false;
    }
  return true;
}

/// Marks the edges that start a loop iteration or recursive call that a bounded
/// verifier counts. Returns false if an unwinding bound refers to an undefined
/// function.
bool EdgeMarks::findIterations(std::string &Reason) {
  for (const Finding &Bound : F.Bounds) {
    bool IsPlaced = Bound.Function.empty() && Bound.Callee.empty();
    for (unsigned I = 0; I < Unit.Functions.size(); ++I) {
      const BoundedEdges Found = boundedEdges(Bound, Unit, I);
      IsPlaced |= Found.NamesFunction;
      for (EdgeId Id : Found.Counted)
        Iteration[I][Id] = true;
      for (EdgeId Id : Found.Unknown)
        Unproved[I][Id] = true;
    }
    if (!IsPlaced) {
      Reason = "the unwinding bound refers to '" + Bound.Function +
               Bound.Callee + "', which the program does not define";
      return false;
    }
  }
  return true;
}

void EdgeMarks::findDifferences(const Outline &Base, const Outline &Own,
                                std::string &Reason) {
  static const Finding Differs = {"", "", 0, 0, "", "as in the base"};
  Reason = Own.IncompleteReason.empty() ? Base.IncompleteReason
                                        : Own.IncompleteReason;
  for (unsigned I = 0; I < Unit.Functions.size(); ++I)
    for (EdgeId Id :
         differingEdges(Base, Own, Unit.Functions[I].Decl->getName())) {
      Unproved[I][Id] = true;
      UnprovedCheck[I][Id] = &Differs;
    }
}

/// Marks the edges that no execution takes according to the interval analysis.
void EdgeMarks::findInfeasible() {
  const KnownValues Known = analyzeValues(Unit);
  for (unsigned I = 0; I < Unit.Functions.size(); ++I) {
    const CFA &C = Unit.get(I);
    // A library model also counts as unreachable if its calls are merely safe.
    if (isModelCode(*C.Function))
      continue;
    for (EdgeId Id = 0; Id < C.Edges.size(); ++Id)
      Infeasible[I][Id] = Known.Unreachable.count(C.Edges[Id].Op.Node);
  }
}

EdgeMarks::EdgeMarks(const Findings &F, UnitCFAs &Unit) : F(F), Unit(Unit) {
  for (unsigned I = 0; I < Unit.Functions.size(); ++I) {
    const size_t Count = Unit.get(I).Edges.size();
    for (EdgeSet *Set : {&Goal, &Done, &Unproved, &Iteration, &Infeasible})
      Set->emplace_back(Count);
    UnprovedCheck.emplace_back(Count);
  }
}

/// The generated automaton does not observe every CFA edge, so an unobserved
/// edge in the set \p Met must be accounted for at the next observed edge.
/// Returns the locations that lie between such an edge and the next observed
/// one.
EdgeSet Producer::pendingOf(const EdgeSet &Met) {
  EdgeSet Pending;
  const unsigned Count = Unit.Functions.size();
  for (unsigned I = 0; I < Count; ++I)
    Pending.emplace_back(Unit.get(I).Locations.size());
  for (bool Changed = true; Changed;) {
    Changed = false;
    for (unsigned I = 0; I < Count; ++I) {
      const CFA &C = Unit.get(I);
      for (EdgeId Id = 0; Id < C.Edges.size(); ++Id) {
        const Edge &E = C.Edges[Id];
        bool IsPending = false;
        if (E.Op.K == Operation::Kind::Call) {
          const Targets To = targetsOf(Unit, E);
          IsPending = llvm::any_of(To.Defined, [&](unsigned T) {
            return Pending[T][Unit.get(T).Exit];
          });
          for (unsigned T : To.Defined)
            if (IsPending && To.Unknown && !Pending[T][Unit.get(T).Entry])
              Changed = Pending[T][Unit.get(T).Entry] = true;
        } else {
          IsPending = !isStep(I, Id) && (Met[I][Id] || Pending[I][E.From]);
        }
        if (IsPending && !Pending[I][E.To])
          Changed = Pending[I][E.To] = true;
      }
    }
  }
  return Pending;
}

/// Unmarks the unproved checks and loop iterations from which no goal (see
/// findGoals()) is reachable, since they cannot affect the result.
void EdgeMarks::dropIrrelevant() {
  auto IsGoal = [&](unsigned I, EdgeId E) -> bool { return Goal[I][E]; };
  auto Never = [](unsigned, EdgeId) { return false; };
  const OpenEdgeReachability Goals(Unit, IsGoal, Never);
  for (unsigned I = 0; I < Unproved.size(); ++I)
    for (EdgeId E = 0; E < Unproved[I].size(); ++E)
      if ((Unproved[I][E] || Iteration[I][E]) && !Goals.reachesThrough(I, E))
        Unproved[I][E] = Iteration[I][E] = false;
}

void Producer::classify() {
  const EdgeSet PendingUnproved = pendingOf(Marks->Unproved),
                PendingIteration = pendingOf(Marks->Iteration);
  // Treat a direct call of reach_error() that was proved unreachable as never
  // taken. This does not apply to a call that only may lead to reach_error(),
  // such as an indirect call.
  auto IsDead = [&](unsigned I, EdgeId E) -> bool {
    if (Marks->Infeasible[I][E])
      return true;
    return !F.AreExecuted && Marks->Goal[I][E] && Marks->Done[I][E] &&
           isCallOf(Unit.get(I).Edges[E].Op, "reach_error");
  };
  auto IsOpen = [&](unsigned I, EdgeId E) -> bool {
    return (Marks->Goal[I][E] && !Marks->Done[I][E]) || Marks->Unproved[I][E] ||
           Marks->Iteration[I][E];
  };
  OpenEdgeReachability Rest(Unit, IsOpen, IsDead);
  for (unsigned I = 0; I < Unit.Functions.size(); ++I) {
    const CFA &C = Unit.get(I);
    if (C.Function->isMain())
      CoversAll = !Rest.reachesFrom(I, C.Entry);
    Classes.emplace_back(C.Edges.size(), StepClass::Plain);
    for (EdgeId E = 0; E < C.Edges.size(); ++E) {
      if (!isStep(I, E))
        continue;
      if (Marks->Unproved[I][E] || PendingUnproved[I][C.Edges[E].From])
        Classes[I][E] = StepClass::Unproved;
      else if (Marks->Iteration[I][E] || PendingIteration[I][C.Edges[E].From])
        Classes[I][E] = StepClass::Iteration;
      else if (IsDead(I, E) || !Rest.reachesThrough(I, E))
        Classes[I][E] = StepClass::Covered;
    }
  }
}

/// Returns the locations that an execution can reach without passing a step
/// that starts a verified path or that the verifier could not prove.
llvm::SetVector<std::pair<unsigned, LocationId>> Producer::findOpenLocations() {
  llvm::SetVector<std::pair<unsigned, LocationId>> Open;
  for (unsigned I = 0; I < Unit.Functions.size(); ++I)
    if (Unit.Functions[I].Decl->isMain() ||
        Unit.calls().isEnteredFromOutside(I))
      Open.insert({I, Unit.get(I).Entry});
  for (size_t Next = 0; Next < Open.size(); ++Next) {
    const auto [I, L] = Open[Next];
    const CFA &C = Unit.get(I);
    for (EdgeId Id : C.Locations[L].Out) {
      const Edge &E = C.Edges[Id];
      if (Classes[I][Id] != StepClass::Plain &&
          Classes[I][Id] != StepClass::Iteration)
        continue;
      Open.insert({I, E.To});
      for (unsigned T : targetsOf(Unit, E).Defined)
        Open.insert({T, Unit.get(T).Entry});
    }
  }
  return Open;
}

/// Generates an automaton trigger for each step at which the already verified
/// part of a path begins. Returns false if the source location of such a step
/// was ambiguous; that step then counts as ordinary, and another attempt is
/// needed.
bool Producer::nameSteps() {
  Named.clear();
  const auto Open = findOpenLocations();
  for (StepClass Is :
       {StepClass::Unproved, StepClass::Iteration, StepClass::Covered}) {
    llvm::StringSet<> Seen;
    for (unsigned I = 0; I < Unit.Functions.size(); ++I) {
      const std::vector<EdgeSteps> &All = Steps.getSteps(Unit.get(I));
      for (EdgeId Id = 0; Id < All.size(); ++Id) {
        if (Classes[I][Id] != Is || !Open.count({I, All[Id].E->From}))
          continue;
        const Finding *Check = Marks->UnprovedCheck[I][Id];
        // Use a trigger that matches nothing for a step without a location.
        if (const std::string When = triggerOf(All[Id]);
            Seen.insert(When).second)
          Named.push_back({&All[Id], Is, When.empty() ? "FALSE" : When,
                           Check ? Check->Text : ""});
      }
    }
  }
  return dropShared();
}

/// Indexes the steps by the lines that a trigger may use for them.
void Producer::indexSteps() {
  for (unsigned I = 0; I < Unit.Functions.size(); ++I) {
    const std::vector<EdgeSteps> &All = Steps.getSteps(Unit.get(I));
    for (EdgeId Id = 0; Id < All.size(); ++Id) {
      if (!isStep(I, Id))
        continue;
      ClassOf[&All[Id]] = &Classes[I][Id];
      ProgramSteps::forEachPlace(All[Id], [&](SourceLocation Loc) {
        PresumedLoc P = presumed(Unit.Context, Loc);
        if (P.isInvalid())
          return;
        std::vector<const EdgeSteps *> &Here = ByLine[P.getLine()];
        if (Here.empty() || Here.back() != &All[Id])
          Here.push_back(&All[Id]);
      });
    }
  }
}

/// Parses the generated automaton to check that its triggers are unambiguous. A
/// step that starts a verified path is reclassified as ordinary if its trigger
/// also matches an unverified step; the function then returns false. If an
/// unproved check or a loop iteration has no working trigger, all triggers are
/// dropped, so that no path counts as verified.
bool Producer::dropShared() {
  std::unique_ptr<Condition> C = readCondition(
      llvm::MemoryBuffer::getMemBufferCopy(text(false, ""), "condition"), {});
  assert(!C->Parsed.hasErrors() && "our own text");
  const std::vector<ConditionTransition> &Read = C->States[0].Transitions;
  bool AllNamed = true;
  for (unsigned N = 0; N < Named.size() && N < Read.size(); ++N) {
    PresumedLoc P = placeOfStep(*Named[N].In);
    bool NamesItself = false, IsShared = false;
    if (P.isValid())
      for (const EdgeSteps *Other : ByLine[P.getLine()])
        for (const Step &S : Other->Steps)
          if (Steps.matches(Read[N], S, *Other)) {
            NamesItself |= Other == Named[N].In;
            IsShared |= *ClassOf.lookup(Other) != StepClass::Covered;
          }
    const bool Cuts = Named[N].Is == StepClass::Covered;
    if (NamesItself && (!Cuts || !IsShared))
      continue;
    if (!Cuts) {
      Named.clear();
      return true;
    }
    *ClassOf.lookup(Named[N].In) = StepClass::Plain;
    AllNamed = false;
  }
  return AllNamed;
}

/// Returns \p Text, the description of an unproved check, if it can be embedded
/// in an `ASSUME {...}` clause of the automaton. Otherwise returns a
/// placeholder.
std::string assumptionText(llvm::StringRef Text) {
  bool IsPlain = !Text.empty() && llvm::all_of(Text, [](char C) {
    return C >= ' ' && C < 127 && !llvm::StringRef("{}\"'$").contains(C);
  });
  if (!IsPlain || Text == "true" || Text == "1")
    return "no alarm here";
  return Text.str();
}

std::string Producer::text(bool AcceptsAtOnce, llvm::StringRef Reason) const {
  std::string Text;
  llvm::raw_string_ostream OS(Text);
  const char *Means = F.AreExecuted ? "Executed" : "Verified";
  OS << "// " << Means << ": " << Summary << ".\n";
  if (!Reason.empty())
    OS << "// Nothing is covered: " << Reason << ".\n";
  OS << "CONDITION AUTOMATON " << Means << "\n\n";
  OS << "SOURCE " << quoted(hashOfInput(Context.getSourceManager())) << ";\n";
  if (F.AreExecuted)
    OS << "EXECUTED;\n";
  OS << "INITIAL STATE " << (AcceptsAtOnce ? "Covered" : "Run") << ";\n\n";
  const auto Has = [&](StepClass Is) {
    return llvm::any_of(Named, [&](const NamedStep &S) { return S.Is == Is; });
  };
  const auto StateOf = [](unsigned Iterations) {
    return Iterations ? "Round" + std::to_string(Iterations)
                      : std::string("Run");
  };
  const unsigned Last = Has(StepClass::Iteration) ? F.IterationLimit : 0;
  for (unsigned Iterations = 0; Iterations <= Last && !AcceptsAtOnce;
       ++Iterations) {
    const std::string Here = StateOf(Iterations);
    OS << "STATE USEFIRST " << Here << " :\n";
    for (const NamedStep &S : Named) {
      OS << "  " << S.Trigger << " -> ";
      if (S.Is == StepClass::Covered)
        OS << "GOTO Covered;\n";
      else if (S.Is == StepClass::Iteration && Iterations < Last)
        OS << "GOTO " << StateOf(Iterations + 1) << ";\n";
      else
        OS << "ASSUME {"
           << (F.Bounds.empty() ? assumptionText(S.CheckText)
                                : "within the bound")
           << "} GOTO " << Here << ";\n";
    }
    OS << "  TRUE -> GOTO " << Here << ";\n\n";
  }
  if (AcceptsAtOnce || Has(StepClass::Covered))
    OS << "ACCEPTING STATE Covered :\n\n";
  OS << "END AUTOMATON\n";
  return OS.str();
}

std::string Producer::run(const Outline *Base, bool UsesIntervals) {
  std::string Reason;
  // outlineOf() configures the CFA builder to create additional edges, so it
  // must run before any CFA is built.
  const Outline Own = Base ? outlineOf(Unit) : Outline();
  Marks.emplace(F, Unit);
  if (Base) {
    Summary = "the executions shared with the base version";
    Marks->findDifferences(*Base, Own, Reason);
  } else {
    Summary = summaryOf(F);
    if (UsesIntervals) {
      Reason = explainIrregularCalls(Unit);
      Marks->findInfeasible();
      Summary += "; the branches that intervals show to be infeasible";
    }
    if (Marks->findGoals(Tokens, RangeOf, Reason) &&
        Marks->findUnproved(Reason) && Marks->findIterations(Reason))
      Marks->dropIrrelevant();
  }
  if (const std::string NoOrder = explainUnknownOrder(Unit); !NoOrder.empty())
    Reason = NoOrder;
  if (Reason.empty()) {
    classify();
    if (!CoversAll) {
      indexSteps();
      while (!nameSteps())
        ;
    }
  }
  if (!Reason.empty())
    diagnose(Context.getDiagnostics(), DiagnosticsEngine::Warning, {},
             "no execution can be treated as verified: %0")
        << Reason;
  return text(CoversAll, Reason);
}

} // namespace

std::string produceCondition(const Findings &F, ASTContext &Context,
                             const TokenBuffer &Tokens, bool UsesIntervals) {
  return Producer(F, Context, Tokens).run(nullptr, UsesIntervals);
}

std::string produceCondition(const Outline &Base, ASTContext &Context,
                             const TokenBuffer &Tokens) {
  return Producer(Findings(), Context, Tokens).run(&Base);
}

} // namespace transver
