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
#include "llvm/Support/JSON.h"
#include <map>
#include <string>
#include <vector>

namespace transver {

/// The output lines for one source file, by source line number.
using FileLines = std::map<unsigned, std::vector<llvm::StringRef>>;

/// Splits \p Text by its line markers into files, omitting system headers.
std::map<std::string, FileLines> readMarkedLines(llvm::StringRef Text);

/// Returns an object for each `line` in which \p Woven differs from the
/// uninstrumented \p Plain. It lists the code that is inserted `before` and `after`
/// the unchanged source line, or that stands `instead` of it.
llvm::json::Array wovenLines(const FileLines &Plain, const FileLines &Woven);

} // namespace transver

#endif
