//===- SourceCache.cpp - The lines of the user's files --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/program/SourceCache.h"
#include "driver/support/Paths.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver {

StringRef SourceCache::lines(StringRef File, size_t First, size_t Last) {
  Entry &E = Files[File];
  if (!E.Buffer) {
    // A line marker may name any file, such as a pipe or /dev/zero.
    E.Buffer = MemoryBuffer::getMemBufferCopy(readRegularFile(realPath(File)));
    E.Buffer->getBuffer().split(E.Lines, '\n');
  }
  First = std::max<size_t>(First, 1);
  Last = std::min(Last, E.Lines.size());
  if (First > Last)
    return {};
  const char *Begin = E.Lines[First - 1].begin();
  return StringRef(Begin, E.Lines[Last - 1].end() - Begin);
}

/// Returns the length of the common prefix, ignoring white space.
template <typename Iterator>
static size_t countMatching(Iterator A, const Iterator &EndOfA, Iterator B,
                            const Iterator &EndOfB) {
  for (size_t Count = 0;; ++Count, ++A, ++B) {
    A = std::find_if_not(A, EndOfA, isSpace);
    B = std::find_if_not(B, EndOfB, isSpace);
    if (A == EndOfA || B == EndOfB || *A != *B)
      return Count;
  }
}

unsigned findSourceColumn(StringRef Line, unsigned Column, StringRef Before,
                          StringRef After) {
  const size_t Indentation = Line.size() - Line.ltrim().size();
  // Preprocessing keeps the column of a line's first token.
  if (Line.empty() || Column == Indentation + 1)
    return Column;
  unsigned Best = Column <= Line.size() ? Column : Indentation + 1;
  if (After.empty())
    return Best;
  using Backward = std::reverse_iterator<const char *>;
  // The matched length, then proximity.
  std::pair<size_t, long> BestScore = {0, 0};
  // Generated code may have many operations on one very long line.
  constexpr size_t MaxShift = 1000;
  for (size_t I = Column - std::min<size_t>(Column, MaxShift),
              End = std::min(Line.size(), Column + MaxShift);
       I < End; ++I) {
    const char *At = Line.begin() + I;
    if (*At != After.front())
      continue;
    const std::pair<size_t, long> Score = {
        countMatching(At, Line.end(), After.begin(), After.end()) +
            countMatching(Backward(At), Backward(Line.begin()),
                          Backward(Before.end()), Backward(Before.begin())),
        -std::labs(long(I + 1) - long(Column))};
    if (Score > BestScore) {
      BestScore = Score;
      Best = I + 1;
    }
  }
  return Best;
}

} // namespace transver
