//===- EdgeMatcher.cpp - Matching transitions against CFA edges -----------===//
// SPDX-License-Identifier: Apache-2.0

#include "product/EdgeMatcher.h"
#include "automaton/Regex.h"
#include "product/Access.h"
#include "product/CallTargets.h"
#include "product/Cases.h"
#include "product/EdgeText.h"
#include "product/LoopOutcome.h"
#include "product/LoopsOfEdges.h"
#include "product/Match.h"
#include "product/ObservedEdges.h"
#include "product/TransitionFilter.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "clang/Basic/SourceManager.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/Support/Regex.h"
#include <optional>

using namespace clang;

namespace transver {
namespace {

/// Whether an edge terminates the program. EXIT fires before such an edge.
struct ProgramEnd {
  bool Is = false;
  /// For an indirect call, the terminating functions that it may invoke. The
  /// program ends only if the called pointer equals one of them.
  llvm::SmallVector<StringRef, 1> Guards;
  const CallExpr *GuardedCall = nullptr;
};

/// Determines whether the edge \p E ends the program, by returning from main or
/// by calling a function such as exit(). If exit handlers run afterwards, the
/// edge does not count as the end.
ProgramEnd programEndAt(UnitCFAs &Unit, const CFA &C, const Edge &E) {
  ProgramEnd End;
  if (E.Op.K == Operation::Kind::FunctionReturn)
    End.Is = C.Function->isMain() && !Unit.HasExitHandlers;
  if (E.Op.K != Operation::Kind::Call)
    return End;
  const auto *Call = cast<CallExpr>(E.Op.Node);
  auto IsEnd = [&](StringRef Name) {
    return !(Unit.HasExitHandlers && has(Name, Trait::RunsExitHandlers)) &&
           !(Unit.AbortIgnored && has(Name, Trait::Aborts));
  };
  if (const FunctionDecl *F = Call->getDirectCallee()) {
    End.Is = mayEndProgram(*F) && IsEnd(F->getName());
    return End;
  }
  for (StringRef Name : programEnds())
    if (IsEnd(Name) && Unit.mayHold(Call, Name))
      End.Guards.push_back(Name);
  End.Is = !End.Guards.empty();
  End.GuardedCall = Call;
  return End;
}

/// Returns true if the pattern \p P matches calls or memory accesses. Only
/// these operations are checked inside a library model, because the model
/// performs them on behalf of its caller.
bool matchesCallOrAccess(const CPattern &P) {
  if (P.K != CPattern::Kind::Expression)
    return false;
  const CExpr &X = *P.Expr;
  if (X.K == CExpr::Kind::Call)
    return conversionPattern(X) == ConversionPattern::None &&
           (!isAccessPattern(X) || X.Operands[0]->Text == "ACCESS" ||
            X.Operands[0]->Text == "WRITE");
  return X.K == CExpr::Kind::Subscript || X.K == CExpr::Kind::Member ||
         (X.K == CExpr::Kind::Prefix && X.Text == "*") ||
         llvm::any_of(X.Operands, [](const auto &Operand) {
           return Operand && Operand->K == CExpr::Kind::Call;
         });
}

/// True if F takes no pointer or struct, and so cannot access its caller's
/// memory.
bool takesNoMemory(const FunctionDecl &F) {
  return llvm::none_of(F.parameters(), [](const ParmVarDecl *P) {
    return P->getType()->isPointerType() || P->getType()->isRecordType();
  });
}

/// Returns true if the trigger \p T must not match inside library models, for
/// example because it matches a line, a branch or arithmetic. If \p OnlyCalls
/// is true, this also holds for triggers that match memory accesses.
bool appliesOnlyToUserCode(const Trigger &T, bool OnlyCalls) {
  switch (T.K) {
  case Trigger::Kind::Pattern:
    return !matchesCallOrAccess(T.Pattern) ||
           (OnlyCalls && (T.Pattern.Expr->K != CExpr::Kind::Call ||
                          isAccessPattern(*T.Pattern.Expr)));
  case Trigger::Kind::Not:
  case Trigger::Kind::And:
  case Trigger::Kind::Or:
  case Trigger::Kind::FunctionCall:
  case Trigger::Kind::Exit:
  case Trigger::Kind::Test:
    return false;
  default:
    return true;
  }
}

/// True if CPAchecker would have an edge for E: a whole statement or a
/// condition. In a library model, only calls count.
bool isStep(const Edge &E, bool InModel) {
  if (InModel && E.Op.K != Operation::Kind::Call)
    return false;
  switch (E.Op.K) {
  case Operation::Kind::Assume:
  case Operation::Kind::Declare:
  case Operation::Kind::FunctionReturn:
    return true;
  case Operation::Kind::Evaluate:
  case Operation::Kind::Call:
  case Operation::Kind::Return: {
    const auto *Node = dyn_cast<Expr>(E.Op.Node);
    if (!Node)
      return true; // An asm statement.
    const auto *Whole = dyn_cast_or_null<Expr>(E.Statement);
    return Whole && Whole->IgnoreParenCasts() == Node;
  }
  default:
    return false;
  }
}

/// True if S counts as a statement of its own: it is not a block, a label or a
/// null statement. A declaration counts if it initializes a local variable and
/// the language allows a statement to be inserted before it (C99).
bool isStatement(const Stmt *S, const ASTContext &Context) {
  if (const auto *Decls = dyn_cast<DeclStmt>(S))
    return Context.getLangOpts().C99 &&
           llvm::any_of(Decls->decls(), [](const Decl *D) {
             const auto *V = dyn_cast<VarDecl>(D);
             return V && V->hasLocalStorage() && V->getInit();
           });
  return !isa<CompoundStmt, LabelStmt, SwitchCase, NullStmt, AttributedStmt,
              CapturedStmt>(S);
}

/// Returns, for each location of C, the statements that begin there; `MATCH
/// STATEMENT` matches these. C must have been built with CFADetail::Places.
llvm::DenseMap<LocationId, std::vector<const Stmt *>>
findStatementStarts(const CFA &C, const ASTContext &Context) {
  llvm::DenseSet<const Stmt *> InHeads;
  for (const auto &Place : C.Places)
    if (const auto *For = dyn_cast_or_null<ForStmt>(Place.first.S))
      InHeads.insert(For->getInit());
  llvm::DenseMap<LocationId, std::vector<const Stmt *>> Found;
  for (const auto &[Point, At] : C.Places)
    if (Point.K == ControlPoint::Kind::Before && !InHeads.count(Point.S) &&
        isStatement(Point.S, Context))
      Found[At].push_back(Point.S);
  // Sort by source position, so that the output is deterministic.
  const SourceManager &SM = Context.getSourceManager();
  for (auto &Entry : Found)
    llvm::sort(Entry.second, [&](const Stmt *X, const Stmt *Y) {
      return SM.isBeforeInTranslationUnit(X->getBeginLoc(), Y->getBeginLoc());
    });
  return Found;
}

/// Matches the triggers of one automaton against the edges of one function.
class EdgeMatcher {
public:
  EdgeMatcher(UnitCFAs &Unit, const Observation &O, const Candidates &Possible,
              const CFA &C)
      : Instance(C, Unit.Wanted.Loops), Unit(Unit), Context(Unit.Context),
        A(*O.A), OwnAllocation(O.OwnAllocation), C(C), Text(Context),
        Required(Possible.requirements()), InModel(isModelCode(*C.Function)),
        OnlyCalls(InModel && takesNoMemory(*C.Function)) {
    if (A.usesCPAcheckerSemantics())
      Observed.emplace(A, *C.Function, Context);
  }

