//===- OptionInfo.cpp - A row of Options.def, and its help ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "shared/OptionInfo.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/Twine.h"
#include "llvm/Support/Regex.h"
#include "llvm/Support/raw_ostream.h"

using namespace llvm;

namespace transver {

std::string OptionInfo::help() const {
  std::string Text = Help;
  const size_t At = Text.find("{}");
  return At == Text.npos ? Text : Text.replace(At, 2, Default);
}

void printWrapped(StringRef Head, StringRef Text, unsigned Indent) {
  constexpr size_t Width = 80;
  std::string Line = Head.str();
  SmallVector<StringRef, 32> Words;
  SplitString(Text, Words);
  bool IsFirst = true;
  for (const StringRef Word : Words) {
    if (IsFirst ? Line.size() > Indent
                : Line.size() + 1 + Word.size() > Width) {
      outs() << StringRef(Line).rtrim() << '\n';
      Line.clear();
    }
    Line.resize(Line.size() > Indent ? Line.size() + 1 : Indent, ' ');
    Line += Word;
    IsFirst = false;
  }
  outs() << Line << '\n';
}

void printHelpRow(StringRef Term, StringRef Description) {
  printWrapped(("  " + Term + "  ").str(), Description, /*Indent=*/24);
}

bool parseBytes(StringRef Text, uint64_t &Bytes) {
  Text.consume_back("B");
  unsigned Shift = Text.consume_back("G")   ? 30
                   : Text.consume_back("M") ? 20
                   : Text.consume_back("K") ? 10
                                            : 0;
  if (Text.getAsInteger(10, Bytes) || Bytes == 0 || Bytes > (1ull << 32))
    return Shift == 0 && Bytes != 0 && !Text.getAsInteger(10, Bytes);
  Bytes <<= Shift;
  return true;
}

std::string spellCandidate(StringRef Verb, StringRef Text) {
  SmallVector<StringRef, 4> Parts;
  Regex("^(([^:?]*:)?[0-9]+:)? *").match(Text, &Parts);
  return (Parts[0] + Verb + " " + Text.drop_front(Parts[0].size())).str();
}

} // namespace transver
