//===- Names.h - Reading identifiers ----------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// C has no way to declare that a parameter is a length or a function is a
// destructor, but their names usually say so.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HARNESS_API_NAMES_H
#define TRANSVER_HARNESS_API_NAMES_H

#include "shared/Wildcards.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringRef.h"
#include <string>
#include <vector>

namespace transver::api {

/// Patterns for the name of a pointer that a library only passes to callbacks.
inline constexpr llvm::StringLiteral ContextNames =
    "user* udata ud ctx context opaque arg cookie closure priv* custom "
    "callback cb";

/// Splits \p Name into lower-case words: `XMLParser_new2` has the words `xml`,
/// `parser` and `new`.
std::vector<std::string> wordsOf(llvm::StringRef Name);

/// Returns true if a word of \p Name matches one of \p Patterns.
bool mentions(llvm::StringRef Name, llvm::StringRef Patterns);

/// Applies \p Replace to the identifiers of the C code \p Text, except to
/// member names. `$` counts as a letter.
std::string
replaceIdentifiers(llvm::StringRef Text,
                   llvm::function_ref<std::string(llvm::StringRef)> Replace);

} // namespace transver::api

#endif
