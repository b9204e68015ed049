//===- Dataflow.cpp - Forward dataflow analysis over a CFA ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/dataflow/Dataflow.h"
#include "support/ModelCode.h"
#include "clang/Basic/SourceManager.h"

using namespace clang;

namespace transver::dataflow {

void Worklist::push(LocationId L) {
  assert(L < Pending.size() && "no such location");
  Pending.set(L);
  Cursor = std::min(Cursor, L);
}

std::optional<LocationId> Worklist::pop() {
  const int L = Pending.find_first_in(Cursor, Pending.size());
  if (L < 0)
    return std::nullopt;
  Pending.reset(L);
  Cursor = L + 1;
  return L;
}

void detail::printSolution(raw_ostream &OS, const CFA &C,
                           llvm::function_ref<void(LocationId)> PrintState) {
  OS << "function " << C.Function->getName() << ":\n";
  for (LocationId L = 0; L < C.Locations.size(); ++L) {
    OS << "  l" << L << ": {";
    PrintState(L);
    OS << "}\n";
    for (EdgeId Id : C.Locations[L].Out) {
      const Edge &E = C.Edges[Id];
      const std::string Label = textOf(E.Op, C.Function->getASTContext());
      OS << "    --" << Label << (Label.empty() ? "> l" : "--> l") << E.To
         << '\n';
    }
  }
}

bool shouldPrint(const FunctionDecl &F) {
  return !isModelCode(F) &&
         !F.getASTContext().getSourceManager().isInSystemHeader(
             F.getLocation());
}

} // namespace transver::dataflow
