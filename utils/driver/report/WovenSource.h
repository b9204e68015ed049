//===- WovenSource.h - Finding the instrumented lines -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Line markers map an instrumented program to the user's files. Comparing it
// line by line with the same program transformed without automata reveals the
// instrumentation. Macros are expanded in both.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_REPORT_WOVENSOURCE_H
#define TRANSVER_DRIVER_REPORT_WOVENSOURCE_H

#include "llvm/ADT/StringRef.h"
#include <map>
#include <string>
#include <vector>

namespace transver {

/// The output lines for one source file, by source line number.
struct FileLines {
  std::map<unsigned, std::vector<llvm::StringRef>> Lines;
};

/// Splits \p Text by its line markers into files, omitting system headers.
std::map<std::string, FileLines> readMarkedLines(llvm::StringRef Text);

/// The instrumentation of one source line.
struct WovenLine {
  unsigned Line;
  /// The code that was inserted before and after the unchanged source line.
  std::vector<std::string> Before, After;
  /// The code that replaces the source line; empty if the line itself is
  /// unchanged.
  std::vector<std::string> Instead;
};

/// Returns the lines in which \p Woven differs from the uninstrumented \p
/// Plain.
std::vector<WovenLine> wovenLines(const FileLines &Plain,
                                  const FileLines &Woven);

} // namespace transver

#endif
