//===- Tokens.h - Token indices and token boundaries ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_SHARED_CODE_TOKENS_H
#define TRANSVER_SHARED_CODE_TOKENS_H

#include "llvm/ADT/StringExtras.h"

namespace transver {

/// The index of a token in its translation unit (support/source/TokenBuffer.h).
using TokenIndex = unsigned;

/// The tokens Begin, …, End - 1. Empty if both are equal.
struct TokenRange {
  TokenIndex Begin = 0, End = 0;
  bool empty() const { return Begin >= End; }
  unsigned size() const { return End - Begin; }
};

/// Returns true if C can be part of an identifier or a number.
inline bool isWordCharacter(char C) {
  return llvm::isAlnum(C) || C == '_' || C == '$' || (C & 0x80);
}

/// Returns true if a token ending in Left and one starting with Right might
/// merge unless a space separates them.
inline bool wouldJoin(char Left, char Right) {
  // A switch for speed: this runs for every token.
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
