//===- Changes.cpp - The output as changes to the source files ------------===//
// SPDX-License-Identifier: Apache-2.0

#include "output/readable/Changes.h"
#include "support/Compat.h"
#include "support/LargePages.h"
#include "support/source/LineFinder.h"
#include "support/source/Printer.h"

using namespace clang;

namespace transver {

size_t lengthOfLineEnd(StringRef Text) {
  StringRef Rest = Text.ltrim(" \t\r");
  while (Rest.consume_front("/*"))
    Rest = Rest.split("*/").second.ltrim(" \t\r");
  if (!compat::startsWith(Rest, "\n") && !compat::startsWith(Rest, "//"))
    return 0;
  StringRef Line;
  do
    std::tie(Line, Rest) = Rest.split('\n');
  while (compat::endsWith(Line.rtrim(), "\\"));
  return Text.size() - Rest.size();
}

namespace {

constexpr unsigned Unmatched = ~0u;

struct SourceSpan {
  FileID File;
  unsigned Begin, End;
  TokenRange Printed; ///< Empty unless the span is kept.
  /// The input tokens of a macro use; empty if it has a pragma.
  TokenRange Expansion = {};
};

/// Returns the offset after the comments that start \p Text, if a blank line or
/// a directive follows them.
unsigned endOfIntroduction(StringRef Text) {
  size_t At = compat::startsWith(Text, ByteOrderMark) ? 3 : 0, End = At;
  while (const size_t Length = lengthOfLineEnd(Text.substr(At))) {
    const bool IsBlank = Text.substr(At, Length).trim().empty();
    At += Length;
    if (IsBlank || Text.substr(At, 1) == "#")
      End = At;
  }
  return End;
}

/// Returns the offset of the last line of \p Gap, which precedes a token. With
/// \p SkipsComment, returns that of the comment above it. Returns npos if lines
/// cannot be inserted there.
size_t startOfLastLine(StringRef Gap, bool StartsFile, bool SkipsComment) {
  // Macros that expand to nothing may precede the token.
  while (!Gap.empty() && (isWordCharacter(Gap.back()) || Gap.back() == ' ' ||
                          Gap.back() == '\t'))
    Gap = Gap.drop_back();
  if (Gap.empty() ? !StartsFile
                  : Gap.back() != '\n' || compat::endsWith(Gap.rtrim(), "\\"))
    return StringRef::npos;
  if (!SkipsComment)
    return Gap.size();
  // Comments cannot be lexed backwards, so start after the latest directive.
  const size_t Directive = Gap.rfind("\n#");
  size_t At = Directive == StringRef::npos ? lengthOfLineEnd(Gap)
                                           : Gap.find('\n', Directive + 1) + 1;
  for (size_t Start = At; At;) {
    if (At == Gap.size())
      return Start;
    const size_t Length = lengthOfLineEnd(Gap.substr(At));
    if (Gap.substr(At, Length).trim().empty())
      Start = At + Length;
    At = Length ? At + Length : 0;
  }
  return Gap.size();
}

class ChangeFinder {
public:
  ChangeFinder(const TokenBuffer &Input, const SourceRecord &Record,
               PrintedUnit &Output)
      : Input(Input), PP(Input.preprocessor()), SM(PP.getSourceManager()),
        Record(Record), Output(Output), LineUses(Record.LineUses) {}

  SourceChanges run(std::vector<size_t> Offsets, bool IsResidual) {
    matchTokens(std::exchange(Offsets, {}));
    releaseFreePages();
    matchRenamings();
    const FileID Main = SM.getMainFileID();
    const StringRef Text = SM.getBufferData(Main);
    Result.Top = endOfIntroduction(Text);
    collectSpans();
    Matches = std::vector<unsigned>();
    keepIncreasingSpans();
    if (IsResidual)
      mergeRebuiltBodies();
    keepRespelledMacros();
    copyIndents();
    Spans.push_back({Main,
                     unsigned(Text.size()),
                     unsigned(Text.size()),
                     {Output.size(), Output.size() + 1}});
    const SourceSpan *Previous = nullptr;
    for (const SourceSpan &Next : Spans) {
      if (Next.Printed.empty())
        continue;
      const TokenRange New = {Previous ? Previous->Printed.End : 0,
                              Next.Printed.Begin};
      const ArrayRef<SourceSpan> Removed(Previous ? Previous + 1 : Spans.data(),
                                         &Next);
      if (!Removed.empty())
        replace(Removed, New);
      else if (!New.empty())
        insert(Previous, Next, New);
      placeComments(New, Next);
      if (contains(Next, LineUses))
        add(Next.File, {Kind::LineNumber, Next.Begin, Next.Begin});
      Previous = &Next;
    }
    return std::move(Result);
  }

private:
  using Kind = SourceChange::Kind;

