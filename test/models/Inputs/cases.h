/* Each case calls functions by F(name), with random arguments, and records the results with out_…(). The blocks and errno are
 * compared at its end. */
#define ERRNO (*F(__errno_location)())
/* Ends a case of scanf(), after which errno is a model limit. */
#define FORGET_ERRNO (ERRNO = 0)
#define TO dirty_block()
/* A case of one call. With BOTH, it must fail in some environment, with a negative result, and succeed in another. */
#define TELLS(name, ...) CASE(name) { out((long)F(name)(__VA_ARGS__)); }
#define BOTH(name, ...) CASE(name) { out_status(F(name)(__VA_ARGS__)); }
#define CALLS(name, ...) CASE(name) { F(name)(__VA_ARGS__); }
#define GIVES_TEXT(name, ...) CASE(name) { out_text(F(name)(__VA_ARGS__)); }

/* newlib's name for __errno_location(). */
CASE(__errno) { out(!IS_MODEL || ((int *(*)(void))model_of("__errno"))() == &ERRNO); }

CASE(strtol) {
  static const int bases[] = {10, 10, 0, 16, 8, 2, 36};
  char *s = text(30, "0123456789abcxzX-+  "), *end;
  out(F(strtol)(s, &end, bases[draw() % 7]));
  out_place(end, s);
}
CASE(atoi) { out(F(atoi)(text(within(0, 1) ? 9 : 30, "0123456789 -"))); }
CASE(ctype) {
  int c = (int)within(-1, 255);
  out(F(isalpha)(c)), out(F(isdigit)(c)), out(F(isalnum)(c)), out(F(isspace)(c)), out(F(isblank)(c));
  out(F(isupper)(c)), out(F(islower)(c)), out(F(isprint)(c)), out(F(isgraph)(c)), out(F(iscntrl)(c));
  out(F(ispunct)(c)), out(F(isxdigit)(c)), out(F(toupper)(c)), out(F(tolower)(c));
}
CASE(string_search) {
  char *s = text(12, "abc"), *word = text(3, "abc");
  int c = character("abcd");
  out((long)F(strlen)(s)), out((long)F(strnlen)(s, (size_t)within(0, 5)));
  out_place(F(strchr)(s, c), s), out_place(F(strrchr)(s, c), s), out_place(F(strchrnul)(s, c), s);
  out_place(F(strstr)(s, word), s), out_place(F(strpbrk)(s, word), s);
  out((long)F(strspn)(s, word)), out((long)F(strcspn)(s, word));
  out_place(F(memchr)(s, c, 8), s), out_place(F(memrchr)(s, c, 8), s), out_place(F(memmem)(s, 9, word, 2), s);
}
CASE(string_compare) {
  char *a = text(5, "ab\xff"), *b = text(5, "ab\xff");
  size_t n = (size_t)within(0, 6);
  out(F(strcmp)(a, b)), out(F(strncmp)(a, b, n)), out(F(memcmp)(a, b, n)), out(F(strcoll)(a, b));
}
CASE(string_copy) {
  char *a = text(20, "abcdef"), *b = text(20, "ghi"), *c = block(), *d = block();
  size_t n = (size_t)within(0, 25);
  out_place(F(strcpy)(c, a), c), out_place(F(strcat)(c, b), c), out_place(F(strncat)(c, b, n), c);
  out_place(F(strncpy)(d, a, n), d), out_place(F(stpcpy)(d + 30, b), d), out_place(F(stpncpy)(d + 60, b, n), d);
  out_place(F(memcpy)(d + 90, b, n), d), out_place(F(memmove)(d + within(0, 9), d + within(0, 9), n), d);
  out_place(F(memset)(d + 120, 'x', n), d), out_place(F(memccpy)(d + 150, a, 'e', n), d), out_place(F(mempcpy)(d + 180, a, n), d);
}
CASE(string_split) {
  char *s = text(20, "ab,; "), *t = text(20, "ab,; "), *rest = 0, *word = F(strtok_r)(s, ",;", &rest);
  for (int i = 0; i < 6; i++, word = F(strtok_r)(0, " ,", &rest))
    out_place(word, s);
  word = t;
  for (int i = 0; i < 6; i++)
    out_place(F(strsep)(&word, ", "), t);
}
CASE(string_new) {
  char *s = text(20, "abc");
  char *new = F(strdup)(s);
  out_text(new), free(new);
  new = F(strndup)(s, (size_t)within(0, 20));
  out_text(new), free(new);
}
CASE(snprintf_integers) {
  static const char *const formats[] = {"%d", "%5d|", "%-5d|", "%05d", "%+d", "% d", "%.3d", "%8.4d", "%u", "%x", "%#x", "%X", "%#o", "%o", "%hd", "%hhu", "%i and %%", "%#010x", "%.0d", "%-+6d!", "%hhd"};
  char *to = block();
  out(F(snprintf)(to, (size_t)within(0, 15), formats[draw() % 21], (int)number()));
}
CASE(snprintf_long) {
  static const char *const formats[] = {"%ld", "%lu", "%lx", "%20ld", "%zu", "%lld", "%jd", "%p", "%#lo"};
  out(F(snprintf)(block(), 100, formats[draw() % 9], number()));
}
CASE(snprintf_text) {
  static const char *const formats[] = {"%s", "%s-%c", "%5s%c", "%-5s|%c", "%.2s%c", "name: %s, kind: %c."};
  char *s = text(9, "abc"), *to = block();
  out(F(snprintf)(to, (size_t)within(0, 20), formats[draw() % 6], s, character("xy")));
  out(F(sprintf)(to + 100, "%*.*s%n", (int)within(-9, 9), (int)within(-1, 5), s, (int *)(block())));
}
CASE(asprintf) {
  char *new = 0;
  out(F(asprintf)(&new, "%d %s", (int)number(), text(5, "ab")));
  out_text(new), free(new);
}
CASE(strtoul) {
  char *s = text(30, "0123456789-+ "), *end;
  out((long)F(strtoul)(s, &end, 10)), out_place(end, s);
}
CASE(strtod) {
  char *s = text(9, "0123456789.e-+ xinf"), *end;
  double value = F(strtod)(s, &end);
  out_double(value < 0 ? -value : value), out_sign(value < 0), out_place(end, s);
}
CASE(strings) {
  char *a = text(5, "abAB"), *b = text(5, "abAB");
  out(F(strcasecmp)(a, b)), out(F(strncasecmp)(a, b, 2)), out(F(ffs)((int)number())), out(F(ffsll)(number()));
  out_place(F(strcasestr)(a, b), a);
}
#ifndef HAS_ORDER
#define HAS_ORDER
static int order(const void *a, const void *b) { return (*(const int *)a > *(const int *)b) - (*(const int *)a < *(const int *)b); }
#endif
CASE(qsort) {
  int *all = (int *)block(), count = (int)within(0, 12), key = (int)within(0, 20);
  for (int i = 0; i < count; i++)
    all[i] = (int)within(0, 20);
  F(qsort)(all, (size_t)count, sizeof *all, order);
  const int *found = F(bsearch)(&key, all, (size_t)count, sizeof *all, order);
  out(found ? *found : -1);
}
CASE(rand) { F(srand)(1), out(F(rand)()), out(F(random)()); }
CASE(getenv) {
  const char *names[] = {"TZ", "NO_SUCH_VARIABLE", "HOME", long_name(100)}, *name = names[round_number];
  out_text(F(getenv)(name)), out_text(F(secure_getenv)(name));
}
CASE(setenv) {
  F(setenv)("MODELS_A", "one", 1), F(setenv)("MODELS_A", "two", (int)within(0, 1));
  out_text(F(getenv)("MODELS_A")), F(unsetenv)("MODELS_A"), out_text(F(getenv)("MODELS_A"));
}
BOTH(unsetenv, OR_BAD("MODELS_A", ""))
CASE(getopt) {
  char *words[8] = {"program"}, *letters[] = {"-a", "-b", "-bx", "-ab", "--", "-c", "x", "-d3", "-"};
  int count = (int)within(1, 6), c;
  for (int i = 1; i < count; i++)
    words[i] = letters[draw() % 9];
  const char *const options[] = {"ab:cd::", "+ab:d::", "-ab:c", ":ab:cd::"};
  *V(optind) = 0, *V(opterr) = 0;
  for (int i = 0; i < 8; i++) {
    out(c = F(getopt)(count, words, options[round_number])), out(*V(optind));
    if (c == -1)
      break;
    out(c == '?' || c == ':' ? *V(optopt) : (long)*V(optarg));
  }
  for (int i = 1; i < count; i++)
    out((long)words[i]);
}

