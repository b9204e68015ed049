//===- ProgramOptions.h - The user's program and its options ----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_PROGRAM_PROGRAMOPTIONS_H
#define TRANSVER_DRIVER_PROGRAM_PROGRAMOPTIONS_H

#include "driver/support/Process.h"
#include "driver/support/Request.h"
#include <optional>

namespace transver {

/// The program to check, how to compile it, and the options that decide which
/// of its executions count. The commands parse these once; the layers below
/// them do not see the command line.
struct ProgramOptions {
  explicit ProgramOptions(const CheckRequest &Request);

  std::string Clang; ///< The path or name of the compiler.
  std::vector<std::string> Files;
  std::vector<std::string> ClangFlags;
  /// ClangFlags without forced includes, for compiling the plugin's output.
  std::vector<std::string> OutputFlags;
  std::vector<std::string> CorpusDirs; ///< Directories of sample inputs.
  /// The maximum size in bytes of the standard input and of each file.
  uint64_t InputSize = 1 << 30;
  bool HasEntry = false; ///< Execution starts at a function other than main.
  bool IsStrict = false; ///< A proof may not rest on assumptions.
  /// Unfair schedules and endlessly repeated inputs count as executions.
  bool AllowsUnfairness = false;

  /// Returns a copy with which Clang prints no warnings.
  ProgramOptions withoutWarnings() const;
  /// Returns a copy that, within limits, does not even print errors.
  ProgramOptions silent() const;
  /// Returns a copy whose runPlugin() fails at the deadline of \p L, or when
  /// \p L is canceled.
  ProgramOptions within(const Limits &L) const;
  /// Runs the plugin with \p Options on the program. Returns its exit status.
  int runPlugin(llvm::ArrayRef<std::string> Options) const;
  /// Returns the command line that runs the plugin with \p Options and the
  /// additional Clang \p Flags. Returns an empty one after reporting an error.
  std::vector<std::string>
  pluginCommand(llvm::ArrayRef<std::string> Options,
                std::vector<std::string> Flags = {}) const;

private:
  /// The end of Clang's command line: the user's flags and the input file.
  std::vector<std::string> InputFlags;
  std::optional<Limits> Within;
  bool IsSilent = false;
};

} // namespace transver

#endif
