//===- Status.h - Exit statuses of the checking commands --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_SUPPORT_STATUS_H
#define TRANSVER_DRIVER_SUPPORT_STATUS_H

#include "driver/support/Request.h"

namespace transver {

/// A verdict, or an error. The values are the exit statuses of `check`.
enum Status : int { IsTrue = 0, IsFalse = 1, IsUnknown = 2, IsError = 3 };

/// Reports an error and returns IsError.
inline int reportErrorStatus(const llvm::Twine &Message) {
  fail(Message);
  return IsError;
}

/// Writes a file atomically; `-` is the standard output. Reports an error and
/// returns false on failure.
bool writeFile(llvm::StringRef Path, llvm::StringRef Text);

/// Reports an error and returns false if writeFile() would fail.
bool checkWritable(llvm::StringRef Path);

} // namespace transver

#endif
