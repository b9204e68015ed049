//===- HangDetector.h - Building with the hang detector ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_EXECUTION_HANGDETECTOR_H
#define TRANSVER_DRIVER_EXECUTION_HANGDETECTOR_H

#include "driver/support/Clang.h"
#include "llvm/Support/FileSystem.h"

namespace transver {

/// The argument of a NATIVE clause by which an automaton declares that the hang
/// detector (utils/hangs) replaces it in a monitored build.
constexpr const char *MonitorsHangs = "monitor hangs";

inline std::string hangAnalyzerPath() {
  return besideDriver("transver-hang-analyzer");
}
inline std::string hangPassPath() {
  return besideDriver("libtransver-loops.so");
}

/// The detector is built only on x86-64 Linux.
inline bool hasHangDetector() {
  return llvm::sys::fs::exists(hangAnalyzerPath());
}

/// Returns the compiler's flags. A later `-g` overrides the line tables.
inline std::vector<std::string> hangCompilerFlags() {
  return {"-fpass-plugin=" + hangPassPath(), "-fno-finite-loops",
          "-gline-tables-only"};
}

/// Returns the linker's flags, which must precede the instrumented objects. The
/// program must also have a client (runtime/hangs/hangs.h).
inline std::vector<std::string> hangLinkerFlags(bool Is32Bit = false) {
  return {
      "-Wl,--whole-archive", "-Xlinker",
      besideDriver(Is32Bit ? "libtransver_hangs32.a" : "libtransver_hangs.a"),
      "-Wl,--no-whole-archive"};
}

} // namespace transver

#endif
