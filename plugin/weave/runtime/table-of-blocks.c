/* SPDX-License-Identifier: Apache-2.0 */
/* A block set for verifiers: a bounded table of all blocks, and a reachability
 * search for leaks. Addresses are stored as pointers, so that a verifier can
 * dereference them. A block takes the first free slot and never moves. Symbolic
 * execution thus knows which slots are unused on all paths, and skips them. */
#include "holes.h"
#define ASKED   /* Reports the leaked block, with explain=yes. */
#define STRIDE 16
#define PERBLOCK 8
#define PERVARIABLE 8
#define LIMIT
#define GLOBALS /* Scans each global variable of the unit. */

/*- state */
LINKAGE char *SET_at[ROOM]; LINKAGE WORD SET_size[ROOM];
LINKAGE char SET_used[ROOM], SET_kept[ROOM], SET_reached[ROOM]; LINKAGE int SET_full = 0;

/*- ADD: an allocator's body may call another allocator, so avoid
 * duplicates. */
static void SET_ADD(void *at, WORD size) {
  unsigned i;
  for (i = 0; i < ROOM; i++) { if (!SET_used[i]) goto add; if ((WORD)SET_at[i] == (WORD)at) SET_at[i] = 0; }
  add: for (i = 0; i < ROOM; i++) if (!SET_at[i]) { SET_at[i] = (char *)at; SET_size[i] = size; SET_kept[i] = 0; SET_used[i] = 1; return; }
  SET_full = 1;
}

/*- REMOVE */
static void SET_REMOVE(WORD at) {
  unsigned i;
  for (i = 0; i < ROOM; i++) { if (!SET_used[i]) return; if ((WORD)SET_at[i] == at) SET_at[i] = 0; }
}

/*- HAS */
static int SET_HAS(WORD at) {
  unsigned i;
  for (i = 0; i < ROOM; i++) { if (!SET_used[i]) return SET_full; if (at && (WORD)SET_at[i] == at) return 1; }
  return SET_full;
}

/*- KEEP */
static void SET_KEEP(WORD at) {
  unsigned i;
  for (i = 0; i < ROOM; i++) { if (!SET_used[i]) return; SET_kept[i] |= at - (WORD)SET_at[i] <= SET_size[i]; }
}

/*- roots: the roots of the search. SET_root holds static local variables;
 * SET_frame holds automatic variables, with a null entry before each stack
 * frame. */
LINKAGE struct SET_range { const volatile void *at; WORD size; } SET_root[ROOM]; LINKAGE unsigned SET_roots = 0;
LINKAGE OWN struct SET_range SET_frame[ROOM];
LINKAGE OWN unsigned SET_frames;

/*- scanners: declarations for the check */
static void SET_scan(const volatile void *p, WORD size);
static void SET_scan_up_to(const volatile void *p, WORD size, unsigned strides);
static void SET_globals(void);

/*- LOST: a block is unreached (0), reached (1) or scanned (2). The one that is
 * reached last need not be scanned. */
static void SET_scan_next(void) {
  const char *at = 0;
  WORD size = 0;
  unsigned i;
  for (i = 0; i < ROOM; i++) {
    if (!SET_used[i]) goto scan;
    if (SET_reached[i] == 1 && !at) at = SET_at[i], size = SET_size[i], SET_reached[i] = 2;
  }
  scan: if (at) SET_scan_up_to(at, size, PERBLOCK);
}
static int SET_LOST(void) {
  unsigned i;
  if (SET_full) return 0;
  for (i = 0; i < ROOM; i++) { if (!SET_used[i]) goto roots; SET_reached[i] = SET_at[i] ? SET_kept[i] : 2; }
  roots: SET_globals();
  for (i = 0; i < SET_roots; i++) if (SET_root[i].at) SET_scan(SET_root[i].at, SET_root[i].size);
  for (i = 0; i < SET_frames; i++) if (SET_frame[i].at) SET_scan(SET_frame[i].at, SET_frame[i].size);
  for (i = 0; i < ROOM; i++) { if (!SET_used[i]) goto check; if (i) SET_scan_next(); }
  check: for (i = 0; i < ROOM; i++) { if (!SET_used[i]) return 0; if (!SET_reached[i]) { ASKED return 1; } }
  return 0;
}

/*- stride: marks what the words of one stride point to. Returns true if a block
 * is still unreached. */
static int SET_stride_scan(void *const volatile *p, WORD words) {
  WORD v[STRIDE];
  unsigned i, i1;
  int is_open = 0, hit;
  for (i = 0; i < STRIDE; i++) v[i] = i < words ? (WORD)p[i] : 0;
  for (i = 0; i < ROOM; i++) {
    if (!SET_used[i]) return is_open;
    hit = 0;
    for (i1 = 0; i1 < STRIDE; i1++) hit |= v[i1] - (WORD)SET_at[i] <= SET_size[i];
    SET_reached[i] += hit && !SET_reached[i];
    is_open |= !SET_reached[i];
  }
  return is_open;
}

/*- scan: CBMC stops at LIMIT, after the given number of strides. Other tools go on. */
static void SET_scan_up_to(const volatile void *p, WORD size, unsigned strides) {
  WORD k = 0, words = size / sizeof(void *);
  unsigned i;
  if (SET_used[0]) for (;;) {
    for (i = 0; i < strides; i++) if (!SET_stride_scan((void *const volatile *)p + k, words - k) || (k += STRIDE) >= words) return;
    LIMIT
  }
}
static void SET_scan(const volatile void *p, WORD size) { SET_scan_up_to(p, size, PERVARIABLE); }

/*- globals */
static void SET_globals(void) { GLOBALS }

/*- ROOT */
static void SET_ROOT(const volatile void *p, WORD size) {
  unsigned i;
  for (i = 0; i < SET_roots; i++) if (SET_root[i].at == p) return;
  if (SET_roots == ROOM) { SET_full = 1; return; }
  SET_root[SET_roots].at = p; SET_root[SET_roots].size = size; SET_roots++;
}

/*- PUSH */
static void SET_PUSH(const volatile void *p, WORD size) {
  unsigned i;
  int is_own = p != 0;
  for (i = 0; i < (is_own ? SET_frames : 0); i++) {
    is_own = SET_frame[SET_frames - 1 - i].at != 0;
    if (SET_frame[SET_frames - 1 - i].at == p) { SET_frame[SET_frames - 1 - i].size = size; return; }
  }
  if (SET_frames == ROOM) { SET_full = 1; return; }
  SET_frame[SET_frames].at = p; SET_frame[SET_frames].size = size; SET_frames++;
}

/*- LEAVE */
static void SET_LEAVE(void) {
  unsigned i, n = SET_frames;
  for (i = 0; i < n; i++) if (!SET_frame[--SET_frames].at) return;
}

/*- never: replaces LOST if other threads may hold any pointer. */
static int SET_never(void) { return 0; }

/*- at_last: replaces LOST if threads are sequentialized. */
extern int __transver_is_alone(void); static int SET_at_last(void) { return __transver_is_alone() && SET_LOST(); }
