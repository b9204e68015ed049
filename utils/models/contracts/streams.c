/* SPDX-License-Identifier: Apache-2.0 */
/* Contracts for <stdio.h> and <err.h>. The state of a stream is the number of bytes consumed and
 * whether it is closed. */
#include "contracts.h"
#include <err.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>

struct __model_source {
  long __model_taken;
  _Bool is_closed;
};
typedef struct __model_source source;

static source standard_input, standard_output, standard_error;
FILE *stdin = (FILE *)&standard_input, *stdout = (FILE *)&standard_output,
     *stderr = (FILE *)&standard_error;

#ifdef __MODEL_READS_WITHOUT_END /* the program may read an endless source, so the byte count is \
                                    reset */
#define OPEN(f) \
  (REQUIRE(!((source *)(f))->is_closed), ((source *)(f))->__model_taken = 0, (source *)(f))
#else
#define OPEN(f) (REQUIRE(!((source *)(f))->is_closed), (source *)(f))
#endif
#define HAS_ENDED(f) (OPEN(f)->__model_taken >= __MODEL_INPUT_SIZE || MAYBE())
/* Consumes between 1 and MAX bytes and assigns their number to the variable COUNT. */
#define TAKE(f, count, max)                                                         \
  (count = __shape_between(1, __MODEL_INPUT_SIZE - ((source *)(f))->__model_taken), \
   AT_MOST(count, max), ((source *)(f))->__model_taken += count)
#define NEW_STREAM() (MAYBE() ? (FILE *)(source *)__shape_open(sizeof(source)) : 0)
#define STATUS_OF(f) ((void)OPEN(f), (int)__shape_between(-1, 0))

void __model_count_input(void) {
  static long __model_taken;
  AT_MOST(__model_taken, LONG_MAX / 2);
  __model_taken++;
}

int __model_descriptor(void) { return (int)__shape_between(-1, 1 << 20); }

FILE *fopen(const char *path, const char *mode) {
  __shape_length(path), __shape_length(mode);
  return NEW_STREAM();
}
FILE *fdopen(int file, const char *mode) {
  __shape_length(mode);
  return NEW_STREAM();
}
FILE *tmpfile(void) { return NEW_STREAM(); }
int fclose(FILE *f) {
  source *s = OPEN(f);
  if (s == &standard_input || s == &standard_output || s == &standard_error)
    s->is_closed = 1;
  else
    __shape_close(s);
  return (int)__shape_between(EOF, 0);
}
int fflush(FILE *f) { return f ? STATUS_OF(f) : (int)__shape_between(EOF, 0); }
int feof(FILE *f) { return (void)OPEN(f), __VERIFIER_nondet_int(); }
int ferror(FILE *f) { return (void)OPEN(f), __VERIFIER_nondet_int(); }
void clearerr(FILE *f) { (void)OPEN(f); }
int fileno(FILE *f) { return (void)OPEN(f), (int)__shape_between(-1, INT_MAX); }
/* A user-supplied buffer is unsupported, because it would have to outlive the stream. */
int setvbuf(FILE *f, char *buffer, int mode, size_t size) {
  return REQUIRE(!buffer), (void)OPEN(f), __VERIFIER_nondet_int();
}
void setbuf(FILE *f, char *buffer) { REQUIRE(!buffer), (void)OPEN(f); }
void rewind(FILE *f) { OPEN(f)->__model_taken = __shape_between(0, __MODEL_INPUT_SIZE); }
int fseek(FILE *f, long by, int from) {
  OPEN(f)->__model_taken = __shape_between(0, __MODEL_INPUT_SIZE);
  return (int)__shape_between(-1, 0);
}
long ftell(FILE *f) { return (void)OPEN(f), __shape_between(-1, LONG_MAX); }
int remove(const char *path) { return __shape_length(path), (int)__shape_between(-1, 0); }
int rename(const char *old, const char *new) {
  return __shape_length(old), __shape_length(new), (int)__shape_between(-1, 0);
}

#define GET(f) (HAS_ENDED(f) ? EOF : (((source *)(f))->__model_taken++, (int)UP_TO(UCHAR_MAX)))
int fgetc(FILE *f) { return GET(f); }
int getc(FILE *f) { return GET(f); }
int getchar(void) { return GET(stdin); }
int ungetc(int c, FILE *f) {
  source *s = OPEN(f);
  if (c == EOF || MAYBE())
    return EOF;
  REQUIRE(s->__model_taken > -(1L << 29));
  s->__model_taken--;
  return (unsigned char)c;
}

/* A line may contain null characters. */
char *fgets(char *to, int size, FILE *f) {
  long count = 0;
  (void)OPEN(f);
  if (size <= 0)
    return 0;
  __shape_room(to, size);
  if (size == 1) /* With room for only the terminator, fgets() succeeds without reading. */
    return *to = 0, to;
  if (HAS_ENDED(f)) {
    __shape_may_write(to, size - 1);
    return 0;
  }
  TAKE(f, count, size - 1);
  __model_bytes(to, count);
  to[count] = 0;
  return to;
}

