/* SPDX-License-Identifier: Apache-2.0 */
/* The runtime of the native profile (NativeRuntime.h). Library functions are
 * called through asm labels, so that the input's declarations cannot conflict.
 * In a freestanding build they may be missing. */
#define WEAK __attribute__((weak))   /* A function that the program may override. */
#define SHARED __attribute__((weak)) /* A variable with one instance per process. */
#define OPTIONAL                     /* Makes a library function weak; IF... then test for it. */
#define IFWRITE
#define IFGETENV
#define IFABORT

/*- error: the message is a single write, so that threads do not
 * interleave their output. */
extern OPTIONAL long __transver_rt_write(int, const void *, unsigned long) __asm__("write");
extern OPTIONAL char *__transver_rt_getenv(const char *) __asm__("getenv");
extern OPTIONAL void __transver_rt_abort(void) __asm__("abort");
SHARED const char *__transver_where;
WEAK void __transver_reach_error(void) __asm__("reach_error");
WEAK void __transver_reach_error(void) {
  static const char word[] = "halt=0";
  const char *text = __transver_where ? __transver_where : "violation";
  const char *options = 0;
  char line[1024];
  unsigned n = 0, i;
  int halt = 1;
  for (; text[n] && n < sizeof line - 1; n++)
    line[n] = text[n];
  line[n] = '\n';
  IFWRITE if (n && __transver_rt_write(2, line, n + 1) < 0)
    halt = 1;
  IFGETENV options = __transver_rt_getenv("TRANSVER_OPTIONS");
  for (; options && *options; options++) {
    for (i = 0; word[i] && options[i] == word[i];)
      i++;
    if (!word[i])
      halt = 0;
  }
  if (!halt)
    return;
  IFABORT __transver_rt_abort();
  __builtin_trap();
}
WEAK void __transver_violation(const char *where) {
  __transver_where = where;
  __transver_reach_error();
}

/*- unchosen: set once the default __transver_choose has been called. */
SHARED int __transver_unchosen;

/*- choose */
WEAK int __transver_choose(void) { __transver_unchosen = 1; return 0; }

/*- monitor: fallbacks for utils/runtime/monitor. A tail call would remove
 * the faulty function from the reported stack. */
WEAK __attribute__((not_tail_called)) void __transver_fails(const char *where, const char *message) {
  (void)message;
  __transver_violation(where);
}
WEAK int __transver_stack_exceeds(unsigned long limit, void *frame, const char *where) {
  (void)limit, (void)frame, (void)where;
  return 1;
}

/*- configurations: without the runtime library there is one configuration,
 * which __transver_choose selects. */
WEAK int __transver_step_begin(void **set, const char *where, ...) { (void)set, (void)where; return 1; }
WEAK int __transver_step_next(void) { return 0; }
WEAK int __transver_step_discard(void) { return 0; }
WEAK void __transver_step_uses_key(void) {}
WEAK void __transver_step_compares_key(unsigned long value) { (void)value; }
WEAK int __transver_step_fails(const char *where, const char *message, const char *key) {
  (void)key;
  __transver_fails(where, message);
  return 0;
}
WEAK int __transver_step_choose(void) {
  static const char text[] = "transver: warning: no object is tracked: link the program for the host with transver-cc, or define __transver_choose\n";
  static long warned;
  const int choice = __transver_choose();
  IFWRITE if (__transver_unchosen && !warned)
    warned = __transver_rt_write(2, text, sizeof text - 1);
  return choice;
}

/*- exit */
extern OPTIONAL void __transver_rt__exit(int) __asm__("_exit");

/*- integers: the argument types of the explanation functions in C89. */
__extension__ typedef long long __transver_signed;
__extension__ typedef unsigned long long __transver_unsigned;
