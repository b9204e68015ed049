//===- StateSet.cpp - Disjunctions of states, one per shape ---------------===//

#include "analysis/shape/abstraction/StateSet.h"
#include "analysis/shape/domain/Patterns.h"
#include "analysis/shape/abstraction/GarbageCollect.h"

namespace transver::shape {
namespace {

using Stops = llvm::SmallVector<Int, 8>;

/// Returns a key that encodes S without its numeric values. Constants that
/// steer control flow, such as flags and return codes, are part of the key.
std::string shapeOf(const State &S, llvm::ArrayRef<NodeId> Order,
                    const Program &P) {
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
      Append(2 * Numbers[V.To] + (S[V.To].K == Node::Chain && V.N == AtLast));
  };
  const auto AppendSignal = [&](const Value &V) {
    const bool IsSignal =
        V.N.isConstant() &&
        (magnitude(V.N.Constant) <= 1 || P.Constants.mayBeMode(V.N.Constant));
    if (V.K != Value::Number)
      return;
    Append(IsSignal);
    if (IsSignal)
      Append(V.N.Constant);
  };
  for (size_t I = 0; I < S.depth(); ++I) {
    const Frame &F = S.frame(I);
    AppendAddress(F.Of);
    Append(F.At);
    Append(F.Slots.size());
    for (const auto &[Slot, V] : F.Slots) {
      Append(Slot);
      AppendValue(V);
      // The result of a library function is correlated with its side effects.
      if (Slot == Code::Result && F.Of && F.Of->IsOfLibrary && V.N.isConstant())
        Append(V.N.Constant);
      else if (F.Of && (Slot == Code::Result || Slot >= Code::Values))
        AppendSignal(V);
      else if (F.Of && F.Of->isFlag(Slot))
        AppendSignal(S[V.To].V);
    }
  }
  for (NodeId N : Order) {
    const Node &Own = S[N];
    Append(Own.K);
    Append(Own.Lives);
    AppendAddress(Own.T);
    Append(static_cast<char>(Own.Has.IsText |
                             Own.Has.Measured.has_value() << 1 |
                             (Own.K == Node::Blob && Own.V.isNull()) << 2 |
                             Own.Sides.has_value() << 3));
    Append(static_cast<unsigned>(Own.Members.size() + Own.Runs.size()));
    forEachValue(Own, AppendValue);
    const bool IsMode = Own.K == Node::Cell && Own.V.K == Value::Number &&
                        Own.V.N.isConstant() &&
                        P.Constants.isMode(Own.Name, Own.V.N.Constant);
    Append(IsMode);
    if (IsMode)
      Append(Own.V.N.Constant);
    for (const Run &R : Own.Runs) {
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
  Comparison(State &Old, State &New, std::vector<NodeId> OfNew,
             const Program &P,
             const llvm::DenseMap<const clang::ValueDecl *, Range> &AtFirst)
      : Old(Old), New(New), P(P), AtFirst(AtFirst), OfOld(Old.inOrder()),
        OfNew(std::move(OfNew)) {
    for (NodeId N : OfOld)
      if (const Node &Own = Old[N];
          Own.isArray() && Own.Length.isConstant() && !Own.Has.Literal)
        Lengths.append({Own.Length.Constant - 1, Own.Length.Constant});
  }

  /// Joins everything except the linear expressions of New into Old. Returns
  /// true if Old changed.
  bool weakenDetails(bool Widens) {
    Stops At;
    if (Widens) {
      At = Lengths;
      At.append(
          {-1, 0, 1, (Int(1) << 31) - 1, P.largestSize() - 1, P.largestSize()});
    }
    bool HasChanged = false;
    for (size_t I = 0; I < OfOld.size(); ++I) {
      if (Old[OfOld[I]].K != Node::Flat && Old[OfOld[I]].Runs.empty() &&
          Old[OfOld[I]].IsReadOnly == New[OfNew[I]].IsReadOnly)
        continue;
      Node &Own = Old.edit(OfOld[I]), &Other = New.edit(OfNew[I]);
      HasChanged |= Other.IsReadOnly && !std::exchange(Own.IsReadOnly, true);
      HasChanged |= Own.Has.Literal != Other.Has.Literal &&
                    std::exchange(Own.Has.Literal, nullptr);
      HasChanged |= weaken(Own.Has.Values, Other.Has.Values, At);
      for (size_t R = 0; R < Own.Runs.size(); ++R)
        if (!Own.Runs[R].Single)
          HasChanged |= weaken(Own.Runs[R].Each, Other.Runs[R].Each, At);
    }
    return HasChanged;
  }

  /// Returns the corresponding expressions. Those of variables come first, so
  /// that the hull expresses the others in terms of them.
  std::vector<Pair> places() const {
    std::vector<Pair> All;
    for (size_t I = 0; I < OfOld.size(); ++I) {
      size_t Next = All.size();
      forEachTerm(Old[OfOld[I]],
                  [&](const Linear &L) { All.push_back({L, 0, {}}); });
      forEachTerm(New[OfNew[I]], [&](const Linear &L) {
        Pair &Both = All[Next++];
        Both.New = L;
        if (Both.Old != Both.New || !L.isConstant())
          Both.Stops = stopsOf(Old[OfOld[I]]);
      });
    }
    for (size_t I = 0; I < Old.depth(); ++I)
      for (size_t J = 0; J < Old.frame(I).Slots.size(); ++J)
        All.push_back({Old.frame(I).Slots[J].second.N,
                       New.frame(I).Slots[J].second.N,
                       {0, P.largestSize()}});
    return All;
  }

  /// Stores Values into Old, in the order of pairs().
  void put(llvm::ArrayRef<Linear> Values) {
    const Linear *Next = Values.begin();
    for (NodeId N : OfOld) {
      const Linear *Peek = Next;
      bool Differs = false;
      forEachTerm(Old[N], [&](const Linear &L) { Differs |= L != *Peek++; });
      if (Differs)
        forEachTerm(Old.edit(N), [&](Linear &L) { L = *Next++; });
      Next = Peek;
    }
    for (size_t I = 0; I < Old.depth(); ++I)
      for (size_t J = 0; J < Old.frame(I).Slots.size(); ++J, ++Next)
        if (Old.frame(I).Slots[J].second.N != *Next)
          Old.editFrame(I).Slots[J].second.N = *Next;
  }

private:
  Stops stopsOf(const Node &Own) const {
    Stops All = {-1, 0, 1};
    if (Own.K == Node::Cell && Own.T->isIntegerType()) {
      const Range Limits = P.rangeOf(Own.T, Own.Name);
      All.append({Limits.Lo, Limits.Hi});
      for (Int Constant : P.Constants.comparedWith(Own.Name))
        All.append({Constant - 1, Constant, Constant + 1});
      All.append(Lengths);
      if (const auto Was = AtFirst.find(Own.Name); Was != AtFirst.end())
        All.append({Was->second.Lo, Was->second.Hi});
      llvm::erase_if(All, [&](Int Stop) { return !Limits.has(Stop); });
      return All;
    }
    const Node &Array = Own.K == Node::Cell ? Old[Own.V.To] : Own;
    const Int Most =
        Array.K == Node::Chain ? P.mostNodes()
        : Array.isArray() && Array.Length.isConstant()
            ? Array.Length.Constant
            : P.largestSize() /
                  std::max<int64_t>(Array.T ? P.sizeOf(Array.T) : 1, 1);
    All.append({Most - 1, Most});
    return All;
  }

  State &Old, &New;
  const Program &P;
  const llvm::DenseMap<const clang::ValueDecl *, Range> &AtFirst;
  const std::vector<NodeId> OfOld, OfNew;
  Stops Lengths; ///< Thresholds from the lengths of the state's arrays.
};

} // namespace

StateSet::Added StateSet::add(State New, llvm::StringRef Tag) {
  std::vector<NodeId> Order = New.inOrder();
  constexpr size_t MaxShapes = 800, MaxNodesInState = 3000;
  constexpr unsigned BeforeWidening = 2, BeforeLast = 10, MaxHulls = 200;
  if (Entries.size() > MaxShapes || Order.size() > MaxNodesInState)
    P.giveUp("memory has too many shapes");
  // Without folding and widening, states grow and each step becomes more
  // expensive.
  constexpr size_t FewRelations = 8;
  if (P.Unrolls && New.known().relations().size() > FewRelations)
    P.giveUp("its numbers have many relations");
  P.spend(P.Unrolls ? Order.size() / 8 : 0);
  std::string Key = shapeOf(New, Order, P) + Tag.str();
  for (NodeId N : Order)
    if (const Node &Own = New[N]; P.Unrolls && Own.K == Node::Cell)
      Key += Own.V.N.isConstant()
                 ? std::to_string(int64_t(Own.V.N.Constant)) + ","
                 : ",";
  const auto [Known, IsNew] = ByShape.try_emplace(Key, Entries.size());
  if (IsNew) {
    Entries.push_back({std::move(New)});
    return {Known->second, true, Solution()};
  }
  Entry &Old = Entries[Known->second];
  Comparison Both(Old.S, New, std::move(Order), P, AtFirst);
  const bool HasChanged =
      Both.weakenDetails(Widens && (Old.Hulls || Old.HasWeakened));
  const std::vector<Pair> Places = Both.places();
  if (std::optional<Solution> Values =
          includes(Old.S.known(), New.known(), Places)) {
    Old.HasWeakened |= HasChanged;
    return {Known->second, HasChanged, std::move(*Values)};
  }
  const Widening How = !Widens                               ? Widening::None
                       : Old.Hulls < BeforeWidening * P.Care ? Widening::Slopes
                       : Old.Hulls < BeforeLast * P.Care     ? Widening::Bounds
                                                             : Widening::All;
  if (++Old.Hulls > MaxHulls && Widens)
    P.giveUp("no bounds of its numbers were found that last");
  // Charge the approximate cost of the hull.
  P.spend(Places.size() * (4 + Old.S.known().relations().size()) / 8);
  std::vector<Linear> Values;
  Polyhedron Hull = hull(Old.S.known(), New.known(), Places, How, Values);
  Old.S.learn() = std::move(Hull);
  Both.put(Values);
  simplify(Old.S, P);
  return {Known->second, true, Solution()};
}

void StateSet::beginToWiden() {
  if (std::exchange(Widens, true))
    return;
  for (Entry &E : Entries) {
    E.Hulls = 0;
    E.HasWeakened = false;
    for (NodeId N : E.S.inOrder())
      if (const Node &Own = E.S[N];
          Own.Name && Own.K == Node::Cell && Own.V.K == Value::Number) {
        Range &Was = AtFirst.try_emplace(Own.Name, Range::none()).first->second;
        Was = Was.hull(E.S.known().range(Own.V.N));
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
