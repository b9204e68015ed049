//===- OwnFiles.h - Which files an output may replace -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// An output never replaces an input of the run, nor a source file that TransVer
// did not write. Source files are recognized by their names; any other file, such
// as an earlier report, may be replaced.
//
// A file is TransVer's own if its first comment says "by TransVer". Some outputs
// have no comment, such as those of `standalone=no`, and get an
// extended attribute. A copy loses that attribute and is then
// protected. An edit goes unnoticed.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SHARED_OWNFILES_H
#define TRANSVER_SHARED_OWNFILES_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringRef.h"
#include <string>
#include <sys/xattr.h>

namespace transver {

inline constexpr char OwnerAttribute[] = "user.transver";

/// Records that TransVer writes the open file \p Descriptor.
inline void markAsOwn(int Descriptor) {
  (void)fsetxattr(Descriptor, OwnerAttribute, "", 0, 0);
}

/// Returns true if \p Path is a regular file that TransVer has written.
bool isOwnFile(llvm::StringRef Path);

/// Records that this process reads \p Path. Thread-safe.
void noteInput(llvm::StringRef Path);

/// Returns the error message if writing \p Path would replace a noted input, one of \p Inputs
/// or a source file of the user, and otherwise an empty string. With \p
/// IsSource, \p Path is a source file whatever its name.
std::string objectionToWriting(llvm::StringRef Path,
                               llvm::ArrayRef<std::string> Inputs = {},
                               bool IsSource = false);

/// Returns true if \p A and \p B name one file, which need not exist.
bool isSamePath(llvm::StringRef A, llvm::StringRef B);

/// A line for the first comment of a generated file, which isOwnFile() accepts.
inline constexpr char Signature[] = "Written by TransVer.";

} // namespace transver

#endif
