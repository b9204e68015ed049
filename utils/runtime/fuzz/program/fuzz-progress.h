/* SPDX-License-Identifier: Apache-2.0 */
/* Counts executions and covered edges, in the file that TRANSVER_PROGRESS names, if any. The driver
 * shows the counts, and a later run of the same executable continues them. Part of fuzz.c. */
#ifndef TRANSVER_FUZZ_PROGRESS_H
#define TRANSVER_FUZZ_PROGRESS_H

static struct {
  /* FuzzingProgress::read() depends on these three. */
  unsigned long long executions, edges, last_increase;
  unsigned long long counters, timeouts;
  unsigned long long usual_comparisons; /* a moving average over the complete executions */
  unsigned char covered[]; /* 0xff for each counter that was ever nonzero */
} *progress;

/* Returns whether it succeeded. */
static int open_progress(void) {
  const char *name = getenv("TRANSVER_PROGRESS");
  const size_t size = sizeof *progress + counter_count();
  const int file = name ? open(name, O_RDWR | O_CREAT, 0644) : -1;
  if (file >= 0 && ftruncate(file, (off_t)size))
    return 0;
  progress =
      mmap(0, size, PROT_READ | PROT_WRITE, MAP_SHARED | (file < 0 ? MAP_ANONYMOUS : 0), file, 0);
  close(file);
  if (progress == MAP_FAILED)
    return 0;
  if (progress->counters != counter_count()) { /* another build of the program */
    memset(progress->covered, 0, progress->counters = counter_count());
    progress->edges = 0;
  }
  return 1;
}

/* Adds the coverage of the last execution. Returns whether it has a new edge. */
static int add_coverage(void) {
  typedef unsigned long long __attribute__((aligned(1), may_alias)) word;
  const unsigned long long before = progress->edges;
  const size_t count = counter_count();
  for (size_t i = 0; i < count; i++) {
    if (i + 8 <= count &&
        !(*(word *)(__start___sancov_cntrs + i) & ~*(word *)(progress->covered + i))) {
      i += 7;
    } else if (__start___sancov_cntrs[i] && !progress->covered[i]) {
      progress->covered[i] = 0xff;
      progress->edges++;
      progress->last_increase = progress->executions;
    }
  }
  return progress->edges > before;
}

#ifdef TRANSVER_WORDS
static size_t usual_size_limit(void) {
#ifdef TRANSVER_TASK
  return MAX_TEXT;
#else
  return 128 + progress->executions / 20;
#endif
}
#endif

/* Returns the number of comparisons after which to abandon the next execution. Interactive programs
 * often spin at the end of their input, and waiting for the timer would allow only 25 executions
 * per second. Some executions stay unlimited, for bugs that take many iterations. */
static unsigned long long comparison_limit(void) {
  enum { MIN_TIMEOUTS = 2, UNLIMITED_PERIOD = 512, MIN_LIMIT = 800 };
  return progress->timeouts < MIN_TIMEOUTS || progress->executions % UNLIMITED_PERIOD == 0
             ? -1ull
             : MIN_LIMIT + 4 * progress->usual_comparisons;
}

#endif
