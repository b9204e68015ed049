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

  /// Returns true if this rule suppresses Property at Place in Function, whose
  /// declaration starts on line Begin and whose body starts on line Body.
  bool covers(llvm::StringRef Property, const clang::PresumedLoc &Place,
              llvm::StringRef Function, unsigned Begin, unsigned Body) const;
};

/// Parses `ignore PROPERTY... [in FILE|in function NAME][, reason]`. Returns
/// false if Text has another form.
bool readIgnored(llvm::StringRef Text, Ignored &Into);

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
