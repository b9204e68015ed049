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

/*- exit */
extern OPTIONAL void __transver_rt__exit(int) __asm__("_exit");

/*- integers: the argument types of the explanation functions in C89. */
__extension__ typedef long long __transver_signed;
__extension__ typedef unsigned long long __transver_unsigned;
