//===- Cycles.h - The loops and recursions of a project ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Each strongly connected component of the call graph is one recursion. A function
// that lies on all its cycles is chosen, and an iteration is a chain of calls that
// leads back to that function. Without such a function, or with calls through
// pointers, the recursion is unsupported.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_LOOPS_ANALYSIS_CYCLES_H
#define TRANSVER_ENGINES_LOOPS_ANALYSIS_CYCLES_H

#include "engines/loops/analysis/Slice.h"

namespace transver::loops {

/// A cycle with its location. If Result already has a reason, it is unsupported.
struct LoopQuestion {
  Cycle C;
  LoopResult Result;
};

class CycleIndex {
public:
  CycleIndex(Program &P, Effects &Writes);

  /// Returns the loops of \p F, and its recursion if it is a chosen function.
  std::vector<LoopQuestion> questionsOf(const llvm::Function &F);

  using Functions = llvm::SetVector<const llvm::Function *>;
  /// The definitions that each function may call.
  std::map<const llvm::Function *, Functions> Callees;

private:
  void findRecursions(bool IsDirect);
  /// Appends the chains from \p From to C.F. Returns false if there is no short list.
  bool addChains(const llvm::Function &From, const Functions &Among,
                 std::vector<const llvm::CallBase *> &Stack, Cycle &C);

  Program &P;
  Effects &Writes;
  std::multimap<const llvm::Function *, LoopQuestion> Recursions;
};

} // namespace transver::loops

#endif
