//===- Patterns.h - Patterns for the paths of a project ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_SHARED_PATTERNS_H
#define TRANSVER_SHARED_PATTERNS_H

#include "llvm/ADT/StringRef.h"

namespace transver {

/// Returns true if the glob \p Pattern matches \p Path, or a suffix of it that starts
/// after a slash. A pattern that ends in a slash matches the files below.
bool matchesPath(llvm::StringRef Path, llvm::StringRef Pattern);

} // namespace transver

#endif