  /// The statement whose start is being matched; null while matching the
  /// operation of an edge.
  const Stmt *Beginning = nullptr;

  /// For an automaton FOR EACH LOOP, the loop whose copy of the automaton is
  /// being matched.
  LoopInstance Instance;

  /// Returns the transitions of automaton state \p Q that match the edge \p E
  /// at the point \p At, with their captures and guards. Only the transitions
  /// whose indices are in \p Among are tried.
  std::vector<Alternative> alternatives(unsigned Q,
                                        llvm::ArrayRef<unsigned> Among,
                                        const Edge &E, Event At) {
    std::vector<Alternative> Found;
    const State &S = A.States[Q];
    Now = At;
    if (Among.empty() || !annotationHolds(S.Where, E))
      return Found;
    for (unsigned I : Among) {
      const Transition &T = S.Transitions[I];
      if ((Now == Event::IterationBegins &&
           !mentions(*T.When, Trigger::Kind::Cond)) ||
          (Now == Event::ProgramEnds && S.Where != At::Exit &&
           !mentions(*T.When, Trigger::Kind::Exit)) ||
          (Beginning && !mentions(*T.When, Trigger::Kind::Statement)) ||
          (Now == Event::Label && !mentions(*T.When, Trigger::Kind::Label)))
        continue;
      SeesEdges = Observed && T.Place == Placement::Default;
      bool Certain = false;
      const auto Take = [&](Alternative &Alt) {
        if ((T.Where && !testTypes(*T.Where, Alt.Bound, Unit)) ||
            isBefore(T, E, Alt) == (At == Event::After))
          return;
        complete(T, S, E, Alt);
        Certain |= !Alt.isGuarded();
        Found.push_back(std::move(Alt));
      };
      if (Required.Tests && mentions(*T.When, Trigger::Kind::Test)) {
        llvm::SmallVector<TriggerCase, 1> Cases;
        addCases(
            *T.When, {},
            [&](const Trigger &Part, Alternative &Alt) {
              return matches(Part, E, Alt);
            },
            mayNegate(E), Cases);
        // A trigger that only tests automaton variables applies to every edge
        // that `TRUE` matches.
        for (TriggerCase &Case : Cases)
          if (Case.Holds && (Case.Matched || isAnyEdge(E.Op)))
            Take(Case.Alt);
      } else if (Alternative Alt; matches(*T.When, E, Alt)) {
        Take(Alt);
      }
      if (S.UseFirst && Certain)
        break;
    }
    return Found;
  }

private:
  /// Stores the transition \p T in \p Alt. If \p T fires at the start or end of
  /// the program, also adds the run-time conditions for that: main is not
  /// called recursively, or an indirect call invokes a function like exit().
  void complete(const Transition &T, const State &S, const Edge &E,
                Alternative &Alt) {
    Alt.T = &T;
    bool IsOfProgram =
        S.Where == At::Init || mentions(*T.When, Trigger::Kind::Entry) ||
        (isProgramEnd(E) &&
         (S.Where == At::Exit || mentions(*T.When, Trigger::Kind::Exit)));
    if (IsOfProgram && E.Op.K != Operation::Kind::Call)
      Alt.OutermostOnly = Unit.CallsMain && C.Function->isMain();
    if (IsOfProgram && !Alt.GuardedCall && endAt(E).GuardedCall) {
      Alt.Guards = endAt(E).Guards;
      Alt.GuardedCall = endAt(E).GuardedCall;
    }
  }