static ssize_t read_line(char **line, size_t *size, FILE *f) {
  if (*line) /* Require a nonzero size: with a size of 0, glibc would allocate a new buffer. */
    REQUIRE(*size), __shape_room(*line, *size);
  if (HAS_ENDED(f)) {
    if (!*line && MAYBE())
      *size = (size_t)__shape_between(1, BUFSIZ), *line = malloc(*size);
    return -1;
  }
  long count;
  TAKE(f, count, __MODEL_INPUT_SIZE);
  const size_t capacity = (size_t)__shape_between(count + 1, LONG_MAX);
  char *new = malloc(capacity);
  if (!new)
    return -1;
  free(*line);
  __model_bytes(new, count);
  new[count] = 0;
  *line = new;
  *size = capacity;
  return count;
}
ssize_t getline(char **line, size_t *size, FILE *f) { return read_line(line, size, f); }
ssize_t getdelim(char **line, size_t *size, int end, FILE *f) { return read_line(line, size, f); }

size_t fread(void *to, size_t size, size_t count, FILE *f) {
  if (!size)
    return (void)OPEN(f), 0;
  REQUIRE(size <= INT_MAX && count <= LONG_MAX / size);
  __shape_may_write(to, size * count);
  if (HAS_ENDED(f) || !count)
    return 0;
  long got;
  TAKE(f, got, count);
  __model_bytes(to, size * got);
  return got;
}

/* Helpers for scanf() calls with literal formats (plugin/passes/link/ScanfCalls.h). */
void *__model_input(void) { return stdin; }
long __model_scan_begins(void *f) { return OPEN(f)->__model_taken < __MODEL_INPUT_SIZE; }
int __model_scan_ends(void *f, long there, int result) {
  source *s = f;
  if (!there) /* Even if no input is left, the format may match and yield 0 instead of EOF. */
    return (int)__shape_between(EOF, 0);
  s->__model_taken = __shape_between(s->__model_taken + (result > 0), __MODEL_INPUT_SIZE);
  return result;
}
void __model_scan_letters(void *to, long width, int is_string) {
  const long max = width ? width : is_string ? LONG_MAX - 1 : 1;
  __shape_room(to, max + is_string);
  const long count = __shape_between(1, max);
  __model_bytes(to, count);
  if (is_string)
    ((char *)to)[count] = 0;
}
int __model_scan_new_string(void *to, long width) {
  const long count = __shape_between(1, width ? width : __MODEL_INPUT_SIZE);
  char *new = *(char **)to = malloc(count + 1);
  if (!new)
    return 0;
  __model_bytes(new, count);
  new[count] = 0;
  return 1;
}
int __model_scan_count(void) { return (int)UP_TO(INT_MAX); }

#define PUT(c, f) ((void)OPEN(f), (int)__shape_between(EOF, UCHAR_MAX))
int fputc(int c, FILE *f) { return PUT(c, f); }
int putc(int c, FILE *f) { return PUT(c, f); }
int putchar(int c) { return PUT(c, stdout); }
int fputs(const char *text, FILE *f) {
  return __shape_length(text), (void)OPEN(f), __VERIFIER_nondet_int();
}
int puts(const char *text) {
  return __shape_length(text), (void)OPEN(stdout), __VERIFIER_nondet_int();
}
void perror(const char *text) {
  (void)OPEN(stderr);
  if (text)
    __shape_length(text);
}
size_t fwrite(const void *from, size_t size, size_t count, FILE *f) {
  if (!size)
    return (void)OPEN(f), 0;
  REQUIRE(size <= INT_MAX && count <= LONG_MAX / size);
  __model_reads(from, size * count);
  return (void)OPEN(f), UP_TO(count);
}

/* Starts the body of a function whose last named parameter is `format`. */
#define PRINTED(to)       \
  va_list list;           \
  va_start(list, format); \
  const size_t length = __shape_printed(to, format, list)
#define TO_STREAM(f) return (void)length, (void)OPEN(f), __VERIFIER_nondet_int()
int printf(const char *format, ...) {
  PRINTED(0);
  TO_STREAM(stdout);
}
int fprintf(FILE *f, const char *format, ...) {
  PRINTED(0);
  TO_STREAM(f);
}
int vprintf(const char *format, va_list list) {
  const size_t length = __shape_printed(0, format, list);
  TO_STREAM(stdout);
}
int vfprintf(FILE *f, const char *format, va_list list) {
  const size_t length = __shape_printed(0, format, list);
  TO_STREAM(f);
}

int sprintf(char *to, const char *format, ...) {
  PRINTED(to);
  return print_into(to, length + 1, length);
}
int snprintf(char *to, size_t size, const char *format, ...) {
  PRINTED(to);
  return print_into(to, size, length);
}
int vsnprintf(char *to, size_t size, const char *format, va_list list) {
  return print_into(to, size, __shape_printed(to, format, list));
}

#define WARNED        \
  (void)OPEN(stderr); \
  if (format) {       \
    PRINTED(0);       \
    (void)length;     \
  }
void warn(const char *format, ...) { WARNED }
void warnx(const char *format, ...) { WARNED }
void err(int status, const char *format, ...) { WARNED exit(status); }
void errx(int status, const char *format, ...) { WARNED exit(status); }
