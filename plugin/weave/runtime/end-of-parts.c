/* SPDX-License-Identifier: Apache-2.0 */
/* Detects the end of a program whose units are woven separately. The units
 * count themselves at startup, and the last one to be finalized runs the
 * automaton's end-of-program handler. */
#define UNITS units
#define OFMAIN end_of_main /* The handler of main's unit, if any. */
#define END end            /* The handler of this unit. */
#define FIRST first
#define LAST last
#define MORE
void end(void);

/*- variables */
__attribute__((weak, visibility("default"))) int UNITS = 0;
__attribute__((weak, visibility("default"))) void (*OFMAIN)(void) = 0;

/*- quick: quick_exit() runs no destructors. */
static void quick(void) {
  if (UNITS > 0) {
    UNITS = 0;
    (OFMAIN ? OFMAIN : END)();
  }
}

/*- count: priority 101 makes these the first constructor and the last
 * destructor. */
__attribute__((constructor(101))) static void FIRST(void) {
  UNITS++;
  MORE
}
__attribute__((destructor(101))) static void LAST(void) {
  if (UNITS > 0 && --UNITS == 0) (OFMAIN ? OFMAIN : END)();
}
