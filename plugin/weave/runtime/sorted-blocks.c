/* SPDX-License-Identifier: Apache-2.0 */
/* A block set for the native profile: an array of blocks sorted by address,
 * including removed ones. */
#include "holes.h"

/*- all */
extern void *__transver_rt_realloc(void *, SIZE) __asm__("realloc");
struct SET_block { WORD at, size; int gone; };
__attribute__((weak)) struct SET_block *SET_all;
__attribute__((weak)) SIZE SET_n, SET_room;
__attribute__((weak)) char SET_busy;
__attribute__((weak)) void SET_lock(void) { while (__atomic_test_and_set(&SET_busy, 2)); }
__attribute__((weak)) void SET_unlock(void) { __atomic_clear(&SET_busy, 3); }
__attribute__((weak)) SIZE SET_above(WORD at) {
  SIZE low = 0, high = SET_n;
  while (low < high) {
    SIZE middle = (low + high) / 2;
    if (SET_all[middle].at <= at) low = middle + 1; else high = middle;
  }
  return low;
}
__attribute__((weak)) void SET_ADD(void *at, WORD size) {
  SIZE i, first, last;
  SET_lock();
  first = last = SET_above((WORD)at);
  while (first > 0 && ((WORD)at - SET_all[first - 1].at < SET_all[first - 1].size || SET_all[first - 1].at == (WORD)at)) first--;
  while (last < SET_n && SET_all[last].at - (WORD)at < size) last++;
  if (SET_n == SET_room) SET_all = (struct SET_block *)__transver_rt_realloc(SET_all, (SET_room = 2 * SET_room + 256) * sizeof *SET_all);
  if (first == last) {
    for (i = SET_n++; i > first; i--) SET_all[i] = SET_all[i - 1];
  } else {
    for (i = last; i < SET_n; i++) SET_all[first + 1 + i - last] = SET_all[i];
    SET_n -= last - first - 1;
  }
  SET_all[first].at = (WORD)at;
  SET_all[first].size = size;
  SET_all[first].gone = 0;
  SET_unlock();
}
__attribute__((weak)) void SET_REMOVE(WORD at) {
  SIZE i;
  SET_lock();
  i = SET_above(at);
  if (i > 0 && SET_all[i - 1].at == at) SET_all[i - 1].gone = 1;
  SET_unlock();
}
__attribute__((weak)) int SET_WITHIN(WORD base, WORD at, WORD size) {
  WORD of[3];
  SIZE i, k;
  int good = 1;
  of[0] = base; of[1] = at; of[2] = at + size - 1;
  SET_lock();
  for (k = 0; k < 3; k++) {
    i = SET_above(of[k]);
    if (i > 0 && of[k] - SET_all[i - 1].at < SET_all[i - 1].size + (k == 0))
      good &= !SET_all[i - 1].gone && size <= SET_all[i - 1].size && at - SET_all[i - 1].at <= SET_all[i - 1].size - size;
  }
  SET_unlock();
  return good;
}
