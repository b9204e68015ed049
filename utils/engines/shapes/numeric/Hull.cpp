//===- Hull.cpp - Join, widening and inclusion of polyhedra ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/shapes/numeric/Hull.h"
#include "llvm/ADT/STLExtras.h"
#include <utility>

namespace transver::linear {
namespace {

/// Applies the substitution \p Values to \p L. Returns std::nullopt if \p L
/// contains a symbol that \p Values does not map.
std::optional<LinearExpr> substitute(const Substitution &Values,
                                     const LinearExpr &L) {
  LinearExpr Sum = L.Constant;
  for (const Term &T : L.Terms) {
    const auto Found = Values.find(T.S);
    if (Found == Values.end())
      return std::nullopt;
    Sum.add(Found->second, T.Coeff);
  }
  return Sum;
}

/// The linear span of a set of vectors, maintained by Gaussian elimination.
/// Each vector is labeled with a linear expression, called its name. A linear
/// combination of vectors is named by the same combination of their names.
class Span {
public:
  /// The decomposition of a vector V into a part that lies in the span and a
  /// remainder: Factor * V = Rest + W, where W is the combination of vectors
  /// whose name is Named.
  struct Decomposition {
    LinearExpr Rest, Named;
    int64_t Factor = 1;
  };

  /// Creates an empty span. If \p WithConstants is set, the constant term of an
  /// expression is treated as one more coordinate. Otherwise constant terms are
  /// ignored when testing whether a vector lies in the span.
  explicit Span(bool WithConstants) : WithConstants(WithConstants) {}

  Decomposition decompose(const LinearExpr &Vector) const {
    Decomposition Found{Vector, 0, 1};
    for (const auto &[Row, Name] : Rows) {
      const Int Pivot = Row.isConstant() ? Row.Constant : Row.Terms[0].Coeff,
                Own = Row.isConstant()
                          ? Found.Rest.Constant
                          : Found.Rest.coefficientOf(Row.Terms[0].S);
      const Int Scale = Own % Pivot ? magnitude(Pivot) : 1;
      constexpr Int MaxScale = 1 << 10;
      if (!Own || Scale * Found.Factor > MaxScale ||
          magnitude(Own * Scale / Pivot) > MaxScale ||
          std::max(Row.maxCoefficient(), Name.maxCoefficient()) >
              MaxCoefficient ||
          Found.Rest.maxCoefficient() > MaxCoefficient)
        continue;
      const auto By = static_cast<int64_t>(Scale),
                 Factor = static_cast<int64_t>(Own * Scale / Pivot);
      Found = {Found.Rest * By - Row * Factor, Found.Named * By + Name * Factor,
               Found.Factor * By};
    }
    return Found;
  }

  bool isSpanned(const Decomposition &Found) const {
    return Found.Rest.isConstant() && (!WithConstants || !Found.Rest.Constant);
  }

  /// Adds the vector that was decomposed into Found, under the given Name. The
  /// vector must not be spanned yet.
  void add(const Decomposition &Found, const LinearExpr &Name) {
    assert(!isSpanned(Found) && "vector is already spanned");
    std::pair<LinearExpr, LinearExpr> New(Found.Rest,
                                          Name * Found.Factor - Found.Named);
    // Keep constant rows last, because subtracting another row changes the
    // constant.
    Rows.insert(
        llvm::find_if(Rows, [](const auto &R) { return R.first.isConstant(); }),
        std::move(New));
  }

private:
  const bool WithConstants;
  llvm::SmallVector<std::pair<LinearExpr, LinearExpr>, 16> Rows;
};

/// The largest constant offset for which a relation between two values is
/// tried. The relations that programs rely on have small offsets, as in `i + 1
/// < n`.
constexpr Int MaxOffset = 2;

class HullBuilder {
public:
  HullBuilder(const Polyhedron &Old, const Polyhedron &New,
              llvm::ArrayRef<ValuePair> Pairs, Widening How,
              std::vector<LinearExpr> &Values)
      : Sides{{Old, Substitution()}, {New, Substitution()}}, Pairs(Pairs),
        How(How), Values(Values) {}

  Polyhedron build() {
    findEquations();
    if (How == Widening::Slopes || How == Widening::Bounds)
      Counter = findCounter();
    tryDifferences();
    Result.dropImplied();
    for (unsigned I = 0; I < Pairs.size(); ++I)
      if (Values[I].Terms.size() > 1)
        tryTemplate(Values[I]);
    tryConstraintsOf(Sides[0]);
    if (How != Widening::All)
      tryConstraintsOf(Sides[1]);
    return std::move(Result);
  }

private:
  struct Side {
    const Polyhedron &Poly;
    /// Maps each symbol of the hull to its value in this input state.
    Substitution Values;
    Interval bounds(const LinearExpr &L) const {
      return Poly.bounds(*substitute(Values, L));
    }
  };

