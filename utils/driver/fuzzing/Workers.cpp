//===- Workers.cpp - The processes of a campaign --------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/fuzzing/Workers.h"

using namespace llvm;

namespace transver {

std::vector<FuzzWorker> planWorkers(const api::Harness &H, unsigned Jobs) {
  Jobs = std::min<unsigned>(Jobs, CampaignMaxWorkers / 4);
  std::vector<FuzzWorker> Workers;
  const auto Add = [&](CampaignMode Mode, api::EntryKind Kind) {
    if (any_of(H.Steps, [&](const api::Step &S) {
          return S.Entry == Kind && (S.IsParser || Mode != CampaignParsers);
        }))
      Workers.insert(Workers.end(),
                     Workers.empty() ? Jobs
                                     : (Jobs + (Mode != CampaignParsers)) / 2,
                     {Mode});
  };
  Add(CampaignFuzzTargets, api::EntryKind::FuzzTarget);
  const bool HasFuzzTargets = !Workers.empty();
  Add(CampaignPrograms, api::EntryKind::Program);
  Add(CampaignCalls, api::EntryKind::None);
  // The inputs of parsers would be a small part of a corpus of call sequences.
  if (!HasFuzzTargets)
    Add(CampaignParsers, api::EntryKind::None);
  return Workers;
}

void FuzzWorker::update(const CampaignWorker &Reported, double Elapsed) {
  if (std::exchange(Discoveries, Reported.Discoveries) !=
      Reported.Discoveries) {
    LastDiscovery = Seconds;
    ExecutionsAtDiscovery = Reported.Executions;
  }
  // The search for command lines takes the first turns of a program.
  if (Mode != CampaignPrograms || Reported.Executions)
    Seconds += Elapsed;
}

double FuzzWorker::weight(const CampaignWorker &Reported) const {
  // Discoveries elsewhere are of no use to a worker that has reached the change.
  if (Reported.Proximity >= CampaignChangedFunction)
    return Reported.Proximity == CampaignChangedLine ? 6 : 3;
  // An interpreter runs only a few dozen inputs in a second.
  constexpr uint64_t FewExecutions = 500;
  const bool IsProductive =
      Seconds - LastDiscovery < 1 + Seconds / 20 ||
      Reported.Executions - ExecutionsAtDiscovery < FewExecutions;
  return (!IsProductive                 ? 0.125
          : Mode >= CampaignFuzzTargets ? 1
                                        : 0.5) *
         (Reported.Proximity ? 2 : 1);
}

} // namespace transver
