/* Each case calls functions by F(name), with random arguments, and records the
 * results with out_…(). */
#define ERRNO (*F(__errno_location)())
/* newlib's name for __errno_location(). */
CASE(__errno) { out(!IS_MODEL || ((int *(*)(void))model_of("__errno"))() == &ERRNO); }

CASE(strtol) {
  static const int bases[] = {10, 10, 0, 16, 8, 2, 36};
  char *s = text(30, "0123456789abcxzX-+  "), *end;
  ERRNO = 0;
  out(F(strtol)(s, &end, bases[draw() % 7]));
  out_place(end, s);
  out(ERRNO);
}
CASE(atoi) { out(F(atoi)(text(within(0, 1) ? 9 : 30, "0123456789 -"))); }
CASE(ctype) {
  int c = (int)within(-1, 255);
  out(!!F(isalpha)(c)), out(!!F(isdigit)(c)), out(!!F(isalnum)(c)), out(!!F(isspace)(c)), out(!!F(isblank)(c));
  out(!!F(isupper)(c)), out(!!F(islower)(c)), out(!!F(isprint)(c)), out(!!F(isgraph)(c)), out(!!F(iscntrl)(c));
  out(!!F(ispunct)(c)), out(!!F(isxdigit)(c)), out(F(toupper)(c)), out(F(tolower)(c));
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
  out_sign(F(strcmp)(a, b)), out_sign(F(strncmp)(a, b, n)), out_sign(F(memcmp)(a, b, n)), out_sign(F(strcoll)(a, b));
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
  ERRNO = 0;
  out((long)F(strtoul)(s, &end, 10)), out_place(end, s), out(ERRNO);
}
CASE(strtod) {
  char *s = text(9, "0123456789.e-+ xinf"), *end;
  double value = F(strtod)(s, &end);
  out_double(value < 0 ? -value : value), out_sign(value < 0), out_place(end, s);
}
CASE(strings) {
  char *a = text(5, "abAB"), *b = text(5, "abAB");
  out_sign(F(strcasecmp)(a, b)), out_sign(F(strncasecmp)(a, b, 2)), out(F(ffs)((int)number())), out(F(ffsll)(number()));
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
  const char *names[] = {"PATH", "NO_SUCH_VARIABLE", "HOME"}, *name = names[draw() % 3];
  out_text(F(getenv)(name)), out(F(getenv)(name) == F(getenv)(name));
}
CASE(setenv) {
  F(setenv)("MODELS_A", "one", 1), F(setenv)("MODELS_A", "two", (int)within(0, 1));
  out_text(F(getenv)("MODELS_A")), F(unsetenv)("MODELS_A"), out_text(F(getenv)("MODELS_A"));
}
CASE(getopt) {
  char *words[8] = {"program"}, *letters[] = {"-a", "-b", "-bx", "-ab", "--", "-c", "x", "-d3", "-"};
  int count = (int)within(1, 6), c;
  for (int i = 1; i < count; i++)
    words[i] = letters[draw() % 9];
  *V(optind) = IS_MODEL, *V(opterr) = 0;
  for (int i = 0; i < 8; i++) {
    out(c = F(getopt)(count, words, draw() % 2 ? "+ab:cd::" : "+ab:cd::"));
    if (c == -1)
      break;
    out_text(c == '?' ? 0 : *V(optarg));
  }
  out(*V(optind));
}

