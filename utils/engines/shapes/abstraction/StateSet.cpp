//===- StateSet.cpp - Disjunctions of states, one per shape ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/shapes/abstraction/StateSet.h"
#include "engines/shapes/abstraction/GarbageCollect.h"
#include "engines/shapes/domain/Patterns.h"

namespace transver::shape {
namespace {

using ThresholdList = llvm::SmallVector<Int, 8>;

/// Returns a key that encodes S without its numeric values. Constants that
/// steer control flow, such as flags and return codes, are part of the key.
std::string shapeOf(const State &S, llvm::ArrayRef<NodeId> Order,
                    const ShapeContext &Ctx) {
  std::vector<unsigned> Numbers(S.end());
  for (unsigned I = 0; I < Order.size(); ++I)
    Numbers[Order[I]] = I;
  std::string Key;
  const auto Append = [&](auto Plain) {
    Key.append(reinterpret_cast<const char *>(&Plain), sizeof Plain);
  };
  const auto AppendAddress = [&](const void *Address) {
    Append(reinterpret_cast<uintptr_t>(Address));
  };
  const auto AppendValue = [&](const Value &V) {
    Append(V.K);
    if (V.K == Value::Function)
      AppendAddress(V.F);
    if (V.K == Value::Pointer)
      Append(2 * Numbers[V.To] +
             (S[V.To].K == Node::ListSegment && V.N == AtLast));
  };
  const auto AppendSignal = [&](const Value &V) {
    const bool IsSignal =
        V.N.isConstant() &&
        (magnitude(V.N.Constant) <= 1 || Ctx.Constants.mayBeMode(V.N.Constant));
    if (V.K != Value::Number)
      return;
    Append(IsSignal);
    if (IsSignal)
      Append(V.N.Constant);
  };
  for (size_t I = 0; I < S.depth(); ++I) {
    const Frame &F = S.frame(I);
    AppendAddress(F.Func);
    Append(F.At);
    Append(F.Slots.size());
    for (const auto &[Slot, V] : F.Slots) {
      Append(Slot);
      AppendValue(V);
      // Do not join states in which a library function returns different
      // constants, because the side effects of the function are correlated with
      // its result.
      if (Slot == FunctionInfo::Result && F.Func && F.Func->IsLibrary &&
          V.N.isConstant())
        Append(V.N.Constant);
      else if (F.Func &&
               (Slot == FunctionInfo::Result || Slot >= FunctionInfo::Values))
        AppendSignal(V);
      else if (F.Func && F.Func->isFlag(Slot))
        AppendSignal(S[V.To].V);
    }
  }
  for (NodeId N : Order) {
    const Node &Obj = S[N];
    Append(Obj.K);
    Append(Obj.Lifetime);
    AppendAddress(Obj.T);
    Append(static_cast<char>(Obj.Elements.IsString |
                             Obj.Elements.LastScan.has_value() << 1 |
                             (Obj.K == Node::Untyped && Obj.V.isNull()) << 2 |
                             Obj.Dimensions.has_value() << 3));
    Append(static_cast<unsigned>(Obj.Members.size() + Obj.Segments.size()));
    forEachValue(Obj, AppendValue);
    const bool IsMode = Obj.K == Node::Cell && Obj.V.K == Value::Number &&
                        Obj.V.N.isConstant() &&
                        Ctx.Constants.isMode(Obj.Name, Obj.V.N.Constant);
    Append(IsMode);
    if (IsMode)
      Append(Obj.V.N.Constant);
    for (const ArraySegment &R : Obj.Segments) {
      Append(R.Single != 0);
      if (!R.Single)
        appendKind(R.Each, [&](NodeId To) { return Numbers[To]; }, Key);
    }
  }
  return Key;
}

/// Pairs up the nodes and expressions of two states of the same shape.
class Comparison {
public:
  Comparison(
      State &Old, State &New, std::vector<NodeId> OfNew,
      const ShapeContext &Ctx,
      const llvm::DenseMap<const clang::ValueDecl *, Interval> &EntryBounds)
      : Old(Old), New(New), Ctx(Ctx), EntryBounds(EntryBounds),
        OfOld(Old.reachableNodes()), OfNew(std::move(OfNew)) {
    for (NodeId N : OfOld)
      if (const Node &Obj = Old[N];
          Obj.isArray() && Obj.Length.isConstant() && !Obj.Elements.Literal)
        Lengths.append({Obj.Length.Constant - 1, Obj.Length.Constant});
  }

