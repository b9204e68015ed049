//===- PrintedUnit.cpp - The tokens of the preprocessed output ------------===//
// SPDX-License-Identifier: Apache-2.0

#include "output/readable/PrintedUnit.h"
#include "shared/LineMarker.h"
#include "support/Compat.h"
#include "support/source/Printer.h"
#include "clang/Lex/Lexer.h"

using namespace clang;

namespace transver {

namespace {

/// Finds the statements and blocks in a sequence of single tokens.
class StatementFinder {
public:
  /// Sets the flags of the next token. \p IsControl is as for isControlKeyword().
  void visit(PrintedToken &T, StringRef Spelling, bool IsControl) {
    const bool StaysOnLine =
        IsAfterLabel || T.Kind == tok::semi ||
        (IsAfterBlock && (Spelling == "else" || Spelling == "while"));
    T.IsAtFileScope = Open.empty();
    T.Breaks = IsAtStatement && (T.StartsLine || !StaysOnLine);
    const bool WasAtStatement = std::exchange(IsAtStatement, false),
               FollowsHead = std::exchange(MayOpenBlock, IsControl),
               FollowsControl = std::exchange(IsAfterControl, IsControl);
    IsAfterLabel = false;
    IsAfterBlock = T.Kind == tok::r_brace;
    switch (T.Kind) {
    case tok::l_brace:
      IsAtStatement = T.IsBlockBrace = WasAtStatement || FollowsHead;
      T.Breaks |= T.IsBlockBrace && T.StartsLine;
      [[fallthrough]];
    case tok::l_paren:
      MayOpenBlock = T.Kind == tok::l_paren;
      Open.push_back({T.IsBlockBrace, Open.empty() || FollowsControl});
      break;
    case tok::r_brace:
    case tok::r_paren: {
      if (Open.empty())
        break;
      const Bracket Match = Open.pop_back_val();
      T.Breaks |= T.IsBlockBrace = Match.IsBlock;
      IsAtStatement = T.IsBlockBrace && isInBlock();
      MayOpenBlock = Match.MayPrecedeBlock;
      break;
    }
    case tok::question:
      ++Conditionals;
      break;
    case tok::colon:
      IsAtStatement = IsAfterLabel = !Conditionals && isInBlock();
      Conditionals -= Conditionals > 0;
      break;
    case tok::semi:
      IsAtStatement = isInBlock();
      break;
    case tok::hash:
    case tok::eof:
      T.Breaks = IsAtStatement = true;
      break;
    default:
      break;
    }
  }

private:
  bool isInBlock() const { return Open.empty() || Open.back().IsBlock; }

