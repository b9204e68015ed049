//===- StateValues.cpp - Encoding states as variable values ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "reduce/StateValues.h"
#include "llvm/ADT/DenseSet.h"

using namespace clang;

namespace transver {
namespace {

/// Partitions the product nodes into classes that share a value.
struct ValueClasses {
  unsigned find(unsigned Node);
  void unite(unsigned A, unsigned B);
  bool conflict(unsigned A, unsigned B);

  std::vector<unsigned> Parent; ///< A union-find forest.
  /// The program points at which an equivalence class has nodes. Stored at the
  /// representative of the class.
  struct Extent {
    /// All has the program points of all nodes in the class. Live omits the
    /// nodes from which the condition automaton cannot accept any path, since
    /// the value of the state variable does not matter at those nodes.
    llvm::DenseSet<unsigned> All, Live;
  };
  std::vector<Extent> In;
};

class ValueAssigner {
public:
  explicit ValueAssigner(Reduction &R) : R(R) {}
  StateValues run();

private:
  using State = Residual::State;
  /// A program point at which the state variable has a value: its kind, the
  /// index of its function, and its location or call edge.
  enum class PlaceKind { Location, Call, Outside };
  using Place = std::tuple<PlaceKind, unsigned, unsigned>;
  /// The product nodes before and after an edge. If the path is cut off on the
  /// edge, both are the same.
  struct Move {
    unsigned From, To;
    bool IsCut = false;
  };

  unsigned node(const Place &P, State S, bool IsLive = true);
  unsigned at(unsigned I, LocationId L, State S) {
    return node({PlaceKind::Location, I, L}, S, R.Product.isLive(I, L, S));
  }
  unsigned outside(State S) { return node({PlaceKind::Outside, 0, 0}, S); }
  void connect(unsigned I);
  template <typename Range>
  unsigned coalesce(ValueClasses &Trial, Range &&Edges);
  std::vector<unsigned> number();

