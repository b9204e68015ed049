//===- WorkerSchedule.h - Dividing the cores among fuzzers ------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Fuzz targets, programs and generated calls run in separate processes, of which
// there may be more than cores. Restarting one would repeat its corpus, so they
// are paused instead, and take turns by stride scheduling (Waldspurger and Weihl,
// 1995). A process gets a larger share if it runs the project's own entry points,
// if it has recently found new code, and if it reaches the change under review.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_FUZZING_WORKERSCHEDULE_H
#define TRANSVER_DRIVER_FUZZING_WORKERSCHEDULE_H

#include "harness/api/Harness.h"
#include "runtime/fuzz/library/shared-state.h"

namespace transver {

class WorkerSchedule {
public:
  /// \p H must have a step.
  WorkerSchedule(const api::Harness &H, unsigned Jobs);

  size_t size() const { return Workers.size(); }
  CampaignMode modeOf(size_t I) const { return Workers[I].Mode; }
  bool isRunning(size_t I) const { return Workers[I].IsRunning; }
  /// Returns true if each process that takes turns has had time to stall.
  bool haveAllRun() const;

  /// Charges \p Seconds to the running processes, and chooses the next ones.
  void advance(const CampaignProgress &Progress, double Seconds);
  /// Gives no more turns to a process that cannot be restarted.
  void retire(size_t I);

private:
  struct Worker {
    CampaignMode Mode;
    bool IsRunning = false;
    double Pass = 0; ///< The weighted time that it has used.
    double Seconds = 0, LastDiscovery = 0; ///< On its own clock.
    uint64_t Discoveries = 0;
  };
  std::vector<Worker> Workers;
  const unsigned Jobs;
};

} // namespace transver

#endif
