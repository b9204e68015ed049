//===- Finding.h - The identity of a bug ------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A finding is named by its file, its function, its property and the text of its
// line. That name survives edits elsewhere, reformatting, and a fuzzer that
// reaches the fault by other calls or another failing allocation. It does not
// survive renaming the function or the file, and two equal lines of one function
// have one name.
//
// Baselines store these names, and SARIF their hashes, so neither may change.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_RESULT_FINDING_H
#define TRANSVER_DRIVER_RESULT_FINDING_H

#include "driver/result/Result.h"

namespace transver {

struct FindingName {
  std::string File; ///< Relative to the project's root.
  std::string Function, Property;
  std::string Code; ///< The line, without its comment.

  /// Returns the finding at \p Where in the project whose root is \p Root.
  static FindingName at(const SourceLine &Where, llvm::StringRef Property,
                        llvm::StringRef Root);
  /// Parses the result of str().
  static std::optional<FindingName> parse(llvm::StringRef Text);

  /// Returns `FILE: FUNCTION: PROPERTY: CODE`.
  std::string str() const;
  /// Returns a string that is equal for equal findings.
  std::string key() const;
  /// Returns true if the file below \p Root still has a line with this code.
  bool hasLine(llvm::StringRef Root) const;
};

/// Returns the nearest directory at or above \p Dir that is the top of a git work tree or
/// has a `.transver` or a baseline; otherwise \p Dir.
std::string rootOfFindings(llvm::StringRef Dir);

/// The name of the baseline in that directory.
constexpr char BaselineName[] = ".transver-baseline";

/// Returns the findings that the violation \p V of \p Target stands for, sorted. There
/// are several if it has similar faults.
std::vector<FindingName> findingsOf(const TargetResult &Target,
                                    const PropertyResult &V,
                                    llvm::StringRef Root);

/// A violation or a warning of some target.
struct ReportedFinding {
  const TargetResult *Target;
  const PropertyResult *Result;
};
/// Returns those of \p All, without the ones that several targets reach.
std::vector<ReportedFinding> distinctFindings(llvm::ArrayRef<TargetResult> All);

} // namespace transver

#endif
