//===- CBMC.h - CBMC as a service -------------------------------*- C++ -*-===//
//
// Other engines and the portfolio's auxiliary queries use CBMC as their solver.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_ENGINES_CBMC_H
#define TRANSVER_DRIVER_ENGINES_CBMC_H

#include "driver/engines/Engine.h"

namespace transver {

const Engine &cbmcEngine();

/// Adds the plugin options for every instrumented program that CBMC reads.
llvm::Error addCBMCOptions(const Preparation &In, const Task &T,
                           std::vector<std::string> &Options);

} // namespace transver

#endif
