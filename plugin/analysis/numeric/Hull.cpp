//===- Hull.cpp - Join, widening and inclusion of polyhedra ---------------===//

#include "analysis/numeric/Hull.h"
#include "llvm/ADT/STLExtras.h"
#include <utility>

namespace transver::linear {
namespace {

/// Applies the substitution Values to L. Returns nothing if a symbol of L is
/// unmapped.
std::optional<Linear> under(const Solution &Values, const Linear &L) {
  Linear Sum = L.Constant;
  for (const Term &T : L.Of) {
    const auto Found = Values.find(T.S);
    if (Found == Values.end())
      return std::nullopt;
    Sum.add(Found->second, T.Times);
  }
  return Sum;
}

/// The linear span of a set of named vectors, maintained by Gaussian
/// elimination. A name is a linear expression, so that a combination of vectors
/// has a name too.
class Span {
public:
  /// A vector V, decomposed so that Factor * V = Rest + (the combination of
  /// vectors that Named stands for).
  struct Split {
    Linear Rest, Named;
    int64_t Times = 1;
  };

  /// If WithConstants is set, the constant of an expression is one more
  /// coordinate. Otherwise all constants count as spanned.
  explicit Span(bool WithConstants) : WithConstants(WithConstants) {}

  Split split(const Linear &Vector) const {
    Split Found{Vector, 0, 1};
    for (const auto &[Row, Name] : Rows) {
      const Int Pivot = Row.isConstant() ? Row.Constant : Row.Of[0].Times,
                Own = Row.isConstant() ? Found.Rest.Constant
                                       : Found.Rest.factorOf(Row.Of[0].S);
      const Int Scale = Own % Pivot ? magnitude(Pivot) : 1;
      constexpr Int MaxWorth = 1 << 10;
      if (!Own || Scale * Found.Times > MaxWorth ||
          magnitude(Own * Scale / Pivot) > MaxWorth ||
          std::max(Row.largestFactor(), Name.largestFactor()) > MaxFactor ||
          Found.Rest.largestFactor() > MaxFactor)
        continue;
      const auto By = static_cast<int64_t>(Scale),
                 Times = static_cast<int64_t>(Own * Scale / Pivot);
      Found = {Found.Rest * By - Row * Times, Found.Named * By + Name * Times,
               Found.Times * By};
    }
    return Found;
  }

  bool isSpanned(const Split &Found) const {
    return Found.Rest.isConstant() && (!WithConstants || !Found.Rest.Constant);
  }

  /// Adds the vector that was decomposed into Found, under the given Name. The
  /// vector must not be spanned yet.
  void add(const Split &Found, const Linear &Name) {
    std::pair<Linear, Linear> New(Found.Rest, Name * Found.Times - Found.Named);
    // Keep constant rows last, because subtracting another row changes the
    // constant.
    Rows.insert(
        llvm::find_if(Rows, [](const auto &R) { return R.first.isConstant(); }),
        std::move(New));
  }

private:
  const bool WithConstants;
  llvm::SmallVector<std::pair<Linear, Linear>, 16> Rows;
};

/// Relations that programs rely on have small constants, as in `i + 1 < n`.
constexpr Int Near = 2;

class HullBuilder {
public:
  HullBuilder(const Polyhedron &Old, const Polyhedron &New,
              llvm::ArrayRef<Pair> Places, Widening How,
              std::vector<Linear> &Values)
      : Sides{{Old, Solution()}, {New, Solution()}}, Places(Places), How(How),
        Values(Values) {}

  Polyhedron build() {
    findEquations();
    if (How == Widening::Slopes || How == Widening::Bounds)
      Counter = findCounter();
    guessDifferences();
    Result.dropImplied();
    for (unsigned I = 0; I < Places.size(); ++I)
      if (Values[I].Of.size() > 1)
        guess(Values[I]);
    guessRelationsOf(Sides[0]);
    if (How != Widening::All)
      guessRelationsOf(Sides[1]);
    return std::move(Result);
  }

private:
  struct Side {
    const Polyhedron &Known;
    Solution Of; ///< The value of each symbol of the hull on this side.
    Range range(const Linear &L) const { return Known.range(*under(Of, L)); }
  };

