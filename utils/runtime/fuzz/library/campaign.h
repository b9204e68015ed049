/* SPDX-License-Identifier: Apache-2.0 */
/* The files and the memory that this process shares with the other workers and the driver. The
 * workers agree on who examines a fault by claiming keys in a common set. */
#ifndef TRANSVER_FUZZ_LIBRARY_CAMPAIGN_H
#define TRANSVER_FUZZ_LIBRARY_CAMPAIGN_H

#include "../../common/linkage.h"
#include "../core/faults.h"
#include "shared-state.h"
#include <stdio.h>

extern struct CampaignState *campaign RESERVED(campaign);
extern volatile struct CampaignWorker *worker RESERVED(worker);
extern enum CampaignMode mode RESERVED(mode);

/* Sets these variables from the environment. */
void join_campaign(void) RESERVED(join_campaign);

/* Returns true if the driver looks for faults of KIND. */
int is_requested(enum FaultKind kind) RESERVED(is_requested);

/* Opens a file in $TRANSVER_CAMPAIGN for writing, or returns NULL. FORMAT prints its NUMBER. */
FILE *create_file(const char *format, unsigned long long number) RESERVED(create_file);
void write_file(const char *format, unsigned long long number, const void *data, size_t size)
    RESERVED(write_file);

/* Returns true if no process has claimed KEY before. */
int claim(uint64_t key) RESERVED(claim);
int is_claimed(uint64_t key) RESERVED(is_claimed);
/* Returns true the first COUNT times that it is called with KEY. */
int claim_one_of(uint64_t key, unsigned count) RESERVED(claim_one_of);

#endif
