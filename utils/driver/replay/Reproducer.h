//===- Reproducer.h - Reproducing a violation without TransVer --*- C++ -*-===//

#ifndef TRANSVER_DRIVER_REPLAY_REPRODUCER_H
#define TRANSVER_DRIVER_REPLAY_REPRODUCER_H

#include "driver/engines/Engine.h"
#include "driver/program/ProgramOptions.h"
#include "driver/replay/Counterexample.h"
#include "driver/support/ProgramInputs.h"

namespace transver {

/// Returns a tested shell command that compiles and runs the original program
/// so that it shows the violation \p C, or an empty string. It prefers a
/// sanitizer or assertion message that names a line of \p C, and falls back on
/// any sanitizer report. \p IsLeak and \p IsEndless are true if the violation
/// is a leak or non-termination. The search stops at \p End.
std::string findReproducer(const ProgramOptions &Source, const ProgramInputs &G,
                           const Counterexample &C, bool IsLeak, bool IsEndless,
                           Clock::time_point End, Session &S);

/// Returns a shell command that compiles the original program with the
/// additional \p Flags, and runs it on \p Inputs.
std::string reproducerCommand(const ProgramOptions &Source,
                              std::vector<std::string> Flags,
                              const ProgramInputs &Inputs);

} // namespace transver

#endif
