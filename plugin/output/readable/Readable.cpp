//===- Readable.cpp - The output as the user's own file -------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "output/readable/Readable.h"
#include "output/Object.h"
#include "output/readable/Changes.h"
#include "support/Compat.h"
#include "support/LargePages.h"
#include "llvm/Support/Path.h"

using namespace clang;

namespace transver {

/// Returns true if \p Tok is the value of `__FILE__` in a header, which depends
/// on the path by which the header is included.
static bool isHeaderName(const Token &Tok, const Preprocessor &PP) {
  const SourceManager &SM = PP.getSourceManager();
  const SourceLocation Use = SM.getExpansionLoc(Tok.getLocation());
  return Tok.getLocation().isMacroID() && !SM.isWrittenInMainFile(Use) &&
         PP.getSpelling(Tok) == '"' + SM.getFilename(Use).str() + '"';
}

/// Runs \p PP and describes the first token of \p Expected that it does not
/// yield. Returns an empty string if there is none.
static std::string firstDifference(Preprocessor &PP,
                                   const PrintedUnit &Expected) {
  // Record only the pragmas; the tokens are compared as they come.
  const std::unique_ptr<TokenBuffer> Layout = TokenBuffer::attach(PP);
  PP.setTokenWatcher(nullptr);
  PP.EnterMainSourceFile();
  unsigned At = 0;
  StringRef Rest = Expected.spelling(At);
  const auto Consume = [&](StringRef Spelling) {
    // Avoid calling memcmp for the many tokens of one character.
    if (Rest.empty() ||
        !(Spelling.size() == 1 ? Rest[0] == Spelling[0]
                               : compat::startsWith(Rest, Spelling)) ||
        !Expected.endsToken(Rest.begin() + Spelling.size()))
      return false;
    Rest = Rest.drop_front(Spelling.size());
    Rest = Rest.empty() ? Expected.spelling(++At)
                        : Rest.drop_front(Rest[0] == ' ');
    return true;
  };
  const auto Describe = [&] {
    return ("'" + Expected.firstToken(Rest) + "' in line " +
            Twine(Expected.Tokens[At].Line))
        .str();
  };
  SmallString<64> Storage;
  Token Tok;
  for (size_t Event = 0;;) {
    PP.Lex(Tok);
    while (Event < Layout->events().size()) {
      const LayoutEvent &E = Layout->events()[Event++];
      if (E.K == LayoutEvent::Kind::Pragma && !Consume("#pragma " + E.Text) &&
          !compat::startsWith(E.Text, "GCC diagnostic "))
        return Describe();
    }
    if (Tok.is(tok::eof))
      return Rest.empty() ? "" : Describe();
    // Punctuators are most tokens, and their source text is slow to find.
    if (const char *Punctuator = tok::getPunctuatorSpelling(Tok.getKind());
        Punctuator && Consume(Punctuator[1] ? StringRef(Punctuator)
                                            : StringRef(Punctuator, 1)))
      continue;
    if (Tok.isAnnotation() || Tok.is(tok::eod) ||
        (nameOf(Tok) && Consume(nameOf(Tok)->getName())))
      continue;
    if (!Consume(PP.getSpelling(Tok, Storage)) &&
        !(compat::startsWith(Rest, "\"") && isHeaderName(Tok, PP) &&
          Consume(Expected.firstToken(Rest))))
      return Describe();
  }
}

llvm::Expected<std::string>
makeReadable(CompilerInstance &CI, std::unique_ptr<TokenBuffer> Input,
             const SourceRecord &Record, const std::string &Preprocessed,
             std::vector<size_t> Offsets, const ReadableOptions &Options) {
  releaseFreePages();
  PrintedUnit Output(Preprocessed, *Input, Offsets,
                     /*JoinsRuns=*/!Options.IsResidual);
  SourceChanges Changes = findChanges(*Input, Record, std::move(Offsets),
                                      Output, Options.IsResidual);
  const StringRef Directory = llvm::sys::path::parent_path(Options.Path);
  changeDirectives(CI, Record, Directory.empty() ? "." : Directory, Changes);
  Input.reset();
  releaseFreePages();
  std::string Text = applyChanges(
      CI.getPreprocessor(), std::exchange(Changes, SourceChanges()), Output,
      Options.Properties.empty() ? "" : "/* " + Options.Properties + " */");

  std::string Difference;
  if (preprocessText(CI, Text, Options.Path,
                     [&](Preprocessor &PP) {
                       Difference = firstDifference(PP, Output);
                     }) &&
      Difference.empty())
    return Text;
  return llvm::createStringError(
      llvm::inconvertibleErrorCode(),
      Difference.empty()
          ? Twine("its directives would not work in the output")
          : "it would change the meaning of " + Twine(Difference));
}

} // namespace transver
