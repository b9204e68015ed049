//===- Files.h - Files that are whole or not there --------------*- C++ -*-===//

#ifndef TRANSVER_DRIVER_SUPPORT_FILES_H
#define TRANSVER_DRIVER_SUPPORT_FILES_H

#include "llvm/ADT/StringRef.h"
#include "llvm/Support/JSON.h"
#include <optional>
#include <system_error>

namespace transver {

/// Writes Text to the file Path whole, or leaves what was there.
std::error_code writeWholeFile(llvm::StringRef Path, llvm::StringRef Text);

/// The object of JSON that is in the file Path; empty if there is none.
llvm::json::Object objectIn(llvm::StringRef Path);

/// The SHA-256 of a file; nothing if it cannot be read.
std::optional<std::string> hashOfFile(llvm::StringRef Path);

} // namespace transver

#endif
