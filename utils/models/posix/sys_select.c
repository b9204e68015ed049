/* SPDX-License-Identifier: Apache-2.0 */
/* <sys/select.h> */
#include "models.h"
#include <sys/select.h>

/* Keeps an arbitrary subset of FILES and returns the number of nonzero words. The kernel neither
 * changes nor counts the words after the first LIMIT descriptors. */
static int keep_some(fd_set *files, int limit) {
  enum { size = sizeof(fd_set) / sizeof(long) };
  if (!files)
    return 0;
  long some[size], *requested = (long *)files;
  int count = 0;
  __VERIFIER_nondet_memory(some, sizeof some);
  for (unsigned i = 0; i < size; i++) {
    requested[i] &= some[i];
    count += requested[i] != 0 && (int)(i * 8 * sizeof(long)) < limit;
  }
  return count;
}
static int ready(int limit, fd_set *reading, fd_set *writing, fd_set *others) {
  if (__VERIFIER_nondet_bool())
    return __model_fail(-1);
  const int words =
      keep_some(reading, limit) + keep_some(writing, limit) + keep_some(others, limit);
  return words ? (int)__model_within(words, words * 64) : 0;
}
int select(int count, fd_set *__restrict reading, fd_set *__restrict writing,
           fd_set *__restrict others, struct timeval *__restrict time) {
  if (time)
    __model_bytes(time, sizeof *time);
  return ready(count, reading, writing, others);
}
int pselect(int count, fd_set *__restrict reading, fd_set *__restrict writing,
            fd_set *__restrict others, const struct timespec *__restrict time,
            const sigset_t *__restrict mask) {
  return ready(count, reading, writing, others);
}
long __fdelt_chk(long file) { return file / (long)(8 * sizeof(long)); }
