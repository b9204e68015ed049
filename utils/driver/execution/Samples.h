//===- Samples.h - Sample inputs in a project -------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The data files and string literals of a project's tests and examples make
// good seeds for a fuzzer.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_EXECUTION_SAMPLES_H
#define TRANSVER_DRIVER_EXECUTION_SAMPLES_H

#include "driver/support/Request.h"

namespace transver {

/// Returns true if a file or directory called \p Name holds tests or examples.
bool isTestName(llvm::StringRef Name);

/// Returns the values of the string and character literals in C source code.
/// Adjacent strings are concatenated.
std::vector<std::string> literalsIn(llvm::StringRef Source);

/// Returns the absolute path of the top directory of the project that has the
/// source files \p Files, of which there must be at least one.
std::string projectRoot(llvm::ArrayRef<std::string> Files);

/// Where to look for samples.
struct SampleSearch {
  std::string Root; ///< The project's top directory, or empty.
  /// Further directories, all of whose files are samples.
  std::vector<std::string> CorpusDirs;
  /// The names of the library's files. A library called `xmlparse` reads
  /// `*.xml`.
  std::string LibraryNames;
  /// Outside of test directories, skip every name with an extension. This is
  /// for a source file that may lie among thousands of unrelated ones.
  bool OnlyDirectories = false;
  /// The search of Root ends after reading about this many bytes.
  uint64_t MaxBytesRead = UINT64_MAX;
  /// Limits for each kind of sample: data files, their paragraphs, and literals.
  size_t MaxCount = 400, MaxBytes = 8192;
  bool SplitsText = false; ///< Also take the paragraphs of long text files.
  std::string Topic;       ///< The samples that best match it are always taken.
};

struct SampleInput {
  std::string Data;
  std::string
      Path; ///< Relative to the root; empty if it is only part of a file.
  bool IsOnTopic = false;
};

/// Returns the indices of up to \p Count of \p Texts that best match the words of
/// \p Topic, weighted by inverse document frequency. A word in a path counts twice.
std::vector<size_t> findRelated(llvm::ArrayRef<SampleInput> Texts,
                                llvm::StringRef Topic, size_t Count);

/// Returns the file in \p Text if that is uuencoded, and otherwise \p Text.
std::string uudecode(llvm::StringRef Text);

/// Returns a selection of the project's samples, followed by the user's.
std::vector<SampleInput> collectSamples(const SampleSearch &Search);

} // namespace transver

#endif
