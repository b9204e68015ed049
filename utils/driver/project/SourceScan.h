//===- SourceScan.h - Quick looks at source text ----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// These functions read code that the build does not compile, or that would take
// too long to parse. They do not preprocess, so their results are guesses that a
// compiler must confirm.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PROJECT_SOURCESCAN_H
#define TRANSVER_DRIVER_PROJECT_SOURCESCAN_H

#include "harness/api/Usage.h"
#include <string>
#include <vector>

namespace transver {

inline constexpr char FuzzEntryPoint[] = "LLVMFuzzerTestOneInput";

/// Returns true if \p Source seems to define \p Function.
bool mayDefine(llvm::StringRef Source, llvm::StringRef Function);

/// Returns the macro that enables the code of a header-only library, or nothing.
std::string implementationMacro(llvm::StringRef Header);

/// Returns the macros without which \p Source stops at an `#error`.
std::vector<std::string> requiredMacros(llvm::StringRef Source);

/// Returns the macros that switch on assertions, such as `CHECKED` in
///
///   #ifdef CHECKED
///   #define require(c) assert(c)
std::vector<std::string> assertionSwitches(llvm::StringRef Source);

/// Returns the functions of the C or C++ code \p Source with the names that they
/// call. The body of a loop counts twice. A function that takes a pointer to a
/// struct has one such parameter, and all else is empty.
api::Interface scanCalls(llvm::StringRef Source);

/// Returns the arrays `T name[] = {...}` that \p Source passes to functions, unless they
/// seem to need anything else that it defines.
std::vector<api::ClientTable> scanTables(llvm::StringRef Source);

} // namespace transver

#endif
