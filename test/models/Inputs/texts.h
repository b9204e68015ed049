/* Strings, wide strings, streams and search functions. */

#define TELLS(name, ...) CASE(name) { ERRNO = 0; out((long)F(name)(__VA_ARGS__)), out(ERRNO); }
#define TO ((void *)block())

/* Functions that compilers substitute for others. */
CASE(fortified) {
  char *s = text(5, "ab"), *to = block();
  F(__strcpy_chk)(to, s, 99), F(__strcat_chk)(to, s, 99), F(__strncat_chk)(to, s, 2, 99), F(__strncpy_chk)(to + 50, s, 3, 9), F(__stpcpy_chk)(to + 60, s, 9);
  F(__memcpy_chk)(to + 70, s, 3, 9), F(__memmove_chk)(to + 80, to, 4, 9), F(__memset_chk)(to + 90, 'x', 3, 9), F(__explicit_bzero_chk)(to, 1, 9);
}
CASE(fortified_output) {
  char *to = block(), *new = 0;
  out(F(__sprintf_chk)(to, 0, 99, "%d", 7)), out(F(__snprintf_chk)(to + 20, 3, 0, 99, "%d", 12345));
  out(F(__asprintf_chk)(&new, 0, "%s", "ab")), out_text(new), free(new);
}
#ifndef HAS_LISTED
#define HAS_LISTED
static int with_list(int (*print)(char *, size_t, const char *, va_list), char *to, const char *format, ...) {
  va_list list;
  va_start(list, format);
  const int result = print(to, 50, format, list);
  va_end(list);
  return result;
}
static int with_fortified_list(int (*print)(char *, size_t, int, size_t, const char *, va_list), char *to, const char *format, ...) {
  va_list list;
  va_start(list, format);
  const int result = print(to, 50, 0, 50, format, list);
  va_end(list);
  return result;
}
static int into(int (*print)(char *, const char *, va_list), char *to, const char *format, ...) {
  va_list list;
  va_start(list, format);
  const int result = print(to, format, list);
  va_end(list);
  return result;
}
static int into_new(int (*print)(char **, const char *, va_list), char **to, const char *format, ...) {
  va_list list;
  va_start(list, format);
  const int result = print(to, format, list);
  va_end(list);
  return result;
}
#endif
CASE(lists_of_arguments) {
  char *to = block(), *new = 0;
  out(with_list(F(vsnprintf), to, "%d,%s", 7, "ab")), out(into(F(vsprintf), to + 50, "%c", 'x')), out(with_fortified_list(F(__vsnprintf_chk), to + 100, "%x", 255));
  out(into_new(F(vasprintf), &new, "%d", 5)), out_text(new), free(new);
}
CASE(scanned_lists) { int *n = (int *)block(); out(into((int (*)(char *, const char *, va_list))F(vsscanf), text(5, "12 "), "%d", n)); }
CASE(old_names) {
  int *n = (int *)block();
  out(F(__isoc99_sscanf)("12", "%d", n));
}
CASE(texts) {
  char *s = text(12, "ab/19"), *t = text(12, "ab/19"), *to = block();
  out_sign(F(strverscmp)(s, t)), out((long)F(strxfrm)(to, s, 50)), out_place(F(rawmemchr)(s, 0), s), out_place(F(basename)(s), s);
  out_place(F(strtok)(t, "/"), t), F(explicit_bzero)(s, 2), out(F(bcmp)(s, t, 4) != 0), F(bcopy)(t, to + 90, 5), F(bzero)(t, 1);
  out_place(F(index)(s, 'a'), s), out_place(F(rindex)(s, 'a'), s), out(F(ffsl)(number()));
}
CASE(swab) { char *s = text(9, "abc"), *to = block(); F(swab)(s, to, within(0, 9)); }
CASE(paths) { char *a = text(9, "a//b"), *b = text(9, "a//b"); out_text(F(__xpg_basename)(a)), out_text(F(dirname)(b)); }
CASE(letters) {
  const int c = (int)within(-128, 255);
  out(!!F(isascii)(c)), out(F(toascii)(c)), out((*F(__ctype_b_loc)())[c]), out((*F(__ctype_tolower_loc)())[c]), out((*F(__ctype_toupper_loc)())[c]);
}
CASE(numbers_in_texts) {
  char *s = text(9, "0123456789 -x"), *end;
  out(F(atol)(s)), out(F(atoll)(s)), out(F(strtoll)(s, &end, 10)), out_place(end, s), out((long)F(strtoull)(s, &end, 10)), out(F(strtoimax)(s, &end, 16)), out((long)F(strtoumax)(s, &end, 8));
}
CASE(atof) { char *s = text(5, "0123.e"); out_double(F(atof)(s)); } CASE(strtof) { char *s = text(5, "0123."); out_double(F(strtof)(s, 0)); } CASE(strtold) { char *s = text(5, "0123."); out_double((double)F(strtold)(s, 0)); }
CASE(getsubopt) {
  char *const names[] = {"a", "bc", 0};
  char *at = text(9, "abc=,"), *begin = at, *value = 0;
  out(F(getsubopt)(&at, names, &value)), out_place(at, begin), out_place(value, begin);
}
TELLS(rpmatch, "y") TELLS(random) TELLS(lrand48) TELLS(mrand48) TELLS(arc4random) CASE(arc4random_uniform) { out(F(arc4random_uniform)(5)); } CASE(arc4random_buf) { F(arc4random_buf)(block(), 9); }
CASE(drand48) { out_double(F(drand48)()); } CASE(erand48) { unsigned short s[3] = {1, 2, 3}; out_double(F(erand48)(s)); } CASE(nrand48) { unsigned short s[3] = {1, 2, 3}; out(F(nrand48)(s)), out(F(jrand48)(s)); }
CASE(seeds) { char state[64]; F(srandom)(1), F(srand48)(1), out(F(initstate)(1, state, 4) != 0); }
CASE(rand_r) { unsigned *seed = (unsigned *)block(); *seed = (unsigned)number(); out(F(rand_r)(seed)), out(*seed); }
CASE(states) { char *state = block(), *old = F(initstate)(1, state, 64); out(old != 0), out(F(setstate)(old) == state); }
CASE(a64l) { out(F(a64l)("zz1")); } CASE(l64a) { out_text(F(l64a)(within(0, 9999))); }
CASE(gcvt) { char *to = block(); out(F(gcvt)(0.25, 4, to) == to); } CASE(ecvt) { int at, sign; out_text(F(ecvt)(12.5, 4, &at, &sign)); out(at), out(sign); } CASE(fcvt) { int at, sign; out_text(F(fcvt)(-12.5, 4, &at, &sign)); out(at), out(sign); }
CASE(environment) {
  static char pair[] = "MODELS_B=three";
  F(putenv)(pair), out_text(F(getenv)("MODELS_B")), out(F(secure_getenv)("MODELS_C") != 0);
  if (IS_MODEL)
    out(F(clearenv)());
  else
    out(0);
}
#ifndef HAS_REVERSED
#define HAS_REVERSED
static int reversed(const void *a, const void *b, void *calls) { return ++*(int *)calls, *(const char *)b - *(const char *)a; }
#endif
CASE(qsort_r) { char *s = text(9, "abcdef"); int calls = 0; F(qsort_r)(s, strlen(s), 1, reversed, &calls); }

