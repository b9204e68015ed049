//===- Messages.h - Error messages ------------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_SUPPORT_MESSAGES_H
#define TRANSVER_DRIVER_SUPPORT_MESSAGES_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/Twine.h"
#include <string>
#include <vector>

namespace transver {

/// Prints "transver: error: Message" and returns 1, an exit status.
int fail(const llvm::Twine &Message);

/// Like fail(), but returns false.
inline bool reportFailure(const llvm::Twine &Message) { return !fail(Message); }

/// Returns ", did you mean 'x'?" for the closest of \p Candidates, or an empty
/// string if none is close.
std::string didYouMean(llvm::StringRef Arg,
                       llvm::ArrayRef<std::string> Candidates);

/// Formats \p Names as `'a', 'b' and 'c'`.
std::string listOf(llvm::ArrayRef<std::string> Names);

} // namespace transver

#endif
