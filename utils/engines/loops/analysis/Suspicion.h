//===- Suspicion.h - Which unproved loops are likely to hang ----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Most unproved loops end, for a reason that lies elsewhere in the program. No such
// reason constrains the input, though. So a loop is suspicious to the degree that input
// (InputFlow.h) decides whether it makes progress:
//
//   at = data[at];             input gives the next position, which may be an old one
//   at += data[at];            it gives the step, which may be zero or negative
//   seek(f, read32(f));        likewise for a stream
//   while (getc(f) != 0);      it may end, and the loop does not notice (EndOfInput.h)
//   for (uint8_t i = 0; i < n; i++)    it gives a bound that the counter cannot reach
//   node->next = &nodes[data[i]];      it links a list that the loop takes to be acyclic
//
// Each piece of evidence adds points to those of the solver's iteration (Explain.h).
// The evidence needs no solver, so it also orders the loops that are too large for one.
// The weights reflect fixed hangs of public parsers. They never affect a verdict.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_LOOPS_ANALYSIS_SUSPICION_H
#define TRANSVER_ENGINES_LOOPS_ANALYSIS_SUSPICION_H

#include "engines/loops/analysis/Cycles.h"

namespace transver::loops {

/// Completes LoopResult::Suspicion for those of \p Loops that are unknown. A conditional
/// loop gets a suspicion above 0 only if input chooses the links that it follows.
void rateLoops(Program &P, Effects &Writes,
               llvm::ArrayRef<LoopQuestion *> Loops);

} // namespace transver::loops

#endif
