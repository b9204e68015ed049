//===- TokenBuffer.h - The expanded tokens of a unit ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Records every token that the parser receives, after macro expansion, together
// with the file changes and pragmas that -E would print between them. All
// transformations edit this sequence, so code that comes from a macro needs no
// special treatment.
//
// Tokens are identified by index. Each expanded token has a unique
// SourceLocation, so AST locations map to indices.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_SOURCE_TOKENBUFFER_H
#define TRANSVER_SUPPORT_SOURCE_TOKENBUFFER_H

#include "shared/code/Tokens.h"
#include "clang/Basic/SourceManager.h"
#include "clang/Lex/Preprocessor.h"
#include "clang/Lex/Token.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/STLFunctionalExtras.h"
#include "llvm/ADT/StringExtras.h"
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace transver {

/// A file change or pragma between two tokens.
struct LayoutEvent {
  enum class Kind { FileChange, Pragma };
  Kind K = Kind::FileChange;
  /// The event precedes this token.
  TokenIndex At = 0;
  /// For a file change, the location at which lexing continues. For a pragma,
  /// its location.
  clang::SourceLocation Where;
  /// FileChange: the line marker flag, 1 for entering a file, 2 for returning
  /// to one, otherwise 0.
  unsigned EnterOrExit = 0;
  clang::SrcMgr::CharacteristicKind FileKind = clang::SrcMgr::C_User;
  /// Pragma: the text after `#pragma`.
  std::string Text;
};

class TokenBuffer {
public:
  /// Starts recording. Must be called before the first token is lexed. The
  /// buffer must live as long as PP.
  static std::unique_ptr<TokenBuffer> attach(clang::Preprocessor &PP);

  /// Ends recording and removes the tokens that belong to pragmas.
  void finish();

  unsigned size() const { return Tokens.size(); }
  const clang::Token &operator[](TokenIndex I) const { return Tokens[I]; }
  /// Returns all tokens. Iterating over these is twice as fast as indexing.
  llvm::ArrayRef<clang::Token> all() const { return Tokens; }
  TokenIndex indexOf(const clang::Token &OfAll) const {
    return &OfAll - Tokens.data();
  }
  const std::vector<LayoutEvent> &events() const { return Events; }
  const clang::Preprocessor &preprocessor() const { return PP; }

  /// Returns the index of the token at the AST location Loc, or size() if there
  /// is none.
  TokenIndex indexOf(clang::SourceLocation Loc) const;

  /// The tokens from the one at Begin to the one at End; empty if either is
  /// unknown.
  TokenRange rangeOf(clang::SourceRange Range) const;

  /// The spelling of a token as it stands in the output.
  std::string spelling(TokenIndex I) const;
  /// Like spelling(I), but copies the spelling into Storage only if necessary.
  llvm::StringRef spelling(TokenIndex I,
                           llvm::SmallVectorImpl<char> &Storage) const;

  /// The tokens of Range as text on one line. NameOf may give a token another
  /// spelling.
  std::string text(TokenRange Range,
                   llvm::function_ref<const std::string *(TokenIndex)> NameOf =
                       nullptr) const;

  /// The location and description of a construct that cannot be printed, such
  /// as a module import or `#embed`. The location is invalid if there is none.
  clang::SourceLocation UnsupportedAt;
  std::string Unsupported;

  /// If set, is called for each recorded token that may belong to CBMC's
  /// dialect, and sets the two flags (CBMCDialect.h).
  std::function<void(clang::Token &)> FilterCBMCDialect;
  bool UsesCBMCDialect = false, HasContracts = false;

private:
  explicit TokenBuffer(clang::Preprocessor &PP) : PP(PP) {}
  class Callbacks;
  void reject(clang::SourceLocation At, const char *Construct) {
    UnsupportedAt = At;
    Unsupported = Construct;
  }

  clang::Preprocessor &PP;
  std::vector<clang::Token> Tokens;
  std::vector<LayoutEvent> Events;
  /// The number of consecutive source locations per bucket in the index that
  /// maps locations to tokens. Lookups come nearly in source order, so buckets
  /// have better locality than a hash table. The index is built on first use.
  static constexpr unsigned BucketSize = 64;
  /// Returns the bucket of Loc. File and macro locations share one offset
  /// space, so the macro bit can be ignored.
  static unsigned bucketOf(clang::SourceLocation Loc) {
    constexpr unsigned MacroBit = 1u << 31;
    return (Loc.getRawEncoding() & ~MacroBit) / BucketSize;
  }
  void buildIndex() const;
  mutable std::vector<TokenIndex> Buckets;
  mutable std::vector<unsigned> BucketStart;
  /// The extent of a pragma, used to recognize its tokens: a range of file
  /// offsets for `#pragma`, the keyword's location for `_Pragma`.
  struct PragmaPlace {
    TokenIndex At = 0; ///< the number of tokens before it
    clang::FileID File;
    unsigned Begin = 0, End = 0;
    clang::SourceLocation Keyword;
  };
  std::vector<PragmaPlace> Pragmas;
  /// Set while a pragma's arguments are expanded, so that they are not
  /// recorded.
  bool Paused = false;
};

/// Returns the IdentifierInfo of an identifier or keyword, or null. Faster than
/// Token::getIdentifierInfo(), which tests each punctuator for being a literal.
inline const clang::IdentifierInfo *nameOf(const clang::Token &Tok) {
  static_assert(clang::tok::identifier < clang::tok::semi &&
                    clang::tok::numeric_constant < clang::tok::semi &&
                    clang::tok::semi < clang::tok::kw_auto &&
                    clang::tok::kw_auto < clang::tok::kw_while,
                "keywords come last");
  if (Tok.is(clang::tok::identifier) || Tok.getKind() >= clang::tok::kw_auto)
    return Tok.getIdentifierInfo();
  return nullptr;
}

} // namespace transver

#endif