  /// Encodes both expressions as one vector with disjoint coordinates. Equal
  /// constants cancel.
  static Linear vectorOf(const Linear &Old, const Linear &New) {
    Linear Left(Old.Of, -Old.Constant), Right = New;
    for (Term &T : Left.Of)
      T.S = 2 * T.S;
    for (Term &T : Right.Of)
      T.S = 2 * T.S + 1;
    return Left + Right;
  }

  /// Returns an expression over the hull's symbols that equals Old on the old
  /// side and New on the new side. If the existing symbols cannot express it,
  /// adds the symbol Name, or a fresh one if Name is 0.
  Linear valueOf(const Linear &Old, const Linear &New, Symbol Name = 0) {
    const Span::Split Found = Both.split(vectorOf(Old, New));
    const bool IsSpanned = Both.isSpanned(Found);
    if (IsSpanned && Found.Times == 1)
      return Found.Named + Old.Constant;
    if (!Name)
      Name = newSymbol();
    Names.push_back(Name);
    Sides[0].Of[Name] = Old;
    Sides[1].Of[Name] = New;
    const Linear Moved = Linear::symbol(Name) - Old.Constant;
    if (IsSpanned)
      Equations.push_back(Moved * Found.Times - Found.Named);
    else
      Both.add(Found, Moved);
    return Linear::symbol(Name);
  }

  void findEquations() {
    // Unchanged values keep their symbols, and therefore their constraints.
    for (const Pair &P : Places)
      if (P.Old == P.New)
        for (const Term &T : P.Old.Of)
          valueOf(Linear::symbol(T.S), Linear::symbol(T.S), T.S);
    Values.clear();
    for (const Pair &P : Places)
      Values.push_back(P.Old == P.New ? P.Old : valueOf(P.Old, P.New));
    for (Symbol S : Names)
      Result.declare(S, bounds(Linear::symbol(S)));
    for (Symbol S : Names)
      if (llvm::all_of(Sides, [&](const Side &Each) {
            return Each.Known.isNotZero(Each.Of.find(S)->second);
          }))
        Result.assumeNotZero(Linear::symbol(S));
    for (const Linear &Zero : Equations)
      Result.note(Zero, {0, 0});
  }

  Range bounds(const Linear &L) const {
    const Range Old = Sides[0].range(L), New = Sides[1].range(L);
    if (How < Widening::Bounds || Old.has(New))
      return Old.hull(New);
    llvm::SmallVector<Int, 16> Stops;
    for (unsigned I = 0; I < Places.size(); ++I)
      for (const int Sign : {1, -1})
        if (Values[I].Of.size() == L.Of.size() && (Values[I] * Sign).Of == L.Of)
          for (Int Stop : Places[I].Stops)
            Stops.push_back((Stop - Values[I].Constant) * Sign + L.Constant);
    Range Wide = widen(Old, New, Stops);
    // The interval of a symbol must be finite.
    constexpr Int Widest = Int(1) << 77;
    return L.Of.size() > 1 ? Wide
                           : Wide.meet({-Widest, Widest}).hull(Old).hull(New);
  }

  /// Returns true if the constraint `Above >= 0`, a bound on L, is not worth
  /// recording. An implied constraint is still recorded if it looks like an
  /// intended invariant, since it may survive the widening of the constraints
  /// that imply it.
  bool isIdle(const Linear &Above, const Linear &L) const {
    if (!Result.isAtMost(0, Above))
      return false;
    const bool IsDifference =
        L.Of.size() == 2 && !(L.Of[0].Times + L.Of[1].Times);
    if (IsDifference || How == Widening::All ||
        magnitude(Above.Constant) > Near)
      return true;
    // Drop it if it holds even when an unchanged symbol is replaced with its
    // bound.
    return llvm::any_of(Above.Of, [&](const Term &T) {
      const Linear Part({T}, 0);
      return isUnchanged(T.S) &&
             Result.isAtMost(0, Above - Part + Result.roughly(Part).Lo);
    });
  }