  void matchTokens(ArrayRef<size_t> Offsets) {
    Matches.assign(Input.size(), Unmatched);
    for (unsigned I = 0, At = 0; I < Input.size(); ++I) {
      if (Offsets[I] == NotPrinted)
        continue;
      const auto Contains = [&](const PrintedToken &T) {
        return Offsets[I] - T.Offset < T.Length;
      };
      // Most insertions are short.
      for (const unsigned Limit = std::min(At + 8, Output.size());
           At < Limit && !Contains(Output.Tokens[At]);)
        ++At;
      if (!Contains(Output.Tokens[At]))
        At = llvm::partition_point(Output.Tokens,
                                   [&](const PrintedToken &T) {
                                     return T.Kind != tok::eof &&
                                            T.Offset + T.Length <= Offsets[I];
                                   }) -
             Output.Tokens.begin();
      if (Contains(Output.Tokens[At]) && Output.Tokens[At].IsOriginal)
        Matches[I] = At;
    }
  }

  /// Finds identifiers such as `__assert_fail` that are renamed everywhere.
  void matchRenamings() {
    std::vector<std::pair<TokenIndex, unsigned>> Renamed;

    for (TokenIndex I = 0; I + 1 < Input.size(); ++I) {
      if (Matches[I] != Unmatched || Input[I].isNot(tok::identifier) ||
          Input[I].getIdentifierInfo()->hadMacroDefinition() ||
          SM.isWrittenInMainFile(Input[I].getLocation()))
        continue;
      const StringRef Old = Input[I].getIdentifierInfo()->getName();
      if (const unsigned At = Matches[I + 1] - 1;
          At < Output.size() && !Output.Tokens[At].IsOriginal &&
          compat::endsWith(Output.spelling(At), Old) && !Output.mentions(Old))
        Renamed.push_back({I, At});
    }
    for (const auto &[I, At] : Renamed)
      if (const StringRef Old = Input[I].getIdentifierInfo()->getName();

          Result.Renamings.insert({Old, Output.spelling(At)}).first->second ==
          Output.spelling(At))
        Output.Tokens[Matches[I] = At].IsOriginal = true;
  }

  /// Appends the token at \p Loc, which is output token \p At, to the spans. \p
  /// Length is ignored for a token from a macro.
  void addToSpans(SourceLocation Loc, unsigned Length, unsigned At) {
    if (Loc.isMacroID()) {
      const SourceRange Use{Places.expansionOf(Loc),
                            Places.endOfExpansion(Loc)};
      Loc = Use.getBegin();
      Length =
          Use.getEnd().getRawEncoding() - Loc.getRawEncoding() +
          (*SM.getCharacterData(Use.getEnd()) == ')'
               ? 1
               : Lexer::MeasureTokenLength(Use.getEnd(), SM, PP.getLangOpts()));
    }
    const auto [File, Begin] = SM.getDecomposedLoc(Loc);
    if (Spans.empty() || Spans.back().File != File || Spans.back().End <= Begin)
      return Spans.push_back({File, Begin, Begin + Length, {At, At + 1}});
    SourceSpan &Last = Spans.back();
    Last.Begin = std::min(Last.Begin, Begin);
    Last.End = std::max(Last.End, Begin + Length);
    Last.Printed.End =
        !Last.Printed.empty() && Last.Printed.End == At ? At + 1 : 0;
  }

