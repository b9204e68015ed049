//===- Polyhedron.cpp - Conjunctions of linear constraints ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/shapes/numeric/Polyhedron.h"
#include "llvm/ADT/STLExtras.h"

namespace transver::linear {

Symbol newSymbol() {
  static thread_local Symbol Last = 0;
  return ++Last;
}

static bool mentions(const Constraint &R, Symbol S) {
  return llvm::any_of(R.Terms, [&](const Term &T) { return T.S == S; });
}

const BoundedSymbol *Polyhedron::find(Symbol S) const {
  const auto *At = llvm::partition_point(
      Symbols, [&](const BoundedSymbol &B) { return B.S < S; });
  return At != Symbols.end() && At->S == S ? At : nullptr;
}

void Polyhedron::declare(Symbol S, Interval Bounds) {
  assert(!find(S) && "symbol is already declared");
  IsEmpty |= Bounds.isEmpty();
  Symbols.insert(llvm::partition_point(
                     Symbols, [&](const BoundedSymbol &B) { return B.S < S; }),
                 {S, Bounds.isEmpty() ? Interval{0, 0} : Bounds});
}

LinearExpr Polyhedron::fresh(Interval Bounds) {
  if (Bounds.Lo == Bounds.Hi)
    return Bounds.Lo;
  const Symbol S = newSymbol();
  declare(S, Bounds);
  return LinearExpr::symbol(S);
}

Simplex &Polyhedron::tableau() const {
  if (!Tableau) {
    std::vector<BoundedSymbol> Related;
    llvm::copy_if(Symbols, std::back_inserter(Related),
                  [&](const BoundedSymbol &B) {
                    return llvm::any_of(Constraints, [&](const Constraint &R) {
                      return mentions(R, B.S);
                    });
                  });
    Tableau = std::make_shared<Simplex>(std::move(Related), Constraints);
  }
  return *Tableau;
}

bool Polyhedron::isEmpty() const {
  return IsEmpty || (!Constraints.empty() && tableau().isEmpty());
}

Interval Polyhedron::evalInterval(const LinearExpr &L) const {
  Interval Sum = {L.Constant, L.Constant};
  for (const Term &T : L.Terms) {
    const BoundedSymbol *B = find(T.S);
    if (!B)
      return {};
    Sum.Lo += T.Coeff * (T.Coeff > 0 ? B->Bounds.Lo : B->Bounds.Hi);
    Sum.Hi += T.Coeff * (T.Coeff > 0 ? B->Bounds.Hi : B->Bounds.Lo);
  }
  return Sum;
}

Int Polyhedron::upperBound(const LinearExpr &L, Int Cutoff) const {
  const Int Rough = evalInterval(L).Hi;
  if (Constraints.empty() || L.isConstant() || Rough >= Infinite)
    return Rough;
  Simplex &Solver = tableau();
  TermList Related;
  LinearExpr Rest = L.Constant;
  for (const Term &T : L.Terms)
    (Solver.has(T.S) ? Related : Rest.Terms).push_back(T);
  if (Related.empty())
    return Rough;
  const Int OfRest = evalInterval(Rest).Hi;
  const std::optional<Int> Max = Solver.maximize(Related, Cutoff - OfRest);
  return Max ? *Max + OfRest : Rough;
}

bool Polyhedron::isAtMost(const LinearExpr &A, const LinearExpr &B) const {
  const LinearExpr Over = A - B;
  const Interval Rough = evalInterval(Over);
  if (Rough.Hi <= 0 || Rough.Lo > 0)
    return Rough.Hi <= 0;
  // Over the integers, `4*i - 4*n <= 3` implies `i - n <= 0`.
  const int64_t Step = Over.coefficientGCD();
  if (Step == 1)
    return upperBound(Over, 0) <= 0;
  const Int Bound = floorDiv(-Over.Constant, Step);
  return upperBound(LinearExpr(Over.Terms, 0).dividedBy(Step), Bound) <= Bound;
}

bool Polyhedron::isNotZero(const LinearExpr &L) const {
  const BoundedSymbol *B = L.isSymbol() ? find(L.Terms[0].S) : nullptr;
  return (B && B->IsNotZero) || isLess(0, L) || isLess(L, 0);
}

void Polyhedron::addConstraint(const LinearExpr &L, Interval Bounds) {
  if (L.isConstant()) {
    IsEmpty |= !Bounds.contains(L.Constant);
    return;
  }
  const int64_t Step = L.coefficientGCD();
  const bool IsNegated = L.Terms[0].Coeff < 0;
  const LinearExpr Plain =
      LinearExpr(L.Terms, 0).dividedBy(IsNegated ? -Step : Step);
  Bounds = {Bounds.Lo <= -Infinite ? -Infinite
                                   : -floorDiv(L.Constant - Bounds.Lo, Step),
            Bounds.Hi >= Infinite ? Infinite
                                  : floorDiv(Bounds.Hi - L.Constant, Step)};
  if (IsNegated)
    Bounds = {-Bounds.Hi, -Bounds.Lo};
  Interval *Known = nullptr;
  if (Plain.Terms.size() == 1) {
    auto *B = const_cast<BoundedSymbol *>(find(Plain.Terms[0].S));
    if (!B)
      return;
    Bounds = Bounds.meet(B->Bounds);
    if (B->IsNotZero)
      Bounds = {Bounds.Lo + !Bounds.Lo, Bounds.Hi - !Bounds.Hi};
    Known = &B->Bounds;
  } else {
    auto Same = llvm::find_if(Constraints, [&](const Constraint &R) {
      return R.Terms == Plain.Terms;
    });
    if (Same == Constraints.end()) {
      if (Plain.maxCoefficient() > MaxCoefficient ||
          evalInterval(Plain) == Interval())
        return;
      Same = Constraints.insert(Same, {Plain.Terms, {}});
    }
    Known = &Same->Bounds;
  }
  Bounds = Bounds.meet(*Known);
  IsEmpty |= Bounds.isEmpty();
  if (IsEmpty || Bounds == *Known)
    return;
  *Known = Bounds;
  if (Tableau && (Plain.Terms.size() > 1 || Tableau->has(Plain.Terms[0].S)))
    Tableau.reset();
}

void Polyhedron::assume(const LinearExpr &L, Interval Bounds) {
  const Interval Rough = evalInterval(L);
  if (Bounds.contains(Rough))
    return;
  if (Bounds.meet(Rough).isEmpty() ||
      (Bounds.Lo > Rough.Lo && isLess(L, Bounds.Lo)) ||
      (Bounds.Hi < Rough.Hi && isLess(Bounds.Hi, L)))
    IsEmpty = true;
  // If the constraints already bound L by the same value from the other side,
  // record an equality, which allows a symbol to be eliminated.
  else if (Bounds.Lo > Rough.Lo && isAtMost(L, Bounds.Lo))
    addConstraint(L, {Bounds.Lo, Bounds.Lo});
  else if (Bounds.Hi < Rough.Hi && isAtMost(Bounds.Hi, L))
    addConstraint(L, {Bounds.Hi, Bounds.Hi});
  else
    addConstraint(L, Bounds);
  roundBounds();
}

/// Rounds the bounds of scaled symbols to integers: `n = 2 * half` and `n >= 1`
/// imply `half >= 1`, which does not hold over the rationals.
void Polyhedron::roundBounds() {
  llvm::SmallVector<Symbol, 4> Parts;
  for (const Constraint &R : Constraints)
    if (R.Bounds.Lo > -Infinite && R.Bounds.Hi < Infinite)
      for (const Term &T : R.Terms)
        if (std::abs(T.Coeff) > 1)
          Parts.push_back(T.S);
  for (Symbol S : Parts)
    if (!IsEmpty)
      addConstraint(LinearExpr::symbol(S), bounds(LinearExpr::symbol(S)));
}

void Polyhedron::assumeNotZero(const LinearExpr &L) {
  if (isAtMost(0, L))
    assume(L, {1, Infinite});
  else if (isAtMost(L, 0))
    assume(L, {-Infinite, -1});
  else if (const BoundedSymbol *B = L.isSymbol() ? find(L.Terms[0].S) : nullptr)
    const_cast<BoundedSymbol *>(B)->IsNotZero = true;
}

void Polyhedron::meet(const Polyhedron &Other) {
  IsEmpty |= Other.IsEmpty;
  for (const BoundedSymbol &B : Other.Symbols) {
    if (!find(B.S))
      declare(B.S, B.Bounds);
    const_cast<BoundedSymbol *>(find(B.S))->IsNotZero |= B.IsNotZero;
    addConstraint(LinearExpr::symbol(B.S), B.Bounds);
  }
  for (const Constraint &R : Other.Constraints)
    addConstraint({R.Terms, 0}, R.Bounds);
}

std::optional<std::pair<Symbol, LinearExpr>> findEquality(const Polyhedron &P) {
  for (const BoundedSymbol &B : P.symbols())
    if (B.Bounds.Lo == B.Bounds.Hi)
      return {{B.S, B.Bounds.Lo}};
  for (const Constraint &R : P.constraints())
    if (R.Bounds.Lo == R.Bounds.Hi)
      // Prefer to eliminate the newest symbol: other states may share the older
      // ones.
      for (const Term &T : llvm::reverse(R.Terms))
        if (std::abs(T.Coeff) == 1)
          return {{T.S, LinearExpr::symbol(T.S) -
                            LinearExpr(R.Terms, -R.Bounds.Lo) * T.Coeff}};
  return std::nullopt;
}

std::pair<Symbol, LinearExpr> Polyhedron::eliminateEquality() {
  assert(findEquality(*this) && "no equality to eliminate");
  const std::pair<Symbol, LinearExpr> Solved = *findEquality(*this);
  const Symbol S = Solved.first;
  const LinearExpr &Value = Solved.second;
  const BoundedSymbol Old = *find(S);
  Symbols.erase(find(S));
  std::vector<Constraint> With;
  llvm::erase_if(Constraints, [&](const Constraint &R) {
    return mentions(R, S) && (With.push_back(R), true);
  });
  if (!With.empty())
    Tableau.reset();
  for (const Constraint &R : With) {
    LinearExpr L(R.Terms, 0);
    L.substitute(S, Value);
    addConstraint(L, R.Bounds);
  }
  if (!Old.Bounds.contains(evalInterval(Value)))
    addConstraint(Value, Old.Bounds);
  if (Old.IsNotZero)
    assumeNotZero(Value);
  return Solved;
}

void Polyhedron::eliminate(Symbol S) {
  const Interval Own = find(S)->Bounds;
  // The constraints on S, each written as `E >= 0` and grouped by the sign of
  // the coefficient of S in E.
  llvm::SmallVector<LinearExpr, 8> Positive, Negative;
  const auto Sort = [&](const TermList &Terms, Interval Bounds) {
    for (LinearExpr L :
         {LinearExpr(Terms, -Bounds.Lo), -LinearExpr(Terms, -Bounds.Hi)})
      if (magnitude(L.Constant) < Infinite)
        (L.coefficientOf(S) > 0 ? Positive : Negative).push_back(std::move(L));
  };
  llvm::erase_if(Constraints, [&](const Constraint &R) {
    return mentions(R, S) && (Sort(R.Terms, R.Bounds), true);
  });
  Symbols.erase(find(S));
  if (Positive.empty() && Negative.empty())
    return;
  Tableau.reset();
  Sort({{S, 1}}, Own);
  constexpr size_t MaxTerms = 4;
  constexpr int64_t MaxScale = 1 << 12;
  for (const LinearExpr &Up : Positive)
    for (const LinearExpr &Down : Negative) {
      const LinearExpr Sum =
          Up * -Down.coefficientOf(S) + Down * Up.coefficientOf(S);
      if (Sum.Terms.size() <= MaxTerms &&
          Sum.maxCoefficient() <=
              MaxScale * std::max<int64_t>(Sum.coefficientGCD(), 1) &&
          evalInterval(Sum).Lo < 0)
        addConstraint(Sum, {0, Infinite});
    }
}

static bool isDifference(const TermList &Terms) {
  return Terms.size() == 2 && Terms[0].Coeff == 1 && Terms[1].Coeff == -1;
}

void Polyhedron::dropImplied() {
  const size_t Before = Constraints.size(), Count = Symbols.size();
  // Difference-bound matrix: entry (I, J) is an upper bound of symbol I minus
  // symbol J.
  std::vector<Int> Above(Count * Count, Infinite);
  const auto IndexOf = [&](const Term &T) {
    return find(T.S) - Symbols.begin();
  };
  for (const Constraint &R : Constraints)
    if (isDifference(R.Terms)) {
      Above[IndexOf(R.Terms[0]) * Count + IndexOf(R.Terms[1])] = R.Bounds.Hi;
      Above[IndexOf(R.Terms[1]) * Count + IndexOf(R.Terms[0])] = -R.Bounds.Lo;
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
  for (Constraint &R : Constraints)
    if (isDifference(R.Terms) && R.Bounds.Lo != R.Bounds.Hi) {
      if (Drops(IndexOf(R.Terms[0]), IndexOf(R.Terms[1])))
        R.Bounds.Hi = Infinite;
      if (Drops(IndexOf(R.Terms[1]), IndexOf(R.Terms[0])))
        R.Bounds.Lo = -Infinite;
    }
  llvm::erase_if(Constraints, [&](const Constraint &R) {
    return R.Bounds.contains(evalInterval({R.Terms, 0}));
  });
  if (Constraints.size() != Before)
    Tableau.reset();
}

void Polyhedron::project(llvm::function_ref<bool(Symbol)> IsNeeded) {
  for (size_t I = Symbols.size(); I-- > 0;)
    if (!IsNeeded(Symbols[I].S))
      eliminate(Symbols[I].S);
  dropImplied();
}

Polyhedron
Polyhedron::renamed(llvm::function_ref<Symbol(Symbol)> NewName) const {
  Polyhedron Other = *this;
  Other.Tableau.reset();
  for (BoundedSymbol &B : Other.Symbols)
    B.S = NewName(B.S);
  for (Constraint &R : Other.Constraints)
    for (Term &T : R.Terms)
      T.S = NewName(T.S);
  assert(isSorted(Other.Symbols) && "renaming must preserve the order");
  return Other;
}

} // namespace transver::linear
