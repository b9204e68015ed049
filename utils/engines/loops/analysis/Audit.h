//===- Audit.h - Testing ranking functions at run time ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Inserts into each proved loop a call that passes the current values of its ranking
// function:
//
//   void __transver_rank(void *state, int is_first, const char *where,
//                        int count, const __int128 *values);
//
// `state` is 256 bytes of the function's frame. test/tools/audit-loops has the
// runtime. Not audited are recursions, proofs for particular callers, and the
// lengths of lists and of the input, which the program does not compute.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_LOOPS_ANALYSIS_AUDIT_H
#define TRANSVER_ENGINES_LOOPS_ANALYSIS_AUDIT_H

#include "engines/loops/analysis/LoopCandidates.h"
#include "llvm/IR/IRBuilder.h"

namespace transver::loops {

class Audit {
public:
  /// Records \p Ranking for the main loop of \p S, instead of any earlier one.
  void record(Slice &S, llvm::ArrayRef<RankingCandidate> Ranking,
              const LoopNote &Where);
  /// Inserts the calls. Afterward, the program can no longer be analyzed.
  void instrument();

private:
  using Emitter = std::function<llvm::Value *(llvm::IRBuilder<> &)>;
  /// Returns code for \p T at the loop's header, or an empty function.
  static Emitter compile(Slice &S, Ref T);

  llvm::MapVector<const llvm::Loop *, std::pair<LoopNote, std::vector<Emitter>>>
      Loops;
};

} // namespace transver::loops

#endif
