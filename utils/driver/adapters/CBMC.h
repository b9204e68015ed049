//===- CBMC.h - CBMC as a service -------------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Other engines and the portfolio's auxiliary queries use CBMC as their solver.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_ADAPTERS_CBMC_H
#define TRANSVER_DRIVER_ADAPTERS_CBMC_H

#include "driver/adapters/Engine.h"
#include "driver/adapters/EngineError.h"

namespace transver {

const Engine &cbmcEngine();

ToolVerdict readCBMCVerdict(const ProcessStatus &E, llvm::StringRef Log);

/// Appends to \p Options the plugin options that are needed whenever an
/// instrumented program is generated for CBMC.
llvm::Error addCBMCOptions(const Preparation &In, const Task &T,
                           std::vector<std::string> &Options);

/// Returns CBMC's options that determine which allocations fail.
std::vector<std::string> allocationFlags(const Task &T);

} // namespace transver

#endif
