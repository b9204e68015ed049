//===- EngineError.h - Diagnosing engine failures ---------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// An engine may be too old, run out of memory or time, crash, or reject the
// program. Each case is reported in one line: what happened, what may help, and
// the engine's own first error message.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_ADAPTERS_ENGINEERROR_H
#define TRANSVER_DRIVER_ADAPTERS_ENGINEERROR_H

#include "driver/adapters/Engine.h"

namespace transver {

/// Returns the first error message in \p Log, or else its last nonempty line.
std::string firstError(llvm::StringRef Log);

/// Returns a message that quotes the linker's error in \p Log.
std::string cannotBeLinked(llvm::StringRef Log);

/// Returns the answer for an engine that ended with \p E and no verdict:
/// "unknown" if it ran out of resources, gave up or does not support the
/// program, and a failure otherwise.
Answer diagnoseFailure(llvm::StringRef Engine, const ProcessStatus &E,
                       llvm::StringRef Log);

/// What a verifier says. A run that has failed says nothing.
enum class ToolVerdict { None, Successful, Failed };

/// Reads the last line of \p Log that matches the regular expression \p True or \p False.
/// Success also needs the exit status 0. A failure needs \p FailureStatus or, if
/// that is negative, an ordinary exit.
ToolVerdict readVerdict(const ProcessStatus &E, llvm::StringRef Log,
                        llvm::StringRef True, llvm::StringRef False,
                        int FailureStatus = -1);

} // namespace transver

#endif
