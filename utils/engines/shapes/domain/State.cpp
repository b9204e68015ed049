//===- State.cpp - Symbolic heaps -----------------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/shapes/domain/State.h"

namespace transver::shape {

bool Pattern::owns() const {
  return K == ListSegment || (K == Owns && Lifetime == Storage::Heap) ||
         llvm::any_of(Parts, [](const Pattern &P) { return P.owns(); });
}

void Pattern::forget() {
  Pattern Any;
  Any.K = Unknown;
  Any.T = T;
  *this = std::move(Any);
}

template <typename Slots> static auto placeOfSlot(Slots &All, unsigned Slot) {
  return llvm::partition_point(
      All, [&](const auto &Each) { return Each.first < Slot; });
}

const Value *Frame::find(unsigned Slot) const {
  const auto *At = placeOfSlot(Slots, Slot);
  return At != Slots.end() && At->first == Slot ? &At->second : nullptr;
}

void Frame::set(unsigned Slot, Value V) {
  auto *At = placeOfSlot(Slots, Slot);
  if (At != Slots.end() && At->first == Slot)
    At->second = std::move(V);
  else
    Slots.insert(At, {Slot, std::move(V)});
}

std::optional<Value> Frame::take(unsigned Slot) {
  auto *At = placeOfSlot(Slots, Slot);
  if (At == Slots.end() || At->first != Slot)
    return std::nullopt;
  Value V = std::move(At->second);
  Slots.erase(At);
  return V;
}

State::State()
    : Nodes{CopyOnWrite(Node())}, Frames{CopyOnWrite(Frame())},
      Numbers(Polyhedron()) {}

NodeId State::add(Node New) {
  auto Free =
      llvm::find_if(Nodes, [](const CopyOnWrite<Node> &N) { return !N; });
  if (Free == Nodes.end())
    Free = Nodes.emplace(Free);
  *Free = CopyOnWrite(std::move(New));
  return Free - Nodes.begin();
}

NodeId State::rootOf(NodeId N) const {
  while (Nodes[N]->Parent)
    N = Nodes[N]->Parent;
  return N;
}

Value State::resolved(Value V) const {
  while (V.K == Value::Pointer && Nodes[V.To]->K == Node::Forwarding) {
    const Node &Alias = *Nodes[V.To];
    // If the forwarding node has a type, it replaces a list segment: pointers
    // to the first list node are redirected to V, and pointers to the last one
    // to Back. Other forwarding nodes preserve the pointer's offset.
    if (Alias.T)
      V = V.N == AtLast ? Alias.Back : Alias.V;
    else if (Alias.V.K == Value::Pointer)
      V = Value::pointer(Alias.V.To, Alias.V.N + V.N);
    else
      V = Value::any();
  }
  return V;
}

void State::forEachPart(NodeId N,
                        llvm::function_ref<void(NodeId)> Visit) const {
  Visit(N);
  for (NodeId Member : Nodes[N]->Members)
    forEachPart(Member, Visit);
  for (const ArraySegment &R : Nodes[N]->Segments)
    if (R.Single)
      forEachPart(R.Single, Visit);
}

std::vector<NodeId> State::reachableNodes() const {
  std::vector<NodeId> All;
  llvm::BitVector IsSeen(Nodes.size());
  const auto Reach = [&](NodeId N) {
    if (!IsSeen[N])
      forEachPart(rootOf(N), [&](NodeId Part) {
        IsSeen.set(Part);
        All.push_back(Part);
      });
  };
  const auto Follow = [&](const Value &V) {
    if (V.K == Value::Pointer)
      Reach(V.To);
  };
  for (const auto &F : Frames)
    for (const auto &Slot : F->Slots)
      Follow(Slot.second);
  for (size_t I = 0; I < All.size(); ++I) {
    const Node &Obj = *Nodes[All[I]];
    forEachValue(Obj, Follow);
    forEachInto(Obj, [&](const Pattern &P) { Reach(P.To); });
  }
  return All;
}

void State::updateExprs(llvm::function_ref<bool(const LinearExpr &)> Concerns,
                        llvm::function_ref<void(LinearExpr &)> Change) {
  for (NodeId N = 1; N < end(); ++N) {
    bool IsConcerned = false;
    if (has(N))
      forEachExpr((*this)[N],
                  [&](const LinearExpr &L) { IsConcerned |= Concerns(L); });
    if (IsConcerned)
      forEachExpr(edit(N), Change);
  }
  for (size_t I = 0; I < depth(); ++I)
    if (llvm::any_of(frame(I).Slots,
                     [&](const auto &Slot) { return Concerns(Slot.second.N); }))
      for (auto &Slot : editFrame(I).Slots)
        Change(Slot.second.N);
}

} // namespace transver::shape
