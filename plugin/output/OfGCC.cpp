//===- OfGCC.cpp - What gcc has preprocessed ------------------------------===//

#include "output/OfGCC.h"
#include "code/Code.h"
#include "clang/Basic/TargetInfo.h"
#include "clang/Lex/Preprocessor.h"

using namespace clang;

namespace transver {

void acceptWordsOfGCC(CompilerInstance &CI) {
  if (llvm::none_of(CI.getFrontendOpts().Inputs,
                    [](const FrontendInputFile &Input) {
                      return Input.isPreprocessed();
                    }))
    return;
  const SourceManager &SM = CI.getSourceManager();
  const StringRef Text =
      SM.getBufferDataOrNone(SM.getMainFileID()).value_or("");
  const std::pair<StringRef, StringRef> Types[] = {
      {"_Float32", "float"},
      {"_Float64", "double"},
      {"_Float32x", "double"},
      {"_Float64x", "long double"},
      {"_Float128",
       CI.getTarget().hasFloat128Type() ? "__float128" : "long double"}};
  Preprocessor &PP = CI.getPreprocessor();
  Codes Lines = {PP.getPredefines()};
  for (const auto &[Word, Type] : Types)
    // Unless it was preprocessed for a compiler that has them as typedefs.
    if (Text.contains(Word) && !Text.contains(c::quote(" $0;", Word).str()))
      Lines.push_back(c::quote("#define $0 $1\n", Word, Type));
  if (Text.contains("__malloc__ (") || Text.contains("__malloc__("))
    Lines.push_back("#define __malloc__(...)\n");
  PP.setPredefines(c::paste(Lines).str());
}

} // namespace transver
