/* SPDX-License-Identifier: Apache-2.0 */
/* Contracts for the precondition engine (utils/engines/precond), which analyzes each function in
 * isolation.
 *
 * String and number functions use the same contracts as the shape analysis. Streams, files and
 * memory have separate contracts here, because their state on entry to the function is unknown.
 * Contracts are analyzed but never executed. */
#define _GNU_SOURCE 1
#define __NO_CTYPE 1
#include <stdlib.h>
#include <string.h>
#include "../models.h"
/* __needs_bytes() havocs the SIZE bytes at TO. __needs_reads() requires the SIZE bytes at FROM to
 * be initialized. */
void __needs_bytes(void *to, size_t size);
void __needs_reads(const void *from, size_t size);
#define __model_bytes __needs_bytes
#define __model_reads __needs_reads
#include "contracts.h"
static char *read_only_string(size_t max_length);
#define __shape_text read_only_string
/* Hide the shape analysis's contracts of these functions by renaming them. They depend on earlier
 * calls, which are unknown here. */
#define strerror __unused_strerror
#define strsignal __unused_strsignal
#define getenv __unused_getenv
#include "strings.c"
#include "tools.c"
#undef strerror
#undef strsignal
#undef getenv
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

/* Primitives that utils/engines/precond/exec/Primitives.cpp implements, in addition to those of
 * contracts.h. */

/* __needs_block() returns an uninitialized heap allocation or null. The function after it frees
 * such an allocation. */
void *__needs_block(size_t size);
void __needs_free(void *block);
/* Returns memory whose value may differ on every read. */
void *__needs_changing(size_t size);
/* Marks a string as read-only and valid until the contract is called again, and returns it. */
char *__needs_read_only(char *text);
/* Copies the whole contents of FROM to the allocation TO. */
void __needs_move(void *to, const void *from);
/* Returns the number of characters that FORMAT produces from the variadic arguments of the calling
 * contract, or from LIST. */
size_t __needs_printed_here(const char *format);
size_t __needs_printed_list(const char *format, va_list list);
/* Havocs the targets of the first COUNT variadic arguments, with the sizes that FORMAT gives. */
void __needs_scanned(const char *format, int count);
/* User-written preconditions have further primitives: see
 * plugin/support/source/StatedPreconditions.cpp. */
/* Adds the text WORDS to the assumptions that are reported with the verdict. */
void __needs_assumes(const char *words);

#define SUCCESS_OR_FAILURE() ((int)__shape_between(-1, 0))

static char *read_only_string(size_t max_length) {
  const size_t length = UP_TO(max_length);
  char *const text = __shape_open(length + 1);
  __shape_write_text(text, length);
  return __needs_read_only(text);
}

void *malloc(size_t size) { return __needs_block(size); }
void *aligned_alloc(size_t alignment, size_t size) {
  return !alignment || alignment & (alignment - 1) ? 0 : __needs_block(size);
}
void free(void *block) { __needs_free(block); }
void *calloc(size_t count, size_t size) {
  size_t all;
  if (__builtin_mul_overflow(count, size, &all))
    return 0;
  void *new = __needs_block(count * size);
  if (new)
    __builtin_memset(new, 0, count * size);
  return new;
}
void *realloc(void *block, size_t size) {
  if (block && !size)
    return __needs_free(block), (void *)0;
  void *new = __needs_block(size);
  if (new && block) {
    __needs_move(new, block);
    __needs_free(block);
  }
  return new;
}
void *memcpy(void *to, const void *from, size_t size) { return __builtin_memcpy(to, from, size); }
void *memmove(void *to, const void *from, size_t size) { return __builtin_memmove(to, from, size); }
void *memset(void *to, int byte, size_t size) { return __builtin_memset(to, byte, size); }
void bzero(void *to, size_t size) { __builtin_memset(to, 0, size); }
void explicit_bzero(void *to, size_t size) { __builtin_memset(to, 0, size); }

