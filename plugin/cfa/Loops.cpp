//===- Loops.cpp - Loop heads of a CFA ------------------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// A loop is a strongly connected component (Tarjan, 1972) that contains an
// edge. Removing its head leaves the nested loops, which are found recursively,
// as in Bourdoncle's weak topological order (1993). Every cycle thus contains a
// head, and each source loop has its own.
//
// If a component has one entry, that is its head. `goto` and Duff's device
// create components with several entries. For these the head of the outermost
// loop statement that contains an entry is preferred: it lies on every cycle
// through that statement's back edge, and it is where users expect it.
// Otherwise the first entry is chosen or, for a computed goto, all its targets.
//
// The recursion takes time quadratic in the nesting depth, which for
// unstructured gotos can equal the number of labels. Below MaxDepth the heads
// are therefore the targets of depth-first back edges. That takes linear time,
// and gives the same result for reducible graphs.
//
// Edges with a constant false condition stay in the CFA but close no loop, so
// `do { ... } while (0)` has no head.
//
//===----------------------------------------------------------------------===//

#include "cfa/Builder.h"
#include "clang/Basic/SourceManager.h"
#include "llvm/ADT/STLExtras.h"
#include <numeric>

using namespace clang;
using namespace transver;

namespace {

constexpr unsigned MaxDepth = 100;

/// Returns the locations reachable from From, forward or backward, along edges
/// that satisfy Passes.
template <typename Test>
llvm::BitVector closure(const CFA &C, LocationId From, bool Forward,
                        Test Passes) {
  llvm::BitVector Seen(C.Locations.size());
  std::vector<LocationId> Work{From};
  Seen.set(From);
  while (!Work.empty()) {
    const Location &L = C.Locations[Work.back()];
    Work.pop_back();
    for (EdgeId E : Forward ? L.Out : L.In) {
      LocationId Next = Forward ? C.Edges[E].To : C.Edges[E].From;
      if (Seen.test(Next) || !Passes(E, Next))
        continue;
      Seen.set(Next);
      Work.push_back(Next);
    }
  }
  return Seen;
}

class LoopFinder {
public:
  LoopFinder(CFADraft &Draft, ASTContext &Context)
      : G(*Draft.G), Forest(Draft.Forest), Dispatch(Draft.Dispatch),
        Context(Context) {}

  void run();

private:
  using Region = std::vector<LocationId>;

  bool isLive(EdgeId Id);
  std::vector<Region> components(const Region &R);
  bool hasCycle(LocationId L); ///< Returns true if L has an edge to itself.
  Region chooseHeads(const Region &Component);
  Region allHeads(const Region &Component);
  bool hasBackEdge(unsigned Loop, unsigned Tag);
  LocationId skipJoins(LocationId L, unsigned Tag);

  CFA &G;
  const LoopForest &Forest;
  LocationId Dispatch;
  ASTContext &Context;

  enum : char { Unknown, Live, Dead };
  /// Whether each edge can be taken; computed on demand.
  std::vector<char> Liveness;
  llvm::BitVector Reachable;
  /// The tag of the subgraph that each location currently belongs to, or 0.
  std::vector<unsigned> TagOf;
  unsigned LastTag = 0;
  /// For each loop statement, the tag of the last subgraph that examined it.
  std::vector<unsigned> SeenAt;

  // State of Tarjan's algorithm. Number is 0 for unvisited locations.
  std::vector<unsigned> Number, Low;
  std::vector<bool> OnStack;
};

} // namespace

bool LoopFinder::isLive(EdgeId Id) {
  if (G.Edges[Id].Op.K != Operation::Kind::Assume)
    return true;
  if (Liveness[Id] == Unknown)
    Liveness[Id] = isNeverTaken(G.Edges[Id], Context) ? Dead : Live;
  return Liveness[Id] == Live;
}

