/* Strings, wide strings and patterns. */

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
CASE(lists_of_arguments) {
  char *to = TO, *new = 0;
  out(F(vsnprintf)(to, 3, "%d,%s", LIST(7, "ab"))), out(F(vsprintf)(to + 50, "%c", LIST('x'))), out(F(__vsnprintf_chk)(to + 100, 50, 0, 50, "%x", LIST(255)));
  out(F(__vsprintf_chk)(to + 150, 0, 50, "%d", LIST(5))), out(F(vasprintf)(&new, "%d", LIST(5))), out_text(new), free(new);
  out(F(__vasprintf_chk)(&new, 0, "%d", LIST(6))), out_text(new), free(new);
}
#define SCANS(name, function, argument) CASE(name) { int n = 0; out(function(text(5, "12 a"), "%d", argument)), out(n), FORGET_ERRNO; }
SCANS(vsscanf, F(vsscanf), LIST(&n)) SCANS(__isoc99_vsscanf, F(__isoc99_vsscanf), LIST(&n)) SCANS(__isoc23_vsscanf, AS(__isoc23_vsscanf, vsscanf), LIST(&n))
SCANS(__isoc99_sscanf, F(__isoc99_sscanf), &n) SCANS(__isoc23_sscanf, AS(__isoc23_sscanf, sscanf), &n)
CASE(texts) {
  char *s = text(12, "ab/19"), *t = text(12, "ab/19"), *to = block();
  out_sign(F(strverscmp)(s, t)), out((long)F(strxfrm)(to, s, 50)), out_place(F(rawmemchr)(s, 0), s), out_place(F(basename)(s), s);
  out_place(F(strtok)(t, "/"), t), F(explicit_bzero)(s, 2), out(F(bcmp)(s, t, 4) != 0), F(bcopy)(t, to + 90, 5), F(bzero)(t, 1);
  out_place(F(index)(s, 'a'), s), out_place(F(rindex)(s, 'a'), s), out(F(ffsl)(number()));
}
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
TELLS(rpmatch, text(2, "ynq")) TELLS(random) TELLS(lrand48) TELLS(mrand48) TELLS(arc4random) CASE(arc4random_uniform) { out(F(arc4random_uniform)(5)); } CASE(arc4random_buf) { F(arc4random_buf)(block(), 9); }
CASE(drand48) { out_double(F(drand48)()); }
CASE(seeds) { F(srandom)(1), F(srand48)(1); }
CASE(rand_r) { unsigned *seed = (unsigned *)block(); *seed = (unsigned)number(); out(F(rand_r)(seed)), out(*seed); }
CASE(environment) {
  static char pair[] = "MODELS_B=three";
  F(putenv)(pair), out_text(F(getenv)("MODELS_B")), out(F(secure_getenv)("MODELS_C") != 0);
  out(F(clearenv)()), out_text(F(getenv)("MODELS_B"));
}
#ifndef HAS_REVERSED
#define HAS_REVERSED
static int reversed(const void *a, const void *b, void *calls) { return ++*(int *)calls, *(const char *)b - *(const char *)a; }
#endif
CASE(qsort_r) { char *s = text(9, "abcdef"); int calls = 0; F(qsort_r)(s, strlen(s), 1, reversed, &calls); }

