//===- Session.h - Running the commands of an engine ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A session gives an adapter a directory, a deadline and a memory limit. It runs tools directly, and the program under test only in the sandbox.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_ADAPTERS_SESSION_H
#define TRANSVER_DRIVER_ADAPTERS_SESSION_H

#include "driver/adapters/Answer.h"
#include "driver/program/InstrumentedProgram.h"
#include "shared/Findings.h"

namespace transver {

/// The progress of an engine that has not reached a verdict. Engines update it
/// continually, since time may run out at any moment. At most one member is
/// nonempty.
struct PartialResult {
  Findings Found;
  /// The path of a condition automaton that describes the verified paths of the
  /// engine's input program.
  std::string Condition;
  std::vector<std::string> Corpora; ///< Directories of fuzzer inputs.

  /// Records that the property holds in all executions that unwind each loop or
  /// recursion in \p Bounds at most \p Unwound times. Unwindings are counted as
  /// by CBMC's --unwind.
  void setBounds(std::vector<Finding> Bounds, unsigned Unwound);
};

/// One run of one engine, with its working directory and resource limits.
class Session {
public:
  Session(const Task &T, std::string Dir, Limits Within)
      : T(T), Dir(std::move(Dir)), Within(Within) {}
  /// Creates a session for another task, which shares the directory of \p Outer
  /// and gets at most \p Seconds of its time.
  Session(const Task &T, const Session &Outer, double Seconds);

  /// Runs \p Command and stores its output in log(). If not 0, \p Seconds is an
  /// additional time limit.
  ProcessStatus run(llvm::ArrayRef<std::string> Command,
                    llvm::ArrayRef<std::string> Environment = {},
                    double Seconds = 0);
  /// Like run(), but in the user's working directory, so that the user's
  /// relative paths remain valid. \p DefaultMemory, in bytes, applies if the
  /// user has set no memory limit.
  ProcessStatus runHere(llvm::ArrayRef<std::string> Command,
                        uint64_t DefaultMemory = 0);
  /// Runs the compiler's \p Command, which names its output after `-o`, unless
  /// that file already results from the same command and input files. \p IsHere
  /// selects the working directory of runHere().
  ProcessStatus make(llvm::ArrayRef<std::string> Command, bool IsHere = false);
  /// Like run(), for a command that executes the user's program. It runs in the
  /// sandbox (Sandbox.h) with only the variables in \p Environment, and can
  /// write only the session files that written() returns. \p HasShadow lifts
  /// the memory limit for sanitizers that reserve most of the address space.
  ProcessStatus runProgram(llvm::ArrayRef<std::string> Command,
                           llvm::ArrayRef<std::string> Environment = {},
                           double Seconds = 0, bool HasShadow = false);
  /// Returns the path of the file \p Name in the only directory that the
  /// sandboxed program may write to, and creates that directory.
  std::string written(llvm::StringRef Name) const;
  /// Returns the path of the file for FuzzingProgress::read().
  std::string progressFile() const { return file("written/progress"); }
  const std::string &log() const { return Log; }
  /// Returns the last nonempty line of the log.
  llvm::StringRef lastLine() const;
  /// Returns the path of the file \p Name in the session's directory.
  std::string file(llvm::StringRef Name) const;
  /// Writes a session file. On error, sets \p Failure and returns false.
  bool write(llvm::StringRef Name, llvm::StringRef Text, Answer &Failure);
  /// Compiles the program for native execution (Native.h) to the session file
  /// \p Output. \p Before and \p After surround the user's flags. On error,
  /// sets \p Failure and returns false.
  bool compile(llvm::StringRef Compiler, llvm::ArrayRef<std::string> Before,
               llvm::ArrayRef<std::string> After, llvm::StringRef Output,
               Answer &Failure);
  /// Runs a link command. On error, sets \p Failure and returns false. A linker
  /// error yields "unknown", because the engine is not at fault.
  bool link(llvm::ArrayRef<std::string> Command, Answer &Failure);
  /// Seconds until the deadline; 0 if the session is canceled.
  double left() const;
  /// Returns the time limit for a step that normally needs far less than
  /// \p Seconds: that many seconds, but at most the fraction \p Share of the
  /// remaining time. The limit grows with a time limit of several minutes, so
  /// that a user can compensate for a slow machine.
  double timeForStep(double Seconds, double Share) const {
    return std::min(Seconds * std::max(1.0, left() / 120), left() * Share);
  }
  const Limits &limits() const { return Within; }
  const WorkLimits &workLimits() const { return Within.Work; }
  /// Returns the answer for a tool \p Program that ended abnormally with \p E.
  Answer ended(llvm::StringRef Program, const ProcessStatus &E) const;

  const Task &T;
  PartialResult Done;
  ProcessStatus Last; ///< How the latest command has ended.

private:
  ProcessStatus runWithin(llvm::ArrayRef<std::string> Command,
                          llvm::ArrayRef<std::string> Environment, Limits L,
                          double Seconds, bool IsHere = false);

  std::string Dir;
  Limits Within;
  std::string Log;
};

} // namespace transver

#endif
