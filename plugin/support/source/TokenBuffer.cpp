//===- TokenBuffer.cpp - The expanded tokens of a unit --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/source/TokenBuffer.h"
#include "support/Compat.h"
#include "support/LargePages.h"
#include "clang/Lex/Lexer.h"
#include "clang/Lex/PPCallbacks.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSwitch.h"

using namespace clang;

namespace transver {
namespace {

/// The treatment of a pragma in the output.
enum class PragmaFate {
  Drop,   ///< Omit it, since only the preprocessor needs it.
  Keep,   ///< Print it as is; Clang does not expand macros in it.
  Expand, ///< Print it with macros expanded, since the output defines none.
};

PragmaFate fateOf(StringRef First, StringRef Second) {
  if (First == "GCC")
    return llvm::StringSwitch<PragmaFate>(Second)
        .Cases("poison", "system_header", "dependency", "pch_preprocess",
               PragmaFate::Drop)
        .Cases("unroll", "ivdep", "nounroll", PragmaFate::Expand)
        .Default(PragmaFate::Keep);
  if (First == "clang")
    return llvm::StringSwitch<PragmaFate>(Second)
        .Cases("poison", "system_header", "dependency", "deprecated",
               "restrict_expansion", "final", PragmaFate::Drop)
        .Cases("loop", "section", PragmaFate::Expand)
        .Default(PragmaFate::Keep);
  return llvm::StringSwitch<PragmaFate>(First)
      .Cases("once", "push_macro", "pop_macro", "include_alias", "mark",
             "region", "endregion", "hdrstop", PragmaFate::Drop)
      .Cases("STDC", "redefine_extname", "message", "comment", "warning",
             PragmaFate::Keep)
      .Default(PragmaFate::Expand);
}

} // namespace

class TokenBuffer::Callbacks : public PPCallbacks {
public:
  explicit Callbacks(TokenBuffer &Buffer) : Buffer(Buffer) {}

  void FileChanged(SourceLocation Loc, FileChangeReason Reason,
                   SrcMgr::CharacteristicKind FileKind, FileID) override {
    if (Buffer.Paused)
      return;
    LayoutEvent E;
    E.K = LayoutEvent::Kind::FileChange;
    E.At = Buffer.Tokens.size();
    E.Where = Loc;
    E.FileKind = FileKind;
    E.EnterOrExit = Reason == EnterFile ? 1 : Reason == ExitFile ? 2 : 0;
    Buffer.Events.push_back(std::move(E));
  }

  void PragmaDirective(SourceLocation Loc,
                       PragmaIntroducerKind Introducer) override {
    if (Buffer.Paused)
      return;
    Preprocessor &PP = Buffer.PP;
    const SourceManager &SM = PP.getSourceManager();
    // The current lexer is positioned just after `pragma`. It is either the
    // file's lexer or one over the destringized operand of `_Pragma`.
    auto *Current = static_cast<Lexer *>(PP.getCurrentLexer());
    if (!Current)
      return Buffer.reject(Loc, "'__pragma'");
    const char *Start = Current->getBufferLocation();
    StringRef Whole = Current->getBuffer();
    // Any file location will do, since these raw tokens are never looked up.
    Lexer Raw(SM.getLocForStartOfFile(SM.getMainFileID()), PP.getLangOpts(),
              Whole.begin(), Start, Whole.end());
    std::vector<Token> Lexed;
    std::string Text;
    const char *End = Start;
    for (Token Tok;;) {
      Raw.LexFromRawLexer(Tok);
      if (Tok.is(tok::eof) || (Tok.isAtStartOfLine() && End != Start))
        break;
      const char *TokEnd = Raw.getBufferLocation();
      if (Lexed.empty() && endsLine(Start, TokEnd - Tok.getLength()))
        break;
      std::string Spelling = spell(Tok, TokEnd - Tok.getLength());
      if (Spelling.empty())
        break;
      End = TokEnd;
      if (!Text.empty() &&
          (Tok.hasLeadingSpace() || wouldJoin(Text.back(), Spelling[0])))
        Text += ' ';
      Text += Spelling;
      Lexed.push_back(Tok);
      if (Tok.is(tok::raw_identifier) && !Tok.needsCleaning())
        PP.LookUpIdentifierInfo(Lexed.back());
      Lexed.back().setLocation(Loc);
    }

    PragmaPlace Place;
    Place.At = Buffer.Tokens.size();
    if (Introducer == PIK_HashPragma) {
      std::pair<FileID, unsigned> Begin = SM.getDecomposedLoc(Loc);
      Place.File = Begin.first;
      Place.Begin = Begin.second;
      Place.End =
          SM.getDecomposedLoc(Current->getSourceLocation(End, 1)).second;
    } else {
      Place.Keyword = Loc;
    }
    Buffer.Pragmas.push_back(Place);

    auto Word = [&](size_t I) -> StringRef {
      if (I >= Lexed.size() || !Lexed[I].getIdentifierInfo())
        return {};
      return Lexed[I].getIdentifierInfo()->getName();
    };
    PragmaFate Fate = fateOf(Word(0), Word(1));
    if (Fate == PragmaFate::Drop)
      return;
    if (Word(0) == "scalar_storage_order")
      Buffer.reject(Loc, "GCC's scalar_storage_order");
    if (Word(0) == "clang" && Word(1) == "module")
      return Buffer.reject(Loc, "a module");
    if (Fate == PragmaFate::Expand && mentionsMacro(Lexed))
      Text = expand(Lexed, Loc);
    LayoutEvent E;
    E.K = LayoutEvent::Kind::Pragma;
    E.At = Buffer.Tokens.size();
    E.Where = Loc;
    E.Text = std::move(Text);
    Buffer.Events.push_back(std::move(E));
  }

