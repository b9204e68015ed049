//===- GarbageCollect.cpp - State cleanup and leak detection --------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/shapes/abstraction/GarbageCollect.h"

namespace transver::shape {
namespace {

bool mayHaveNodes(const State &S, const Node &List) {
  return !S.numbers().isAtMost(List.Length, 0);
}

/// Returns true if the complete object N may be, or own, a heap block.
bool holdsBlocks(const State &S, NodeId N) {
  if (S[N].K == Node::ListSegment)
    return mayHaveNodes(S, S[N]);
  bool Holds = S[N].Lifetime == Storage::Heap && S[N].K != Node::Forwarding;
  S.forEachPart(N, [&](NodeId Part) {
    const Node &Obj = S[Part];
    for (size_t I = 0; I < Obj.Segments.size(); ++I)
      Holds |= !Obj.Segments[I].Single && Obj.Segments[I].Each.owns() &&
               !S.numbers().isAtMost(Obj.Segments[I].End, Obj.beginOf(I));
  });
  return Holds;
}

/// The set of complete objects that are reachable from given roots in every
/// concrete state that an abstract state represents. Pointers stored in the
/// summarized elements of a list or array segment are not followed, since the
/// segment may be empty.
class MustReach {
public:
  explicit MustReach(const State &S) : S(S), Ends(2 * S.end()) {}

  /// Adds the root V. Returns true if that makes further heap blocks reachable.
  bool add(const Value &V) {
    if (V.K != Value::Pointer)
      return false;
    const NodeId Root = S.rootOf(V.To);
    const Node &Obj = S[Root];
    const bool IsLast = Obj.K == Node::ListSegment && V.N == AtLast,
               IsNew = !has(Root);
    if (Ends[2 * Root + IsLast])
      return false;
    Ends.set(2 * Root + IsLast);
    bool Adds = IsNew && holdsBlocks(S, Root);
    if (Obj.K != Node::ListSegment) {
      S.forEachPart(Root, [&](NodeId Part) {
        forEachValue(S[Part], [&](const Value &Next) { Adds |= add(Next); });
      });
      return Adds;
    }
    Adds |= add(IsLast ? Obj.Back : Obj.V);
    if (S.numbers().isLess(0, Obj.Length))
      Adds |= add(IsLast ? Obj.V : Obj.Back);
    return Adds;
  }

