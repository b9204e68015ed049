//===- AccessPaths.h - Pointers that are stored in memory -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// After `if (*argv)` or `if (node->next)`, a second read of the same lvalue is
// not null unless something has been written in between. The interval analysis
// therefore tracks the nullness of such lvalues, called access paths, like that
// of variables. It uses no alias analysis: every write to memory invalidates all
// paths, and a write to a tracked variable invalidates those that mention it.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_VALUE_ACCESSPATHS_H
#define TRANSVER_ANALYSIS_VALUE_ACCESSPATHS_H

#include "clang/AST/Expr.h"
#include <vector>

namespace transver {

class IntervalTransfer;

/// An lvalue of pointer type that is not a variable.
struct AccessPath {
  /// The expressions that spell the path.
  llvm::SmallVector<const clang::Expr *, 4> Occurrences;
  /// The slots of the tracked variables on which its address depends.
  llvm::SmallVector<int, 2> Inputs;
  /// Its address depends on memory, so a store to it may change the address.
  bool IsNested = false;
};

/// Returns the access paths that occur more than once in \p F. \p Values must already track the variables of \p F.
std::vector<AccessPath> findAccessPaths(const clang::FunctionDecl &F,
                                        const IntervalTransfer &Values);

} // namespace transver

#endif