  void guess(const Linear &L, Range Sought = {0, 0}) {
    if (L.Of.size() < 2 || llvm::is_contained(Guessed, std::pair(L.Of, Sought)))
      return;
    Guessed.emplace_back(L.Of, Sought);
    Range Is = bounds(L);
    const Range Rough = Result.roughly(L);
    if (Sought.Lo <= -Infinite || Is.Lo <= Rough.Lo || isIdle(L - Is.Lo, L))
      Is.Lo = -Infinite;
    if (Sought.Hi >= Infinite || Is.Hi >= Rough.Hi || isIdle(Is.Hi - L, L))
      Is.Hi = Infinite;
    if (!(Is == Range()))
      Result.note(L, Is);
  }

  bool isUnchanged(Symbol S) const {
    return llvm::all_of(Sides, [&](const Side &Each) {
      return Each.Of.lookup(S) == Linear::symbol(S);
    });
  }

  /// Looks for a loop counter: an expression that is greater by 1 on the new
  /// side. Prefers one that is 0 on the old side.
  std::optional<Linear> findCounter() const {
    std::optional<Linear> Found;
    for (Symbol S : Names) {
      const Linear From = Sides[0].Of.lookup(S),
                   Step = Sides[1].Of.lookup(S) - From;
      if (!Step.isConstant() || magnitude(Step.Constant) != 1)
        continue;
      const auto Way = static_cast<int64_t>(Step.Constant);
      if (llvm::all_of(From.Of,
                       [&](const Term &T) { return isUnchanged(T.S); }))
        return (Linear::symbol(S) - From) * Way;
      Found = Linear::symbol(S) * Way;
    }
    return Found;
  }

  /// Tries bounds on L, and also bounds that grow linearly with the loop
  /// counter, such as `written <= 6 * read`.
  void guessWithSlope(const Linear &L, Range Sought = {0, 0}) {
    guess(L, Sought);
    // The size limit keeps the next iteration from deriving further candidates
    // from these.
    if (!Counter || L.Of.size() > (Sought == Range{0, 0} ? 3 : 2) ||
        L.largestFactor() > 1 || under(Sides[0].Of, L) == under(Sides[1].Of, L))
      return;
    const Range Old = Sides[0].range(L), New = Sides[1].range(L);
    // An accumulator may grow quickly; a relation between several values rarely
    // does.
    const Int Steepest = L.Of.size() == 1 ? 1 << 17 : 8;
    for (const auto &[Moved, Side] :
         {std::pair(New.Lo - Old.Lo, Range{0, Infinite}),
          std::pair(New.Hi - Old.Hi, Range{-Infinite, 0})})
      if (Moved && magnitude(Moved) <= Steepest && Side.has(Sought))
        guess(L - *Counter * static_cast<int64_t>(Moved), Side);
  }

  void guessRelationsOf(const Side &Own) {
    Span Said(/*WithConstants=*/false);
    for (Symbol S : Names)
      if (const Span::Split Found = Said.split(Own.Of.find(S)->second);
          !Said.isSpanned(Found))
        Said.add(Found, Linear::symbol(S));
      // An equality on this side may hold as an inequality on the other.
      else if (Found.Named.Of.size() <= 3)
        guessWithSlope(Linear::symbol(S) * Found.Times - Found.Named);
    for (const Relation &R : Own.Known.relations())
      if (const Span::Split Found = Said.split({R.Of, 0});
          Said.isSpanned(Found))
        guessWithSlope(Found.Named, {R.Is.Lo > -Infinite ? 0 : -Infinite,
                                     R.Is.Hi < Infinite ? 0 : Infinite});
  }

