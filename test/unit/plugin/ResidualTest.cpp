//===- ResidualTest.cpp - Tests for the residual program ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "reduce/residual/Residual.h"
#include "Parsing.h"
#include "support/source/Ranges.h"
#include "llvm/Support/FormatVariadic.h"
#include "gtest/gtest.h"

namespace transver {

namespace {

/// Returns the size of a loop's residual program. The condition covers the
/// executions that leave the loop after fewer than \p Verified iterations.
Residual::Size residualSize(unsigned Verified,
                            ReducerKind Kind = ReducerKind::Product) {
  std::string Text = "CONDITION AUTOMATON Test\nINITIAL STATE S0;\n";
  for (unsigned I = 0; I < Verified; ++I)
    Text +=
        llvm::formatv("STATE USEFIRST S{0} : MATCH \"[i < n]\" -> GOTO S{1};"
                      "MATCH \"[!(i < n)]\" -> GOTO Done; TRUE -> GOTO S{0};\n",
                      I, I + 1);
  Text += llvm::formatv("STATE S{0} :\nACCEPTING STATE Done :\nEND AUTOMATON\n",
                        Verified);
  const auto C = readCondition(llvm::MemoryBuffer::getMemBufferCopy(Text), {});
  EXPECT_FALSE(C->Parsed.hasErrors());
  Residual::Size Size;
  withUnit("int i, n; int main(void) { while (i < n) i++; return 0; }",
           [&](UnitCFAs &Unit, const TokenBuffer &Tokens) {
             Unit.Wanted.Places = true;
             Ranges RangeOf(Tokens);
             ProgramSteps Steps(Unit, Tokens, RangeOf, C.get());
             ConditionRun Run(*C, Steps);
             Size = Residual(Unit, Steps, Run, Kind).size();
           });
  return Size;
}

TEST(ResidualProgram, CutsExactlyTheVerifiedExits) {
  for (const unsigned Verified : {0, 1, 5})
    EXPECT_EQ(residualSize(Verified).Cuts, Verified);
}

TEST(ResidualProgram, GrowsLinearlyWithTheUnrollings) {
  EXPECT_EQ(residualSize(9).Locations - residualSize(8).Locations,
            residualSize(3).Locations - residualSize(2).Locations);
}

TEST(ResidualProgram, FoldingLimitsTheUnrollings) {
  // The merged state includes the last verified iteration, so it lasts for one.
  EXPECT_EQ(residualSize(5, ReducerKind::FoldBound).Cuts, 3u);
  EXPECT_EQ(residualSize(5, ReducerKind::FoldLoops).Cuts, 1u);
}

} // namespace

} // namespace transver