  /// Returns true if the trigger `TRUE` matches an edge with the operation \p
  /// Op. It does not match auxiliary edges such as loads and conversions.
  bool isAnyEdge(const Operation &Op) const {
    if (Now == Event::Label || SeesEdges)
      return Now == Event::Label || Observed->has(Op);
    return Op.K != Operation::Kind::Blank && Op.K != Operation::Kind::Read &&
           Op.K != Operation::Kind::Load && Op.K != Operation::Kind::Convert &&
           Op.K != Operation::Kind::Return;
  }

  /// True if a negated trigger can match E.
  bool mayNegate(const Edge &E) const {
    return Now == Event::Label ||
           (SeesEdges && !InModel ? Observed->has(E.Op) : isStep(E, InModel));
  }

  /// True if the action of T is placed before E, not after it.
  bool isBefore(const Transition &T, const Edge &E,
                const Alternative &Alt) const {
    if (Beginning || Now == Event::Label || Alt.AtLoopEntry ||
        Now == Event::ProgramEnds || T.When->K == Trigger::Kind::Exit ||
        T.When->K == Trigger::Kind::Label || E.Op.K == Operation::Kind::Convert)
      // Nothing runs after the end of the program, a label precedes its
      // statement, and a conversion is observed before it changes the value.
      return true;
    if (T.Place != Placement::Default)
      return T.Place == Placement::Before;
    switch (E.Op.K) {
    case Operation::Kind::FunctionReturn:
      return true;
    case Operation::Kind::FunctionEntry:
    case Operation::Kind::Assume:
    case Operation::Kind::Declare:
      return false;
    case Operation::Kind::Call:
    case Operation::Kind::Return:
      // CPAchecker has separate edges for the call and the return of a defined
      // function.
      return Observed && (callsDefined(E.Op) ? E.Op.K == Operation::Kind::Call
                                             : Observed->isBeforeCall(E.Op));
    default:
      return false;
    }
  }

