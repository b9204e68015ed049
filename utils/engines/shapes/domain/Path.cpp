//===- Path.cpp - Case splits within one operation ------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/shapes/domain/Path.h"

namespace transver::shape {

void Path::explore(ShapeContext &Ctx, const State &From,
                   llvm::function_ref<void(Path &)> Operation,
                   std::vector<State> &Into) {
  Choices Made;
  for (unsigned Count = 0; !Ctx.isOver(); ++Count) {
    constexpr unsigned MaxOutcomes = 4000;
    if (Count == MaxOutcomes)
      return Ctx.giveUp("an operation requires too many case splits");
    Path One(Ctx, From, Made);
    Operation(One);
    if (!One.isOver() && !One.numbers().isEmpty())
      Into.push_back(std::move(One.S));
    while (!Made.empty() && ++Made.back().Taken == Made.back().Count)
      Made.pop_back();
    if (Made.empty())
      return;
  }
}

unsigned Path::choose(unsigned Count) {
  if (Count < 2 || isOver())
    return 0;
  if (Next == Made.size())
    Made.push_back({0, Count});
  return Made[Next++].Taken;
}

void Path::assumeAtMost(const LinearExpr &A, const LinearExpr &B) {
  if (numbers().evalInterval(B - A).Lo >= 0)
    return;
  S.editNumbers().assume(B - A, {0, Infinite});
  IsOver |= numbers().isEmpty();
}

bool Path::decideAtMost(const LinearExpr &A, const LinearExpr &B) {
  if (numbers().isAtMost(A, B))
    return true;
  if (numbers().isLess(B, A))
    return false;
  const bool Holds = !choose(2);
  Holds ? assumeAtMost(A, B) : assumeAtMost(B + 1, A);
  return Holds;
}

bool Path::decideZero(const LinearExpr &L) {
  if (numbers().isNotZero(L))
    return false;
  if (numbers().isEqual(L, 0))
    return true;
  const bool IsZero = !choose(2);
  IsZero ? S.editNumbers().assume(L, {0, 0}) : S.editNumbers().assumeNotZero(L);
  IsOver |= numbers().isEmpty();
  return IsZero;
}

LinearExpr Path::between(const LinearExpr &Lo, const LinearExpr &Hi) {
  if (numbers().isAtMost(Hi, Lo)) {
    assumeAtMost(Lo, Hi);
    return Lo;
  }
  LinearExpr Any = fresh({numbers().lowerBound(Lo), numbers().upperBound(Hi)});
  assumeAtMost(Lo, Any);
  assumeAtMost(Any, Hi);
  return Any;
}

LinearExpr Path::lowerBoundOf(const LinearExpr &A, const LinearExpr &B) {
  if (numbers().isAtMost(A, B))
    return A;
  if (numbers().isAtMost(B, A))
    return B;
  LinearExpr Least =
      between(std::min(numbers().lowerBound(A), numbers().lowerBound(B)), A);
  assumeAtMost(Least, B);
  return Least;
}

LinearExpr Path::upperBoundOf(const LinearExpr &A, const LinearExpr &B) {
  if (numbers().isAtMost(B, A))
    return A;
  if (numbers().isAtMost(A, B))
    return B;
  LinearExpr Max =
      between(A, std::max(numbers().upperBound(A), numbers().upperBound(B)));
  assumeAtMost(B, Max);
  return Max;
}

LinearExpr Path::quotient(const LinearExpr &A, Int N) {
  if (N <= MaxCoefficient && A.isMultipleOf(N))
    return A.dividedBy(N);
  if (N <= MaxCoefficient && A.coefficientGCD() % N == 0)
    return LinearExpr(A.Terms, 0).dividedBy(N) + floorDiv(A.Constant, N);
  const Interval Bounds = numbers().bounds(A);
  LinearExpr Part = fresh({floorDiv(Bounds.Lo, N), floorDiv(Bounds.Hi, N)});
  if (N <= MaxCoefficient && !Part.isConstant())
    S.editNumbers().addConstraint(A - Part * N, {0, N - 1});
  return Part;
}

void Path::reportAlarm(const llvm::Twine &Check, const llvm::Twine &Message) {
  if (!isOver() && !numbers().isEmpty())
    Ctx.reportAlarm(Check, Message);
}

void Path::giveUp(const llvm::Twine &Reason) {
  if (!isOver() && !numbers().isEmpty())
    Ctx.giveUp(Reason);
  end();
}

} // namespace transver::shape
