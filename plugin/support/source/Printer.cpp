//===- Printer.cpp - Prints the transformed translation unit --------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/source/Printer.h"
#include "support/Compat.h"
#include "support/LargePages.h"
#include "support/source/LineFinder.h"
#include "clang/Lex/MacroInfo.h"
#include "clang/Lex/TokenConcatenation.h"
#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/SmallString.h"

using namespace clang;

namespace transver {
namespace {

/// Returns true if Right directly follows Left in a file, so that they need no
/// space to be lexed apart.
bool areAdjacent(const Token &Left, const Token &Right) {
  return Left.getLocation().isFileID() && Right.getLocation().isFileID() &&
         Left.getEndLoc() == Right.getLocation();
}

/// Gaps of up to this many lines are printed as newlines, not as a line marker.
constexpr unsigned MaxLineEnds = 8;
/// Longer runs of white space are never copied directly from the source file.
constexpr unsigned MaxIndented = 200;

/// Returns the number of newlines in Text[Begin, End) if position() would print
/// exactly that white space: a few newlines followed by spaces. Otherwise
/// returns 0.
unsigned lineEnds(StringRef Text, size_t Begin, size_t End) {
  if (End > Text.size() || End - Begin > MaxIndented)
    return 0;
  size_t At = Begin;
  while (At < End && Text[At] == '\n')
    ++At;
  unsigned Count = At - Begin;
  if (Count > MaxLineEnds)
    return 0;
  while (At < End && Text[At] == ' ')
    ++At;
  return At == End ? Count : 0;
}

/// Returns true for tokens that can span lines: block comments (-C) and raw
/// strings.
bool mayHoldLineEnds(const Token &Tok) {
  return tok::isStringLiteral(Tok.getKind()) || Tok.is(tok::comment);
}

/// Returns true if Tok's source characters are its spelling.
bool isSpelledPlainly(const Token &Tok) {
  return !Tok.needsCleaning() && !Tok.hasUCN() && Tok.getLength();
}

/// Returns true if Tok comes from a file and can be copied from there.
bool isAsWritten(const Token &Tok) {
  return Tok.getLocation().isFileID() && isSpelledPlainly(Tok);
}

/// Writes the output and tracks the presumed file and line at its end.
class LineWriter {
public:
  LineWriter(std::string &Out, bool HasMarkers)
      : Out(Out), HasMarkers(HasMarkers) {}

  /// Appends Text verbatim. IsToken means that it ends with an input token.
  void append(StringRef Text, bool IsToken) {
    if (Text.size() == 1) // the common case, which avoids a call
      Out += Text[0];
    else
      Out.append(Text.data(), Text.size());
    Last = Text.empty() ? Last : Text.back();
    AtLineStart = false;
    PreviousIsToken = IsToken;
  }

  void changeFile(PresumedLoc Place, SrcMgr::CharacteristicKind Kind,
                  unsigned EnterOrExit) {
    endLine();
    QuotedName = c::quote(" $0", c::literal(Place.getFilename())).str();
    FileKind = Kind;
    marker(Place.getLine(), EnterOrExit);
  }

  void writeText(StringRef Text) {
    if (Text.empty())
      return;
    if (!AtLineStart && Last != ' ' && wouldJoin(Last, Text[0]))
      Out += ' ';
    Out += Text;
    Last = Text.back();
    AtLineStart = false;
    PreviousIsToken = false;
  }

  void writeLine(StringRef Text) {
    endLine();
    Out += Text;
    Out += '\n';
    ++Line;
    Last = '\n';
    PreviousIsToken = false;
  }

  void indent(unsigned Column) {
    if (Column > 1)
      Out.append(Column - 1, ' ');
    Last = ' ';
    PreviousIsToken = false;
    AtLineStart = false;
  }

  void endLine() {
    if (AtLineStart)
      return;
    Out += '\n';
    ++Line;
    AtLineStart = true;
    Last = '\n';
    PreviousIsToken = false;
  }

  /// Goes to the beginning of the presumed line At of the current file.
  void moveTo(unsigned At) {
    if (Known && At == Line && AtLineStart)
      return;
    if (Known && At >= Line && At - Line <= MaxLineEnds) {
      for (; Line < At; ++Line)
        Out += '\n';
      AtLineStart = true;
      Last = '\n';
      PreviousIsToken = false;
      return;
    }
    endLine();
    marker(At, 0);
  }

