//===- ApplyChanges.cpp - Printing source files with their changes --------===//
// SPDX-License-Identifier: Apache-2.0
//
// Clang's Rewriter is not used, because the layout of a change depends on the
// text that has been printed before it. libFormat is not used, because a change
// is rarely a balanced piece of code and its neighbors must stay as they are.
//
//===----------------------------------------------------------------------===//

#include "output/Boilerplate.h"
#include "output/readable/Changes.h"
#include "output/readable/Wrap.h"
#include "shared/code/Code.h"
#include "support/Compat.h"
#include "support/LargePages.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/Support/Path.h"

using namespace clang;

namespace transver {

namespace {

/// Returns the end of the whole generated declarations that start \p Tokens.
unsigned endOfSupportCode(ArrayRef<PrintedToken> Tokens) {
  unsigned End = 0;
  for (unsigned I = 0; I < Tokens.size() && !(I && Tokens[I - 1].IsOriginal);
       ++I)
    if (Tokens[I].Breaks && Tokens[I].IsAtFileScope)
      End = I;
  return End;
}

class ChangeWriter {
public:
  ChangeWriter(Preprocessor &PP, const SourceChanges &Changes,
               const PrintedUnit &Output, StringRef Comment)
      : PP(PP), SM(PP.getSourceManager()), Changes(Changes), Output(Output),
        Tokens(Output.Tokens), DefaultComment(Comment),
        Newline(
            compat::endsWith(
                SM.getBufferData(SM.getMainFileID()).split('\n').first, "\r")
                ? "\r\n"
                : "\n") {}

  std::string run() {
    Out.reserve(SM.getBufferData(SM.getMainFileID()).size() +
                2 * size_t(Tokens.back().Offset));
    preferLargePages(Out.data(), Out.capacity());
    writeFile(SM.getMainFileID());
    wrapChangedLine();
    return std::move(Out);
  }

private:
  void writeFile(FileID File) {
    const StringRef Text = SM.getBufferData(File);
    size_t At = !Out.empty() && compat::startsWith(Text, ByteOrderMark) ? 3 : 0;
    HasLineDirectives |= SM.getSLocEntry(File).getFile().hasLineDirectives();
    for (const SourceChange &Change : Changes.ByFile.at(File)) {
      writeSource(Text.slice(At, Change.Begin));
      At = std::max<size_t>(At, Change.End);
      const SourceLocation Loc =
          SM.getLocForStartOfFile(File).getLocWithOffset(Change.Begin);
      switch (Change.K) {
      case SourceChange::Kind::Inline:
        writeTokens(Change.New, Loc, /*IsInline=*/true);
        At += resume(Text.substr(At), Change.New);
        break;
      case SourceChange::Kind::Lines:
        wrapChangedLine();
        if (At == Text.size() && At)
          Out += Newline;
        writeTokens(Change.New, Loc, /*IsInline=*/false);
        startLine();
        if (Tokens[Change.New.Begin].IsAtFileScope && At < Text.size())
          Out += Newline;
        break;
      case SourceChange::Kind::LineNumber:
        // The line cannot be broken once its number is set.
        if (FirstChange &&
            Out.size() - startOfLine() +
                    Text.substr(At, MaxLineLength).split('\n').first.size() >
                MaxLineLength)
          startLine("    ");
        FirstChange.reset();
        restoreLineNumber(SM.getPresumedLoc(Loc));
        break;
      case SourceChange::Kind::Comment:
        if (At == Text.size())
          startLine();
        writeCommentAbove(Change.Text);
        break;
      case SourceChange::Kind::Text:
        Out += llvm::join(llvm::split(Change.Text, "\n"), Newline);
        break;
      case SourceChange::Kind::Header:
        writeHeader(Change.Header);
        break;
      }
    }
    writeSource(Text.substr(At));
  }

  void writeSource(StringRef Text) {
    if (const size_t End = FirstChange ? Text.find('\n') : StringRef::npos;
        End != StringRef::npos) {
      const StringRef Rest = Text.take_front(End).rtrim('\r');
      Out += Rest;
      wrapChangedLine();
      Text = Text.drop_front(Rest.size());
    }
    Out += Text;
  }

