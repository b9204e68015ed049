//===- Wildcards.h - Matching names against patterns ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_SHARED_WILDCARDS_H
#define TRANSVER_SHARED_WILDCARDS_H

#include "llvm/ADT/StringRef.h"

namespace transver {

/// Returns true if \p Text matches \p Pattern, in which `*` stands for any characters.
bool matchesPattern(llvm::StringRef Text, llvm::StringRef Pattern);

/// Returns true if \p Text matches one of the space-separated \p Patterns.
bool matchesAny(llvm::StringRef Text, llvm::StringRef Patterns);

} // namespace transver

#endif
