//===- UnitReader.cpp - Parsing a unit for linking ------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "frontend/Job.h"
#include "frontend/UnitCache.h"
#include "frontend/Units.h"
#include "output/Object.h"
#include "passes/link/Link.h"
#include "support/Compat.h"
#include "support/ast/Temporaries.h"
#include "clang/AST/Attr.h"
#include "clang/Lex/Preprocessor.h"
#include "llvm/Support/FileSystem.h"

using namespace clang;

namespace transver {
namespace {

class UnprintableDetector : public compat::DirectiveCallbacks {
public:
  explicit UnprintableDetector(TokenBuffer &Tokens) : Tokens(Tokens) {}
  void importedModule(SourceLocation Hash) override {
    note(Hash, "a module import");
  }
  void embedded(SourceLocation Hash) override { note(Hash, "'#embed'"); }

private:
  void note(SourceLocation Loc, const char *Description) {
    if (!Tokens.Unsupported.empty())
      return;
    Tokens.UnsupportedAt = Loc;
    Tokens.Unsupported = Description;
  }
  TokenBuffer &Tokens;
};

/// Returns true if the declaration \p D spells the attribute \p Name.
bool spellsAttribute(const Decl &D, StringRef Name, const TokenBuffer &Tokens) {
  TokenIndex I = Tokens.indexOf(D.getLocation());
  while (I > 0 && I < Tokens.size() &&
         !Tokens[I - 1].isOneOf(tok::semi, tok::l_brace, tok::r_brace))
    --I;
  bool InAttribute = false;
  for (int Depth = 0; I < Tokens.size() && Tokens[I].isNot(tok::semi); ++I) {
    const Token &Tok = Tokens[I];
    InAttribute |= Tok.isOneOf(tok::kw___attribute, tok::l_square);
    if (!InAttribute)
      continue;
    if (Tok.isOneOf(tok::l_paren, tok::l_square))
      ++Depth;
    else if (Tok.isOneOf(tok::r_paren, tok::r_square))
      InAttribute = --Depth > 0;
    else if (Depth == 2 && Tok.is(tok::identifier) &&
             Tok.getIdentifierInfo()->getName().trim('_') == Name)
      return true;
  }
  return false;
}

/// Parses and links \p Inputs. Sets only the text and the `#undef` lines of the
/// result. Returns null after reporting an error.
std::unique_ptr<UnitText> parseAndLink(CompilerInstance &CI,
                                       ArrayRef<FrontendInputFile> Inputs,
                                       LoadedAutomata &Automata,
                                       UnitParser Parse) {
  auto Linked = std::make_unique<UnitText>();
  std::vector<UnitText> Units;
  for (const FrontendInputFile &Input : Inputs) {
    UnitText &Unit = Units.emplace_back();
    Unit.File = Input.isFile() ? Input.getFile().str() : "-";
    if (!Parse(Input, [&](CompilerInstance &Nested) {
          return recordingNames(Nested, Automata,
                                createUnitTextBuilder(Nested, Unit));
        }))
      return nullptr;
  }
  if (std::string Reason; !mergeUnits(Units, Linked->Text, Reason)) {
    error(CI.getDiagnostics(), Reason);
    return nullptr;
  }
  for (const UnitText &Unit : Units)
    llvm::append_range(Linked->Undefinitions, Unit.Undefinitions);
  return Linked;
}

/// Returns the cache key of the linked \p Inputs, or an empty string if parsing
/// them has other effects that this run needs.
std::string linkedUnitsKey(CompilerInstance &CI,
                           ArrayRef<FrontendInputFile> Inputs,
                           const LoadedAutomata &Automata) {
  if (!CI.getDependencyOutputOpts().OutputFile.empty() ||
      llvm::any_of(Automata.Entries, [](auto &E) { return E->IsUnbound; }))
    return "";
  std::string Key = describeProgramFlags(CI);
  for (const FrontendInputFile &Input : Inputs) {
    if (!Input.isFile() || Input.getFile() == "-" ||
        !llvm::sys::fs::is_regular_file(Input.getFile()))
      return "";
    const auto Hash = llvm::sys::fs::md5_contents(Input.getFile());
    if (!Hash)
      return "";
    Key += '\0' + (Input.getFile() + Hash->digest()).str();
  }
  // A quiet run must not deprive another one of its warnings.
  return Key + (CI.getDiagnostics().getIgnoreAllWarnings() ? " -w" : "");
}

} // namespace

/// Links the units, or takes the result from an earlier run (UnitCache.h), and makes
/// CI parse it. Adds their `#undef` lines to Opts, because no token buffer records them.
bool Job::linkUnits() {
  std::vector<FrontendInputFile> Inputs = {currentInput(CI)};
  const InputKind Kind = Inputs[0].getKind();
  for (const std::string &File : Opts.With)
    Inputs.emplace_back(File, InputKind(Kind.getLanguage(), Kind.getFormat(),
                                        compat::endsWith(File, ".i")));
  const std::string Key = linkedUnitsKey(CI, Inputs, *Automata);
  const auto Join = [&](UnitParser Parse, std::string &Text) {
    const auto Link = [&] {
      return parseAndLink(CI, Inputs, *Automata, Parse);
    };
    const std::unique_ptr<UnitText> Linked =
        Key.empty() ? Link() : getCachedUnit(Key, Link);
    if (!Linked)
      return false;
    Text = std::move(Linked->Text);
    for (const std::string &Line : Linked->Undefinitions)
      if (!llvm::is_contained(Opts.Undefinitions, Line))
        Opts.Undefinitions.push_back(Line);
    return true;
  };
  Replacement = compileJoined(CI, Inputs.front(), Automata->files(), Join);
  return true;
}

void finishParsing(ASTContext &Context, TokenBuffer &Tokens) {
  Tokens.finish();
  dropTemporaries(Context);
  for (const Decl *D : Context.getTranslationUnitDecl()->decls()) {
    const auto *F = dyn_cast<FunctionDecl>(D);
    const auto *V = dyn_cast<VarDecl>(D);
    if (!(F ? F->doesThisDeclarationHaveABody() : V && V->hasInit()))
      continue;
    // Clang drops the attributes that follow a definition from the AST.
    for (const Decl *Later = D->getMostRecentDecl(); Later && Later != D;
         Later = Later->getPreviousDecl())
      for (const auto &[Name, IsKnown] :
           {std::pair("constructor", D->hasAttr<ConstructorAttr>()),
            std::pair("destructor", D->hasAttr<DestructorAttr>()),
            std::pair("section", F || D->hasAttr<SectionAttr>())})
        if (!IsKnown && spellsAttribute(*Later, Name, Tokens)) {
          Tokens.UnsupportedAt = Later->getLocation();
          Tokens.Unsupported = "an attribute after the definition, which GCC "
                               "applies and Clang ignores,";
        }
  }
}

std::unique_ptr<TokenBuffer> recordTokens(Preprocessor &PP) {
  std::unique_ptr<TokenBuffer> Tokens = TokenBuffer::attach(PP);
  PP.addPPCallbacks(std::make_unique<UnprintableDetector>(*Tokens));
  return Tokens;
}

std::unique_ptr<ASTConsumer> createUnitTextBuilder(CompilerInstance &CI,
                                                   UnitText &Unit) {
  return afterParsing([&Unit, Tokens = recordTokens(CI.getPreprocessor())](
                          ASTContext &Context) {
    const DiagnosticsEngine &Diags = Context.getDiagnostics();
    if (Diags.hasErrorOccurred() || Diags.hasUncompilableErrorOccurred())
      return;
    finishParsing(Context, *Tokens);
    compat::runOnThread(StackBytes,
                        [&] { buildUnitText(Context, *Tokens, Unit); });
  });
}

} // namespace transver