  size_t startOfLine() const { return Out.rfind('\n') + 1; }

  /// Breaks the current line if it has changed and is too long.
  void wrapChangedLine() {
    if (!FirstChange)
      return;
    const size_t From = *std::exchange(FirstChange, std::nullopt),
                 Start = Out.rfind('\n', From) + 1;
    if (const StringRef Line = StringRef(Out).substr(Start);
        Line.size() > MaxLineLength)
      Out.replace(Start, Line.size(),
                  wrapLine(Line, From - std::min(From, Start), Newline));
  }

  /// Puts \p Comment above the current line. Starts a new line first if that one continues a comment or a line, or must keep its number.
  void writeCommentAbove(StringRef Comment) {
    const StringRef Above = StringRef(Out).take_front(startOfLine()),
                    Line = StringRef(Out).substr(Above.size());
    const std::string Indent =
        Line.take_front(Line.find_first_not_of(" \t")).str();
    if (Line.contains("*/") || compat::endsWith(Above, Splice) ||
        compat::startsWith(Line, ByteOrderMark) ||
        (Known.Line && Known.Offset >= Above.size()))
      startLine(Indent);
    const std::string Text =
        wrapLine(Indent + Comment.str(), 0, Newline) + Newline.str();
    Out.insert(startOfLine(), Text);
    if (FirstChange)
      *FirstChange += Text.size();
  }

  /// Also disables the warnings that Clang omits for headers.
  void writeHeader(FileID Header) {
    const SourceLocation Start = SM.getLocForStartOfFile(Header);
    const StringRef Name = llvm::sys::path::filename(SM.getFilename(Start));
    writeLine("/* begin of " + Name + " */");
    writeLine("#pragma GCC diagnostic push");
    for (const char *Kind : {"function", "variable", "const-variable"})
      writeLine(Twine("#pragma GCC diagnostic ignored \"-Wunused-") + Kind +
                "\"");
    if (SM.isInSystemHeader(Start))
      for (const char *Line :
           {"#ifdef __clang__",
            "#pragma GCC diagnostic ignored \"-Weverything\"", "#endif"})
        writeLine(Line);
    writeFile(Header);
    writeLine("#pragma GCC diagnostic pop");
    Out += ("/* end of " + Name + " */").str();
  }

  StringRef trimmed() const { return StringRef(Out).rtrim(" \t"); }
  bool isLineBlank() const {
    return trimmed().empty() || trimmed().back() == '\n';
  }

  void startLine(StringRef Indent = "") {
    Out.resize(trimmed().size());
    wrapChangedLine();
    if (!isLineBlank() || compat::endsWith(Out, Splice))
      Out += Newline;
    Out += Indent;
  }

  void writeLine(const Twine &Text) {
    startLine();
    Out += (Text + Newline).str();
  }

  /// Leaves at most one space before a token that starts with \p First.
  void separate(bool HasSpace, char First) {
    if (isLineBlank())
      return;
    Out.resize(trimmed().size());
    if (HasSpace || wouldJoin(Out.back(), First))
      Out += ' ';
  }

  /// Prepares for the source text \p Rest, which follows the tokens \p New.
  /// Returns the number of its bytes to skip.
  size_t resume(StringRef Rest, TokenRange New) {
    const StringRef Code = Rest.ltrim(" \t\r");
    const size_t Spaces = Rest.size() - Code.size();
    if (compat::startsWith(Code, "\n") && isLineBlank()) {
      Out.resize(trimmed().size());
      return Spaces + 1;
    }
    if (Code.empty() || lengthOfLineEnd(Rest))
      return 0;
    if (Tokens[New.End].Breaks)
      startLine(Output.indentOf(New.End));
    else
      separate(Tokens[New.End].HasSpace, Code[0]);
    return Spaces;
  }

