//===- Reproducer.h - Reproducing a violation without TransVer --*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_REPLAY_REPRODUCER_H
#define TRANSVER_DRIVER_REPLAY_REPRODUCER_H

#include "driver/adapters/Engine.h"
#include "driver/execution/ProgramInputs.h"
#include "driver/program/ProgramOptions.h"
#include "driver/replay/Counterexample.h"

namespace transver {

/// What a violation may be, which determines the sanitizers that can show it.
struct ViolationKinds {
  bool IsLeak = false, IsEndless = false, IsUninitialized = false;
  bool ConcernsMemory = false; ///< An invalid access or deallocation.
};

/// Returns a tested shell command that compiles and runs the original program
/// so that it shows the violation \p C, or an empty string. It prefers a
/// sanitizer or assertion message that names a line of \p C, and falls back on
/// any sanitizer report.
std::string findReproducer(const ProgramOptions &Source, const ProgramInputs &G,
                           const Counterexample &C, ViolationKinds Kinds,
                           Session &S);

/// Creates and returns the directory in \p Dir for findReproducer()'s session.
std::string reproducerDirectory(const TemporaryDirectory &Dir);

/// Makes the build that findReproducer() will probably try first.
void prebuildReproducer(const ProgramOptions &Source, Session &S);

/// Returns a shell command that compiles the original program with the
/// additional \p Flags, and runs it on \p Inputs.
std::string reproducerCommand(const ProgramOptions &Source,
                              std::vector<std::string> Flags,
                              const ProgramInputs &Inputs);

} // namespace transver

#endif
