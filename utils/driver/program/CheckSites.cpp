//===- CheckSites.cpp - The checks in the user's code ---------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/program/CheckSites.h"
#include "automaton/Liveness.h"
#include "driver/program/SourceCache.h"

using namespace llvm;

namespace transver {

std::vector<CheckSite> collectCheckSites(const InstrumentedProgram &P,
                                         StringRef Name) {
  // The analyses do not see what happens in assembly or beyond a model's limit.
  const bool IsTrusted = !P.T.Facts.HasAssembly && P.Report.ModelLimit.empty();
  std::map<std::tuple<StringRef, unsigned, unsigned>, CheckSite> ByLocation;
  const auto Add = [&](const std::string &File, unsigned Line, unsigned Column,
                       const std::string &Text, bool IsProved) {
    if (!Line || isModelCode(File))
      return;
    const CheckSite New = {File, Line, Column, Text, IsProved && IsTrusted};
    // A macro puts several operations at one location.
    CheckSite &Old =
        ByLocation.try_emplace({File, Line, Column}, New).first->second;
    if (Old.IsProved && !New.IsProved)
      Old = New;
  };
  SourceCache Files;
  for (const reported::Automaton *A : checkedAutomata(P)) {
    if (!Name.empty() && A->Name != Name)
      continue;
    for (const reported::Operation &O : A->Operations)
      if (!O.IsAuxiliary)
        Add(O.File, O.Line,
            findSourceColumn(Files.line(O.File, O.Line), O.Column, O.Before,
                             O.After),
            O.Text.empty() ? sourceNameOf(O.Function).str() + "()" : O.Text,
            O.Outcome == "holds" || (O.Outcome == "woven" && A->IsHarmless));
    if (A->Property == EndFormula)
      for (const reported::TerminatingLoop &Loop : P.Report.TerminatingLoops)
        Add(Loop.File, Loop.Line, 0, "", true);
  }
  std::vector<CheckSite> Sites;
  for (auto &Entry : ByLocation)
    Sites.push_back(std::move(Entry.second));
  return Sites;
}

} // namespace transver
