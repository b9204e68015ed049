//===- SameProgram.h - Does the build compile what Clang reads? -*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A proof is about the program that Clang reads with our flags. The build may compile
// another: its compiler takes its own branch of `#ifdef __clang__`, and a wrapper or
// the environment may add a header directory. So the build's own command is run in its
// directory, with `-E -fdirectives-only`. That selects the project's headers and
// branches, but expands no macro. Clang expands the result with its own system headers,
// and must get the tokens that it gets from the source.
//
// The comparison ignores hints to the optimizer, such as most attributes, and static
// functions that nothing names. Any other difference counts for the whole unit.
// System headers are not compared, and neither is the code of a compiler that is
// not installed.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PROJECT_SAMEPROGRAM_H
#define TRANSVER_DRIVER_PROJECT_SAMEPROGRAM_H

#include "driver/support/Request.h"

namespace transver {

/// Why a proof may not carry over to the build.
struct BuildDifference {
  std::string File;
  unsigned Line = 1;
  std::string Text;
};

/// What a user can do about a BuildDifference.
constexpr char UseBuildOfClang[] =
    "check a build that Clang compiles, or give both compilers the same code";

/// Returns the first difference for one of Source.Build. Each command is
/// compared once. Thread-safe.
std::optional<BuildDifference> findBuildDifference(const Compilation &Source);

} // namespace transver

#endif
