//===- Diagnosis.h - Why an input takes long --------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_EXECUTION_DIAGNOSIS_H
#define TRANSVER_DRIVER_EXECUTION_DIAGNOSIS_H

#include <string>
#include <vector>

namespace transver {

/// Why one input takes long.
struct Diagnosis {
  enum Kind { Infinite, NoProgress, Overflow, Slow, Fast, Failed } K = Failed;
  std::string Location, Message, Details;
  std::string Outcome = {}; ///< How the execution has ended, if that matters.
};

/// Returns the program's shared libraries. The dynamic linker lists them
/// without running any of their code.
std::vector<std::string> sharedLibrariesOf(const std::string &Program);

/// A program that is built with the hang monitor.
struct MonitoredProgram {
  std::string Path;
  std::vector<std::string> Arguments, Libraries;
  double Seconds = 0; ///< The CPU time for each input.

  /// Runs it on the file \p Input, in the sandbox.
  Diagnosis run(const std::string &Input) const;
};

} // namespace transver

#endif
