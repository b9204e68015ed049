//===- Workers.h - The processes of a campaign ------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Fuzz targets, programs and generated calls run in separate processes, of which
// there may be more than cores. Restarting one would repeat its corpus, so they
// are paused instead, and take turns (support/TimeSharing.h). A process gets a
// larger share if it runs the project's own entry points, if it has recently found
// new code, and if it reaches the change under review.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_FUZZING_WORKERS_H
#define TRANSVER_DRIVER_FUZZING_WORKERS_H

#include "harness/api/Harness.h"
#include "runtime/fuzz/library/shared-state.h"

namespace transver {

struct FuzzWorker {
  CampaignMode Mode;
  double Seconds = 0, LastDiscovery = 0; ///< On its own clock.
  uint64_t Discoveries = 0, ExecutionsAtDiscovery = 0;

  /// Notes its progress after it has run for another \p Elapsed seconds.
  void update(const CampaignWorker &Reported, double Elapsed);
  /// Returns its share of the time, where 1 is that of a productive fuzz target.
  double weight(const CampaignWorker &Reported) const;
  bool hasHadTimeToStall() const { return Seconds > 1 + 2 * LastDiscovery; }
};

/// Returns the workers for \p H, which must have a step, on \p Jobs cores.
std::vector<FuzzWorker> planWorkers(const api::Harness &H, unsigned Jobs);

} // namespace transver

#endif
