/* Streams. The C library's are on a source or sink of the environment, about which the models know nothing. */

#ifndef HAS_STREAMS
#define HAS_STREAMS
static FILE *real_reader(const char *contents) { return (FILE *)REALLY(fdopen(make_source(contents), "r")); }
static FILE *real_writer(void) {
  const int modes[] = {_IONBF, _IOLBF, _IOFBF};
  const int mode = modes[draw() % 3];
  return (FILE *)REALLY(FILE *f = fdopen(make_sink(), "w"); setvbuf(f, 0, mode, BUFSIZ); f);
}
static FILE *opened(FILE *f) { return out(f != 0), f; }
#endif
#define EITHER(real, mode) ({ FILE *const it = real; opened(IS_MODEL ? F(fopen)("file", mode) : it); })
#define OUT_STATE(f) out(F(feof)(f)), out(F(ferror)(f))
/* Cases with a stream `f`, after which its indicators are compared. */
#define READS(name, contents, ...) CASE(name) { FILE *f = EITHER(real_reader(contents), "r"); __VA_ARGS__; OUT_STATE(f), out(F(fclose)(f)); }
#define WRITES(name, ...) CASE(name) { FILE *f = EITHER(real_writer(), "w"); __VA_ARGS__; OUT_STATE(f), out(F(fclose)(f)); }
/* Likewise for the standard streams. */
#define READS_INPUT(name, contents, ...) CASE(name) { FILE *const in = real_reader(contents); REALLY(stdin = in); __VA_ARGS__; OUT_STATE(*V(stdin)); }
#define PRINTS(name, ...) CASE(name) { FILE *const to = real_writer(); REALLY(stdout = to); out_status((int)F(name)(__VA_ARGS__)), OUT_STATE(*V(stdout)); }
#define COMPLAINS(name, ...) CASE(name) { FILE *const to = real_writer(); REALLY(stderr = to); __VA_ARGS__; OUT_STATE(*V(stderr)); }
#define LINES text(8, "ab\n")
#define NUMBERS text(6, "12 -a")

/* Opening */
#define OPENS_STREAM(name, ...) CASE(name) { FILE *f = __VA_ARGS__; if (out_success(f)) out(F(getc)(f)), OUT_STATE(f), out(F(fclose)(f)); }
OPENS_STREAM(fopen, F(fopen)(file_path(), round_number % 2 ? "r" : "w+")) OPENS_STREAM(fopen64, F(fopen64)(new_path(), "a")) OPENS_STREAM(fdopen, F(fdopen)(source(), "r"))
OPENS_STREAM(tmpfile, (use_up_descriptors(), F(tmpfile)())) OPENS_STREAM(tmpfile64, (use_up_descriptors(), F(tmpfile64)()))
OPENS_STREAM(freopen, F(freopen)(file_path(), "r", EITHER(real_writer(), "w"))) OPENS_STREAM(freopen64, F(freopen64)(file_path(), "w", EITHER(real_writer(), "w")))
OPENS_STREAM(fmemopen, F(fmemopen)("ab", 2, OR_BAD("r", "no mode")))
CASE(popen) { FILE *f = F(popen)("echo a; exit 3", OR_BAD("r", "no mode")); if (out_success(f)) out(F(getc)(f)), out(F(pclose)(f)); }
CASE(open_memstream) {
  char *new = 0;
  size_t size = 0;
  FILE *f = opened(F(open_memstream)(&new, &size));
  out(F(fputs)("ab", f)), out(F(fclose)(f)), out((long)size), out_text(new), free(new);
}
READS(fileno, "", out(F(fileno)(f) + 1), out(F(fileno_unlocked)(f)))

