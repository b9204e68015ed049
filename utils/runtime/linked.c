/* What libtransver_rt.a has for the builds of transver-cc only.
 *
 * A shared library is to export no name that a program might have, and tests of packages see to
 * that. One hidden declaration hides reach_error in all that is linked with it. Libraries still
 * come to the program's, by way of this function.
 */
extern void reach_error(void) __attribute__((visibility("hidden")));
extern const char *__transver_where;

__attribute__((weak)) void __transver_violation(const char *where) {
  __transver_where = where;
  reach_error();
}
