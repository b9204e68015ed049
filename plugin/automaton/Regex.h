//===- Regex.h - Regular expressions in automata ----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// CPAchecker uses Java's regular expressions, LLVM uses POSIX extended ones.
// They agree on the features that specifications use, except for a few escapes
// and groups, which are translated here.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_AUTOMATON_REGEX_H
#define TRANSVER_AUTOMATON_REGEX_H

#include "llvm/ADT/StringRef.h"
#include <string>

namespace transver {

/// Translates Regex for llvm::Regex, anchored at both ends.
std::string posixRegex(llvm::StringRef Regex);

/// Returns an error message for Regex, or an empty string if it is valid.
std::string checkRegex(llvm::StringRef Regex);

/// Removes the file-level escapes from a regular expression in a CPAchecker
/// automaton: a backslash before a backslash or before `]`.
std::string unescapeRegex(llvm::StringRef Written);

} // namespace transver

#endif
