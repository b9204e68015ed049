//===- Ownership.h - Ownership of heap allocations --------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Many allocations are held by a single variable until they are freed:
//
//      char *line = NULL;
//      while (getline(&line, &size, in) != -1)
//        print(line);
//      free(line);
//
// Such a program has no invalid free and no leak. This analysis proves that by
// inferring ownership, as in a linear type system (Heine and Lam, 2003). A
// variable owns the allocation assigned to it. Ownership moves by assignment,
// into a function that frees its parameter, and out of a function that returns
// an allocation.
//
// Each function is analyzed by a forward dataflow analysis. The whole-program
// part is optimistic: it assumes that each function returns an owned pointer
// and that each global holds one, drops the assumptions that are refuted, and
// repeats until the rest are stable.
//
// A positive result is a proof; a negative one means "unknown". Pointers stored
// in memory are not tracked, so such allocations count as leaked. The analysis
// gives up on programs with asynchronous code, aliases, or calls of unknown
// functions.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_OWNERSHIP_OWNERSHIP_H
#define TRANSVER_ANALYSIS_OWNERSHIP_OWNERSHIP_H

#include "support/Fits.h"

namespace transver {

/// Facts that hold for all executions of a program.
struct Ownership {
  /// Every pointer that is freed or reallocated is null or the start of a live
  /// allocation.
  bool HasNoInvalidFree = false;
  /// Every allocation is held by some variable until it is freed.
  bool HasNoLeak = false;
};

/// Analyzes the whole program \p Unit. \p Known is the result of the value
/// analysis. \p MayFail means that allocations can fail, so that `p =
/// realloc(p, n)` can leak. If \p Dump is not null, the final states are
/// printed to it.
Ownership analyzeOwnership(clang::ASTContext &Unit, const KnownValues &Known,
                           bool MayFail, llvm::raw_ostream *Dump = nullptr);

} // namespace transver

#endif
