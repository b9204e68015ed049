//===- Fixed.cpp - Embedded fragments of C --------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "shared/code/Fixed.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/ErrorHandling.h"

using llvm::ArrayRef;
using llvm::StringRef;

namespace transver::c {
namespace {

constexpr StringRef PartMark = "\n/*- ";

/// Returns the rest of File from the comment that names Part, or an empty
/// string.
StringRef from(StringRef File, StringRef Part) {
  for (size_t At; (At = File.find(PartMark)) != StringRef::npos;) {
    const StringRef Begin = File.drop_front(At + 1);
    File = File.drop_front(At + PartMark.size());
    if (File.take_until([](char C) { return C == ':' || C == ' '; }) == Part)
      return Begin;
  }
  return {};
}

/// Returns the lines of Part, without comments and empty lines.
llvm::SmallVector<StringRef, 16> linesOfPart(StringRef File, StringRef Part) {
  StringRef Rest = from(File, Part);
  if (Rest.empty())
    llvm::report_fatal_error("transver: missing built-in C snippet: " + Part);
  llvm::SmallVector<StringRef, 16> Lines;
  for (Rest = Rest.take_front(Rest.find(PartMark)); !Rest.empty();) {
    if (Rest.ltrim(' ').take_front(2) == "/*")
      Rest = Rest.split("*/").second;
    const auto [Line, After] = Rest.split('\n');
    if (!Line.empty())
      Lines.push_back(Line);
    Rest = After;
  }
  return Lines;
}

Code filled(StringRef Text, ArrayRef<Substitution> Substitutions) {
  const auto IsOfName = [](char C) { return llvm::isAlnum(C) || C == '_'; };
  Codes Parts;
  size_t Done = 0;
  for (size_t At = 0; At < Text.size();) {
    const StringRef Name = Text.drop_front(At).take_while(IsOfName);
    const auto *Found =
        llvm::find_if(Substitutions, [&](const Substitution &W) {
          return W.first == Name.split('_').first;
        });
    if (Found == Substitutions.end()) {
      At += std::max<size_t>(1, Name.size());
      continue;
    }
    Parts.append({Text.slice(Done, At), Found->second});
    Done = At + Found->first.size();
    Done += Found->second.empty() && Text.substr(Done, 1) == " ";
    At = std::max(Done, At + Name.size());
  }
  Parts.push_back(Text.drop_front(Done));
  return paste(Parts);
}

} // namespace

bool Fixed::has(StringRef Part) const { return !from(Text, Part).empty(); }

Code Fixed::part(StringRef Part, ArrayRef<Substitution> Substitutions) const {
  Codes Lines;
  for (const StringRef Line : linesOfPart(Text, Part))
    Lines.push_back(filled(Line, Substitutions));
  return statements("$0", list(Lines, "\n"));
}

Codes Fixed::lines(StringRef Part, ArrayRef<Substitution> Substitutions) const {
  Codes Definitions;
  for (const StringRef Line : linesOfPart(Text, Part)) {
    const Code Own = filled(Line.ltrim(' '), Substitutions);
    if (Line.front() == ' ' || Line.front() == '}')
      Definitions.back() = list({Definitions.back(), Own}, " ");
    else
      Definitions.push_back(Own);
  }
  for (Code &Each : Definitions)
    Each = statements("$0", Each);
  return Definitions;
}

Code Fixed::body(StringRef Part, ArrayRef<Substitution> Substitutions) const {
  const auto All = linesOfPart(Text, Part);
  Codes Lines;
  for (const StringRef Line : llvm::drop_begin(All))
    Lines.push_back(filled(Line.ltrim(' '), Substitutions));
  return statements("{ $0", list(Lines, " "));
}

} // namespace transver::c
