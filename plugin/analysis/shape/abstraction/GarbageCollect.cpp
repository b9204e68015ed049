//===- GarbageCollect.cpp - State cleanup and leak detection --------------===//

#include "analysis/shape/abstraction/GarbageCollect.h"

namespace transver::shape {
namespace {

bool mayHaveNodes(const State &S, const Node &Chain) {
  return !S.known().isAtMost(Chain.Length, 0);
}

/// Returns true if the complete object N may be, or own, a heap block.
bool holdsBlocks(const State &S, NodeId N) {
  if (S[N].K == Node::Chain)
    return mayHaveNodes(S, S[N]);
  bool Holds = S[N].Lives == Storage::Heap && S[N].K != Node::Alias;
  S.forEachPart(N, [&](NodeId Part) {
    const Node &Own = S[Part];
    for (size_t I = 0; I < Own.Runs.size(); ++I)
      Holds |= !Own.Runs[I].Single && Own.Runs[I].Each.owns() &&
               !S.known().isAtMost(Own.Runs[I].End, Own.beginOf(I));
  });
  return Holds;
}

/// The complete objects that are reachable from given roots in every concrete
/// state that S represents. Pointers in patterns do not count, since a segment
/// may be empty.
class SurelyReached {
public:
  explicit SurelyReached(const State &S) : S(S), Ends(2 * S.end()) {}

  /// Adds the root V. Returns true if that makes further heap blocks reachable.
  bool add(const Value &V) {
    if (V.K != Value::Pointer)
      return false;
    const NodeId Root = S.rootOf(V.To);
    const Node &Own = S[Root];
    const bool IsLast = Own.K == Node::Chain && V.N == AtLast,
               IsNew = !has(Root);
    if (Ends[2 * Root + IsLast])
      return false;
    Ends.set(2 * Root + IsLast);
    bool Adds = IsNew && holdsBlocks(S, Root);
    if (Own.K != Node::Chain) {
      S.forEachPart(Root, [&](NodeId Part) {
        forEachValue(S[Part], [&](const Value &Next) { Adds |= add(Next); });
      });
      return Adds;
    }
    Adds |= add(IsLast ? Own.Back : Own.V);
    if (S.known().isLess(0, Own.Length))
      Adds |= add(IsLast ? Own.V : Own.Back);
    return Adds;
  }

  /// Adds as roots the static variables, the definite cutpoints, and the
  /// function slots that satisfy Counts. The library's static variables are
  /// never roots.
  void
  addFrames(const Program &P,
            llvm::function_ref<bool(const Frame &, unsigned Slot)> Counts) {
    for (size_t I = 0; I < S.depth(); ++I)
      for (const auto &[Slot, V] : S.frame(I).Slots)
        if (!I              ? !P.Statics.IsOfLibrary[Slot]
            : S.frame(I).Of ? Counts(S.frame(I), Slot)
                            : Slot < FirstUnsure)
          add(V);
  }