/* Wide texts */
#define WIDE(name, alphabet) wchar_t name[40] = {0}; for (int name##_i = 0, name##_n = (int)within(0, 8); name##_i < name##_n; name##_i++) name[name##_i] = character(alphabet)
CASE(wide_copies) {
  WIDE(a, "abc"); WIDE(b, "abc");
  wchar_t *to = (wchar_t *)block();
  F(wcscpy)(to, a), F(wcsncpy)(to + 20, a, 5), F(wcsncat)(to, b, 3), F(wmemcpy)(to + 40, a, 5), F(wmemmove)(to + 41, to + 40, 5), F(wmemset)(to + 60, 'x', 3);
  wchar_t *new = F(wcsdup)(a);
  out(new[0]), free(new);
}
CASE(wide_compares) {
  WIDE(a, "abA"); WIDE(b, "abA");
  out(F(wcsncmp)(a, b, 3)), out(F(wcscoll)(a, b)), out(F(wmemcmp)(a, b, 3)), out((long)F(wcsnlen)(a, 3));
  out((long)F(wcsspn)(a, b)), out((long)F(wcscspn)(a, b)), out_place(F(wcspbrk)(a, b), a), out_place(F(wcsstr)(a, b), a), out_place(F(wmemchr)(a, 'b', 5), a);
}
CASE(wcstok) { WIDE(a, "ab,"); wchar_t *rest, *word = F(wcstok)(a, L",", &rest); for (int i = 0; i < 4; i++, word = F(wcstok)(0, L",", &rest)) out_place(word, a); }
CASE(wide_numbers) {
  WIDE(a, "0123456789 -x");
  wchar_t *end;
  out(F(wcstol)(a, &end, 10)), out_place(end, a), out(F(wcstoll)(a, &end, 16)), out((long)F(wcstoul)(a, 0, 10)), out((long)F(wcstoull)(a, 0, 8)), out(F(wcstoimax)(a, 0, 10)), out((long)F(wcstoumax)(a, 0, 10));
}
CASE(wcstod) { WIDE(a, "0123."); out_double(F(wcstod)(a, 0)); } CASE(wcstof) { WIDE(a, "0123."); out_double(F(wcstof)(a, 0)); } CASE(wcstold) { WIDE(a, "0123."); out_double((double)F(wcstold)(a, 0)); }
CASE(widths) { WIDE(a, "ab\n"); out(F(wcwidth)(a[0])), out(F(wcswidth)(a, 9)); }
CASE(bytes_to_wide) {
  char *s = text(5, OR_BAD("ab", "a\xff")), *from = s;
  wchar_t c = 0, to[20] = {0};
  mbstate_t state = {0};
  out((long)F(mbrtowc)(&c, s, 5, &state)), out(c), out((long)F(mbrlen)(s, 5, &state)), out(F(mbtowc)(&c, s, 5)), out(F(mblen)(s, 5)), out((long)F(mbstowcs)(to, s, 20)), out(to[1]);
  out((long)F(mbsrtowcs)(to, (const char **)&from, 20, &state)), out(from != 0), out(F(btowc)('a')), out(F(mbsinit)(&state));
}
CASE(wide_to_bytes) {
  WIDE(a, "ab");
  a[1] = OR_BAD(a[1], 0x20ac);
  const wchar_t *from = a;
  char *to = block();
  mbstate_t state = {0};
  out((long)F(wcrtomb)(to, 'a', &state)), out(F(wctomb)(to + 10, 'b')), out((long)F(wcstombs)(to + 20, a, 20)), out((long)F(wcsrtombs)(to + 50, &from, 20, &state)), out(from != 0);
  out(F(wctob)('a')), out((long)F(__ctype_get_mb_cur_max)());
}
CASE(wide_classes) {
  const wint_t c = (wint_t)within(0, 127);
  out(F(towlower)(c));
  out(F(iswalnum)(c)), out(F(iswblank)(c)), out(F(iswcntrl)(c)), out(F(iswdigit)(c)), out(F(iswgraph)(c)), out(F(iswlower)(c)), out(F(iswprint)(c)), out(F(iswupper)(c));
}
CASE(swprintf) { out_status(F(swprintf)(TO, OR_BAD(20, 2), L"%d", 567)); } CASE(vswprintf) { out_status(F(vswprintf)(TO, OR_BAD(20, 2), L"%d", LIST(567))); }
CASE(swscanf) { WIDE(a, "12 a"); int n = 0; out(F(swscanf)(a, L"%d", &n)), out(n), FORGET_ERRNO; } CASE(vswscanf) { WIDE(a, "12 a"); int n = 0; out(F(vswscanf)(a, L"%d", LIST(&n))), out(n), FORGET_ERRNO; }

/* Patterns */
TELLS(fnmatch, text(4, "a*?[\\"), text(4, "ab"), 0)
CASE(regular_expressions) {
  regex_t r;
  regmatch_t found[2] = {{0, 0}, {0, 0}};
  const int error = F(regcomp)(&r, OR_BAD("a(b*)|c", "a(b"), round_number ? REG_EXTENDED : REG_EXTENDED | REG_NOSUB);
  out(error);
  if (!out_success(!error))
    return;
  out((long)r.re_nsub), out(F(regexec)(&r, text(6, "abcx"), 2, found, 0));
  out(found[0].rm_so), out(found[0].rm_eo), out(found[1].rm_so), out(found[1].rm_eo), F(regfree)(&r);
}
TELLS(regerror, (int)within(0, 16), 0, TO, OR_BAD(90, 5))

/* Messages and locales */
CASE(translations) {
  const char *one = "one", *many = "many";
  out_text(F(gettext)(one)), out_text(F(dgettext)(0, one)), out_text(F(dcgettext)(0, one, LC_MESSAGES));
  out_text(F(ngettext)(one, many, 1)), out_text(F(dngettext)(0, one, many, 2)), out_text(F(dcngettext)(0, one, many, 3, LC_MESSAGES));
}
GIVES_TEXT(textdomain, round_number % 2 ? 0 : long_name(999)) GIVES_TEXT(bindtextdomain, OR_BAD("none", ""), round_number % 2 ? 0 : long_name(999))
GIVES_TEXT(bind_textdomain_codeset, "none", round_number < 2 ? 0 : long_name(999)) GIVES_TEXT(nl_langinfo, round_number ? D_T_FMT : CODESET)
GIVES_TEXT(setlocale, LC_ALL, OR_BAD(round_number % 2 ? "C" : "", "no such place")) CASE(uselocale) { out(F(uselocale)(0) == LC_GLOBAL_LOCALE); }
CASE(localeconv) {
  const struct lconv *c = F(localeconv)();
  out_text(c->decimal_point), out_text(c->thousands_sep), out_text(c->grouping), out_text(c->currency_symbol), out(c->frac_digits), out(c->int_n_sign_posn);
}
CASE(iconv) {
  iconv_t c = F(iconv_open)("UTF-8", OR_BAD("ASCII", "no such set"));
  if (!out_success(c != (iconv_t)-1))
    return;
  char *from = text(6, "abc\xff"), *to = TO, *from_at = from, *to_at = to;
  size_t from_size = strlen(from), to_size = (size_t)within(0, 9);
  out((long)F(iconv)(c, &from_at, &from_size, &to_at, &to_size)), out(from_at - from), out(to_at - to), out((long)from_size), out((long)to_size), out(F(iconv_close)(c));
}
GIVES_TEXT(strerror, (int)number()) GIVES_TEXT(strsignal, (int)number()) GIVES_TEXT(gai_strerror, (int)within(-12, 1)) GIVES_TEXT(hstrerror, (int)within(-1, 5))
GIVES_TEXT(strerror_r, (int)number(), TO, OR_BAD(90, 5)) TELLS(__xpg_strerror_r, (int)number(), TO, OR_BAD(90, 5))

#undef SCANS
#undef WIDE
