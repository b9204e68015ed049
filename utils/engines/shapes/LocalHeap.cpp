//===- LocalHeap.cpp - Local heaps for recursive calls --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/shapes/LocalHeap.h"
#include "engines/shapes/abstraction/Fold.h"
#include "engines/shapes/abstraction/GarbageCollect.h"
#include "engines/shapes/transfer/MemoryAccess.h"

namespace transver::shape {

HeapSplit::HeapSplit(State Whole, ShapeContext &Ctx)
    : LocalHeap(Whole), Rest(std::move(Whole)) {
  const Frame Callee = Rest.top();
  Rest.pop();
  while (LocalHeap.depth() > 1)
    LocalHeap.pop();
  const Variables &Named = Ctx.Statics.namedBy(Callee.Func->Function);
  for (unsigned Slot = 0; Slot < Ctx.Statics.All.size(); ++Slot)
    (Named.count(Ctx.Statics.All[Slot]) ? Rest : LocalHeap)
        .editFrame(0)
        .take(Slot);
  LocalHeap.push({});
  LocalHeap.push(Callee);

  const std::vector<NodeId> Order = LocalHeap.reachableNodes();
  for (NodeId N : Order)
    Rest.remove(N);
  llvm::BitVector IsCut(2 * LocalHeap.end()), IsSure(LocalHeap.end());
  const auto Look = [&](const Value &V, bool Holds) {
    if (V.K != Value::Pointer || Rest.has(V.To))
      return;
    const bool IsListSegment = LocalHeap[V.To].K == Node::ListSegment;
    IsCut.set(2 * V.To + (IsListSegment && V.N == AtLast));
    if (Holds)
      IsSure.set(V.To);
    if (!IsListSegment && !LocalHeap[V.To].isArray() && V.N != 0)
      Ctx.giveUp("unsupported: pointer past an object across a recursive call");
  };
  for (size_t I = 0; I < Rest.depth(); ++I)
    for (const auto &[Slot, V] : Rest.frame(I).Slots)
      Look(V, I ? Rest.frame(I).Func || Slot < FirstMayHold
                : !Ctx.Statics.IsLibrary[Slot]);
  for (NodeId N = 1; N < Rest.end(); ++N)
    if (Rest.has(N)) {
      // Determine whether this node is a static variable of the library. Those
      // are scalars, so the node's parents need not be checked.
      const auto *Static = llvm::dyn_cast_or_null<clang::VarDecl>(Rest[N].Name);
      const std::optional<unsigned> Slot =
          Static ? Ctx.Statics.slotOf(*Static) : std::nullopt;
      forEachValue(Rest[N], [&](const Value &V) {
        Look(V, !Slot || !Ctx.Statics.IsLibrary[*Slot]);
      });
      forEachInto(Rest[N], [&](const Pattern &Into) {
        Look(Value::pointer(Into.To), false);
      });
    }
  for (NodeId N : Order)
    for (const Int End : {AtFirst, AtLast})
      if (IsCut[2 * N + End]) {
        LocalHeap.editFrame(1).set(Cutpoints.size() +
                                       (IsSure[N] ? 0 : FirstMayHold),
                                   Value::pointer(N, End));
        Cutpoints.push_back(Value::pointer(N, End));
        if (LocalHeap[N].K == Node::ListSegment)
          ListCutpoints.emplace_back(N, LocalHeap[N].T);
      }
  constexpr size_t MaxCutpoints = 12;
  if (Cutpoints.size() > MaxCutpoints)
    Ctx.giveUp("callers hold too many pointers into the memory that a "
               "recursive call can reach");
  // Insert placeholder nodes, so that the caller's state does not reuse the ids
  // of the callee's nodes that it points to.
  for (const Value &Cut : Cutpoints)
    Rest.put(Cut.To, Node());
  collectGarbage(LocalHeap);
  fold(LocalHeap, Ctx, nullptr);
}

State HeapSplit::withEntryGhosts(State Entry) {
  for (const BoundedSymbol &B : Entry.numbers().symbols())
    Entry.editFrame(1).set(FirstSymbol + B.S,
                           Value::number(LinearExpr::symbol(B.S)));
  return Entry;
}

void HeapSplit::attach(Path &Exec, const State &Exit,
                       const Substitution &Values) const {
  State &S = Exec.S;
  // Rename the symbols of Exit: the caller may already use them from an earlier
  // call.
  State New = Exit;
  llvm::SmallDenseMap<Symbol, Symbol, 16> Names;
  for (const BoundedSymbol &B : Exit.numbers().symbols())
    Names[B.S] = newSymbol();
  New.updateExprs([](const LinearExpr &L) { return !L.isConstant(); },
                  [&](LinearExpr &L) {
                    for (Term &T : L.Terms)
                      T.S = Names.lookup(T.S);
                  });
  S.editNumbers().meet(
      Exit.numbers().renamed([&](Symbol Old) { return Names.lookup(Old); }));

  const std::vector<NodeId> Order = New.reachableNodes();
  std::vector<NodeId> Here(New.end());
  for (NodeId N : Order)
    Here[N] = S.add(Node());
  const auto Moved = [&](Value V) { return V.To = Here[V.To], V; };
  for (NodeId N : Order) {
    Node Obj = New[N];
    Obj.Parent = Here[Obj.Parent];
    for (NodeId &Member : Obj.Members)
      Member = Here[Member];
    for (ArraySegment &R : Obj.Segments)
      R.Single = Here[R.Single];
    forEachValue(Obj, [&](Value &V) { V = Moved(V); });
    forEachInto(Obj, [&](Pattern &Into) { Into.To = Here[Into.To]; });
    S.edit(Here[N]) = std::move(Obj);
  }
  for (const auto &[Slot, V] : New.frame(0).Slots)
    S.editFrame(0).set(Slot, Moved(V));
  for (const auto &[Slot, V] : New.frame(1).Slots) {
    if (Slot >= FirstSymbol) {
      if (const auto Is = Values.find(Slot - FirstSymbol); Is != Values.end())
        S.editNumbers().addConstraint(V.N - Is->second, {0, 0});
      continue;
    }
    const Value &Cut = Cutpoints[Slot % FirstMayHold];
    Node &Alias = S.edit(Cut.To);
    Alias.K = Node::Forwarding;
    (Cut.N == AtLast ? Alias.Back : Alias.V) = Moved(V);
  }
  for (const auto &[N, T] : ListCutpoints)
    S.edit(N).T = T;
  Frame Left = New.top();
  for (auto &Slot : Left.Slots)
    Slot.second = Moved(Slot.second);
  S.push(std::move(Left));
  if (Exec.Ctx.WritesImmortalStrings)
    forgetImmortalStrings(Exec);
}

} // namespace transver::shape
