//===- Shell.cpp - Quoting for a POSIX shell ------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "shared/Shell.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Format.h"
#include "llvm/Support/raw_ostream.h"

using namespace llvm;

namespace transver {

std::string printfFormat(StringRef Text) {
  std::string Format = "'";
  raw_string_ostream OS(Format);
  for (size_t I = 0; I < Text.size(); ++I) {
    auto C = static_cast<unsigned char>(Text[I]);
    if (C == '\n')
      OS << "\\n";
    else if (C == '%' || C == '\\')
      OS << C << C;
    else if (!isPrint(C) || C == '\'' || (C == '-' && I == 0))
      OS << format("\\%03o", C);
    else
      OS << C;
  }
  OS << "'";
  return Format;
}

std::string shellWord(StringRef Text, StringRef Newline) {
  if (!Text.empty() && all_of(Text, [](char C) {
        return isAlnum(C) || StringRef("-_./=:,+@%").contains(C);
      }))
    return Text.str();
  if (!all_of(Text, isPrint)) {
    StringRef Trimmed = Text.rtrim('\n');
    std::string Word = "\"$(printf " + printfFormat(Trimmed) + ")";
    for (size_t I = Trimmed.size(); I < Text.size(); ++I)
      Word += Newline;
    return Word + "\"";
  }
  std::string Word = "'";
  for (char C : Text)
    Word += C == '\'' ? "'\\''" : std::string(1, C);
  return Word + "'";
}

std::string asLineComment(StringRef Text) {
  std::string Comment;
  while (!Text.empty()) {
    const StringRef Line = Text.take_front(Text.find_first_of("\r\n"));
    Text = Text.substr(Line.size() + 1);
    // A final backslash would make the next line a part of the comment.
    Comment += ((Line.empty() ? "//" : "// ") + Line +
                (Line.rtrim().take_back() == "\\" ? "''\n" : "\n"))
                   .str();
  }
  return Comment;
}

} // namespace transver