  /// Weakens the state Old so that it covers the state New in everything except
  /// the linear expressions, which are joined separately. Returns true if Old
  /// changed.
  bool weakenDetails(bool Widens) {
    ThresholdList At;
    if (Widens) {
      At = Lengths;
      At.append({-1, 0, 1, (Int(1) << 31) - 1, Ctx.maxObjectSize() - 1,
                 Ctx.maxObjectSize()});
    }
    bool HasChanged = false;
    for (size_t I = 0; I < OfOld.size(); ++I) {
      if (Old[OfOld[I]].K != Node::NumericArray &&
          Old[OfOld[I]].Segments.empty() &&
          Old[OfOld[I]].IsReadOnly == New[OfNew[I]].IsReadOnly)
        continue;
      Node &Obj = Old.edit(OfOld[I]), &Other = New.edit(OfNew[I]);
      HasChanged |= Other.IsReadOnly && !std::exchange(Obj.IsReadOnly, true);
      HasChanged |= Obj.Elements.Literal != Other.Elements.Literal &&
                    std::exchange(Obj.Elements.Literal, nullptr);
      HasChanged |= weaken(Obj.Elements.Values, Other.Elements.Values, At);
      for (size_t R = 0; R < Obj.Segments.size(); ++R)
        if (!Obj.Segments[R].Single)
          HasChanged |=
              weaken(Obj.Segments[R].Each, Other.Segments[R].Each, At);
    }
    return HasChanged;
  }

  /// Returns the pairs of linear expressions at corresponding positions of the
  /// two states. The expressions of variables come first, so that hull()
  /// expresses the other values in terms of the variables.
  std::vector<ValuePair> pairs() const {
    std::vector<ValuePair> All;
    for (size_t I = 0; I < OfOld.size(); ++I) {
      size_t Next = All.size();
      forEachExpr(Old[OfOld[I]],
                  [&](const LinearExpr &L) { All.push_back({L, 0, {}}); });
      forEachExpr(New[OfNew[I]], [&](const LinearExpr &L) {
        ValuePair &Both = All[Next++];
        Both.New = L;
        if (Both.Old != Both.New || !L.isConstant())
          Both.Thresholds = thresholdsOf(Old[OfOld[I]]);
      });
    }
    for (size_t I = 0; I < Old.depth(); ++I)
      for (size_t J = 0; J < Old.frame(I).Slots.size(); ++J)
        All.push_back({Old.frame(I).Slots[J].second.N,
                       New.frame(I).Slots[J].second.N,
                       {0, Ctx.maxObjectSize()}});
    return All;
  }

  /// Replaces the linear expressions of the state Old with \p Values, which
  /// must be in the order that pairs() returns.
  void put(llvm::ArrayRef<LinearExpr> Values) {
    const LinearExpr *Next = Values.begin();
    for (NodeId N : OfOld) {
      const LinearExpr *Peek = Next;
      bool Differs = false;
      forEachExpr(Old[N],
                  [&](const LinearExpr &L) { Differs |= L != *Peek++; });
      if (Differs)
        forEachExpr(Old.edit(N), [&](LinearExpr &L) { L = *Next++; });
      Next = Peek;
    }
    for (size_t I = 0; I < Old.depth(); ++I)
      for (size_t J = 0; J < Old.frame(I).Slots.size(); ++J, ++Next)
        if (Old.frame(I).Slots[J].second.N != *Next)
          Old.editFrame(I).Slots[J].second.N = *Next;
  }

private:
  ThresholdList thresholdsOf(const Node &Obj) const {
    ThresholdList All = {-1, 0, 1};
    if (Obj.K == Node::Cell && Obj.T->isIntegerType()) {
      const Interval Limits = Ctx.rangeOf(Obj.T, Obj.Name);
      All.append({Limits.Lo, Limits.Hi});
      for (Int Constant : Ctx.Constants.comparedWith(Obj.Name))
        All.append({Constant - 1, Constant, Constant + 1});
      All.append(Lengths);
      if (const auto Was = EntryBounds.find(Obj.Name); Was != EntryBounds.end())
        All.append({Was->second.Lo, Was->second.Hi});
      llvm::erase_if(
          All, [&](Int Threshold) { return !Limits.contains(Threshold); });
      return All;
    }
    const Node &Array = Obj.K == Node::Cell ? Old[Obj.V.To] : Obj;
    const Int Max =
        Array.K == Node::ListSegment ? Ctx.maxListLength()
        : Array.isArray() && Array.Length.isConstant()
            ? Array.Length.Constant
            : Ctx.maxObjectSize() /
                  std::max<int64_t>(Array.T ? Ctx.sizeOf(Array.T) : 1, 1);
    All.append({Max - 1, Max});
    return All;
  }

