//===- Prove.h - Precondition inference for one function --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Executes the function symbolically and processes the steps of the trace in
// order. For each check that may fail, the prover tries to abduce a
// precondition (Abduce.h). The function is proved if all checks hold under the
// preconditions and all unsupported constructs are unreachable. The trace
// over-approximates the executions, subject to the reported assumptions, so the
// preconditions are sufficient but not necessarily the weakest.
//
// If the proof fails, the function is reported as open and searched for
// candidate violations (Faults.h).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_PRECOND_PROVE_PROVE_H
#define TRANSVER_ENGINES_PRECOND_PROVE_PROVE_H

#include "engines/precond/exec/SymbolicExecutor.h"
#include "llvm/Support/JSON.h"

namespace transver::precond {

/// Analyzes \p F and passes the result to \p Report, in the format described in
/// utils/driver/check/Modular.h. Report is called again whenever the result
/// improves, so that a timeout loses little.
void prove(Project &Units, const AnalysisOptions &Q, const llvm::Function &F,
           Deadline Until, llvm::function_ref<void(llvm::json::Object)> Report);

} // namespace transver::precond

#endif
