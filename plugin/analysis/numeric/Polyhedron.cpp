//===- Polyhedron.cpp - Conjunctions of linear constraints ----------------===//

#include "analysis/numeric/Polyhedron.h"
#include "llvm/ADT/STLExtras.h"

namespace transver::linear {

Symbol newSymbol() {
  static thread_local Symbol Last = 0;
  return ++Last;
}

static bool mentions(const Relation &R, Symbol S) {
  return llvm::any_of(R.Of, [&](const Term &T) { return T.S == S; });
}

const Bounded *Polyhedron::find(Symbol S) const {
  const auto *At =
      llvm::partition_point(Symbols, [&](const Bounded &B) { return B.S < S; });
  return At != Symbols.end() && At->S == S ? At : nullptr;
}

void Polyhedron::declare(Symbol S, Range Is) {
  IsEmpty |= Is.isEmpty();
  Symbols.insert(
      llvm::partition_point(Symbols, [&](const Bounded &B) { return B.S < S; }),
      {S, Is.isEmpty() ? Range{0, 0} : Is});
}

Linear Polyhedron::any(Range Is) {
  if (Is.Lo == Is.Hi)
    return Is.Lo;
  const Symbol S = newSymbol();
  declare(S, Is);
  return Linear::symbol(S);
}

Simplex &Polyhedron::tableau() const {
  if (!Tableau) {
    std::vector<Bounded> Related;
    llvm::copy_if(Symbols, std::back_inserter(Related), [&](const Bounded &B) {
      return llvm::any_of(Relations,
                          [&](const Relation &R) { return mentions(R, B.S); });
    });
    Tableau = std::make_shared<Simplex>(std::move(Related), Relations);
  }
  return *Tableau;
}

bool Polyhedron::isEmpty() const {
  return IsEmpty || (!Relations.empty() && tableau().isEmpty());
}

Range Polyhedron::roughly(const Linear &L) const {
  Range Sum = {L.Constant, L.Constant};
  for (const Term &T : L.Of) {
    const Bounded *B = find(T.S);
    if (!B)
      return {};
    Sum.Lo += T.Times * (T.Times > 0 ? B->Is.Lo : B->Is.Hi);
    Sum.Hi += T.Times * (T.Times > 0 ? B->Is.Hi : B->Is.Lo);
  }
  return Sum;
}

Int Polyhedron::most(const Linear &L, Int Enough) const {
  const Int Rough = roughly(L).Hi;
  if (Relations.empty() || L.isConstant() || Rough >= Infinite)
    return Rough;
  Simplex &Solver = tableau();
  Terms Related;
  Linear Rest = L.Constant;
  for (const Term &T : L.Of)
    (Solver.has(T.S) ? Related : Rest.Of).push_back(T);
  if (Related.empty())
    return Rough;
  const Int OfRest = roughly(Rest).Hi;
  const std::optional<Int> Most = Solver.most(Related, Enough - OfRest);
  return Most ? *Most + OfRest : Rough;
}

bool Polyhedron::isAtMost(const Linear &A, const Linear &B) const {
  const Linear Over = A - B;
  const Range Rough = roughly(Over);
  if (Rough.Hi <= 0 || Rough.Lo > 0)
    return Rough.Hi <= 0;
  // Over the integers, `4*i - 4*n <= 3` implies `i - n <= 0`.
  const int64_t Step = Over.divisor();
  if (Step == 1)
    return most(Over, 0) <= 0;
  const Int Bound = floorOf(-Over.Constant, Step);
  return most(Linear(Over.Of, 0).dividedBy(Step), Bound) <= Bound;
}

bool Polyhedron::isNotZero(const Linear &L) const {
  const Bounded *B = L.isSymbol() ? find(L.Of[0].S) : nullptr;
  return (B && B->IsNotZero) || isLess(0, L) || isLess(L, 0);
}

void Polyhedron::note(const Linear &L, Range Is) {
  if (L.isConstant()) {
    IsEmpty |= !Is.has(L.Constant);
    return;
  }
  const int64_t Step = L.divisor();
  const bool IsTurned = L.Of[0].Times < 0;
  const Linear Plain = Linear(L.Of, 0).dividedBy(IsTurned ? -Step : Step);
  Is = {Is.Lo <= -Infinite ? -Infinite : -floorOf(L.Constant - Is.Lo, Step),
        Is.Hi >= Infinite ? Infinite : floorOf(Is.Hi - L.Constant, Step)};
  if (IsTurned)
    Is = {-Is.Hi, -Is.Lo};
  Range *Known = nullptr;
  if (Plain.Of.size() == 1) {
    auto *B = const_cast<Bounded *>(find(Plain.Of[0].S));
    if (!B)
      return;
    Is = Is.meet(B->Is);
    if (B->IsNotZero)
      Is = {Is.Lo + !Is.Lo, Is.Hi - !Is.Hi};
    Known = &B->Is;
  } else {
    auto Same = llvm::find_if(
        Relations, [&](const Relation &R) { return R.Of == Plain.Of; });
    if (Same == Relations.end()) {
      if (Plain.largestFactor() > MaxFactor || roughly(Plain) == Range())
        return;
      Same = Relations.insert(Same, {Plain.Of, {}});
    }
    Known = &Same->Is;
  }
  Is = Is.meet(*Known);
  IsEmpty |= Is.isEmpty();
  if (IsEmpty || Is == *Known)
    return;
  *Known = Is;
  if (Tableau && (Plain.Of.size() > 1 || Tableau->has(Plain.Of[0].S)))
    Tableau.reset();
}

void Polyhedron::assume(const Linear &L, Range Is) {
  const Range Rough = roughly(L);
  if (Is.has(Rough))
    return;
  if (Is.meet(Rough).isEmpty() || (Is.Lo > Rough.Lo && isLess(L, Is.Lo)) ||
      (Is.Hi < Rough.Hi && isLess(Is.Hi, L)))
    IsEmpty = true;
  // If the new bound meets the opposite one, record an equality, which allows a
  // symbol to be eliminated.
  else if (Is.Lo > Rough.Lo && isAtMost(L, Is.Lo))
    note(L, {Is.Lo, Is.Lo});
  else if (Is.Hi < Rough.Hi && isAtMost(Is.Hi, L))
    note(L, {Is.Hi, Is.Hi});
  else
    note(L, Is);
  roundBounds();
}

/// Rounds the bounds of scaled symbols to integers: `n = 2 * half` and `n >= 1`
/// imply `half >= 1`, which does not hold over the rationals.
void Polyhedron::roundBounds() {
  llvm::SmallVector<Symbol, 4> Parts;
  for (const Relation &R : Relations)
    if (R.Is.Lo > -Infinite && R.Is.Hi < Infinite)
      for (const Term &T : R.Of)
        if (std::abs(T.Times) > 1)
          Parts.push_back(T.S);
  for (Symbol S : Parts)
    if (!IsEmpty)
      note(Linear::symbol(S), range(Linear::symbol(S)));
}

void Polyhedron::assumeNotZero(const Linear &L) {
  if (isAtMost(0, L))
    assume(L, {1, Infinite});
  else if (isAtMost(L, 0))
    assume(L, {-Infinite, -1});
  else if (const Bounded *B = L.isSymbol() ? find(L.Of[0].S) : nullptr)
    const_cast<Bounded *>(B)->IsNotZero = true;
}

void Polyhedron::meet(const Polyhedron &Other) {
  IsEmpty |= Other.IsEmpty;
  for (const Bounded &B : Other.Symbols) {
    if (!find(B.S))
      declare(B.S, B.Is);
    const_cast<Bounded *>(find(B.S))->IsNotZero |= B.IsNotZero;
    note(Linear::symbol(B.S), B.Is);
  }
  for (const Relation &R : Other.Relations)
    note({R.Of, 0}, R.Is);
}

std::optional<std::pair<Symbol, Linear>> solvedIn(const Polyhedron &P) {
  for (const Bounded &B : P.symbols())
    if (B.Is.Lo == B.Is.Hi)
      return {{B.S, B.Is.Lo}};
  for (const Relation &R : P.relations())
    if (R.Is.Lo == R.Is.Hi)
      // Prefer to eliminate the newest symbol: other states may share the older
      // ones.
      for (const Term &T : llvm::reverse(R.Of))
        if (std::abs(T.Times) == 1)
          return {
              {T.S, Linear::symbol(T.S) - Linear(R.Of, -R.Is.Lo) * T.Times}};
  return std::nullopt;
}

std::pair<Symbol, Linear> Polyhedron::takeSolved() {
  const std::pair<Symbol, Linear> Solved = *solvedIn(*this);
  const Symbol S = Solved.first;
  const Linear &Value = Solved.second;
  const Bounded Old = *find(S);
  Symbols.erase(find(S));
  std::vector<Relation> With;
  llvm::erase_if(Relations, [&](const Relation &R) {
    return mentions(R, S) && (With.push_back(R), true);
  });
  if (!With.empty())
    Tableau.reset();
  for (const Relation &R : With) {
    Linear L(R.Of, 0);
    L.replace(S, Value);
    note(L, R.Is);
  }
  if (!Old.Is.has(roughly(Value)))
    note(Value, Old.Is);
  if (Old.IsNotZero)
    assumeNotZero(Value);
  return Solved;
}

void Polyhedron::eliminate(Symbol S) {
  const Range Own = find(S)->Is;
  // The constraints on S in the form `E >= 0`, by the sign of S in E.
  llvm::SmallVector<Linear, 8> Rising, Falling;
  const auto Sort = [&](const Terms &Of, Range Is) {
    for (Linear L : {Linear(Of, -Is.Lo), -Linear(Of, -Is.Hi)})
      if (magnitude(L.Constant) < Infinite)
        (L.factorOf(S) > 0 ? Rising : Falling).push_back(std::move(L));
  };
  llvm::erase_if(Relations, [&](const Relation &R) {
    return mentions(R, S) && (Sort(R.Of, R.Is), true);
  });
  Symbols.erase(find(S));
  if (Rising.empty() && Falling.empty())
    return;
  Tableau.reset();
  Sort({{S, 1}}, Own);
  constexpr size_t MaxTerms = 4;
  constexpr int64_t MaxWorth = 1 << 12;
  for (const Linear &Up : Rising)
    for (const Linear &Down : Falling) {
      const Linear Sum = Up * -Down.factorOf(S) + Down * Up.factorOf(S);
      if (Sum.Of.size() <= MaxTerms &&
          Sum.largestFactor() <=
              MaxWorth * std::max<int64_t>(Sum.divisor(), 1) &&
          roughly(Sum).Lo < 0)
        note(Sum, {0, Infinite});
    }
}

static bool isDifference(const Terms &Of) {
  return Of.size() == 2 && Of[0].Times == 1 && Of[1].Times == -1;
}

void Polyhedron::dropImplied() {
  const size_t Before = Relations.size(), Count = Symbols.size();
  // Difference-bound matrix: entry (I, J) is an upper bound of symbol I minus
  // symbol J.
  std::vector<Int> Above(Count * Count, Infinite);
  const auto IndexOf = [&](const Term &T) {
    return find(T.S) - Symbols.begin();
  };
  for (const Relation &R : Relations)
    if (isDifference(R.Of)) {
      Above[IndexOf(R.Of[0]) * Count + IndexOf(R.Of[1])] = R.Is.Hi;
      Above[IndexOf(R.Of[1]) * Count + IndexOf(R.Of[0])] = -R.Is.Lo;
    }
  const auto Drops = [&](size_t From, size_t To) {
    Int &Own = Above[From * Count + To];
    for (size_t By = 0; Own < Infinite && By < Count; ++By)
      if (const Int One = Above[From * Count + By],
          Other = Above[By * Count + To];
          One < Infinite && Other < Infinite && One + Other <= Own)
        Own = Infinite;
    return Own >= Infinite;
  };
  for (Relation &R : Relations)
    if (isDifference(R.Of) && R.Is.Lo != R.Is.Hi) {
      if (Drops(IndexOf(R.Of[0]), IndexOf(R.Of[1])))
        R.Is.Hi = Infinite;
      if (Drops(IndexOf(R.Of[1]), IndexOf(R.Of[0])))
        R.Is.Lo = -Infinite;
    }
  llvm::erase_if(Relations, [&](const Relation &R) {
    return R.Is.has(roughly({R.Of, 0}));
  });
  if (Relations.size() != Before)
    Tableau.reset();
}

void Polyhedron::keepOnly(llvm::function_ref<bool(Symbol)> IsNeeded) {
  for (size_t I = Symbols.size(); I-- > 0;)
    if (!IsNeeded(Symbols[I].S))
      eliminate(Symbols[I].S);
  dropImplied();
}

Polyhedron
Polyhedron::renamed(llvm::function_ref<Symbol(Symbol)> NewName) const {
  Polyhedron Other = *this;
  Other.Tableau.reset();
  for (Bounded &B : Other.Symbols)
    B.S = NewName(B.S);
  for (Relation &R : Other.Relations)
    for (Term &T : R.Of)
      T.S = NewName(T.S);
  return Other;
}

} // namespace transver::linear