  State &Old, &New;
  const ShapeContext &Ctx;
  const llvm::DenseMap<const clang::ValueDecl *, Interval> &EntryBounds;
  const std::vector<NodeId> OfOld, OfNew;
  ThresholdList Lengths; ///< Thresholds from the lengths of the state's arrays.
};

} // namespace

StateSet::Added StateSet::add(State New, llvm::StringRef Tag) {
  std::vector<NodeId> Order = New.reachableNodes();
  constexpr size_t MaxShapes = 800, MaxNodesInState = 3000;
  constexpr unsigned BeforeWidening = 2, BeforeLast = 10, MaxHulls = 200;
  if (Entries.size() > MaxShapes || Order.size() > MaxNodesInState)
    Ctx.giveUp("too many heap shapes");
  // When loops are unrolled, states are neither folded nor widened, so they
  // grow and each step becomes more expensive. Limit their size.
  constexpr size_t FewRelations = 8;
  if (Ctx.Unrolls && New.numbers().constraints().size() > FewRelations)
    Ctx.giveUp("too many linear constraints to unroll loops");
  Ctx.spend(Ctx.Unrolls ? Order.size() / 8 : 0);
  std::string Key = shapeOf(New, Order, Ctx) + Tag.str();
  for (NodeId N : Order)
    if (const Node &Obj = New[N]; Ctx.Unrolls && Obj.K == Node::Cell)
      Key += Obj.V.N.isConstant()
                 ? std::to_string(int64_t(Obj.V.N.Constant)) + ","
                 : ",";
  const auto [Known, IsNew] = ByShape.try_emplace(Key, Entries.size());
  if (IsNew) {
    Entries.push_back({std::move(New)});
    return {Known->second, true, Substitution()};
  }
  Entry &Old = Entries[Known->second];
  Comparison Both(Old.S, New, std::move(Order), Ctx, EntryBounds);
  const bool HasChanged =
      Both.weakenDetails(Widens && (Old.Hulls || Old.HasWeakened));
  const std::vector<ValuePair> Pairs = Both.pairs();
  if (std::optional<Substitution> Values =
          includes(Old.S.numbers(), New.numbers(), Pairs)) {
    Old.HasWeakened |= HasChanged;
    return {Known->second, HasChanged, std::move(*Values)};
  }
  const Widening How =
      !Widens                                      ? Widening::None
      : Old.Hulls < BeforeWidening * Ctx.Precision ? Widening::Slopes
      : Old.Hulls < BeforeLast * Ctx.Precision     ? Widening::Bounds
                                                   : Widening::All;
  if (++Old.Hulls > MaxHulls && Widens)
    Ctx.giveUp("widening did not converge");
  // Deduct the approximate cost of computing the hull from the step budget.
  Ctx.spend(Pairs.size() * (4 + Old.S.numbers().constraints().size()) / 8);
  std::vector<LinearExpr> Values;
  Polyhedron Hull = hull(Old.S.numbers(), New.numbers(), Pairs, How, Values);
  Old.S.editNumbers() = std::move(Hull);
  Both.put(Values);
  simplify(Old.S, Ctx);
  return {Known->second, true, Substitution()};
}

void StateSet::beginToWiden() {
  if (std::exchange(Widens, true))
    return;
  for (Entry &E : Entries) {
    E.Hulls = 0;
    E.HasWeakened = false;
    for (NodeId N : E.S.reachableNodes())
      if (const Node &Obj = E.S[N];
          Obj.Name && Obj.K == Node::Cell && Obj.V.K == Value::Number) {
        Interval &Was =
            EntryBounds.try_emplace(Obj.Name, Interval::empty()).first->second;
        Was = Was.join(E.S.numbers().bounds(Obj.V.N));
      }
  }
}

std::vector<State> StateSet::states() const {
  std::vector<State> All;
  for (const Entry &E : Entries)
    All.push_back(E.S);
  return All;
}

} // namespace transver::shape
