//===- Baseline.h - The findings that a project has accepted ----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A baseline is a text file that people review and merge:
//
//     version 1
//     commit 5a0ee7d5...
//     src/parse.c: skip_space: valid-deref: while (*at == ' ')
//
// A listed finding (result/Finding.h) is no error. But a fuzzer keeps finding more
// in the same code, so the list alone would not keep a project green. A fault that is not
// listed is therefore tried on the commit, as a pull request's are on its base.
//
// A change may open a new way to a listed line. So in a review its base commit decides,
// and the list only if that cannot run the calls, or if the change adds the entry.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_RESULT_BASELINE_H
#define TRANSVER_DRIVER_RESULT_BASELINE_H

#include "driver/project/Change.h"
#include "driver/result/Finding.h"
#include <map>

namespace transver {

class Baseline {
public:
  /// Its findings are relative to \p Root. It is empty until it is read.
  Baseline(std::string Path, std::string Root)
      : Path(std::move(Path)), Root(std::move(Root)) {}

  /// Returns false after reporting an error.
  bool read();
  /// Writes the file with its findings and the violations in \p All. Likewise.
  bool write(llvm::ArrayRef<TargetResult> All) const;

  bool has(const FindingName &F) const { return Findings.count(F.key()); }
  /// Returns true if \p F is known without a look at the base of \p Reviewed, which may be null.
  bool accepts(const FindingName &F, const Change *Reviewed) const {
    return has(F) && (!Reviewed || Reviewed->timesAdded(F.str()) > 0);
  }
  void remove(const FindingName &F) { Findings.erase(F.key()); }
  /// Returns the listed findings that are neither violations nor warnings in \p All.
  std::vector<FindingName> missingFrom(llvm::ArrayRef<TargetResult> All) const;

  const std::string Path, Root;
  std::string Commit; ///< Empty if the sources were not committed.

private:
  std::map<std::string, FindingName> Findings;
};

/// How messages refer to it.
constexpr char TheBaseline[] = "the baseline";

} // namespace transver

#endif