  /// Adds as roots the static variables, the pointers that the callers of a
  /// recursive function definitely hold (LocalHeap.h), and the frame slots that
  /// satisfy Counts. The library's static variables are never roots.
  void
  addFrames(const ShapeContext &Ctx,
            llvm::function_ref<bool(const Frame &, unsigned Slot)> Counts) {
    for (size_t I = 0; I < S.depth(); ++I)
      for (const auto &[Slot, V] : S.frame(I).Slots)
        if (!I                ? !Ctx.Statics.IsLibrary[Slot]
            : S.frame(I).Func ? Counts(S.frame(I), Slot)
                              : Slot < FirstMayHold)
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
  const Node &Obj = S[N];
  if (Obj.K == Node::ListSegment && !mayHaveNodes(S, Obj)) {
    const Value Out = S.resolved(Obj.V), Back = S.resolved(Obj.Back);
    if (Out.To == N || Back.To == N)
      return;
    Node &Alias = S.edit(N);
    Alias.K = Node::Forwarding;
    Alias.Segments.clear();
    return;
  }
  for (size_t I = Obj.K == Node::Array ? Obj.Segments.size() : 0; I-- > 0;) {
    const Node &Row = S[N];
    if (Row.Segments[I].Single ||
        !S.numbers().isAtMost(Row.Segments[I].End, Row.beginOf(I)))
      continue;
    std::vector<ArraySegment> &Segments = S.edit(N).Segments;
    if (I && I + 1 == Segments.size())
      Segments[I - 1].End = Segments[I].End;
    Segments.erase(Segments.begin() + I);
  }
}

/// Redirects pointers to replaced nodes (Node::Forwarding) to their new
/// targets, and turns pointers to invalid nodes into unknown values.
void resolve(State &S) {
  const auto IsStale = [&](NodeId N) {
    return S[N].K == Node::Forwarding || S[N].K == Node::Invalid;
  };
  const auto IsStaleValue = [&](const Value &V) {
    return V.K == Value::Pointer && IsStale(V.To);
  };
  const auto Resolve = [&](Value &V) {
    V = S.resolved(std::move(V));
    if (IsStaleValue(V))
      V = Value::any();
  };
  for (NodeId N = 1; N < S.end(); ++N)
    if (S.has(N))
      dropEmpty(S, N);
  for (NodeId N = 1; N < S.end(); ++N) {
    if (!S.has(N))
      continue;
    bool IsConcerned = S[N].Elements.LastAccess.has_value();
    forEachValue(S[N], [&](const Value &V) { IsConcerned |= IsStaleValue(V); });
    forEachInto(S[N], [&](const Pattern &P) { IsConcerned |= IsStale(P.To); });
    if (!IsConcerned)
      continue;
    Node &Obj = S.edit(N);
    Obj.Elements.LastAccess.reset();
    forEachValue(Obj, Resolve);
    forEachInto(Obj, [&](Pattern &P) {
      Value To = Value::pointer(P.To);
      Resolve(To);
      P.To = To.To;
      if (To.K != Value::Pointer || To.N != 0 ||
          S[To.To].K == Node::ListSegment)
        P.forget();
    });
  }
  for (size_t I = 0; I < S.depth(); ++I)
    if (llvm::any_of(S.frame(I).Slots, [&](const auto &Slot) {
          return IsStaleValue(Slot.second);
        }))
      for (auto &Slot : S.editFrame(I).Slots)
        Resolve(Slot.second);
}

void sweep(State &S) {
  llvm::BitVector IsReached(S.end());
  for (NodeId N : S.reachableNodes())
    IsReached.set(N);
  for (NodeId N = 1; N < S.end(); ++N)
    if (!IsReached[N])
      S.remove(N);
}

/// Drops dead variables, except those that are pointed to or hold the last
/// reference to a block. Such a block has not leaked yet: the program may exit
/// before the function returns.
void dropDead(State &S, ShapeContext &Ctx) {
  const bool ChecksLeaks = !Ctx.hasAlarm(MayLeak);
  MustReach Held(S);
  if (ChecksLeaks)
    Held.addFrames(Ctx, [](const Frame &F, unsigned Slot) {
      return F.Func->isLive(Slot, F.At);
    });
  llvm::SmallVector<std::tuple<size_t, unsigned, Value>, 8> Dead;
  for (size_t I = 1; I < S.depth(); ++I)
    if (const Frame &F = S.frame(I); F.Func)
      for (const auto &[Slot, V] : F.Slots)
        if (!F.Func->isLive(Slot, F.At)) {
          MustReach With = Held;
          if (ChecksLeaks && With.add(V))
            Held.add(V);
          else
            Dead.emplace_back(I, Slot, V);
        }
  for (const auto &[I, Slot, V] : Dead)
    S.editFrame(I).take(Slot);
  if (!Dead.empty()) {
    const std::vector<NodeId> Reached = S.reachableNodes();
    for (const auto &[I, Slot, V] : Dead)
      if (llvm::is_contained(Reached, V.To)) {
        S.editFrame(I).set(Slot, V);
        Held.add(V);
      }
  }
  if (ChecksLeaks && Held.missesBlocks())
    Ctx.reportLeak();
}

/// Adds the constraints that hold for every node by construction, such as that
/// a string terminator lies within its array. A join may have lost these
/// constraints.
void restoreNodeInvariants(State &S, const ShapeContext &Ctx) {
  const auto AtMost = [&](const LinearExpr &A, const LinearExpr &B) {
    if (S.numbers().evalInterval(B - A).Lo < 0)
      S.editNumbers().addConstraint(B - A, {0, Infinite});
  };
  for (NodeId N = 1; N < S.end(); ++N) {
    if (!S.has(N))
      continue;
    const Node &Obj = S[N];
    if (Obj.K == Node::ListSegment)
      AtMost(Obj.Length, Ctx.maxListLength());
    if (Obj.isArray())
      AtMost(Obj.Length, Ctx.maxObjectSize());
    if (Obj.K == Node::NumericArray)
      AtMost(Obj.Elements.InitLength, Obj.Length);
    if (Obj.Elements.IsString) {
      AtMost(Obj.Elements.FirstNul, Obj.Elements.KnownNul);
      AtMost(Obj.Elements.KnownNul + 1, Obj.Length);
    }
    for (size_t I = 0; Obj.K == Node::Array && I < Obj.Segments.size(); ++I) {
      const ArraySegment &R = Obj.Segments[I];
      AtMost(Obj.beginOf(I) + (R.Single != 0), R.End);
      if (R.Single)
        AtMost(R.End, Obj.beginOf(I) + 1);
    }
  }
}

} // namespace

void collectGarbage(State &S) {
  resolve(S);
  sweep(S);
}

void collectGarbage(State &S, ShapeContext &Ctx) {
  resolve(S);
  if (!Ctx.hasAlarm(MayLeak)) {
    MustReach Held(S);
    Held.addFrames(Ctx, [](const Frame &, unsigned) { return true; });
    if (Held.missesBlocks())
      Ctx.reportLeak();
  }
  sweep(S);
}

void simplify(State &S, const ShapeContext &Ctx) {
  S.Recent = {};
  restoreNodeInvariants(S, Ctx);
  const auto Solve = [&] {
    while (findEquality(S.numbers())) {
      const auto Solved = S.editNumbers().eliminateEquality();
      S.updateExprs(
          [&](const LinearExpr &L) { return L.coefficientOf(Solved.first); },
          [&](LinearExpr &L) { L.substitute(Solved.first, Solved.second); });
    }
  };
  Solve();
  llvm::SmallDenseSet<Symbol, 32> Needed;
  S.updateExprs(
      [&](const LinearExpr &L) {
        for (const Term &T : L.Terms)
          Needed.insert(T.S);
        return false;
      },
      [](LinearExpr &) {});
  if (Needed.size() == S.numbers().symbols().size())
    return;
  S.editNumbers().project([&](Symbol Each) { return Needed.count(Each); });
  Solve();
}

bool normalize(State &S, ShapeContext &Ctx) {
  if (S.numbers().isEmpty())
    return false;
  resolve(S);
  dropDead(S, Ctx);
  sweep(S);
  simplify(S, Ctx);
  return !S.numbers().isEmpty();
}

void checkExit(State S, ShapeContext &Ctx) {
  if (S.numbers().isEmpty())
    return;
  resolve(S);
  MustReach Held(S);
  if (Held.missesBlocks())
    Ctx.reportAlarm(MayLeaveUnfreed,
                    "an allocation may not be freed before the program exits");
  Held.addFrames(Ctx, [](const Frame &, unsigned Slot) {
    return Slot < FunctionInfo::Values;
  });
  if (Held.missesBlocks())
    Ctx.reportLeak();
}

} // namespace transver::shape