  /// Encodes the expressions \p Old and \p New as one vector, in which their
  /// symbols have separate coordinates. The constant term of the vector is the
  /// difference of their constant terms.
  static LinearExpr vectorOf(const LinearExpr &Old, const LinearExpr &New) {
    LinearExpr Left(Old.Terms, -Old.Constant), Right = New;
    for (Term &T : Left.Terms)
      T.S = 2 * T.S;
    for (Term &T : Right.Terms)
      T.S = 2 * T.S + 1;
    return Left + Right;
  }

  /// Returns an expression over the hull's symbols that equals \p Old in the
  /// old state and \p New in the new state. If the existing symbols cannot
  /// express such a value, adds the symbol \p Name to the hull, or a fresh
  /// symbol if \p Name is 0.
  LinearExpr valueOf(const LinearExpr &Old, const LinearExpr &New,
                     Symbol Name = 0) {
    const Span::Decomposition Found = Both.decompose(vectorOf(Old, New));
    const bool IsSpanned = Both.isSpanned(Found);
    if (IsSpanned && Found.Factor == 1)
      return Found.Named + Old.Constant;
    if (!Name)
      Name = newSymbol();
    Names.push_back(Name);
    Sides[0].Values[Name] = Old;
    Sides[1].Values[Name] = New;
    const LinearExpr Moved = LinearExpr::symbol(Name) - Old.Constant;
    if (IsSpanned)
      Equations.push_back(Moved * Found.Factor - Found.Named);
    else
      Both.add(Found, Moved);
    return LinearExpr::symbol(Name);
  }

  void findEquations() {
    // Unchanged values keep their symbols, and therefore their constraints.
    for (const ValuePair &P : Pairs)
      if (P.Old == P.New)
        for (const Term &T : P.Old.Terms)
          valueOf(LinearExpr::symbol(T.S), LinearExpr::symbol(T.S), T.S);
    Values.clear();
    for (const ValuePair &P : Pairs)
      Values.push_back(P.Old == P.New ? P.Old : valueOf(P.Old, P.New));
    for (Symbol S : Names)
      Result.declare(S, joinBounds(LinearExpr::symbol(S)));
    for (Symbol S : Names)
      if (llvm::all_of(Sides, [&](const Side &Each) {
            return Each.Poly.isNotZero(Each.Values.find(S)->second);
          }))
        Result.assumeNotZero(LinearExpr::symbol(S));
    for (const LinearExpr &Zero : Equations)
      Result.addConstraint(Zero, {0, 0});
  }

  Interval joinBounds(const LinearExpr &L) const {
    const Interval Old = Sides[0].bounds(L), New = Sides[1].bounds(L);
    if (How < Widening::Bounds || Old.contains(New))
      return Old.join(New);
    llvm::SmallVector<Int, 16> Thresholds;
    for (unsigned I = 0; I < Pairs.size(); ++I)
      for (const int Sign : {1, -1})
        if (Values[I].Terms.size() == L.Terms.size() &&
            (Values[I] * Sign).Terms == L.Terms)
          for (Int Threshold : Pairs[I].Thresholds)
            Thresholds.push_back((Threshold - Values[I].Constant) * Sign +
                                 L.Constant);
    Interval Wide = widen(Old, New, Thresholds);
    // The interval of a symbol must be finite.
    constexpr Int Widest = Int(1) << 77;
    return L.Terms.size() > 1
               ? Wide
               : Wide.meet({-Widest, Widest}).join(Old).join(New);
  }

  /// Returns true if the constraint `Above >= 0`, a bound on L, is not worth
  /// recording. An implied constraint is still recorded if it looks like an
  /// intended invariant, since it may survive the widening of the constraints
  /// that imply it.
  bool isRedundant(const LinearExpr &Above, const LinearExpr &L) const {
    if (!Result.isAtMost(0, Above))
      return false;
    const bool IsDifference =
        L.Terms.size() == 2 && !(L.Terms[0].Coeff + L.Terms[1].Coeff);
    if (IsDifference || How == Widening::All ||
        magnitude(Above.Constant) > MaxOffset)
      return true;
    // The constraint is also redundant if it still holds after a symbol that is
    // the same in both states is replaced with its interval bound.
    return llvm::any_of(Above.Terms, [&](const Term &T) {
      const LinearExpr Part({T}, 0);
      return isUnchanged(T.S) &&
             Result.isAtMost(0, Above - Part + Result.evalInterval(Part).Lo);
    });
  }

