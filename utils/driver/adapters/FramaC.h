//===- FramaC.h - Per-goal analysis with Eva --------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_ADAPTERS_FRAMAC_H
#define TRANSVER_DRIVER_ADAPTERS_FRAMAC_H

#include "driver/adapters/Engine.h"
#include "shared/Findings.h"

namespace transver {

const Engine &framaCEngine();

/// Runs Frama-C's Eva on the program of \p S with increasing precision, until
/// all goals and checks are proved or time runs out. \p Found receives the
/// results of the last complete analysis. Their locations follow the program's
/// line markers, or refer to the file \p Name if there are no markers. Returns
/// a proof if everything was proved, and otherwise an answer that gives the
/// reason.
Answer findWithEva(llvm::StringRef Program, Session &S, llvm::StringRef Name,
                   Findings &Found);

} // namespace transver

#endif
