//===- TripCountEstimate.h - Estimates loop trip counts ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// `for (i = 0; i < 256; i++)` has 256 iterations, and `while (n) n /= 10;` has
// at most as many as an int has digits. With such an estimate, a bounded model
// checker can unwind the loop far enough at the first attempt. It still checks
// its unwinding assertions, so the estimate is only a hint. It is syntactic and
// ignores other effects on the condition and the order of calls.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_TRIPCOUNTESTIMATE_H
#define TRANSVER_SUPPORT_TRIPCOUNTESTIMATE_H

#include "clang/AST/ASTContext.h"
#include <cstdint>
#include <vector>

namespace transver {

struct TripCount {
  const clang::FunctionDecl *Function;
  clang::SourceLocation Where; ///< the loop's keyword; for a `do`, its `while`
  uint64_t Iterations;
  /// The estimated total number of iterations, over all iterations of the
  /// enclosing loops.
  uint64_t Altogether;
  bool HasConstantLimit; ///< the bound is a constant, not an estimated variable
};

/// Returns the loops of Unit that have an estimate, in source order.
std::vector<TripCount> estimateTripCounts(const clang::ASTContext &Unit);

} // namespace transver

#endif