CASE(sscanf) {
  char *s = text(8, "12 -a"), *to = block();
  long *a = (long *)block();
  out(F(sscanf)(s, "%2ld %1[a1]%n", a, to, (int *)(a + 1))), out(a[1]), FORGET_ERRNO;
}
CASE(allocating_scan) {
  char *word = 0;
  out(F(sscanf)(text(8, "ab "), "%ms", &word)), out_text(word), free(word), FORGET_ERRNO;
}
CASE(count_of_scan) {
  char *s = text(4, "1 a");
  int first = -1, second = -1, number;
  out(F(sscanf)(s, "a%n%*d%n%d", &first, &second, &number)), out(first), out(second), FORGET_ERRNO;
}
CASE(inet) {
  out(F(htons)((uint16_t)number())), out(F(htonl)((uint32_t)number())), out(F(ntohl)((uint32_t)number()));
  out(F(inet_addr)("127.0.0.1"));
}
CASE(math) {
  const double x = (double)number() / 16, one = (double)within(-8, 8) / 8;
  out_double(F(floor)(x)), out_double(F(ceil)(x)), out_double(F(trunc)(x)), out_double(F(fabs)(x));
  out_double(F(fmin)(x, one)), out_double(F(fmax)(x, one));
  out_double(F(copysign)(x, -one)), out_double(F(copysign)(0.0, x));
}
CASE(math_ranges) {
  const double x = (double)within(-99, 999) / 16;
  out_double(F(sqrt)(x)), out_double(F(sin)(x)), out_double(F(exp)(x));
}
CASE(math_logarithms) {
  const double x = (double)within(-99, 999) / 16;
  out_double(F(log)(x)), out_double(F(log2)(x)), out_double(F(log10)(x));
}
CASE(wide) {
  int c = (int)within(0, 255);
  wchar_t a[20] = {0}, b[20] = {0};
  for (int i = 0; i < 4; i++)
    a[i] = character("abc"), b[i] = character("abc");
  out(F(iswalpha)(c)), out(F(iswspace)(c)), out(F(iswxdigit)(c)), out(F(iswpunct)(c)), out(F(towupper)(c));
  out_sign(F(wcscmp)(a, b)), out((long)F(wcslen)(F(wcscat)(a, b))), out_place(F(wcschr)(a, 'c'), a), out_place(F(wcsrchr)(a, 'b'), a);
}
CASE(getopt_long) {
  static const struct option names[] = {{"all", no_argument, 0, 'a'}, {"size", required_argument, 0, 's'}, {0}};
  char *words[6] = {"program"}, *letters[] = {"--all", "--size=3", "-a", "--size", "x", "--"};
  for (int i = 1; i < 4; i++)
    words[i] = letters[draw() % 6];
  *V(optind) = 0, *V(opterr) = 0;
  for (int i = 0, which = -1; i < 5; i++) {
    const int c = (round_number ? F(getopt_long) : F(getopt_long_only))(4, words, round_number % 2 ? "as:" : "+as:", names, &which);
    out(c), out(*V(optind)), out(round_number ? which : 0);
    if (c == -1)
      break;
    out_text(c == '?' ? 0 : *V(optarg));
  }
}

#include "numbers.h"
#include "files.h"
#include "sockets.h"
#include "system.h"
#include "locks.h"
#include "texts.h"
#include "streams.h"
