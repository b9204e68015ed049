//===- FramaC.h - Per-goal analysis with Eva --------------------*- C++ -*-===//

#ifndef TRANSVER_DRIVER_FRAMAC_H
#define TRANSVER_DRIVER_FRAMAC_H

#include "driver/engines/Engine.h"
#include "shared/Findings.h"

namespace transver {

const Engine &framaCEngine();

/// Runs Eva on the program of \p S with increasing precision until everything
/// is proved or time runs out. \p Found receives the results of the last
/// complete analysis. Its locations follow the program's line markers, or refer
/// to \p Name if there are none. Returns a proof if nothing remains open, and
/// otherwise the reason.
Answer findWithEva(llvm::StringRef Program, Session &S, llvm::StringRef Name,
                   Findings &Found);

} // namespace transver

#endif
