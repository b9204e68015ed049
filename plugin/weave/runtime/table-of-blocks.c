/* SPDX-License-Identifier: Apache-2.0 */
/* A block set for verifiers: a bounded table of all blocks, and a reachability
 * search for leaks. Addresses are stored as pointers, so that a verifier can
 * dereference them. */
#include "holes.h"
#define ASKED   /* Reports the leaked block, with explain=yes. */
#define GLOBALS /* Scans each global variable of the unit. */

/*- state */
LINKAGE struct { char *at; WORD size; int kept, reached; } SET_block[ROOM];
  LINKAGE unsigned SET_n = 0; LINKAGE int SET_full = 0;

/*- ADD: an allocator's body may call another allocator, so avoid
 * duplicates. */
static void SET_ADD(void *at, WORD size) {
  unsigned i;
  for (i = 0; i < SET_n; i++) if ((WORD)SET_block[i].at == (WORD)at) break;
  if (i == ROOM) { SET_full = 1; return; }
  SET_block[i].at = (char *)at; SET_block[i].size = size; SET_block[i].kept = 0; SET_block[i].reached = 0;
  if (i == SET_n) SET_n++;
}

/*- REMOVE */
static void SET_REMOVE(WORD at) {
  unsigned i;
  for (i = 0; i < SET_n; i++) if ((WORD)SET_block[i].at == at) { SET_n--; SET_block[i] = SET_block[SET_n]; return; }
}

/*- HAS */
static int SET_HAS(WORD at) {
  unsigned i;
  for (i = 0; i < SET_n; i++) if ((WORD)SET_block[i].at == at) return 1;
  return SET_full;
}

/*- KEEP */
static void SET_KEEP(WORD at) {
  unsigned i;
  for (i = 0; i < SET_n; i++) if (at - (WORD)SET_block[i].at <= SET_block[i].size) SET_block[i].kept = 1;
}

/*- roots: the roots of the search. SET_root holds static local variables;
 * SET_frame holds automatic variables, with a null entry before each stack
 * frame. */
LINKAGE struct SET_range { const volatile void *at; WORD size; } SET_root[ROOM]; LINKAGE unsigned SET_roots = 0;
LINKAGE OWN struct SET_range SET_frame[ROOM];
LINKAGE OWN unsigned SET_frames;

/*- scanners: declarations for the check */
static void SET_scan(const volatile void *p, WORD size);
static void SET_globals(void);

/*- LOST */
static int SET_LOST(void) {
  unsigned i;
  int again = 1;
  if (SET_full) return 0;
  for (i = 0; i < SET_n; i++) SET_block[i].reached = SET_block[i].kept;
  SET_globals();
  for (i = 0; i < SET_roots; i++) SET_scan(SET_root[i].at, SET_root[i].size);
  for (i = 0; i < SET_frames; i++) if (SET_frame[i].at) SET_scan(SET_frame[i].at, SET_frame[i].size);
  while (again) {
    again = 0;
    for (i = 0; i < SET_n; i++)
      if (SET_block[i].reached == 1) {
        SET_block[i].reached = 2;
        again = 1;
        SET_scan(SET_block[i].at, SET_block[i].size);
      }
  }
  for (i = 0; i < SET_n; i++) if (!SET_block[i].reached) { ASKED return 1; }
  return 0;
}

/*- scan */
static void SET_scan(const volatile void *p, WORD size) {
  WORD k;
  unsigned i;
  for (k = 0; k + sizeof(void *) <= size; k += sizeof(void *)) {
    WORD v = (WORD)*(void *const volatile *)((const volatile char *)p + k);
    for (i = 0; i < SET_n; i++)
      if (!SET_block[i].reached && v - (WORD)SET_block[i].at <= SET_block[i].size) SET_block[i].reached = 1;
  }
}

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
  for (i = SET_frames; p && i > 0 && SET_frame[i - 1].at; i--)
    if (SET_frame[i - 1].at == p) { SET_frame[i - 1].size = size; return; }
  if (SET_frames == ROOM) { SET_full = 1; return; }
  SET_frame[SET_frames].at = p; SET_frame[SET_frames].size = size; SET_frames++;
}

/*- LEAVE */
static void SET_LEAVE(void) {
  while (SET_frames > 0 && SET_frame[SET_frames - 1].at) SET_frames--;
  if (SET_frames > 0) SET_frames--;
}

/*- never: replaces LOST if other threads may hold any pointer. */
static int SET_never(void) { return 0; }

/*- at_last: replaces LOST if threads are sequentialized. */
extern int __transver_is_alone(void); static int SET_at_last(void) { return __transver_is_alone() && SET_LOST(); }
