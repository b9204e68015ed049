//===- ConfirmLoops.h - A second proof for each loop ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The plugin writes a proof for each unit (passes/modular/Modular.h), and CBMC checks
// it, one function at a time. That proof shares no encoding with the loop prover's
// slices, so it confirms them. Its summaries also prove loops whose callees are too
// large for a slice.
//
// The plugin knows less about other units than the loop prover does, so a loop for
// which it finds no clauses stays proved. A loop becomes unknown if CBMC refutes a
// ranking function that the loop prover's solver has accepted.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_FUNCTIONS_CONFIRMLOOPS_H
#define TRANSVER_DRIVER_FUNCTIONS_CONFIRMLOOPS_H

#include "driver/check/ListedUnit.h"
#include "driver/result/LoopProtocol.h"
#include "driver/support/Process.h"

namespace transver {

/// Revises the loops in \p Answers, which belong to the functions \p Asked. Returns
/// true if it has changed any.
bool confirmLoops(const CheckRequest &Request,
                  llvm::ArrayRef<CheckedFunction *> Asked,
                  llvm::MutableArrayRef<FunctionTermination> Answers,
                  const TemporaryDirectory &Dir, Clock::time_point Deadline);

} // namespace transver

#endif
