//===- VerdictTest.cpp - Tests for combining engine results ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/portfolio/Verdict.h"
#include "FakeEngines.h"
#include "gtest/gtest.h"

namespace transver {
namespace {

EngineResult result(const FakeEngine &E, Answer A) {
  EngineResult Result;
  Result.Producer = E;
  Result.Reply = std::move(A);
  return Result;
}

EngineResult nativeProof() {
  EngineResult Result = result(OtherVerifier, EngineProof());
  Result.Producer.IsNative = true;
  return Result;
}

Verdict combine(std::vector<EngineResult> Results, llvm::StringRef NoAlarm = "",
                llvm::StringRef NoProof = "") {
  const EngineResult *Alarm = nullptr;
  Caveats Doubts;
  Doubts.NoAlarm = NoAlarm.str();
  Doubts.NoProof = NoProof.str();
  Doubts.Sound = {"sound"};
  Verdict V = decide(Results, Doubts, Alarm);
  EXPECT_EQ(Alarm != nullptr, V.S == IsFalse);
  return V;
}

/// Checks every combination of two answers and the two caveats.
TEST(Decide, MatchesTheTruthTable) {
  const Answer Answers[] = {EngineProof(), EngineAlarm(), Answer::unknown("?"),
                            Answer::failed("!")};
  for (const Answer &A : Answers)
    for (const Answer &B : Answers)
      for (llvm::StringRef NoAlarm : {"", "imprecise"})
        for (llvm::StringRef NoProof : {"", "unsound"}) {

          const bool Proved = (A.proof() || B.proof()) && NoProof.empty();
          const bool Refuted = (A.alarm() || B.alarm()) && NoAlarm.empty();
          Status Expected = IsUnknown;
          if (Proved != Refuted)
            Expected = Proved ? IsTrue : IsFalse;
          else if (A.hasFailed() && B.hasFailed())
            Expected = IsError;
          EXPECT_EQ(combine({result(Verifier, A), result(OtherVerifier, B)},
                            NoAlarm, NoProof)
                        .S,
                    Expected)
              << &A - Answers << ' ' << &B - Answers << ' ' << NoAlarm.str()
              << ' ' << NoProof.str();
        }
}

TEST(Decide, NoResultIsUnknown) { EXPECT_EQ(combine({}).S, IsUnknown); }

TEST(Decide, FirstAlarmDecides) {
  const Verdict V = combine({result(Verifier, Answer::unknown("?")),
                             result(Fuzzer, EngineAlarm()),
                             result(OtherVerifier, EngineAlarm())});
  EXPECT_EQ(V.Engine, "fuzzer");
  EXPECT_EQ(V.DecidedBy, &Fuzzer);
}

TEST(Decide, CaveatOfAnEngineOverridesTheCommonOne) {
  EngineResult Result = result(Verifier, EngineProof());
  Result.NoProof = "unsound";
  EXPECT_EQ(combine({Result}).S, IsUnknown);
  Result.NoProof = "";
  EXPECT_EQ(combine({Result}, "", "unsound").S, IsTrue);
}

TEST(Decide, SoundProofIsPreferredToAnEarlierUnsoundOne) {
  EngineResult Sound = result(OtherVerifier, EngineProof());
  Sound.Producer.IsForProof = true;
  const Verdict V =
      combine({result(Verifier, EngineProof()), Sound}, "", "unsound");
  EXPECT_EQ(V.S, IsTrue);
  EXPECT_EQ(V.Engine, "other");
}

TEST(Decide, NativeChecksDoNotProveAlone) {
  EXPECT_EQ(combine({nativeProof()}).S, IsUnknown);
  EXPECT_EQ(
      combine({nativeProof(), result(Verifier, EngineProof())}, "", "unsound")
          .S,
      IsTrue);
}

TEST(Decide, EvenAnUncertainAlarmBlocksANativeProof) {
  EXPECT_EQ(combine({nativeProof(), result(Verifier, EngineProof()),
                     result(Fuzzer, EngineAlarm())},
                    "imprecise", "unsound")
                .S,
            IsUnknown);
}

TEST(Decide, ReasonsOfVerifiersPrecedeThoseOfTesters) {
  const Verdict V = combine({result(Fuzzer, Answer::unknown("a")),
                             result(Verifier, Answer::unknown("b"))});
  EXPECT_EQ(V.noteTexts(),
            (std::vector<std::string>{"verifier: b", "fuzzer: a"}));
}

TEST(Decide, KeepsPartialProofs) {
  Answer Partial = Answer::unknown("?");
  Partial.Proved = {"p"};
  const Verdict V = combine({result(Analyzer, Partial)});
  EXPECT_EQ(V.S, IsUnknown);
  EXPECT_EQ(V.Proofs, (decltype(V.Proofs){{"p", &Analyzer}}));
}

TEST(Decide, CaveatOfOnePropertySparesTheOthers) {
  const Verdict V = combine({result(Verifier, EngineProof())}, "", "unsound");
  EXPECT_EQ(V.S, IsUnknown);
  EXPECT_EQ(V.Proofs, (decltype(V.Proofs){{"sound", &Verifier}}));
}

TEST(Decide, ContradictionLeavesNoPropertyProved) {
  Answer All = EngineProof();
  All.Proved = {"p", "q"};
  EXPECT_FALSE(combine({result(Analyzer, All), result(Fuzzer, EngineAlarm())})
                   .provesAnything());
}

} // namespace
} // namespace transver
