//===- Corpus.h - Keeping a fuzzer's inputs ---------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A corpus is a directory with one file per input, named by its hash. Runs may
// share one without locks: no file is overwritten, and one that is incomplete
// or has just been removed still reads as a valid input. Errors are ignored.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_EXECUTION_CORPUS_H
#define TRANSVER_DRIVER_EXECUTION_CORPUS_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringMap.h"
#include "llvm/ADT/StringRef.h"
#include <string>

namespace transver {

/// Writes \p Input into \p Dir, named by its hash, and returns that name.
std::string writeCorpusFile(llvm::StringRef Dir, llvm::StringRef Input);

/// Adds the inputs in \p From that have at most \p MaxBytes to the corpus \p
/// To, which is created if necessary. Skips files with an extension.
void copyCorpus(llvm::StringRef From, llvm::StringRef To, size_t MaxBytes);

/// Removes all but the \p Count most recently modified entries of \p Dir.
void keepNewestEntries(llvm::StringRef Dir, size_t Count);

/// Returns the directory for the source files \p Files in the part \p Kind of
/// the user's cache, or an empty string if there is no cache.
std::string cacheDirectoryFor(llvm::StringRef Kind,
                              llvm::ArrayRef<std::string> Files);

/// An incremental copyCorpus(), for a corpus that a running fuzzer changes.
class CorpusMirror {
public:
  CorpusMirror(llvm::StringRef From, llvm::StringRef To, size_t MaxBytes)
      : From(From), To(To), MaxBytes(MaxBytes) {}

  /// Copies the new inputs, and removes its copies of those that have gone.
  void update();

private:
  std::string From, To;
  size_t MaxBytes;
  llvm::StringMap<std::string> Copies; ///< By the path of the original.
};

} // namespace transver

#endif
