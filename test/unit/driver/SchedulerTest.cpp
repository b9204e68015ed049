//===- SchedulerTest.cpp - Tests for running engines concurrently ---------===//
// SPDX-License-Identifier: Apache-2.0

#include "FakeEngines.h"
#include "driver/support/TimeSharing.h"
#include "llvm/ADT/StringExtras.h"
#include "gtest/gtest.h"
#include <thread>

namespace transver {
namespace {

void waitFor(const std::atomic<bool> &Flag) {
  while (!Flag)
    std::this_thread::yield();
}

/// Runs a script for each engine. Every definite answer is decisive.
struct ScriptedRunner : EngineRunner {
  std::map<std::string, std::function<Answer(const Limits &)>> Scripts;

  EngineResult run(const EngineInstance &E, const Limits &Within) override {
    EngineResult Result;
    Result.Producer = E;
    Result.Reply = Scripts.at(E.Name)(Within);
    return Result;
  }
  bool isDecisive(const EngineResult &Result) override {
    return isDefinite(Result.Reply);
  }

  /// Returns the names of the engines whose results were kept.
  std::string schedule(std::vector<EngineInstance> Engines,
                       SchedulerClock &Time) {
    std::vector<std::string> Names;
    for (const EngineResult &R :
         runEngines(Engines, *this, {Clock::time_point::max()}, Time))
      Names.push_back(R.Producer.Name);
    return llvm::join(Names, " ");
  }
};

Answer prove(const Limits &) { return EngineProof(); }
Answer giveUp(const Limits &) { return Answer::unknown("?"); }
Answer mustNotRun(const Limits &) {
  ADD_FAILURE() << "the engine was started";
  return {};
}

TEST(Scheduler, TestersYieldOnlyToVerifiers) {
  EXPECT_EQ(planLaunch(Fuzzer, {Fuzzer, Verifier}).Nice, 10);
  EXPECT_EQ(planLaunch(Fuzzer, {Fuzzer, Enumerator, Analyzer}).Nice, 2);
  EXPECT_EQ(planLaunch(Verifier, {Fuzzer, Verifier}).Nice, 0);
}

TEST(Scheduler, FallbackIsDelayedUnlessAlone) {
  ScriptedRunner Runner;
  FakeClock Time;
  Runner.Scripts = {{"fallback", giveUp}, {"verifier", giveUp}};
  Runner.schedule({Fallback}, Time);
  EXPECT_EQ(Time.now(), 0);
  Runner.Scripts["fallback"] = [&](const Limits &Within) {
    EXPECT_EQ(Time.now(), 1);
    EXPECT_EQ(Within.Nice, 3);
    return Answer::unknown("?");
  };
  EXPECT_NE(Runner.schedule({Verifier, Fallback}, Time).find("fallback"),
            std::string::npos);
}

TEST(Scheduler, VerdictDuringTheDelayCancelsTheFallback) {
  struct : FakeClock {
    void sleep(double Seconds, const std::atomic<bool> &Interrupt) override {
      if (Seconds >= 1)
        waitFor(Interrupt);
    }
  } Time;
  ScriptedRunner Runner;
  Runner.Scripts = {{"fallback", mustNotRun}, {"verifier", prove}};
  EXPECT_EQ(Runner.schedule({Fallback, Verifier}, Time), "verifier");
}

/// Returns for how long each client runs in the next \p Seconds.
std::map<int, double> simulate(TimeSharing &Turns, FakeClock &Time,
                               double Seconds) {
  constexpr double Tick = 0.01;
  std::map<int, double> Used;
  for (const double End = Time.now() + Seconds; Time.now() < End;
       Time.advance(Tick))
    for (const int Id : Turns.advance(Time.now()))
      Used[Id] += Tick;
  return Used;
}

TEST(Scheduler, SharesAreEqualWithAnyNumberOfJobs) {
  for (unsigned Jobs = 1; Jobs <= 6; ++Jobs) {
    FakeClock Time;
    TimeSharing Turns(Jobs);
    for (int Id = 0; Id < 5; ++Id)
      Turns.set(Id, 1);
    std::map<int, double> Used = simulate(Turns, Time, 10);
    for (int Id = 0; Id < 5; ++Id)
      EXPECT_NEAR(Used[Id], 2 * std::min(Jobs, 5u), 0.1) << Jobs;
  }
}

TEST(Scheduler, FuzzerAndVerifierBothAdvanceWithOneJob) {
  FakeClock Time;
  TimeSharing Turns(1);
  Turns.set(0,
            TimeSharing::weightOf(planLaunch(Fuzzer, {Fuzzer, Verifier}).Nice));
  Turns.set(
      1, TimeSharing::weightOf(planLaunch(Verifier, {Fuzzer, Verifier}).Nice));
  std::map<int, double> Used = simulate(Turns, Time, 10);
  EXPECT_NEAR(Used[0], 1, 0.1);
  EXPECT_NEAR(Used[1], 9, 0.1);
}

TEST(Scheduler, LatecomerDoesNotCatchUp) {
  FakeClock Time;
  TimeSharing Turns(1);
  Turns.set(0, 1);
  simulate(Turns, Time, 10);
  Turns.set(1, 1);
  EXPECT_NEAR(simulate(Turns, Time, 2)[0], 1, 0.1);
  Turns.remove(1);
  EXPECT_NEAR(simulate(Turns, Time, 2)[0], 2, 0.1);
}

TEST(Scheduler, InterruptedEnginesCountOnlyIfDefinite) {
  ScriptedRunner Runner;
  FakeClock Time;
  const auto AfterStop = [](Answer A) {
    return [A](const Limits &Within) {
      waitFor(*Within.Stop);
      return A;
    };
  };
  Runner.Scripts = {{"fuzzer", AfterStop(Answer::unknown("stopped"))},
                    {"other", AfterStop(EngineAlarm())},
                    {"verifier", prove}};
  EXPECT_EQ(Runner.schedule({Fuzzer, OtherVerifier, Verifier}, Time),
            "verifier other");
}

} // namespace
} // namespace transver
