//===- Files.h - File utilities ---------------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_SUPPORT_FILES_H
#define TRANSVER_DRIVER_SUPPORT_FILES_H

#include "shared/OutputFiles.h"
#include "llvm/Support/JSON.h"
#include <optional>

namespace transver {

/// Returns the JSON object in the file \p Path, or an empty object on error.
llvm::json::Object objectIn(llvm::StringRef Path);

/// Returns the JSON object in \p Text, or an empty object on error.
llvm::json::Object parseObject(llvm::StringRef Text);

/// Returns the SHA-256 of a file in hexadecimal, or nothing if it is
/// unreadable.
std::optional<std::string> hashOfFile(llvm::StringRef Path);

} // namespace transver

#endif
