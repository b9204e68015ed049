//===- Ignored.h - Suppressions ---------------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Some code violates a property on purpose, such as a hash function that wraps
// around. A comment suppresses the check:
//
//   sum += text[i] * 31;   // transver: ignore no-overflow, wraps on purpose
//
// It applies to its own line, to the next line if it stands alone, or to a
// whole function if it precedes one. `ignore` without names applies to all
// properties. The option `ignore=` and the file `.transver` do the same for
// files and functions.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_SOURCE_IGNORED_H
#define TRANSVER_SUPPORT_SOURCE_IGNORED_H

#include "support/source/StatedPreconditions.h"
#include "clang/Lex/Preprocessor.h"
#include <string>
#include <vector>

namespace transver {

struct Ignored {
  std::vector<std::string> Properties; ///< empty for all properties
  /// The code to which the rule applies. This is the function \c Function if
  /// that is not empty. Otherwise it is line \c Line of the presumed file \c
  /// File or, if \c Line is 0, all files that match the pattern \c File.
  std::string File;
  unsigned Line = 0;
  std::string Function;
  std::string
      Root; ///< If not empty, the pattern is relative to this directory.
  unsigned CommentLine = 0; ///< 0 for an option.
  bool IsMalformed = false; ///< Such a comment suppresses nothing.

  /// Returns true if this rule suppresses Property at Place in Function, whose
  /// declaration starts on line Begin and whose body starts on line Body.
  bool covers(llvm::StringRef Property, const clang::PresumedLoc &Place,
              llvm::StringRef Function, unsigned Begin, unsigned Body) const;
};

/// Parses `ignore PROPERTY... [in FILE|in function NAME][, reason]`. Returns
/// false if Text has another form. The reason may also follow a full stop, a colon, a dash or a line break.
bool readIgnored(llvm::StringRef Text, Ignored &Into);

/// Returns `FILE:LINE` and a message for each comment among \p Rules that is malformed, or names
/// no property in \p Known.
std::vector<std::pair<std::string, std::string>>
mistakesIn(llvm::ArrayRef<Ignored> Rules, llvm::ArrayRef<std::string> Known);

/// Collects the `transver:` comments of a unit: suppressions and preconditions.
class AnnotationCommentHandler : public clang::CommentHandler {
public:
  AnnotationCommentHandler(std::vector<Ignored> &Into,
                           std::vector<StatedPrecondition> &Preconditions)
      : Into(Into), Preconditions(Preconditions) {}
  bool HandleComment(clang::Preprocessor &PP, clang::SourceRange At) override;

private:
  std::vector<Ignored> &Into;
  std::vector<StatedPrecondition> &Preconditions;
};

} // namespace transver

#endif