/* Streams that are never read or written. */
CASE(stream_words) {
  FILE *f = F(tmpfile)();
  out(f != 0);
  if (!f)
    return;
  out(F(fputs)("ab", f) >= 0), out(F(fputc)('a', f)), out(F(putc)('b', f)), out((long)F(fwrite)("abc", 1, 3, f)), out(F(fflush)(f));
  F(clearerr)(f), out(F(ferror_unlocked)(f)), out(F(feof_unlocked)(f)), F(fclose)(f);
}
CASE(stream_output) {
  FILE *f = F(tmpfile)();
  out(f != 0);
  if (!f)
    return;
  out(F(fputc_unlocked)('a', f)), out(F(putc_unlocked)('b', f)), out((long)F(fwrite_unlocked)("abc", 1, 3, f)), out(F(fprintf)(f, "%d", 5)), F(fclose)(f);
}
CASE(more_output) {
  FILE *f = F(tmpfile)();
  out(f != 0);
  if (!f)
    return;
  out(F(__fprintf_chk)(f, 0, "%d", 5)), out(F(fputs_unlocked)("a", f) >= 0), out(F(fflush_unlocked)(f)), out(F(putw)(1, f)), F(clearerr_unlocked)(f), F(fclose)(f);
}
CASE(stream_places) {
  FILE *f = F(tmpfile)();
  fpos_t at;
  out(f != 0);
  if (!f)
    return;
  out(F(fseek)(f, 0, SEEK_SET)), out(F(fseeko)(f, 0, SEEK_SET)), out(F(ftell)(f)), out(F(ftello)(f)), F(rewind)(f), out(F(fgetpos)(f, &at)), out(F(fsetpos)(f, &at)), F(fclose)(f);
}
CASE(stream_settings) {
  FILE *f = F(tmpfile)();
  out(f != 0);
  if (!f)
    return;
  F(setbuf)(f, 0), F(setbuffer)(f, 0, 0), F(setlinebuf)(f), out(F(setvbuf)(f, 0, _IONBF, 0)), F(flockfile)(f), F(funlockfile)(f), out(F(ftrylockfile)(f)), F(funlockfile)(f);
  out(F(fileno)(f) >= 0), out(F(fileno_unlocked)(f) >= 0), out((long)F(__fpending)(f)), out(!!F(__freading)(f)), out(!!F(__fwriting)(f)), out(F(__fsetlocking)(f, 0)), F(fclose)(f);
}
CASE(more_settings) {
  FILE *f = F(tmpfile)();
  out(f != 0);
  if (f)
    out((long)F(__fbufsize)(f)), out(!!F(__freadable)(f)), out(!!F(__fwritable)(f)), out(!!F(__flbf)(f)), F(__fpurge)(f), F(fclose)(f);
}
CASE(opening) { ERRNO = 0; out(F(fdopen)(-1, "r") != 0), out(F(popen)("true", "no mode") != 0), out(ERRNO > 0); }
CASE(freopen) { FILE *f = F(tmpfile)(); out(f != 0); if (f) out(F(freopen)("/no/such/file", "r", f) != 0); }
CASE(fmemopen) { FILE *f = F(fmemopen)("ab", 2, "r"); out(f != 0); if (f) out(F(fgetc)(f)), out(F(getc_unlocked)(f)), F(fclose)(f); }
CASE(fgetc_unlocked) { FILE *f = F(fmemopen)("ab", 2, "r"); out(f != 0); if (f) out(F(fgetc_unlocked)(f)), F(fclose)(f); }
CASE(fgets_unlocked) { char *to = block(); FILE *f = F(fmemopen)("ab", 2, "r"); out(f != 0); if (f) out(F(fgets_unlocked)(to, 5, f) != 0), F(fclose)(f); }
CASE(__fgets_chk) { char *to = block(); FILE *f = F(fmemopen)("ab", 2, "r"); out(f != 0); if (f) out(F(__fgets_chk)(to, 5, 5, f) != 0), F(fclose)(f); }
CASE(fread_unlocked) { char *to = block(); FILE *f = F(fmemopen)("ab", 2, "r"); out(f != 0); if (f) out((long)F(fread_unlocked)(to, 1, 5, f)), F(fclose)(f); }
CASE(__fread_chk) { char *to = block(); FILE *f = F(fmemopen)("ab", 2, "r"); out(f != 0); if (f) out((long)F(__fread_chk)(to, 9, 1, 2, f)), F(fclose)(f); }
CASE(getdelim) { char *line = 0; size_t size = 0; FILE *f = F(fmemopen)("ab;c", 4, "r"); out(f != 0); if (f) out(F(getdelim)(&line, &size, ';', f)), out_text(line), free(line), F(fclose)(f); }
CASE(__getdelim) { char *line = 0; size_t size = 0; FILE *f = F(fmemopen)("ab;c", 4, "r"); out(f != 0); if (f) out(F(__getdelim)(&line, &size, ';', f)), out_text(line), free(line), F(fclose)(f); }
CASE(getw) { FILE *f = F(fmemopen)("ab", 2, "r"); out(f != 0); if (f) out(F(getw)(f)), F(fclose)(f); }
CASE(open_memstream) {
  char *new = 0;
  size_t size = 0;
  FILE *f = F(open_memstream)(&new, &size);
  out(f != 0);
  if (f)
    F(fputs)("ab", f), out(F(fclose)(f)), out((long)size), out_text(new), free(new);
}
CASE(names) { out(F(tmpnam)(TO) != 0), out(F(tmpnam_r)(0) != 0); } CASE(tempnam) { char *new = F(tempnam)(0, 0); out(new != 0), free(new); } CASE(ctermid) { out_text(F(ctermid)(0)); }
CASE(file_output) { ERRNO = 0; out(F(dprintf)(-1, "%d", 5)), out(F(__dprintf_chk)(-1, 0, "%d", 5)), out(ERRNO); }

