//===- CommandLine.h - Verifiers run from a command template ----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A command template may contain these placeholders:
//
//   {file}     the program
//   {harness}  a C file that defines reach_error() as a failing assertion
//   {prp}      the property file
//   {bits}     32 or 64
//   {model}    ILP32 or LP64
//   {seconds}  the remaining time
//   {out}      a directory for the verifier's output
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_ADAPTERS_COMMANDLINE_H
#define TRANSVER_DRIVER_ADAPTERS_COMMANDLINE_H

#include "driver/adapters/Engine.h"

namespace transver {

/// Splits \p Line into arguments, substitutes the placeholders, and writes the
/// files that they name. On error, sets \p Failure and returns no arguments.
std::vector<std::string> commandOf(llvm::StringRef Line, Session &S,
                                   Answer &Failure);

/// Returns readVerdict() for the engine that ran in \p S, or the cause of its failure.
Answer readAnswer(llvm::StringRef Engine, const Session &S,
                  const ProcessStatus &E, llvm::StringRef True,
                  llvm::StringRef False);

/// A verifier that is described completely by its command line and output.
struct CommandLineTool {
  const char *Name, *Description;
  /// The name of the executable, which is looked up in PATH.
  const char *Executable;
  /// The environment variable that overrides the executable's path.
  const char *Variable;
  /// The command-line arguments, with the placeholders listed at the top of
  /// this file.
  const char *Arguments;
  /// Regular expressions for the output lines that report a proof and an alarm.
  const char *True, *False;
  unsigned Components = 0; ///< A set of SharedComponent.
};

/// The adapter for a CommandLineTool.
class CommandLineEngine : public Engine {
public:
  explicit CommandLineEngine(const CommandLineTool &Tool);
  std::string locate() const override;
  Answer run(llvm::StringRef Executable, Session &S) const override;

private:
  CommandLineTool Tool;
};

/// Returns the engine for `--engine-command`. Its run() takes the user's whole
/// command line in place of an executable.
const Engine &userCommandEngine();

} // namespace transver

#endif