  size_t size() const { return Out.size(); }

  unsigned Line = 1;
  bool Known = false; ///< a line marker has established Line
  bool AtLineStart = true;
  char Last = '\n';
  bool PreviousIsToken = false;

private:
  void marker(unsigned At, unsigned EnterOrExit) {
    Line = At;
    Known = true;
    if (!HasMarkers)
      return;
    Out += "# ";
    Out += std::to_string(At);
    Out += QuotedName;
    if (EnterOrExit)
      Out += ' ' + std::to_string(EnterOrExit);
    if (FileKind == SrcMgr::C_System)
      Out += " 3";
    else if (FileKind == SrcMgr::C_ExternCSystem)
      Out += " 3 4";
    Out += '\n';
  }

  std::string &Out;
  const bool HasMarkers;
  std::string QuotedName = " \"\""; ///< the file name for line markers
  SrcMgr::CharacteristicKind FileKind = SrcMgr::C_User;
};

/// A fast, conservative test of whether Left, which ends with Last, could merge
/// with a token that starts with First. If so, TokenConcatenation decides.
bool mayJoin(const Token &Left, char Last, char First) {
  return wouldJoin(Last, First) || First == '\\' || First == '@' ||
         (Left.is(tok::numeric_constant) && (First == '+' || First == '-'));
}

/// Returns a dummy token to precede the first one.
Token noToken() {
  Token Tok;
  Tok.startToken();
  return Tok;
}

class Printer {
public:
  Printer(std::string &Out, const TokenBuffer &Tokens, const EditSet &Edits,
          const PrintOptions &Options)
      : To(Out, Options.LineMarkers), Tokens(Tokens), Edits(Edits),
        Options(Options), SM(Tokens.preprocessor().getSourceManager()),
        Lines(SM), Concat(Tokens.preprocessor()) {}

  void run() {
    if (Options.Offsets)
      Options.Offsets->assign(Tokens.size(), NotPrinted);
    for (const std::string &Line : Options.Prologue)
      To.writeLine(Line);
    To.Known = false;
    printRange({0, Tokens.size()}, 0);
    eventsUpTo(Tokens.size());
    To.endLine();
    for (const EditSet::Line &L : Edits.linesAt(Tokens.size()))
      To.writeLine(L.Text);
    for (const std::string &Line : Options.Epilogue)
      To.writeLine(Line);
  }

private:
  /// Prints Range, skipping the outermost Level edits of its first token.
  void printRange(TokenRange Range, unsigned Level) {
    for (TokenIndex I = Range.Begin; I < Range.End;) {
      if (!Edits.touches(I)) {
        eventsUpTo(I);
        printToken(I);
        I = copiedFrom(I + 1, Range.End);
        continue;
      }
      unsigned Skip = I == Range.Begin ? Level : 0;
      if (!Opened.test(I)) {
        Opened.set(I);
        openToken(I);
      }
      const EditSet::Stack *Stack = Edits.startingAt(I);
      if (Stack && Skip < Stack->size()) {
        // Apply the outermost edit first; the stack stores it last.
        const auto &Edit = (*Stack)[Stack->size() - 1 - Skip];
        if (Edit.first <= Range.End) {
          printCode(Edit.second, I, Skip + 1);
          closeToken(Edit.first - 1);
          I = Edit.first;
          continue;
        }
      }
      printToken(I);
      closeToken(I);
      I = copiedFrom(I + 1, Range.End);
    }
  }

  /// Prints Tree, the replacement at nesting level Level that begins at token
  /// Start.
  void printCode(const Code &Tree, TokenIndex Start, unsigned Level) {
    std::string Text;
    bool IsFirst = true;
    const auto Flush = [&](bool TokensFollow) {
      // Even an empty replacement moves to the position of the replaced tokens.
      if (std::exchange(IsFirst, false) && (!Text.empty() || !TokensFollow))
        position(Start, Text.empty() ? ' ' : Text[0]);
      To.writeText(Text);
      Text.clear();
    };
    c::print(Tree, Text, [&](const Code &Leaf) {
      Flush(Leaf.is(c::Kind::Tokens));
      const TokenRange Range = Leaf.tokens();
      if (Leaf.is(c::Kind::Tokens))
        return printRange(Range, Range.Begin == Start ? Level : 0);
      if (Leaf.is(c::Kind::LineEnd))
        return To.endLine();
      unsigned Column;
      const unsigned At =
          Lines.lineOf(Tokens[Range.Begin].getLocation(), Column);
      if (At != To.Line || !To.Known)
        To.moveTo(At);
    });
    Flush(/*TokensFollow=*/false);
  }

