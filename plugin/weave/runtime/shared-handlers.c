/* SPDX-License-Identifier: Apache-2.0 */
/* A list of exit handlers that all units share (weave/ghost/SharedHandlers.h). */
#include "holes.h"
#define REGISTER atexit
#define EXIT exit
int atexit(void (*)(void));
void exit(int);

/*- run */
WEAK void (*LIST_handlers[ROOM])(void);
WEAK unsigned LIST_count = 0;
static void LIST_run(void) { while (LIST_count) LIST_handlers[--LIST_count](); }

/*- add: the C library runs the list if uninstrumented code ends the program. */
static int LIST_add(void (*handler)(void)) {
  if (LIST_count == ROOM) return REGISTER(handler);
  LIST_handlers[LIST_count++] = handler;
  return REGISTER(LIST_run);
}

/*- add_destructor: destructors run after all other handlers. */
WEAK unsigned LIST_destructors = 0;
static void LIST_add_destructor(void (*handler)(void)) {
  unsigned i = LIST_count;
  if (LIST_add(handler) || i == ROOM) return;
  for (; i > LIST_destructors; i--) LIST_handlers[i] = LIST_handlers[i - 1];
  LIST_handlers[LIST_destructors++] = handler;
}

/*- declare_run_before */
static void LIST_run_before(void (*callee)(void));

/*- run_before */
static void LIST_run_before(void (*callee)(void)) {
  if (callee == (void (*)(void))EXIT) LIST_run();
}
