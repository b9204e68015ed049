//===- DataflowTest.cpp - Tests for the dataflow solver -------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/dataflow/Dataflow.h"
#include "gtest/gtest.h"
#include <climits>
#include <set>

namespace transver::dataflow {
namespace {

using Locations = std::vector<LocationId>;

/// Builds an automaton with blank edges. Location 0 is the entry.
CFA makeCFA(unsigned NumLocations,
            llvm::ArrayRef<std::pair<LocationId, LocationId>> Edges) {
  CFA C;
  C.Locations.resize(NumLocations);
  for (const auto &[From, To] : Edges) {
    C.Locations[From].Out.push_back(C.Edges.size());
    C.Locations[To].In.push_back(C.Edges.size());
    C.Edges.push_back({From, To, {}});
  }
  return C;
}

/// Computes the locations that may have been visited before each location. The
/// lattice is finite, so no widening is needed.
struct VisitedLocations {
  using State = std::set<LocationId>;
  bool transfer(const Edge &E, State &S) {
    S.insert(E.From);
    return E.To != Blocked;
  }
  bool join(State &Into, const State &From) {
    const size_t Before = Into.size();
    Into.insert(From.begin(), From.end());
    return Into.size() != Before;
  }
  void print(llvm::raw_ostream &OS, const State &S) const {
    llvm::interleaveComma(S, OS);
  }

  LocationId Blocked = ~0u; ///< Edges to this location are infeasible.
};

/// Computes an upper bound of i in `for (i = 0; i < 1000; i++)`. Location 1 is
/// the loop head and 2 the body.
struct CounterBound {
  using State = int;
  bool transfer(const Edge &E, int &Max) {
    if (E.From == 1 && E.To == 2)
      Max = std::min(Max, 999);
    Max += E.From == 2;
    return true;
  }
  bool join(int &Into, int From) { return From > Into && (Into = From, true); }
  bool widen(int &Into, int From, const MergePoint &At) {
    if (!At.IsLoopHead)
      return join(Into, From);
    VisitsOfHead.push_back(At.Visits);
    return join(Into, At.Visits > 2 && From > Into ? INT_MAX : From);
  }
  void narrow(int &Into, int From) { Into = std::min(Into, From); }
  void print(llvm::raw_ostream &OS, int Max) const { OS << "i <= " << Max; }

  std::vector<unsigned> VisitsOfHead;
};

CFA makeCountingLoop() {
  CFA C = makeCFA(4, {{0, 1}, {1, 2}, {2, 1}, {1, 3}});
  C.Locations[1].IsLoopHead = true;
  return C;
}

TEST(Dataflow, JoinsBothBranches) {
  VisitedLocations A;
  const auto States =
      solve(makeCFA(4, {{0, 1}, {0, 2}, {1, 3}, {2, 3}}), A, {});
  EXPECT_EQ(*States[1], (std::set<LocationId>{0}));
  EXPECT_EQ(*States[3], (std::set<LocationId>{0, 1, 2}));
}

TEST(Dataflow, LeavesLocationsAfterInfeasibleEdgesUnreachable) {
  VisitedLocations A;
  A.Blocked = 2;
  const auto States =
      solve(makeCFA(5, {{0, 1}, {0, 2}, {2, 3}, {1, 4}, {3, 4}}), A, {});
  EXPECT_FALSE(States[2]);
  EXPECT_FALSE(States[3]);
  EXPECT_EQ(*States[4], (std::set<LocationId>{0, 1}));
}

TEST(Dataflow, FindsTheLeastFixpoint) {
  // The cycle of 1 and 2 has two entries, and 3 has an edge to itself.
  const CFA C = makeCFA(4, {{0, 1}, {0, 2}, {1, 2}, {2, 1}, {2, 3}, {3, 3}});
  const Solution<VisitedLocations::State> Expected = {
      std::set<LocationId>{}, {{0, 1, 2}}, {{0, 1, 2}}, {{0, 1, 2, 3}}};
  VisitedLocations A;
  EXPECT_EQ(solve(C, A, {}), Expected);
}

TEST(Dataflow, WideningCutsAnAscendingChainShort) {
  CounterBound A;
  const auto States = solve(makeCountingLoop(), A, 0);
  EXPECT_EQ(*States[1], INT_MAX);
  EXPECT_EQ(*States[2], 999);
  EXPECT_EQ(A.VisitsOfHead, (std::vector<unsigned>{1, 2, 3, 4}));
}

TEST(Dataflow, NarrowingRecoversTheLoopBound) {
  const CFA C = makeCountingLoop();
  CounterBound A;
  auto States = solve(C, A, 0);
  narrow(C, A, States, /*Passes=*/1);
  EXPECT_EQ(States, (Solution<int>{0, 1000, 999, 1000}));
}

TEST(Dataflow, WorklistYieldsTheLowestLocationFirst) {
  Worklist Work(5);
  Work.push(2);
  Work.push(4);
  Locations Result = {*Work.pop()};
  Work.push(1);
  Work.push(3);
  while (const std::optional<LocationId> L = Work.pop())
    Result.push_back(*L);
  EXPECT_EQ(Result, (Locations{2, 1, 3, 4}));
}

} // namespace
} // namespace transver::dataflow