char *strerror(int number) { return read_only_string(1023); }
char *strsignal(int number) { return read_only_string(1023); }
/* The result is read-only, because a write would also change the results of other calls. */
char *getenv(const char *name) {
  if (__shape_length(name), MAYBE())
    return 0;
  return read_only_string(131071);
}
/* Any call may have changed errno. */
int *__errno_location(void) { return __needs_changing(sizeof(int)); }
struct lconv *localeconv(void) {
  struct lconv *all = __shape_open(sizeof *all);
  const size_t length = (size_t)__shape_between(1, 8);
  __model_bytes(all, sizeof *all);
  char *const point = __shape_open(length + 1);
  __shape_write_text(point, length);
  all->decimal_point = __needs_read_only(point);
  return all;
}
#define WRITES_SECOND(type, name, second)                             \
  type name(type x, second *to) {                                     \
    return __model_bytes(to, sizeof *to), __VERIFIER_nondet_double(); \
  }
WRITES_SECOND(double, frexp, int)
WRITES_SECOND(double, modf, double)
int clock_gettime(clockid_t clock, struct timespec *now) {
  __shape_may_write(now, sizeof *now);
  return MAYBE() ? -1 : (__model_bytes(now, sizeof *now), 0);
}
int gettimeofday(struct timeval *now, void *zone) {
  if (zone)
    __model_bytes(zone, sizeof(struct timezone));
  return __model_bytes(now, sizeof *now), 0;
}

/* Input is finite. This counter is the ranking function of loops that read. */
static unsigned remaining_input;
static long take(long max) {
  __needs_assumes("for input that has an end");
  if (!remaining_input || max <= 0 || MAYBE())
    return 0;
  remaining_input--;
  return __shape_between(1, max);
}
#define RESET_INPUT() (remaining_input = (unsigned)UP_TO(INT_MAX))

#ifdef __NEWLIB__ /* its macros would expand in the definitions below */
#undef stdin
#undef stdout
#undef stderr
#undef feof
#undef ferror
#undef clearerr
#define off64_t _off64_t
#endif
static FILE standard[3];
FILE *stdin = standard, *stdout = standard + 1, *stderr = standard + 2;
#define OPEN(f) __shape_room(f, sizeof(FILE))
#define NEW_STREAM() (RESET_INPUT(), MAYBE() ? (FILE *)__shape_open(sizeof(FILE)) : 0)

FILE *fopen(const char *path, const char *mode) {
  return __shape_length(path), __shape_length(mode), NEW_STREAM();
}
FILE *fopen64(const char *path, const char *mode) { return fopen(path, mode); }
FILE *fdopen(int file, const char *mode) { return __shape_length(mode), NEW_STREAM(); }
FILE *tmpfile(void) { return NEW_STREAM(); }
int fclose(FILE *f) { return OPEN(f), __shape_close(f), SUCCESS_OR_FAILURE(); }
int fflush(FILE *f) { return f ? OPEN(f) : (void)0, SUCCESS_OR_FAILURE(); }
int feof(FILE *f) { return OPEN(f), __VERIFIER_nondet_int(); }
int ferror(FILE *f) { return OPEN(f), __VERIFIER_nondet_int(); }
void clearerr(FILE *f) { OPEN(f); }
int fileno(FILE *f) { return OPEN(f), (int)__shape_between(-1, INT_MAX); }
void rewind(FILE *f) { OPEN(f), RESET_INPUT(); }
int fseek(FILE *f, long by, int from) { return OPEN(f), RESET_INPUT(), SUCCESS_OR_FAILURE(); }
long ftell(FILE *f) { return OPEN(f), __shape_between(-1, LONG_MAX); }
int remove(const char *path) { return __shape_length(path), SUCCESS_OR_FAILURE(); }
int unlink(const char *path) { return __shape_length(path), SUCCESS_OR_FAILURE(); }
int access(const char *path, int mode) { return __shape_length(path), SUCCESS_OR_FAILURE(); }
int rename(const char *old, const char *new) {
  return __shape_length(old), __shape_length(new), SUCCESS_OR_FAILURE();
}

