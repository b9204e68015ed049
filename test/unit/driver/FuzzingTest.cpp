//===- FuzzingTest.cpp - Tests of the parsers in driver/fuzzing -----------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/execution/Samples.h"
#include "driver/execution/SanitizerLog.h"
#include "driver/fuzzing/Candidate.h"
#include "driver/fuzzing/Seeds.h"
#include "driver/project/SourceScan.h"
#include "harness/api/Names.h"
#include "harness/api/Parameters.h"
#include "gtest/gtest.h"
#include <random>

namespace transver {
namespace {

using Strings = std::vector<std::string>;

TEST(Parameters, TheLastWordSeparatesLengthsFromIndices) {
  EXPECT_EQ(api::suggestsLength("from_len", "int"), api::Hint::Strong);
  EXPECT_EQ(api::suggestsLength("bytes_to_read", "int"), api::Hint::Strong);
  EXPECT_EQ(api::suggestsLength("size_index", "size_t"), api::Hint::None);
}

TEST(Parameters, AmbiguousNamesAreWeakHints) {
  EXPECT_EQ(api::suggestsLength("max_depth", "int"), api::Hint::Weak);
  EXPECT_EQ(api::suggestsLength("offs", "size_t"), api::Hint::Weak);
  EXPECT_EQ(api::suggestsEnd("append"), api::Hint::Weak);
  EXPECT_EQ(api::suggestsEnd("srcEnd"), api::Hint::Strong);
}

TEST(Names, SplitsAtUnderscoresDigitsAndCase) {
  EXPECT_EQ(api::wordsOf("XMLParser_new2d"),
            (Strings{"xml", "parser", "new", "d"}));
}

TEST(Names, MatchesWholeWords) {
  EXPECT_TRUE(api::mentions("bufLen", "size *len"));
  EXPECT_FALSE(api::mentions("silent", "size *len"));
}

TEST(Seeds, JoinsAndUnescapesLiteralsOutsideComments) {
  EXPECT_EQ(literalsIn(R"(f("a\n" /* "no" */ "\x41\101", '"'); // "no")"),
            (Strings{"a\nAA", "\""}));
}

TEST(Seeds, SurvivesAnUnfinishedLiteral) {
  EXPECT_EQ(literalsIn("\"a\\"), Strings{"a\\"});
}

TEST(SanitizerLog, SeparatesTheStacksOfAFault) {
  const std::vector<SanitizerReport> Faults = parseSanitizerLog(
      "==1==ERROR: AddressSanitizer: heap-use-after-free on address 0x10\n"
      "READ of size 4 at 0x10 thread T0\n  #0 0x20 (a+0x20)\n"
      "freed by thread T0 here:\n  #0 0x30 (a+0x30)\n");
  ASSERT_EQ(Faults.size(), 1u);
  EXPECT_EQ(Faults[0].Message, "heap-use-after-free in a read of size 4");
  ASSERT_EQ(Faults[0].Stacks.size(), 2u);
  EXPECT_EQ(Faults[0].frames().at(0).Address, 0x20u);
  EXPECT_EQ(Faults[0].Stacks[1].first, "freed");
  EXPECT_EQ(Faults[0].Stacks[1].second.at(0).Offset, 0x30u);
}

TEST(SanitizerLog, NamesUndefinedBehaviorByItsSummary) {
  const SanitizerReport R =
      parseSanitizerLog("prompt> a.c:3:9: runtime error: division by zero\n"
                        "SUMMARY: UndefinedBehaviorSanitizer: "
                        "integer-divide-by-zero a.c:3:9\n")
          .at(0);
  EXPECT_EQ(std::tie(R.Fault, R.File, R.Line),
            std::make_tuple("integer-divide-by-zero", "a.c", 3u));
}

TEST(SanitizerLog, AssertionNeedsAnAbort) {
  const std::string Message = "a: a.c:1: f: Assertion `x' failed.\n";
  EXPECT_EQ(lastFaultIn(Message), "");
  EXPECT_EQ(
      lastFaultIn(Message +
                  "==1==ERROR: AddressSanitizer: ABRT on 0x1\nSUMMARY: ABRT"),
      "assertion");
}

std::string callsIn(llvm::StringRef Source) {
  std::string Text;
  for (const api::Function &F : scanCalls(Source).Functions) {
    Text += F.Name + (F.Parameters.empty() ? ":" : "(*):");
    for (const api::CallSite &Call : F.Calls)
      Text += " " + Call.Callee;
    Text += ";";
  }
  return Text;
}

TEST(ScanCalls, FollowsTheOrderOfEvaluation) {
  EXPECT_EQ(callsIn("int main(int n, char **v) { put(make(), get(1)); }"),
            "main: make get put;");
  EXPECT_EQ(callsIn("extern \"C\" { void on(vm *m) { do { aa(); bb(); } } }"),
            "on(*): aa bb aa bb;");
}

TEST(ScanCalls, IgnoresWhatIsNoCode) {
  const char *const Tokens[] = {
      "int", "table", "[", "]",    "=", "{",      "0", "}", ";", "TEST", "(",
      "a",   ")",     "{", "push", "(", "create", "(", ")", ")", ";",    "}"};
  const char *const Gaps[] = {" ", "\r\n", "/* no() { */", "// no() }\n",
                              "\n#define NO \\\r\n no() {\n"};
  const char *const Literals[] = {"\"no() \\\" }\"", "'}'", "'\\''", "'\"'"};
  std::mt19937 Random(1); // NOLINT(bugprone-random-generator-seed)
  for (int Round = 0; Round < 200; ++Round) {
    std::string Source;
    for (const llvm::StringRef Token : Tokens)
      Source += Token.str() + Gaps[Random() % std::size(Gaps)] +
                (Token == ";" ? Literals[Random() % std::size(Literals)] : "");
    EXPECT_EQ(callsIn(Source), "TEST: create push;") << Source;
    EXPECT_LE(
        scanCalls(Source.substr(0, Random() % Source.size())).Functions.size(),
        1u);
  }
}

TEST(Samples, RareWordsDecideWhatIsRelated) {
  const std::vector<SampleInput> Texts = {
      {"array push array", ""}, {"Array Slice", ""}, {"array", ""}, {"x", ""}};
  EXPECT_EQ(findRelated(Texts, "cfun_array_slice", 2),
            (std::vector<size_t>{1, 2}));
  EXPECT_TRUE(findRelated(Texts, "", 2).empty());
}

TEST(Candidate, RejectsEveryTruncatedTrace) {
  api::Harness H;
  api::Step &S = H.Steps.emplace_back();
  S.Name = "f";
  S.Call = "f($n)";
  S.Draws.push_back({api::Draw::Kind::Number, "n", "int @", ""});
  const llvm::StringRef Trace =
      "fault memory 1 0\nstep f\ninteger 7\ncall\nend";
  ASSERT_TRUE(readCandidate(Trace, H));
  EXPECT_EQ(readCandidate(Trace, H)->Calls, Strings{"f(7)"});
  for (size_t Size = 0; Size < Trace.size(); ++Size)
    EXPECT_FALSE(readCandidate(Trace.take_front(Size), H)) << Size;
}

} // namespace
} // namespace transver
