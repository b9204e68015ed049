/* SPDX-License-Identifier: Apache-2.0 */
/* A list of exit handlers that all units share (weave/ghost/SharedHandlers.h). */
#include "holes.h"
#define REGISTER atexit
#define EXIT exit
#define TOP 3
int atexit(void (*)(void));
void exit(int);

/*- run: the list is a stack that shifts, so that symbolic execution knows
 * which slots are empty on all paths. Those from TOP on are. */
WEAK void (*LIST_handlers[ROOM])(void);
WEAK unsigned LIST_count = 0;
static int LIST_pop(void) {
  void (*handler)(void) = LIST_handlers[0];
  unsigned i;
  for (i = 0; i < TOP; i++) LIST_handlers[i] = LIST_handlers[i + 1];
  return handler && (LIST_count--, handler(), 1);
}
static void LIST_run(void) {
  unsigned i;
  for (;;) { for (i = 0; i < ROOM; i++) if (!LIST_pop()) goto empty; }
  empty: for (i = 0; i < TOP; i++) LIST_handlers[i] = 0;
}

/*- add: the C library runs the list if uninstrumented code ends the program. */
static int LIST_add(void (*handler)(void)) {
  unsigned i;
  if (LIST_handlers[ROOM - 2]) return REGISTER(handler);
  for (i = 0; i < TOP; i++) LIST_handlers[TOP - i] = LIST_handlers[TOP - i - 1];
  LIST_handlers[0] = handler;
  LIST_count++;
  return REGISTER(LIST_run);
}

/*- add_destructor: destructors run after all other handlers. */
WEAK unsigned LIST_destructors = 0;
static void LIST_add_destructor(void (*handler)(void)) {
  unsigned i, n = LIST_count;
  if (LIST_add(handler) || n == ROOM - 1) return;
  for (i = 0; i < n - LIST_destructors; i++) LIST_handlers[i] = LIST_handlers[i + 1];
  LIST_handlers[n - LIST_destructors++] = handler;
}

/*- declare_run_before */
static void LIST_run_before(void (*callee)(void));

/*- run_before */
static void LIST_run_before(void (*callee)(void)) {
  if (callee == (void (*)(void))EXIT) LIST_run();
}
