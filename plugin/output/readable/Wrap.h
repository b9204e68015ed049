//===- Wrap.h - Breaking long lines -----------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_OUTPUT_READABLE_WRAP_H
#define TRANSVER_OUTPUT_READABLE_WRAP_H

#include "llvm/ADT/StringRef.h"
#include <string>

namespace transver {

/// The limit for lines with inserted code.
constexpr size_t MaxLineLength = 160;

/// Breaks a \p Line of C into lines of at most MaxLineLength bytes, as far as it has spaces outside literals.
/// The text before \p From, which must be outside comments and literals, stays on the first line.
std::string wrapLine(llvm::StringRef Line, size_t From,
                     llvm::StringRef Newline);

} // namespace transver

#endif
