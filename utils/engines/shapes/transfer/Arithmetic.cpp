//===- Arithmetic.cpp - C integer arithmetic ------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/shapes/transfer/Arithmetic.h"

using namespace clang;

namespace transver::shape {

Value anyOf(Path &Exec, const Type *T, const ValueDecl *Name) {
  return T->isIntegerType()
             ? Value::number(Exec.fresh(Exec.Ctx.rangeOf(T, Name)))
             : Value::any();
}

LinearExpr wrap(Path &Exec, const LinearExpr &N, Interval Into) {
  if (Exec.numbers().isWithin(N, Into))
    return N;
  const Interval Bounds = Exec.numbers().bounds(N);
  const Int Count = Into.Hi - Into.Lo + 1,
            Least = floorDiv(Bounds.Lo - Into.Lo, Count),
            Max = floorDiv(Bounds.Hi - Into.Lo, Count);
  // Split cases if the value wraps only a few times, as in `n--` of 0,
  // `(size_t)-1` or `cap * 2`.
  constexpr Int MaxWraps = 2;
  if (Max - Least > MaxWraps || Bounds.Lo <= -Infinite || Bounds.Hi >= Infinite)
    return Exec.fresh(Into);
  Int Wraps = Least;
  while (Wraps < Max && !Exec.decideAtMost(N, Into.Hi + Wraps * Count))
    ++Wraps;
  return N - Wraps * Count;
}

/// Returns the result of Compute, or the earlier result if the same operation
/// was evaluated recently.
static LinearExpr memoize(Path &Exec, BinaryOperatorKind Op,
                          const LinearExpr &A, const LinearExpr &B,
                          llvm::function_ref<LinearExpr()> Compute) {
  if (!Exec.S.Recent)
    Exec.S.Recent = CopyOnWrite(std::vector<NonlinearResult>());
  for (const NonlinearResult &Old : *Exec.S.Recent)
    if (Old.Op == Op && Old.A == A && Old.B == B)
      return Old.Result;
  const LinearExpr Result = Compute();
  std::vector<NonlinearResult> &All = Exec.S.Recent.edit();
  constexpr size_t Max = 6;
  if (All.size() == Max)
    All.erase(All.begin());
  All.push_back({Op, A, B, Result});
  return Result;
}

std::optional<std::pair<LinearExpr, LinearExpr>>
factorsOf(const Path &Exec, const LinearExpr &N) {
  if (Exec.S.Recent)
    for (const NonlinearResult &Old : *Exec.S.Recent)
      if (Old.Op == BO_Mul && Old.Result == N)
        return {{Old.A, Old.B}};
  return std::nullopt;
}

/// Relates the product of A and B to the lengths of two-dimensional arrays:
/// `row < rows` implies `row * columns <= rows * columns - columns`.
static void compareWithArrays(Path &Exec, const LinearExpr &A,
                              const LinearExpr &B, const LinearExpr &Result) {
  for (NodeId N = 1; N < Exec.S.end(); ++N) {
    if (!Exec.S.has(N) || !Exec.S[N].Dimensions)
      continue;
    const auto [One, Other] = *Exec.S[N].Dimensions;
    const LinearExpr Length = Exec.S[N].Length;
    for (const auto &[Rows, Columns] :
         {std::tie(One, Other), std::tie(Other, One)})
      for (const auto &[Row, Width] : {std::tie(A, B), std::tie(B, A)}) {
        const Polyhedron &Known = Exec.numbers();
        if (!Known.isAtMost(0, Width) || !Known.isEqual(Width, Columns))
          continue;
        const bool IsLess = Known.isLess(Row, Rows),
                   IsAtMost = Known.isAtMost(Row, Rows),
                   IsAtLeast = Known.isAtMost(Rows, Row);
        if (IsAtMost)
          Exec.assumeAtMost(Result + Width * IsLess, Length);
        if (IsAtLeast)
          Exec.assumeAtMost(Length, Result);
      }
  }
}

LinearExpr product(Path &Exec, const LinearExpr &A, const LinearExpr &B) {
  const Interval One = Exec.numbers().bounds(A),
                 Other = Exec.numbers().bounds(B);
  const auto Scales = [](Interval By, const LinearExpr &L, Interval Bounds) {
    return By.Lo == By.Hi && !L.isConstant() &&
           magnitude(By.Lo) <= MaxCoefficient &&
           magnitude(By.Lo) * L.maxCoefficient() <= MaxCoefficient &&
           std::max(magnitude(Bounds.Lo), magnitude(Bounds.Hi)) < Infinite;
  };
  if (Scales(One, B, Other))
    return B * One.Lo;
  if (Scales(Other, A, One))
    return A * Other.Lo;
  // Factor out constants, as in `rows * sizeof *m * columns`.
  for (const auto &[Scaled, Rest] : {std::tie(A, B), std::tie(B, A)})
    if (const int64_t By = Scaled.coefficientGCD();
        By > 1 && By <= 1024 && Scaled.isMultipleOf(By) && !Rest.isConstant() &&
        Rest.coefficientGCD() == 1)
      return product(Exec, product(Exec, Scaled.dividedBy(By), Rest), By);
  // A limit for the bounds of the product. It exceeds the range of every
  // supported integer type, but is far from overflowing Int.
  constexpr Int Huge = Int(1) << 68;
  Interval Bounds = Interval::empty();
  for (Int X : {One.Lo, One.Hi})
    for (Int Y : {Other.Lo, Other.Hi}) {
      if (Y && magnitude(X) > Huge / magnitude(Y))
        Bounds = Bounds.join((X < 0) != (Y < 0) ? Interval{-Huge, 0}
                                                : Interval{0, Huge});
      else
        Bounds = Bounds.join({X * Y, X * Y});
    }
  if (Bounds.Lo == Bounds.Hi || Bounds.Lo <= -Huge || Bounds.Hi >= Huge)
    return Exec.fresh(Bounds);
  return memoize(Exec, BO_Mul, A, B, [&] {
    const LinearExpr Any = Exec.fresh(Bounds);
    if (One.Lo >= 0 && Other.Lo >= 1)
      Exec.assumeAtMost(A, Any);
    if (One.Lo >= 1 && Other.Lo >= 0)
      Exec.assumeAtMost(B, Any);
    compareWithArrays(Exec, A, B, Any);
    return Any;
  });
}

/// Returns A / B or A % B, truncating toward zero as C does.
static LinearExpr divide(Path &Exec, bool IsRemainder, const LinearExpr &A,
                         const LinearExpr &B, Interval All) {
  if (Exec.decideZero(B)) {
    Exec.reportAlarm(MayDivideByZero, "a divisor may be zero");
    return Exec.fresh(All);
  }
  if (All.Lo < 0 && !Exec.numbers().isLess(All.Lo, A) &&
      !Exec.numbers().isNotZero(B + 1))
    Exec.reportAlarm(MayOverflow, "a signed division may overflow");
  const int64_t SignOfA = Exec.decideAtMost(0, A) ? 1 : -1,
                SignOfB = Exec.decideAtMost(0, B) ? 1 : -1;
  const LinearExpr Whole = A * SignOfA, By = B * SignOfB;
  Exec.assumeAtMost(1, By);
  if (Exec.numbers().isLess(Whole, By))
    return IsRemainder ? A : 0;
  const Interval Bounds = Exec.numbers().bounds(Whole),
                 Part = Exec.numbers().bounds(By);
  if (Exec.isOver() || Part.Lo < 1)
    return Exec.fresh(All);
  if (IsRemainder && Bounds.Lo == Bounds.Hi && Part.Lo == Part.Hi)
    return Bounds.Lo % Part.Lo * SignOfA;
  constexpr Int Small = 10;
  if (IsRemainder && Part.Lo == Part.Hi && Part.Lo <= Small)
    return (Whole - Exec.quotient(Whole, Part.Lo) * Part.Lo) * SignOfA;
  if (IsRemainder)
    return memoize(Exec, BO_Rem, Whole, By,
                   [&] {
                     const LinearExpr Rest = Exec.between(0, By - 1);
                     // Relating the remainder to the dividend is not worth a
                     // constraint if the dividend is unbounded, like a hash
                     // value.
                     if (Bounds.Hi < All.Hi)
                       Exec.assumeAtMost(Rest, Whole);
                     return Rest;
                   }) *
           SignOfA;
  if (Part.Lo == Part.Hi)
    return Exec.quotient(Whole, Part.Lo) * (SignOfA * SignOfB);
  const LinearExpr Some =
      Exec.fresh({Bounds.Lo / Part.Hi, Bounds.Hi / Part.Lo});
  Exec.assumeAtMost(Some * std::min<Int>(Part.Lo, 2), Whole);
  return Some * (SignOfA * SignOfB);
}

static LinearExpr shift(Path &Exec, bool IsLeft, const LinearExpr &A,
                        const LinearExpr &By, const Type *T) {
  const Interval All = Exec.Ctx.rangeOf(T), Steps = Exec.numbers().bounds(By);
  const Int Width = Exec.Ctx.AST.getIntWidth(QualType(T, 0));
  const bool IsSignedLeft = IsLeft && All.Lo < 0;
  if (!Interval{0, Width - 1}.contains(Steps) || Steps.isEmpty()) {
    Exec.reportAlarm(MayShiftTooFar, "a shift count may be out of range");
    if (IsSignedLeft)
      Exec.reportAlarm(MayOverflow, "a shift count may be out of range");
    return Exec.fresh(All);
  }
  if (IsSignedLeft && !Exec.numbers().isAtMost(0, A))
    Exec.reportAlarm(MayOverflow, "a negative value may be shifted left");
  const Interval Factor = {Int(1) << Steps.Lo, Int(1) << Steps.Hi};
  if (IsLeft)
    return product(Exec, A, Exec.fresh(Factor));
  if (Steps.Lo == Steps.Hi)
    return Exec.quotient(A, Factor.Lo);
  return Exec.numbers().isAtMost(0, A) ? Exec.between(0, A) : Exec.fresh(All);
}

static LinearExpr combineBits(Path &Exec, BinaryOperatorKind Op,
                              const LinearExpr &A, const LinearExpr &B,
                              Interval All) {
  const Interval One = Exec.numbers().bounds(A),
                 Other = Exec.numbers().bounds(B);
  if (One.Lo == One.Hi && Other.Lo == Other.Hi)
    return Op == BO_And  ? One.Lo & Other.Lo
           : Op == BO_Or ? One.Lo | Other.Lo
                         : One.Lo ^ Other.Lo;
  if (Op == BO_And && (One.Lo >= 0 || Other.Lo >= 0)) {
    const bool IsFirst = One.Lo >= 0 && (Other.Lo < 0 || One.Hi < Other.Hi);
    const LinearExpr Some = Exec.between(0, IsFirst ? A : B);
    if (const Interval &Wider = IsFirst ? Other : One;
        Wider.Lo >= 0 && Wider.Hi < All.Hi)
      Exec.assumeAtMost(Some, IsFirst ? B : A);
    return Some;
  }
  if (Op == BO_And || One.Lo < 0 || Other.Lo < 0)
    return Exec.fresh(All);
  Int Ones = 0;
  while (Ones < std::max(One.Hi, Other.Hi))
    Ones = 2 * Ones + 1;
  return Exec.fresh(
      All.meet({Op == BO_Or ? std::max(One.Lo, Other.Lo) : 0, Ones}));
}

LinearExpr compute(Path &Exec, BinaryOperatorKind Op, const LinearExpr &A,
                   const LinearExpr &B, const Type *T) {
  const Interval All = Exec.Ctx.rangeOf(T);
  LinearExpr Exact;
  switch (Op) {
  case BO_Add:
    Exact = A + B;
    break;
  case BO_Sub:
    Exact = A - B;
    break;
  case BO_Mul:
    Exact = product(Exec, A, B);
    break;
  case BO_Div:
  case BO_Rem:
    Exact = divide(Exec, Op == BO_Rem, A, B, All);
    break;
  case BO_Shl:
  case BO_Shr:
    Exact = shift(Exec, Op == BO_Shl, A, B, T);
    break;
  default:
    return combineBits(Exec, Op, A, B, All);
  }
  if (Exec.numbers().isWithin(Exact, All))
    return Exact;
  if (All.Lo < 0)
    Exec.reportAlarm(MayOverflow, "signed arithmetic may overflow");
  // A compiler may remove the test by which a loop would notice the
  // wrap-around.
  if (All.Lo < 0 && Op != BO_Shl && Exec.Ctx.Opts.CheckTermination &&
      !Exec.Ctx.AST.getLangOpts().isSignedOverflowDefined())
    return Exec.decideAtMost(All.Lo, Exact) && Exec.decideAtMost(Exact, All.Hi)
               ? Exact
               : Exec.fresh(All);
  return wrap(Exec, Exact, All);
}

bool decideComparison(Path &Exec, BinaryOperatorKind Op,
                      const LinearExpr &Difference) {
  switch (Op) {
  case BO_LT:
    return Exec.decideAtMost(Difference, -1);
  case BO_LE:
    return Exec.decideAtMost(Difference, 0);
  case BO_GT:
    return Exec.decideAtMost(1, Difference);
  case BO_GE:
    return Exec.decideAtMost(0, Difference);
  default:
    return Exec.decideZero(Difference) == (Op == BO_EQ);
  }
}

} // namespace transver::shape
