//===- StackUsage.h - Bounds on the size of the stack -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The size of a stack frame is up to the compiler, so it is bracketed: it lies
// between the space that the variables need in an unoptimized build, and an
// estimate that adds temporaries, spill slots and padding. The stack's size is
// then the weight of the heaviest path in the call graph.
//
// The upper bound is an estimate, not a theorem; test/analysis/stack-usage.test
// compares it with Clang's -fstack-usage. Recursion, unbounded variable-length
// arrays, alloca() in a function with a loop, threads with a chosen stack size,
// and library functions that recurse on their input have no bound. The other
// frames of the C library are not counted.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_VALUE_STACKUSAGE_H
#define TRANSVER_ANALYSIS_VALUE_STACKUSAGE_H

#include "product/Product.h"
#include "support/Fits.h"
#include <optional>

namespace transver {

/// The size of a function's stack frame, in bytes.
struct FrameSize {
  uint64_t Lower = 0, Upper = 0;
  /// The location of a construct that Upper does not account for, if any.
  clang::SourceLocation Unbounded;
};

/// Returns the frame size of the definition \p F. \p Known, which may be null,
/// bounds dynamic allocations.
FrameSize estimateFrame(const clang::FunctionDecl &F, const KnownValues *Known);

/// Returns an upper bound in bytes on the stack of each thread of the whole
/// program \p Unit, or nothing if none is found.
std::optional<uint64_t> estimateStack(UnitCFAs &Unit, const KnownValues *Known);

/// Returns the part of a stack of \p Limit bytes that the program's own frames
/// may use. Linux gives up to a quarter to the arguments and the environment, and a
/// sixteenth is left for the C library.
inline uint64_t usableStack(uint64_t Limit) {
  return Limit - Limit / 4 - Limit / 16;
}

} // namespace transver

#endif