  bool matches(const Trigger &T, const Edge &E, Alternative &Alt) {
    using Kind = Trigger::Kind;
    const Operation &Op = E.Op;
    if ((InModel && appliesOnlyToUserCode(T, OnlyCalls)) ||
        (Now == Event::Label && T.Operands.empty() && T.K != Kind::Label &&
         T.K != Kind::Place && T.K != Kind::True))
      return false;
    switch (T.K) {
    case Kind::True:
      return isAnyEdge(Op);
    case Kind::False:
      return false;
    case Kind::AnyText:
      return Op.K == Operation::Kind::Evaluate ||
             Op.K == Operation::Kind::Call ||
             Op.K == Operation::Kind::Declare ||
             Op.K == Operation::Kind::Assume;
    case Kind::Not: {
      Alternative Unbound;
      return mayNegate(E) && !matches(*T.Operands[0], E, Unbound);
    }
    case Kind::And:
      // When a set of lines is combined with another trigger, it only restricts
      // where that trigger matches.
      for (unsigned I : {0, 1})
        if (const Trigger &Lines = *T.Operands[I], &Inner = *T.Operands[1 - I];
            Lines.K == Kind::CoversLines && Inner.K != Kind::True)
          return llvm::is_contained(Lines.Lines,
                                    lineOf(E, Inner.K == Kind::Cond ||
                                                  Inner.K == Kind::NotCond)) &&
                 matches(Inner, E, Alt);
      return matches(*T.Operands[0], E, Alt) && matches(*T.Operands[1], E, Alt);
    case Kind::Or: {
      Alternative Saved = Alt;
      if (matches(*T.Operands[0], E, Alt))
        return true;
      Alt = std::move(Saved);
      return matches(*T.Operands[1], E, Alt);
    }
    case Kind::Text:
    case Kind::Regex:
    case Kind::CoversLines:
      return matchesWritten(T, E);
    case Kind::Label: {
      const LabelDecl *Label = C.Locations[E.From].Label;
      if (!Label || (Observed && Now != Event::Label))
        return false;
      return T.IsRegex ? llvm::Regex(posixRegex(T.Text)).match(Label->getName())
                       : Label->getName() == T.Text;
    }
    case Kind::FunctionCall:
      return Op.K == Operation::Kind::FunctionEntry &&
             C.Function->getIdentifier() &&
             (C.Function->getName() == T.Text ||
              nameInUnit(*C.Function) == T.Text);
    case Kind::Entry:
      return Op.K == Operation::Kind::FunctionEntry && C.Function->isMain();
    case Kind::Exit:
      return isProgramEnd(E);
    case Kind::FunctionEntry:
      return Op.K == Operation::Kind::FunctionEntry;
    case Kind::FunctionExit:
      return Op.K == Operation::Kind::FunctionReturn;
    case Kind::Cond:
      if (Now == Event::IterationBegins)
        return Alt.AtLoopEntry = Instance.isOwnHead(E.From);
      return !(Instance.isOwnHead(E.From) &&
               beginsIteration(C.Locations[E.From])) &&
             Instance.outcome(E) == LoopOutcome::Continues &&
             !isa<DoStmt>(E.Statement);
    case Kind::NotCond:
      return Instance.outcome(E) == LoopOutcome::Exits;
    case Kind::Statement:
      return Beginning != nullptr;
    case Kind::Branch: {
      if (Op.K != Operation::Kind::Assume)
        return false;
      // A constant condition is not a branch.
      Edge Other = E;
      Other.Op.Truth = !Op.Truth;
      return !isNeverTaken(E, Context) && !isNeverTaken(Other, Context);
    }
    case Kind::Pattern:
      return matchPattern(T.Pattern, E, Alt);
    case Kind::Place:
      return isAnyEdge(Op) && C.Function->getIdentifier() &&
             (C.Function->getName() == T.Other ||
              nameInUnit(*C.Function) == T.Other);
    case Kind::Holds:
    case Kind::Fails:
    case Kind::Equal:
      // These occur only in condition automata, which are not woven into the
      // program.
      return false;
    case Kind::Test:
      return false; // addCases() handles tests of automaton variables.
    }
    return false;
  }

