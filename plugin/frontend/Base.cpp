//===- Base.cpp - The earlier version of a program ------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "frontend/Units.h"
#include "output/Object.h"
#include "reduce/produce/Outline.h"
#include "support/Compat.h"
#include "support/ast/Temporaries.h"

using namespace clang;

namespace transver {

static std::unique_ptr<ASTConsumer> createOutliner(CompilerInstance &CI,
                                                   Covered &Runs) {
  CI.getDiagnostics().setIgnoreAllWarnings(true);
  return afterParsing([&Runs](ASTContext &Context) {
    if (Context.getDiagnostics().hasErrorOccurred())
      return;
    dropTemporaries(Context);
    compat::runOnThread(StackBytes, [&] {
      UnitCFAs Unit(Context);
      Runs.BaseOutline = std::make_shared<Outline>(outlineOf(Unit));
    });
  });
}

bool readBase(CompilerInstance &CI, const FrontendInputFile &Input,
              Covered &Runs) {
  if (Runs.Base.empty())
    return true;
  const InputKind Kind(Input.getKind().getLanguage(),
                       Input.getKind().getFormat(),
                       compat::endsWith(Runs.Base, ".i"));
  const bool IsThere =
      Runs.Base != "-" && llvm::sys::fs::is_regular_file(Runs.Base);
  if (IsThere && parseInNestedCompiler(CI, FrontendInputFile(Runs.Base, Kind),
                                       [&](CompilerInstance &Nested) {
                                         return createOutliner(Nested, Runs);
                                       }))
    return true;
  error(CI.getDiagnostics(),
        "the base '" + Runs.Base +
            (IsThere ? "' cannot be compiled" : "' is not a file"));
  return false;
}

} // namespace transver
