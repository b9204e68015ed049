//===- Files.h - Atomic output files ----------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_OUTPUT_FILES_H
#define TRANSVER_OUTPUT_FILES_H

#include "llvm/ADT/StringRef.h"
#include "llvm/Support/Error.h"
#include "llvm/Support/FileSystem.h"
#include <string>
#include <vector>

namespace transver {

/// The output files of one transformation. Each is written to a temporary file
/// in its directory, and commit() renames them once all are complete. Readers
/// thus never see a partial file. The user's sources are never replaced
/// (shared/OwnFiles.h). Pipes and devices are written directly; "-" is standard
/// output.
class OutputFiles {
public:
  OutputFiles() = default;
  OutputFiles(const OutputFiles &) = delete;
  OutputFiles &operator=(const OutputFiles &) = delete;
  ~OutputFiles();

  /// Schedules \p Text to be written to the file \p Path. \p Text must stay
  /// valid until commit() is called.
  llvm::Error add(llvm::StringRef Path, llvm::StringRef Text);
  llvm::Error commit();

private:
  struct File {
    std::string Path;
    llvm::sys::fs::TempFile Temporary;
  };
  struct Direct {
    std::string Path;
    llvm::StringRef Text;
  };
  std::vector<File> Files;
  std::vector<Direct> Directs;
};

} // namespace transver

#endif
