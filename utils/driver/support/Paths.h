//===- Paths.h - Paths and directories --------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// These functions treat an error like a missing file.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_SUPPORT_PATHS_H
#define TRANSVER_DRIVER_SUPPORT_PATHS_H

#include "llvm/ADT/Twine.h"
#include <string>
#include <vector>

namespace transver {

/// Returns up to \p MaxBytes of a regular file, or an empty string. Does not follow
/// a symbolic link, which a program in the sandbox may have planted.
std::string readRegularFile(const llvm::Twine &Path,
                            size_t MaxBytes = 64 << 20);

/// Returns the whole of a file that no program under test can have replaced.
std::string readTrustedFile(const llvm::Twine &Path);

/// Returns the paths of the entries of \p Dir, sorted.
std::vector<std::string> listDirectory(const llvm::Twine &Dir);

/// Returns the regular files below \p Dir, without hidden ones and those behind
/// links. The search is breadth-first, and ends after 50,000 entries.
std::vector<std::string> filesBelow(const std::string &Dir);

/// Returns the absolute \p Path relative to \p Dir if it lies below \p Dir.
std::string relativeTo(llvm::StringRef Dir, llvm::StringRef Path);

/// Returns the relative path from the directory \p From to \p To. Both are
/// absolute.
std::string pathBetween(llvm::StringRef From, llvm::StringRef To);

/// Resolves \p Path against \p Dir and removes its dots, but follows no links.
std::string absolutePath(llvm::StringRef Path, llvm::StringRef Dir);

/// Returns the canonical path, or \p Path if it cannot be resolved.
std::string realPath(llvm::StringRef Path);

} // namespace transver

#endif
