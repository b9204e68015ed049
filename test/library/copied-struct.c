// A struct that is copied whole is no array, although a count follows it.
// RUN: %open %fuzz --max-runs 1000 %s | grep 'set_limits.*100 % of lines'
#include <string.h>
#include <sys/time.h>

static struct timeval limit;
static int calls;
void set_limits(const struct timeval *interval, int max_count) {
  memcpy(&limit, interval, sizeof(struct timeval));
  calls = max_count;
}
