//===- GCCCompat.cpp - Accepting files preprocessed by GCC ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "output/GCCCompat.h"
#include "shared/code/Code.h"
#include "support/Compat.h"
#include "clang/Basic/TargetInfo.h"
#include "clang/Lex/Preprocessor.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Regex.h"

using namespace clang;

namespace transver {

/// Returns true if Text uses Keyword without declaring it as a typedef.
static bool isKeywordIn(StringRef Text, StringRef Keyword) {
  const bool IsThere = Text.contains(Keyword);
  for (size_t At; (At = Text.find(Keyword)) != StringRef::npos;) {
    Text = Text.drop_front(At + Keyword.size()).ltrim();
    if (Text.consume_front(";") || Text.consume_front("__attribute__"))
      return false;
  }
  return IsThere;
}

/// Replaces the main file's prototypes of `__builtin_va_*` by spaces.
static void blankBuiltinPrototypes(SourceManager &SM) {
  const StringRef Text = SM.getBufferData(SM.getMainFileID());
  const auto File = SM.getFileEntryRefForID(SM.getMainFileID());
  if (!File || !Text.contains("void __builtin_va_"))
    return;
  const llvm::Regex Prototype(
      "^(extern )?void __builtin_va_(start|copy|end) ?\\([^()]*\\) ?;");
  std::string Edited = Text.str();
  for (StringRef Line : llvm::split(Text, '\n'))
    if (SmallVector<StringRef, 3> Match; Prototype.match(Line, &Match))
      std::fill_n(&Edited[Line.data() - Text.data()], Match[0].size(), ' ');
  SM.overrideFileContents(
      *File, llvm::MemoryBuffer::getMemBufferCopy(Edited, File->getName()));
}

void acceptGCCDialect(CompilerInstance &CI) {
  if (llvm::none_of(CI.getFrontendOpts().Inputs,
                    [](const FrontendInputFile &Input) {
                      return Input.isPreprocessed();
                    }))
    return;
  SourceManager &SM = CI.getSourceManager();
  blankBuiltinPrototypes(SM);
  const StringRef Text = SM.getBufferData(SM.getMainFileID());
  const std::pair<StringRef, StringRef> Types[] = {
      {"_Float32", "float"},
      {"_Float64", "double"},
      {"_Float32x", "double"},
      {"_Float64x", "long double"},
      {"_Float128",
       CI.getTarget().hasFloat128Type() ? "__float128" : "long double"}};
  Preprocessor &PP = CI.getPreprocessor();
  Codes Lines = {PP.getPredefines()};
  for (const auto &[Keyword, Type] : Types)
    if (isKeywordIn(Text, Keyword))
      Lines.push_back(c::quote("#define $0 $1\n", Keyword, Type));
  if (Text.contains("__malloc__ (") || Text.contains("__malloc__("))
    Lines.push_back("#define __malloc__(...)\n");
  if (Lines.size() == 1)
    return;
  compat::expandMacros(PP);
  PP.setPredefines(c::paste(Lines).str());
}

} // namespace transver
