//===- OutputFiles.h - The one way to write a file --------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A file is written under another name in its directory, and then renamed. So a
// reader never sees a part of it, and a failure leaves the old file.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SHARED_OUTPUTFILES_H
#define TRANSVER_SHARED_OUTPUTFILES_H

#include "llvm/ADT/StringRef.h"
#include "llvm/Support/Error.h"
#include <string>
#include <vector>

namespace transver {

/// Replaces the file \p Path, which is in a directory of TransVer's own.
std::error_code writeWholeFile(llvm::StringRef Path, llvm::StringRef Text);

/// Outputs that the user has named. commit() renames them once all are complete.
/// Inputs and the user's sources are never replaced (OwnFiles.h). Pipes and devices are
/// written directly; "-" is standard output.
class OutputFiles {
public:
  OutputFiles() = default;
  OutputFiles(const OutputFiles &) = delete;
  OutputFiles &operator=(const OutputFiles &) = delete;
  ~OutputFiles();

  /// \p Text must stay valid until commit() is called.
  llvm::Error add(llvm::StringRef Path, llvm::StringRef Text);
  llvm::Error commit();

private:
  struct File {
    std::string Path;
    std::string Temporary; ///< Empty if Text is written directly.
    llvm::StringRef Text;
  };
  std::vector<File> Files;
};

} // namespace transver

#endif