/* Wide texts */
#define WIDE(name, alphabet) wchar_t name[40] = {0}; for (int name##_i = 0, name##_n = (int)within(0, 8); name##_i < name##_n; name##_i++) name[name##_i] = character(alphabet)
CASE(wide_copies) {
  WIDE(a, "abc"); WIDE(b, "abc");
  wchar_t *to = (wchar_t *)block();
  F(wcscpy)(to, a), F(wcsncpy)(to + 20, a, 5), F(wcsncat)(to, b, 3), F(wmemcpy)(to + 40, a, 5), F(wmemmove)(to + 41, to + 40, 5), F(wmemset)(to + 60, 'x', 3), out(F(wmempcpy)(to + 70, a, 4) - to);
  wchar_t *new = F(wcsdup)(a);
  out(new[0]), free(new);
}
CASE(wide_compares) {
  WIDE(a, "abA"); WIDE(b, "abA");
  out_sign(F(wcsncmp)(a, b, 3)), out_sign(F(wcscoll)(a, b)), out_sign(F(wcscasecmp)(a, b)), out_sign(F(wcsncasecmp)(a, b, 2)), out_sign(F(wmemcmp)(a, b, 3)), out((long)F(wcsnlen)(a, 3));
  out((long)F(wcsspn)(a, b)), out((long)F(wcscspn)(a, b)), out_place(F(wcspbrk)(a, b), a), out_place(F(wcsstr)(a, b), a), out_place(F(wmemchr)(a, 'b', 5), a);
}
CASE(wcsxfrm) { WIDE(a, "ab"); out((long)F(wcsxfrm)((wchar_t *)block(), a, 20)); }
CASE(wcstok) { WIDE(a, "ab,"); wchar_t *rest, *word = F(wcstok)(a, L",", &rest); for (int i = 0; i < 4; i++, word = F(wcstok)(0, L",", &rest)) out_place(word, a); }
CASE(wide_numbers) {
  WIDE(a, "0123456789 -x");
  wchar_t *end;
  out(F(wcstol)(a, &end, 10)), out_place(end, a), out(F(wcstoll)(a, &end, 16)), out((long)F(wcstoul)(a, 0, 10)), out((long)F(wcstoull)(a, 0, 8)), out(F(wcstoimax)(a, 0, 10)), out((long)F(wcstoumax)(a, 0, 10));
}
CASE(wcstod) { WIDE(a, "0123."); out_double(F(wcstod)(a, 0)); } CASE(wcstof) { WIDE(a, "0123."); out_double(F(wcstof)(a, 0)); } CASE(wcstold) { WIDE(a, "0123."); out_double((double)F(wcstold)(a, 0)); }
CASE(widths) { WIDE(a, "ab\n"); out(F(wcwidth)(a[0])), out(F(wcswidth)(a, 9)); }
CASE(bytes_to_wide) {
  char *s = text(5, "ab"), *from = s;
  wchar_t c = 0, to[20] = {0};
  mbstate_t state = {0};
  out((long)F(mbrtowc)(&c, s, 5, &state)), out(c), out((long)F(mbrlen)(s, 5, &state)), out(F(mbtowc)(&c, s, 5)), out(F(mblen)(s, 5)), out((long)F(mbstowcs)(to, s, 20)), out(to[1]);
  out((long)F(mbsrtowcs)(to, (const char **)&from, 20, &state)), out(from != 0), from = s, out((long)F(mbsnrtowcs)(to, (const char **)&from, 2, 20, &state)), out(F(btowc)('a')), out(F(mbsinit)(&state));
}
CASE(wide_to_bytes) {
  WIDE(a, "ab");
  const wchar_t *from = a;
  char *to = block();
  mbstate_t state = {0};
  out((long)F(wcrtomb)(to, 'a', &state)), out(F(wctomb)(to + 10, 'b')), out((long)F(wcstombs)(to + 20, a, 20)), out((long)F(wcsrtombs)(to + 50, &from, 20, &state)), out(from != 0);
  from = a, out((long)F(wcsnrtombs)(to + 90, &from, 2, 20, &state)), out(F(wctob)('a')), out((long)F(__ctype_get_mb_cur_max)());
}
CASE(wide_utf16) {
  char16_t c = 0;
  char32_t d = 0;
  char *to = block();
  mbstate_t state = {0};
  out((long)F(mbrtoc16)(&c, "a", 1, &state)), out(c), out((long)F(mbrtoc32)(&d, "b", 1, &state)), out((long)d), out((long)F(c16rtomb)(to, 'c', &state)), out((long)F(c32rtomb)(to + 9, 'd', &state));
}
CASE(wide_classes) {
  const wint_t c = (wint_t)within(0, 127);
  static const char *const names[] = {"alnum", "alpha", "blank", "cntrl", "digit", "graph", "lower", "print", "punct", "space", "upper", "xdigit", "none"};
  for (int i = 0; i < 13; i++)
    out(!!F(iswctype)(c, F(wctype)(names[i])));
  out(F(towctrans)(c, F(wctrans)("toupper"))), out(F(towctrans)(c, F(wctrans)("tolower"))), out(F(towlower)(c));
  out(!!F(iswalnum)(c)), out(!!F(iswblank)(c)), out(!!F(iswcntrl)(c)), out(!!F(iswdigit)(c)), out(!!F(iswgraph)(c)), out(!!F(iswlower)(c)), out(!!F(iswprint)(c)), out(!!F(iswupper)(c));
}
#ifndef HAS_FILLED
#define HAS_FILLED
/* (glibc reads no wide characters from fmemopen(), nor where bytes were written.) */
static FILE *filled(const char *text) {
  const int file = memfd_create("filled", 0);
  write(file, text, strlen(text)), lseek(file, 0, SEEK_SET);
  return fdopen(file, "r");
}
#endif
#undef FILLED
#if IS_MODEL
#define FILLED(text) F(fopen)("file", "r")
#else
#define FILLED(text) filled(text)
#endif
CASE(wide_streams) {
  FILE *f = FILLED("ab");
  wchar_t to[9] = {0};
  out(f != 0);
  if (f)
    out(F(fgetwc)(f)), out(F(ungetwc)('x', f)), out(F(getwc)(f)), out(F(fgetws)(to, 9, f) != 0), out(to[0]), F(fclose)(f);
}
CASE(wide_output) {
  FILE *f = F(tmpfile)();
  out(f != 0);
  if (f)
    out(F(fputwc)('a', f)), out(F(putwc)('b', f)), out(F(fputws)(L"ab", f) >= 0), out(F(fwprintf)(f, L"%d", 5)), out(F(fwide)(f, 0) != 0), F(fclose)(f);
}
CASE(swprintf) { wchar_t *to = (wchar_t *)block(); out(F(swprintf)(to, 20, L"%d", 5)); }
CASE(swscanf) { int *n = (int *)block(); out(F(swscanf)(L"12", L"%d", n)); }
CASE(wcsftime) { const struct tm t = {.tm_mday = 4}; wchar_t *to = (wchar_t *)block(); out((long)F(wcsftime)(to, 40, L"%d", &t)); }
CASE(fwscanf) { int *n = (int *)block(); FILE *f = FILLED("12"); out(f != 0); if (f) out(F(fwscanf)(f, L"%d", n)), F(fclose)(f); }

