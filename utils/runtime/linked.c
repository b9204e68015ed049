/* The part of libtransver_rt.a that only transver-cc builds use.
 *
 * A shared library must not export a name that a program might define, and the tests of some
 * packages check that. One hidden declaration hides reach_error in everything that is linked with
 * it. Libraries reach the program's reach_error through this function instead. */
extern void reach_error(void) __attribute__((visibility("hidden")));
extern const char *__transver_where;

__attribute__((weak)) void __transver_violation(const char *where) {
  __transver_where = where;
  reach_error();
}