int fgetc(FILE *f) { return OPEN(f), take(1) ? (int)UP_TO(UCHAR_MAX) : EOF; }
int getc(FILE *f) { return fgetc(f); }
int getc_unlocked(FILE *f) { return fgetc(f); }
int getchar(void) { return fgetc(stdin); }
int ungetc(int c, FILE *f) {
  return OPEN(f), RESET_INPUT(), c == EOF || MAYBE() ? EOF : (unsigned char)c;
}
char *fgets(char *to, int size, FILE *f) {
  OPEN(f);
  if (size <= 0)
    return 0;
  __shape_may_write(to, size);
  if (size == 1) /* With room for only the terminator, fgets() succeeds without reading. */
    return *to = 0, to;
  const long count = take(size - 1);
  if (!count)
    return 0;
  __model_bytes(to, count);
  to[count] = 0;
  return to;
}
size_t fread(void *to, size_t size, size_t count, FILE *f) {
  OPEN(f);
  __shape_may_write(to, size * count);
  REQUIRE(!size || count <= LONG_MAX);
  const size_t got = size ? (size_t)take((long)count) : 0;
  __model_bytes(to, size * got);
  return got;
}

int fputc(int c, FILE *f) { return OPEN(f), (int)__shape_between(EOF, UCHAR_MAX); }
int putc(int c, FILE *f) { return fputc(c, f); }
int putchar(int c) { return fputc(c, stdout); }
int fputs(const char *text, FILE *f) {
  return __shape_length(text), OPEN(f), __VERIFIER_nondet_int();
}
int puts(const char *text) { return fputs(text, stdout); }
void perror(const char *text) {
  if (text)
    __shape_length(text);
}
size_t fwrite(const void *from, size_t size, size_t count, FILE *f) {
  OPEN(f);
  __model_reads(from, size * count);
  /* UP_TO() would make the path infeasible for a count above LONG_MAX. */
  const size_t written = __VERIFIER_nondet_ulong();
  return written < count ? written : count;
}
int printf(const char *format, ...) {
  return __needs_printed_here(format), __VERIFIER_nondet_int();
}
int fprintf(FILE *f, const char *format, ...) {
  return OPEN(f), __needs_printed_here(format), __VERIFIER_nondet_int();
}
int vprintf(const char *format, va_list list) {
  return __needs_printed_list(format, list), __VERIFIER_nondet_int();
}
int vfprintf(FILE *f, const char *format, va_list list) { return OPEN(f), vprintf(format, list); }
int snprintf(char *to, size_t size, const char *format, ...) {
  return print_into(to, size, __needs_printed_here(format));
}
int vsnprintf(char *to, size_t size, const char *format, va_list list) {
  return print_into(to, size, __needs_printed_list(format, list));
}
int sprintf(char *to, const char *format, ...) {
  const size_t length = __needs_printed_here(format);
  return print_into(to, length + 1, length);
}
int sscanf(const char *text, const char *format, ...) {
  const int count = (int)__shape_between(EOF, 64);
  return __shape_length(text), __needs_scanned(format, count), count;
}

int __isoc99_sscanf(const char *, const char *, ...) __attribute__((alias("sscanf")));

int stat(const char *path, struct stat *to) { return __shape_length(path), fstat(0, to); }
int lstat(const char *path, struct stat *to) { return stat(path, to); }
int fstat(int file, struct stat *to) {
  __shape_may_write(to, sizeof *to);
  return MAYBE() ? -1 : (__model_bytes(to, sizeof *to), 0);
}
int open(const char *path, int flags, ...) {
  return __shape_length(path), RESET_INPUT(), (int)__shape_between(-1, INT_MAX);
}
int open64(const char *path, int flags, ...) { return open(path, flags); }
off_t lseek(int file, off_t by, int from) { return RESET_INPUT(), __shape_between(-1, LONG_MAX); }
off64_t lseek64(int file, off64_t by, int from) {
  const off64_t at = __VERIFIER_nondet_longlong();
  return RESET_INPUT(), at < 0 ? -1 : at;
}
ssize_t read(int file, void *to, size_t size) {
  __shape_may_write(to, size);
  const long got = take((long)size);
  __model_bytes(to, got);
  return got ? got : SUCCESS_OR_FAILURE();
}
ssize_t write(int file, const void *from, size_t size) {
  return __model_reads(from, size), __shape_between(-1, (long)size);
}

/* If assertions are not checked, a failed one ends the execution. */
void __assert_fail(const char *text, const char *file, unsigned line, const char *function) {
  abort();
}

#ifdef __NEWLIB__
int *__errno(void) { return __errno_location(); }
void __assert_func(const char *file, int line, const char *function, const char *text) { abort(); }
#endif
