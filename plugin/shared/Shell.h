//===- Shell.h - Quoting for a POSIX shell ----------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_SHARED_SHELL_H
#define TRANSVER_SHARED_SHELL_H

#include "llvm/ADT/StringRef.h"
#include <string>

namespace transver {

/// Returns a shell-quoted format string that makes the printf command print
/// exactly \p Text.
std::string printfFormat(llvm::StringRef Text);

/// Quotes \p Text as one shell word. Since $(...) strips trailing newlines,
/// each is appended separately as \p Newline, within double quotes.
std::string shellWord(llvm::StringRef Text, llvm::StringRef Newline = "\n");

/// Returns \p Text as C comments that start with `//`, whatever it contains.
std::string asLineComment(llvm::StringRef Text);

} // namespace transver

#endif
