/* SPDX-License-Identifier: Apache-2.0 */
#include "campaign.h"
#include "../core/comparisons.h"
#include "../core/supervisor.h"
#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

struct CampaignState *campaign;
volatile struct CampaignWorker *worker;
enum CampaignMode mode;
static const char *directory, *requested_faults;

void join_campaign(void) {
  char path[PATH_MAX];
  directory = getenv("TRANSVER_CAMPAIGN");
  requested_faults = getenv("TRANSVER_FAULTS");
  snprintf(path, sizeof path, "%s/state", directory);
  const int file = open(path, O_RDWR);
  campaign = mmap(NULL, sizeof *campaign, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  tv_require_to_start(campaign != MAP_FAILED);
  close(file); /* The library may take any integer argument for a descriptor. */
  worker = &campaign->Progress.Workers[atoi(getenv("TRANSVER_WORKER"))];
  mode = worker->Mode;
}

int is_requested(enum FaultKind kind) { return strstr(requested_faults, FaultNames[kind]) != NULL; }

FILE *create_file(const char *format, unsigned long long number) {
  char name[64], path[PATH_MAX];
  snprintf(name, sizeof name, format, number);
  snprintf(path, sizeof path, "%s/%s", directory, name);
  return fopen(path, "w");
}

void write_file(const char *format, unsigned long long number, const void *data, size_t size) {
  FILE *file = create_file(format, number);
  if (!file)
    return;
  fwrite(data, 1, size, file);
  fclose(file);
}

int claim(uint64_t key) {
  key |= 1;
  for (unsigned probe = 0; probe < 64; probe++) {
    const uint64_t old = __sync_val_compare_and_swap(
        &campaign->Keys[((key >> 32) + probe) % CampaignMaxKeys], 0, key);
    if (!old || old == key)
      return !old;
  }
  return 0;
}

int is_claimed(uint64_t key) {
  key |= 1;
  for (unsigned probe = 0; probe < 64; probe++) {
    const uint64_t old = campaign->Keys[((key >> 32) + probe) % CampaignMaxKeys];
    if (!old || old == key)
      return old == key;
  }
  return 0;
}

int claim_one_of(uint64_t key, unsigned count) {
  while (count--)
    if (claim(tv_mix(key, count)))
      return 1;
  return 0;
}