  /// Adds \p Pragma, which the printer has put between the output tokens of its
  /// neighbors if these are unchanged.
  void addPragma(const LayoutEvent &Pragma, unsigned &From) {
    while (From < Output.size() && !Output.Tokens[From].IsOriginal &&
           Output.Tokens[From].Kind != tok::hash)
      ++From;
    const unsigned At =
        Output.spelling(From) == "#pragma " + Pragma.Text ? From++ : Unmatched;
    SourceLocation Loc = Pragma.Where, End = Loc;
    if (Loc.isMacroID() || *SM.getCharacterData(Loc) != '_')
      return addToSpans(Loc, Loc.isFileID() ? directiveAt(Loc, PP).size() : 0,
                        At);
    for (int Depth = 0; Depth || End == Loc;) { // Skip the operand of _Pragma.
      const auto Tok = Lexer::findNextToken(End, SM, PP.getLangOpts());
      if (!Tok || Tok->is(tok::eof))
        break;
      Depth += Tok->is(tok::l_paren) - Tok->is(tok::r_paren);
      End = Tok->getLocation();
    }
    addToSpans(Loc, End.getRawEncoding() - Loc.getRawEncoding() + 1, At);
  }

  void collectSpans() {
    ArrayRef<LayoutEvent> Events = Input.events();
    const IdentifierInfo *FileName =
        PP.getIdentifierInfo("__builtin_FILE_NAME");
    Spans.reserve(Input.size() + 1);
    for (unsigned I = 0, From = 0;; ++I) {
      for (; !Events.empty() && Events[0].At <= I; Events = Events.drop_front())
        if (Events[0].K == LayoutEvent::Kind::Pragma) {
          addPragma(Events[0], From);
          Spans.back().Expansion = {};
        }
      if (I == Input.size())
        return;
      const Token &Tok = Input[I];
      const size_t Count = Spans.size();
      if (!I || Matches[I] == Unmatched || Matches[I] != Matches[I - 1])
        addToSpans(Tok.getLocation(), Tok.getLength(), Matches[I]);
      else if (Tok.getLocation().isFileID()) // It continues a run.
        Spans.back().End += Tok.getEndLoc().getRawEncoding() -
                            Input[I - 1].getEndLoc().getRawEncoding();
      if (TokenRange &Expansion = Spans.back().Expansion;
          Spans.size() != Count && Tok.getLocation().isMacroID())
        Expansion = {I, I + 1};
      else if (!Expansion.empty())
        ++Expansion.End;
      if (Matches[I] != Unmatched)
        From = Matches[I] + 1;
      if (Tok.isOneOf(tok::kw___builtin_LINE, tok::kw___builtin_FILE) ||
          nameOf(Tok) == FileName)
        LineUses.insert(SM.getExpansionLoc(Tok.getLocation()));
    }
  }

  bool contains(const SourceSpan &S,
                const std::set<SourceLocation> &Uses) const {
    if (Uses.empty())
      return false;
    const SourceLocation Start = SM.getLocForStartOfFile(S.File);
    const auto Use = Uses.lower_bound(Start.getLocWithOffset(S.Begin));
    return Use != Uses.end() && *Use < Start.getLocWithOffset(S.End);
  }

  /// Patience sorting: Ends[N] is the span that ends the best subsequence of
  /// length N + 1.
  void keepIncreasingSpans() {
    std::vector<unsigned> Ends, Predecessors(Spans.size());
    for (unsigned I = 0; I < Spans.size(); ++I) {
      if (Spans[I].Printed.empty() || contains(Spans[I], Record.VaryingUses))
        continue;
      const auto Precedes = [&](unsigned J) {
        return Spans[J].Printed.Begin < Spans[I].Printed.Begin;
      };
      const size_t Length =
          Ends.empty() || Precedes(Ends.back())
              ? Ends.size()
              : llvm::partition_point(Ends, Precedes) - Ends.begin();
      Predecessors[I] = Length ? Ends[Length - 1] : Unmatched;
      (Length == Ends.size() ? Ends.emplace_back() : Ends[Length]) = I;
    }
    for (unsigned I = Spans.size(),
                  Kept = Ends.empty() ? Unmatched : Ends.back();
         I--;)
      if (I == Kept)
        Kept = Predecessors[I];
      else
        Spans[I].Printed = {};
  }

