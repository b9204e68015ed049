//===- PrintedUnit.h - The tokens of the preprocessed output ----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The readable form (Readable.h) is derived from the preprocessed one. This
// class splits that text into tokens and decides where statements begin and how
// far they are indented. It looks only at brackets and keywords; a wrong guess
// affects the layout, but never the meaning.
//
// The output may have millions of tokens. A run of tokens on one line that no
// change can divide is therefore stored as one.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_OUTPUT_READABLE_PRINTEDUNIT_H
#define TRANSVER_OUTPUT_READABLE_PRINTEDUNIT_H

#include "support/source/TokenBuffer.h"
#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/StringMap.h"
#include <string>
#include <vector>

namespace transver {

/// A token of the output, or a run with the kind of its last token. A whole directive is one token of kind `hash`, and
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
  bool MayBeMacro : 1; ///< The input has had a macro of this name.
  bool Breaks : 1;     ///< It should start a line of the readable form.
};

/// Returns true if a substatement follows \p Word and its condition, if any.
bool isControlKeyword(llvm::StringRef Word);

class PrintedUnit {
public:
  /// Lexes \p Text, which must outlive this object. Omits line markers,
  /// `#undef` lines and unused ghost variables. \p Offsets is as in PrintOptions.
  PrintedUnit(const std::string &Text, const TokenBuffer &Input,
              llvm::ArrayRef<size_t> Offsets, bool JoinsRuns);

  /// Ends with a token of kind `eof`.
  std::vector<PrintedToken> Tokens;

  /// A comment that has a line of its own.
  struct CommentLine {
    llvm::StringRef Text;
    unsigned Offset;
    bool IsInPrologue; ///< It precedes all line markers.
  };
  std::vector<CommentLine> CommentLines;

  /// Returns the number of tokens, not counting the `eof`.
  unsigned size() const { return Tokens.size() - 1; }
  llvm::StringRef spelling(unsigned I) const {
    return Text.substr(Tokens[I].Offset, Tokens[I].Length);
  }
  /// Returns the first single token of \p Run, a suffix of a spelling().
  llvm::StringRef firstToken(llvm::StringRef Run) const;
  /// Returns true if a single token ends at \p End, which points into a spelling().
  bool endsToken(const char *End) const { return Ends[End - Text.begin()]; }
  /// Returns true if \p Name is an identifier of the output.
  bool mentions(llvm::StringRef Name) const { return Words.count(Name); }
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
  template <typename Callback>
  void lex(const clang::LangOptions &Language, Callback Add);
  void dropUnusedGhosts();
  bool isLabel(unsigned I) const;

  llvm::StringRef Text;
  llvm::BitVector Ends; ///< The offsets at which single tokens end.
  struct Word {
    unsigned Uses;
    bool MayBeMacro, IsControl;
  };
  llvm::StringMap<Word> Words;
  llvm::DenseMap<unsigned, llvm::StringRef> Comments;
  llvm::StringMap<unsigned> IndentNumbers;
  std::vector<llvm::StringRef> Indents = {""};
};

} // namespace transver

#endif