/* Streams: the library reads data that the model does not know. */
#if IS_MODEL
#define SOURCE(text) F(fopen)("file", "r")
#else
#define SOURCE(text) fmemopen(text, strlen(text) + !*(text), "r")
#endif
#define LINES "ab\n"
CASE(getc) {
  static char source[32];
  char *from = text(3, LINES);
  strcpy(source, *from ? from : "x");
  FILE *f = SOURCE(source);
  out(f != 0);
  for (int i = 0; i < 3 && f; i++)
    out(F(getc)(f));
  if (f)
    out(!!F(feof)(f)), out(!!F(ferror)(f)), F(fclose)(f);
}
CASE(fgets) {
  static char source[32];
  char *from = text(8, LINES), *to = block();
  strcpy(source, *from ? from : "x");
  FILE *f = SOURCE(source);
  out(f != 0);
  if (f) {
    out_place(F(fgets)(to, (int)within(1, 9), f), to), out_place(F(fgets)(to + 20, 9, f), to);
    out(!!F(feof)(f)), F(fclose)(f);
  }
}
CASE(fread) {
  static char source[32];
  char *from = text(8, LINES), *to = block();
  strcpy(source, *from ? from : "x");
  FILE *f = SOURCE(source);
  out(f != 0);
  if (f)
    out((long)F(fread)(to, (size_t)within(1, 3), (size_t)within(0, 4), f)), out(!!F(feof)(f)), out(F(getc)(f)), F(fclose)(f);
}
CASE(ungetc) {
  static char source[32];
  char *from = text(8, LINES), *to = block();
  strcpy(source, *from ? from : "x");
  FILE *f = SOURCE(source);
  out(f != 0);
  if (f)
    out(F(ungetc)('q', f)), out(F(getc)(f)), out(F(ungetc)('r', f)), out_place(F(fgets)(to, 4, f), to), out(to[1]), out(to[2]), F(fclose)(f);
}
CASE(getline) {
  static char source[32];
  char *from = text(8, LINES), *line = 0;
  size_t size = 0;
  strcpy(source, *from ? from : "x");
  FILE *f = SOURCE(source);
  out(f != 0);
  if (f)
    out(F(getline)(&line, &size, f)), out_text(line), free(line), F(fclose)(f);
}
CASE(fscanf) {
  static char source[32];
  char *from = text(8, "12 -a"), *to = block();
  strcpy(source, *from ? from : "x");
  FILE *f = SOURCE(source);
  int *a = (int *)block();
  out(f != 0);
  if (f)
    out(F(fscanf)(f, "%d%4s", a, to)), out(*a), F(fclose)(f);
}
CASE(sscanf) {
  char *s = text(8, "12 -a"), *to = block();
  long *a = (long *)block();
  out(F(sscanf)(s, "%2ld %1[a1]%n", a, to, (int *)(a + 1))), out(a[1]);
}
CASE(time) {
  time_t now = within(-1000000000, 4000000000);
  struct tm *t = F(gmtime)(&now);
  out(t->tm_wday), out(t->tm_yday);
}
CASE(date) {
  time_t now = within(0, 1) ? within(0, 4000000000) : within(0, 253402300799);
  struct tm *t = F(gmtime)(&now);
  out(t->tm_year), out(t->tm_mon), out(t->tm_mday), out(t->tm_wday), out(t->tm_yday), out(t->tm_hour), out(t->tm_min), out(t->tm_sec);
}
CASE(count_of_scan) {
  char *s = text(4, "1 a");
  int first = -1, second = -1, number;
  out(F(sscanf)(s, "a%n%*d%n%d", &first, &second, &number)), out(first), out(second);
}
CASE(inet) {
  out(F(htons)((uint16_t)number())), out(F(htonl)((uint32_t)number())), out(F(ntohl)((uint32_t)number()));
  out(F(inet_addr)("127.0.0.1"));
}
CASE(files) {
  ERRNO = 0;
  out(F(open)("/no/such/file", 0)), out(F(access)("/", 0)), out(F(unlink)("/no/such")), out(F(close)(-1)), out(ERRNO);
}
CASE(getcwd) {
  char *to = block();
  out_place(F(getcwd)(to, 400), to);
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
  out(!!F(iswalpha)(c) + 2 * !!F(iswspace)(c) + 4 * !!F(iswxdigit)(c) + 8 * !!F(iswpunct)(c)), out(F(towupper)(c));
  out_sign(F(wcscmp)(a, b)), out((long)F(wcslen)(F(wcscat)(a, b))), out_place(F(wcschr)(a, 'c'), a), out_place(F(wcsrchr)(a, 'b'), a);
}
CASE(getopt_long) {
  static const struct option names[] = {{"all", no_argument, 0, 'a'}, {"size", required_argument, 0, 's'}, {0}};
  char *words[6] = {"program"}, *letters[] = {"--all", "--size=3", "-a", "--size", "x", "--"};
  for (int i = 1; i < 4; i++)
    words[i] = letters[draw() % 6];
  *V(optind) = IS_MODEL, *V(opterr) = 0;
  for (int i = 0; i < 5; i++) {
    const int c = F(getopt_long)(4, words, "+as:", names, 0);
    out(c);
    if (c == -1)
      break;
    out_text(c == '?' ? 0 : *V(optarg));
  }
}

#include "numbers.h"
#include "system.h"
#include "texts.h"
#include "streams.h"
