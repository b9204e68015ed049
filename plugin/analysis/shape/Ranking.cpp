//===- Ranking.cpp - Termination by ranking functions ---------------------===//

#include "analysis/shape/Ranking.h"
#include "code/Code.h"
#include "support/ModelCode.h"

using namespace clang;

namespace transver::shape {
namespace {

/// Enumerates the measures that are derived from a variable.
class Measurer {
public:
  using Note =
      llvm::function_ref<void(const std::string &What, const Linear &Is)>;
  /// Named nodes that may serve as the end of a traversal.
  using Goals = llvm::ArrayRef<std::pair<NodeId, std::string>>;
  Measurer(const State &S, Program &P, Goals Marked, Note Found)
      : S(S), P(P), Marked(Marked), Found(Found) {}

  void object(NodeId N, const std::string &Name, unsigned Depth) {
    const Node &Own = S[N];
    if (Own.K == Node::Record)
      return members(Own, Name + ".", Depth);
    if (Own.K != Node::Cell)
      return;
    const Value V = S.resolved(Own.V);
    if (Own.T->isIntegerType() && V.K == Value::Number)
      return Found(Name, V.N);
    if (!Own.T->isPointerType())
      return;
    const Type *const T = plain(Own.T->getPointeeType());
    if (V.isNull() || (V.K == Value::Pointer && S[V.To].K != Node::Chain))
      Found("(" + Name + " != NULL)", !V.isNull());
    if (!P.Records.linksOf(T).Forward.empty() &&
        (V.K != Value::Pointer || S[V.To].T == T)) {
      inRing(V, T, Name);
      if (const std::optional<Linear> Count = count(V, T, false))
        Found("the number of nodes that " + Name + " leads to", *Count);
      if (const std::optional<Linear> Count =
              P.Records.linksOf(T).Back ? count(V, T, true) : std::nullopt)
        Found("the number of nodes before " + Name, *Count);
      return;
    }
    if (V.K != Value::Pointer)
      return;
    const Node &To = S[V.To];
    if (To.isArray()) {
      // The start of an immortal string is unknown, so measure from the end.
      if (S.known().isWithin(To.Length - V.N, {-1, P.largestSize() + 1}))
        Found("what is left behind " + Name, To.Length - V.N);
    } else if (Depth && V.N == 0 && To.K == Node::Record) {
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

  /// Reports the distances from V to each of Marked. If V points to that node,
  /// the distance is either zero or a full cycle; both variants are reported.
  void inRing(const Value &V, const Type *T, const std::string &Name) {
    for (const auto &[Node, Other] : Marked)
      for (const bool IsBack : {false, true})
        for (const bool GoesAround : {false, true}) {
          if (S[Node].T != T || P.Records.linksOf(T).Forward.size() != 1 ||
              (IsBack && !P.Records.linksOf(T).Back))
            continue;
          Goal = Node;
          FirstToGoal = GoesAround;
          if (const std::optional<Linear> Count = count(V, T, IsBack))
            Found("the number of nodes from " + Name +
                      (GoesAround ? " around" : "") + (IsBack ? " back" : "") +
                      " to " + Other,
                  *Count);
        }
    Goal = 0;
  }

  /// Counts the nodes reachable from V through forward links, or through back
  /// links if IsBack is set. Returns nothing if the count is unknown.
  std::optional<Linear> count(Value V, const Type *T, bool IsBack,
                              unsigned Steps = 0) {
    V = S.resolved(std::move(V));
    if (V.isNull())
      return Goal ? std::nullopt : std::optional<Linear>(0);
    if (Goal && V.isAt(Goal) && Steps >= FirstToGoal)
      return 0;
    const Node &To = S[V.To];
    const RecordLinks::Links &Links = P.Records.linksOf(T);
    constexpr unsigned MaxSteps = 24; // Assume a cycle beyond this.
    if (V.K != Value::Pointer || To.T != T || Steps > MaxSteps)
      return std::nullopt;
    if (To.K == Node::Chain) {
      if (Goal && FirstToGoal && !Steps && !S.known().isLess(0, To.Length))
        return std::nullopt; // V may already point to the goal.
      // The depth of a tree and the size of the subtree of its last node are
      // unknown.
      const bool IsAlong = (V.N == AtLast) == IsBack,
                 IsList = Links.Forward.size() == 1;
      if ((!IsList && (IsBack || !IsAlong)) ||
          (!IsAlong && !S.known().isLess(0, To.Length)))
        return std::nullopt;
      const std::optional<Linear> Rest =
          count(IsBack ? To.Back : To.V, T, IsBack, Steps + 1);
      return Rest ? *Rest + (IsAlong ? To.Length : 1) : Rest;
    }
    if (To.K != Node::Record || V.N != 0)
      return std::nullopt;
    Linear Sum = 1;
    for (unsigned Member : IsBack ? llvm::ArrayRef<unsigned>(*Links.Back)
                                  : llvm::ArrayRef<unsigned>(Links.Forward)) {
      const std::optional<Linear> Below =
          count(S[To.Members[Member]].V, T, IsBack, Steps + 1);
      if (!Below)
        return std::nullopt;
      Sum.add(*Below);
    }
    return Sum;
  }

  const State &S;
  Program &P;
  const Goals Marked;
  const Note Found;
  /// If not 0, count() stops at this node once it has taken FirstToGoal steps.
  NodeId Goal = 0;
  unsigned FirstToGoal = 0;
};

} // namespace

std::map<unsigned, Linear> Ranking::measure(const State &S, Place At) {
  std::map<unsigned, Linear> Values;
  const Code &Of = *At.first;
  const auto Note = [&](const std::string &What, const Linear &Is) {
    const auto [Known, IsNew] =
        All[At].Measures.insert({What, Code::Ghosts + Owners.size()});
    if (IsNew)
      Owners.push_back(At);
    Values[Known->second] = Is;
  };
  const auto Loop = Of.Loops.find(At.second);
  std::vector<std::pair<NodeId, std::string>> Variables, Marked;
  const auto Add = [&](const VarDecl &Variable, const Value &Where) {
    const NodeId N = S.resolved(Where).To;
    // Variables that share a name must not share a measure.
    const auto Meant =
        All[At].Names.try_emplace(Variable.getName(), &Variable).first;
    Variables.emplace_back(N,
                           Variable.getName().str() +
                               (Meant->second == &Variable
                                    ? ""
                                    : "#" + std::to_string(Variable.getID())));
    const Value To =
        S[N].K == Node::Cell ? S.resolved(S[N].V) : Value::pointer(N);
    if (To.isAt(To.To) && S[To.To].K == Node::Record)
      Marked.emplace_back(To.To, Variables.back().second);
  };
  for (const auto &[Slot, V] : S.top().Slots)
    if (Of.variableAt(Slot) &&
        (Loop == Of.Loops.end() || Loop->second.Names[Slot]))
      Add(*Of.variableAt(Slot), V);
  for (const auto &[Slot, V] : S.frame(0).Slots)
    if (P.Statics.namedBy(Of.Function).count(P.Statics.All[Slot]) &&
        !S[S.resolved(V).To].IsReadOnly)
      Add(*P.Statics.All[Slot], V);
  for (const auto &[N, Name] : Variables)
    Measurer(S, P, Marked, Note).object(N, Name, 2);
  return Values;
}

void Ranking::begin(State &S, Place At) {
  All[At];
  for (auto &[Slot, Is] : measure(S, At))
    S.editTop().set(Slot, Value::number(std::move(Is)));
}

static bool isGhost(unsigned Slot) {
  return Slot >= Code::Ghosts && Slot < Code::Values;
}

void Ranking::forget(State &S, llvm::function_ref<bool(Place)> IsOver) const {
  const auto Goes = [&](const std::pair<unsigned, Value> &Slot) {
    return isGhost(Slot.first) && IsOver(Owners[Slot.first - Code::Ghosts]);
  };
  if (llvm::any_of(S.top().Slots, Goes))
    llvm::erase_if(S.editTop().Slots, Goes);
}

void Ranking::end(const State &S, Place At, size_t Begun) {
  std::map<unsigned, uint8_t> Moves;
  for (const auto &[Slot, Now] : measure(S, At))
    if (const Value *Before = S.frame(Begun).find(Slot)) {
      const Range Step = S.known().range(Now - Before->N);
      Moves[Slot] = (Step.Lo < 0 ? Falls : 0) | (Step.has(0) ? Stays : 0) |
                    (Step.Hi > 0 ? Rises : 0);
    }
  All[At].Seen.insert(std::move(Moves));
}

std::string Ranking::progressIn(const State &S) {
  std::string Tag;
  std::map<unsigned, Linear> Now;
  std::optional<Place> Measured;
  for (const auto &[Slot, Before] : S.top().Slots) {
    if (!isGhost(Slot))
      continue;
    if (const Place At = Owners[Slot - Code::Ghosts]; Measured != At)
      Now = measure(S, *(Measured = At));
    const auto Found = Now.find(Slot);
    Tag += Found != Now.end() && Found->second == Before.N ? '=' : '?';
  }
  return Tag;
}

/// Exports the lexicographic ranking function Order as a transition invariant,
/// if all its measures are C expressions.
void Ranking::tell(const Rounds &Of, ArrayRef<std::pair<StringRef, Move>> Order,
                   const Stmt *Loop, LoopHeads &Heads) {
  c::Code Text;
  std::vector<const VarDecl *> Roots;
  for (const auto &[Name, Way] : llvm::reverse(Order)) {
    const VarDecl *Root = Of.Names.lookup(Name.ltrim("(*").take_until(
        [](char C) { return StringRef(".-)").contains(C); }));
    if (!Root || Name.contains(' '))
      return;
    Roots.push_back(Root);
    Text =
        c::quote(Text.empty() ? "$0 $1 $2" : "$0 $1 $2 || ($0 == $2 && ($3))",
                 Name, Way == Falls ? "<" : ">", earlier(Name), Text);
  }
  Heads.setMoves(Loop, Text.str(), Roots, /*IsSteady=*/false);
}

void Ranking::conclude(LoopHeads *Told) {
  for (const auto &[At, Each] : All) {
    const CFA &Automaton = *At.first->Automaton;
    const bool IsLoop = At.first->Loops.count(At.second);
    P.Where = IsLoop ? Automaton.Locations[At.second].Where
                     : Automaton.Function->getLocation();
    std::vector<std::map<unsigned, uint8_t>> Left(Each.Seen.begin(),
                                                  Each.Seen.end());
    std::string Why;
    std::vector<std::pair<StringRef, Move>> Order;
    while (!Left.empty()) {
      size_t Most = 0;
      std::pair<unsigned, Move> Best;
      StringRef Name;
      for (const auto &[What, Slot] : Each.Measures)
        for (const Move Way : {Falls, Rises}) {
          size_t Count = 0;
          bool IsOneWay = true;
          for (const auto &Moves : Left) {
            const auto Found = Moves.find(Slot);
            IsOneWay &=
                Found != Moves.end() && !(Found->second & ~(Way | Stays));
            Count += IsOneWay && Found->second == Way;
          }
          // A growing list is bounded only by memory, which does not count as
          // termination.
          if (IsOneWay && Count > Most &&
              (Way == Falls ||
               What.find("number of nodes") == std::string::npos))
            Most = Count, Best = {Slot, Way}, Name = What;
        }
      if (!Most)
        return P.doubt(MayNotEnd,
                       IsLoop ? "nothing was found that falls in each round"
                              : "nothing was found that falls in each call");
      llvm::erase_if(Left, [&](const auto &Moves) {
        return Moves.at(Best.first) == Best.second;
      });
      Order.emplace_back(Name, Best.second);
      Why += Why.empty() ? "" : ", or else ";
      Why += Name.contains("__world_taken")
                 ? "input is taken"
                 : Name.str() + (Best.second == Falls ? " falls" : " rises");
    }
    // Invariants are attached to the loop condition, which is not the head of a
    // `do` loop.
    if (const Stmt *Loop = Automaton.Locations[At.second].Loop;
        Told && IsLoop && Loop && !isa<DoStmt>(Loop))
      tell(Each, Order, Loop, *Told);
    if (!Why.empty() && !isModelCode(*Automaton.Function))
      P.Found.Ending.push_back(
          Why + (IsLoop ? " in each round" : " in each call") + P.place());
  }
}

} // namespace transver::shape
