//===- Binding.cpp - Binding the loaded automata to a program -------------===//
// SPDX-License-Identifier: Apache-2.0

#include "frontend/Job.h"
#include "output/Input.h"
#include "product/bind/BindNames.h"
#include "reduce/Reduce.h"
#include "weave/unit/OtherUnits.h"
#include "clang/Frontend/MultiplexConsumer.h"

using namespace clang;

namespace transver {

std::unique_ptr<ASTConsumer>
recordingNames(CompilerInstance &CI, LoadedAutomata &Automata,
               std::unique_ptr<ASTConsumer> Consumer) {
  if (llvm::none_of(Automata.Entries, [](auto &E) { return E->IsUnbound; }))
    return Consumer;
  std::vector<std::unique_ptr<ASTConsumer>> Both;
  Both.push_back(createNameCollector(CI.getPreprocessor(), Automata.Names));
  Both.push_back(std::move(Consumer));
  return std::make_unique<MultiplexConsumer>(std::move(Both));
}

/// Substitutes the program's macros, enumerators and types into the user's
/// automata (product/bind/BindNames.h), unless that has been done. They are the
/// recorded ones, or else those of the parsed unit.
bool Job::bindNames() {
  bool Good = true;
  for (const auto &E : Automata->Entries) {
    if (Opts.isDump() || !std::exchange(E->IsUnbound, false))
      continue;
    if (!Automata->Names.HasUnits)
      Automata->Names.addUnit(CI.getPreprocessor(), *Context);
    transver::bindNames(CI, Automata->Names,
                        Opts.IsPart || isOpenUnit(*Context, Opts), E->Text,
                        E->Parsed);
    if (E->Parsed.hasErrors() ||
        (!Opts.IsQuiet && !E->Parsed.Diagnostics.empty()))
      showMessages(E->Text, E->Parsed.Diagnostics, CI.getDiagnostics(),
                   CI.getSourceManager());
    Good &= !E->Parsed.hasErrors();
  }
  return Good;
}

} // namespace transver
