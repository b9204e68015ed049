/* The memory log shared by all units of a program (ProgramLog.h).
 *
 *  saving:   the number of the save that owns the log, or 0.
 *  log_full: bit 0: the log has overflowed or is incomplete;
 *            bit 1: uninstrumented code has run.
 *  wide:     the loop or function that saved calls other units.
 *  visited:  a function of another unit was entered since the save. Until
 *            then, wide cells (variables written by name) are not compared.
 *  deep:     since the save, a function has computed with the addresses of
 *            its local variables.
 *  pending:  the target of a call that may leave the instrumented code.
 *  seen:     a hash table of recent writes, which skips most log searches.
 *
 * A comparison passes the number of its save and flags. Bit 0 marks a recursive
 * function; bit 1 marks a state that threads or signal handlers may write. If
 * units request different log sizes, the linker takes all definitions from one
 * unit.
 *
 * Every symbol name contains a dot. libtool probes `nm` by redeclaring the
 * symbols of a test object with arbitrary types, but skips such names. */
#include "holes.h"
#define PLAIN WEAK           /* One instance per process. */
#define SHARED WEAK __thread /* One instance per thread. */
#define FUNCTION WEAK
#define CELLS 64
#define WHENFULL

/*- log */
SHARED unsigned long __transver_saving __asm__("__transver.saving");
SHARED unsigned long __transver_saves __asm__("__transver.saves");
SHARED unsigned long __transver_forgets __asm__("__transver.forgets");
SHARED WORD __transver_turns __asm__("__transver.turns");
SHARED WORD __transver_owner __asm__("__transver.owner");
SHARED WORD __transver_patience __asm__("__transver.patience");
SHARED int __transver_taken __asm__("__transver.taken");
SHARED int __transver_log_full __asm__("__transver.log_full");
SHARED int __transver_wide __asm__("__transver.wide");
SHARED int __transver_visited __asm__("__transver.visited");
SHARED int __transver_deep __asm__("__transver.deep");
SHARED WORD __transver_pending __asm__("__transver.pending");
PLAIN int __transver_others __asm__("__transver.others");
struct __transver_cell { unsigned char *at; unsigned char n, wide, old[16]; };
struct __transver_block { void *at; WORD size; };
SHARED struct __transver_cell __transver_cells[CELLS] __asm__("__transver.cells");
PLAIN unsigned __transver_log_size __asm__("__transver.log_size") = CELLS;
struct __transver_write { WORD at, save, n; };
SHARED struct __transver_write __transver_seen[128] __asm__("__transver.seen");
SHARED unsigned __transver_cell_count __asm__("__transver.cell_count");
SHARED struct __transver_block __transver_born[8] __asm__("__transver.born");
SHARED unsigned __transver_born_count __asm__("__transver.born_count");
FUNCTION void __transver_log_add(void *p, WORD n, int wide) __asm__("__transver.log_add");
FUNCTION void __transver_log_add(void *p, WORD n, int wide) {
  unsigned char *at = p;
  unsigned part, i, k;
  struct __transver_write *seen = __transver_seen + ((WORD)p ^ (WORD)p >> 7) % 128;
  if (seen->at == (WORD)p && seen->save == __transver_saving + __transver_forgets && seen->n == 2 * n + wide) return;
  seen->at = (WORD)p, seen->save = __transver_saving + __transver_forgets, seen->n = 2 * n + wide;
  for (; n; at += part, n -= part) {
    int known = 0;
    part = n < 16 ? (unsigned)n : 16;
    for (i = 0; i < __transver_cell_count && !known; i++) {
      struct __transver_cell *c = __transver_cells + i;
      WORD ahead = (WORD)at - (WORD)c->at;
      if (ahead < c->n) {
        known = 1;
        c->wide &= wide;
        if (part > c->n - ahead) part = (unsigned)(c->n - ahead);
      } else if (0 - ahead < part) {
        part = (unsigned)(0 - ahead);
      }
    }
    if (known) continue;
    if (__transver_cell_count == __transver_log_size) {
      __transver_log_full |= 1;
      WHENFULL
      return;
    }
    __transver_cells[__transver_cell_count].at = at;
    __transver_cells[__transver_cell_count].n = (unsigned char)part;
    __transver_cells[__transver_cell_count].wide = (unsigned char)wide;
    for (k = 0; k < part; k++)
      __transver_cells[__transver_cell_count].old[k] = at[k];
    __transver_cell_count++;
  }
}
FUNCTION void __transver_log_save(WORD *turn, int wide) __asm__("__transver.log_save");
FUNCTION void __transver_log_save(WORD *turn, int wide) {
  __transver_cell_count = __transver_born_count = 0;
  __transver_log_full = __transver_deep = __transver_visited = 0;
  __transver_pending = 0;
  __transver_wide = wide;
  turn[3] = __transver_saving = ++__transver_saves;
}
FUNCTION int __transver_log_differs(WORD save, int flags) __asm__("__transver.log_differs");
FUNCTION int __transver_log_differs(WORD save, int flags) {
  unsigned i, k;
  if (save != __transver_saving || (flags & 2 && __transver_others)) return 1;
  if (__transver_pending) {
    __transver_pending = 0;
    __transver_log_full |= 2;
  }
  if (__transver_log_full || (flags & 1 && __transver_deep)) return 1;
  for (i = 0; i < __transver_cell_count; i++)
    for (k = 0; k < __transver_cells[i].n; k++)
      if ((__transver_visited || !__transver_cells[i].wide) &&
          __transver_cells[i].at[k] != __transver_cells[i].old[k]) return 1;
  return 0;
}
FUNCTION void __transver_log_forget(WORD from, WORD size) __asm__("__transver.log_forget");
FUNCTION void __transver_log_forget(WORD from, WORD size) {
  unsigned i;
  for (i = 0; i < __transver_cell_count;)
    if ((WORD)__transver_cells[i].at - from < size)
      __transver_cells[i] = __transver_cells[--__transver_cell_count], __transver_forgets++;
    else
      i++;
}
FUNCTION void __transver_log_born(void *p, WORD size) __asm__("__transver.log_born");
FUNCTION void __transver_log_born(void *p, WORD size) {
  if (!__transver_saving || !p) return;
  if (__transver_born_count == 8) {
    __transver_log_full |= 1;
    WHENFULL
    return;
  }
  __transver_born[__transver_born_count].at = p;
  __transver_born[__transver_born_count++].size = size;
}
FUNCTION void __transver_log_free(void *p) __asm__("__transver.log_free");
FUNCTION void __transver_log_free(void *p) {
  unsigned i;
  if (!__transver_saving || !p) return;
  for (i = 0; i < __transver_born_count; i++)
    if (__transver_born[i].at == p) {
      __transver_log_forget((WORD)p, __transver_born[i].size);
      __transver_born[i] = __transver_born[--__transver_born_count];
      return;
    }
  __transver_log_full |= 1;
}
FUNCTION void __transver_go_out(WORD to) __asm__("__transver.go_out");
FUNCTION void __transver_go_out(WORD to) {
  if (!__transver_saving || __transver_log_full) return;
  if (__transver_pending) __transver_log_full |= 2;
  __transver_pending = to;
}
FUNCTION void __transver_enter(WORD self) __asm__("__transver.enter");
FUNCTION void __transver_enter(WORD self) {
  if (__transver_pending != self) __transver_log_full |= 2;
  __transver_pending = 0;
  __transver_visited = 1;
}

/*- others: for a unit that may start threads or install signal handlers
 * without instrumentation. Assume that they run from the start. */
__attribute__((constructor)) static void __transver_start_others(void) { __transver_others = 1; }
