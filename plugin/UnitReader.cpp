//===- UnitReader.cpp - Parsing a unit for linking ------------------------===//

#include "Compat.h"
#include "Units.h"
#include "support/Temporaries.h"
#include "clang/Lex/Preprocessor.h"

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

class UnitTextBuilder : public ASTConsumer {
public:
  UnitTextBuilder(CompilerInstance &CI, UnitText &Unit)
      : CI(CI), Unit(Unit), Tokens(TokenBuffer::attach(CI.getPreprocessor())) {
    CI.getPreprocessor().addPPCallbacks(createUnprintableDetector(*Tokens));
  }

  void HandleTranslationUnit(ASTContext &Context) override {
    DiagnosticsEngine &Diags = CI.getDiagnostics();
    if (Diags.hasErrorOccurred() || Diags.hasUncompilableErrorOccurred())
      return;
    Tokens->finish();
    dropTemporaries(Context);
    compat::runOnThread(StackBytes,
                        [&] { buildUnitText(Context, *Tokens, Unit); });
  }

private:
  CompilerInstance &CI;
  UnitText &Unit;
  std::unique_ptr<TokenBuffer> Tokens;
};

} // namespace

std::unique_ptr<PPCallbacks> createUnprintableDetector(TokenBuffer &Tokens) {
  return std::make_unique<UnprintableDetector>(Tokens);
}

std::unique_ptr<ASTConsumer> createUnitTextBuilder(CompilerInstance &CI,
                                                   UnitText &Unit) {
  return std::make_unique<UnitTextBuilder>(CI, Unit);
}

} // namespace transver
