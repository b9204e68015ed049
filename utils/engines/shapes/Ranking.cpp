//===- Ranking.cpp - Termination by ranking functions ---------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/shapes/Ranking.h"
#include "shared/LexicographicOrder.h"
#include "shared/code/Code.h"
#include "support/ModelCode.h"

using namespace clang;

namespace transver::shape {
namespace {

/// Enumerates the candidate ranking functions (measures) that can be derived
/// from one variable, such as its integer value or the length of the list that
/// it points to.
class Measurer {
public:
  using Note = llvm::function_ref<void(const std::string &Description,
                                       const LinearExpr &Result)>;
  /// The heap nodes at which a list traversal may end, each with the name of
  /// the variable that refers to it.
  using Goals = llvm::ArrayRef<std::pair<NodeId, std::string>>;
  Measurer(const State &S, ShapeContext &Ctx, Goals Marked, Note Found)
      : S(S), Ctx(Ctx), Marked(Marked), Found(Found) {}

  void object(NodeId N, const std::string &Name, unsigned Depth) {
    const Node &Obj = S[N];
    if (Obj.K == Node::Struct)
      return members(Obj, Name + ".", Depth);
    if (Obj.K != Node::Cell)
      return;
    const Value V = S.resolved(Obj.V);
    if (Obj.T->isIntegerType() && V.K == Value::Number)
      return Found(Name, V.N);
    if (!Obj.T->isPointerType())
      return;
    const Type *const T = canonicalType(Obj.T->getPointeeType());
    if (V.isNull() || (V.K == Value::Pointer && S[V.To].K != Node::ListSegment))
      Found("(" + Name + " != NULL)", !V.isNull());
    if (!Ctx.Records.linksOf(T).Forward.empty() &&
        (V.K != Value::Pointer || S[V.To].T == T)) {
      measureDistances(V, T, Name);
      if (const std::optional<LinearExpr> Count = count(V, T, false))
        Found("the number of nodes reachable from " + Name, *Count);
      if (const std::optional<LinearExpr> Count =
              Ctx.Records.linksOf(T).Back ? count(V, T, true) : std::nullopt)
        Found("the number of nodes before " + Name, *Count);
      return;
    }
    if (V.K != Value::Pointer)
      return;
    const Node &To = S[V.To];
    if (To.isArray()) {
      // Measure the distance to the array's end, because the start is unknown
      // for strings such as literals and argv (Storage::Immortal).
      if (S.numbers().isWithin(To.Length - V.N, {-1, Ctx.maxObjectSize() + 1}))
        Found("the number of elements after " + Name, To.Length - V.N);
    } else if (Depth && V.N == 0 && To.K == Node::Struct) {
      members(To, (Name[0] == '*' ? "(" + Name + ")" : Name) + "->", Depth - 1);
    } else if (Depth && V.N == 0) {
      object(V.To, "*" + Name, Depth - 1);
    }
  }

private:
  void members(const Node &Record, const std::string &Before, unsigned Depth) {
    for (NodeId Member : Record.Members)
      if (const ValueDecl *Field = S[Member].Name;
          Field && Field->getIdentifier())
        object(Member, Before + Field->getName().str(), Depth);
  }

  /// Reports, for each node in Marked, the number of list nodes from \p V to
  /// that node. If \p V already points to the node, the distance can be taken
  /// as either zero or a full cycle, so both variants are reported.
  void measureDistances(const Value &V, const Type *T,
                        const std::string &Name) {
    for (const auto &[Node, Other] : Marked)
      for (const bool IsBack : {false, true})
        for (const bool GoesAround : {false, true}) {
          if (S[Node].T != T || Ctx.Records.linksOf(T).Forward.size() != 1 ||
              (IsBack && !Ctx.Records.linksOf(T).Back))
            continue;
          Goal = Node;
          FirstToGoal = GoesAround;
          if (const std::optional<LinearExpr> Count = count(V, T, IsBack))
            Found("the number of nodes from " + Name +
                      (GoesAround ? " around" : "") + (IsBack ? " back" : "") +
                      " to " + Other,
                  *Count);
        }
    Goal = 0;
  }