  Reduction &R;
  std::map<Place, unsigned> Places;
  /// The index of the node for each pair of program point and state.
  std::map<std::pair<unsigned, State>, unsigned> Nodes;
  std::vector<State> StateOf; ///< For each node.
  ValueClasses Classes;
  /// The moves on each function's edges that the condition automaton observes.
  std::map<std::pair<unsigned, EdgeId>, std::vector<Move>> Moves;
};

} // namespace

unsigned ValueAssigner::node(const Place &P, State S, bool IsLive) {
  unsigned At = Places.try_emplace(P, Places.size()).first->second;
  auto [Found, IsNew] = Nodes.try_emplace({At, S}, StateOf.size());
  if (IsNew) {
    StateOf.push_back(S);
    Classes.Parent.push_back(Found->second);
    Classes.In.emplace_back().All.insert(At);
    if (IsLive)
      Classes.In.back().Live.insert(At);
  }
  return Found->second;
}

unsigned ValueClasses::find(unsigned Node) {
  while (Parent[Node] != Node)
    Node = Parent[Node] = Parent[Parent[Node]];
  return Node;
}

void ValueClasses::unite(unsigned A, unsigned B) {
  A = find(A);
  B = find(B);
  if (A == B)
    return;
  if (In[A].All.size() < In[B].All.size())
    std::swap(A, B);
  Parent[B] = A;
  In[A].All.insert(In[B].All.begin(), In[B].All.end());
  In[A].Live.insert(In[B].Live.begin(), In[B].Live.end());
  In[B] = {};
}

/// Returns true if the equivalence classes of the nodes \p A and \p B cannot
/// share a value of the state variable, because they contain different
/// automaton states at the same program point.
bool ValueClasses::conflict(unsigned A, unsigned B) {
  A = find(A);
  B = find(B);
  if (A == B)
    return false;
  auto Meet = [](const llvm::DenseSet<unsigned> &X,
                 const llvm::DenseSet<unsigned> &Y) {
    const auto &[Small, Large] =
        X.size() < Y.size() ? std::tie(X, Y) : std::tie(Y, X);
    for (unsigned At : Small)
      if (Large.count(At))
        return true;
    return false;
  };
  return Meet(In[A].Live, In[B].All) || Meet(In[A].All, In[B].Live);
}

/// Merges the product nodes of function \p I that must have the same value of
/// the state variable. The edges that may change it are collected in Moves.
void ValueAssigner::connect(unsigned I) {
  Residual &Product = R.Product;
  const CFA &C = R.Unit.get(I);
  const bool IsEntered = R.Unit.calls().isEnteredFromOutside(I);
  for (const auto &[Entry, Instance] : Product.instances(I)) {
    // If external code calls the function, the state variable still has the
    // value that it had while that code ran.
    if (IsEntered || C.Function->isMain())
      Classes.unite(at(I, C.Entry, Entry), outside(Entry));
    if (IsEntered || (C.Function->isMain() && R.Unit.HasExitHandlers))
      for (State S : Instance.Exits)
        Classes.unite(at(I, C.Exit, S), outside(S));
    for (const auto &[L, States] : Instance.At)
      for (EdgeId Id : C.Locations[L].Out) {
        const Edge &E = C.Edges[Id];
        if (isNeverTaken(E, R.Unit.Context))
          continue;
        for (State S : States) {
          const State To = Product.after(S, I, Id);
          const unsigned From = at(I, L, S);
          if (To == Residual::Cut) {
            Moves[{I, Id}].push_back({From, From, /*IsCut=*/true});
            continue;
          }
          const bool IsCall = E.Op.K == Operation::Kind::Call;
          const unsigned Next =
              IsCall ? node({PlaceKind::Call, I, Id}, To) : at(I, E.To, To);
          if (R.Steps.getSteps(C)[Id].Steps.empty())
            Classes.unite(From, Next);
          else
            Moves[{I, Id}].push_back({From, Next});
          if (!IsCall)
            continue;
          CallEffects Callees =
              callEffectsOf(R.Unit, cast<CallExpr>(E.Op.Node));
          if (Callees.PassesThrough)
            Classes.unite(Next, at(I, E.To, To));
          if (Callees.CallsBack) {
            Classes.unite(Next, outside(To));
            for (State Any : Product.externalExits(To))
              Classes.unite(outside(Any), at(I, E.To, Any));
          }
          for (unsigned J : Callees.Defined) {
            const CFA &Callee = R.Unit.get(J);
            Classes.unite(Next, at(J, Callee.Entry, To));
            for (State Exit : Product.exits(J, To))
              Classes.unite(at(J, Callee.Exit, Exit), at(I, E.To, Exit));
          }
        }
      }
  }
}

/// Goes through \p Edges, the entries of Moves in some order, and where possible
/// unites the nodes before and after each edge in \p Trial. Returns the number of
/// edges that still need an assignment to the state variable.
template <typename Range>
unsigned ValueAssigner::coalesce(ValueClasses &Trial, Range &&Edges) {
  auto Unite = [&](const std::vector<Move> &Own) {
    for (const Move &M : Own)
      if (!Trial.conflict(M.From, M.To))
        Trial.unite(M.From, M.To);
  };
  // Start with the edges for which all node pairs can be merged, since those
  // edges then need no inserted code at all.
  for (const auto &Edge : Edges)
    if (llvm::none_of(Edge.second, [&](const Move &M) {
          return M.From == M.To || Trial.conflict(M.From, M.To);
        }))
      Unite(Edge.second);
  for (const auto &Edge : Edges)
    Unite(Edge.second);
  return llvm::count_if(Edges, [&](const auto &Edge) {
    return llvm::any_of(Edge.second, [&](const Move &M) {
      return Trial.find(M.From) != Trial.find(M.To);
    });
  });
}

/// Assigns a value of the state variable to each equivalence class of nodes,
/// such that classes that occur at the same program point get different values.
/// Prefers the number of the first automaton state in the class, so that the
/// values match the dumps of the product.
std::vector<unsigned> ValueAssigner::number() {
  // For each program point, the values in use and the least unused one.
  std::vector<llvm::DenseSet<unsigned>> Taken(Places.size());
  std::vector<unsigned> LeastFree(Places.size());
  constexpr unsigned None = ~0u;
  std::vector<unsigned> Values(StateOf.size(), None);
  for (unsigned N = 0; N < StateOf.size(); ++N) {
    const unsigned Class = Classes.find(N);
    if (Values[Class] == None) {
      const llvm::DenseSet<unsigned> &All = Classes.In[Class].All;
      unsigned Free = StateOf[N], Least = 0;
      for (unsigned At : All)
        Least = std::max(Least, LeastFree[At]);
      while (
          llvm::any_of(All, [&](unsigned At) { return Taken[At].count(Free); }))
        Free = Least++;
      Values[Class] = Free;
      for (unsigned At : All)
        for (Taken[At].insert(Free); Taken[At].count(LeastFree[At]);)
          ++LeastFree[At];
    }
    Values[N] = Values[Class];
  }
  return Values;
}

StateValues ValueAssigner::run() {
  const unsigned Start = outside(R.Product.initial());
  for (unsigned I = 0; I < R.Unit.Functions.size(); ++I)
    connect(I);
  if (R.Unit.calls().hasUnknownCallOrder())
    for (const auto &[Node, Id] : std::map(Nodes))
      Classes.unite(Id, outside(Node.second));
  // Minimizing the assignments to the state variable is as hard as graph
  // coloring, so try two greedy orders and keep the better result.
  ValueClasses Backward = Classes;
  if (coalesce(Backward, llvm::reverse(Moves)) < coalesce(Classes, Moves))
    Classes = std::move(Backward);
  const std::vector<unsigned> Values = number();
  StateValues Result = {Values[Start], {}};
  Result.Moves.resize(R.Unit.Functions.size());
  // Automaton states that share a value of the state variable are
  // interchangeable, so keep only the first entry for each value.
  for (const auto &[Edge, Own] : Moves)
    for (const Move &M : Own)
      Result.Moves[Edge.first][Edge.second].try_emplace(
          Values[M.From], M.IsCut ? Residual::Cut : Values[M.To]);
  return Result;
}

StateValues assignStateValues(Reduction &R) { return ValueAssigner(R).run(); }

} // namespace transver
