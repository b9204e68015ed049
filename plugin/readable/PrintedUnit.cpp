//===- PrintedUnit.cpp - The tokens of the preprocessed output ------------===//

#include "readable/PrintedUnit.h"
#include "Compat.h"
#include "shared/LineMarker.h"
#include "clang/Lex/Lexer.h"

using namespace clang;

namespace transver {

PrintedUnit::PrintedUnit(const std::string &Text, const LangOptions &Language)
    : Text(Text) {
  lex(Language);
  findStatements();
  dropUnusedGhosts();
}

void PrintedUnit::lex(const LangOptions &Language) {
  Lexer Raw(SourceLocation(), Language, Text.begin(), Text.begin(), Text.end());
  Raw.SetCommentRetentionState(true);
  unsigned Line = 1, End = 0;
  StringRef Comment;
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
      if (Marker)
        Line = Marker->Line - 1;
      if (Marker || compat::startsWith(Directive, "#undef "))
        continue;
    }
    if (!Comment.empty())
      Comments[New.Offset] = std::exchange(Comment, "");
    Tokens.push_back(New);
  }
}

bool isControlKeyword(StringRef Word) {
  return Word == "if" || Word == "else" || Word == "for" || Word == "while" ||
         Word == "do" || Word == "switch";
}

void PrintedUnit::findStatements() {
  std::vector<unsigned> Open; // The unclosed brackets.
  bool IsAtStatement = true, MayOpenBlock = false, IsAfterLabel = false;
  unsigned Conditionals = 0;
  for (unsigned I = 0; I < Tokens.size(); ++I) {
    PrintedToken &T = Tokens[I];
    const auto IsInBlock = [&] {
      return Open.empty() || Tokens[Open.back()].IsBlockBrace;
    };
    const bool IsAfterBlock = I && Tokens[I - 1].Kind == tok::r_brace;
    const bool StaysOnLine =
        IsAfterLabel || T.Kind == tok::semi ||
        (IsAfterBlock && (spelling(I) == "else" || spelling(I) == "while"));
    T.IsAtFileScope = Open.empty();
    T.Breaks = IsAtStatement && (T.StartsLine || !StaysOnLine);
    const bool WasAtStatement = std::exchange(IsAtStatement, false),
               FollowsHead = std::exchange(MayOpenBlock, false);
    IsAfterLabel = false;
    switch (T.Kind) {
    case tok::l_brace:
      IsAtStatement = T.IsBlockBrace = WasAtStatement || FollowsHead;
      T.Breaks |= T.IsBlockBrace && T.StartsLine;
      [[fallthrough]];
    case tok::l_paren:
      MayOpenBlock = T.Kind == tok::l_paren;
      Open.push_back(I);
      break;
    case tok::r_brace:
    case tok::r_paren: {
      if (Open.empty())
        break;
      const unsigned Match = Open.back();
      Open.pop_back();
      T.Breaks |= T.IsBlockBrace = Tokens[Match].IsBlockBrace;
      IsAtStatement = T.IsBlockBrace && IsInBlock();
      MayOpenBlock =
          Match && (Open.empty() || isControlKeyword(spelling(Match - 1)));
      break;
    }
    case tok::question:
      ++Conditionals;
      break;
    case tok::colon:
      IsAtStatement = IsAfterLabel = !Conditionals && IsInBlock();
      Conditionals -= Conditionals > 0;
      break;
    case tok::semi:
      IsAtStatement = IsInBlock();
      break;
    case tok::hash:
    case tok::eof:
      T.Breaks = IsAtStatement = true;
      break;
    case tok::raw_identifier:
      MayOpenBlock = isControlKeyword(spelling(I));
      break;
    default:
      break;
    }
  }
}

void PrintedUnit::dropUnusedGhosts() {
  const auto IsGhost = [&](unsigned I) {
    return compat::startsWith(spelling(I), "__transver_");
  };
  llvm::StringMap<unsigned> Uses;
  for (unsigned I = 0; I < size(); ++I)
    if (IsGhost(I))
      ++Uses[spelling(I)];
  // Matches `static TYPE NAME = CONSTANT;` and returns its length.
  const auto UnusedAt = [&](unsigned Begin) -> unsigned {
    if (!Tokens[Begin].Breaks || !Tokens[Begin].IsAtFileScope ||
        spelling(Begin) != "static")
      return 0;
    unsigned I = Begin;
    while (Tokens[I].Kind == tok::raw_identifier || Tokens[I].Kind == tok::star)
      ++I;
    const bool IsUnused = IsGhost(I - 1) && Uses[spelling(I - 1)] == 1;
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
