//===- Wildcards.cpp - Matching names against patterns --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "shared/Wildcards.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver {

bool matchesPattern(StringRef Text, StringRef Pattern) {
  if (!Pattern.contains('*'))
    return Text == Pattern;
  const size_t First = Pattern.find('*'), Last = Pattern.rfind('*');
  if (!Text.consume_front(Pattern.take_front(First)) ||
      !Text.consume_back(Pattern.drop_front(Last + 1)))
    return false;
  // The first occurrence of a part leaves the most room for the others.
  for (const StringRef Part : split(Pattern.slice(First, Last), "*")) {
    const size_t At = Text.find(Part);
    if (At == StringRef::npos)
      return false;
    Text = Text.drop_front(At + Part.size());
  }
  return true;
}

bool matchesAny(StringRef Text, StringRef Patterns) {
  return any_of(split(Patterns, " "), [&](StringRef Pattern) {
    return matchesPattern(Text, Pattern);
  });
}

} // namespace transver
