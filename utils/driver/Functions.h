//===- Functions.h - Each function of a project by itself -------*- C++ -*-===//
//
// `transver check --functions lib.c`, or `-p build/` for all files of a build:
// each function is checked as `--entry` does, some of them at the same time, each
// by a process of its own, so none can harm another. The answers are kept: as long
// as nothing changes that a function can come to, its answer stays (dump-cfa=functions
// says what that is).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_FUNCTIONS_H
#define TRANSVER_DRIVER_FUNCTIONS_H

#include "Arguments.h"

namespace transver {

inline constexpr OptionInfo FunctionsOption = {
    "--functions", nullptr,
    "each function of the files by itself, as --entry does (what a file "
    "without "
    "main gets)"};

/// Whether Files, those that Args mean, are C and have no main, so that nothing can be
/// run.
bool isLibrary(const Arguments &Args, const std::vector<std::string> &Files);

/// Checks all functions of the files of Args, prints what is known of each, and
/// returns the exit status.
int checkFunctions(const Arguments &Args);

} // namespace transver

#endif
