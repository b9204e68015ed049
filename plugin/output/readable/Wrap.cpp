//===- Wrap.cpp - Breaking long lines -------------------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// A greedy algorithm: each line ends at the cheapest space in its second half.
// Only spaces are replaced, so the operands of `#` keep their spelling.
//
//===----------------------------------------------------------------------===//

#include "output/readable/Wrap.h"
#include "shared/code/Literals.h"
#include "llvm/ADT/ArrayRef.h"

using namespace llvm;

namespace transver {
namespace {

struct Break {
  size_t Offset;
  int Penalty;
};

/// Prefers the ends of operands and arguments, and among them the least nested.
SmallVector<Break, 64> findBreaks(StringRef Line, size_t From) {
  constexpr int WithinOperand = 4, AtComment = 1000;
  SmallVector<Break, 64> Breaks;
  int Depth = 0;
  size_t CommentEnd = 0;
  for (size_t At = From; At + 1 < Line.size();
       At = At < CommentEnd ? At + 1 : skipCharacterOrLiteral(Line, At)) {
    const char C = Line[At], Next = Line[At + 1];
    if (C == '/' && Next == '/' && At >= CommentEnd)
      break;
    if (C == '/' && Next == '*' && At >= CommentEnd)
      CommentEnd = std::min(Line.find("*/", At + 2), Line.size()) + 2;
    Depth += (C == '(' || C == '[') - (C == ')' || C == ']');
    if (C != ' ' || Line[At - 1] == ' ' || Line[At - 1] == '\\')
      continue;
    const char Last = Line[At - 1];
    const bool EndsOperand = Last == ',' || Last == ';' || Last == '&' ||
                             Last == '|' || Next == '?' || Next == ':';
    Breaks.push_back(
        {At, At < CommentEnd || Next == '/' || Next == ' ' || Next == '{'
                 ? AtComment
                 : Depth + (EndsOperand ? 0 : WithinOperand)});
  }
  return Breaks;
}

} // namespace

std::string wrapLine(StringRef Line, size_t From, StringRef Newline) {
  if (Line.contains('\n'))
    return Line.str();
  const StringRef Indent = Line.take_front(Line.find_first_not_of(" \t"));
  const std::string Continuation =
      Indent.take_front(MaxLineLength / 4).str() + "    ";
  const auto Breaks = findBreaks(Line, std::max(From, Indent.size()));
  std::string Out;
  size_t Begin = 0, Width = MaxLineLength;
  for (const Break *Best = Breaks.begin();
       Best != Breaks.end() && Line.size() - Begin > Width; ++Best) {
    for (const Break *B = Best; B != Breaks.end() && B->Offset - Begin <= Width;
         ++B)
      if (B->Penalty <= Best->Penalty || Best->Offset - Begin < Width / 2)
        Best = B;
    Out += Line.slice(Begin, Best->Offset);
    Out += Newline;
    Out += Continuation;
    Begin = std::min(Line.find_first_not_of(' ', Best->Offset), Line.size());
    Width = MaxLineLength - Continuation.size();
  }
  return Out += Line.substr(Begin);
}

} // namespace transver
