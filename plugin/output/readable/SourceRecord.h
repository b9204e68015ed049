//===- SourceRecord.h - What depends on the place of the source -*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Most source text means the same in any file. This class records the
// exceptions while the preprocessor runs.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_OUTPUT_READABLE_SOURCERECORD_H
#define TRANSVER_OUTPUT_READABLE_SOURCERECORD_H

#include "clang/Lex/Preprocessor.h"
#include <set>
#include <vector>

namespace transver {

struct SourceRecord {
  /// Starts recording. This object must live until \p PP has lexed the unit.
  void attach(clang::Preprocessor &PP);

  struct Inclusion {
    clang::SourceLocation Name; ///< A file location within the directive.
    clang::FileEntryRef File;
    clang::FileID Entered; ///< Invalid if the file was skipped as a duplicate.
  };
  std::vector<Inclusion> Inclusions;
  /// The `#` of each `#pragma once` and `#pragma GCC system_header`.
  std::vector<clang::SourceLocation> HeaderPragmas;
  /// The file locations of the uses of `__LINE__` and `__FILE__`, which `#line`
  /// can preserve.
  std::set<clang::SourceLocation> LineUses;
  /// Likewise for macros such as `__COUNTER__`, which must be expanded.
  std::set<clang::SourceLocation> VaryingUses;
  /// A conditional directive that tests for Clang or for the compiler's version.
  struct CompilerTest {
    clang::SourceLocation Keyword;
    bool IsElif, IsTaken;
  };
  /// Those outside system headers. Another preprocessor could select a branch
  /// that is not instrumented.
  std::vector<CompilerTest> CompilerTests;
  /// The tests of `__CPROVER__` that found it undefined.
  std::vector<clang::SourceLocation> VerifierTests;
};

/// Returns the text of the directive whose `#` is at \p Hash, without a
/// trailing comment.
llvm::StringRef directiveAt(clang::SourceLocation Hash,
                            const clang::Preprocessor &PP);

} // namespace transver

#endif