  /// Returns true if the preprocessor would replace token \p I at \p Loc.
  bool wouldExpand(unsigned I, SourceLocation Loc) const {
    if (!Tokens[I].MayBeMacro)
      return false;
    const auto Entry = PP.getIdentifierTable().find(Output.spelling(I));
    const MacroInfo *Macro =
        PP.getMacroDefinitionAtLoc(Entry->second, Loc).getMacroInfo();
    if (!Macro || Macro->isFunctionLike())
      return Macro && Tokens[I + 1].Kind == tok::l_paren;
    return Macro->getNumTokens() != 1 ||
           Macro->getReplacementToken(0).getIdentifierInfo() != Entry->second;
  }

  /// Returns the end of the inserted statement at \p Begin if it only declares or
  /// assigns a ghost variable, and otherwise \p Begin.
  unsigned skipGhostStatement(unsigned Begin, unsigned Limit) const {
    unsigned End = Begin;
    do
      if (End == Limit || Tokens[End].IsOriginal || Tokens[End].IsBlockBrace)
        return Begin;
    while (!Tokens[++End].Breaks);
    const StringRef Text = textOf(Begin, End),
                    Head = Text.substr(0, Text.find_first_of("=;"));
    return Text.back() == ';' && Head.contains("__transver_") &&
                   Head.find_first_of("(:") == Head.npos &&
                   !Head.contains("return ") && !Head.contains("else ")
               ? End
               : Begin;
  }

  StringRef textOf(unsigned Begin, unsigned End) const {
    const char *const First = Output.spelling(Begin).data();
    return {First, size_t(Output.spelling(End - 1).end() - First)};
  }

  /// Returns the end of what shares a line with the inserted tokens \p Last: the next
  /// statement if both are ghost statements, or the rest of a block of such.
  unsigned endOfSharedLine(TokenRange Last, unsigned Limit, size_t Room) const {
    unsigned End = Last.End;
    if (skipGhostStatement(Last.Begin, Last.End) == Last.End) {
      End = skipGhostStatement(End, Limit);
    } else if (const PrintedToken &Open = Tokens[Last.End - 1];
               Open.Kind == tok::l_brace && !Open.IsOriginal &&
               Output.spelling(Last.Begin) == "if") {
      for (unsigned Old = 0; Old != End;)
        End = skipGhostStatement(Old = End, Limit);
      if (End == Limit || Tokens[End].Kind != tok::r_brace ||
          !Tokens[End + 1].Breaks)
        return Last.End;
      ++End;
    }
    for (unsigned I = Last.End; I < End; ++I)
      if (!Output.commentBefore(I).empty() || Changes.Comments.count(I))
        return Last.End;
    return End > Last.End && textOf(Last.End, End).size() < Room ? End
                                                                 : Last.End;
  }

