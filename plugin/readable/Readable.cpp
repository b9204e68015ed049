//===- Readable.cpp - The output as the user's own file -------------------===//

#include "readable/Readable.h"
#include "Compat.h"
#include "output/Object.h"
#include "readable/ApplyChanges.h"
#include "readable/Includes.h"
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

/// Runs \p PP and returns the index of the first token of \p Expected that it
/// does not yield, if any.
static std::optional<unsigned> firstDifference(Preprocessor &PP,
                                               const PrintedUnit &Expected) {
  const std::unique_ptr<TokenBuffer> Actual = TokenBuffer::attach(PP);
  PP.EnterMainSourceFile();
  Token Tok;
  do
    PP.Lex(Tok);
  while (Tok.isNot(tok::eof));
  Actual->finish();
  ArrayRef<LayoutEvent> Events = Actual->events();
  SmallString<64> Storage;
  for (unsigned I = 0, At = 0;; ++I, ++At) {
    for (; !Events.empty() && Events[0].At <= I; Events = Events.drop_front()) {
      if (Events[0].K != LayoutEvent::Kind::Pragma)
        continue;
      if (Expected.spelling(At) == "#pragma " + Events[0].Text)
        ++At;
      else if (!compat::startsWith(Events[0].Text, "clang diagnostic "))
        return At;
    }
    if (I == Actual->size() && At == Expected.size())
      return std::nullopt;
    if (I == Actual->size() ||
        (Actual->spelling(I, Storage) != Expected.spelling(At) &&
         !(Expected.Tokens[At].Kind == tok::string_literal &&
           isHeaderName((*Actual)[I], PP))))
      return At;
  }
}

llvm::Expected<std::string>
makeReadable(CompilerInstance &CI, const TokenBuffer &Input,
             const SourceRecord &Record, const std::string &Preprocessed,
             ArrayRef<size_t> Offsets, const ReadableOptions &Options) {
  PrintedUnit Output(Preprocessed, CI.getLangOpts());
  SourceChanges Changes =
      findChanges(Input, Record, Offsets, Output, Options.IsResidual);
  const StringRef Directory = llvm::sys::path::parent_path(Options.Path);
  changeDirectives(CI, Record, Directory.empty() ? "." : Directory, Changes);
  std::string Text =
      applyChanges(CI.getPreprocessor(), Changes, Output, Options.Comment);

  std::optional<unsigned> Difference;
  if (preprocessText(CI, Text, Options.Path,
                     [&](Preprocessor &PP) {
                       Difference = firstDifference(PP, Output);
                     }) &&
      !Difference)
    return Text;
  return llvm::createStringError(
      llvm::inconvertibleErrorCode(),
      Difference
          ? "it would change the meaning of '" + Output.spelling(*Difference) +
                "' in line " + Twine(Output.Tokens[*Difference].Line)
          : Twine("its directives would not work in the output"));
}

} // namespace transver
