//===- Lists.h - Traversals of lists and trees ------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The nodes of an acyclic structure can be numbered so that every link leads to a
// smaller number. A loop that only tests its pointers for equality cannot tell
// these numbers from addresses. So acyclicity becomes the assumption that links
// lead to lower addresses, and the pointer itself becomes the ranking function.
// Inner loops and callees that follow links need no further support.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_LOOPS_ANALYSIS_LISTS_H
#define TRANSVER_ENGINES_LOOPS_ANALYSIS_LISTS_H

#include "engines/loops/analysis/LoopCandidates.h"

namespace transver::loops {

struct Traversal {
  /// The loop's pointer that follows links. Null if it traverses nothing.
  const SliceVariable *Cursor = nullptr;
  Ref IsAcyclic = truth(true);
  /// The iteration's stores to links make no cycle. This must be proved, and so
  /// must be that Cursor never moves back.
  Ref StaysAcyclic = truth(true);
  /// If set, the loop walks a tree up and down, and only this must be proved of each iteration.
  Ref WalksTree = nullptr;
  std::string Assumes;
};

/// Finds the links that the main loop of \p S follows. May extend the slice.
Traversal findTraversal(Slice &S);

} // namespace transver::loops

#endif