  struct Bracket {
    bool IsBlock, MayPrecedeBlock;
  };
  SmallVector<Bracket> Open; ///< The unclosed brackets.
  bool IsAtStatement = true, MayOpenBlock = false, IsAfterLabel = false,
       IsAfterBlock = false, IsAfterControl = false;
  unsigned Conditionals = 0;
};

/// Sets the offsets at which a token may continue a run. Tokens stay single
/// wherever the input was reordered or removed, because they are compared there.
void findRuns(const TokenBuffer &Input, ArrayRef<size_t> Offsets,
              llvm::BitVector &Continues) {
  llvm::BitVector PrecedesLater(Input.size());
  for (size_t I = Input.size(), Least = NotPrinted; I--;)
    if (Offsets[I] < Least) {
      Least = Offsets[I];
      PrecedesLater.set(I);
    }
  bool IsInOrder = false;
  for (size_t I = 0, Greatest = 0; I < Input.size(); ++I) {
    const bool WasInOrder =
        std::exchange(IsInOrder, PrecedesLater[I] && Offsets[I] >= Greatest);
    if (Offsets[I] != NotPrinted)
      Greatest = std::max(Greatest, Offsets[I]);
    if (!WasInOrder || !IsInOrder)
      continue;
    const Token &Left = Input[I - 1], &Right = Input[I];
    // Different files and macro expansions are at least one location apart.
    const unsigned Gap = Right.getLocation().getRawEncoding() -
                         Left.getLocation().getRawEncoding() - Left.getLength();
    const bool AreNeighbors =
        Gap == 0 || (Gap == 1 && Right.getLocation().isFileID() &&
                     !Right.isAtStartOfLine());
    Continues.set(Offsets[I - 1] + 1, Offsets[I] + AreNeighbors);
  }
}

/// Returns true if the layout depends on tokens of this kind.
bool isStructural(tok::TokenKind Kind) {
  return Kind == tok::l_brace || Kind == tok::r_brace ||
         Kind == tok::question || Kind == tok::colon || Kind == tok::hash;
}

} // namespace

PrintedUnit::PrintedUnit(const std::string &Text, const TokenBuffer &Input,
                         ArrayRef<size_t> Offsets, bool JoinsRuns)
    : Text(Text), Ends(Text.size() + 1) {
  llvm::BitVector IsOriginal(Ends.size()), Continues(Ends.size());
  for (const size_t Offset : Offsets)
    if (Offset != NotPrinted)
      IsOriginal.set(Offset);
  if (JoinsRuns)
    findRuns(Input, Offsets, Continues);
  // Reserve generously: untouched pages cost no memory, but reallocation does.
  Tokens.reserve(Text.size() / 4);
  const IdentifierTable &Names = Input.preprocessor().getIdentifierTable();
  StatementFinder Statements;
  // Most words have occurred just before, and are found without hashing.
  llvm::StringMapEntry<Word> *Recent[256] = {};
  bool IsInRun = false;
  lex(Input.preprocessor().getLangOpts(), [&](PrintedToken &T) {
    const StringRef Spelling(Text.data() + T.Offset, T.Length);
    bool IsControl = false;
    if (T.Kind == tok::raw_identifier) {
      auto *&Entry = Recent[uint8_t(Spelling.front() + 7 * Spelling.back() +
                                    31 * T.Length)];
      if (!Entry || Entry->first() != Spelling)
        Entry = &*Words.try_emplace(Spelling).first;
      Word &W = Entry->second;
      if (!W.Uses++) {
        const auto Name = Names.find(Spelling);
        W.MayBeMacro =
            Name != Names.end() && Name->second->hadMacroDefinition();
        W.IsControl = isControlKeyword(Spelling);
      }
      T.MayBeMacro = W.MayBeMacro;
      IsControl = W.IsControl;
    }
    T.IsOriginal = IsOriginal[T.Offset];
    Statements.visit(T, Spelling, IsControl);
    Ends.set(T.Offset + T.Length);
    const bool IsSingle = T.IsAtFileScope || T.MayBeMacro || IsControl ||
                          isStructural(T.Kind) || Spelling == "case" ||
                          Tokens.back().MayBeMacro;
    if (std::exchange(IsInRun, !IsSingle) && !IsSingle && !T.Breaks &&
        !T.StartsLine && Continues[T.Offset])
      if (PrintedToken &Run = Tokens.back();
          Run.IsOriginal == T.IsOriginal &&
          T.Offset == Run.Offset + Run.Length + (Text[T.Offset - 1] == ' ')) {
        Run.Length = T.Offset + T.Length - Run.Offset;
        Run.Kind = T.Kind;
        return;
      }
    Tokens.push_back(T);
  });
  dropUnusedGhosts();
}

template <typename Callback>
void PrintedUnit::lex(const LangOptions &Language, Callback Add) {
  Lexer Raw(SourceLocation(), Language, Text.begin(), Text.begin(), Text.end());
  Raw.SetCommentRetentionState(true);
  unsigned Line = 1, End = 0;
  StringRef Comment;
  bool IsInPrologue = true;
  for (Token Tok; Tokens.empty() || Tokens.back().Kind != tok::eof;) {
    Raw.LexFromRawLexer(Tok);
    PrintedToken New = {};
    New.Kind = Tok.getKind();
    New.Length = Tok.getLength();
    New.Offset = Raw.getBufferLocation() - Text.begin() - New.Length;
    if (New.Offset < End) // It is part of a directive.
      continue;
    if (Tok.is(tok::comment)) {
      Comment = Text.substr(New.Offset, New.Length);
      if (*Comment.end() == '\n' && Tok.isAtStartOfLine())
        CommentLines.push_back(
            {std::exchange(Comment, ""), New.Offset, IsInPrologue});
      continue;
    }
    const unsigned LineEnds = Text.slice(End, New.Offset).count('\n');
    New.Line = Line += LineEnds;
    New.StartsLine = LineEnds || !End;
    New.HasSpace = New.Offset != End;
    End = New.Offset + New.Length;
    if (Tok.is(tok::hash)) {
      const StringRef Directive = Text.substr(New.Offset).split('\n').first;
      New.Length = Directive.size();
      End = New.Offset + New.Length;
      const std::optional<LineMarker> Marker = parseLineMarker(Directive);
      IsInPrologue &= !Marker;
      if (Marker)
        Line = Marker->Line - 1;
      if (Marker || compat::startsWith(Directive, "#undef "))
        continue;
    }
    if (!Comment.empty())
      Comments[New.Offset] = std::exchange(Comment, "");
    Add(New);
  }
}

bool isControlKeyword(StringRef Word) {
  return Word == "if" || Word == "else" || Word == "for" || Word == "while" ||
         Word == "do" || Word == "switch";
}

StringRef PrintedUnit::firstToken(StringRef Run) const {
  const unsigned Begin = Run.begin() - Text.begin();
  return Run.empty() ? Run : Text.slice(Begin, Ends.find_next(Begin));
}

void PrintedUnit::dropUnusedGhosts() {
  const auto IsGhost = [&](unsigned I) {
    return compat::startsWith(spelling(I), "__transver_");
  };
  // Matches `static TYPE NAME = CONSTANT;` and returns its length.
  const auto UnusedAt = [&](unsigned Begin) -> unsigned {
    if (!Tokens[Begin].Breaks || !Tokens[Begin].IsAtFileScope ||
        spelling(Begin) != "static")
      return 0;
    unsigned I = Begin;
    while (Tokens[I].Kind == tok::raw_identifier || Tokens[I].Kind == tok::star)
      ++I;
    const bool IsUnused =
        IsGhost(I - 1) && Words.lookup(spelling(I - 1)).Uses == 1;
    if (Tokens[I].Kind == tok::equal && I + 2 < size())
      I += 2;
    return IsUnused && Tokens[I].Kind == tok::semi ? I + 1 - Begin : 0;
  };
  unsigned Kept = 0;
  for (unsigned I = 0; I < Tokens.size();)
    if (const unsigned Length = UnusedAt(I))
      Tokens[I += Length].StartsLine = true;
    else
      Tokens[Kept++] = Tokens[I++];
  Tokens.resize(Kept);
}

unsigned PrintedUnit::internIndent(StringRef Whitespace) {
  const auto [Entry, IsNew] =
      IndentNumbers.try_emplace(Whitespace, Indents.size());
  if (IsNew)
    Indents.push_back(Entry->first());
  return Entry->second;
}

bool PrintedUnit::isLabel(unsigned I) const {
  return spelling(I) == "case" || Tokens[I + 1].Kind == tok::colon;
}

void PrintedUnit::completeIndents(StringRef Step) {
  // Most statements are inserted for the next one, so look ahead first.
  std::vector<unsigned> Following = {0};
  for (unsigned I = size(); I--;) {
    PrintedToken &T = Tokens[I];
    if (T.IsBlockBrace && T.Kind == tok::r_brace)
      Following.push_back(0);
    else if (T.IsBlockBrace && Following.size() > 1)
      Following.pop_back();
    else if (T.Breaks && T.Indent && T.Kind != tok::hash)
      Following.back() = isLabel(I) || spelling(I) == "else" ? 0 : T.Indent;
    else if (T.Breaks && !T.IsAtFileScope)
      T.Indent = Following.back();
  }
  struct Block {
    unsigned OfBraces, OfStatements;
    unsigned OfHead; ///< Of the latest `if` or loop, which may get a block.
  };
  const unsigned None = internIndent("");
  // The limit keeps the output linear in the depth of nesting.
  const auto Deeper = [&](unsigned Indent) {
    return internIndent((Indents[Indent].take_front(80) + Step).str());
  };
  std::vector<Block> Blocks = {{None, None, None}};
  for (unsigned I = 0; I < size(); ++I) {
    PrintedToken &T = Tokens[I];
    Block &Current = Blocks.back();
    const auto Default = [&](unsigned Indent) {
      return T.Indent = T.Indent ? T.Indent : Indent;
    };
    if (T.IsBlockBrace && T.Kind == tok::l_brace) {
      const bool IsAlone =
          I && (Tokens[I - 1].Kind == tok::semi ||
                Tokens[I - 1].Kind == tok::colon || Tokens[I - 1].IsBlockBrace);
      const unsigned Inner =
          Deeper(Default(IsAlone ? Current.OfStatements : Current.OfHead));
      Blocks.push_back({T.Indent, Inner, Inner});
    } else if (T.IsBlockBrace) {
      Default(Current.OfBraces);
      Blocks.pop_back();
    } else if (T.Breaks && T.Kind != tok::hash && spelling(I) != "else") {
      const bool IsIndentedLabel = T.Indent && isLabel(I);
      Current.OfHead = Default(Current.OfStatements);
      if (!T.IsAtFileScope)
        Current.OfStatements = IsIndentedLabel ? Deeper(T.Indent) : T.Indent;
    } else if ((T.Breaks || T.Indent) && isControlKeyword(spelling(I))) {
      Current.OfHead = Default(Current.OfHead);
    }
  }
}

} // namespace transver
