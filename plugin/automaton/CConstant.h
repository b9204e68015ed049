//===- CConstant.h - Validation of C constants ------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_AUTOMATON_CCONSTANT_H
#define TRANSVER_AUTOMATON_CCONSTANT_H

#include "llvm/ADT/StringRef.h"
#include <string>

namespace transver {

/// Validates a number, character constant or string literal token. Returns an
/// error message, or an empty string if the token is well formed.
std::string checkConstant(llvm::StringRef Text);

} // namespace transver

#endif