  /// Counts the nodes reachable from V through forward links, or through back
  /// links if IsBack is set. Returns nothing if the count is unknown.
  std::optional<LinearExpr> count(Value V, const Type *T, bool IsBack,
                                  unsigned Steps = 0) {
    V = S.resolved(std::move(V));
    if (V.isNull())
      return Goal ? std::nullopt : std::optional<LinearExpr>(0);
    if (Goal && V.isAt(Goal) && Steps >= FirstToGoal)
      return 0;
    const Node &To = S[V.To];
    const RecordLinks::Links &Links = Ctx.Records.linksOf(T);
    // The maximum number of links to follow. A longer chain of nodes is assumed
    // to be a cycle.
    constexpr unsigned MaxSteps = 24;
    if (V.K != Value::Pointer || To.T != T || Steps > MaxSteps)
      return std::nullopt;
    if (To.K == Node::ListSegment) {
      if (Goal && FirstToGoal && !Steps && !S.numbers().isLess(0, To.Length))
        // The segment may be empty, so V may already point to Goal.
        return std::nullopt;
      // The depth of a tree and the size of the subtree of its last node are
      // unknown.
      const bool IsAlong = (V.N == AtLast) == IsBack,
                 IsList = Links.Forward.size() == 1;
      if ((!IsList && (IsBack || !IsAlong)) ||
          (!IsAlong && !S.numbers().isLess(0, To.Length)))
        return std::nullopt;
      const std::optional<LinearExpr> Rest =
          count(IsBack ? To.Back : To.V, T, IsBack, Steps + 1);
      return Rest ? *Rest + (IsAlong ? To.Length : 1) : Rest;
    }
    if (To.K != Node::Struct || V.N != 0)
      return std::nullopt;
    LinearExpr Sum = 1;
    for (unsigned Member : IsBack ? llvm::ArrayRef<unsigned>(*Links.Back)
                                  : llvm::ArrayRef<unsigned>(Links.Forward)) {
      const std::optional<LinearExpr> Below =
          count(S[Links.cellOf(S, V.To, Member)].V, T, IsBack, Steps + 1);
      if (!Below)
        return std::nullopt;
      Sum.add(*Below);
    }
    return Sum;
  }

