/* SPDX-License-Identifier: Apache-2.0 */
/* The memory that the fuzzing processes of a campaign share with each other and with the driver. It
 * is a mapped file, so it survives a process that dies. */
#ifndef TRANSVER_RUNTIME_SUPERVISOR_SHARED_STATE_H
#define TRANSVER_RUNTIME_SUPERVISOR_SHARED_STATE_H

#include <stdint.h>

enum { CampaignMaxKeys = 1 << 14, CampaignMaxBlocks = 1 << 21, CampaignMaxWorkers = 256 };

/* The inputs that a process runs. */
enum CampaignMode { CampaignCalls, CampaignParsers, CampaignFuzzTargets, CampaignPrograms };

/* How close a basic block is to the change under review. */
enum CampaignProximity {
  CampaignUnchanged,
  CampaignChangedFile,
  CampaignChangedFunction,
  CampaignChangedLine
};

struct CampaignWorker {
  uint64_t Mode, IsPaused; /* Set by the driver. */
  uint64_t Executions, Discoveries;
  uint64_t Proximity; /* The highest that it has reached. */
  /* A hash of the running input, or 0, and the running step. They tell its successor what to avoid.
   */
  uint64_t Input, Step;
  uint64_t Megabytes; /* Its peak of resident memory. */
};

struct CampaignProgress {
  struct CampaignWorker Workers[CampaignMaxWorkers];
  uint64_t Executions, CandidateCount, CoveredBlocks;
  uint64_t MaxMegabytes; /* For all workers together. Set by the driver. */
  /* The value of Executions at the latest new basic block or fault. */
  uint64_t LastDiscovery;
};

struct CampaignState {
  struct CampaignProgress Progress;
  /* A hash set of the faults that have been recorded, and of what has killed a process. */
  uint64_t Keys[CampaignMaxKeys];
  /* These are indexed like SanitizerCoverage's table of basic blocks. */
  uint8_t IsCovered[CampaignMaxBlocks], Proximity[CampaignMaxBlocks];
  /* N if the file candidates/N.reaching has the first input that reached the block, or 0. */
  uint32_t FirstInput[CampaignMaxBlocks];
};

#endif
