//===- Tokens.h - Places in a unit, and where a token ends ------*- C++ -*-===//

#ifndef TRANSVER_CODE_TOKENS_H
#define TRANSVER_CODE_TOKENS_H

#include "llvm/ADT/StringExtras.h"

namespace transver {

/// The number of a token in its unit (source/TokenBuffer.h).
using TokenIndex = unsigned;

/// The tokens Begin, …, End - 1. Empty if both are equal.
struct TokenRange {
  TokenIndex Begin = 0, End = 0;
  bool empty() const { return Begin >= End; }
  unsigned size() const { return End - Begin; }
};

/// True if C may stand in an identifier or a number.
inline bool isWordCharacter(char C) {
  return llvm::isAlnum(C) || C == '_' || C == '$' || (C & 0x80);
}

/// True if Text needs a blank between Left and Right, the last character
/// written and the first to come, in order to stay two tokens.
inline bool wouldJoin(char Left, char Right) {
  // Asked for each token.
  auto IsOperator = [](char C) {
    switch (C) {
    case '+':
    case '-':
    case '<':
    case '>':
    case '=':
    case '&':
    case '|':
    case '*':
    case '/':
    case '%':
    case '!':
    case '^':
    case ':':
    case '.':
    case '#':
      return true;
    default:
      return false;
    }
  };
  if (isWordCharacter(Left))
    return isWordCharacter(Right) || Right == '"' || Right == '\'' ||
           Right == '.';
  if (isWordCharacter(Right))
    return Left == '.' || Left == '\\';
  return IsOperator(Left) && IsOperator(Right);
}

} // namespace transver

#endif
