//===- Modular.h - Thread-modular abstraction -------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Turns a program with any number of threads into a sequential one in which
// each execution follows a single thread. pthread_create either returns, or
// runs the new thread and ends the program. Numbers that other threads may have
// written (analysis/races/LockSets.h) become arbitrary: a global variable
// without races whenever the thread synchronizes, and anything else whenever it
// is read. A counter changes only by a bounded amount (Counters.h), and a
// variable that a lock guards satisfies its invariant (LockInvariants.h).
//
// Every operation that a thread can perform with some operands can be performed
// with them in the result, so that proofs carry over and alarms do not. This
// requires that threads store only constants in shared pointers and do not end
// the lifetime of shared objects; other programs are refused.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_SHAPES_THREADS_MODULAR_H
#define TRANSVER_ENGINES_SHAPES_THREADS_MODULAR_H

#include "engines/shapes/ShapeAnalysis.h"
#include "support/source/TokenBuffer.h"
#include "clang/Frontend/CompilerInstance.h"

namespace transver::threads {

/// Runs the shape analysis on the thread-modular abstraction of \p Unit, which
/// \p CI has parsed from the file \p Name, or on \p Unit itself if no thread
/// is found to start.
shape::ShapeResult analyzeEachThread(clang::CompilerInstance &CI,
                                     llvm::StringRef Name,
                                     clang::ASTContext &Unit,
                                     const TokenBuffer &Tokens,
                                     shape::ShapeOptions Opts);

} // namespace transver::threads

#endif
