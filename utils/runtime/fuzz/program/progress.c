/* SPDX-License-Identifier: Apache-2.0 */
#include "progress.h"
#include "../core/coverage.h"
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

static struct shared unshared;
struct shared *tv_shared = &unshared;
struct progress *tv_progress;

static size_t counter_count;
static unsigned char *sent_counters;

/* FILE is negative for anonymous memory. */
static void *map(size_t size, int file) {
  return mmap(0, size, PROT_READ | PROT_WRITE, MAP_SHARED | (file < 0 ? MAP_ANONYMOUS : 0), file,
              0);
}

int tv_open_progress(void) {
  counter_count = __stop___sancov_cntrs - __start___sancov_cntrs;
  const char *name = getenv("TRANSVER_PROGRESS");
  const size_t size = sizeof *tv_progress + counter_count;
  const int file = name ? open(name, O_RDWR | O_CREAT, 0644) : -1;
  if (file >= 0 && ftruncate(file, (off_t)size))
    return 0;
  tv_progress = map(size, file);
  close(file);
  tv_shared = map(sizeof *tv_shared + counter_count, -1);
  if (tv_progress == MAP_FAILED || tv_shared == MAP_FAILED)
    return 0;
  sent_counters = (unsigned char *)(tv_shared + 1);
  tv_shared->begun = time(0);
  if (tv_progress->counters != counter_count) { /* another build of the program */
    memset(tv_progress->covered, 0, tv_progress->counters = counter_count);
    tv_progress->edges = 0;
  }
  return 1;
}

void tv_send_coverage(void) {
  if (sent_counters)
    memcpy(sent_counters, __start___sancov_cntrs, counter_count);
}

void tv_receive_coverage(void) {
  memcpy(__start___sancov_cntrs, sent_counters, counter_count);
  memset(sent_counters, 0, counter_count); /* The next process may die before it sends any. */
}

int tv_add_coverage(void) {
  const size_t added = tv_merge_coverage(tv_progress->covered, counter_count);
  if (added)
    tv_progress->last_increase = tv_progress->executions;
  tv_progress->edges += added;
  return added != 0;
}

uint64_t tv_next_comparison_limit(void) {
  enum { MIN_TIMEOUTS = 2, UNLIMITED_PERIOD = 512, MIN_LIMIT = 800 };
  return tv_progress->timeouts < MIN_TIMEOUTS || tv_progress->executions % UNLIMITED_PERIOD == 0
             ? UINT64_MAX
             : MIN_LIMIT + 4 * tv_progress->usual_comparisons;
}