  void tryTemplate(const LinearExpr &L, Interval Sought = {0, 0}) {
    if (L.Terms.size() < 2 ||
        llvm::is_contained(Tried, std::pair(L.Terms, Sought)))
      return;
    Tried.emplace_back(L.Terms, Sought);
    Interval Bounds = joinBounds(L);
    const Interval Rough = Result.evalInterval(L);
    if (Sought.Lo <= -Infinite || Bounds.Lo <= Rough.Lo ||
        isRedundant(L - Bounds.Lo, L))
      Bounds.Lo = -Infinite;
    if (Sought.Hi >= Infinite || Bounds.Hi >= Rough.Hi ||
        isRedundant(Bounds.Hi - L, L))
      Bounds.Hi = Infinite;
    if (!(Bounds == Interval()))
      Result.addConstraint(L, Bounds);
  }

  bool isUnchanged(Symbol S) const {
    return llvm::all_of(Sides, [&](const Side &Each) {
      return Each.Values.lookup(S) == LinearExpr::symbol(S);
    });
  }

  /// Looks for a loop counter: an expression whose value in the new state is
  /// one more than in the old state. Prefers a counter that is 0 in the old
  /// state.
  std::optional<LinearExpr> findCounter() const {
    std::optional<LinearExpr> Found;
    for (Symbol S : Names) {
      const LinearExpr From = Sides[0].Values.lookup(S),
                       Step = Sides[1].Values.lookup(S) - From;
      if (!Step.isConstant() || magnitude(Step.Constant) != 1)
        continue;
      const auto Way = static_cast<int64_t>(Step.Constant);
      if (llvm::all_of(From.Terms,
                       [&](const Term &T) { return isUnchanged(T.S); }))
        return (LinearExpr::symbol(S) - From) * Way;
      Found = LinearExpr::symbol(S) * Way;
    }
    return Found;
  }

  /// Adds to the hull the bounds on \p L that hold in both states. Also tries
  /// bounds that grow linearly with the loop counter, such as `written <= 6 *
  /// read`.
  void tryTemplateWithSlope(const LinearExpr &L, Interval Sought = {0, 0}) {
    tryTemplate(L, Sought);
    // Try bounds that grow with the counter only for short expressions.
    // Otherwise each iteration would derive longer templates from the
    // constraints that the previous one added.
    if (!Counter || L.Terms.size() > (Sought == Interval{0, 0} ? 3 : 2) ||
        L.maxCoefficient() > 1 ||
        substitute(Sides[0].Values, L) == substitute(Sides[1].Values, L))
      return;
    const Interval Old = Sides[0].bounds(L), New = Sides[1].bounds(L);
    // Limit the growth per iteration. A single variable, such as a running sum,
    // may grow quickly, but a combination of several variables rarely does.
    const Int Steepest = L.Terms.size() == 1 ? 1 << 17 : 8;
    for (const auto &[Moved, Side] :
         {std::pair(New.Lo - Old.Lo, Interval{0, Infinite}),
          std::pair(New.Hi - Old.Hi, Interval{-Infinite, 0})})
      if (Moved && magnitude(Moved) <= Steepest && Side.contains(Sought))
        tryTemplate(L - *Counter * static_cast<int64_t>(Moved), Side);
  }

  void tryConstraintsOf(const Side &Own) {
    Span Basis(/*WithConstants=*/false);
    for (Symbol S : Names)
      if (const Span::Decomposition Found =
              Basis.decompose(Own.Values.find(S)->second);
          !Basis.isSpanned(Found))
        Basis.add(Found, LinearExpr::symbol(S));
      // An equality of this state may hold as an inequality in the other state.
      else if (Found.Named.Terms.size() <= 3)
        tryTemplateWithSlope(LinearExpr::symbol(S) * Found.Factor -
                             Found.Named);
    for (const Constraint &R : Own.Poly.constraints())
      if (const Span::Decomposition Found = Basis.decompose({R.Terms, 0});
          Basis.isSpanned(Found))
        tryTemplateWithSlope(Found.Named,
                             {R.Bounds.Lo > -Infinite ? 0 : -Infinite,
                              R.Bounds.Hi < Infinite ? 0 : Infinite});
  }

