//===- TimePolicyTest.cpp - Tests for dividing the time -------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/portfolio/TimePolicy.h"
#include "FakeEngines.h"
#include "llvm/Support/FormatVariadic.h"
#include "gtest/gtest.h"

namespace transver {
namespace {

using Log = std::vector<std::string>;

/// Records each query as "PROPERTIES ENGINES SECONDS". By default a query uses
/// all of its time and decides nothing.
struct RecordingChecker : PropertyChecker {
  std::vector<PropertyStatus> All;
  FakeClock Time;
  Log Queries;
  std::function<int(double Seconds)> Act = [this](double Seconds) {
    Time.advance(Seconds);
    return 0;
  };

  explicit RecordingChecker(std::vector<PropertyStatus> All)
      : All(std::move(All)) {}
  std::vector<PropertyStatus> status() const override { return All; }
  int check(llvm::ArrayRef<size_t> Group, std::vector<EngineInstance> Engines,
            double Seconds) override {
    std::string Line;
    for (size_t Index : Group)
      Line += std::to_string(Index);
    for (const EngineInstance &E : Engines)
      Line += " " + E.Name;
    Queries.push_back(Line + llvm::formatv(" {0:F0}", Seconds).str());
    return Act(Seconds);
  }
  int run(bool IsFunction, std::vector<EngineInstance> Engines = {
                               Analyzer, Enumerator, Fuzzer, Verifier}) {
    return runPhases(*this, Engines, 100,
                     IsFunction ? Workload::Function : Workload::Program, Time);
  }
};

TEST(Phases, TestersRunFirstAndProversByCost) {
  RecordingChecker C({{2}, {0}, {1}, {0}});
  EXPECT_EQ(C.run(/*IsFunction=*/false), 0);
  EXPECT_EQ(
      C.Queries,
      (Log{"0123 analyzer enumerator fuzzer 55", "13 enumerator verifier 15",
           "2 enumerator verifier 15", "0 enumerator verifier 15"}));
}

TEST(Phases, UnusedTimeGoesToOpenProperties) {
  RecordingChecker C({{0}, {0}, {1}});
  C.Act = [&](double) {
    C.Time.advance(10);
    C.All[0].IsDone = C.Queries.size() >= 2;
    return 0;
  };
  C.run(/*IsFunction=*/false, {Verifier});
  EXPECT_EQ(C.Queries, (Log{"012 55", "01 verifier 45", "2 verifier 80",
                            "1 verifier 35", "2 verifier 60"}));
}

TEST(Phases, PropertiesWithoutChecksGoLastAndToTestersOnce) {
  RecordingChecker C({{0}, {2}});
  C.Act = [&](double) {
    C.All[0].HasNothingWoven = true;
    return 0;
  };
  C.run(/*IsFunction=*/false, {Fuzzer, Verifier});
  EXPECT_EQ(C.Queries, (Log{"01 fuzzer 55", "1 verifier 50", "0 fuzzer 55",
                            "1 verifier 100"}));
}

TEST(Phases, FunctionsGoToStaticProversFirst) {
  RecordingChecker C({{0}, {1}, {2}});
  C.Act = [](double) { return 0; };
  C.run(/*IsFunction=*/true);
  EXPECT_EQ(C.Queries,
            (Log{"012 100", "0 verifier 50", "1 verifier 50", "2 verifier 100",
                 "0 enumerator verifier 33", "1 enumerator verifier 50",
                 "2 enumerator verifier 100"}));
}

TEST(Phases, FunctionsAreTestedIfThereAreOnlyTesters) {
  RecordingChecker C({{0}, {1}});
  C.run(/*IsFunction=*/true, {Fuzzer});
  EXPECT_EQ(C.Queries.front(), "01 fuzzer 55");
}

TEST(Phases, AnErrorEndsAllPhases) {
  RecordingChecker C({{0}, {1}});
  C.Act = [](double) { return IsError; };
  EXPECT_EQ(C.run(/*IsFunction=*/false), IsError);
  EXPECT_EQ(C.Queries.size(), 1u);
}

TEST(Phases, NamedPropertiesGetAllEnginesAtOnce) {
  RecordingChecker C({PropertyStatus()});
  runPhases(C, {Analyzer, Fuzzer, Verifier}, 100, Workload::Joint, C.Time);
  EXPECT_EQ(C.Queries, Log{"0 analyzer fuzzer verifier 100"});
}

TEST(PlanLibrary, DeadlinesAreOrderedAndWithinTheLimit) {
  const Clock::time_point Start = Clock::now();
  for (const int Seconds : {1, 60, 3600})
    for (const size_t Functions : {1, 200, 1000000})
      for (unsigned Flags = 0; Flags < 8; ++Flags) {
        const Clock::time_point End = Start + std::chrono::seconds(Seconds);
        const LibraryWorkload Work = {Functions, Functions, bool(Flags & 1),
                                      bool(Flags & 2), bool(Flags & 4)};
        const FunctionDeadlines Plan = planLibrary(Work, Seconds, Start, End);
        EXPECT_LT(Start, Plan.Loops);
        EXPECT_EQ(Plan.Loops < Plan.Fuzzer, Work.IsFuzzed);
        EXPECT_LT(Plan.EarliestHandover, Plan.Fuzzer);
        EXPECT_EQ(Plan.Provers < Plan.Comparison, Work.IsChange);
        EXPECT_LT(Plan.Comparison, End);
      }
}

} // namespace
} // namespace transver
