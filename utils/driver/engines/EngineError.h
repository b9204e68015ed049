//===- EngineError.h - Engines that do not answer ---------------*- C++ -*-===//
//
// An engine may be too old, run out of memory or time, crash, or refuse the
// program. Each is one line for the user: what happened, what helps, and the
// engine's own first error, since nobody else can say it better.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_ENGINES_ENGINEERROR_H
#define TRANSVER_DRIVER_ENGINES_ENGINEERROR_H

#include "driver/engines/Engine.h"

namespace transver {

/// The first error that a log tells, else its last line; empty if there is
/// none.
std::string firstError(llvm::StringRef Log);

/// Why a program cannot be linked, by the linker's first complaint in Log.
std::string cannotBeLinked(llvm::StringRef Log);

/// The answer of an engine that has ended as E and gave none: it failed, or,
/// where more time or memory may help, does not know.
Answer complaint(llvm::StringRef Engine, const ProcessStatus &E, llvm::StringRef Log);

} // namespace transver

#endif
