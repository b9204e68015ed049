//===- LoadModels.cpp - Configuring and parsing library models ------------===//
// SPDX-License-Identifier: Apache-2.0

#include "frontend/LoadModels.h"
#include "frontend/UnitCache.h"
#include "frontend/Units.h"
#include "output/Object.h"
#include "passes/link/AllocationFailures.h"
#include "passes/link/ModelMacros.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "llvm/Support/Path.h"

using namespace clang;

namespace transver {

std::vector<std::string> getModelMacros(const Job &J) {
  ASTContext &Context = *J.Context;
  const ModelOptions &Given = J.Models;
  const Options &Opts = J.Opts;
  std::vector<std::string> Macros = Given.Macros;
  if (Opts.Avoids & AvoidThreads)
    Macros.push_back("__MODEL_TAKES_TURNS");
  if (Given.AllMayFail)
    Macros.push_back("__MODEL_MAY_FAIL");
  if (Given.AllMayFail && hasExitHandlers(Context))
    Macros.push_back("__MODEL_HAS_EXIT_HANDLERS");
  compat::runOnThread(StackBytes, [&] {
    llvm::append_range(Macros, macrosForModels(Context));
  });
  if (Given.hasModelLimits())
    Macros.push_back("__MODEL_HAS_BOUNDS");
  if (const LoopAbstractionKind Abstraction =
          J.Automata->Then ? J.Automata->Then->LoopAbstraction
                           : Opts.LoopAbstraction;
      Abstraction == LoopAbstractionKind::Induction ||
      Abstraction == LoopAbstractionKind::Search ||
      Abstraction == LoopAbstractionKind::Exact)
    Macros.push_back("__MODEL_IN_ROUNDS");
  if (Opts.Shapes == ShapesKind::All &&
      has("__VERIFIER_nondet", External::Stateful))
    Macros.push_back("__MODEL_COUNTS_INPUT");
  return Macros;
}

/// Parses the model file Path. Returns null if it does not compile.
static std::unique_ptr<UnitText> readModel(CompilerInstance &CI,
                                           const std::string &Directory,
                                           llvm::ArrayRef<std::string> Macros,
                                           StringRef Path,
                                           std::vector<std::string> &Read) {
  auto Unit = std::make_unique<UnitText>();
  Unit->File = Path.str();
  if (!parseModelFile(
          CI, Path, (ModelPrefix + llvm::sys::path::filename(Path)).str(),
          Macros,
          [&](CompilerInstance &Nested) {
            return createUnitTextBuilder(Nested, *Unit);
          },
          Read))
    return nullptr;
  // Rewrite the paths of headers in the model directory to start with
  // ModelPrefix, so that their code is also recognized as model code.
  const std::string Own = Directory + "/";
  for (size_t At = 0;
       (At = Unit->Text.find("\"" + Own, At)) != std::string::npos;)
    Unit->Text.replace(At + 1, Own.size(), ModelPrefix);
  for (UnitText::Declaration &D : Unit->Declarations)
    if (compat::startsWith(D.File, Own))
      D.File.replace(0, Own.size(), ModelPrefix);
  return Unit;
}

std::unique_ptr<UnitText> loadModel(CompilerInstance &CI,
                                    const std::string &Directory,
                                    llvm::ArrayRef<std::string> Macros,
                                    StringRef Path) {
  const auto Parse = [&](std::vector<std::string> &Read) {
    return readModel(CI, Directory, Macros, Path, Read);
  };
  if (std::vector<std::string> Read; !compat::startsWith(Path, Directory + "/"))
    return Parse(Read);
  return getCachedModel(Path.str() + '\0' + describeModelFlags(CI, Macros),
                        Parse);
}

} // namespace transver
