//===- Campaign.h - Fuzzing a library through its harness -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Several libFuzzer processes share a corpus and run until they are stopped; a
// fault does not end them (utils/runtime/fuzz/library). Meanwhile the driver
// confirms their candidates (Triage.h). The corpus is kept in the cache.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_FUZZING_CAMPAIGN_H
#define TRANSVER_DRIVER_FUZZING_CAMPAIGN_H

#include "driver/fuzzing/LineCoverage.h"
#include "driver/fuzzing/Triage.h"

namespace transver {

struct CampaignOptions {
  Limits Within;
  /// Building and confirming may go on after Within.Deadline, but not after this.
  Clock::time_point HardDeadline = Clock::time_point::max();
  unsigned Jobs = 1;
  /// From this time on, the campaign ends if its coverage has stalled.
  Clock::time_point EarliestEnd;
  std::vector<std::string> Automata; ///< Plugin options for further oracles.
  /// Returns true for the names of the properties to check.
  std::function<bool(llvm::StringRef)> IsRequested;
  /// Those of them that are checked only in the files that Reviewed changes, and
  /// there not in UnchangedFunctions.
  std::vector<llvm::StringRef> OnlyInChange;
  std::set<std::string> UnchangedFunctions;
  std::function<bool(const LibraryBug &)> IsWanted; ///< Filters the faults.
  /// If set, receives each certain bug as soon as it is confirmed.
  std::function<void(const LibraryBug &)> OnBug;
  OldFaults Old; ///< They are no errors.
  /// If set, the search is directed at this change.
  Change *Reviewed = nullptr;
  /// Otherwise it is directed at these lines, by canonical path.
  std::map<std::string, std::vector<Lines>> Targets;
  std::string CorpusDir; ///< Where the corpus is kept between runs, or empty.
};

struct CampaignResult {
  std::vector<LibraryBug> Bugs;
  LineCoverage Coverage;
  uint64_t Executions = 0;
  double Seconds = 0;
  std::set<std::string> Problems; ///< Failures of the harness itself.
};

/// Fuzzes \p L. Removes the steps that cannot be built from its harness. Fails
/// if the fuzzer cannot be built or started.
llvm::Expected<CampaignResult> runCampaign(const CheckRequest &Request,
                                           Library &L,
                                           const CampaignOptions &Options);

} // namespace transver

#endif