  /// Matches a trigger on the source text or the line of a statement.
  bool matchesWritten(const Trigger &T, const Edge &E) const {
    const std::optional<Edge> Step = SeesEdges ? Observed->writtenAt(E) : E;
    if (!Step || !isStep(*Step, InModel))
      return false;
    if (T.K == Trigger::Kind::CoversLines)
      return llvm::is_contained(T.Lines, lineOf(*Step));
    if (T.K == Trigger::Kind::Text)
      return equalIgnoringSpace(T.Text, Text.of(*Step)) ||
             equalIgnoringSpace(T.Text, Text.asWritten(*Step));
    const llvm::Regex Regex(posixRegex(T.Text));
    return Regex.match(Text.of(*Step)) || Regex.match(Text.asWritten(*Step));
  }

  /// Returns true if the annotation \p Where of an automaton state (alpha in
  /// the TransVer paper), such as "at a loop head", holds at the start of \p E.
  bool annotationHolds(At Where, const Edge &E) {
    switch (Where) {
    case At::True:
      return true;
    case At::False:
      return false;
    case At::LoopHead:
      return Instance.isAtHead(E);
    case At::Init:
      return E.Op.K == Operation::Kind::FunctionEntry && C.Function->isMain();
    case At::FunctionEntry:
      return E.Op.K == Operation::Kind::FunctionEntry;
    case At::FunctionExit:
      return E.Op.K == Operation::Kind::FunctionReturn;
    case At::Exit:
      return isProgramEnd(E);
    }
    return false;
  }

  /// Returns true if \p E terminates the program and the `EXIT` trigger is to
  /// be matched at the current event. Instrumentation automata match it at
  /// Event::ProgramEnds; CPAchecker's automata match it at the other events.
  bool isProgramEnd(const Edge &E) {
    return (Now == Event::ProgramEnds) ==
               (A.K == Automaton::Kind::Instrumentation) &&
           endAt(E).Is;
  }

  const ProgramEnd &endAt(const Edge &E) {
    if (End.first != &E)
      End = {&E, programEndAt(Unit, C, E)};
    return End.second;
  }

  /// Returns the source line of \p E. If \p OfLoop is true, returns instead the
  /// line of the loop that \p E continues or exits.
  unsigned lineOf(const Edge &E, bool OfLoop = false) const {
    const SourceManager &SM = Context.getSourceManager();
    const Stmt *Node = !OfLoop ? E.Op.Node
                       : Now == Event::IterationBegins
                           ? C.Locations[E.From].Loop
                           : E.Statement;
    SourceLocation Loc = Node ? Node->getBeginLoc() : C.Locations[E.From].Where;
    PresumedLoc Place = SM.getPresumedLoc(Loc);
    return Place.isValid() ? Place.getLine() : 0;
  }

  /// True if the value of E's expression is unused.
  bool isUnused(const Edge &E) {
    if (!isDiscarded(cast<Expr>(E.Op.Node), E.Statement))
      return false;
    if (!Values)
      valuesOfStatementExpressions(C.Function->getBody(), Values.emplace());
    return !Values->count(E.Statement);
  }

  bool matchPattern(const CPattern &P, const Edge &E, Alternative &Alt) {
    if (P.K == CPattern::Kind::Expression && isAccessPattern(*P.Expr)) {
      const Expr *LValue = accessedBy(*P.Expr, E.Op);
      if (!LValue)
        return false;
      Alt.Bound = {Binding{cast<Expr>(E.Op.Node)}};
      Alt.Bound[0].IsDiscarded = Required.Use && isUnused(E);
      return matchBound(*P.Expr->Operands[1], LValue, Context, Alt.Bound);
    }
    CallGuard Guard;
    if (SeesEdges ? !Observed->match(P, E.Op, Alt.Bound, &Guard)
                  : !transver::matchPattern(P, E.Op, Context, Alt.Bound, &Guard,
                                            OwnAllocation))
      return false;
    Alt.Guards.clear();
    if (Guard.MayBeUnknown)
      for (StringRef Name : Unit.calls().takenUnknown())
        if (!llvm::is_contained(Guard.Names, Name))
          Guard.Names.push_back(Name);
    for (StringRef Name : Guard.Names)
      if (Unit.mayHold(Guard.Call, Name))
        Alt.Guards.push_back(Name);
    Alt.GuardedCall = Guard.Call;
    return !Guard.Call || !Alt.Guards.empty();
  }

