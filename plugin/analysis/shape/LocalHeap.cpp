//===- LocalHeap.cpp - Local heaps for recursive calls --------------------===//

#include "analysis/shape/LocalHeap.h"
#include "analysis/shape/abstraction/Fold.h"
#include "analysis/shape/transfer/Memory.h"
#include "analysis/shape/abstraction/GarbageCollect.h"

namespace transver::shape {

Split::Split(State Whole, Program &P) : Reached(Whole), Rest(std::move(Whole)) {
  const Frame Callee = Rest.top();
  Rest.pop();
  while (Reached.depth() > 1)
    Reached.pop();
  const Variables &Named = P.Statics.namedBy(Callee.Of->Function);
  for (unsigned Slot = 0; Slot < P.Statics.All.size(); ++Slot)
    (Named.count(P.Statics.All[Slot]) ? Rest : Reached).editFrame(0).take(Slot);
  Reached.push({});
  Reached.push(Callee);

  const std::vector<NodeId> Order = Reached.inOrder();
  for (NodeId N : Order)
    Rest.remove(N);
  llvm::BitVector IsCut(2 * Reached.end()), IsSure(Reached.end());
  const auto Look = [&](const Value &V, bool Holds) {
    if (V.K != Value::Pointer || Rest.has(V.To))
      return;
    const bool IsChain = Reached[V.To].K == Node::Chain;
    IsCut.set(2 * V.To + (IsChain && V.N == AtLast));
    if (Holds)
      IsSure.set(V.To);
    if (!IsChain && !Reached[V.To].isArray() && V.N != 0)
      P.giveUp("a pointer behind an object is not followed");
  };
  for (size_t I = 0; I < Rest.depth(); ++I)
    for (const auto &[Slot, V] : Rest.frame(I).Slots)
      Look(V, I ? Rest.frame(I).Of || Slot < FirstUnsure
                : !P.Statics.IsOfLibrary[Slot]);
  for (NodeId N = 1; N < Rest.end(); ++N)
    if (Rest.has(N)) {
      // The library's static variables are scalars, so checking the node's own
      // name suffices.
      const auto *Static = llvm::dyn_cast_or_null<clang::VarDecl>(Rest[N].Name);
      const std::optional<unsigned> Slot =
          Static ? P.Statics.slotOf(*Static) : std::nullopt;
      forEachValue(Rest[N], [&](const Value &V) {
        Look(V, !Slot || !P.Statics.IsOfLibrary[*Slot]);
      });
      forEachInto(Rest[N], [&](const Pattern &Into) {
        Look(Value::pointer(Into.To), false);
      });
    }
  for (NodeId N : Order)
    for (const Int End : {AtFirst, AtLast})
      if (IsCut[2 * N + End]) {
        Reached.editFrame(1).set(Cutpoints.size() +
                                     (IsSure[N] ? 0 : FirstUnsure),
                                 Value::pointer(N, End));
        Cutpoints.push_back(Value::pointer(N, End));
        if (Reached[N].K == Node::Chain)
          Chains.emplace_back(N, Reached[N].T);
      }
  constexpr size_t MaxCutpoints = 12;
  if (Cutpoints.size() > MaxCutpoints)
    P.giveUp("the callers of a recursion keep too many pointers into what it "
             "can reach");
  // Reserve the ids of the cutpoints.
  for (const Value &Cut : Cutpoints)
    Rest.put(Cut.To, Node());
  collect(Reached);
  fold(Reached, P, nullptr);
}

State Split::withSymbols(State Entry) {
  for (const Bounded &B : Entry.known().symbols())
    Entry.editFrame(1).set(FirstSymbol + B.S,
                           Value::number(Linear::symbol(B.S)));
  return Entry;
}

void Split::putBack(Path &On, const State &Exit, const Solution &Values) const {
  State &S = On.S;
  // Rename the symbols of Exit: the caller may already use them from an earlier
  // call.
  State New = Exit;
  llvm::SmallDenseMap<Symbol, Symbol, 16> Names;
  for (const Bounded &B : Exit.known().symbols())
    Names[B.S] = newSymbol();
  New.changeTerms([](const Linear &L) { return !L.isConstant(); },
                  [&](Linear &L) {
                    for (Term &T : L.Of)
                      T.S = Names.lookup(T.S);
                  });
  S.learn().meet(
      Exit.known().renamed([&](Symbol Old) { return Names.lookup(Old); }));

  const std::vector<NodeId> Order = New.inOrder();
  std::vector<NodeId> Here(New.end());
  for (NodeId N : Order)
    Here[N] = S.add(Node());
  const auto Moved = [&](Value V) { return V.To = Here[V.To], V; };
  for (NodeId N : Order) {
    Node Own = New[N];
    Own.Parent = Here[Own.Parent];
    for (NodeId &Member : Own.Members)
      Member = Here[Member];
    for (Run &R : Own.Runs)
      R.Single = Here[R.Single];
    forEachValue(Own, [&](Value &V) { V = Moved(V); });
    forEachInto(Own, [&](Pattern &Into) { Into.To = Here[Into.To]; });
    S.edit(Here[N]) = std::move(Own);
  }
  for (const auto &[Slot, V] : New.frame(0).Slots)
    S.editFrame(0).set(Slot, Moved(V));
  for (const auto &[Slot, V] : New.frame(1).Slots) {
    if (Slot >= FirstSymbol) {
      if (const auto Is = Values.find(Slot - FirstSymbol); Is != Values.end())
        S.learn().note(V.N - Is->second, {0, 0});
      continue;
    }
    const Value &Cut = Cutpoints[Slot % FirstUnsure];
    Node &Alias = S.edit(Cut.To);
    Alias.K = Node::Alias;
    (Cut.N == AtLast ? Alias.Back : Alias.V) = Moved(V);
  }
  for (const auto &[N, T] : Chains)
    S.edit(N).T = T;
  Frame Left = New.top();
  for (auto &Slot : Left.Slots)
    Slot.second = Moved(Slot.second);
  S.push(std::move(Left));
  if (On.P.WritesTexts)
    forgetTexts(On);
}

} // namespace transver::shape
