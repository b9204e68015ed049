//===- SecondOpinion.h - Confirming a proof with another prover -*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// If the first proof wins, the bugs of all provers add up. A second prover with another core removes the bugs of the first one's core, but not those of the code that both use.
//
//     first proof            may be confirmed by
//     shapes                 static analysis, CBMC, execution
//     static analysis        shapes, CBMC, execution
//     an engine with CBMC    shapes, execution
//     execution              shapes, CBMC
//
// The user's `--engine-command` counts as an engine with CBMC. All provers share Clang, the linking of library models, the description of the C library and the caveats (weave/Caveats.h). All but `shapes` also share the instrumentation. If the first one used it, the second gets it without the value analysis, and counts only if that leaves it something to check.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PORTFOLIO_SECONDOPINION_H
#define TRANSVER_DRIVER_PORTFOLIO_SECONDOPINION_H

#include "driver/portfolio/Portfolio.h"

namespace transver {

/// Returns true if \p Second shares no SharedComponent with \p First. Null stands for
/// the static analyses.
bool areIndependent(const Engine *First, const Engine &Second);

/// Receives a violation of a proved property, with the files that describe it.
using RefutationHandler = llvm::function_ref<void(
    Verdict, const InstrumentedProgram &, const TemporaryDirectory &)>;

/// Asks the engines of \p Options to confirm \p Proofs, and calls
/// setSecondProver() on each of them. Either each proof is of one built-in
/// property of \p Proved, or there is one proof of all its properties. The
/// proofs may assume the properties \p Assumed.
void seekSecondOpinions(const ProgramOptions &Source,
                        const CheckOptions &Options,
                        const InstrumentedProgram &Proved,
                        llvm::ArrayRef<std::string> Assumed,
                        llvm::MutableArrayRef<Verdict> Proofs,
                        RefutationHandler OnRefutation);

} // namespace transver

#endif
