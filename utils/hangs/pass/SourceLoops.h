//===- SourceLoops.h - Mapping optimized loops to the source ----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The optimizer drops the metadata of some loops, and merges others that are
// nested. So the loops are recorded before it runs.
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
};

class SourceLoops {
public:
  /// Records the loops of \p F, which is not optimized yet.
  void record(llvm::Function &F);
  LoopOrigin originOf(const llvm::Cycle &C,
                      const llvm::CycleInfo &Cycles) const;

private:
  struct Extent {
    const llvm::DILocation *Start;
    unsigned LastLine;
    bool contains(unsigned Line) const {
      return Start->getLine() <= Line && Line <= LastLine;
    }
  };
  /// A loop precedes those within it.
  llvm::DenseMap<const llvm::DISubprogram *, std::vector<Extent>> Loops;
};

} // namespace transver::hangs

#endif
