//===- FakeEngines.h - Engines and a clock for tests ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_TEST_UNIT_DRIVER_FAKEENGINES_H
#define TRANSVER_TEST_UNIT_DRIVER_FAKEENGINES_H

#include "driver/portfolio/Scheduler.h"
#include <mutex>

namespace transver {

/// An engine that has only a name and capabilities.
class FakeEngine final : public Engine {
public:
  FakeEngine(const char *Name, Technique Method,
             Priority Scheduling = Priority::Normal)
      : Engine(Name, "") {
    Caps.Method = Method;
    Caps.Scheduling = Scheduling;
  }
  Answer run(llvm::StringRef, Session &) const override { return {}; }
  operator EngineInstance() const { return {this, "", name().str()}; }
};

inline const FakeEngine Verifier("verifier", Technique::Analysis),
    OtherVerifier("other", Technique::Analysis),
    Fuzzer("fuzzer", Technique::Fuzzing),
    Enumerator("enumerator", Technique::Enumeration),
    Analyzer("analyzer", Technique::Analysis, Priority::Early),
    Fallback("fallback", Technique::Analysis, Priority::Fallback);

/// A clock that advances only in sleep() and advance(), without blocking.
class FakeClock : public SchedulerClock {
public:
  double now() const override {
    std::lock_guard<std::mutex> Held(Lock);
    return Now;
  }
  void sleep(double Seconds, const std::atomic<bool> &) override {
    advance(Seconds);
  }
  void advance(double Seconds) {
    std::lock_guard<std::mutex> Held(Lock);
    Now += Seconds;
  }

private:
  mutable std::mutex Lock;
  double Now = 0;
};

} // namespace transver

#endif
