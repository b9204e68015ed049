//===- Ignored.cpp - Suppressions -----------------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/source/Ignored.h"
#include "shared/Patterns.h"
#include "support/Compat.h"
#include "support/ModelCode.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Regex.h"

using namespace clang;

namespace transver {

bool Ignored::covers(StringRef Property, const PresumedLoc &Place, StringRef In,
                     unsigned Begin, unsigned Body) const {
  if (IsMalformed ||
      (!Properties.empty() && !llvm::is_contained(Properties, Property)))
    return false;
  if (!Function.empty())
    return Function == In || (Function == "main" && In == RenamedMain) ||
           // Linking numbers the static functions of the same name.
           (In.consume_front(Function + "__") && !In.empty() &&
            llvm::all_of(In, llvm::isDigit));
  if (Place.isInvalid())
    return false;
  if (Line == 0) {
    SmallString<128> Real;
    if (Root.empty() || File[0] == '/' ||
        llvm::sys::fs::real_path(Place.getFilename(), Real))
      return matchesPath(Place.getFilename(), File);
    StringRef Path = Real;
    return matchesPath(
        Path.consume_front(Root + "/") ? Path : Place.getFilename(), File);
  }
  return File == Place.getFilename() &&
         (Line == Place.getLine() || (Begin <= Line && Line <= Body));
}

bool readIgnored(StringRef Text, Ignored &Into) {
  Text = Text.trim();
  if (!Text.consume_front("ignore") ||
      !(Text.empty() || isspace(static_cast<unsigned char>(Text[0])) ||
        Text[0] == ',' || Text[0] == '.'))
    return false;
  llvm::SmallVector<StringRef, 8> Tokens;
  static const llvm::Regex Reason(
      "[,\n\r]|[.:;]([ \t]|$)|[ \t]-+[ \t]|[ \t][(#]");
  if (SmallVector<StringRef, 2> Found; Reason.match(Text, &Found))
    Text = Text.take_front(Found[0].data() - Text.data());
  llvm::SplitString(Text, Tokens);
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

std::vector<std::pair<std::string, std::string>>
mistakesIn(ArrayRef<Ignored> Rules, ArrayRef<std::string> Known) {
  std::vector<std::pair<std::string, std::string>> Mistakes;
  for (const Ignored &Rule : Rules) {
    // The comment may be from an earlier parse, and so has no SourceLocation.
    const auto Warn = [&](const Twine &Text) {
      Mistakes.emplace_back(Rule.File + ":" + std::to_string(Rule.CommentLine),
                            Text.str());
    };
    if (Rule.IsMalformed)
      Warn("expected 'transver: ignore PROPERTY..., REASON'");
    else if (Rule.CommentLine)
      for (const std::string &Name : Rule.Properties)
        if (!llvm::is_contained(Known, Name))
          Warn("this suppression names '" + Name +
               "', which is neither a built-in property nor an automaton of "
               "this run");
  }
  return Mistakes;
}

bool AnnotationCommentHandler::HandleComment(Preprocessor &PP, SourceRange At) {
  const SourceManager &SM = PP.getSourceManager();
  StringRef Text(SM.getCharacterData(At.getBegin()),
                 At.getEnd().getRawEncoding() - At.getBegin().getRawEncoding());
  Text.consume_back("*/");
  Text = Text.ltrim("/*!< \t\r\n").rtrim();
  if (!Text.take_front(8).equals_insensitive("transver"))
    return false;
  Text = Text.drop_front(8).ltrim();
  const bool HasColon = Text.consume_front(":");
  if (StringRef Requirement = Text.ltrim();
      HasColon && Requirement.consume_front("requires "))
    for (StringRef Each : llvm::split(Requirement, ';'))
      Preconditions.push_back({Each.trim().str(), "", At.getBegin()});
  Ignored New;
  if (Text.ltrim().take_while(llvm::isAlpha).lower() != "ignore" &&
      (!HasColon || StringRef(Text.ltrim().take_while(llvm::isAlpha).lower())
                            .edit_distance("ignore") > 2))
    return false;
  New.IsMalformed = !HasColon || !readIgnored(Text, New) || !New.File.empty() ||
                    !New.Function.empty();
  New.Function.clear();
  // A comment on a line of its own applies to the next line.
  const auto [File, Offset] = SM.getDecomposedLoc(At.getBegin());
  const StringRef Before = SM.getBufferData(File).take_front(Offset);
  const PresumedLoc Place = SM.getPresumedLoc(At.getBegin()),
                    End = SM.getPresumedLoc(At.getEnd());
  if (Place.isInvalid() || End.isInvalid())
    return false;
  New.CommentLine = Place.getLine();
  New.File = Place.getFilename();
  New.Line = Before.substr(Before.find_last_of("\r\n") + 1).trim().empty()
                 ? End.getLine() + 1
                 : Place.getLine();
  Into.push_back(std::move(New));
  return false;
}

} // namespace transver
