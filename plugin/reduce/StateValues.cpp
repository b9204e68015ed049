//===- StateValues.cpp - Encoding states as variable values ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "reduce/StateValues.h"
#include <numeric>

using namespace clang;

namespace transver {

StateValues::StateValues(Reduction &R) {
  connect(R);
  coalesce();
  number();
}

unsigned StateValues::node(const Place &P, State S, bool IsLive) {
  unsigned At = Places.try_emplace(P, Places.size()).first->second;
  auto [Found, IsNew] = Nodes.try_emplace({At, S}, PlaceOf.size());
  if (IsNew) {
    Parent.push_back(PlaceOf.size());
    PlaceOf.push_back(At);
    In.emplace_back();
    In.back().All.insert(At);
    if (IsLive)
      In.back().Live.insert(At);
  }
  return Found->second;
}

unsigned StateValues::value(const Place &P, State S) const {
  return Values[Nodes.at({Places.at(P), S})];
}

unsigned StateValues::find(unsigned Node) {
  while (Parent[Node] != Node)
    Node = Parent[Node] = Parent[Parent[Node]];
  return Node;
}

void StateValues::unite(unsigned A, unsigned B) {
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
bool StateValues::conflict(unsigned A, unsigned B) {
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

/// Merges the product nodes that must have the same value of the state
/// variable. The edges that may change the value are collected in Moves.
void StateValues::connect(Reduction &R) {
  Residual &Product = R.Product;
  auto Outside = [&](State S) { return node({Place::Outside, 0, 0}, S); };
  Start = Outside(Product.initial());
  for (unsigned I = 0; I < R.Unit.Functions.size(); ++I) {
    const CFA &C = R.Unit.get(I);
    const bool IsEntered = R.Unit.calls().isEnteredFromOutside(I);
    auto At = [&](LocationId L, State S) {
      return node({Place::Location, I, L}, S, Product.isLive(I, L, S));
    };
    std::map<EdgeId, std::vector<std::pair<unsigned, unsigned>>> Own;
    for (const auto &Entered : Product.instances(I)) {
      const State Entry = Entered.first;
      const Residual::Instance &Instance = Entered.second;
      // If external code calls the function, the state variable still has the
      // value that it had while that code ran.
      if (IsEntered || C.Function->isMain())
        unite(At(C.Entry, Entry), Outside(Entry));
      if (IsEntered || (C.Function->isMain() && R.Unit.HasExitHandlers))
        for (State S : Instance.Exits)
          unite(At(C.Exit, S), Outside(S));
      for (const auto &[L, States] : Instance.At)
        for (EdgeId Id : C.Locations[L].Out) {
          const Edge &E = C.Edges[Id];
          if (isNeverTaken(E, R.Unit.Context))
            continue;
          bool HasStep = !R.Steps.getSteps(C)[Id].Steps.empty();
          for (State S : States) {
            State To = Product.after(S, I, Id);
            unsigned From = At(L, S);
            if (To == Residual::Cut) {
              Own[Id].push_back({From, From});
              continue;
            }
            bool IsCall = E.Op.K == Operation::Kind::Call;
            if (!IsCall)
              To = Product.afterEdge(I, Entry, Id, To);
            unsigned Next =
                IsCall ? node({Place::Call, I, Id}, To) : At(E.To, To);
            if (HasStep)
              Own[Id].push_back({From, Next});
            else
              unite(From, Next);
            if (!IsCall)
              continue;
            auto Returns = [&](State Exit) {
              return At(E.To, Product.afterEdge(I, Entry, Id,
                                                Product.resume(To, Exit)));
            };
            CallEffects Callees =
                callEffectsOf(R.Unit, cast<CallExpr>(E.Op.Node));
            if (Callees.PassesThrough)
              unite(Next, Returns(To));
            if (Callees.CallsBack) {
              unite(Next, Outside(To));
              for (State Any : Product.externalExits(To))
                unite(Outside(Any), Returns(Any));
            }
            for (unsigned J : Callees.Defined) {
              const CFA &Callee = R.Unit.get(J);
              State In = Product.entry(J, To);
              auto Of = [&](LocationId L, State S) {
                return node({Place::Location, J, L}, S,
                            Product.isLive(J, L, S));
              };
              unite(Next, Of(Callee.Entry, In));
              for (State Exit : Product.exits(J, In))
                unite(Of(Callee.Exit, Exit), Returns(Exit));
            }
          }
        }
    }
    for (auto &Edge : Own)
      Moves.push_back(std::move(Edge.second));
  }
  if (R.Unit.calls().hasUnknownCallOrder())
    for (const auto &[Node, Id] : std::map(Nodes))
      unite(Id, Outside(Node.second));
}

/// Goes through the edges in Moves in the given \p Order and, where possible,
/// gives the nodes before and after each edge the same value. Returns the
/// number of edges that still need an assignment to the state variable.
unsigned StateValues::coalesce(llvm::ArrayRef<unsigned> Order) {
  auto Unite = [&](unsigned Edge) {
    for (const auto &[From, To] : Moves[Edge])
      if (!conflict(From, To))
        unite(From, To);
  };
  // Start with the edges for which all node pairs can be merged, since those
  // edges then need no inserted code at all.
  for (unsigned Edge : Order)
    if (llvm::none_of(Moves[Edge], [&](const auto &Pair) {
          return Pair.first == Pair.second || conflict(Pair.first, Pair.second);
        }))
      Unite(Edge);
  unsigned Writes = 0;
  for (unsigned Edge : Order)
    Unite(Edge);
  for (const auto &Pairs : Moves)
    Writes += llvm::any_of(Pairs, [&](const auto &Pair) {
      return find(Pair.first) != find(Pair.second);
    });
  return Writes;
}

/// Merges nodes so that few edges need an assignment to the state variable.
/// Finding the minimum is as hard as graph coloring, so this tries two greedy
/// orders and keeps the better result.
void StateValues::coalesce() {
  std::vector<unsigned> Order(Moves.size());
  std::iota(Order.begin(), Order.end(), 0);
  auto OldParent = Parent;
  auto OldIn = In;
  unsigned Forward = coalesce(Order);
  std::swap(OldParent, Parent);
  std::swap(OldIn, In);
  std::reverse(Order.begin(), Order.end());
  if (coalesce(Order) < Forward)
    return;
  std::swap(OldParent, Parent);
  std::swap(OldIn, In);
}

/// Assigns a value of the state variable to each equivalence class of nodes,
/// such that classes that occur at the same program point get different values.
/// Prefers the number of the first automaton state in the class, so that the
/// values match the dumps of the product.
void StateValues::number() {
  std::vector<State> StateOf(PlaceOf.size());
  for (const auto &[Node, Id] : Nodes)
    StateOf[Id] = Node.second;
  // For each program point, the values in use and the least unused one.
  std::vector<llvm::DenseSet<unsigned>> Taken(Places.size());
  std::vector<unsigned> LeastFree(Places.size());
  constexpr unsigned None = ~0u;
  std::vector<unsigned> Number(PlaceOf.size(), None);
  for (unsigned N = 0; N < PlaceOf.size(); ++N) {
    unsigned StepClass = find(N);
    if (Number[StepClass] == None) {
      unsigned Free = StateOf[N], Least = 0;
      for (unsigned At : In[StepClass].All)
        Least = std::max(Least, LeastFree[At]);
      while (llvm::any_of(In[StepClass].All,
                          [&](unsigned At) { return Taken[At].count(Free); }))
        Free = Least++;
      Number[StepClass] = Free;
      for (unsigned At : In[StepClass].All)
        for (Taken[At].insert(Free); Taken[At].count(LeastFree[At]);)
          ++LeastFree[At];
    }
    Values.push_back(Number[StepClass]);
  }
  Initial = Values[Start];
}

} // namespace transver