  bool isPrintedAt(TokenRange Expansion, unsigned At) const {
    for (TokenIndex I = Expansion.Begin; I < Expansion.End; ++I, ++At)
      if (Input.spelling(I) != Output.spelling(At))
        return false;
    return true;
  }

  /// Returns true if no other tokens on the line of \p Expansion are spelled
  /// like it. Gives up on long lines.
  bool isUniqueOnLine(TokenRange Expansion) const {
    constexpr unsigned MaxDistance = 200;
    const auto LineOf = [&](TokenIndex I) {
      return SM.getExpansionLineNumber(Input[I].getLocation());
    };
    for (const int Step : {-1, 1})
      for (TokenIndex At = Step < 0 ? Expansion.Begin - 1 : Expansion.End,
                      Distance = 0;
           At < Input.size() && LineOf(At) == LineOf(Expansion.Begin);
           At += Step) {
        unsigned Same = 0;
        while (Same < Expansion.size() && At + Same < Input.size() &&
               Input.spelling(At + Same) ==
                   Input.spelling(Expansion.Begin + Same))
          ++Same;
        if (Same == Expansion.size() || ++Distance > MaxDistance)
          return false;
      }
    return true;
  }

  /// Finds the places for the macro uses and comments of \p Body in \p Copies,
  /// the output tokens of all versions of its function.
  void relocate(ArrayRef<SourceSpan> Body, TokenRange Copies) {
    std::map<unsigned, std::vector<unsigned>> OnLine;
    for (unsigned At = Copies.Begin; At < Copies.End; ++At)
      OnLine[Output.Tokens[At].Line].push_back(At);
    const auto TokensNear = [&](const SourceSpan &S) -> ArrayRef<unsigned> {
      const auto Line = OnLine.find(
          SM.getPresumedLineNumber(SM.getComposedLoc(S.File, S.Begin)));
      return Line == OnLine.end() ? ArrayRef<unsigned>()
                                  : ArrayRef<unsigned>(Line->second);
    };
    const auto AddComment = [&](StringRef Text, const SourceSpan &S) {
      const ArrayRef<unsigned> Near =
          TokensNear(S).drop_while([&](unsigned At) {
            return Output.Tokens[At].IsBlockBrace ||
                   Output.spelling(At) == "else";
          });
      if (Near.empty() || (!Text.contains("/*") && !Text.contains("//")))
        return;
      unsigned At = Near[0];
      while (!Output.Tokens[At].Breaks)
        --At;
      Result.Comments[At].push_back(Text.trim());
    };
    const StringRef Text = SM.getBufferData(Body[0].File);
    for (const SourceSpan &S : Body.drop_front()) {
      const StringRef Gap = Text.slice((&S)[-1].End, S.Begin);
      AddComment(Gap.take_front(lengthOfLineEnd(Gap)), (&S)[-1]);
      AddComment(Gap.substr(lengthOfLineEnd(Gap)), S);
      if (S.Expansion.empty() || contains(S, LineUses) ||
          contains(S, Record.VaryingUses) || !isUniqueOnLine(S.Expansion))
        continue;
      for (const unsigned At : TokensNear(S))
        if (isPrintedAt(S.Expansion, At))
          Result.MacroUses[At] = {Text.slice(S.Begin, S.End),
                                  At + S.Expansion.size()};
    }
  }

