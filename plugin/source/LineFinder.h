//===- LineFinder.h - On which line a token stands --------------*- C++ -*-===//

#ifndef TRANSVER_SOURCE_LINEFINDER_H
#define TRANSVER_SOURCE_LINEFINDER_H

#include "clang/Basic/SourceManager.h"
#include <cstring>

namespace transver {

/// The presumed file and line of tokens that come mostly in order. Asking the
/// clang::SourceManager for each token costs more than all the rest of printing.
class LineFinder {
public:
  explicit LineFinder(const clang::SourceManager &SM) : SM(SM) {}

  /// The presumed line of Loc; sets the column, too.
  unsigned lineOf(clang::SourceLocation Loc, unsigned &Column) {
    if (Loc.isMacroID())
      Loc = expansionOf(Loc);
    unsigned Offset = Loc.getRawEncoding() - FileStart;
    // Most tokens stand a few characters behind the last one, on its line.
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
      // Back on the same line. (Looking for its beginning makes long lines
      // quadratic.)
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

  /// What stands at Loc in the file of the last question, up to that file's
  /// end; empty if Loc is elsewhere.
  llvm::StringRef textAt(clang::SourceLocation Loc) const {
    unsigned Offset = Loc.getRawEncoding() - FileStart;
    return Loc.isFileID() && Offset < Text.size() ? Text.drop_front(Offset)
                                                  : llvm::StringRef();
  }

  /// The next question is for a place behind the first Length characters of
  /// textAt(Loc), which hold LineEnds line ends, the last one before LineBegin.
  /// Loc is behind the place of the last question.
  void advance(clang::SourceLocation Loc, size_t Length, size_t LineBegin,
               unsigned LineEnds) {
    unsigned Begin = Loc.getRawEncoding() - FileStart;
    // Directives may number the lines anew.
    if (Directives || Text.slice(LastOffset, Begin).contains('\n'))
      return;
    if (LineEnds)
      LineStart = Begin + LineBegin;
    Line += LineEnds;
    LastOffset = Begin + Length;
  }

private:
  /// Where the macro of Loc is expanded. The entries of the source manager are
  /// in the order in which the preprocessor made them, and the tokens nearly
  /// so: the entry is found next to the last one, where the source manager
  /// would search all of them for each macro in a macro.
  clang::SourceLocation expansionOf(clang::SourceLocation Loc) {
    if (isIn(Entry, offsetOf(Loc)))
      return Expansion;
    if (offsetOf(Loc) >= SM.getNextLocalOffset())
      return SM.getExpansionLoc(Loc); // of a precompiled header
    Entry = entryOf(offsetOf(Loc), Entry);
    unsigned At = Entry;
    while (Loc.isMacroID()) {
      At = entryOf(offsetOf(Loc), At);
      Loc = SM.getLocalSLocEntry(At).getExpansion().getExpansionLocStart();
    }
    return Expansion = Loc;
  }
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
  /// The local entry that holds Offset, which is near Entry.
  unsigned entryOf(clang::SourceLocation::UIntTy Offset, unsigned Entry) const {
    unsigned Count = SM.local_sloc_entry_size(), Step = 1;
    auto Begin = [&](unsigned I) {
      return SM.getLocalSLocEntry(I).getOffset();
    };
    // Low begins at Offset or before it, and High behind it.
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
  unsigned Entry = 0;              ///< of the last token of a macro; 0: none
  clang::SourceLocation Expansion; ///< where that macro is expanded
};

} // namespace transver

#endif
