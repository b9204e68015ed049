//===- WrappingBounds.h - Loop bounds that may have wrapped -----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// `for (size_t i = 0; i < n - 1; i++)` ends, but for n == 0 only after 2^64
// iterations. A prover of termination does not tell that from a short loop.
//
// This analysis finds the unsigned bounds of 32 or more bits that may be a
// negative number in disguise: a difference, a negation, or a converted signed value, also
// through variables, parameters, memory and results. It also finds the counters
// that may start beyond their bound: `do ... while (--n)`, or `i != n` from i > n.
// Intervals rule these out, and so do a test `a > b` before `a - b` and the condition `i < n` of an enclosing loop
// for `n - i - 1`.
//
// Bytes that are read as a number count as input, not as a wrapped value. A pointer that is
// derived from another and only advanced is taken to lie after it. The loop prover has its own, relational test
// (engines/loops/analysis/WrapAround.h).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_VALUE_WRAPPINGBOUNDS_H
#define TRANSVER_ANALYSIS_VALUE_WRAPPINGBOUNDS_H

#include "support/Fits.h"

namespace transver {

/// Returns such a bound of a loop in \p Functions, or null. \p Known may be null.
const clang::Expr *
findWrappingBound(llvm::ArrayRef<const clang::FunctionDecl *> Functions,
                  const KnownValues *Known);

} // namespace transver

#endif
