//===- Literals.h - Skipping the literals in printed C ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_SHARED_CODE_LITERALS_H
#define TRANSVER_SHARED_CODE_LITERALS_H

#include "llvm/ADT/StringExtras.h"

namespace transver {

/// Returns the offset after the string or character literal that starts at \p At, or `At + 1` if none does.
inline size_t skipCharacterOrLiteral(llvm::StringRef Text, size_t At) {
  const char Quote = Text[At];
  if (Quote != '"' && Quote != '\'')
    return At + 1;
  size_t Word = At;
  while (Word && (llvm::isAlnum(Text[Word - 1]) || Text[Word - 1] == '\''))
    --Word;
  if (Quote == '\'' && llvm::isDigit(Text[Word])) // A digit separator.
    return At + 1;
  for (++At; At < Text.size() && Text[At] != Quote; ++At)
    At += Text[At] == '\\';
  return std::min(At + 1, Text.size());
}

} // namespace transver

#endif
