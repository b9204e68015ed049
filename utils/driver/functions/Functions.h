//===- Functions.h - Checking each function of a project --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// `transver check lib.c`, or `-p build/` for a whole build, checks
// each function as `--entry` does, in parallel and in separate processes. A
// result is cached until something changes that the function can reach, as
// reported by dump-cfa=functions.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_FUNCTIONS_FUNCTIONS_H
#define TRANSVER_DRIVER_FUNCTIONS_FUNCTIONS_H

#include "driver/functions/FunctionEngines.h"

namespace transver {

/// Returns true if \p Files are C files that compile and do not define main.
bool isLibrary(const CheckRequest &Request, llvm::ArrayRef<std::string> Files);

/// Checks and reports the functions of \p P, or those that \p Reviewed affects if
/// it is not null. Returns the exit status.
int checkProject(const CheckRequest &Request, const Project &P,
                 Change *Reviewed);

/// Checks and reports all functions of the input files. Returns the exit
/// status.
int checkFunctions(const CheckRequest &Request);

} // namespace transver

#endif
