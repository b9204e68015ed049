//===- Path.cpp - Case splits within one operation ------------------------===//

#include "analysis/shape/domain/Path.h"

namespace transver::shape {

void Path::explore(Program &P, const State &From,
                   llvm::function_ref<void(Path &)> Operation,
                   std::vector<State> &Into) {
  Choices Made;
  for (unsigned Ways = 0; !P.isOver(); ++Ways) {
    constexpr unsigned MaxWays = 4000;
    if (Ways == MaxWays)
      return P.giveUp("an operation has too many outcomes");
    Path One(P, From, Made);
    Operation(One);
    if (!One.isOver() && !One.known().isEmpty())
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

void Path::assumeAtMost(const Linear &A, const Linear &B) {
  if (known().roughly(B - A).Lo >= 0)
    return;
  S.learn().assume(B - A, {0, Infinite});
  IsOver |= known().isEmpty();
}

bool Path::decideAtMost(const Linear &A, const Linear &B) {
  if (known().isAtMost(A, B))
    return true;
  if (known().isLess(B, A))
    return false;
  const bool IsSo = !choose(2);
  IsSo ? assumeAtMost(A, B) : assumeAtMost(B + 1, A);
  return IsSo;
}

bool Path::decideZero(const Linear &L) {
  if (known().isNotZero(L))
    return false;
  if (known().isEqual(L, 0))
    return true;
  const bool IsZero = !choose(2);
  IsZero ? S.learn().assume(L, {0, 0}) : S.learn().assumeNotZero(L);
  IsOver |= known().isEmpty();
  return IsZero;
}

Linear Path::between(const Linear &Lo, const Linear &Hi) {
  if (known().isAtMost(Hi, Lo)) {
    assumeAtMost(Lo, Hi);
    return Lo;
  }
  Linear Any = any({known().least(Lo), known().most(Hi)});
  assumeAtMost(Lo, Any);
  assumeAtMost(Any, Hi);
  return Any;
}

Linear Path::lesser(const Linear &A, const Linear &B) {
  if (known().isAtMost(A, B))
    return A;
  if (known().isAtMost(B, A))
    return B;
  Linear Least = between(std::min(known().least(A), known().least(B)), A);
  assumeAtMost(Least, B);
  return Least;
}

Linear Path::greater(const Linear &A, const Linear &B) {
  if (known().isAtMost(B, A))
    return A;
  if (known().isAtMost(A, B))
    return B;
  Linear Most = between(A, std::max(known().most(A), known().most(B)));
  assumeAtMost(B, Most);
  return Most;
}

Linear Path::quotient(const Linear &A, Int N) {
  if (N <= MaxFactor && A.isMultipleOf(N))
    return A.dividedBy(N);
  if (N <= MaxFactor && A.divisor() % N == 0)
    return Linear(A.Of, 0).dividedBy(N) + floorOf(A.Constant, N);
  const Range Is = known().range(A);
  Linear Part = any({floorOf(Is.Lo, N), floorOf(Is.Hi, N)});
  if (N <= MaxFactor && !Part.isConstant())
    S.learn().note(A - Part * N, {0, N - 1});
  return Part;
}

void Path::doubt(const llvm::Twine &Word, const llvm::Twine &What) {
  if (!isOver() && !known().isEmpty())
    P.doubt(Word, What);
}

void Path::giveUp(const llvm::Twine &Why) {
  if (!isOver() && !known().isEmpty())
    P.giveUp(Why);
  end();
}

} // namespace transver::shape