/* What searches */
CASE(fnmatch) { out(F(fnmatch)(text(4, "a*?"), text(4, "ab"), 0)); }
CASE(regular_expressions) {
  regex_t r;
  regmatch_t found[2] = {{0, 0}, {0, 0}};
  out(F(regcomp)(&r, "a(b*)", REG_EXTENDED)), out(F(regexec)(&r, "xabb", 2, found, 0)), out(found[0].rm_so), out(found[0].rm_eo), out(found[1].rm_so), out(found[1].rm_eo), F(regfree)(&r);
}
CASE(regerror) { out((long)F(regerror)(1, 0, TO, 90)); }
#ifndef HAS_VISIT
#define HAS_VISIT
static long visited;
static void visit(const void *node, VISIT order, int depth) {
  (void)depth;
  if (order == postorder || order == leaf)
    visited = visited * 31 + **(const int *const *)node;
}
static void release(void *key) { visited += *(int *)key; }
#endif
CASE(trees) {
  int keys[6];
  void *root = 0;
  visited = 0;
  for (int i = 0; i < 6; i++)
    keys[i] = (int)within(0, 9), out(**(int **)F(tsearch)(&keys[i], &root, order));
  const int key = (int)within(0, 9);
  out(F(tfind)(&key, &root, order) != 0), out(F(tdelete)(&key, &root, order) != 0), out(F(tfind)(&key, &root, order) != 0);
  F(twalk)(root, visit), out(visited), F(tdestroy)(root, release), out(visited);
}
CASE(arrays) {
  int *all = (int *)block(), key = (int)within(0, 5);
  size_t count = 5;
  for (int i = 0; i < 5; i++)
    all[i] = (int)within(0, 5);
  out_place(F(lfind)(&key, all, &count, sizeof *all, order), all), out_place(F(lsearch)(&key, all, &count, sizeof *all, order), all), out((long)count);
}
CASE(links) {
  struct { void *next, *last; } a, b, c;
  F(insque)(&a, 0), F(insque)(&b, &a), F(insque)(&c, &a), out(a.next == &c), out(b.last == &c), F(remque)(&c), out(a.next == &b), out(b.last == &a);
}
CASE(table_of_names) {
  out(F(hcreate)(5));
  ENTRY one = {(char *)"one", &one}, two = {(char *)"two", 0}, *found = F(hsearch)(one, ENTER);
  out(found && found->data == &one), out(F(hsearch)(two, FIND) != 0), out(F(hsearch)(one, FIND) == found), F(hdestroy)();
}

