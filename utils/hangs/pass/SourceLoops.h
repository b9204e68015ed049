//===- SourceLoops.h - Mapping optimized loops to the source ----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The optimizer drops the metadata of some loops, and merges others that are
// nested. It removes an exit that is never taken, and makes loops of tail calls.
// So the loops and the recursive calls are recorded before it runs.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HANGS_PASS_SOURCELOOPS_H
#define TRANSVER_HANGS_PASS_SOURCELOOPS_H

#include "llvm/Analysis/CycleAnalysis.h"
#include "llvm/IR/DebugInfoMetadata.h"

namespace transver::hangs {

struct LoopOrigin {
  const llvm::DILocation *Location = nullptr; ///< Null without line tables.
  /// The inner loops that may have been merged into it, as in HangLoop.
  std::string Merged = {};
  bool HasExit = false;     ///< See HangLoop.
  bool IsRecursion = false; ///< Location is that of a call.
};

/// Returns true if the edge to \p Next leaves a loop in an ordinary way,
/// which includes exit(0).
bool isOrdinaryExit(const llvm::BasicBlock &Next);

class SourceLoops {
public:
  /// Records the loops of \p M, which is not optimized yet.
  void record(llvm::Module &M);
  LoopOrigin originOf(const llvm::Cycle &C,
                      const llvm::CycleInfo &Cycles) const;

private:
  struct Extent {
    const llvm::DILocation *Start;
    unsigned LastLine;
    bool HasExit = false;
    bool contains(unsigned Line) const {
      return Start->getLine() <= Line && Line <= LastLine;
    }
  };
  void record(llvm::Function &F);
  const llvm::DILocation *eliminatedCall(const llvm::Cycle &C,
                                         const llvm::DILocation &Start) const;

  /// The calls that can lead back to their function.
  llvm::DenseMap<const llvm::DISubprogram *,
                 std::vector<const llvm::DILocation *>>
      RecursiveCalls;
  /// A loop precedes those within it.
  llvm::DenseMap<const llvm::DISubprogram *, std::vector<Extent>> Loops;
};

} // namespace transver::hangs

#endif
