//===- CommandLine.h - Verifiers run from a command template ----*- C++ -*-===//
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

#ifndef TRANSVER_DRIVER_COMMANDLINE_H
#define TRANSVER_DRIVER_COMMANDLINE_H

#include "driver/engines/Engine.h"

namespace transver {

/// Splits \p Line into arguments, substitutes the placeholders, and writes the
/// files that they name. On error, sets \p Failure and returns no arguments.
std::vector<std::string> commandOf(llvm::StringRef Line, Session &S,
                                   Answer &Failure);

/// Returns the verdict in the last log line that matches the regular expression
/// \p True or \p False. If none matches, diagnoses the failure using \p E.
Answer readAnswer(llvm::StringRef Engine, const Session &S,
                  const ProcessStatus &E, llvm::StringRef True,
                  llvm::StringRef False);

/// A verifier that is described completely by its command line and output.
struct CommandLineTool {
  const char *Name, *Description;
  const char *Executable; ///< Its name on PATH.
  const char *Variable;   ///< An environment variable that overrides its path.
  const char *Arguments;  ///< With the placeholders described above.
  /// Regular expressions for the output lines that report a proof and an alarm.
  const char *True, *False;
  const char *Profile = nullptr; ///< As Capabilities::Profile.
  const char *Witness = nullptr; ///< Its correctness witness, within {out}.
  unsigned MinSeconds = 1;       ///< With less time left it is not started.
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