/* Input */
#define GETS(name) READS(name, text(3, "ab\xff"), for (int i = 0; i < 3; i++) out((int)F(name)(f)))
GETS(getc) GETS(fgetc) GETS(getc_unlocked) GETS(fgetc_unlocked) GETS(getwc) GETS(fgetwc)
READS_INPUT(getchar, text(2, "ab"), out(F(getchar)()), out(F(getchar_unlocked)())) READS_INPUT(getwchar, text(2, "ab"), out((int)F(getwchar)()))
READS(getw, text(6, "ab"), const int word = F(getw)(f); out(word), out_bytes(&word, sizeof word))
READS(ungetc, LINES, out(F(ungetc)('q', f)), out(F(getc)(f)), out(F(ungetc)('r', f)), out(F(getc)(f)), out(F(getc)(f)))
READS(pushed_back_line, text(2, "a\n"), char to[4] = ""; out(F(ungetc)('r', f)), out(F(fgets)(to, 4, f) != 0), out(to[0]), out(to[1]), out(to[2]))
READS(ungetwc, text(2, "ab"), out((int)F(fgetwc)(f)), out((int)F(ungetwc)('x', f)), out((int)F(fgetwc)(f)))
READS(clearerr, "", out(F(getc)(f)), out(F(feof_unlocked)(f)), out(F(ferror_unlocked)(f)), F(clearerr)(f), OUT_STATE(f), out(F(getc)(f)), F(clearerr_unlocked)(f))
/* After an error, the contents of the buffer are indeterminate. */
#define GETS_LINE(name, ...) READS(name, LINES, char to[9]; for (int i = 0, size = (int)within(1, 9); i < 2; i++) { const char *line = F(name)(__VA_ARGS__); OUT_STATE(f), out_text(line); })
GETS_LINE(fgets, to, size, f) GETS_LINE(fgets_unlocked, to, size, f) GETS_LINE(__fgets_chk, to, 9, size, f)
READS_INPUT(gets, LINES, char to[9]; const char *line = F(gets)(to); out_text(line), out(line ? (long)strlen(line) + 1 : 0))
READS(fgetws, text(3, "ab\n"), wchar_t to[9] = {0}; if (out_success(F(fgetws)(to, 9, f))) out(to[0]), out(to[1]), out(to[2]))
#define GETS_ITEMS(name, ...) READS(name, LINES, out((long)F(name)(TO, ##__VA_ARGS__, (size_t)within(1, 3), (size_t)within(0, 4), f)))
GETS_ITEMS(fread) GETS_ITEMS(fread_unlocked) GETS_ITEMS(__fread_chk, 99)
#define GETS_NEW_LINE(name, ...)                                               \
  READS(name, round_number ? LINES : long_name(longest_name), char *line = 0; size_t size = 0; const long length = F(name)(&line, &size, ##__VA_ARGS__, f); \
        out_status(length), out_text(length < 0 ? 0 : line), out(line != 0), out((long)size - (length < 0 ? 0 : length) - 1), free(line))
GETS_NEW_LINE(getline) GETS_NEW_LINE(getdelim, 'b') GETS_NEW_LINE(__getdelim, 'b')
READS(fscanf, NUMBERS, int n = 0; out(F(fscanf)(f, "%d%4s", &n, TO)), out(n), FORGET_ERRNO)
#define SCANS(name, call) READS(name, NUMBERS, int n = 0; out(call), out(n), FORGET_ERRNO)
#define SCANS_INPUT(name, call) READS_INPUT(name, NUMBERS, int n = 0; out(call), out(n), FORGET_ERRNO)
SCANS(__isoc99_fscanf, F(__isoc99_fscanf)(f, "%d", &n)) SCANS(__isoc23_fscanf, AS(__isoc23_fscanf, fscanf)(f, "%d", &n)) SCANS(fwscanf, F(fwscanf)(f, L"%d", &n))
SCANS(vfscanf, F(vfscanf)(f, "%d", LIST(&n))) SCANS(__isoc99_vfscanf, F(__isoc99_vfscanf)(f, "%d", LIST(&n)))
SCANS(__isoc23_vfscanf, AS(__isoc23_vfscanf, vfscanf)(f, "%d", LIST(&n))) SCANS(vfwscanf, F(vfwscanf)(f, L"%d", LIST(&n)))
SCANS_INPUT(scanf, F(scanf)("%d", &n)) SCANS_INPUT(__isoc99_scanf, F(__isoc99_scanf)("%d", &n)) SCANS_INPUT(__isoc23_scanf, AS(__isoc23_scanf, scanf)("%d", &n))
SCANS_INPUT(vscanf, F(vscanf)("%d", LIST(&n))) SCANS_INPUT(__isoc99_vscanf, F(__isoc99_vscanf)("%d", LIST(&n)))
SCANS_INPUT(__isoc23_vscanf, AS(__isoc23_vscanf, vscanf)("%d", LIST(&n))) SCANS_INPUT(wscanf, F(wscanf)(L"%d", &n)) SCANS_INPUT(vwscanf, F(vwscanf)(L"%d", LIST(&n)))

/* Positions */
/* The end of a directory exceeds the assumed size of an input. */
#define SEEKS(name, tell) READS(name, LINES, out_status(F(name)(f, within(-2, 9), (int)within(SEEK_SET, OR_BAD(SEEK_END, SEEK_CUR)))), out(F(tell)(f)), out(F(getc)(f)))
SEEKS(fseek, ftell) SEEKS(fseeko, ftello) SEEKS(fseeko64, ftello64)
/* The model assumes that a file can be read again. */
READS(rewind, LINES, out(F(getc)(f)); if (environment != slow) F(rewind)(f), out(F(getc)(f)))
READS(fgetpos, LINES, fpos_t *at = (fpos_t *)block(); out_status(F(fgetpos)(f, at)), out(F(getc)(f)), out(F(fsetpos)(f, at)))
READS(fgetpos64, LINES, fpos64_t *at = (fpos64_t *)block(); out_status(F(fgetpos64)(f, at)), out(F(getc)(f)), out(F(fsetpos64)(f, at)))

/* Output */
#define PUTS(name, ...) WRITES(name, out((int)F(name)(__VA_ARGS__)), out((int)F(name)(__VA_ARGS__)))
PUTS(fputc, '\n', f) PUTS(putc, 'a', f) PUTS(fputc_unlocked, 0x1ff, f) PUTS(putc_unlocked, '\n', f) PUTS(fputs, "a\n", f) PUTS(fputs_unlocked, "ab", f) PUTS(putw, 1, f)
PUTS(fwrite, "abc\n", 2, 2, f) PUTS(fwrite_unlocked, "a\n", 1, 2, f) PUTS(fprintf, f, "%d\n", 5) PUTS(__fprintf_chk, f, 0, "%d\n", 5) PUTS(vfprintf, f, "%d\n", LIST(5))
PUTS(__vfprintf_chk, f, 0, "%d\n", LIST(5)) PUTS(fputwc, '\n', f) PUTS(putwc, 'a', f) PUTS(fputws, L"a\n", f) PUTS(fwprintf, f, L"%d\n", 5) PUTS(vfwprintf, f, L"%d\n", LIST(5))
WRITES(fflush, out(F(fputs)("abcde", f)), out_status(F(fflush)(round_number ? f : 0))) WRITES(fflush_unlocked, out(F(fputs)("abcde", f)), out_status(F(fflush_unlocked)(f)))
PRINTS(printf, "%d\n", 5) PRINTS(__printf_chk, 0, "%d\n", 5) PRINTS(vprintf, "%d\n", LIST(5)) PRINTS(__vprintf_chk, 0, "%d\n", LIST(5)) PRINTS(puts, "abcde") PRINTS(putchar, '\n')
PRINTS(putchar_unlocked, '\n') PRINTS(putwchar, '\n') PRINTS(wprintf, L"%d\n", 5) PRINTS(vwprintf, L"%d\n", LIST(5))
BOTH(dprintf, sink(), "%5d", 5) BOTH(__dprintf_chk, sink(), 0, "%5d", 5) BOTH(vdprintf, sink(), "%5d", LIST(5)) BOTH(__vdprintf_chk, sink(), 0, "%5d", LIST(5))

/* Settings */
#define BUFFER ((char *)REALLY(malloc(BUFSIZ)))
WRITES(setvbuf, out_status(F(setvbuf)(f, round_number ? BUFFER : 0, OR_BAD(_IOFBF, 99), BUFSIZ)), out(F(fputc)('a', f)))
WRITES(buffers, F(setbuf)(f, BUFFER), F(setbuffer)(f, BUFFER, 9), F(setlinebuf)(f)) WRITES(stream_locks, F(flockfile)(f), out(F(ftrylockfile)(f)), F(funlockfile)(f), F(funlockfile)(f))
WRITES(fwide, out(F(fwide)(f, (int)within(-1, 1))))
#define OUT_SETTINGS out((long)F(__fpending)(f)), out((long)F(__fbufsize)(f)), out(F(__freading)(f)), out(F(__fwriting)(f)), out(F(__freadable)(f)), out(F(__fwritable)(f)), out(F(__flbf)(f))
WRITES(settings_of_output, out(F(fputc)('a', f)), OUT_SETTINGS, F(__fpurge)(f)) READS(settings_of_input, "a", OUT_SETTINGS, out(F(__fsetlocking)(f, (int)within(0, 2))))

/* Messages */
COMPLAINS(perror, F(perror)("a")) COMPLAINS(psignal, F(psignal)(2, "a")) COMPLAINS(herror, F(herror)("a")) COMPLAINS(warn, F(warn)("%d", 5)) COMPLAINS(warnx, F(warnx)("%d", 5))
COMPLAINS(vwarn, F(vwarn)("%d", LIST(5))) COMPLAINS(vwarnx, F(vwarnx)("%d", LIST(5))) COMPLAINS(error_at_line, F(error_at_line)(0, EIO, "a.c", 5, "%d", 5))
COMPLAINS(error, *V(error_message_count) = calls = 0, *V(error_print_progname) = round_number ? 0 : once, F(error)(0, 0, "%d", 5); out(*V(error_message_count)), out(calls), out(*V(error_one_per_line)))
#define GIVES_UP(name, ...) CASE(name##_ends) { OUT_ENDING(F(name)((int)round_number, __VA_ARGS__)); }
GIVES_UP(err, "%d", 5) GIVES_UP(errx, "%d", 5) GIVES_UP(verr, "%d", LIST(5)) GIVES_UP(verrx, "%d", LIST(5)) GIVES_UP(error, 0, "%d", 5) GIVES_UP(error_at_line, 0, "a.c", 5, "%d", 5)

#undef SCANS