  /// Turns each function body whose closing brace or control statements are not
  /// kept into one removed span. Its statements have moved to other blocks, so
  /// their old layout would mislead.
  void mergeRebuiltBodies() {
    std::vector<SourceSpan> Merged;
    size_t Open = 0;
    bool IsRebuilt = false;
    for (unsigned I = 0, Depth = 0, Begin = 0; I < Spans.size(); ++I) {
      const SourceSpan &S = Spans[I];
      const StringRef File = SM.getBufferData(S.File),
                      Text = File.slice(S.Begin, S.End);
      Merged.push_back(S);
      if (Text == "{" && !Depth++)
        Open = Merged.size() - 1, IsRebuilt = false;
      if (!Depth && !S.Printed.empty())
        Begin = S.Printed.End;
      IsRebuilt |= S.Printed.empty() && (Text == "}" || isControlKeyword(Text));
      if (Text != "}" || !Depth || --Depth || !IsRebuilt ||
          llvm::any_of(
              llvm::drop_begin(Merged, Open),
              [&](const SourceSpan &Each) { return Each.File != S.File; }) ||
          llvm::any_of(
              llvm::split(File.slice(Merged[Open].Begin, S.End), "\n"),
              [](StringRef Line) { return Line.ltrim().take_front() == "#"; }))
        continue;
      const auto Next = std::find_if(
          Spans.begin() + I + 1, Spans.end(),
          [](const SourceSpan &Later) { return !Later.Printed.empty(); });
      relocate(
          ArrayRef<SourceSpan>(Merged).drop_front(Open),
          {Begin, Next == Spans.end() ? Output.size() : Next->Printed.Begin});
      Merged[Open] = {S.File, Merged[Open].Begin, S.End, {}};
      Merged.resize(Open + 1);
    }
    Spans = std::move(Merged);
  }

  /// An edit may print an operand as text. Keeps the macro uses whose expansion
  /// thus reappears near their place.
  void keepRespelledMacros() {
    constexpr unsigned MaxDistance = 32;
    std::vector<SourceSpan *> Removed;
    unsigned Begin = 0;
    for (SourceSpan &Next : Spans) {
      if (Next.Printed.empty()) {
        if (!Next.Expansion.empty() && !contains(Next, Record.VaryingUses))
          Removed.push_back(&Next);
        continue;
      }
      for (unsigned Limit = Next.Printed.Begin; !Removed.empty();
           Removed.pop_back()) {
        SourceSpan &Use = *Removed.back();
        const unsigned Length = Use.Expansion.size();
        for (unsigned End = Limit;
             End >= Begin + Length && End + MaxDistance > Limit &&
             Use.Printed.empty();
             --End)
          if (isPrintedAt(Use.Expansion, End - Length))
            Use.Printed = {Limit = End - Length, End};
      }
      Begin = Next.Printed.End;
    }
  }

  void copyIndents() {
    StringRef Step;
    for (const SourceSpan &S : Spans) {
      if (S.Printed.empty())
        continue;
      // The statement may now start with generated tokens.
      unsigned First = S.Printed.Begin;
      while (!Output.Tokens[First].Breaks && !Output.Tokens[First].StartsLine &&
             !Output.Tokens[First - 1].IsOriginal)
        --First;
      PrintedToken &T = Output.Tokens[First];
      if (!T.Breaks && !T.StartsLine)
        continue;
      const StringRef Before = SM.getBufferData(S.File).take_front(S.Begin),
                      Above = Before.rtrim(" \t");
      if (!compat::endsWith(Above, "\n"))
        continue;
      T.Indent = Output.internIndent(Before.substr(Above.size()));
      if (Step.empty() && T.Breaks && !T.IsAtFileScope &&
          S.File == SM.getMainFileID())
        Step = Output.indentOf(First);
    }
    Output.completeIndents(Step.empty() || Step.size() > 8 ? "  " : Step);
  }

  void add(FileID File, SourceChange Change) {
    if (Change.K == Kind::LineNumber || Change.K == Kind::Comment ||
        Change.Begin != Change.End || !Change.New.empty())
      Result.ByFile[File].push_back(std::move(Change));
  }

  /// Places the comment lines that precede one of the tokens \p New, or a token of the kept span \p Next after them.
  void placeComments(TokenRange New, const SourceSpan &Next) {
    for (unsigned At = New.Begin;
         !Unplaced.empty() &&
         Unplaced[0].Offset < Output.Tokens[Next.Printed.End - 1].Offset;
         Unplaced = Unplaced.drop_front()) {
      const PrintedUnit::CommentLine &Line = Unplaced[0];
      while (Output.Tokens[At].Offset < Line.Offset)
        ++At;
      unsigned First = At;
      while (First > New.Begin && !Output.Tokens[First].Breaks)
        --First;
      if (At < New.End)
        Result.Comments[First].push_back(Line.Text);
      else if (Line.IsInPrologue)
        add(SM.getMainFileID(),
            {Kind::Comment, Result.Top, Result.Top, {}, Line.Text.str()});
      else
        add(Next.File,
            {Kind::Comment, Next.Begin, Next.Begin, {}, Line.Text.str()});
    }
  }

