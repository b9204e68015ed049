//===- ProgramInputs.h - The external inputs of a program -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A violation in an ordinary program is reproduced by running it with certain
// arguments, environment variables, files and standard input. These are printed
// as a shell command. The same command is run to confirm the violation, so the
// printed reproducer is known to work.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_EXECUTION_PROGRAMINPUTS_H
#define TRANSVER_DRIVER_EXECUTION_PROGRAMINPUTS_H

#include "shared/Shell.h"
#include "llvm/ADT/StringRef.h"
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace transver {

struct ProgramInputs {
  std::vector<std::string> Arguments;
  /// The environment variables, each as NAME=VALUE, or as NAME if the variable
  /// must be unset.
  std::vector<std::string> Variables;
  std::string Input; ///< The standard input.
  /// The relative path and the contents of each file.
  std::vector<std::pair<std::string, std::string>> Files;
  /// The program must run in a fresh directory, even if Files is empty.
  bool NeedsDirectory = false;
};

/// Reads the inputs that runtime/fuzz/program/environment.h has written to \p
/// Dir.
std::optional<ProgramInputs> readProgramInputs(llvm::StringRef Dir);

/// Returns a shell command that runs \p Program with the inputs \p G. It
/// creates any files in a new temporary directory.
std::string shellLine(const ProgramInputs &G, llvm::StringRef Program);

} // namespace transver

#endif