  /// Fast path: copies tokens from I onward directly from the source file, as
  /// long as that equals the printed form. Returns the first token not copied.
  TokenIndex copiedFrom(TokenIndex I, TokenIndex End) {
    if (I < Untouched.Begin || I > Untouched.End)
      Untouched = {I, Edits.nextTouched(I)};
    End = std::min({End, NextEventAt, Untouched.End});
    return I < End && To.PreviousIsToken && Previous + 1 == I &&
                   isAsWritten(Tokens[I - 1])
               ? copyRun(I, End)
               : I;
  }
  /// Implements copiedFrom(). Token I - 1 must have been printed as written,
  /// and no pragma, file change or edit may precede End.
  TokenIndex copyRun(TokenIndex I, TokenIndex End) {
    SourceLocation Begin =
        Tokens[I - 1].getLocation().getLocWithOffset(Tokens[I - 1].getLength());
    StringRef Text = Lines.textAt(Begin);
    size_t Length = 0, LineBegin = 0;
    unsigned LineEnds = 0;
    const ArrayRef<Token> All = Tokens.all().take_front(End);
    const Token *Tok = All.begin() + I;
    for (; Tok != All.end(); ++Tok) {
      // For a macro token this offset is far past the end of Text.
      const size_t At =
          Tok->getLocation().getRawEncoding() - Begin.getRawEncoding();
      const size_t NewLength = At + Tok->getLength();
      if (NewLength > Text.size() || !isSpelledPlainly(*Tok) ||
          (mayHoldLineEnds(*Tok) && Text.slice(At, NewLength).contains('\n')))
        break;
      if (Tok->isAtStartOfLine()) {
        const unsigned EndsHere = lineEnds(Text, Length, At);
        if (!EndsHere)
          break;
        LineEnds += EndsHere;
        LineBegin = Length + EndsHere;
      } else if (Tok->hasLeadingSpace()
                     ? At != Length + 1 || Text[Length] != ' '
                     : At != Length) {
        break;
      }
      if (Options.Offsets)
        (*Options.Offsets)[Tok - All.begin()] = To.size() + At;
      Length = NewLength;
    }
    I = Tok - All.begin();
    if (!Length)
      return I;
    To.append(Text.take_front(Length), /*IsToken=*/true);
    To.Line += LineEnds;
    Lines.advance(Begin, Length, LineBegin, LineEnds);
    Previous = I - 1;
    return I;
  }

  /// Prints the pragmas, file changes and inserted lines that precede token I.
  void openToken(TokenIndex I) {
    ArrayRef<EditSet::Line> Inserted = Edits.linesAt(I);
    for (const EditSet::Line &L : Inserted)
      if (L.BeforePragmas) {
        while (NextEvent < L.Events)
          printEvent();
        fileEventsUpTo(I);
        insertLine(I, L.Text);
      }
    eventsUpTo(I);
    for (const EditSet::Line &L : Inserted)
      if (!L.BeforePragmas)
        insertLine(I, L.Text);
  }

  void closeToken(TokenIndex I) {
    if (!Edits.touches(I) || Closed.test(I))
      return;
    Closed.set(I);
    for (const EditSet::Tail &T : Edits.insertionsAfter(I)) {
      if (!T.OwnLine) {
        To.writeText(T.Text);
        continue;
      }
      unsigned At = To.Line;
      To.endLine();
      To.moveTo(At);
      To.writeText(T.Text);
      To.endLine();
    }
  }

  void insertLine(TokenIndex I, StringRef Text) {
    unsigned Column;
    unsigned At = Lines.lineOf(Tokens[I].getLocation(), Column);
    To.endLine();
    To.moveTo(At);
    if (Tokens[I].isAtStartOfLine())
      To.indent(Column);
    To.append(Text, /*IsToken=*/false);
    To.endLine();
  }

