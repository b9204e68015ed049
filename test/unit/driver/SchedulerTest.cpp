//===- SchedulerTest.cpp - Tests for running engines concurrently ---------===//

#include "FakeEngines.h"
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
                       unsigned MaxParallel, SchedulerClock &Time) {
    std::vector<std::string> Names;
    for (const EngineResult &R : runEngines(
             Engines, *this, {Clock::time_point::max()}, MaxParallel, Time))
      Names.push_back(R.Producer.Name);
    return llvm::join(Names, " ");
  }
};

Answer prove(const Limits &) { return Answer::proof(); }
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
  Runner.schedule({Fallback}, 1, Time);
  EXPECT_EQ(Time.now(), 0);
  Runner.Scripts["fallback"] = [&](const Limits &Within) {
    EXPECT_EQ(Time.now(), 1);
    EXPECT_EQ(Within.Nice, 3);
    return Answer::unknown("?");
  };
  EXPECT_EQ(Runner.schedule({Verifier, Fallback}, 1, Time),
            "verifier fallback");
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
  EXPECT_EQ(Runner.schedule({Fallback, Verifier}, 2, Time), "verifier");
}

TEST(Scheduler, VerdictCancelsWaitingEngines) {
  ScriptedRunner Runner;
  FakeClock Time;
  Runner.Scripts = {
      {"fuzzer", giveUp}, {"verifier", prove}, {"other", mustNotRun}};
  EXPECT_EQ(Runner.schedule({Fuzzer, Verifier, OtherVerifier}, 1, Time),
            "fuzzer verifier");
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
                    {"other", AfterStop(Answer::alarm())},
                    {"verifier", prove}};
  EXPECT_EQ(Runner.schedule({Fuzzer, OtherVerifier, Verifier}, 3, Time),
            "verifier other");
}

} // namespace
} // namespace transver
