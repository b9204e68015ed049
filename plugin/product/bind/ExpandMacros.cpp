//===- ExpandMacros.cpp - Preprocessing fragments of C --------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Each fragment becomes the argument of a pragma, so that the parser never sees
// it and an unbalanced macro call cannot extend into the next fragment.
//
//===----------------------------------------------------------------------===//

#include "product/bind/ExpandMacros.h"
#include "output/Object.h"
#include "clang/Lex/Pragma.h"

using namespace clang;

namespace transver {
namespace {

/// Collects the expansions, and attributes errors to the latest one.
struct ExpansionLog : DiagnosticConsumer {
  void HandleDiagnostic(DiagnosticsEngine::Level Level,
                        const Diagnostic &Info) override {
    SmallString<128> Message;
    Info.FormatDiagnostic(Message);
    if (Level >= DiagnosticsEngine::Error)
      fail(Message);
  }
  void fail(StringRef Message) {
    if (IsInFragment && Results.back().Error.empty())
      Results.back().Error = Message.str();
  }
  std::vector<MacroExpansion> Results;
  bool IsInFragment = false;
};

struct FragmentReader : PragmaHandler {
  explicit FragmentReader(ExpansionLog &Log)
      : PragmaHandler("transver_expand"), Log(Log) {}
  void HandlePragma(Preprocessor &PP, PragmaIntroducer,
                    clang::Token &Tok) override {
    Log.Results.emplace_back();
    Log.IsInFragment = true;
    for (PP.Lex(Tok); !Tok.isOneOf(tok::eod, tok::eof); PP.Lex(Tok))
      Log.Results.back().Tokens.push_back(PP.getSpelling(Tok));
    Log.IsInFragment = false;
  }
  ExpansionLog &Log;
};

struct AmbiguityDetector : PPCallbacks {
  AmbiguityDetector(const ProgramNames &Names, ExpansionLog &Log)
      : Names(Names), Log(Log) {}
  void MacroExpands(const clang::Token &Tok, const MacroDefinition &,
                    SourceRange, const MacroArgs *) override {
    const StringRef Name = Tok.getIdentifierInfo()->getName();
    if (Names.Macros.lookup(Name).IsAmbiguous)
      Log.fail(describeAmbiguity(Name));
  }
  const ProgramNames &Names;
  ExpansionLog &Log;
};

} // namespace

std::string describeAmbiguity(StringRef Name) {
  return "the program has different definitions of '" + Name.str() + "'";
}

std::vector<MacroExpansion> expandMacros(CompilerInstance &CI,
                                         const ProgramNames &Names,
                                         ArrayRef<std::string> Fragments,
                                         StringRef Wildcard) {
  std::string Text;
  llvm::raw_string_ostream OS(Text);
  for (const auto &Macro : Names.Macros)
    OS << "#define " << Macro.first() << Macro.second.Text << "\n\n";
  for (StringRef Name :
       {"__FILE__", "__FILE_NAME__", "__BASE_FILE__", "__LINE__", "__COUNTER__",
        "__func__", "__FUNCTION__", "__PRETTY_FUNCTION__"})
    OS << "#define " << Name << ' ' << Wildcard << '\n';
  for (StringRef Fragment : Fragments)
    OS << "#pragma transver_expand " << Fragment << '\n';
  ExpansionLog Log;
  parseText(
      CI, OS.str(), "<macros>",
      [&](CompilerInstance &Nested) {
        Preprocessor &PP = Nested.getPreprocessor();
        PP.AddPragmaHandler(new FragmentReader(Log));
        PP.addPPCallbacks(std::make_unique<AmbiguityDetector>(Names, Log));
        return std::make_unique<ASTConsumer>();
      },
      &Log);
  if (Log.Results.size() != Fragments.size())
    Log.Results.assign(Fragments.size(), {{}, "cannot expand macros here"});
  return std::move(Log.Results);
}

} // namespace transver