  void moduleImport(SourceLocation Loc, ModuleIdPath,
                    const clang::Module *) override {
    Buffer.reject(Loc, "a module import");
  }

private:
  /// Returns true if the white space, comments and line splices in [Begin, End)
  /// contain a line end. Token::isAtStartOfLine() is always true for a lexer's
  /// first token.
  static bool endsLine(const char *Begin, const char *End) {
    for (const char *C = Begin; C != End; ++C)
      if (*C == '\n') {
        const char *Before = C;
        while (Before != Begin && strchr(" \t\r", Before[-1]))
          --Before;
        if (Before == Begin || Before[-1] != '\\')
          return true;
      }
    return false;
  }

  /// The spelling of a raw token that starts at Start in its buffer.
  static std::string spell(const Token &Tok, const char *Start) {
    StringRef Text(Start, Tok.getLength());
    if (!Tok.needsCleaning())
      return Text.str();
    std::string Clean;
    for (size_t I = 0; I < Text.size(); ++I) {
      // Line splices are the only thing to clean in a pragma.
      if (Text[I] == '\\') {
        size_t J = I + 1;
        while (J < Text.size() && (Text[J] == ' ' || Text[J] == '\t'))
          ++J;
        if (J < Text.size() && (Text[J] == '\n' || Text[J] == '\r')) {
          if (Text[J] == '\r' && J + 1 < Text.size() && Text[J + 1] == '\n')
            ++J;
          I = J;
          continue;
        }
      }
      Clean += Text[I];
    }
    return Clean;
  }

  static bool mentionsMacro(ArrayRef<Token> Lexed) {
    for (const Token &Tok : Lexed.drop_front(Lexed.empty() ? 0 : 1))
      if (IdentifierInfo *II = Tok.getIdentifierInfo())
        if (II->hasMacroDefinition())
          return true;
    return false;
  }

  /// Returns the pragma's text with macros expanded, except in its name.
  std::string expand(std::vector<Token> &Lexed, SourceLocation Loc) {
    Preprocessor &PP = Buffer.PP;
    Token End;
    End.startToken();
    End.setKind(tok::eod);
    End.setLocation(Loc);
    // The location of the pragma's own tokens does not give their spelling.
    const auto Spell = [&](const Token &Tok) -> std::string {
      if (const char *Punctuator = tok::getPunctuatorSpelling(Tok.getKind()))
        return Punctuator;
      return Tok.getIdentifierInfo() ? Tok.getIdentifierInfo()->getName().str()
                                     : PP.getSpelling(Tok);
    };
    std::string Text = Spell(Lexed.front());
    std::vector<Token> Rest(Lexed.begin() + 1, Lexed.end());
    Rest.push_back(End);
    Buffer.Paused = true;
    PP.EnterTokenStream(Rest, /*DisableMacroExpansion=*/false,
                        /*IsReinject=*/false);
    for (Token Tok;;) {
      PP.Lex(Tok);
      if (Tok.isOneOf(tok::eod, tok::eof))
        break;
      const std::string Spelling = Spell(Tok);
      if (Tok.hasLeadingSpace() || wouldJoin(Text.back(), Spelling[0]))
        Text += ' ';
      Text += Spelling;
    }
    Buffer.Paused = false;
    return Text;
  }

