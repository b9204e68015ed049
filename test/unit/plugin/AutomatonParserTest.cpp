//===- AutomatonParserTest.cpp - Tests for the automaton parser -----------===//
// SPDX-License-Identifier: Apache-2.0

#include "Parsing.h"
#include "automaton/print/Print.h"
#include "gtest/gtest.h"

namespace transver {

namespace {

size_t countErrors(const std::string &States) {
  return llvm::count_if(TestAutomaton(States).Parsed.Diagnostics,
                        [](const AutomatonDiagnostic &D) {
                          return D.L == AutomatonDiagnostic::Level::Error;
                        });
}

TEST(AutomatonParser, ResolvesStatesInAnyOrder) {
  const TestAutomaton T(
      "STATE B : MATCH {g()} -> GOTO A; STATE A : MATCH {f()} -> GOTO B;");
  ASSERT_FALSE(T.Parsed.hasErrors());
  const Automaton &A = T.Parsed.Automata.at(0);
  EXPECT_EQ(A.Initial, 1u);
  EXPECT_EQ(A.States.at(0).Transitions.at(0).ToState, 1u);
  EXPECT_EQ(A.States.at(1).Transitions.at(0).ToState, 0u);
}

TEST(AutomatonParser, RejectsUndefinedStates) {
  EXPECT_EQ(countErrors("STATE A : MATCH {f()} -> GOTO B;"), 1u);
  EXPECT_EQ(countErrors("STATE B :"), 1u);
}

TEST(AutomatonParser, ReadsWhatIsPrintedForAnUndefinedInitialState) {
  std::string Input = "OBSERVER AUTOMATON A INITIAL STATE Gone; STATE S : "
                      "TRUE -> GOTO S; END AUTOMATON";
  ParseOptions Options;
  Options.UndefinedStateIsResidual = true;
  for (int Pass = 0; Pass < 2; ++Pass) {
    SourceText Text;
    Text.Buffers.push_back(llvm::MemoryBuffer::getMemBufferCopy(Input));
    const ParsedAutomata Parsed = parseAutomata(Text, Options);
    ASSERT_FALSE(Parsed.hasErrors()) << Input;
    EXPECT_EQ(Parsed.Automata.at(0).Initial, ResidualState);
    Input.clear();
    llvm::raw_string_ostream OS(Input);
    printAutomaton(OS, Parsed.Automata.at(0));
  }
}

TEST(AutomatonParser, ResumesAfterAnError) {
  EXPECT_EQ(
      countErrors(
          "STATE A : MATCH -> ERROR; MATCH {f()} -> ERROR; MATCH -> ERROR;"),
      2u);
}

TEST(AutomatonParser, RejectsEveryTruncation) {
  const TestAutomaton Whole("STATE A : MATCH {f($1)} -> ERROR(\"no\");");
  ASSERT_FALSE(Whole.Parsed.hasErrors());
  const llvm::StringRef Text = Whole.Text.Buffers[0]->getBuffer().rtrim();
  for (size_t Size = 0; Size < Text.size(); ++Size) {
    SourceText Part;
    Part.Buffers.push_back(
        llvm::MemoryBuffer::getMemBufferCopy(Text.take_front(Size)));
    EXPECT_TRUE(parseAutomata(Part).hasErrors()) << Size;
  }
}

} // namespace

} // namespace transver
