/* The memory that the fuzzing processes of a campaign share with each other and with the driver. It
 * is a mapped file, so it survives a process that dies. */
#ifndef TRANSVER_RUNTIME_SUPERVISOR_SHARED_STATE_H
#define TRANSVER_RUNTIME_SUPERVISOR_SHARED_STATE_H

#include <stdint.h>

enum { CampaignMaxKeys = 1 << 14, CampaignMaxBlocks = 1 << 19 };

struct CampaignProgress {
  uint64_t Executions, CandidateCount, CoveredBlocks;
  /* The value of Executions at the latest new basic block or fault. */
  uint64_t LastDiscovery;
};

struct CampaignState {
  struct CampaignProgress Progress;
  /* A hash set of the faults that have been recorded. */
  uint64_t Keys[CampaignMaxKeys];
  /* The address of each basic block, and whether it has been executed. */
  uint64_t BlockCount;
  uint64_t Addresses[CampaignMaxBlocks];
  uint8_t IsCovered[CampaignMaxBlocks];
};

#endif
