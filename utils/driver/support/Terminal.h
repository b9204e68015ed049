//===- Terminal.h - The status line and colored diagnostics -----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// While `check` works, the last line of a terminal shows what is running. Each
// piece of work announces itself with an Activity, and a thread redraws the
// line from these. Nothing is drawn on a pipe or a file.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_SUPPORT_TERMINAL_H
#define TRANSVER_DRIVER_SUPPORT_TERMINAL_H

#include "shared/Serialize.h"
#include "llvm/ADT/StringRef.h"
#include "llvm/ADT/Twine.h"
#include "llvm/Support/raw_ostream.h"
#include <mutex>
#include <string>
#include <thread>

namespace transver {

/// The work that a fuzzer has done.
struct FuzzingProgress {
  uint64_t Executions = 0;
  uint64_t Edges = 0; ///< The covered edges of the instrumented program.
  /// The coverage increased in the last third of the executions.
  bool IsGrowing = false;
  TRANSVER_FIELDS(Executions, Edges, IsGrowing)

  /// Reads the file that runtime/fuzz/program/progress.h describes. A
  /// missing file means no progress.
  static FuzzingProgress read(llvm::StringRef Path);
  /// Adds the work on another build of the same program.
  FuzzingProgress &operator+=(const FuzzingProgress &Other);
};

/// An entry of the status line, for the lifetime of the object.
struct Activity {
  /// \p Subject is a property or a function. \p ProgressFile, if not empty, is
  /// the file for FuzzingProgress::read().
  Activity(std::string Subject, std::string Engine,
           std::string ProgressFile = "");
  ~Activity();
  Activity(const Activity &) = delete;

  const std::string Subject, Engine, ProgressFile;
};

/// Draws the status line on standard error while there is an Activity. At most
/// one object may exist at a time.
class StatusLine {
public:
  StatusLine();
  ~StatusLine();

private:
  bool IsOver = false;
  std::thread Painter;
};

/// Erases the status line, and keeps other threads from printing. Standard
/// output is flushed at the end of the scope. Scopes may nest.
class OutputScope {
public:
  OutputScope();
  ~OutputScope();

private:
  std::lock_guard<std::recursive_mutex> Held;
};

/// Returns true if \p OS is a color terminal and NO_COLOR is unset or empty.
bool usesColor(llvm::raw_ostream &OS);

/// The ANSI codes of the styles that Clang's diagnostics use.
enum class TextStyle {
  Bold = 1,
  Error = 31,
  Success = 32,
  Warning = 35,
  Note = 36
};

/// Returns \p Text in \p Style if usesColor(OS), and unchanged otherwise.
std::string styled(llvm::raw_ostream &OS, TextStyle Style,
                   const llvm::Twine &Text);

/// If \p OS is a terminal, prints the source line \p Text with its \p Number, and
/// a caret under the byte \p Column, which counts from 1 and is 0 if unknown.
void printSourceLine(llvm::raw_ostream &OS, llvm::StringRef Text,
                     unsigned Number, unsigned Column);

} // namespace transver

#endif
