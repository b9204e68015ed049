//===- Names.cpp - Reading identifiers ------------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "harness/api/Names.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver::api {

std::vector<std::string> wordsOf(StringRef Name) {
  const auto IsUpper = [&](size_t I) {
    return 'A' <= Name[I] && Name[I] <= 'Z';
  };
  const auto IsLower = [&](size_t I) {
    return I < Name.size() && isAlpha(Name[I]) && !IsUpper(I);
  };
  std::vector<std::string> Words;
  for (size_t I = 0; I < Name.size(); ++I) {
    if (!isAlpha(Name[I]))
      continue;
    if (!I || !isAlpha(Name[I - 1]) ||
        (IsUpper(I) && (IsLower(I - 1) || IsLower(I + 1))))
      Words.emplace_back();
    Words.back() += toLower(Name[I]);
  }
  return Words;
}

bool mentions(StringRef Name, StringRef Patterns) {
  return any_of(wordsOf(Name),
                [&](StringRef Word) { return matchesAny(Word, Patterns); });
}

std::string replaceIdentifiers(StringRef Text,
                               function_ref<std::string(StringRef)> Replace) {
  const auto IsLetter = [](char C) {
    return isAlnum(C) || C == '_' || C == '$';
  };
  std::string Result;
  while (!Text.empty()) {
    const StringRef Gap = Text.take_until(IsLetter);
    const StringRef Word = Text.drop_front(Gap.size()).take_while(IsLetter);
    Result += Gap;
    Result +=
        Word.empty() || matchesAny(Gap, "*. *->") ? Word.str() : Replace(Word);
    Text = Text.drop_front(Gap.size() + Word.size());
  }
  return Result;
}

} // namespace transver::api
