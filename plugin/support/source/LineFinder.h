//===- LineFinder.h - Fast line and column lookup ---------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_SUPPORT_SOURCE_LINEFINDER_H
#define TRANSVER_SUPPORT_SOURCE_LINEFINDER_H

#include "clang/Basic/SourceManager.h"
#include <cstring>

namespace transver {

/// Computes presumed lines for locations that are queried mostly in order.
/// Calling clang::SourceManager for each token would cost more than all the
/// rest of printing.
class LineFinder {
public:
  explicit LineFinder(const clang::SourceManager &SM) : SM(SM) {}

  /// Returns the presumed line of Loc and sets Column.
  unsigned lineOf(clang::SourceLocation Loc, unsigned &Column) {
    if (Loc.isMacroID())
      Loc = expansionOf(Loc);
    unsigned Offset = Loc.getRawEncoding() - FileStart;
    // Most tokens closely follow the previous one on the same line.
    constexpr unsigned Near = 16;
    if (Offset - LastOffset < Near && Offset <= Text.size()) {
      const char *At = Text.data() + LastOffset;
      const char *End = Text.data() + Offset;
      while (At != End && *At != '\n')
        ++At;
      if (At == End) {
        LastOffset = Offset;
        Column = Offset - LineStart + 1;
        return Line;
      }
    }
    bool SameFile = Current.isValid() && Offset <= Text.size();
    if (SameFile && Offset < LastOffset && Offset >= LineStart) {
      // An earlier position on the same line. Searching for the start of the
      // line would take quadratic time on long lines.
      LastOffset = Offset;
    } else if (!SameFile || Offset < LastOffset) {
      if (!SameFile) {
        Current = SM.getFileID(Loc);
        FileStart = SM.getLocForStartOfFile(Current).getRawEncoding();
        Offset = Loc.getRawEncoding() - FileStart;
        Text = SM.getBufferData(Current);
      }
      clang::FileID File = Current;
      Directives = SM.hasLineTable() && fileHasDirectives(File);
      resync(Loc, Offset);
    }
    const char *Begin = Text.data() + LastOffset;
    const char *End = Text.data() + Offset;
    while (const void *Found = memchr(Begin, '\n', End - Begin)) {
      Begin = static_cast<const char *>(Found) + 1;
      LineStart = Begin - Text.data();
      ++Line;
      if (Directives) {
        resync(Loc, Offset);
        break;
      }
    }
    LastOffset = Offset;
    Column = Offset - LineStart + 1;
    return Line;
  }

  /// Returns the text from Loc to the end of the most recently queried file, or
  /// an empty string if Loc is elsewhere.
  llvm::StringRef textAt(clang::SourceLocation Loc) const {
    unsigned Offset = Loc.getRawEncoding() - FileStart;
    return Loc.isFileID() && Offset < Text.size() ? Text.drop_front(Offset)
                                                  : llvm::StringRef();
  }

  /// Skips the first Length characters of textAt(Loc), which contain LineEnds
  /// newlines; the last line starts at offset LineBegin. Loc must not precede
  /// the last query.
  void advance(clang::SourceLocation Loc, size_t Length, size_t LineBegin,
               unsigned LineEnds) {
    unsigned Begin = Loc.getRawEncoding() - FileStart;
    // Line directives may renumber the lines.
    if (Directives || Text.slice(LastOffset, Begin).contains('\n'))
      return;
    if (LineEnds)
      LineStart = Begin + LineBegin;
    Line += LineEnds;
    LastOffset = Begin + Length;
  }