  /// Moves to the line of token I and reproduces the white space before it.
  void position(TokenIndex I, char First) {
    const Token &Tok = Tokens[I];
    unsigned Column;
    unsigned At = Lines.lineOf(Tok.getLocation(), Column);
    if (At != To.Line || !To.Known)
      To.moveTo(At);
    if (To.AtLineStart) {
      To.indent(Tok.isAtStartOfLine() || AfterPragma ? Column : 1);
      AfterPragma = false;
      return;
    }
    bool Space;
    if (Tok.hasLeadingSpace() || Tok.isAtStartOfLine())
      Space = To.PreviousIsToken || (To.Last != ' ' && To.Last != '(');
    else if (To.PreviousIsToken && Previous + 1 == I)
      Space = mayJoin(Tokens[I - 1], To.Last, First) &&
              !areAdjacent(Tokens[I - 1], Tok) &&
              Concat.AvoidConcat(I >= 2 ? Tokens[I - 2] : noToken(),
                                 Tokens[I - 1], Tok);
    else
      Space = wouldJoin(To.Last, First);
    if (Space)
      To.append(" ", To.PreviousIsToken);
  }

  void printToken(TokenIndex I) {
    SmallString<64> Storage;
    StringRef Spelling = Tokens.spelling(I, Storage);
    position(I, Spelling.empty() ? ' ' : Spelling[0]);
    if (Options.Offsets)
      (*Options.Offsets)[I] = To.size();
    To.append(Spelling, /*IsToken=*/true);
    if (mayHoldLineEnds(Tokens[I]))
      To.Line += Spelling.count('\n');
    Previous = I;
  }

  void fileEventsUpTo(TokenIndex I) {
    while (NextEventAt <= I &&
           Tokens.events()[NextEvent].K == LayoutEvent::Kind::FileChange)
      printEvent();
  }
  void eventsUpTo(TokenIndex I) {
    while (NextEventAt <= I)
      printEvent();
  }
  void printEvent() {
    print(Tokens.events()[NextEvent++]);
    NextEventAt = placeOfNextEvent();
  }
  /// Returns the index of the token that follows the next pragma or file
  /// change, or the largest possible index if none is left.
  TokenIndex placeOfNextEvent() const {
    return NextEvent < Tokens.events().size() ? Tokens.events()[NextEvent].At
                                              : ~TokenIndex(0);
  }

  void print(const LayoutEvent &E) {
    if (E.K == LayoutEvent::Kind::FileChange) {
      PresumedLoc Place = SM.getPresumedLoc(E.Where);
      if (Place.isInvalid())
        return;
      To.changeFile(Place, E.FileKind, E.EnterOrExit);
      return;
    }
    unsigned Column;
    unsigned At = Lines.lineOf(E.Where, Column);
    To.endLine();
    To.moveTo(At);
    To.writeLine("#pragma " + E.Text);
    AfterPragma = true;
  }

  LineWriter To;
  const TokenBuffer &Tokens;
  const EditSet &Edits;
  const PrintOptions &Options;
  const SourceManager &SM;
  LineFinder Lines;
  TokenConcatenation Concat;
  size_t NextEvent = 0;
  TokenIndex NextEventAt = placeOfNextEvent();
  /// The tokens for which the text inserted before them (Opened) or after them
  /// (Closed) has been printed. An edit may print a token twice, but the
  /// insertions must appear only once.
  llvm::BitVector Opened = llvm::BitVector(Tokens.size() + 1);
  llvm::BitVector Closed = llvm::BitVector(Tokens.size() + 1);
  /// True if a pragma was just printed. The next token then starts a line,
  /// although Clang does not flag it as such.
  bool AfterPragma = false;
  TokenRange Untouched; ///< the last range found to have no edits
  TokenIndex Previous = 0;
};

} // namespace

void printUnit(std::string &Out, const TokenBuffer &Tokens,
               const EditSet &Edits, const PrintOptions &Options) {
  // Reserve generously: untouched pages cost no memory, but reallocation does.
  const SourceManager &SM = Tokens.preprocessor().getSourceManager();
  if (auto File = SM.getBufferOrNone(SM.getMainFileID())) {
    Out.reserve(Out.size() + 2 * File->getBufferSize());
    preferLargePages(Out.data() + Out.size(), Out.capacity() - Out.size());
  }
  Printer(Out, Tokens, Edits, Options).run();
}

} // namespace transver
