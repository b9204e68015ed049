//===- Ignored.h - "Not here" -----------------------------------*- C++ -*-===//
//
// Some code does on purpose what a property forbids: a hash wraps around. Its author
// says so where it stands,
//
//   sum += text[i] * 31;   // transver: ignore no-overflow, wraps on purpose
//
// for the line, or for the next one if the comment stands alone; before a function,
// for all of it. `ignore` alone is about all properties. What is said of files and
// functions elsewhere (`ignore=`, the file `.transver`) means the same.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SOURCE_IGNORED_H
#define TRANSVER_SOURCE_IGNORED_H

#include "source/StatedPreconditions.h"
#include "clang/Lex/Preprocessor.h"
#include <string>
#include <vector>

namespace transver {

struct Ignored {
  std::vector<std::string> Properties; ///< empty: all
  /// Where: a line of a file, as line markers name it; all of it if Line is 0, and
  /// the file may be a pattern then; or a function.
  std::string File;
  unsigned Line = 0;
  std::string Function;

  /// Whether it is about what Property finds at a place in a function, which begins
  /// on the line Begin and whose body begins on the line Body.
  bool covers(llvm::StringRef Property, const clang::PresumedLoc &Place,
              llvm::StringRef Function, unsigned Begin, unsigned Body) const;
};

/// Reads `ignore PROPERTY... in FILE|function NAME, reason`, or the comment of a line;
/// false if Text says something else.
bool readIgnored(llvm::StringRef Text, Ignored &Into);

/// Collects what the comments of a unit say.
class AnnotationCommentHandler : public clang::CommentHandler {
public:
  AnnotationCommentHandler(std::vector<Ignored> &Into, std::vector<StatedPrecondition> &Preconditions)
      : Into(Into), Preconditions(Preconditions) {}
  bool HandleComment(clang::Preprocessor &PP, clang::SourceRange At) override;

private:
  std::vector<Ignored> &Into;
  std::vector<StatedPrecondition> &Preconditions;
};

} // namespace transver

#endif