  /// Returns the expansion location of Loc. SLocEntries are ordered nearly like
  /// the tokens, so the search starts at the previous entry. SourceManager
  /// would search all entries for each level of macro nesting.
  clang::SourceLocation expansionOf(clang::SourceLocation Loc) {
    if (isIn(Entry, offsetOf(Loc)))
      return Expansion;
    if (offsetOf(Loc) >= SM.getNextLocalOffset())
      // The location is from a precompiled header.
      return SM.getExpansionLoc(Loc);
    Entry = entryOf(offsetOf(Loc), Entry);
    unsigned At = Entry;
    while (Loc.isMacroID()) {
      At = entryOf(offsetOf(Loc), At);
      Loc = SM.getLocalSLocEntry(At).getExpansion().getExpansionLocStart();
    }
    return Expansion = Loc;
  }

  /// Returns the last token of the macro use that the macro location Loc is from.
  clang::SourceLocation endOfExpansion(clang::SourceLocation Loc) const {
    if (offsetOf(Loc) >= SM.getNextLocalOffset())
      return SM.getExpansionRange(Loc).getEnd();
    for (unsigned At = Entry; Loc.isMacroID();) {
      At = entryOf(offsetOf(Loc), At);
      Loc = SM.getLocalSLocEntry(At).getExpansion().getExpansionLocEnd();
    }
    return Loc;
  }

private:
  static clang::SourceLocation::UIntTy offsetOf(clang::SourceLocation Loc) {
    constexpr clang::SourceLocation::UIntTy MacroBit =
        clang::SourceLocation::UIntTy(1)
        << (8 * sizeof(clang::SourceLocation::UIntTy) - 1);
    return Loc.getRawEncoding() & ~MacroBit;
  }
  bool isIn(unsigned Entry, clang::SourceLocation::UIntTy Offset) const {
    return Entry && Offset >= SM.getLocalSLocEntry(Entry).getOffset() &&
           (Entry + 1 == SM.local_sloc_entry_size()
                ? Offset < SM.getNextLocalOffset()
                : Offset < SM.getLocalSLocEntry(Entry + 1).getOffset());
  }
  /// Returns the local entry that contains Offset, by galloping search from
  /// Entry.
  unsigned entryOf(clang::SourceLocation::UIntTy Offset, unsigned Entry) const {
    unsigned Count = SM.local_sloc_entry_size(), Step = 1;
    auto Begin = [&](unsigned I) {
      return SM.getLocalSLocEntry(I).getOffset();
    };
    // Invariant: entry Low starts at or before Offset, and entry High after it.
    unsigned Low = Entry, High = Entry + 1;
    for (; Low && Begin(Low) > Offset; Step *= 2) {
      High = Low;
      Low = Low > Step ? Low - Step : 0;
    }
    for (; High < Count && Begin(High) <= Offset; Step *= 2) {
      Low = High;
      High = std::min(Count, High + Step);
    }
    while (High - Low > 1) {
      unsigned Middle = Low + (High - Low) / 2;
      (Begin(Middle) <= Offset ? Low : High) = Middle;
    }
    return Low;
  }
  bool fileHasDirectives(clang::FileID File) const {
    bool Invalid = false;
    const clang::SrcMgr::SLocEntry &Entry = SM.getSLocEntry(File, &Invalid);
    return !Invalid && Entry.isFile() && Entry.getFile().hasLineDirectives();
  }
  void resync(clang::SourceLocation Loc, unsigned Offset) {
    clang::PresumedLoc Place = SM.getPresumedLoc(Loc);
    Line = Place.isValid() ? Place.getLine() : 1;
    LastOffset = Offset;
    size_t Newline = Text.take_front(Offset).rfind('\n');
    LineStart = Newline == llvm::StringRef::npos ? 0 : Newline + 1;
  }

  const clang::SourceManager &SM;
  clang::FileID Current;
  llvm::StringRef Text;
  bool Directives = false;
  unsigned FileStart =
      0; ///< the raw encoding of the current file's first location
  unsigned LastOffset = 0, LineStart = 0, Line = 1;
  /// The SLocEntry of the last macro token, or 0.
  unsigned Entry = 0;
  clang::SourceLocation Expansion; ///< The expansion location of that token.
};

} // namespace transver

#endif