/// Returns the cyclic strongly connected components of R, whose locations all
/// have the same tag. Uses an explicit stack, since paths can be very long.
std::vector<LoopFinder::Region> LoopFinder::components(const Region &R) {
  struct Frame {
    LocationId L;
    unsigned NextEdge;
  };
  std::vector<Region> Result;
  std::vector<Frame> Frames;
  Region Stack;
  unsigned Counter = 0;
  unsigned Tag = TagOf[R.front()];

  auto Visit = [&](LocationId L) {
    Number[L] = Low[L] = ++Counter;
    OnStack[L] = true;
    Stack.push_back(L);
    Frames.push_back({L, 0});
  };

  for (LocationId L : R)
    Number[L] = 0;
  for (LocationId Root : R) {
    if (Number[Root])
      continue;
    Visit(Root);
    while (!Frames.empty()) {
      Frame &Top = Frames.back();
      LocationId L = Top.L;
      if (Top.NextEdge < G.Locations[L].Out.size()) {
        EdgeId E = G.Locations[L].Out[Top.NextEdge++];
        LocationId To = G.Edges[E].To;
        if (TagOf[To] != Tag || !isLive(E))
          continue;
        if (!Number[To])
          Visit(To);
        else if (OnStack[To])
          Low[L] = std::min(Low[L], Number[To]);
        continue;
      }
      Frames.pop_back();
      if (!Frames.empty())
        Low[Frames.back().L] = std::min(Low[Frames.back().L], Low[L]);
      if (Low[L] != Number[L])
        continue;
      // Most locations are trivial components.
      if (Stack.back() == L && !hasCycle(L)) {
        Stack.pop_back();
        OnStack[L] = false;
        continue;
      }
      Region Component;
      LocationId Member;
      do {
        Member = Stack.back();
        Stack.pop_back();
        OnStack[Member] = false;
        Component.push_back(Member);
      } while (Member != L);
      Result.push_back(std::move(Component));
    }
  }
  return Result;
}

bool LoopFinder::hasCycle(LocationId L) {
  for (EdgeId E : G.Locations[L].Out)
    if (G.Edges[E].To == L && isLive(E))
      return true;
  return false;
}

/// Returns true if the component with this Tag contains a back edge of the loop
/// statement: an edge to its head from a location directly inside it.
bool LoopFinder::hasBackEdge(unsigned Loop, unsigned Tag) {
  LocationId Head = Forest.Loops[Loop].Head;
  if (TagOf[Head] != Tag)
    return false;
  for (EdgeId E : G.Locations[Head].In) {
    LocationId From = G.Edges[E].From;
    if (TagOf[From] == Tag && Forest.Innermost[From] == Loop && isLive(E))
      return true;
  }
  return false;
}

/// Follows blank edges from L up to a label, which makes a more meaningful head
/// than a join and lies on the same cycles. The edges may also return to L, as
/// with a `continue` in the condition of a `do`.
LocationId LoopFinder::skipJoins(LocationId L, unsigned Tag) {
  for (const LocationId First = L;;) {
    const Location &Loc = G.Locations[L];
    if (Loc.Label || Loc.Loop || Loc.Out.size() != 1)
      return L;
    const Edge &E = G.Edges[Loc.Out[0]];
    if (E.Op.K != Operation::Kind::Blank || TagOf[E.To] != Tag)
      return L;
    L = E.To;
    if (L == First) // The blank edges form a cycle back to the start.
      return L;
  }
}

LoopFinder::Region LoopFinder::chooseHeads(const Region &Component) {
  unsigned Tag = TagOf[Component.front()];

  // Collect the locations at which the component is entered from outside.
  // Unreachable code has none; then any of its locations can serve as an entry.
  Region Entries;
  for (LocationId L : Component)
    for (EdgeId E : G.Locations[L].In) {
      LocationId From = G.Edges[E].From;
      if (TagOf[From] == Tag || !Reachable[From] || !isLive(E))
        continue;
      Entries.push_back(L);
      break;
    }
  if (Entries.empty())
    Entries = Component;
  llvm::sort(Entries);

  for (LocationId Entry : Entries) {
    unsigned Outermost = LoopForest::NoLoop;
    for (unsigned Loop = Forest.Innermost[Entry];
         Loop != LoopForest::NoLoop && SeenAt[Loop] != Tag;
         Loop = Forest.Loops[Loop].Parent) {
      SeenAt[Loop] = Tag;
      LocationId Head = Forest.Loops[Loop].Head;
      if (TagOf[Head] != Tag && G.Locations[Head].IsLoopHead)
        break; // the enclosing loops already have their heads
      if (hasBackEdge(Loop, Tag))
        Outermost = Loop;
    }
    if (Outermost != LoopForest::NoLoop)
      return {Forest.Loops[Outermost].Head};
  }

  if (Dispatch != NoLocation && TagOf[Dispatch] == Tag) {
    Region Targets;
    for (EdgeId E : G.Locations[Dispatch].Out)
      if (TagOf[G.Edges[E].To] == Tag)
        Targets.push_back(G.Edges[E].To);
    return Targets;
  }

  // Prefer the first label in the source, the likely target of backward jumps.
  LocationId Best = skipJoins(Entries.front(), Tag);
  for (LocationId Entry : Entries) {
    const Location &Loc = G.Locations[Entry];
    if (Loc.Label &&
        (!G.Locations[Best].Label || Loc.Where < G.Locations[Best].Where))
      Best = Entry;
  }
  // The head of a loop statement must not also stand for a cycle around it, to
  // which its ranking function does not apply.
  if (const Stmt *Loop = G.Locations[Best].Loop)
    for (LocationId L : Component)
      if (G.Locations[L].Label &&
          !Context.getSourceManager().isPointWithin(
              G.Locations[L].Where, Loop->getBeginLoc(), Loop->getEndLoc()))
        return {L};
  return {Best};
}

