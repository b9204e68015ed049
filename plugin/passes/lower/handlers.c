/* SPDX-License-Identifier: Apache-2.0 */
/* Exit handler tables (ExitHandlers.cpp). C guarantees 32 handlers; further
 * registrations fail. EXIT and FULL expand to the same name prefix, and a
 * program gets either the part `plain` or the part `full`. */

/*- declarations */
extern int EXIT_atexit(void (*)(void));
extern int EXIT_at_quick_exit(void (*)(void));
extern int EXIT_on_exit(void (*)(int, void *), void *);
extern void EXIT_exit(int);
extern void EXIT_quick_exit(int);

/*- exit: added unless the program declares it. */
extern void exit(int);

/*- quick_exit: added unless the program declares it. */
extern void quick_exit(int);

/*- plain: only handlers without parameters. Verifiers warn about an
 * indirect call for which the program has no function of matching type. */
static void (*EXIT_handlers[32])(void);
static unsigned EXIT_count = 0;
int EXIT_atexit(void (*handler)(void)) {
  if (EXIT_count == 32) return -1;
  EXIT_handlers[EXIT_count] = handler;
  EXIT_count++;
  return 0;
}
static void EXIT_run(int status) {
  while (EXIT_count > 0) { EXIT_count--; EXIT_handlers[EXIT_count](); }
}
void EXIT_exit(int status) { EXIT_run(status); exit(status); }

/*- full: also on_exit handlers, which receive the exit status. */
static struct {
  void (*plain)(void);
  void (*full)(int, void *);
  void *what;
} FULL_handlers[32];
static unsigned FULL_count = 0;
int FULL_atexit(void (*handler)(void)) {
  if (FULL_count == 32) return -1;
  FULL_handlers[FULL_count].plain = handler;
  FULL_count++;
  return 0;
}
int FULL_on_exit(void (*handler)(int, void *), void *what) {
  if (FULL_count == 32) return -1;
  FULL_handlers[FULL_count].plain = 0;
  FULL_handlers[FULL_count].full = handler;
  FULL_handlers[FULL_count].what = what;
  FULL_count++;
  return 0;
}
static void FULL_run(int status) {
  while (FULL_count > 0) {
    FULL_count--;
    if (FULL_handlers[FULL_count].plain) FULL_handlers[FULL_count].plain();
    else FULL_handlers[FULL_count].full(status, FULL_handlers[FULL_count].what);
  }
}
void FULL_exit(int status) { FULL_run(status); exit(status); }

/*- quick: the handlers for quick_exit(). */
static void (*EXIT_quick_handlers[32])(void);
static unsigned EXIT_quick_count = 0;
int EXIT_at_quick_exit(void (*handler)(void)) {
  if (EXIT_quick_count == 32) return -1;
  EXIT_quick_handlers[EXIT_quick_count] = handler;
  EXIT_quick_count++;
  return 0;
}
void EXIT_quick_exit(int status) {
  while (EXIT_quick_count > 0) {
    EXIT_quick_count--;
    EXIT_quick_handlers[EXIT_quick_count]();
  }
  quick_exit(status);
}