/* Not called: by other names, getwchar wscanf vwscanf vfwscanf __vdprintf_chk __vsprintf_chk __vasprintf_chk __isoc23_vfscanf
 * __isoc23_vscanf __isoc23_vsscanf __isoc23_sscanf __isoc23_fscanf __isoc23_scanf getopt_long_only. pclose needs a process.
 * gets writes a line of any length, and no header has it.
 * Variables: stdin stdout stderr opterr optopt. */

/* With a locale */
#define IN_C locale_t c = newlocale(LC_ALL_MASK, "C", 0)
CASE(classes_of_locales) {
  IN_C;
  const int i = (int)within(-1, 127);
  out(!!F(isalpha_l)(i, c)), out(!!F(isdigit_l)(i, c)), out(!!F(isalnum_l)(i, c)), out(!!F(isspace_l)(i, c)), out(!!F(isblank_l)(i, c)), out(!!F(isupper_l)(i, c)), out(!!F(islower_l)(i, c));
  out(!!F(isprint_l)(i, c)), out(!!F(isgraph_l)(i, c)), out(!!F(iscntrl_l)(i, c)), out(!!F(ispunct_l)(i, c)), out(!!F(isxdigit_l)(i, c)), out(F(toupper_l)(i, c)), out(F(tolower_l)(i, c));
  freelocale(c);
}
CASE(wide_classes_of_locales) {
  IN_C;
  const wint_t i = (wint_t)within(0, 127);
  out(!!F(iswalpha_l)(i, c)), out(!!F(iswdigit_l)(i, c)), out(!!F(iswalnum_l)(i, c)), out(!!F(iswspace_l)(i, c)), out(!!F(iswblank_l)(i, c)), out(!!F(iswupper_l)(i, c)), out(!!F(iswlower_l)(i, c));
  out(!!F(iswprint_l)(i, c)), out(!!F(iswgraph_l)(i, c)), out(!!F(iswcntrl_l)(i, c)), out(!!F(iswpunct_l)(i, c)), out(!!F(iswxdigit_l)(i, c)), out((long)F(towupper_l)(i, c)), out((long)F(towlower_l)(i, c));
  out(!!F(iswctype_l)(i, F(wctype_l)("alpha", c), c)), out((long)F(towctrans_l)(i, F(wctrans_l)("toupper", c), c));
  freelocale(c);
}
CASE(numbers_of_locales) {
  IN_C;
  char *s = text(9, "0123456789.- x"), *end;
  out(F(strtol_l)(s, &end, 10, c)), out_place(end, s), out(F(strtoll_l)(s, &end, 0, c)), out((long)F(strtoul_l)(s, &end, 10, c)), out((long)F(strtoull_l)(s, &end, 16, c));
  freelocale(c);
}
CASE(strtod_l) { IN_C; char *s = text(4, "0123"), *end; out_double(F(strtod_l)(s, &end, c)), out_place(end, s), out_double((double)F(strtof_l)(s, 0, c)), out_double((double)F(strtold_l)(s, 0, c)), freelocale(c); }
CASE(texts_of_locales) {
  IN_C;
  char *a = text(4, "abAB"), *b = text(4, "abAB");
  out_sign(F(strcoll_l)(a, b, c)), out_sign(F(strcasecmp_l)(a, b, c)), out_sign(F(strncasecmp_l)(a, b, 2, c)), out_text(F(nl_langinfo_l)(CODESET, c)), out(F(strerror_l)(1, c) != 0);
  freelocale(c);
}
CASE(strxfrm_l) { IN_C; char *a = text(4, "ab"); out((long)F(strxfrm_l)(TO, a, 9, c)), freelocale(c); }
CASE(wide_texts_of_locales) {
  IN_C;
  const wchar_t a[] = {L'a', (wchar_t)within('A', 'b'), 0}, b[] = {L'a', L'b', 0};
  out_sign(F(wcscoll_l)(a, b, c)), out_sign(F(wcscasecmp_l)(a, b, c)), out_sign(F(wcsncasecmp_l)(a, b, 1, c));
  freelocale(c);
}
CASE(wcsxfrm_l) { IN_C; out((long)F(wcsxfrm_l)(TO, L"ab", 9, c)), freelocale(c); }
CASE(strftime_l) { IN_C; const struct tm t = {.tm_mday = 4}; out((long)F(strftime_l)(TO, 40, "%d.%m.", &t, c)), freelocale(c); }
TELLS(strfmon, TO, 50, "%n", 12.5) CASE(strfmon_l) { IN_C; out(F(strfmon_l)(TO, 50, c, "%n", 12.5)), freelocale(c); }
CASE(wcpcpy) { wchar_t *to = TO; out(F(wcpcpy)(to, L"abc") - to), out(F(wcpncpy)(to + 20, L"abc", (size_t)within(0, 9)) - to); }
CASE(catalogues) { nl_catd c = F(catopen)("no-such", 0); out(c != (nl_catd)-1), out_text(F(catgets)((nl_catd)-1, 1, 1, "ab")); } TELLS(catclose, (nl_catd)-1)
CASE(seed48) { unsigned short state[7] = {1, 2, 3, 4, 5, 6, 7}; out(F(seed48)(state) != 0), F(lcong48)(state); }
CASE(sigisemptyset) { out(!!F(sigisemptyset)(TO)); }
#undef IN_C

#undef TELLS
#undef TO
#undef WIDE
