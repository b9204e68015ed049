/* What files have while a program runs (utils/runtime/files.c): there, a file that is
 * read twice has one text. Who calls these has said already what an engine says, and
 * that is what it gets where no program runs.
 */
#ifndef TRANSVER_MODELS_FILES_H
#define TRANSVER_MODELS_FILES_H

/* A file that is open, by its number; the standard input is 0. */
#define NUMBERED(file) ((const void *)((long)(file) + 1))

#ifdef __WORLD_RUNS
#define WEAK __attribute__((weak))
extern void __transver_opens(const void *stream, const char *name, int empties, int appends) WEAK;
extern void __transver_is_also(const void *stream, const void *other) WEAK;
extern void __transver_connects(const void *from, const void *to) WEAK;
extern void __transver_renames(const char *old, const char *name) WEAK;
extern long __transver_at(const void *stream) WEAK;
extern void __transver_goes(const void *stream, long at) WEAK;
extern long __transver_rest(const void *stream, long guess) WEAK;
extern long __transver_reads(void *to, const void *stream, long size) WEAK;
extern long __transver_line(char *to, const void *stream, long most, long guess, int last) WEAK;
extern void __transver_writes(const void *stream, const void *from, long size) WEAK;
extern const char *__transver_text(const void *stream, long at, long *size) WEAK;
extern int __transver_is_open(const void *stream) WEAK;
extern void __transver_adds(const void *stream, const void *from, long size, int kind) WEAK;
extern void __transver_ends(const void *stream) WEAK;
extern void __transver_asks(size_t size) WEAK;

#define HAS_FILES (__transver_opens != 0)
/* CODE, where files are known. */
#define IN_RUN(...)                                                            \
  if (HAS_FILES) {                                                             \
    __VA_ARGS__;                                                               \
  }
#define TRUE_OR(call, guess) (HAS_FILES ? (call) : (guess))
#else
#define IN_RUN(...)
#define TRUE_OR(call, guess) (guess)
#endif

/* What can still be read; where the stream is; how many bytes at TO were read.
 * (automata/library.txt says of all these functions what they do.) */
#define REST(stream, guess) TRUE_OR(__transver_rest(stream, guess), guess)
#define AT(stream, guess) TRUE_OR(__transver_at(stream), guess)
#define READS(to, stream, guess) TRUE_OR(__transver_reads(to, stream, guess), guess)
/* The length of a line at TO, which is no longer than MOST. */
#define LINE(to, stream, most, guess, last) TRUE_OR(__transver_line(to, stream, most, guess, last), guess)

#endif