  /// Adds to the hull the difference constraints `a - b <= c` that hold in both
  /// states and have a small constant c, such as `i < n`.
  void tryDifferences() {
    llvm::SmallVector<unsigned, 32> Distinct;
    for (unsigned I = 0; I < Pairs.size(); ++I)
      if (!Values[I].isConstant() && llvm::none_of(Distinct, [&](unsigned J) {
            return Values[J].Terms == Values[I].Terms;
          }))
        Distinct.push_back(I);
    for (unsigned I : Distinct)
      for (unsigned J : Distinct) {
        const ValuePair &A = Pairs[I], &B = Pairs[J];
        if (I == J || (A.Old == A.New && B.Old == B.New))
          continue;
        const LinearExpr Over = Values[I] - Values[J];
        const Interval Rough = Result.evalInterval(Over);
        if (Rough.Hi < -MaxOffset || Rough.Lo > MaxOffset)
          continue;
        const Int Old = Sides[0].Poly.upperBound(A.Old - B.Old, MaxOffset);
        if (Old > MaxOffset || Old >= Rough.Hi)
          continue;
        const Int Max =
            std::max({Old, Sides[1].Poly.upperBound(A.New - B.New, MaxOffset),
                      -MaxOffset - 1});
        if (Max <= MaxOffset && Max < Rough.Hi)
          Result.addConstraint(Over, {-Infinite, Max});
      }
  }

  Side Sides[2];
  const llvm::ArrayRef<ValuePair> Pairs;
  const Widening How;
  std::vector<LinearExpr> &Values;
  Span Both{/*WithConstants=*/true};
  llvm::SmallVector<Symbol, 32> Names;
  llvm::SmallVector<LinearExpr, 2> Equations; ///< Expressions that equal 0.
  std::vector<std::pair<TermList, Interval>> Tried;
  std::optional<LinearExpr> Counter;
  Polyhedron Result;
};

/// If exactly one symbol of P.Old is missing from \p Values, solves the
/// equation P.Old = P.New for that symbol and adds the solution to \p Values.
/// Returns true if a solution was added.
bool solveOne(const ValuePair &P, Substitution &Values) {
  const Term *Open = nullptr;
  LinearExpr Rest = P.New - P.Old.Constant;
  for (const Term &T : P.Old.Terms) {
    if (const auto Found = Values.find(T.S); Found != Values.end())
      Rest.add(Found->second, -T.Coeff);
    else if (std::exchange(Open, &T))
      return false;
  }
  if (!Open || !Rest.isMultipleOf(Open->Coeff))
    return false;
  Values[Open->S] = Rest.dividedBy(Open->Coeff);
  return true;
}

} // namespace

Interval widen(Interval Old, Interval New, llvm::ArrayRef<Int> Thresholds) {
  if (Old.isEmpty() || New.isEmpty())
    return Old.join(New);
  Interval Wide;
  for (Int Threshold : Thresholds) {
    if (Threshold <= New.Lo)
      Wide.Lo = std::max(Wide.Lo, Threshold);
    if (Threshold >= New.Hi)
      Wide.Hi = std::min(Wide.Hi, Threshold);
  }
  return {New.Lo < Old.Lo ? Wide.Lo : Old.Lo,
          New.Hi > Old.Hi ? Wide.Hi : Old.Hi};
}

Polyhedron hull(const Polyhedron &Old, const Polyhedron &New,
                llvm::ArrayRef<ValuePair> Pairs, Widening How,
                std::vector<LinearExpr> &Values) {
  return HullBuilder(Old, New, Pairs, How, Values).build();
}

std::optional<Substitution> includes(const Polyhedron &Old,
                                     const Polyhedron &New,
                                     llvm::ArrayRef<ValuePair> Pairs) {
  // The substitution is found heuristically. This is sound because it is
  // checked below.
  Substitution Values;
  for (;;) {
    bool HasMore = false;
    for (const ValuePair &P : Pairs)
      HasMore |= solveOne(P, Values);
    if (HasMore)
      continue;
    const auto *Same =
        llvm::find_if(Old.symbols(), [&](const BoundedSymbol &B) {
          return !Values.count(B.S) && New.find(B.S);
        });
    if (Same == Old.symbols().end())
      break;
    Values[Same->S] = LinearExpr::symbol(Same->S);
  }
  const auto Holds = [&](const LinearExpr &L, Interval Bounds) {
    const std::optional<LinearExpr> There = substitute(Values, L);
    return There && New.isWithin(*There, Bounds);
  };
  for (const BoundedSymbol &B : Old.symbols())
    if (!Holds(LinearExpr::symbol(B.S), B.Bounds) ||
        (B.IsNotZero && !New.isNotZero(Values[B.S])))
      return std::nullopt;
  for (const ValuePair &P : Pairs)
    if (const std::optional<LinearExpr> There = substitute(Values, P.Old);
        !There || !New.isEqual(*There, P.New))
      return std::nullopt;
  for (const Constraint &R : Old.constraints())
    if (!Holds({R.Terms, 0}, R.Bounds))
      return std::nullopt;
  return Values;
}

} // namespace transver::linear
