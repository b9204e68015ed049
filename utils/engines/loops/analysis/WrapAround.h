//===- WrapAround.h - Loops that end only after a wrap-around ---*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// `for (size_t i = 0; i < n - 1; i++)` has a ranking function, but for n == 0 it
// takes 2^64 iterations. So does `i != n` if i starts past n. To a programmer
// these loops hang.
//
// The test looks at the first iteration. A comparison that can end the loop has
// *wrapped* if the distance to its bound is negative in unbounded arithmetic,
// and huge in that of the machine. A loop depends on wrap-around if all such
// comparisons may have wrapped at once. Numbers of fewer than 32 bits, and
// distances that shrink by a factor, are exempt because their loops are short.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_LOOPS_ANALYSIS_WRAPAROUND_H
#define TRANSVER_ENGINES_LOOPS_ANALYSIS_WRAPAROUND_H

#include "engines/loops/analysis/Slice.h"
#include "engines/loops/term/Solver.h"

namespace transver::loops {

/// Returns true if \p I compares integers whose wrap-around may prolong a loop.
bool isWideComparison(const llvm::Instruction &I);

/// Returns the condition under which the main loop of \p S does not depend on
/// wrap-around, or an empty string if it never does. \p MaxWork limits the solver.
std::string excludeWrapAround(Slice &S, Solver &Z, unsigned MaxWork);

} // namespace transver::loops

#endif
