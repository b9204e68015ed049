//===- Chain.h - Engines in sequence, each on what is left ------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Conditional verification with off-the-shelf tools (Reducers, Section 3). The
// paths that one engine verified become a condition, the reducer turns the
// condition into a residual program, and the next engine works on that, until
// one decides.
//
// CPAchecker emits a condition itself. For other engines it is derived from
// proved goals, reached bounds or executed branches. An engine that gives only
// a verdict is queried goal by goal if it cannot decide all at once.
//
// A cut removes paths, but not the code that only they depended on, so a later
// verifier first tries slices of the residual program.
//
// Tested paths are not verified, so there are two residual programs. The one
// for verifiers omits only proved paths; the one for testers also omits paths
// that have no uncovered goal.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_CHAIN_CHAIN_H
#define TRANSVER_DRIVER_CHAIN_CHAIN_H

#include "driver/portfolio/EngineSelection.h"
#include "driver/support/Arguments.h"

namespace transver {

/// One step of the chain: an engine and its time limit.
struct Link {
  EngineInstance Producer;
  double Seconds = 0; ///< 0 means an equal share of the remaining time.
};

/// Checks and reports the program of \p Args. Returns the exit status.
int runChain(const Arguments &Args, llvm::ArrayRef<Link> Links);

} // namespace transver

#endif
