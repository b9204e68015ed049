//===- TextFile.h - The one way to read a text file -------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Editors differ in the bytes that they save for the same text. Every reader of a
// file that people write gets it in one form: without a byte order mark, in UTF-8 if
// it was UTF-16, and with `\n` as the line end. Line numbers stay the same.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SHARED_TEXTFILE_H
#define TRANSVER_SHARED_TEXTFILE_H

#include "llvm/Support/MemoryBuffer.h"
#include <string>
#include <vector>

namespace transver {

/// Returns the clean form of \p Bytes, as a buffer with the same name.
std::unique_ptr<llvm::MemoryBuffer> cleanText(const llvm::MemoryBuffer &Bytes);

/// Returns the clean form of the file \p Path, or of standard input for `-`.
/// No output of this process will replace it.
llvm::ErrorOr<std::unique_ptr<llvm::MemoryBuffer>>
readTextFile(const llvm::Twine &Path);

struct TextLine {
  unsigned Number;
  std::string Text;
};

/// Returns the lines of the clean \p Text that are neither blank nor start with `#`.
/// They are trimmed, and each tab is a space.
std::vector<TextLine> contentLines(llvm::StringRef Text);

} // namespace transver

#endif
