//===- SearchTool.h - Running a search from the plugin ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The searches for invariants need Z3 or CBMC, so they run outside the compiler. What
// they find is only a candidate.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_INDUCTION_SEARCHTOOL_H
#define TRANSVER_PASSES_INDUCTION_SEARCHTOOL_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/Support/Error.h"

namespace transver {

/// Returns the path of \p Name, which is relative to the directory of the plugin.
std::string besidePlugin(llvm::StringRef Name);

/// Runs one of TransVer's programs in a temporary directory, which it removes.
class SearchTool {
public:
  SearchTool();
  ~SearchTool();
  SearchTool(const SearchTool &) = delete;

  /// Writes the file \p Name, and returns its path. run() reports a failure.
  std::string write(llvm::StringRef Name, llvm::StringRef Text);
  std::string answerFile() const { return (Directory + "/answer").str(); }
  /// Runs besidePlugin(\p Program), and returns the contents of answerFile(). Fails
  /// if the program does not write it.
  llvm::Expected<std::string> run(llvm::StringRef Program,
                                  llvm::ArrayRef<std::string> Arguments,
                                  unsigned MaxSeconds);

private:
  llvm::SmallString<128> Directory;
  std::error_code Failure;
};

} // namespace transver

#endif
