/* SPDX-License-Identifier: Apache-2.0 */
/* The log of first writes since the last save, for a unit that is the whole
 * program (weave/ghost/MemoryLog.h). There is one log per cell type; LOG is its
 * name prefix. */
#include "holes.h"
#define STORAGE static
#define SAVING saving /* Nonzero if a state is saved. */
#define CELLS 4       /* The capacity per type. */
#define BLOCKS 8      /* The capacity for blocks allocated since the save. */
#define WHENFULL __transver_log_full = 1;
#define IFMET         /* Handles a cell that overlaps a logged one. */
#define BYTE LOG_add  /* Logs a single byte. */
static int saving;
static unsigned char *LOG_at[CELLS], LOG_old[CELLS];
static unsigned LOG_n;

/*- declarations */
STORAGE int __transver_log_full = 0;
static int __transver_log_differs(void);
static void __transver_log_reset(void);

/*- meets */
static int __transver_log_meets(WORD from, WORD size);

/*- forget */
static void __transver_log_forget(WORD from, WORD size);

/*- add: returns its argument, so that a call can stand for the written lvalue. */
static unsigned char *LOG_add(unsigned char *__transver_p) {
  unsigned i;
  if (!SAVING) return __transver_p;
  for (i = 0; i < LOG_n; i++) if (LOG_at[i] == __transver_p) return __transver_p;
  IFMET
  if (LOG_n == CELLS) WHENFULL
  else LOG_at[LOG_n] = __transver_p, LOG_old[LOG_n] = *__transver_p, LOG_n++;
  return __transver_p;
}

/*- bytes */
static void bytes(void *p, SIZE n) {
  SIZE i;
  if (!SAVING) return;
  if (n > CELLS) WHENFULL
  else for (i = 0; i < n; i++) BYTE((unsigned char *)p + i);
}

/*- unknown: a write whose old value cannot be read. */
static void unknown(void) {
  if (SAVING) WHENFULL
}

/*- blocks: the blocks allocated since the save. */
STORAGE void *__transver_born_at[BLOCKS];
STORAGE WORD __transver_born_size[BLOCKS];
STORAGE unsigned __transver_born_n = 0;

/*- born */
static void born(void *p, WORD size) {
  if (!SAVING || !p) return;
  if (__transver_born_n == BLOCKS) { WHENFULL return; }
  __transver_born_at[__transver_born_n] = p;
  __transver_born_size[__transver_born_n++] = size;
}

/*- free: after freeing a block that existed at the save, the state cannot
 * repeat. */
static void freed(void *p) {
  unsigned i;
  if (!SAVING || !p) return;
  for (i = 0; i < __transver_born_n; i++)
    if (__transver_born_at[i] == p) {
      __transver_log_forget((WORD)p, __transver_born_size[i]);
      __transver_born_n--;
      __transver_born_at[i] = __transver_born_at[__transver_born_n];
      __transver_born_size[i] = __transver_born_size[__transver_born_n];
      return;
    }
  __transver_log_full = 1;
}
