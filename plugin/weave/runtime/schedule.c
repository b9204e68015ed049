/* SPDX-License-Identifier: Apache-2.0 */
/* Decides when the native profile saves the state (weave/ghost/Schedule.cpp). */
#include "holes.h"
#define SAVING saving /* The number of the save that owns the log. */
WORD saving, __transver_turns, __transver_owner, __transver_patience;
int __transver_taken, __transver_log_full, __transver_unchosen;

/*- loop_with_log: turn[0..4] are the iteration count, the iteration of
 * the next save, the activation's sequence number, the number of the last
 * save, and the iteration of the first save. */
static int loop_with_log(WORD *turn) {
  int mine = SAVING && turn[3] == SAVING, taken = __transver_taken;
  if (!__transver_unchosen) return 0;
  if (mine && __transver_log_full & 2) turn[0] = 0, turn[1] = turn[4];
  turn[0]++;
  if (!turn[2]) turn[2] = ++__transver_turns;
  if (!mine) taken = SAVING && !__transver_log_full && __transver_owner < turn[2];
  if (turn[0] < (mine || taken ? turn[1] : turn[4])) return 0;
  if (!mine && taken && turn[0] < __transver_patience) return 0;
  if (taken) __transver_patience = 2 * turn[0];
  __transver_taken = taken;
  __transver_owner = turn[2];
  turn[1] = 2 * turn[0];
  return 1;
}

/*- recursion: turn[0..4] are the outermost frame address, the frame
 * address at the last save, the depth of the next save, the number of the
 * last save, and the number of calls since then. If the stack grows upward,
 * states are merely saved less often. */
static int recursion(WORD *turn, WORD frame, WORD first) {
  WORD depth;
  if (!__transver_unchosen) return 0;
  if (frame >= turn[0]) turn[0] = turn[1] = frame;
  depth = turn[0] - frame;
  if (++turn[4] < first || (frame < turn[1] && depth < turn[2])) return 0;
  turn[1] = frame;
  turn[2] = 2 * depth + 1;
  turn[4] = 0;
  return 1;
}

/*- recursion_with_log: assumes about 64 bytes per stack frame. */
static int recursion_with_log(WORD *turn, WORD frame, WORD first) {
  WORD depth;
  int mine = SAVING && turn[3] == SAVING, taken = __transver_taken;
  if (!__transver_unchosen) return 0;
  if (frame >= turn[0]) turn[0] = turn[1] = frame;
  depth = turn[0] - frame;
  if (!mine) taken = SAVING && !__transver_log_full;
  if (++turn[4] < first) return 0;
  if (mine && frame < turn[1] && depth < turn[2] && !(__transver_log_full & 2)) return 0;
  if (!mine && taken && (depth < turn[2] || depth / 64 < __transver_patience)) return 0;
  if (taken && depth / 32 > __transver_patience) __transver_patience = depth / 32;
  __transver_taken = taken;
  __transver_owner = ++__transver_turns;
  turn[1] = frame;
  turn[2] = 2 * depth + 1;
  turn[4] = 0;
  return 1;
}
