//===- WorkerSchedule.cpp - Dividing the cores among fuzzers --------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/fuzzing/WorkerSchedule.h"
#include <cmath>

using namespace llvm;

namespace transver {

WorkerSchedule::WorkerSchedule(const api::Harness &H, unsigned Jobs)
    : Jobs(std::min<unsigned>(Jobs, CampaignMaxWorkers / 4)) {
  const auto Add = [&](CampaignMode Mode, api::EntryKind Kind) {
    if (any_of(H.Steps, [&](const api::Step &S) {
          return S.Entry == Kind && (S.IsParser || Mode != CampaignParsers);
        }))
      Workers.insert(Workers.end(),
                     Workers.empty()
                         ? this->Jobs
                         : (this->Jobs + (Mode != CampaignParsers)) / 2,
                     {Mode});
  };
  Add(CampaignFuzzTargets, api::EntryKind::FuzzTarget);
  const bool HasFuzzTargets = !Workers.empty();
  Add(CampaignPrograms, api::EntryKind::Program);
  Add(CampaignCalls, api::EntryKind::None);
  // The inputs of parsers would be a small part of a corpus of call sequences.
  if (!HasFuzzTargets)
    Add(CampaignParsers, api::EntryKind::None);
  advance({}, 0);
}

bool WorkerSchedule::haveAllRun() const {
  return size() <= Jobs || all_of(Workers, [](const Worker &W) {
           return W.Seconds > 1 + 2 * W.LastDiscovery || std::isinf(W.Pass);
         });
}

void WorkerSchedule::retire(size_t I) { Workers[I].Pass = INFINITY; }

void WorkerSchedule::advance(const CampaignProgress &Progress, double Seconds) {
  std::vector<std::pair<double, size_t>> Order;
  for (size_t I = 0; I < size(); ++I) {
    Worker &W = Workers[I];
    const CampaignWorker &Reported = Progress.Workers[I];
    if (std::exchange(W.Discoveries, Reported.Discoveries) !=
        Reported.Discoveries)
      W.LastDiscovery = W.Seconds;
    const bool IsProductive = W.Seconds - W.LastDiscovery < 1 + W.Seconds / 20;
    double Weight = !IsProductive ? 1 : W.Mode >= CampaignFuzzTargets ? 8 : 4;
    // Discoveries elsewhere are of no use to a worker that has reached the change.
    if (Reported.Proximity >= CampaignChangedFunction)
      Weight = Reported.Proximity == CampaignChangedLine ? 48 : 24;
    else if (Reported.Proximity)
      Weight *= 2;
    if (std::exchange(W.IsRunning, false)) {
      // The search for command lines takes the first turns of a program.
      if (W.Mode != CampaignPrograms || Reported.Executions)
        W.Seconds += Seconds;
      W.Pass += Seconds / Weight;
    }
    Order.emplace_back(W.Pass, I);
  }
  llvm::sort(Order);
  for (size_t I = 0; I < Jobs && I < size(); ++I)
    Workers[Order[I].second].IsRunning = true;
}

} // namespace transver