  UnitCFAs &Unit;
  ASTContext &Context;
  const Automaton &A;
  const CallExpr *OwnAllocation;
  const CFA &C;
  EdgeText Text;
  const Candidates::Requirements Required;
  const bool InModel;
  /// Only calls are matched in this library model, not memory accesses.
  const bool OnlyCalls;
  std::pair<const Edge *, ProgramEnd> End; ///< Caches endAt.
  Event Now = Event::Before;               ///< The event being matched.
  /// CPAchecker's view of the edges; set only for automata in its format.
  std::optional<ObservedEdges> Observed;
  /// True if the current transition is matched against CPAchecker's coarser
  /// edges (Observed). It is false for transitions marked BEFORE or AFTER,
  /// which are matched against individual operations.
  bool SeesEdges = false;
  /// The last statements of GNU statement expressions, whose values are used.
  std::optional<llvm::DenseSet<const Stmt *>> Values;
};

} // namespace

EventReactions reactionsOf(UnitCFAs &Unit, const Observation &O,
                           Candidates &Possible, const CFA &C,
                           llvm::ArrayRef<EdgeKind> Kinds) {
  const Automaton &A = *O.A;
  EventReactions All;
  EdgeMatcher Matcher(Unit, O, Possible, C);
  bool IsPerLoop = A.ForEach == Automaton::Each::Loop;
  std::optional<LoopsOfEdges> LoopsOf;
  if (IsPerLoop)
    LoopsOf.emplace(Unit.Context, A, C);
  llvm::SmallVector<LocationId, 4> Loops = {NoLoop};
  llvm::DenseMap<LocationId, std::vector<const Stmt *>> Beginnings;
  if (Possible.requirements().Statements)
    Beginnings = findStatementStarts(C, Unit.Context);
  auto AddReactions = [&](const Candidates::ByState &Among, EdgeId I,
                          Event At) {
    const size_t Own = All.size();
    for (unsigned Q = 0; Q < Among.size(); ++Q) {
      std::vector<Alternative> Found =
          Matcher.alternatives(Q, Among[Q], C.Edges[I], At);
      if (Found.empty())
        continue;
      if (All.size() == Own)
        All.push_back({I, At, Matcher.Instance.Head, Matcher.Beginning, {}});
      All.back().ByState.resize(A.States.size());
      All.back().ByState[Q] = std::move(Found);
    }
  };
  for (EdgeId I = 0; I < C.Edges.size(); ++I) {
    if (Possible.isNone(Kinds[I]))
      continue;
    const Edge &E = C.Edges[I];
    const Candidates::EdgeCandidates &Among = Possible.of(E, Kinds[I]);
    if (Among.empty())
      continue;
    const Location &From = C.Locations[E.From];
    const bool IterationBegins = beginsIteration(From);
    if (!Beginnings.empty() && From.Out.front() == I) {
      for (const Stmt *S : Beginnings.lookup(E.From)) {
        Matcher.Beginning = S;
        AddReactions(Among.Before, I, Event::Before);
      }
      Matcher.Beginning = nullptr;
    }
    if (From.Label && A.usesCPAcheckerSemantics())
      AddReactions(Among.Before, I, Event::Label);
    // Skip an edge without an operation, unless a trigger could match the label
    // or the start of a loop iteration at its source.
    if (E.Op.K == Operation::Kind::Blank && !From.Label && !IterationBegins)
      continue;
    if (IsPerLoop)
      LoopsOf->of(E, Loops);
    auto AddForLoops = [&](const Candidates::ByState &Own, Event At) {
      for (LocationId Loop : Loops) {
        Matcher.Instance.Head = Loop;
        AddReactions(Own, I, At);
      }
    };
    if (IterationBegins)
      AddForLoops(Among.Before, Event::IterationBegins);
    // Transitions before a call belong to the call edge, those after it to the
    // return edge.
    if (E.Op.K != Operation::Kind::Return && !Among.Before.empty()) {
      AddForLoops(Among.Before, Event::Before);
      if (A.K == Automaton::Kind::Instrumentation &&
          Possible.requirements().End)
        AddForLoops(Among.Before, Event::ProgramEnds);
    }
    if (E.Op.K != Operation::Kind::Call && !Among.After.empty())
      AddForLoops(Among.After, Event::After);
  }
  return All;
}

} // namespace transver
