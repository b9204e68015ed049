//===- Reproducer.h - A violation, seen without TransVer --------*- C++ -*-===//

#ifndef TRANSVER_DRIVER_REPLAY_REPRODUCER_H
#define TRANSVER_DRIVER_REPLAY_REPRODUCER_H

#include "driver/program/ProgramOptions.h"
#include "driver/replay/Counterexample.h"
#include "driver/support/ProgramInputs.h"
#include "driver/engines/Engine.h"

namespace transver {

/// A line for the shell that compiles the user's program as it is, and runs it
/// so that it shows the violation C: a sanitizer or an assertion names a line of
/// it, or the program does not end, or else a sanitizer complains of something,
/// as of a block whose loss is the violation. It was tried, in the folder of S;
/// empty if nothing shows it. IsLeak: a block that is never freed is the violation;
/// IsEndless: that the program does not end. Nothing is tried behind End.
std::string findReproducer(const ProgramOptions &Source, const ProgramInputs &G,
                        const Counterexample &C, bool IsLeak, bool IsEndless,
                        Clock::time_point End, Session &S);

} // namespace transver

#endif
