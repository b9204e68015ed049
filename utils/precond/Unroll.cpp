//===- Unroll.cpp - Rounds, one after the other ---------------------------===//

#include "Frame.h"

using namespace llvm;

namespace transver::precond {

/// A loop is unrolled if it ends within so many rounds, and instructions.
constexpr unsigned MaxRounds = 8, MaxUnrolled = 1500;

bool unroll(Frame &In, const Loop &L) {
  Machine &M = In.M;
  const auto Key = std::pair(&L, In.calledAt() ? In.calledAt()->At : nullptr);
  if (M.LongLoops.count(Key))
    return false;
  Attempt All(In);
  const int64_t Before = M.Left;
  // It is left by a comparison of numbers that are near to each other.
  const auto IsNarrow = [&](const Edge &E) {
    const auto *Branch = dyn_cast<BranchInst>(E.From->getTerminator());
    const auto *Test = Branch && Branch->isConditional()
                           ? dyn_cast<ICmpInst>(Branch->getCondition())
                           : nullptr;
    if (!Test || !L.isLoopExiting(E.From) || Test->isEquality())
      return false;
    const Ref A = In.valueOf(Test->getOperand(0)).Number,
              B = In.valueOf(Test->getOperand(1)).Number;
    return A && B && subtract(A, B)->High - subtract(A, B)->Low <= MaxRounds &&
           magnitude(subtract(A, B)->Low) <= 4 * MaxRounds;
  };
  for (unsigned Count = 0;
       Count <= MaxRounds && Before - M.Left < MaxUnrolled; ++Count) {
    const Path *Begin = M.Where;
    const size_t First = In.Edges.size();
    In.runBlocks(&L);
    const bool MayLeave =
        any_of(drop_begin(In.Edges, First), [&](const Edge &E) {
          return E.From == L.getHeader() && !L.contains(E.To);
        });
    if (!In.arrive(L.getHeader(), First))
      return true;
    if (Count && M.Where != Begin &&
        none_of(drop_begin(In.Edges, First), IsNarrow) &&
        (MayLeave || !L.isLoopExiting(L.getHeader()))) {
      if (!M.How.IsThorough)
        break;
      if (!M.isPossible())
        return M.stop(), true;
    }
  }
  All.takeBack();
  M.Left = (M.Left + Before) / 2;
  M.LongLoops.insert(Key);
  return false;
}

void runFirstRounds(Frame &In, const Loop &L) {
  Machine &M = In.M;
  const int64_t Before = M.Left;
  for (unsigned Decided = 0; Decided < 3 && Before - M.Left < MaxUnrolled;) {
    const Path *Begin = M.Where;
    const size_t First = In.Edges.size();
    In.runBlocks(&L);
    if (!In.arrive(L.getHeader(), First))
      return;
    Decided += M.Where != Begin;
  }
  M.stop();
}

} // namespace transver::precond