  bool has(NodeId N) const { return Ends[2 * N] || Ends[2 * N + 1]; }
  bool missesBlocks() const {
    for (NodeId N = 1; N < S.end(); ++N)
      if (S.has(N) && !S[N].Parent && !has(N) && holdsBlocks(S, N))
        return true;
    return false;
  }

private:
  const State &S;
  llvm::BitVector Ends;
};

void dropEmpty(State &S, NodeId N) {
  const Node &Own = S[N];
  if (Own.K == Node::Chain && !mayHaveNodes(S, Own)) {
    const Value Out = S.resolved(Own.V), Back = S.resolved(Own.Back);
    if (Out.To == N || Back.To == N)
      return;
    Node &Alias = S.edit(N);
    Alias.K = Node::Alias;
    Alias.Runs.clear();
    return;
  }
  for (size_t I = Own.K == Node::Row ? Own.Runs.size() : 0; I-- > 0;) {
    const Node &Row = S[N];
    if (Row.Runs[I].Single ||
        !S.known().isAtMost(Row.Runs[I].End, Row.beginOf(I)))
      continue;
    std::vector<Run> &Runs = S.edit(N).Runs;
    if (I && I + 1 == Runs.size())
      Runs[I - 1].End = Runs[I].End;
    Runs.erase(Runs.begin() + I);
  }
}

/// Removes references to forwarding and invalid nodes.
void resolve(State &S) {
  const auto IsStale = [&](NodeId N) {
    return S[N].K == Node::Alias || S[N].K == Node::Gone;
  };
  const auto Needs = [&](const Value &V) {
    return V.K == Value::Pointer && IsStale(V.To);
  };
  const auto Mend = [&](Value &V) {
    V = S.resolved(std::move(V));
    if (Needs(V))
      V = Value::any();
  };
  for (NodeId N = 1; N < S.end(); ++N)
    if (S.has(N))
      dropEmpty(S, N);
  for (NodeId N = 1; N < S.end(); ++N) {
    if (!S.has(N))
      continue;
    bool IsConcerned = S[N].Has.Seen.has_value();
    forEachValue(S[N], [&](const Value &V) { IsConcerned |= Needs(V); });
    forEachInto(S[N], [&](const Pattern &P) { IsConcerned |= IsStale(P.To); });
    if (!IsConcerned)
      continue;
    Node &Own = S.edit(N);
    Own.Has.Seen.reset();
    forEachValue(Own, Mend);
    forEachInto(Own, [&](Pattern &P) {
      Value To = Value::pointer(P.To);
      Mend(To);
      P.To = To.To;
      if (To.K == Value::Pointer && To.N == 0 && S[To.To].K != Node::Chain)
        return;
      const clang::Type *const T = P.T;
      P = Pattern();
      P.K = Pattern::Any;
      P.T = T;
    });
  }
  for (size_t I = 0; I < S.depth(); ++I)
    if (llvm::any_of(S.frame(I).Slots,
                     [&](const auto &Slot) { return Needs(Slot.second); }))
      for (auto &Slot : S.editFrame(I).Slots)
        Mend(Slot.second);
}

void sweep(State &S) {
  llvm::BitVector IsReached(S.end());
  for (NodeId N : S.inOrder())
    IsReached.set(N);
  for (NodeId N = 1; N < S.end(); ++N)
    if (!IsReached[N])
      S.remove(N);
}

/// Drops dead variables, except those that are pointed to or hold the last
/// reference to a block. Such a block has not leaked yet: the program may exit
/// before the function returns.
void dropDead(State &S, Program &P) {
  const bool AsksLost = !P.doubts(MayLose);
  SurelyReached Held(S);
  if (AsksLost)
    Held.addFrames(P, [](const Frame &F, unsigned Slot) {
      return F.Of->isLive(Slot, F.At);
    });
  llvm::SmallVector<std::tuple<size_t, unsigned, Value>, 8> Dead;
  for (size_t I = 1; I < S.depth(); ++I)
    if (const Frame &F = S.frame(I); F.Of)
      for (const auto &[Slot, V] : F.Slots)
        if (!F.Of->isLive(Slot, F.At)) {
          SurelyReached With = Held;
          if (AsksLost && With.add(V))
            Held.add(V);
          else
            Dead.emplace_back(I, Slot, V);
        }
  for (const auto &[I, Slot, V] : Dead)
    S.editFrame(I).take(Slot);
  if (!Dead.empty()) {
    const std::vector<NodeId> Reached = S.inOrder();
    for (const auto &[I, Slot, V] : Dead)
      if (llvm::is_contained(Reached, V.To)) {
        S.editFrame(I).set(Slot, V);
        Held.add(V);
      }
  }
  if (AsksLost && Held.missesBlocks())
    P.doubtBlock();
}

/// Restores the constraints that hold for all nodes by construction, since a
/// join may have lost them.
void recall(State &S, const Program &P) {
  const auto AtMost = [&](const Linear &A, const Linear &B) {
    if (S.known().roughly(B - A).Lo < 0)
      S.learn().note(B - A, {0, Infinite});
  };
  for (NodeId N = 1; N < S.end(); ++N) {
    if (!S.has(N))
      continue;
    const Node &Own = S[N];
    if (Own.K == Node::Chain)
      AtMost(Own.Length, P.mostNodes());
    if (Own.isArray())
      AtMost(Own.Length, P.largestSize());
    if (Own.K == Node::Flat)
      AtMost(Own.Has.Set, Own.Length);
    if (Own.Has.IsText) {
      AtMost(Own.Has.First, Own.Has.Far);
      AtMost(Own.Has.Far + 1, Own.Length);
    }
    for (size_t I = 0; Own.K == Node::Row && I < Own.Runs.size(); ++I) {
      const Run &R = Own.Runs[I];
      AtMost(Own.beginOf(I) + (R.Single != 0), R.End);
      if (R.Single)
        AtMost(R.End, Own.beginOf(I) + 1);
    }
  }
}

} // namespace

void collect(State &S) {
  resolve(S);
  sweep(S);
}

void collect(State &S, Program &P) {
  resolve(S);
  if (!P.doubts(MayLose)) {
    SurelyReached Held(S);
    Held.addFrames(P, [](const Frame &, unsigned) { return true; });
    if (Held.missesBlocks())
      P.doubtBlock();
  }
  sweep(S);
}

void simplify(State &S, const Program &P) {
  S.Recent = {};
  recall(S, P);
  const auto Solve = [&] {
    while (solvedIn(S.known())) {
      const auto Solved = S.learn().takeSolved();
      S.changeTerms([&](const Linear &L) { return L.factorOf(Solved.first); },
                    [&](Linear &L) { L.replace(Solved.first, Solved.second); });
    }
  };
  Solve();
  llvm::SmallDenseSet<Symbol, 32> Needed;
  S.changeTerms(
      [&](const Linear &L) {
        for (const Term &T : L.Of)
          Needed.insert(T.S);
        return false;
      },
      [](Linear &) {});
  if (Needed.size() == S.known().symbols().size())
    return;
  S.learn().keepOnly([&](Symbol Each) { return Needed.count(Each); });
  Solve();
}

bool tidy(State &S, Program &P) {
  if (S.known().isEmpty())
    return false;
  resolve(S);
  dropDead(S, P);
  sweep(S);
  simplify(S, P);
  return !S.known().isEmpty();
}

void judgeEnd(State S, Program &P) {
  if (S.known().isEmpty())
    return;
  resolve(S);
  SurelyReached Held(S);
  if (Held.missesBlocks())
    P.doubt(MayKeep, "a block may not be freed at the end");
  Held.addFrames(
      P, [](const Frame &, unsigned Slot) { return Slot < Code::Values; });
  if (Held.missesBlocks())
    P.doubtBlock();
}

} // namespace transver::shape
