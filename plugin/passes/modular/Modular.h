//===- Modular.h - Termination proofs for any verifier ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// With `loop-abstraction=induction`, the output for termination is a program without
// loops, recursion or memory. If its assertions hold, each function ends, for all
// arguments and however they overlap. A loop becomes one iteration:
//
//     while (r->at < r->size)          r_at = any_u64();
//       r->at += step(r);              rank_3 = r_size - r_at;
//                                      if (r_at < r_size) {
//                                        step_result = call_step(r_at, r_size);
//                                        r_at = r_at + step_result;
//                                        CHECK(r_size - r_at < rank_3, "...");
//                                        STOP();
//                                      }
//
// Each function is checked once. Its callers assume its summary, unless it is small
// and has no loop, so a verifier's formula does not grow with the call graph.
//
//   Structure.h    finds the calls and loops
//   Lowering.h     turns each body into code over integers, and slices it
//   Candidates.h   guesses measures, invariants, summaries and preconditions
//   Search.h       has the loop prover choose among them
//   Printer.h      writes the functions
//
// Only the first two and the last are trusted. A wrong choice makes an assertion fail.
// Lists, floating point, and cursors that a write may alias have no ranking function here.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_MODULAR_MODULAR_H
#define TRANSVER_PASSES_MODULAR_MODULAR_H

#include "frontend/Job.h"
#include "passes/modular/Program.h"

namespace transver::modular {

/// Returns the whole output. It starts at \p Entry, or checks every function if that is null.
std::string writeTask(const Program &P, const Job &J,
                      const clang::FunctionDecl *Entry);
/// Returns the JSON report for it.
std::string writeReport(const Program &P, const Job &J);
/// Returns a unified diff that adds the chosen clauses to the user's files.
std::string writePatch(const Program &P, const TokenBuffer &Tokens,
                       ClauseDialect Kind);

} // namespace transver::modular

#endif
