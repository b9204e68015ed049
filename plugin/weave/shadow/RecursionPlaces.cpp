//===- RecursionPlaces.cpp - Where recursion is monitored -----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/shadow/RecursionPlaces.h"

namespace transver {

llvm::BitVector recursionPlaces(UnitCFAs &Unit, const UnitEffects &Effects,
                                llvm::function_ref<bool(unsigned)> MayBe) {
  const CallGraph &Graph = Effects.graph();
  unsigned N = Unit.Functions.size();
  llvm::BitVector Places(N);
  std::vector<std::vector<unsigned>> CalleesInUnit(N);
  for (unsigned I = 0; I < N; ++I)
    for (CallGraph::Node Callee : Graph.callees(I))
      if (Graph.isFunction(Callee))
        llvm::append_range(CalleesInUnit[I], Graph.definitionsOf(Callee));

  enum : char { Unseen, Open, Left };
  std::vector<char> State(N, Unseen);
  struct Frame {
    unsigned Function, Next;
  };
  std::vector<Frame> Path;
  for (unsigned Root = 0; Root < N; ++Root) {
    if (State[Root] != Unseen || Places.test(Root))
      continue;
    Path.push_back({Root, 0});
    State[Root] = Open;
    while (!Path.empty()) {
      auto [I, Next] = Path.back();
      const std::vector<unsigned> &Callees = CalleesInUnit[I];
      if (Next == Callees.size()) {
        State[I] = Left;
        Path.pop_back();
        continue;
      }
      ++Path.back().Next;
      unsigned To = Callees[Next];
      if (Places.test(To) || State[To] == Left)
        continue;
      if (State[To] == Unseen) {
        State[To] = Open;
        Path.push_back({To, 0});
        continue;
      }
      // A back edge: the path from To to I is a cycle.
      size_t First = Path.size();
      while (Path[--First].Function != To)
        ;
      size_t At = First;
      while (At < Path.size() && !Places.test(Path[At].Function) &&
             !MayBe(Path[At].Function))
        ++At;
      Places.set(Path[At < Path.size() ? At : First].Function);
    }
  }
  return Places;
}

} // namespace transver
