//===- PrintedUnit.h - The tokens of the preprocessed output ----*- C++ -*-===//
//
// The readable form (Readable.h) is derived from the preprocessed one. This
// class splits that text into tokens and decides where statements begin and how
// far they are indented. It looks only at brackets and keywords; a wrong guess
// affects the layout, but never the meaning.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_READABLE_PRINTEDUNIT_H
#define TRANSVER_READABLE_PRINTEDUNIT_H

#include "clang/Basic/LangOptions.h"
#include "clang/Basic/TokenKinds.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/StringMap.h"
#include <string>
#include <vector>

namespace transver {

/// A token of the output. A whole directive is one token of kind `hash`, and
/// keywords have the kind `raw_identifier`.
struct PrintedToken {
  unsigned Offset, Length;
  unsigned Line; ///< The presumed line.
  /// A result of PrintedUnit::internIndent(), or 0 if it is unknown.
  unsigned Indent;
  clang::tok::TokenKind Kind;
  bool HasSpace : 1, StartsLine : 1; ///< In the preprocessed text.
  bool IsOriginal : 1;               ///< It is a token of the input.
  bool IsBlockBrace : 1, IsAtFileScope : 1;
  bool Breaks : 1; ///< It should start a line of the readable form.
};

/// Returns true if a substatement follows \p Word and its condition, if any.
bool isControlKeyword(llvm::StringRef Word);

class PrintedUnit {
public:
  /// Lexes \p Text, which must outlive this object. Omits line markers,
  /// `#undef` lines and unused ghost variables.
  PrintedUnit(const std::string &Text, const clang::LangOptions &Language);

  /// Ends with a token of kind `eof`.
  std::vector<PrintedToken> Tokens;

  /// Returns the number of tokens, not counting the `eof`.
  unsigned size() const { return Tokens.size() - 1; }
  llvm::StringRef spelling(unsigned I) const {
    return Text.substr(Tokens[I].Offset, Tokens[I].Length);
  }
  /// Returns the comment directly before token \p I, or an empty string.
  llvm::StringRef commentBefore(unsigned I) const {
    return Comments.lookup(Tokens[I].Offset);
  }

  unsigned internIndent(llvm::StringRef Whitespace);
  llvm::StringRef indentOf(unsigned I) const {
    return Indents[Tokens[I].Indent];
  }

  /// Gives each statement without an indentation that of its neighbors. A new
  /// block adds \p Step.
  void completeIndents(llvm::StringRef Step);

private:
  void lex(const clang::LangOptions &Language);
  void findStatements();
  void dropUnusedGhosts();
  bool isLabel(unsigned I) const;

  llvm::StringRef Text;
  llvm::DenseMap<unsigned, llvm::StringRef> Comments;
  llvm::StringMap<unsigned> IndentNumbers;
  std::vector<llvm::StringRef> Indents = {""};
};

} // namespace transver

#endif