  /// Comments and directives between the removed spans stay.
  void replace(ArrayRef<SourceSpan> Removed, TokenRange New) {
    while (!Removed.empty()) {
      const SourceSpan &First = Removed.front();
      const StringRef Text = SM.getBufferData(First.File);
      unsigned End = First.Begin;
      for (; !Removed.empty() && Removed[0].File == First.File &&
             Text.slice(End, Removed[0].Begin).trim().empty();
           Removed = Removed.drop_front())
        End = Removed[0].End;
      add(First.File, {Kind::Inline, First.Begin, End, New});
      New.Begin = New.End;
    }
  }

  /// Inserts \p New between two spans. \p Previous is null at the start of the
  /// unit. Whole statements get lines of their own, so that the neighboring
  /// lines stay as they are.
  void insert(const SourceSpan *Previous, const SourceSpan &Next,
              TokenRange New) {
    const ArrayRef<PrintedToken> Tokens = Output.Tokens;
    const bool IsSameFile = Previous && Previous->File == Next.File,
               IsLast = New.End == Output.size();
    const unsigned GapBegin = IsSameFile ? Previous->End : 0;
    const StringRef Gap =
        SM.getBufferData(Next.File).slice(GapBegin, Next.Begin);
    if (IsSameFile && !IsLast && !Gap.contains('\n'))
      return add(Next.File, {Kind::Inline, Next.Begin, Next.Begin, New});

    // The printer has put each insertion on the line of the token that it
    // belongs to.
    unsigned Split = New.Begin;
    while (Previous && Split < New.End &&
           !(Tokens[Split].StartsLine &&
             (Tokens[Split].Line == Tokens[New.End].Line ||
              (Tokens[Split].IsAtFileScope && Tokens[Split].Breaks))))
      ++Split;
    if (Split != New.Begin) {
      const unsigned At = Previous->End,
                     Below =
                         At + lengthOfLineEnd(
                                  SM.getBufferData(Previous->File).substr(At));
      unsigned Lines = Below == At ? Split : New.Begin;
      while (Lines < Split && !Tokens[Lines].Breaks)
        ++Lines;
      add(Previous->File, {Kind::Inline, At, At, {New.Begin, Lines}});
      add(Previous->File, {Kind::Lines, Below, Below, {Lines, Split}});
    }

    unsigned Rest = New.End;
    while (Rest > Split && !Tokens[Rest].Breaks)
      --Rest;
    const size_t Start =
        IsLast ? Gap.size()
               : startOfLastLine(Gap, !IsSameFile, Tokens[Split].IsAtFileScope);
    if (!Previous)
      add(SM.getMainFileID(),
          {Kind::Lines, Result.Top, Result.Top, {Split, Rest}});
    else if (const unsigned Above = GapBegin + Start; Start != StringRef::npos)
      add(Next.File, {Kind::Lines, Above, Above, {Split, Rest}});
    else
      Rest = Split;
    add(Next.File, {Kind::Inline, Next.Begin, Next.Begin, {Rest, New.End}});
  }

  const TokenBuffer &Input;
  const Preprocessor &PP;
  const SourceManager &SM;
  const SourceRecord &Record;
  PrintedUnit &Output;
  ArrayRef<PrintedUnit::CommentLine> Unplaced = Output.CommentLines;
  LineFinder Places{SM};
  std::set<SourceLocation> LineUses;
  std::vector<unsigned> Matches; ///< The output token of each input token.
  std::vector<SourceSpan> Spans;
  SourceChanges Result;
};

} // namespace

SourceChanges findChanges(const TokenBuffer &Input, const SourceRecord &Record,
                          std::vector<size_t> Offsets, PrintedUnit &Output,
                          bool IsResidual) {
  return ChangeFinder(Input, Record, Output)
      .run(std::move(Offsets), IsResidual);
}

} // namespace transver
