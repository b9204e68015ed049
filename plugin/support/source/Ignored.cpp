//===- Ignored.cpp - Suppressions -----------------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/source/Ignored.h"
#include "support/Compat.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/GlobPattern.h"

using namespace clang;

namespace transver {

/// Returns true if the glob Pattern matches the path Name or a suffix of it
/// that starts after a slash.
static bool matchesPath(StringRef Name, StringRef Pattern) {
  llvm::Expected<llvm::GlobPattern> Glob = llvm::GlobPattern::create(Pattern);
  if (!Glob) {
    consumeError(Glob.takeError());
    return Name == Pattern;
  }
  for (;;) {
    // A directory matches all files below it.
    if (Glob->match(Name) ||
        (compat::endsWith(Pattern, "/") && compat::startsWith(Name, Pattern)))
      return true;
    const size_t Slash = Name.find('/');
    if (Slash == StringRef::npos)
      return false;
    Name = Name.drop_front(Slash + 1);
  }
}

bool Ignored::covers(StringRef Property, const PresumedLoc &Place, StringRef In,
                     unsigned Begin, unsigned Body) const {
  if (!Properties.empty() && !llvm::is_contained(Properties, Property))
    return false;
  if (!Function.empty())
    return Function == In;
  if (Place.isInvalid())
    return false;
  if (Line == 0)
    return matchesPath(Place.getFilename(), File);
  return File == Place.getFilename() &&
         (Line == Place.getLine() || (Begin <= Line && Line <= Body));
}

bool readIgnored(StringRef Text, Ignored &Into) {
  Text = Text.trim();
  if (!Text.consume_front("ignore") ||
      !(Text.empty() || isspace(static_cast<unsigned char>(Text[0])) ||
        Text[0] == ','))
    return false;
  llvm::SmallVector<StringRef, 8> Tokens;
  Text.split(',').first.split(Tokens, ' ', -1, false);
  for (size_t I = 0; I < Tokens.size(); ++I) {
    if (Tokens[I] != "in") {
      Into.Properties.push_back(Tokens[I].str());
      continue;
    }
    const bool IsFunction =
        I + 2 < Tokens.size() && Tokens[I + 1] == "function";
    if (I + (IsFunction ? 3 : 2) != Tokens.size())
      return false;
    (IsFunction ? Into.Function : Into.File) = Tokens.back().str();
    break;
  }
  return true;
}

bool AnnotationCommentHandler::HandleComment(Preprocessor &PP, SourceRange At) {
  const SourceManager &SM = PP.getSourceManager();
  StringRef Text(SM.getCharacterData(At.getBegin()),
                 At.getEnd().getRawEncoding() - At.getBegin().getRawEncoding());
  // Fast path: almost no comment starts with `t`.
  if (const size_t First = Text.drop_front(2).find_if_not(llvm::isSpace);
      First == StringRef::npos || Text[First + 2] != 't')
    return false;
  const bool IsBlock = Text.consume_front("/*");
  if (IsBlock)
    Text.consume_back("*/");
  else
    Text.consume_front("//");
  Text = Text.trim();
  if (!Text.consume_front("transver:"))
    return false;
  if (StringRef Requirement = Text.ltrim();
      Requirement.consume_front("requires "))
    for (StringRef Each : llvm::split(Requirement, ';'))
      Preconditions.push_back({Each.trim().str(), "", At.getBegin()});
  Ignored New;
  if (!readIgnored(Text, New) || !New.File.empty() || !New.Function.empty())
    return false;
  // A comment on a line of its own applies to the next line.
  const auto [File, Offset] = SM.getDecomposedLoc(At.getBegin());
  const StringRef Before = SM.getBufferData(File).take_front(Offset);
  const PresumedLoc Place = SM.getPresumedLoc(At.getBegin()),
                    End = SM.getPresumedLoc(At.getEnd());
  if (Place.isInvalid() || End.isInvalid())
    return false;
  New.File = Place.getFilename();
  New.Line = Before.substr(Before.rfind('\n') + 1).trim().empty()
                 ? End.getLine() + 1
                 : Place.getLine();
  Into.push_back(std::move(New));
  return false;
}

} // namespace transver