/// The heads of all loops in Component, nested ones as well.
LoopFinder::Region LoopFinder::allHeads(const Region &Component) {
  Region Heads = chooseHeads(Component);
  LocationId Root = Heads.front();
  unsigned Tag = TagOf[Root];
  for (LocationId L : Component)
    Number[L] = 0;

  // Low is reused to count the outgoing edges already visited.
  Region Path{Root};
  Number[Root] = 1;
  Low[Root] = 0;
  OnStack[Root] = true;
  while (!Path.empty()) {
    LocationId L = Path.back();
    if (Low[L] == G.Locations[L].Out.size()) {
      OnStack[L] = false;
      Path.pop_back();
      continue;
    }
    EdgeId E = G.Locations[L].Out[Low[L]++];
    LocationId To = G.Edges[E].To;
    if (TagOf[To] != Tag || !isLive(E))
      continue;
    if (Number[To]) {
      if (OnStack[To])
        Heads.push_back(To);
      continue;
    }
    Number[To] = 1;
    Low[To] = 0;
    OnStack[To] = true;
    Path.push_back(To);
  }
  return Heads;
}

void LoopFinder::run() {
  // Without loop statements and labels there are no cycles.
  if (Forest.Loops.empty() &&
      llvm::none_of(G.Locations, [](const Location &L) { return L.Label; }))
    return;
  size_t N = G.Locations.size();
  Liveness.resize(G.Edges.size());
  Number.resize(N);
  Low.resize(N);
  OnStack.resize(N);
  SeenAt.resize(Forest.Loops.size());
  Reachable = closure(G, G.Entry, /*Forward=*/true,
                      [&](EdgeId E, LocationId) { return isLive(E); });

  Region All(N);
  std::iota(All.begin(), All.end(), 0);
  TagOf.assign(N, ++LastTag);
  llvm::SmallVector<std::pair<Region, unsigned>, 8> Work;
  Work.push_back({std::move(All), 0});
  while (!Work.empty()) {
    const auto [R, Depth] = Work.pop_back_val();
    std::vector<Region> Components = components(R);
    for (LocationId L : R)
      TagOf[L] = 0;
    for (Region &Component : Components) {
      ++LastTag;
      for (LocationId L : Component)
        TagOf[L] = LastTag;
    }
    for (Region &Component : Components) {
      bool Last = Depth == MaxDepth;
      for (LocationId Head :
           Last ? allHeads(Component) : chooseHeads(Component)) {
        assert((Last || llvm::is_contained(Component, Head)) &&
               "a head is outside of its loop");
        G.Locations[Head].IsLoopHead = true;
        G.Locations[Head].LoopDepth = Depth;
        TagOf[Head] = 0;
      }
      llvm::erase_if(Component, [&](LocationId L) { return TagOf[L] == 0; });
      if (!Last && !Component.empty())
        Work.push_back({std::move(Component), Depth + 1});
    }
  }

  for (Location &L : G.Locations)
    if (!L.IsLoopHead)
      L.Loop = nullptr;
}

void transver::findLoopHeads(CFADraft &Draft, ASTContext &Context) {
  LoopFinder(Draft, Context).run();
}

llvm::BitVector transver::reachableLocations(const CFA &C,
                                             ASTContext *Constants) {
  return closure(C, C.Entry, /*Forward=*/true, [&](EdgeId E, LocationId) {
    return !Constants || !isNeverTaken(C.Edges[E], *Constants);
  });
}

llvm::BitVector transver::loopRegion(const CFA &C, LocationId Head,
                                     ASTContext &Context) {
  unsigned Depth = C.Locations[Head].LoopDepth;
  const auto Passes = [&](EdgeId E, LocationId Next) {
    const Location &L = C.Locations[Next];
    return !(L.IsLoopHead && L.LoopDepth < Depth) &&
           !isNeverTaken(C.Edges[E], Context);
  };
  llvm::BitVector Region = closure(C, Head, /*Forward=*/true, Passes);
  Region &= closure(C, Head, /*Forward=*/false, Passes);
  return Region;
}
