//===- Arithmetic.cpp - C integer arithmetic ------------------------------===//

#include "analysis/shape/transfer/Arithmetic.h"

using namespace clang;

namespace transver::shape {

Value anyOf(Path &On, const Type *T, const ValueDecl *Name) {
  return T->isIntegerType() ? Value::number(On.any(On.P.rangeOf(T, Name)))
                            : Value::any();
}

Linear wrap(Path &On, const Linear &N, Range Into) {
  if (On.known().isWithin(N, Into))
    return N;
  const Range Is = On.known().range(N);
  const Int Count = Into.Hi - Into.Lo + 1,
            Least = floorOf(Is.Lo - Into.Lo, Count),
            Most = floorOf(Is.Hi - Into.Lo, Count);
  // Split cases if the value wraps only a few times, as in `n--` of 0,
  // `(size_t)-1` or `cap * 2`.
  constexpr Int MaxTurns = 2;
  if (Most - Least > MaxTurns || Is.Lo <= -Infinite || Is.Hi >= Infinite)
    return On.any(Into);
  Int Turns = Least;
  while (Turns < Most && !On.decideAtMost(N, Into.Hi + Turns * Count))
    ++Turns;
  return N - Turns * Count;
}

/// Returns the result of Compute, or the earlier result if the same operation
/// was evaluated recently.
static Linear once(Path &On, BinaryOperatorKind Op, const Linear &A,
                   const Linear &B, llvm::function_ref<Linear()> Compute) {
  if (!On.S.Recent)
    On.S.Recent = Shared(std::vector<Computed>());
  for (const Computed &Old : *On.S.Recent)
    if (Old.Op == Op && Old.A == A && Old.B == B)
      return Old.Is;
  const Linear Is = Compute();
  std::vector<Computed> &All = On.S.Recent.edit();
  constexpr size_t Most = 6;
  if (All.size() == Most)
    All.erase(All.begin());
  All.push_back({Op, A, B, Is});
  return Is;
}

std::optional<std::pair<Linear, Linear>> factorsOf(const Path &On,
                                                   const Linear &N) {
  if (On.S.Recent)
    for (const Computed &Old : *On.S.Recent)
      if (Old.Op == BO_Mul && Old.Is == N)
        return {{Old.A, Old.B}};
  return std::nullopt;
}

/// Relates the product of A and B to the lengths of two-dimensional arrays:
/// `row < rows` implies `row * columns <= rows * columns - columns`.
static void compareWithArrays(Path &On, const Linear &A, const Linear &B,
                              const Linear &Is) {
  for (NodeId N = 1; N < On.S.end(); ++N) {
    if (!On.S.has(N) || !On.S[N].Sides)
      continue;
    const auto [One, Other] = *On.S[N].Sides;
    const Linear Length = On.S[N].Length;
    for (const auto &[Rows, Columns] :
         {std::tie(One, Other), std::tie(Other, One)})
      for (const auto &[Row, Width] : {std::tie(A, B), std::tie(B, A)}) {
        const Polyhedron &Known = On.known();
        if (!Known.isAtMost(0, Width) || !Known.isEqual(Width, Columns))
          continue;
        const bool IsLess = Known.isLess(Row, Rows),
                   IsAtMost = Known.isAtMost(Row, Rows),
                   IsAtLeast = Known.isAtMost(Rows, Row);
        if (IsAtMost)
          On.assumeAtMost(Is + Width * IsLess, Length);
        if (IsAtLeast)
          On.assumeAtMost(Length, Is);
      }
  }
}

Linear product(Path &On, const Linear &A, const Linear &B) {
  const Range One = On.known().range(A), Other = On.known().range(B);
  const auto Scales = [](Range By, const Linear &L, Range Is) {
    return By.Lo == By.Hi && !L.isConstant() &&
           magnitude(By.Lo) <= MaxFactor &&
           magnitude(By.Lo) * L.largestFactor() <= MaxFactor &&
           std::max(magnitude(Is.Lo), magnitude(Is.Hi)) < Infinite;
  };
  if (Scales(One, B, Other))
    return B * One.Lo;
  if (Scales(Other, A, One))
    return A * Other.Lo;
  // Factor out constants, as in `rows * sizeof *m * columns`.
  for (const auto &[Scaled, Rest] : {std::tie(A, B), std::tie(B, A)})
    if (const int64_t By = Scaled.divisor();
        By > 1 && By <= 1024 && Scaled.isMultipleOf(By) && !Rest.isConstant() &&
        Rest.divisor() == 1)
      return product(On, product(On, Scaled.dividedBy(By), Rest), By);
  // Exceeds every C type, but is far from overflowing Int.
  constexpr Int Huge = Int(1) << 68;
  Range Is = Range::none();
  for (Int X : {One.Lo, One.Hi})
    for (Int Y : {Other.Lo, Other.Hi}) {
      if (Y && magnitude(X) > Huge / magnitude(Y))
        Is = Is.hull((X < 0) != (Y < 0) ? Range{-Huge, 0} : Range{0, Huge});
      else
        Is = Is.hull({X * Y, X * Y});
    }
  if (Is.Lo == Is.Hi || Is.Lo <= -Huge || Is.Hi >= Huge)
    return On.any(Is);
  return once(On, BO_Mul, A, B, [&] {
    const Linear Any = On.any(Is);
    if (One.Lo >= 0 && Other.Lo >= 1)
      On.assumeAtMost(A, Any);
    if (One.Lo >= 1 && Other.Lo >= 0)
      On.assumeAtMost(B, Any);
    compareWithArrays(On, A, B, Any);
    return Any;
  });
}

/// Returns A / B or A % B, truncating toward zero as C does.
static Linear divide(Path &On, bool IsRest, const Linear &A, const Linear &B,
                     Range All) {
  if (On.decideZero(B)) {
    On.doubt(MayDivideByZero, "a divisor may be 0");
    return On.any(All);
  }
  if (All.Lo < 0 && !On.known().isLess(All.Lo, A) &&
      !On.known().isNotZero(B + 1))
    On.doubt(MayOverflow, "a quotient may not fit");
  const int64_t SignOfA = On.decideAtMost(0, A) ? 1 : -1,
                SignOfB = On.decideAtMost(0, B) ? 1 : -1;
  const Linear Whole = A * SignOfA, By = B * SignOfB;
  On.assumeAtMost(1, By);
  if (On.known().isLess(Whole, By))
    return IsRest ? A : 0;
  const Range Is = On.known().range(Whole), Part = On.known().range(By);
  if (On.isOver() || Part.Lo < 1)
    return On.any(All);
  if (IsRest && Is.Lo == Is.Hi && Part.Lo == Part.Hi)
    return Is.Lo % Part.Lo * SignOfA;
  constexpr Int Small = 10;
  if (IsRest && Part.Lo == Part.Hi && Part.Lo <= Small)
    return (Whole - On.quotient(Whole, Part.Lo) * Part.Lo) * SignOfA;
  if (IsRest)
    return once(On, BO_Rem, Whole, By,
                [&] {
                  const Linear Rest = On.between(0, By - 1);
                  // Skip this constraint for a full-range dividend, such as a
                  // hash value.
                  if (Is.Hi < All.Hi)
                    On.assumeAtMost(Rest, Whole);
                  return Rest;
                }) *
           SignOfA;
  if (Part.Lo == Part.Hi)
    return On.quotient(Whole, Part.Lo) * (SignOfA * SignOfB);
  const Linear Some = On.any({Is.Lo / Part.Hi, Is.Hi / Part.Lo});
  On.assumeAtMost(Some * std::min<Int>(Part.Lo, 2), Whole);
  return Some * (SignOfA * SignOfB);
}

static Linear shift(Path &On, bool IsLeft, const Linear &A, const Linear &By,
                    const Type *T) {
  const Range All = On.P.rangeOf(T), Steps = On.known().range(By);
  const Int Width = On.P.Context.getIntWidth(QualType(T, 0));
  const bool IsJudged = IsLeft && All.Lo < 0;
  if (!Range{0, Width - 1}.has(Steps) || Steps.isEmpty()) {
    On.doubt(MayShiftTooFar, "a shift may be by too much");
    if (IsJudged)
      On.doubt(MayOverflow, "a shift may be by too much");
    return On.any(All);
  }
  if (IsJudged && !On.known().isAtMost(0, A))
    On.doubt(MayOverflow, "a negative number may be shifted");
  const Range Factor = {Int(1) << Steps.Lo, Int(1) << Steps.Hi};
  if (IsLeft)
    return product(On, A, On.any(Factor));
  if (Steps.Lo == Steps.Hi)
    return On.quotient(A, Factor.Lo);
  return On.known().isAtMost(0, A) ? On.between(0, A) : On.any(All);
}

static Linear combineBits(Path &On, BinaryOperatorKind Op, const Linear &A,
                          const Linear &B, Range All) {
  const Range One = On.known().range(A), Other = On.known().range(B);
  if (One.Lo == One.Hi && Other.Lo == Other.Hi)
    return Op == BO_And  ? One.Lo & Other.Lo
           : Op == BO_Or ? One.Lo | Other.Lo
                         : One.Lo ^ Other.Lo;
  if (Op == BO_And && (One.Lo >= 0 || Other.Lo >= 0)) {
    const bool IsFirst = One.Lo >= 0 && (Other.Lo < 0 || One.Hi < Other.Hi);
    const Linear Some = On.between(0, IsFirst ? A : B);
    if (const Range &Wider = IsFirst ? Other : One;
        Wider.Lo >= 0 && Wider.Hi < All.Hi)
      On.assumeAtMost(Some, IsFirst ? B : A);
    return Some;
  }
  if (Op == BO_And || One.Lo < 0 || Other.Lo < 0)
    return On.any(All);
  Int Ones = 0;
  while (Ones < std::max(One.Hi, Other.Hi))
    Ones = 2 * Ones + 1;
  return On.any(All.meet({Op == BO_Or ? std::max(One.Lo, Other.Lo) : 0, Ones}));
}

Linear compute(Path &On, BinaryOperatorKind Op, const Linear &A,
               const Linear &B, const Type *T) {
  const Range All = On.P.rangeOf(T);
  Linear Exact;
  switch (Op) {
  case BO_Add:
    Exact = A + B;
    break;
  case BO_Sub:
    Exact = A - B;
    break;
  case BO_Mul:
    Exact = product(On, A, B);
    break;
  case BO_Div:
  case BO_Rem:
    Exact = divide(On, Op == BO_Rem, A, B, All);
    break;
  case BO_Shl:
  case BO_Shr:
    Exact = shift(On, Op == BO_Shl, A, B, T);
    break;
  default:
    return combineBits(On, Op, A, B, All);
  }
  if (On.known().isWithin(Exact, All))
    return Exact;
  if (All.Lo < 0)
    On.doubt(MayOverflow, "a signed result may not fit");
  return wrap(On, Exact, All);
}

bool decideComparison(Path &On, BinaryOperatorKind Op,
                      const Linear &Difference) {
  switch (Op) {
  case BO_LT:
    return On.decideAtMost(Difference, -1);
  case BO_LE:
    return On.decideAtMost(Difference, 0);
  case BO_GT:
    return On.decideAtMost(1, Difference);
  case BO_GE:
    return On.decideAtMost(0, Difference);
  default:
    return On.decideZero(Difference) == (Op == BO_EQ);
  }
}

} // namespace transver::shape
