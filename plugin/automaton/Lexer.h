//===- Lexer.h - Lexer for automaton files ----------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The automata language and the C inside it share their tokens: words, C
// constants, string literals, C punctuators, and the captures `$1` and `$?`.
// Two constructs are instead scanned as raw text at the parser's request: `{C
// text}`, so that an error inside the braces cannot affect what follows, and
// `[regular expression]`.
//
// As in CPAchecker, `#include` may appear between any two tokens of the
// automata language. C text cannot span files.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_AUTOMATON_LEXER_H
#define TRANSVER_AUTOMATON_LEXER_H

#include "automaton/DiagnosticSink.h"
#include "llvm/ADT/SmallVector.h"

namespace transver {

struct Token {
  enum class Kind {
    Eof,
    /// An identifier or a keyword. `$$x` is lexed as the word `x` with
    /// InAutomaton set.
    Word,
    Number,  ///< an integer or floating constant
    Char,    ///< a character constant
    String,  ///< a string literal, Text with its prefix and quotes
    Capture, ///< `$n`
    Any,     ///< `$?`
    Punct,   ///< a C punctuator
    Bad      ///< an invalid token that has been diagnosed
  };
  Kind K = Kind::Eof;
  TextRange Range;
  llvm::StringRef Text;
  unsigned Number = 0;      ///< For a Capture, the n of `$n`.
  bool SpaceBefore = false; ///< preceded by white space or a comment
  /// True if the word was written `$$x`, which is CPAchecker's syntax for an
  /// automaton variable.
  bool InAutomaton = false;

  bool is(Kind Which) const { return K == Which; }
  bool isPunct(llvm::StringRef P) const {
    return K == Kind::Punct && Text == P;
  }
  bool isWord(llvm::StringRef W) const { return K == Kind::Word && Text == W; }
};

/// Returns true if \p Text starts with \p Prefix. StringRef has such a method,
/// but its name differs between LLVM versions.
inline bool hasPrefix(llvm::StringRef Text, llvm::StringRef Prefix) {
  return Text.take_front(Prefix.size()) == Prefix;
}

/// Reads tokens from a file and its includes, or from a part of one buffer.
class Lexer {
public:
  /// Reads Text.Buffers[0] and what it includes.
  Lexer(SourceText &Text, DiagnosticSink &Diags);
  /// Reads part of one buffer, for C between braces. `#include` is not handled.
  Lexer(SourceText &Text, DiagnosticSink &Diags, TextRange Part);

  const Token &token() const { return Tok; }
  void advance();
  /// Consumes the current token if it is the punctuator \p P or the word \p W.
  bool skipPunct(llvm::StringRef P) { return skipIf(Tok.isPunct(P)); }
  bool skipWord(llvm::StringRef W) { return skipIf(Tok.isWord(W)); }
  /// Returns the empty range just after the previous token, which is where a
  /// missing token is reported.
  TextRange endOfPrevious() const {
    return {PreviousBuffer, PreviousEnd, PreviousEnd};
  }

  /// At a `{`, finds the matching `}`, sets Body to the text between them and
  /// advances past it. Returns false without a diagnostic if there is no match.
  bool scanBraces(TextRange &Body);
  /// Like scanBraces(), for a one-line regular expression at a `[`.
  bool scanRegex(TextRange &Body);

  /// Returns true if the current token is the first on its line.
  bool startsLine() const;
  /// Returns the source text of Range.
  llvm::StringRef text(TextRange Range) const;
  SourceText &source() { return *Source; }
  /// The text from the current token's end to the end of the buffer (or part),
  /// for the few decisions that need more than one token.
  llvm::StringRef lookahead() const;

private:
  struct Frame {
    unsigned Buffer;
    unsigned Pos, End;
  };

  bool skipIf(bool Matches) {
    if (Matches)
      advance();
    return Matches;
  }
  bool skipTrivia();
  bool include(unsigned Hash);
  void openBuffer(unsigned Buffer);
  void lexWord(bool InAutomaton);
  void lexNumber();
  void lexQuoted(unsigned Begin);
  void lexDollar();
  void lexPunct();
  void finish(Token::Kind K, unsigned Begin);
  void jumpTo(unsigned Pos);
  llvm::StringRef buffer() const;
  TextRange range(unsigned Begin, unsigned End) const;

  // Pointers rather than references, so that a lexer can be copied for
  // lookahead and assigned for backtracking.
  SourceText *Source;
  DiagnosticSink *Diags;
  llvm::SmallVector<Frame, 4> Frames;
  Token Tok;
  bool Includes;
  unsigned PreviousBuffer = 0, PreviousEnd = 0;
};

/// withoutQuotes() strips the prefix and quotes of a string token. unescape()
/// decodes the escapes that CPAchecker writes: quote, backslash, n, r and t.
llvm::StringRef withoutQuotes(llvm::StringRef Literal);
std::string unescape(llvm::StringRef Quoted);
/// Returns Text as a quoted string literal; the inverse of unescape().
std::string quoted(llvm::StringRef Text);

/// Returns true if the lexer finds the closing bracket of `[Regex]` even when
/// more text follows on the same line. If not, a printer must end the line
/// after the regular expression.
bool hasBalancedBrackets(llvm::StringRef Regex);

/// Returns the position just past the comment, string or character constant
/// that starts at Pos, or Pos if none starts there. An unterminated literal
/// ends at the end of the line, an unterminated comment at the end of Text.
size_t skipOpaque(llvm::StringRef Text, size_t Pos);

} // namespace transver

#endif
