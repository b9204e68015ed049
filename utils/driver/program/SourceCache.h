//===- SourceCache.h - The lines of the user's files ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_PROGRAM_SOURCECACHE_H
#define TRANSVER_DRIVER_PROGRAM_SOURCECACHE_H

#include "llvm/ADT/SmallVector.h"
#include "llvm/ADT/StringMap.h"
#include "llvm/Support/MemoryBuffer.h"

namespace transver {

/// Reads each file once. Lines count from 1. Results are owned by the cache, and
/// are empty if the file or line does not exist.
class SourceCache {
public:
  /// Returns the lines \p First to \p Last, without the final newline.
  llvm::StringRef lines(llvm::StringRef File, size_t First, size_t Last);
  llvm::StringRef line(llvm::StringRef File, size_t Line) {
    return lines(File, Line, Line);
  }

private:
  struct Entry {
    std::unique_ptr<llvm::MemoryBuffer> Buffer;
    llvm::SmallVector<llvm::StringRef, 0> Lines;
  };
  llvm::StringMap<Entry> Files;
};

/// Maps a \p Column of preprocessed code to the source \p Line, which still has
/// its macros and comments. Chooses the position that best matches the text \p Before
/// and \p After the column. Without a match, returns \p Column if it is within
/// the line, and else the start of the line's code. Columns count bytes from 1.
unsigned findSourceColumn(llvm::StringRef Line, unsigned Column,
                          llvm::StringRef Before, llvm::StringRef After);

} // namespace transver

#endif