  const State &S;
  ShapeContext &Ctx;
  const Goals Marked;
  const Note Found;
  /// The node at which count() stops, or 0 to count up to a null link. The node
  /// is ignored until count() has followed FirstToGoal links.
  NodeId Goal = 0;
  unsigned FirstToGoal = 0;
};

} // namespace

std::map<unsigned, LinearExpr> Ranking::measure(const State &S, CutPoint At) {
  std::map<unsigned, LinearExpr> Values;
  const FunctionInfo &Func = *At.first;
  const auto Note = [&](const std::string &Description,
                        const LinearExpr &Result) {
    const auto [Known, IsNew] = All[At].Measures.insert(
        {Description, FunctionInfo::Ghosts + Owners.size()});
    if (IsNew)
      Owners.push_back(At);
    Values[Known->second] = Result;
  };
  const auto Loop = Func.Loops.find(At.second);
  std::vector<std::pair<NodeId, std::string>> Variables, Marked;
  const auto Add = [&](const VarDecl &Variable, const Value &Where) {
    const NodeId N = S.resolved(Where).To;
    // Candidate ranking functions are identified by name, so give variables
    // that share a name distinct suffixes.
    const auto Meant =
        All[At].Names.try_emplace(Variable.getName(), &Variable).first;
    Variables.emplace_back(N,
                           Variable.getName().str() +
                               (Meant->second == &Variable
                                    ? ""
                                    : "#" + std::to_string(Variable.getID())));
    const Value To =
        S[N].K == Node::Cell ? S.resolved(S[N].V) : Value::pointer(N);
    if (To.isAt(To.To) && S[To.To].K == Node::Struct)
      Marked.emplace_back(To.To, Variables.back().second);
  };
  for (const auto &[Slot, V] : S.top().Slots)
    if (Func.variableAt(Slot) &&
        (Loop == Func.Loops.end() || Loop->second.Mentioned[Slot]))
      Add(*Func.variableAt(Slot), V);
  for (const auto &[Slot, V] : S.frame(0).Slots)
    if (Ctx.Statics.namedBy(Func.Function).count(Ctx.Statics.All[Slot]) &&
        !S[S.resolved(V).To].IsReadOnly)
      Add(*Ctx.Statics.All[Slot], V);
  for (const auto &[N, Name] : Variables)
    Measurer(S, Ctx, Marked, Note).object(N, Name, 2);
  return Values;
}

void Ranking::begin(State &S, CutPoint At) {
  All[At];
  for (auto &[Slot, Result] : measure(S, At))
    S.editTop().set(Slot, Value::number(std::move(Result)));
}

static bool isGhost(unsigned Slot) {
  return Slot >= FunctionInfo::Ghosts && Slot < FunctionInfo::Values;
}

void Ranking::forget(State &S,
                     llvm::function_ref<bool(CutPoint)> IsOver) const {
  const auto Goes = [&](const std::pair<unsigned, Value> &Slot) {
    return isGhost(Slot.first) &&
           IsOver(Owners[Slot.first - FunctionInfo::Ghosts]);
  };
  if (llvm::any_of(S.top().Slots, Goes))
    llvm::erase_if(S.editTop().Slots, Goes);
}

void Ranking::end(const State &S, CutPoint At, size_t Begun) {
  std::map<unsigned, uint8_t> Changes;
  for (const auto &[Slot, Now] : measure(S, At))
    if (const Value *Before = S.frame(Begun).find(Slot)) {
      const Interval Step = S.numbers().bounds(Now - Before->N);
      Changes[Slot] = (Step.Lo < 0 ? MeasureDecreases : 0) |
                      (Step.contains(0) ? MeasureStays : 0) |
                      (Step.Hi > 0 ? MeasureIncreases : 0);
    }
  All[At].Seen.insert(std::move(Changes));
}

std::string Ranking::progressIn(const State &S) {
  std::string Tag;
  std::map<unsigned, LinearExpr> Now;
  std::optional<CutPoint> Measured;
  for (const auto &[Slot, Before] : S.top().Slots) {
    if (!isGhost(Slot))
      continue;
    if (const CutPoint At = Owners[Slot - FunctionInfo::Ghosts]; Measured != At)
      Now = measure(S, *(Measured = At));
    const auto Found = Now.find(Slot);
    Tag += Found != Now.end() && Found->second == Before.N ? '=' : '?';
  }
  return Tag;
}

/// Exports the lexicographic ranking function Order as a transition invariant,
/// if all its measures are C expressions.
void Ranking::exportRanking(const LoopInfo &Of, ArrayRef<Candidate> Order,
                            const Stmt *Loop, LoopHeads &Heads) {
  c::Code Text;
  std::vector<const VarDecl *> Roots;
  for (const auto &[Name, Slot, Increases] : llvm::reverse(Order)) {
    const VarDecl *Root = Of.Names.lookup(Name.ltrim("(*").take_until(
        [](char C) { return StringRef(".-)").contains(C); }));
    if (!Root || Name.contains(' '))
      return;
    Roots.push_back(Root);
    Text =
        c::quote(Text.empty() ? "$0 $1 $2" : "$0 $1 $2 || ($0 == $2 && ($3))",
                 Name, Increases ? ">" : "<", earlier(Name), Text);
  }
  Heads.setTransitionInvariant(Loop, Text.str(), Roots, /*IsMonotone=*/false);
}

std::optional<std::vector<Ranking::Candidate>>
Ranking::findRanking(const LoopInfo &Of) {
  std::vector<Candidate> Candidates;
  for (const auto &[Name, Slot] : Of.Measures) {
    Candidates.push_back({Name, Slot, /*Increases=*/false});
    // Only memory bounds a growing number of nodes, and running out of it does not
    // count as termination.
    if (!StringRef(Name).contains("number of nodes"))
      Candidates.push_back({Name, Slot, /*Increases=*/true});
  }
  const auto Iterations = llvm::to_vector<0>(llvm::make_pointer_range(Of.Seen));
  const auto Order = findLexicographicOrder(
      Candidates.size(), Iterations.size(),
      [&](size_t C, size_t I) -> unsigned {
        const auto Found = Iterations[I]->find(Candidates[C].Slot);
        if (Found == Iterations[I]->end())
          return MeasureDecreases | MeasureStays | MeasureIncreases;
        const unsigned Change = Found->second;
        return !Candidates[C].Increases
                   ? Change
                   : (Change & MeasureIncreases ? MeasureDecreases : 0) |
                         (Change & MeasureStays) |
                         (Change & MeasureDecreases ? MeasureIncreases : 0);
      });
  if (!Order)
    return std::nullopt;
  std::vector<Candidate> Chosen;
  for (const size_t C : *Order)
    Chosen.push_back(Candidates[C]);
  return Chosen;
}

void Ranking::conclude(LoopHeads *Export) {
  for (const auto &[At, Each] : All) {
    const CFA &Automaton = *At.first->Automaton;
    const bool IsLoop = At.first->Loops.count(At.second);
    Ctx.CurrentLoc = IsLoop ? Automaton.Locations[At.second].Where
                            : Automaton.Function->getLocation();
    const std::optional<std::vector<Candidate>> Order = findRanking(Each);
    if (!Order)
      return Ctx.reportAlarm(
          MayDiverge, IsLoop
                          ? "no ranking function was found for this loop"
                          : "no ranking function was found for this recursion");
    std::string Reason;
    for (const auto &[Name, Slot, Increases] : *Order) {
      Reason += Reason.empty() ? "" : ", or else ";
      Reason += Name.contains("__model_taken")
                    ? "input is consumed"
                    : Name.str() + (Increases ? " increases" : " decreases");
    }
    // Skip `do` loops: exported invariants are attached to the loop condition,
    // and in a `do` loop the condition is not at the loop head.
    if (const Stmt *Loop = Automaton.Locations[At.second].Loop;
        Export && IsLoop && Loop && !isa<DoStmt>(Loop))
      exportRanking(Each, *Order, Loop, *Export);
    if (!Reason.empty() && !isModelCode(*Automaton.Function))
      Ctx.Result.TerminationArguments.push_back(
          Reason + (IsLoop ? " in each iteration" : " in each call") +
          Ctx.describeLoc());
  }
}

} // namespace transver::shape
