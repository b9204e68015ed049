//===- Scheduler.cpp - Running engines concurrently -----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/portfolio/Scheduler.h"
#include "driver/support/Limits.h"
#include "llvm/ADT/STLExtras.h"
#include <condition_variable>
#include <mutex>
#include <thread>

using namespace llvm;

namespace transver {

SchedulerClock &systemClock() {
  static struct : SchedulerClock {
    double now() const override {
      return std::chrono::duration<double>(Clock::now().time_since_epoch())
          .count();
    }
    void sleep(double Seconds, const std::atomic<bool> &Interrupt) override {
      const Clock::time_point End = after(Seconds);
      while (secondsLeft({End, 0, &Interrupt}) > 0)
        std::this_thread::sleep_for(std::chrono::milliseconds(5));
    }
  } System;
  return System;
}

Launch planLaunch(const EngineInstance &Instance,
                  ArrayRef<EngineInstance> All) {
  const Capabilities &Caps = Instance.capabilities();
  if (Caps.Scheduling == Priority::Fallback && All.size() > 1)
    return {/*Nice=*/3, /*Delay=*/1};
  if (!Caps.isTester())
    return {/*Nice=*/0, Instance.Delay};
  // Testers find violations early or not at all, so they run at a lower
  // priority than verifiers. If there is no verifier, a low priority would only
  // benefit unrelated processes.
  const bool HasVerifier = any_of(All, [](const EngineInstance &Other) {
    return !Other.capabilities().isTester() &&
           Other.capabilities().Scheduling != Priority::Early;
  });
  return {/*Nice=*/HasVerifier ? 10 : 2, Instance.Delay};
}

std::vector<EngineResult> runEngines(ArrayRef<EngineInstance> Engines,
                                     EngineRunner &Runner, Limits Within,

                                     SchedulerClock &Time) {
  // After a decisive result, wait this long before stopping the other engines,
  // in case one of them is about to contradict that result. An execution needs
  // no second opinion.
  constexpr double GraceSeconds = 0.1;
  std::vector<EngineResult> Results;
  std::mutex Lock; // Guards Results and Running.
  std::condition_variable Finished;
  size_t Running = Engines.size();
  std::atomic<bool> Stop(false), Yield(false);
  if (!Within.Yield)
    Within.Yield = &Yield;
  const std::atomic<bool> *const OuterStop = std::exchange(Within.Stop, &Stop);

  const auto RunOne = [&](const EngineInstance &Instance) {
    const Launch How = planLaunch(Instance, Engines);
    if (How.Delay > 0) {
      Time.sleep(std::min(How.Delay, secondsLeft(Within)), Stop);
      // A replay is under way, and will probably end the query.
      if (Yield)
        Time.sleep(std::min(0.5, secondsLeft(Within)), Stop);
      if (Stop)
        return;
    }
    Limits Own = Within;
    Own.Nice = How.Nice;
    if (Instance.capabilities().Scheduling == Priority::Early &&
        Engines.size() > 1)
      Own.Overdue = Clock::now() + (Own.Deadline - Clock::now()) / 4;
    EngineResult Result = Runner.run(Instance, Own);
    const bool IsDecisive = Runner.isDecisive(Result),
               IsConfirmed = Result.Run.Confirmed;
    if (!Stop || isDefinite(Result.Reply)) {
      std::lock_guard<std::mutex> Held(Lock);
      Results.push_back(std::move(Result));
    }
    if (IsDecisive) {
      if (!IsConfirmed)
        Time.sleep(GraceSeconds, Stop);
      Stop = true;
    }
  };

  std::vector<std::thread> Threads;
  for (const EngineInstance &Instance : Engines) {
    Threads.emplace_back([&, Next = &Instance] {
      RunOne(*Next);
      std::lock_guard<std::mutex> Held(Lock);
      --Running;
      Finished.notify_all();
    });
  }
  if (OuterStop) {
    std::unique_lock<std::mutex> Held(Lock);
    while (!Finished.wait_for(Held, std::chrono::milliseconds(10),
                              [&] { return Running == 0; }))
      if (*OuterStop)
        Stop = true;
  }
  for (std::thread &Thread : Threads)
    Thread.join();
  return Results;
}

} // namespace transver
