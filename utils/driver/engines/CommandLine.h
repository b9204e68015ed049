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
Answer readAnswer(llvm::StringRef Engine, const Session &S, const ProcessStatus &E,
                  llvm::StringRef True, llvm::StringRef False);

} // namespace transver

#endif