  void writeTokens(TokenRange New, SourceLocation Loc, bool IsInline) {
    llvm::SmallSetVector<StringRef, 2> Macros;
    for (unsigned I = New.Begin; I < New.End; ++I)
      if (wouldExpand(I, Loc))
        Macros.insert(Output.spelling(I));
    for (const StringRef Name : Macros) {
      writeLine("#pragma push_macro(\"" + Name + "\")");
      writeLine("#undef " + Name);
    }
    const unsigned SupportEnd =
        New.Begin || DefaultComment.empty()
            ? 0
            : endOfSupportCode(Tokens.take_front(New.End + 1));
    if (SupportEnd)
      writeLine("/* begin of TransVer's support code */");
    StringRef Comment = DefaultComment;
    unsigned Depth = 0; // Of the blocks within a commented statement.
    unsigned SharedEnd = 0;
    bool OwesComment = false;
    for (unsigned Begin = New.Begin, End; Begin < New.End; Begin = End) {
      const PrintedToken &First = Tokens[Begin];
      const bool Continues =
          IsInline && Begin == New.Begin &&
          (!First.Breaks || (First.Kind == tok::l_brace && Begin &&
                             (Tokens[Begin - 1].Kind == tok::r_paren ||
                              isControlKeyword(Output.spelling(Begin - 1))) &&
                             !isLineBlank()));
      if (Begin < SharedEnd)
        Out += ' ';
      else if (Continues)
        separate(First.HasSpace, Output.spelling(Begin)[0]);
      else
        startLine(First.Kind == tok::hash ? "" : Output.indentOf(Begin));
      for (const StringRef Above : Changes.Comments.lookup(Begin))
        writeCommentAbove(Above);
      if (!FirstChange && First.Kind != tok::hash)
        FirstChange = trimmed().size();
      bool IsInserted = !Continues && !Depth && !First.IsBlockBrace &&
                        First.Kind != tok::hash;
      for (End = Begin; End == Begin || (End < New.End && !Tokens[End].Breaks);
           ++End) {
        const PrintedToken &T = Tokens[End];
        if (End != Begin && T.HasSpace)
          Out += ' ';
        if (const auto Use = Changes.MacroUses.find(End);
            Use != Changes.MacroUses.end() && Macros.empty()) {
          Out += Use->second.Text;
          End = Use->second.End - 1;
          continue;
        }
        Out += Output.spelling(End);
        IsInserted &= !T.IsOriginal;
        if (T.IsBlockBrace && (Depth || IsInserted))
          Depth += T.Kind == tok::l_brace ? 1 : -1;
      }
      if (const StringRef Own = Output.commentBefore(Begin);
          !Own.empty() || First.StartsLine)
        Comment = Own.empty() ? DefaultComment : Own;
      if (End >= SharedEnd && !Continues && End != SupportEnd) {
        const size_t Used =
            Out.size() - startOfLine() +
            (Tokens[End - 1].IsBlockBrace ? 0 : Comment.size() + 1);
        if (Used < MaxLineLength)
          SharedEnd =
              endOfSharedLine({Begin, End}, New.End, MaxLineLength - Used);
      }
      OwesComment |= IsInserted;
      // The message of a violation names the property already.
      if (End >= SharedEnd && std::exchange(OwesComment, false) &&
          Tokens[End].Breaks && !Comment.empty() && End > SupportEnd &&
          (Begin >= SharedEnd ||
           Out.size() - startOfLine() + Comment.size() < MaxLineLength) &&
          !StringRef(Out).substr(startOfLine()).contains(ViolationMacro))
        (Out += ' ') += Comment;
      if (End == SupportEnd)
        writeLine("/* end of TransVer's support code */");
    }
    for (const StringRef Name : Macros)
      writeLine("#pragma pop_macro(\"" + Name + "\")");
  }

  /// Makes \p Place the presumed location of the current line.
  void restoreLineNumber(PresumedLoc Place) {
    const StringRef Since = StringRef(Out).substr(Known.Offset);
    const bool IsSameFile =
        !HasLineDirectives && Known.File == Place.getFilename();
    if (!IsSameFile || Known.Line + Since.count('\n') != Place.getLine()) {
      // A directive cannot precede a line that continues a comment or a line.
      const auto [Above, Line] = Since.rsplit('\n');
      if (!Since.contains('\n') || Line.contains("*/") ||
          compat::endsWith(Above.rtrim(), "\\"))
        startLine();
      Out.insert(
          startOfLine(),
          "#line " + std::to_string(Place.getLine()) +
              (IsSameFile ? "" : " " + c::literal(Place.getFilename()).str()) +
              Newline.str());
    }
    Known = {trimmed().size(), Place.getLine(), Place.getFilename()};
  }

  Preprocessor &PP;
  const SourceManager &SM;
  const SourceChanges &Changes;
  const PrintedUnit &Output;
  const ArrayRef<PrintedToken> Tokens;
  const StringRef DefaultComment, Newline;
  const std::string Splice = ("\\" + Newline).str();
  std::string Out;
  /// The offset in \c Out of the first change in the current line.
  std::optional<size_t> FirstChange;
  bool HasLineDirectives = false;
  /// The latest offset in \c Out whose presumed location is known.
  struct {
    size_t Offset = 0;
    unsigned Line = 0;
    StringRef File;
  } Known;
};

} // namespace

std::string applyChanges(Preprocessor &PP, const SourceChanges &Changes,
                         const PrintedUnit &Output, StringRef Comment) {
  return ChangeWriter(PP, Changes, Output, Comment).run();
}

} // namespace transver
