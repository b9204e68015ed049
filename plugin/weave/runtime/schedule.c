/* Whether it is time to save the state, in a program that is run (upkeep/Schedule.cpp). */
#include "holes.h"
#define SAVING saving /* the number of the save that the log belongs to */
#define ASK return 0; /* or the part "ask", where the text of the place does not */
#define CHOSEN any_truth()
WORD saving, __transver_turns, __transver_owner, __transver_patience;
int __transver_taken, __transver_log_full, __transver_unchosen;

/*- loop_with_log: turn has the rounds, the round of the next save, the activation's number (later ones have
 * larger numbers), the number of the last save, and the round of the first one. */
static int loop_with_log(WORD *turn) {
  int mine = SAVING && turn[3] == SAVING, taken = __transver_taken;
  if (!__transver_unchosen) ASK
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

/*- recursion: turn has where the stack began, where it was when the state was saved, the depth of the next
 * save, the number of the last one, and the entries since then. The stack grows downwards; where it does not,
 * states are saved less often. */
static int recursion(WORD *turn, WORD frame, WORD first) {
  WORD depth;
  if (!__transver_unchosen) ASK
  if (frame >= turn[0]) turn[0] = turn[1] = frame;
  depth = turn[0] - frame;
  if (++turn[4] < first || (frame < turn[1] && depth < turn[2])) return 0;
  turn[1] = frame;
  turn[2] = 2 * depth + 1;
  turn[4] = 0;
  return 1;
}

/*- recursion_with_log: an activation has 64 bytes, more or less. */
static int recursion_with_log(WORD *turn, WORD frame, WORD first) {
  WORD depth;
  int mine = SAVING && turn[3] == SAVING, taken = __transver_taken;
  if (!__transver_unchosen) ASK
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

/*- ask: who wants to choose by himself, what he says. */
static int ask(void) {
  if (SAVING) return 0;
  if (CHOSEN) return 1;
  if (!__transver_unchosen) return 0;
}
