//===- fuzz-conditions.cpp - Fuzzing the condition parsers ----------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Checks that every input yields a condition or an error, in any of the three
// formats (TransVer's, CPAchecker's, or a witness), that all transitions target
// existing states, and that their labels can be parsed.
// See the script `run`.
//
//===----------------------------------------------------------------------===//

#include "automaton/print/ShowDiagnostics.h"
#include "reduce/condition/Condition.h"
#include <cstdlib>

using namespace transver;

extern "C" int LLVMFuzzerTestOneInput(const uint8_t *Data, size_t Size) {
  llvm::StringRef Input(reinterpret_cast<const char *>(Data), Size);
  const llvm::StringSet<> FileScope = {"int x;", "void f(void);"};
  std::unique_ptr<Condition> C = readCondition(
      llvm::MemoryBuffer::getMemBufferCopy(Input, "fuzz.txt"), FileScope);
  if (!C)
    std::abort();
  llvm::raw_null_ostream Null;
  showDiagnostics(Null, C->Source, C->Parsed.Diagnostics, /*Color=*/false);
  if (C->Parsed.hasErrors())
    return 0;
  size_t N = C->States.size();
  auto Check = [&](unsigned State) {
    if (State != ResidualState && State >= N)
      std::abort();
  };
  Check(C->Initial);
  for (unsigned I = 0; I < N; ++I) {
    C->reachesCatchAll(I);
    if (C->States[I].IsAccepting && !C->canAccept(I))
      std::abort();
    for (const ConditionTransition &T : C->States[I].Transitions) {
      Check(T.To);
      if (!T.When && !T.IsCatchAll)
        std::abort();
      readLabel(T.Label.Text);
    }
  }
  return 0;
}
