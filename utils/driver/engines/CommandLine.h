//===- CommandLine.h - Verifiers that are asked by a command ----*- C++ -*-===//
//
// In the command line of a verifier {file} is the program, {harness} a file
// beside it that defines reach_error() by a failing assertion, {prp} the
// property file, {bits} 32 or 64, {model} ILP32 or LP64, {seconds} the time that
// is left, {out} a folder of its own.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_COMMANDLINE_H
#define TRANSVER_DRIVER_COMMANDLINE_H

#include "driver/engines/Engine.h"

namespace transver {

/// The words of Line, filled in; the files that they name are written. Empty,
/// and the answer to give in Failure, if they cannot be.
std::vector<std::string> commandOf(llvm::StringRef Line, Session &S,
                                   Answer &Failure);

/// What an engine has said, and ended as E: the answer is in the last line that
/// matches either expression.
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
