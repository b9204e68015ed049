//===- Unroll.cpp - Loop unrolling ----------------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/precond/exec/Frame.h"

using namespace llvm;

namespace transver::precond {

/// The limits on iterations and instructions for unrolling a loop.
constexpr unsigned MaxIterations = 8, MaxUnrolled = 1500;

bool unroll(Frame &In, const Loop &L) {
  SymbolicExecutor &M = In.M;
  const auto Key = std::pair(&L, In.calledAt() ? In.calledAt()->At : nullptr);
  if (M.LongLoops.count(Key))
    return false;
  Checkpoint All(In);
  const int64_t Before = M.Left;
  // Tests whether the edge comes from an exit test on two integers whose
  // difference is small.
  const auto IsNarrow = [&](const Edge &E) {
    const auto *Branch = dyn_cast<BranchInst>(E.From->getTerminator());
    const auto *Test = Branch && Branch->isConditional()
                           ? dyn_cast<ICmpInst>(Branch->getCondition())
                           : nullptr;
    if (!Test || !L.isLoopExiting(E.From) || Test->isEquality())
      return false;
    const Ref A = In.valueOf(Test->getOperand(0)).Number,
              B = In.valueOf(Test->getOperand(1)).Number;
    return A && B &&
           subtract(A, B)->High - subtract(A, B)->Low <= MaxIterations &&
           magnitude(subtract(A, B)->Low) <= 4 * MaxIterations;
  };
  for (unsigned Count = 0;
       Count <= MaxIterations && Before - M.Left < MaxUnrolled; ++Count) {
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
  All.rollBack();
  M.Left = (M.Left + Before) / 2;
  M.LongLoops.insert(Key);
  return false;
}

void runFirstIterations(Frame &In, const Loop &L) {
  SymbolicExecutor &M = In.M;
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
