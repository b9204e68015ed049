/* The runtime of utils/engines/loops/analysis/Audit.h. Appends to $AUDIT_LOG, or else prints to standard error. */
#include <errno.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

struct state {
  __int128 previous[8];
  int arrivals, has_failed;
};

static void report_once(const char *where, int is_violated) {
  static const char *seen[2][65521];
  const char **slot = &seen[is_violated][(uintptr_t)where % 65521];
  if (*slot == where)
    return;
  *slot = where;
  const int saved = errno;
  const char *log = getenv("AUDIT_LOG");
  const int file = log ? open(log, O_WRONLY | O_APPEND | O_CREAT, 0644) : dup(2);
  dprintf(file, "%s: %s\n", where, is_violated ? "violated" : "audited");
  close(file);
  errno = saved;
}

/* A proof claims nothing about the first iteration, or about the last complete one. */
void __transver_rank(struct state *s, int is_first, const char *where, int count, const __int128 *values) {
  s->arrivals = is_first ? 1 : s->arrivals + (s->arrivals < 4);
  if (s->arrivals == 4)
    report_once(where, 0);
  if (s->arrivals == 4 && s->has_failed)
    report_once(where, 1);
  int i = 0;
  while (!is_first && i < count && values[i] == s->previous[i])
    i++;
  s->has_failed = !is_first && (i == count || values[i] > s->previous[i]);
  memcpy(s->previous, values, count * sizeof *values);
}

uint64_t __transver_peek(uint64_t address, int size) {
  uint64_t value = 0;
  if (address >= 65536)
    memcpy(&value, (void *)address, size);
  return value;
}
