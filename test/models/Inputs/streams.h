/* Functions that read the standard input or write the standard output, and those that are given a va_list: the library's
 * stdin, stdout and stderr are other streams while it is called. */

#ifndef HAS_STREAMS
#define HAS_STREAMS
static FILE *before[3];
static void begin_streams(const char *input) {
  before[0] = stdin, before[1] = stdout, before[2] = stderr;
  stdin = fmemopen((char *)input, strlen(input), "r"), stdout = tmpfile(), stderr = tmpfile();
}
static void end_streams(void) {
  fclose(stdin), fclose(stdout), fclose(stderr);
  stdin = before[0], stdout = before[1], stderr = before[2];
}
#define WITH_LIST(name, type, ...)                                             \
  va_list list;                                                                \
  va_start(list, format);                                                      \
  type result = name(__VA_ARGS__, list);                                       \
  va_end(list);                                                                \
  return result
static int list(int (*f)(const char *, va_list), const char *format, ...) { WITH_LIST(f, int, format); }
static int list_with(int (*f)(FILE *, const char *, va_list), FILE *s, const char *format, ...) { WITH_LIST(f, int, s, format); }
static int list_flag(int (*f)(int, const char *, va_list), int flag, const char *format, ...) { WITH_LIST(f, int, flag, format); }
static int list_both(int (*f)(FILE *, int, const char *, va_list), FILE *s, const char *format, ...) { WITH_LIST(f, int, s, 0, format); }
static int list_text(int (*f)(const char *, const char *, va_list), const char *s, const char *format, ...) { WITH_LIST(f, int, s, format); }
static int list_wide(int (*f)(const wchar_t *, va_list), const wchar_t *format, ...) { WITH_LIST(f, int, format); }
static int list_wide_with(int (*f)(FILE *, const wchar_t *, va_list), FILE *s, const wchar_t *format, ...) { WITH_LIST(f, int, s, format); }
static int list_wide_text(int (*f)(const wchar_t *, const wchar_t *, va_list), const wchar_t *s, const wchar_t *format, ...) { WITH_LIST(f, int, s, format); }
static int list_wide_into(int (*f)(wchar_t *, size_t, const wchar_t *, va_list), wchar_t *to, size_t size, const wchar_t *format, ...) { WITH_LIST(f, int, to, size, format); }
static void list_told(void (*f)(const char *, va_list), const char *format, ...) {
  va_list list;
  va_start(list, format);
  f(format, list);
  va_end(list);
}
#endif

#define WITH_INPUT(name, text, ...)                                            \
  CASE(name) {                                                                 \
    if (!IS_MODEL)                                                             \
      begin_streams(text);                                                     \
    __VA_ARGS__;                                                               \
    if (!IS_MODEL)                                                             \
      end_streams();                                                           \
  }
#define PRINTS(name, ...) WITH_INPUT(name, "a", out(F(name)(__VA_ARGS__) >= 0))
#define TELLS(name, ...) WITH_INPUT(name, "a", F(name)(__VA_ARGS__))
#define READS_NUMBER(name, ...) WITH_INPUT(name, "42 x", int n = 0; out(__VA_ARGS__), out(n))

WITH_INPUT(getchar, "a", out(F(getchar)()), out(F(getchar)()))
WITH_INPUT(getchar_unlocked, "a", out(F(getchar_unlocked)()), out(F(getchar_unlocked)()))
READS_NUMBER(scanf, F(scanf)("%d", &n))
READS_NUMBER(__isoc99_scanf, F(__isoc99_scanf)("%d", &n))
READS_NUMBER(vscanf, list(F(vscanf), "%d", &n))
READS_NUMBER(__isoc99_vscanf, list(F(__isoc99_vscanf), "%d", &n))
READS_NUMBER(vfscanf, list_with(F(vfscanf), *V(stdin), "%d", &n))
READS_NUMBER(__isoc99_vfscanf, list_with(F(__isoc99_vfscanf), *V(stdin), "%d", &n))
READS_NUMBER(__isoc99_fscanf, F(__isoc99_fscanf)(*V(stdin), "%d", &n))
READS_NUMBER(__isoc99_vsscanf, list_text(F(__isoc99_vsscanf), "17", "%d", &n))
PRINTS(printf, "%d", 5) PRINTS(puts, "ab") PRINTS(putchar, 'a') PRINTS(putchar_unlocked, 'b') PRINTS(__printf_chk, 0, "%d", 5)
WITH_INPUT(vprintf, "a", out(list(F(vprintf), "%d", 5))) WITH_INPUT(__vprintf_chk, "a", out(list_flag(F(__vprintf_chk), 0, "%d", 5)))
WITH_INPUT(vfprintf, "a", out(list_with(F(vfprintf), *V(stdout), "%d", 5))) WITH_INPUT(__vfprintf_chk, "a", out(list_both(F(__vfprintf_chk), *V(stdout), "%d", 5)))
WITH_INPUT(vdprintf, "a", ERRNO = 0; out(list_flag(F(vdprintf), -1, "%d", 5) < 0)) WITH_INPUT(__vdprintf_chk, "a", out(0))
WITH_INPUT(putwchar, "a", out(F(putwchar)(L'a'))) WITH_INPUT(wprintf, "a", out(F(wprintf)(L"%d", 5))) WITH_INPUT(vwprintf, "a", out(list_wide(F(vwprintf), L"%d", 5)))
WITH_INPUT(vfwprintf, "a", out(list_wide_with(F(vfwprintf), *V(stdout), L"%d", 5)))
CASE(vswprintf) { out(list_wide_into(F(vswprintf), (wchar_t *)block(), 9, L"%d", 5)); }
CASE(vswscanf) { int n = 0; out(list_wide_text(F(vswscanf), L"7", L"%d", &n)), out(n); }
TELLS(perror, "a") TELLS(warn, "%d", 5) TELLS(warnx, "%d", 5) TELLS(error, 0, 0, "%d", 5) TELLS(error_at_line, 0, 0, "a.c", 5, "%d", 5) TELLS(psignal, 2, "a")
WITH_INPUT(vwarn, "a", list_told(F(vwarn), "%d", 5)) WITH_INPUT(vwarnx, "a", list_told(F(vwarnx), "%d", 5))

#undef WITH_INPUT
#undef PRINTS
#undef TELLS
#undef READS_NUMBER
