/* SPDX-License-Identifier: Apache-2.0 */
/* A block set for the native profile: a hash table of all blocks, keyed by
 * address, and a conservative reachability search for leaks. */
#include "holes.h"
#define ASKED /* Reports the leaked block, with explain=yes. */
void SET_globals(void);

/*- all */
extern void *__transver_rt_malloc(SIZE) __asm__("malloc");
extern void *__transver_rt_realloc(void *, SIZE) __asm__("realloc");
extern void __transver_rt_free(void *) __asm__("free");
extern void __transver_rt_sort(void *, SIZE, SIZE, int (*)(const void *, const void *)) __asm__("qsort");
struct SET_block { struct SET_block *next, *work; const volatile char *at; WORD size; int kept, reached; };
struct SET_range { const volatile void *at; WORD size; };
struct SET_unit { struct SET_unit *next; void (*globals)(void); };
__attribute__((weak)) struct SET_block *SET_table[8192], **SET_sorted, *SET_work;
__attribute__((weak)) struct SET_range *SET_root, *SET_frame;
__attribute__((weak)) struct SET_unit *SET_units;
__attribute__((weak)) SIZE SET_n, SET_roots, SET_root_room, SET_frames, SET_frame_room;
__attribute__((weak)) char SET_busy;
__attribute__((weak)) void SET_lock(void) { while (__atomic_test_and_set(&SET_busy, 2)); }
__attribute__((weak)) void SET_unlock(void) { __atomic_clear(&SET_busy, 3); }
__attribute__((weak)) struct SET_block **SET_find(WORD at) {
  struct SET_block **b = &SET_table[(at >> 4) % 8192];
  while (*b && (WORD)(*b)->at != at) b = &(*b)->next;
  return b;
}
__attribute__((weak)) void SET_ADD(void *at, WORD size) {
  struct SET_block **b;
  SET_lock();
  b = SET_find((WORD)at);
  if (!*b) {
    *b = (struct SET_block *)__transver_rt_malloc(sizeof **b);
    (*b)->next = 0;
    SET_n++;
  }
  (*b)->at = (const volatile char *)at;
  (*b)->size = size;
  (*b)->kept = (*b)->reached = 0;
  SET_unlock();
}
__attribute__((weak)) void SET_REMOVE(WORD at) {
  struct SET_block **b, *old;
  SET_lock();
  b = SET_find(at);
  if ((old = *b)) {
    *b = old->next;
    SET_n--;
    __transver_rt_free(old);
  }
  SET_unlock();
}
__attribute__((weak)) int SET_HAS(WORD at) {
  int found;
  SET_lock();
  found = *SET_find(at) != 0;
  SET_unlock();
  return found;
}
__attribute__((weak)) void SET_KEEP(WORD at) {
  SIZE i;
  struct SET_block *b;
  SET_lock();
  for (i = 0; i < 8192; i++)
    for (b = SET_table[i]; b; b = b->next)
      if (at - (WORD)b->at <= b->size) b->kept = 1;
  SET_unlock();
}
__attribute__((weak)) int SET_order(const void *a, const void *b) {
  WORD x = (WORD)(*(struct SET_block *const *)a)->at, y = (WORD)(*(struct SET_block *const *)b)->at;
  return (x > y) - (x < y);
}
__attribute__((weak)) void SET_reach(struct SET_block *b) {
  if (!b->reached) { b->reached = 1; b->work = SET_work; SET_work = b; }
}
__attribute__((weak)) void SET_scan(const volatile void *p, WORD size) {
  WORD k, v;
  for (k = 0; k + sizeof v <= size; k += sizeof v) {
    SIZE low = 0, high = SET_n;
    __builtin_memcpy(&v, (const char *)p + k, sizeof v);
    while (low < high) {
      SIZE middle = (low + high) / 2;
      if ((WORD)SET_sorted[middle]->at <= v) low = middle + 1; else high = middle;
    }
    for (; low > 0 && v - (WORD)SET_sorted[low - 1]->at <= SET_sorted[low - 1]->size; low--) SET_reach(SET_sorted[low - 1]);
  }
}
__attribute__((weak)) int SET_LOST(void) {
  SIZE i, n = 0;
  int lost = 0;
  struct SET_block *b;
  struct SET_unit *u;
  SET_lock();
  SET_sorted = (struct SET_block **)__transver_rt_malloc((SET_n + 1) * sizeof *SET_sorted);
  for (i = 0; i < 8192; i++)
    for (b = SET_table[i]; b; b = b->next) { SET_sorted[n++] = b; b->reached = 0; }
  __transver_rt_sort(SET_sorted, n, sizeof *SET_sorted, SET_order);
  SET_work = 0;
  for (i = 0; i < n; i++) if (SET_sorted[i]->kept) SET_reach(SET_sorted[i]);
  for (u = SET_units; u; u = u->next) u->globals();
  for (i = 0; i < SET_roots; i++) SET_scan(SET_root[i].at, SET_root[i].size);
  for (i = 0; i < SET_frames; i++) if (SET_frame[i].at) SET_scan(SET_frame[i].at, SET_frame[i].size);
  while ((b = SET_work)) { SET_work = b->work; SET_scan(b->at, b->size); }
  for (i = 0; i < n; i++) if (!SET_sorted[i]->reached) { ASKED lost = 1; }
  __transver_rt_free(SET_sorted);
  SET_unlock();
  return lost;
}
__attribute__((weak)) void SET_ROOT(const volatile void *p, WORD size) {
  SIZE i;
  for (i = 0; i < SET_roots; i++) if (SET_root[i].at == p) return;
  if (SET_roots == SET_root_room) SET_root = (struct SET_range *)__transver_rt_realloc(SET_root, (SET_root_room = 2 * SET_root_room + 64) * sizeof *SET_root);
  SET_root[SET_roots].at = p;
  SET_root[SET_roots++].size = size;
}
__attribute__((weak)) void SET_PUSH(const volatile void *p, WORD size) {
  SIZE i;
  for (i = SET_frames; p && i > 0 && SET_frame[i - 1].at; i--) if (SET_frame[i - 1].at == p) { SET_frame[i - 1].size = size; return; }
  if (SET_frames == SET_frame_room) SET_frame = (struct SET_range *)__transver_rt_realloc(SET_frame, (SET_frame_room = 2 * SET_frame_room + 64) * sizeof *SET_frame);
  SET_frame[SET_frames].at = p;
  SET_frame[SET_frames++].size = size;
}
__attribute__((weak)) void SET_LEAVE(void) {
  while (SET_frames > 0 && SET_frame[SET_frames - 1].at) SET_frames--;
  if (SET_frames > 0) SET_frames--;
}

/*- register: must follow the unit's SET_globals. */
__attribute__((constructor)) static void SET_register(void) {
  static struct SET_unit unit;
  unit.globals = SET_globals;
  unit.next = SET_units;
  SET_units = &unit;
}
