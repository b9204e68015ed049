//===- ProgramCorpus.h - The corpus of a fuzzed program ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A program with a main function starts from a few fixed inputs, its project's
// samples, and the inputs that earlier runs have saved in the user's cache.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_ADAPTERS_PROGRAMCORPUS_H
#define TRANSVER_DRIVER_ADAPTERS_PROGRAMCORPUS_H

#include "driver/adapters/Engine.h"

namespace transver {

/// The maximum size of a fuzzer's input for runtime/fuzz/program/fuzz.c.
constexpr size_t MaxProgramInputBytes = 10000;
/// The maximum size of a sample, and of the input of a verification task.
constexpr size_t MaxUsualInputBytes = 4096;

/// Creates the session's directory `seeds`, unless it exists. The program must
/// already be compiled to program.o. On error, sets \p Failure and returns
/// false.
bool writeProgramSeeds(Session &S, Answer &Failure);

/// Saves the inputs in \p Dir for later runs on the same source files.
void keepProgramCorpus(const Session &S, llvm::StringRef Dir);

} // namespace transver

#endif