  TokenBuffer &Buffer;
};

std::unique_ptr<TokenBuffer> TokenBuffer::attach(Preprocessor &PP) {
  std::unique_ptr<TokenBuffer> Buffer(new TokenBuffer(PP));
  PP.addPPCallbacks(std::make_unique<Callbacks>(*Buffer));
  TokenBuffer *Raw = Buffer.get();
  // Reserve generously: untouched pages cost no memory, but reallocation does.
  const SourceManager &SM = PP.getSourceManager();
  if (auto File = SM.getBufferOrNone(SM.getMainFileID())) {
    Raw->Tokens.reserve(File->getBufferSize() / 4);
    preferLargePages(Raw->Tokens.data(),
                     Raw->Tokens.capacity() * sizeof(Token));
  }
  PP.setTokenWatcher([Raw](const Token &Tok) {
    if (Raw->Paused)
      return;
    if (Tok.isNot(tok::identifier)) { // most tokens are identifiers
      if (const char *Description = compat::describeUnprintableToken(Tok))
        Raw->reject(Tok.getLocation(), Description);
      if (Tok.isAnnotation() || Tok.isOneOf(tok::eof, tok::eod))
        return;
    } else if (!Raw->Tokens.empty() &&
               Raw->Tokens.back().isOneOf(tok::kw_break, tok::kw_continue)) {
      // Reject C2y's `break name;` and `continue name;`: all analyses would
      // assume that the innermost loop is meant.
      Raw->reject(Tok.getLocation(), "a jump out of a named loop");
    }
    Raw->Tokens.push_back(Tok);
    // The watcher is given the very token that the parser receives.
    if (Raw->FilterCBMCDialect &&
        (Tok.is(tok::identifier)
             ? compat::startsWith(Tok.getIdentifierInfo()->getName(),
                                  "__CPROVER_") ||
                   compat::startsWith(Tok.getIdentifierInfo()->getName(),
                                      "nondet_")
             : Raw->UsesCBMCDialect && Tok.is(tok::equalequal)))
      Raw->FilterCBMCDialect(const_cast<Token &>(Tok));
  });
  return Buffer;
}

void TokenBuffer::finish() {
  const SourceManager &SM = PP.getSourceManager();
  auto IsInside = [&](const Token &Tok, const PragmaPlace &P) {
    SourceLocation Loc = Tok.getLocation();
    if (P.Keyword.isValid())
      return Loc.isMacroID() &&
             SM.getImmediateExpansionRange(Loc).getBegin() == P.Keyword;
    auto [File, Offset] = SM.getDecomposedExpansionLoc(Loc);
    return File == P.File && Offset >= P.Begin && Offset < P.End;
  };
  // Remove each pragma's tokens, which directly follow its position, and adjust
  // the events so that they precede the same tokens as before.
  TokenIndex From = 0, To = 0, N = Tokens.size();
  size_t NextEvent = 0;
  // Keeps the tokens in [From, End).
  auto KeepUpTo = [&](TokenIndex End) {
    for (; NextEvent < Events.size() && Events[NextEvent].At < End; ++NextEvent)
      Events[NextEvent].At -= From - To;
    if (From != To)
      std::move(Tokens.begin() + From, Tokens.begin() + End,
                Tokens.begin() + To);
    To += End - From;
    From = End;
  };
  for (const PragmaPlace &P : Pragmas) {
    if (From < P.At)
      KeepUpTo(P.At);
    for (; From < N && IsInside(Tokens[From], P); ++From)
      for (; NextEvent < Events.size() && Events[NextEvent].At == From;
           ++NextEvent)
        Events[NextEvent].At = To;
  }
  KeepUpTo(N);
  for (; NextEvent < Events.size(); ++NextEvent)
    Events[NextEvent].At = To;
  Tokens.resize(To);
  // Clang ignores this attribute, which changes the byte order of members.
  for (const StringRef Name :
       {"scalar_storage_order", "__scalar_storage_order__"})
    if (const auto Entry = PP.getIdentifierTable().find(Name);
        Entry != PP.getIdentifierTable().end())
      for (const Token &Tok : Tokens)
        if (nameOf(Tok) == Entry->second)
          reject(Tok.getLocation(), "GCC's scalar_storage_order");
}

void TokenBuffer::buildIndex() const {
  const SourceManager &SM = PP.getSourceManager();
  unsigned Last = SM.getNextLocalOffset() / BucketSize;
  // Locations from precompiled headers have the highest offsets, so extend the
  // index to cover them.
  if (SM.loaded_sloc_entry_size())
    for (const Token &Tok : Tokens)
      Last = std::max(Last, bucketOf(Tok.getLocation()));
  // Counting sort of the tokens by bucket.
  BucketStart.assign(Last + 2, 0);
  for (const Token &Tok : Tokens)
    ++BucketStart[bucketOf(Tok.getLocation()) + 1];
  for (unsigned B = 0; B <= Last; ++B)
    BucketStart[B + 1] += BucketStart[B];
  Buckets.resize(Tokens.size());
  TokenIndex I = Tokens.size();
  for (const Token &Tok : llvm::reverse(Tokens))
    Buckets[--BucketStart[bucketOf(Tok.getLocation()) + 1]] = --I;
  BucketStart.erase(BucketStart.begin());
  BucketStart.push_back(Tokens.size());
}

TokenIndex TokenBuffer::indexOf(SourceLocation Loc) const {
  if (BucketStart.empty())
    buildIndex();
  unsigned B = bucketOf(Loc);
  if (B + 1 < BucketStart.size())
    for (unsigned I = BucketStart[B]; I < BucketStart[B + 1]; ++I)
      if (Tokens[Buckets[I]].getLocation() == Loc)
        return Buckets[I];
  return size();
}

TokenRange TokenBuffer::rangeOf(SourceRange Range) const {
  TokenIndex Begin = indexOf(Range.getBegin());
  TokenIndex End =
      Range.getEnd() == Range.getBegin() ? Begin : indexOf(Range.getEnd());
  if (Begin == size() || End == size() || End < Begin)
    return {};
  return {Begin, End + 1};
}

std::string TokenBuffer::spelling(TokenIndex I) const {
  SmallString<64> Storage;
  return spelling(I, Storage).str();
}

StringRef TokenBuffer::spelling(TokenIndex I,
                                SmallVectorImpl<char> &Storage) const {
  const Token &Tok = Tokens[I];
  if (const IdentifierInfo *II = nameOf(Tok))
    if (!Tok.needsCleaning())
      return II->getName();
  if (Tok.isLiteral() && !Tok.needsCleaning() && Tok.getLiteralData())
    return StringRef(Tok.getLiteralData(), Tok.getLength());
  if (!Tok.isLiteral())
    if (const char *Punctuator = tok::getPunctuatorSpelling(Tok.getKind()))
      if (!Tok.needsCleaning() && Tok.getLength() == strlen(Punctuator))
        return Punctuator;
  Storage.resize(Tok.getLength() + 1);
  const char *Data = Storage.data();
  bool Invalid = false;
  unsigned Length = PP.getSpelling(Tok, Data, &Invalid);
  return StringRef(Data, Length);
}

std::string TokenBuffer::text(
    TokenRange Range,
    llvm::function_ref<const std::string *(TokenIndex)> NameOf) const {
  std::string Text;
  SmallString<64> Storage;
  tok::TokenKind Last = tok::unknown;
  for (TokenIndex I = Range.Begin; I < Range.End; ++I) {
    const std::string *Name = NameOf ? NameOf(I) : nullptr;
    StringRef Spelling = Name ? StringRef(*Name) : spelling(I, Storage);
    // For readability, print member accesses without spaces around the dot.
    const tok::TokenKind Now = Name ? tok::unknown : Tokens[I].getKind();
    const bool IsMember = (Last == tok::identifier && Now == tok::period) ||
                          (Last == tok::period && Now == tok::identifier);
    Last = Now;
    if (!Text.empty() && !Spelling.empty() &&
        (Tokens[I].hasLeadingSpace() || Tokens[I].isAtStartOfLine() ||
         (!IsMember && wouldJoin(Text.back(), Spelling[0]))))
      Text += ' ';
    Text += Spelling;
  }
  return Text;
}

} // namespace transver
