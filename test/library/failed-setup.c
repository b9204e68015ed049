// A caller must not go on after the set-up has reported a failure.
// RUN: %open %fuzz --max-runs 3000 %s | grep 'warning: .*after its set-up has failed'
#include <stdlib.h>

static int has_lock, *lock;
int use_threads(void) {
  has_lock = 1;
  if (!lock)
    lock = calloc(1, sizeof *lock);
  return lock ? 0 : -1;
}
int is_locked(void) { return has_lock && *lock; }