  /// Tries constraints `a - b <= c` with a small constant c, such as `i < n`.
  void guessDifferences() {
    llvm::SmallVector<unsigned, 32> Distinct;
    for (unsigned I = 0; I < Places.size(); ++I)
      if (!Values[I].isConstant() && llvm::none_of(Distinct, [&](unsigned J) {
            return Values[J].Of == Values[I].Of;
          }))
        Distinct.push_back(I);
    for (unsigned I : Distinct)
      for (unsigned J : Distinct) {
        const Pair &A = Places[I], &B = Places[J];
        if (I == J || (A.Old == A.New && B.Old == B.New))
          continue;
        const Linear Over = Values[I] - Values[J];
        const Range Rough = Result.roughly(Over);
        if (Rough.Hi < -Near || Rough.Lo > Near)
          continue;
        const Int Old = Sides[0].Known.most(A.Old - B.Old, Near);
        if (Old > Near || Old >= Rough.Hi)
          continue;
        const Int Most = std::max(
            {Old, Sides[1].Known.most(A.New - B.New, Near), -Near - 1});
        if (Most <= Near && Most < Rough.Hi)
          Result.note(Over, {-Infinite, Most});
      }
  }

  Side Sides[2];
  const llvm::ArrayRef<Pair> Places;
  const Widening How;
  std::vector<Linear> &Values;
  Span Both{/*WithConstants=*/true};
  llvm::SmallVector<Symbol, 32> Names;
  llvm::SmallVector<Linear, 2> Equations; ///< Expressions that equal 0.
  std::vector<std::pair<Terms, Range>> Guessed;
  std::optional<Linear> Counter;
  Polyhedron Result;
};

/// If exactly one symbol of P.Old is missing from Values, solves P.Old = P.New
/// for it. Returns true on success.
bool solveOne(const Pair &P, Solution &Values) {
  const Term *Open = nullptr;
  Linear Rest = P.New - P.Old.Constant;
  for (const Term &T : P.Old.Of) {
    if (const auto Found = Values.find(T.S); Found != Values.end())
      Rest.add(Found->second, -T.Times);
    else if (std::exchange(Open, &T))
      return false;
  }
  if (!Open || !Rest.isMultipleOf(Open->Times))
    return false;
  Values[Open->S] = Rest.dividedBy(Open->Times);
  return true;
}

} // namespace

Range widen(Range Old, Range New, llvm::ArrayRef<Int> Stops) {
  if (Old.isEmpty() || New.isEmpty())
    return Old.hull(New);
  Range Wide;
  for (Int Stop : Stops) {
    if (Stop <= New.Lo)
      Wide.Lo = std::max(Wide.Lo, Stop);
    if (Stop >= New.Hi)
      Wide.Hi = std::min(Wide.Hi, Stop);
  }
  return {New.Lo < Old.Lo ? Wide.Lo : Old.Lo,
          New.Hi > Old.Hi ? Wide.Hi : Old.Hi};
}

Polyhedron hull(const Polyhedron &Old, const Polyhedron &New,
                llvm::ArrayRef<Pair> Places, Widening How,
                std::vector<Linear> &Values) {
  return HullBuilder(Old, New, Places, How, Values).build();
}

std::optional<Solution> includes(const Polyhedron &Old, const Polyhedron &New,
                                 llvm::ArrayRef<Pair> Places) {
  // The substitution is found heuristically. This is sound because it is
  // checked below.
  Solution Values;
  for (;;) {
    bool HasMore = false;
    for (const Pair &P : Places)
      HasMore |= solveOne(P, Values);
    if (HasMore)
      continue;
    const auto *Same = llvm::find_if(Old.symbols(), [&](const Bounded &B) {
      return !Values.count(B.S) && New.find(B.S);
    });
    if (Same == Old.symbols().end())
      break;
    Values[Same->S] = Linear::symbol(Same->S);
  }
  const auto Holds = [&](const Linear &L, Range Is) {
    const std::optional<Linear> There = under(Values, L);
    return There && New.isWithin(*There, Is);
  };
  for (const Bounded &B : Old.symbols())
    if (!Holds(Linear::symbol(B.S), B.Is) ||
        (B.IsNotZero && !New.isNotZero(Values[B.S])))
      return std::nullopt;
  for (const Pair &P : Places)
    if (const std::optional<Linear> There = under(Values, P.Old);
        !There || !New.isEqual(*There, P.New))
      return std::nullopt;
  for (const Relation &R : Old.relations())
    if (!Holds({R.Of, 0}, R.Is))
      return std::nullopt;
  return Values;
}

} // namespace transver::linear
