/* SPDX-License-Identifier: Apache-2.0 */
/* <stdio.h>
 *
 * A stream has unknown contents of a finite, nondeterministically chosen size. The model tracks
 * the position, so that all functions agree on where the stream ends. A read at the end fails with
 * end of file or with an error. Output is discarded, and bytes that are read again are chosen
 * again. Only a native execution keeps file contents (files.h). */
#include "models.h"
#include "files.h"
#include "formats.h"
#include <limits.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <wchar.h>

/* The model of FILE. */
struct stream {
  long at, size; /* position and size in bytes */
  _Bool is_open;
  _Bool has_size; /* the size has been chosen */
  _Bool has_ended, has_failed;
  _Bool is_output; /* writable, so the size may grow */
  _Bool is_pipe; /* not seekable */
  _Bool has_number;
  int number;
  unsigned char pushback[8]; /* pushed back by ungetc(); further bytes are arbitrary */
  long pushback_count;
  char **text; /* open_memstream(): receives the buffer */
  size_t *length; /* open_memstream(): receives its length */
  char *buffer; /* the program's buffer from setvbuf() */
  char *block; /* fmemopen(): the buffer, if writable */
  size_t capacity; /* fmemopen(): its size */
};

/* A proof for a program that uses this enumerator is reported with the assumed input size. */
enum { __model_input_size = __MODEL_INPUT_SIZE };

static struct stream standard[3] = {{.is_open = 1, .is_pipe = 1},
                                    {.is_open = 1, .is_pipe = 1, .number = 1},
                                    {.is_open = 1, .is_pipe = 1, .number = 2}};
FILE *stdin = (FILE *)&standard[0], *stdout = (FILE *)&standard[1], *stderr = (FILE *)&standard[2];

/* Slots are used in order, so finding a free one needs no loop. */
enum { max_streams = 64 };
static struct stream files[max_streams];
static unsigned opened;

static void begin(struct stream *s, const char *name, const char *mode) {
  const _Bool is_new = mode[0] == 'w';
  __model_has_gaps = 1;
  *s =
      (struct stream){.is_open = 1,
                      .has_size = is_new,
                      .is_output = mode[0] != 'r' || mode[1] == '+' || (mode[1] && mode[2] == '+')};
  IF_NATIVE(__transver_opens(s, name, is_new, mode[0] == 'a'))
}
/* Opens a stream on the file NAME, which is null for an unnamed stream. */
static FILE *open_stream(const char *name, const char *mode) {
#ifdef __MODEL_IN_ROUNDS /* loop abstraction havocs `opened`, so allow any number of streams */
  struct stream *s = opened < max_streams ? &files[opened++] : __model_pages(sizeof *s);
  if (!s)
    return __model_nothing();
#elif defined __MODEL_IS_COMPANION /* an unknown index into `files` would be slow */
  struct stream *s = __model_pages(sizeof *s);
#else
  BEYOND_UNWINDING(opened >= max_streams, more_than_64_streams);
  struct stream *s = &files[opened++ % max_streams];
#endif
  if (s->is_open || __VERIFIER_nondet_bool()) {
    __model_fail(0);
    return 0;
  }
  MAY_SET_ERRNO();
  begin(s, name, mode);
  return (FILE *)s;
}

/* A buffer from setvbuf() must stay valid while the stream is used. */
#ifdef __MODEL_HAS_OWN_BUFFERS
#define use_buffer(s) ((void)0)
#else
static void use_buffer(const struct stream *s) {
  if (s->buffer)
    (void)*s->buffer;
}
#endif

/* Using a closed stream is modeled as an invalid memory access. The `used` attribute keeps the
 * compiler from removing that access. */
static _Bool has_closed;
#ifdef __MODEL_CLOSES_LAST /* defined if the program never uses a stream after closing it */
#define check_not_closed(s) ((void)(s)->is_open)
#else
static void check_not_closed(const struct stream *s) {
  (void)s->is_open;
  static char closed_stream[1] __attribute__((used));
  if (has_closed && !s->is_open)
    errno = closed_stream[1 + s->is_open];
}
#endif
#define check_open(s) (check_not_closed(s), use_buffer(s))

/* The key of S in the simulated file system. */
#define KEY(s) ((s) == &standard[0] ? FD_KEY(0) : (const void *)(s))

/* Returns the number of unread bytes, choosing the size of the stream on first use. */
static long remaining(struct stream *s) {
  check_open(s);
#ifdef __MODEL_READS_WITHOUT_END
  if (s->at > __model_input_size / 2 && !s->has_ended)
    s->at = s->has_size = 0;
#endif
  /* A write through the descriptor bypasses the stream. */
  if (!s->has_size || (s->has_number && s->is_output)) {
    s->has_size = 1;
    s->size = s->at + __model_within(0, __model_input_size - s->at);
  }
  return REST(KEY(s), s->size > s->at ? s->size - s->at : 0);
}

/* Handles a short read. Returns true for an error, after which more input may follow, and false
 * for end of file. */
static _Bool fails(struct stream *s) {
  if (!s->has_ended && __VERIFIER_nondet_bool()) {
    s->has_failed = 1;
    s->has_size = 0;
    __model_fail(0);
    return 1;
  }
  s->has_ended = 1;
  return 0;
}
static int end(struct stream *s) {
  fails(s);
  return EOF;
}

/* Returns the byte that ungetc() pushed back last. */
static unsigned char last_pushback(const struct stream *s) {
  const size_t at = (size_t)s->pushback_count - 1;
  return at < sizeof s->pushback ? s->pushback[at % sizeof s->pushback] : __VERIFIER_nondet_uchar();
}
static int take_pushback(struct stream *s) {
  const unsigned char c = last_pushback(s);
  __model_took();
  s->pushback_count--;
  return c;
}
static int get(struct stream *s) {
  if (s->pushback_count)
    return take_pushback(s);
  if (remaining(s) == 0)
    return end(s);
  s->at++;
  unsigned char c = __VERIFIER_nondet_uchar();
  __model_took();
  (void)READS(&c, KEY(s), 1);
  return c;
}

/* Reads up to WANTED bytes, ignoring pushed-back bytes, and returns their number. */
static size_t read_new(struct stream *s, char *to, size_t wanted) {
  const size_t available = (size_t)remaining(s);
  const size_t size = wanted > available ? available : wanted;
  if (wanted > available)
    end(s);
  __model_some_bytes(to, size, wanted);
  if (size)
    __model_took();
  (void)READS(to, KEY(s), (long)size);
  s->at += (long)size;
  return size;
}
/* Like read_new(), but delivers pushed-back bytes first. */
#ifdef __MODEL_GETS_NOTHING_BACK
#define read_bytes read_new
#else
static size_t read_bytes(struct stream *s, char *to, size_t size) {
  size_t count = 0;
  while (s->pushback_count && count < size)
    to[count++] = (char)take_pushback(s);
  return count + read_new(s, to + count, size - count);
}
#endif

FILE *fopen(const char *path, const char *mode) {
  return READS_STRING(path), READS_STRING(mode), open_stream(path, mode);
}
FILE *fopen64(const char *path, const char *mode) {
  return READS_STRING(path), READS_STRING(mode), open_stream(path, mode);
}
FILE *fdopen(int file, const char *mode) {
  FILE *f = (READS_STRING(mode), open_stream(0, mode));
  if (f)
    ((struct stream *)f)->is_pipe = ((struct stream *)f)->has_number = 1,
                    ((struct stream *)f)->number = file;
  IF_NATIVE(if (f && file != 1 && file != 2) __transver_is_also(f, FD_KEY(file)))
  return f;
}
FILE *tmpfile(void) { return open_stream(0, "w+"); }
FILE *tmpfile64(void) { return open_stream(0, "w+"); }
FILE *popen(const char *command, const char *mode) {
  FILE *f = (READS_STRING(command), READS_STRING(mode), open_stream(0, mode));
  if (f)
    ((struct stream *)f)->is_pipe = 1;
  return f;
}
/* Flushing a stream from open_memstream() gives the caller a buffer with the output. */
#ifdef __MODEL_NO_TEXT_STREAMS
#define flush_memstream(s) 0
#define fill_block(s) ((void)0)
#else
/* Updates the buffer of fmemopen(), which receives the output at the latest when it is flushed. */
static void fill_block(struct stream *s) {
  if (!s->block)
    return;
#ifdef __MODEL_RUNS
  if (HAS_FILES) {
    long length;
    const char *text = __transver_text(s, 0, &length);
    __transver_asks(s->capacity);
    for (size_t i = 0; i < s->capacity && i <= (size_t)length; i++)
      s->block[i] = i < (size_t)length ? text[i] : 0;
    return;
  }
#endif
  __model_bytes(s->block, s->capacity);
}
static int flush_memstream(struct stream *s) {
  fill_block(s);
  char **const to = s->text;
  size_t *const measured = s->length;
  if (!to || !measured)
    return 0;
  size_t length = (size_t)__model_within(0, __model_input_size);
#ifdef __MODEL_RUNS
  const size_t guess = length;
  const char *text = "";
  if (HAS_FILES)
    text = __transver_text(s, 0, (long *)&length);
#endif
  char *new = realloc(*to, length + 1);
  if (!new)
    return __model_fail(EOF);
#ifdef __MODEL_RUNS
  if (HAS_FILES) {
    __transver_asks(guess);
    for (size_t i = 0; i < length; i++)
      new[i] = text[i];
  } else
#endif
    __model_bytes(new, length);
  new[length] = 0;
  *to = new;
  *measured = length;
  return 0;
}
#endif
FILE *open_memstream(char **text, size_t *length) {
  BEYOND(1, the_buffering_of_memory_streams);
  FILE *f = open_stream(0, "w");
  if (f) {
    *text = 0;
    ((struct stream *)f)->text = text;
    ((struct stream *)f)->length = length;
  }
  return f;
}
FILE *fmemopen(void *block, size_t size, const char *mode) {
  BEYOND(1, the_buffering_of_memory_streams);
  FILE *f = (READS_STRING(mode), open_stream(0, mode));
  IF_NATIVE(if (f && block && mode[0] != 'w') {
    __transver_opens(f, 0, 1, 0);
    __transver_writes(f, block, (long)size);
    __transver_seek(f, 0);
  })
  struct stream *s = (struct stream *)f;
  if (f && block && s->is_output)
    s->block = block, s->capacity = size;
  else if (block)
    __model_reads(block, size);
  return f;
}
static int close_stream(FILE *f) {
  struct stream *s = (struct stream *)f;
#ifndef __MODEL_CLOSES_LAST
  if (!s->is_open) /* Closing a stream twice is modeled as an invalid free(). */
    free(s);
#endif
  if (s->is_output)
    use_buffer(s);
  s->is_open = 0;
  has_closed = __model_has_gaps = 1;
  return flush_memstream(s) ? EOF : __model_status();
}
int fclose(FILE *f) { return close_stream(f); }
int pclose(FILE *f) {
  struct stream *s = (struct stream *)f;
#ifndef __MODEL_CLOSES_LAST
  if (!s->is_open)
    free(s);
#endif
  s->is_open = 0;
  has_closed = 1;
  return __VERIFIER_nondet_bool() ? __model_fail(-1) : __model_natural();
}
static FILE *open_again(const char *path, const char *mode, FILE *f) {
  READS_STRING(mode);
  if (path)
    READS_STRING(path);
  struct stream *s = (struct stream *)f;
  const int number = s->number; /* glibc keeps the descriptor */
  const _Bool has_number = s->has_number;
  *s = (struct stream){0};
  if (__VERIFIER_nondet_bool()) {
    __model_has_gaps = 1;
    __model_fail(0);
    return 0;
  }
  begin(s, path, mode);
  s->number = number, s->has_number = has_number;
  return f;
}

FILE *freopen(const char *path, const char *mode, FILE *f) { return open_again(path, mode, f); }
FILE *freopen64(const char *path, const char *mode, FILE *f) { return open_again(path, mode, f); }

int __model_byte(void *f) { return get(f); }
_Bool __model_has_ended(void *f) { return ((struct stream *)f)->has_ended; }
int fgetc(FILE *f) { return get((struct stream *)f); }
int getc(FILE *f) { return get((struct stream *)f); }
int getchar(void) { return get((struct stream *)stdin); }
int getc_unlocked(FILE *f) { return get((struct stream *)f); }
int fgetc_unlocked(FILE *f) { return get((struct stream *)f); }
int getchar_unlocked(void) { return get((struct stream *)stdin); }
static int unget(int c, struct stream *s) {
  check_not_closed(s);
  /* The standard guarantees only one byte of pushback. */
  if (c == EOF || s->pushback_count == INT_MAX ||
      (s->pushback_count >= (long)sizeof s->pushback && __VERIFIER_nondet_bool()))
    return EOF;
  s->has_ended = 0;
  if (s->pushback_count < (long)sizeof s->pushback)
    s->pushback[(size_t)s->pushback_count % sizeof s->pushback] = (unsigned char)c;
  s->pushback_count++;
  return (unsigned char)c;
}
int __model_unread(int c, void *f) { return unget(c, f); }
int ungetc(int c, FILE *f) { return unget(c, (struct stream *)f); }

static char *read_line(char *to, int size, struct stream *s) {
  if (size <= 0)
    return 0;
  long count = 0, max = size - 1;
  /* Pushed-back bytes are rare, so a slow byte-by-byte loop suffices for them. */
  if (max && s->pushback_count) {
    __model_took();
    while (count < max) {
      int c = get(s);
      if (c == EOF && (count == 0 || (!s->has_ended && errno != EAGAIN)))
        return 0;
      if (c == EOF)
        break;
      to[count++] = (char)c;
      if (c == '\n')
        break;
    }
  } else if (max) {
    long available = remaining(s);
    if (available == 0) {
      end(s);
      return 0;
    }
    if (available < max)
      max = available;
    count = __model_within(1, max);
    /* This test always fails. It shows the range of `count` to intraprocedural analyses. */
    if (count < 1 || count > max)
      return 0;
    __model_some_bytes(to, (size_t)count, (size_t)size - 1);
    s->at += count;
    if (count < max) /* only a newline stops the read early */
      to[count - 1] = '\n';
    __model_took();
    count = LINE(to, KEY(s), max, count, '\n');
    if (count == max && count < size - 1 && to[count - 1] != '\n' && fails(s) && errno != EAGAIN)
      return 0;
  }
  to[count] = 0;
  return to;
}

char *fgets(char *to, int size, FILE *f) { return read_line(to, size, (struct stream *)f); }
/* Removed in C11 but still used. The line has no length limit. */
char *gets(char *to) {
  char *line = read_line(to, __INT_MAX__, (struct stream *)stdin);
  const size_t length = line ? __builtin_strlen(line) : 0;
  if (length && line[length - 1] == '\n')
    line[length - 1] = 0;
  return line;
}
char *fgets_unlocked(char *to, int size, FILE *f) {
  return read_line(to, size, (struct stream *)f);
}
char *__fgets_chk(char *to, size_t capacity, int size, FILE *f) {
  /* Some versions of glibc fail if there is room for the terminator only. */
  return size == 1 && __VERIFIER_nondet_bool() ? 0 : read_line(to, size, (struct stream *)f);
}

/* Returns the size of a new buffer for a line of NEEDED bytes. glibc starts with 120 and at least
 * doubles it. */
static size_t line_capacity(size_t needed) {
  GUESSES(1);
  const size_t spare = (size_t)__model_within(0, (long)(needed < 120 ? 120 : needed));
  GUESSES(0);
  return needed + spare;
}
/* Reads up to the delimiter LAST into the caller's buffer, growing it as needed. */
static ssize_t get_line(char **line, size_t *size, int last, FILE *f) {
  struct stream *s = (struct stream *)f;
  const long available = remaining(s) + s->pushback_count;
  /* Like glibc, ignore a buffer of size 0, and allocate one even at the end of the file. */
  char *to = *line && *size ? *line : 0;
  if (available == 0) {
    if (!to)
      *line = malloc(*size = line_capacity(1));
    return end(s);
  }
  const long pushback_count = s->pushback_count;
  IF_NATIVE(__transver_seek(KEY(s), __transver_at(KEY(s)) - pushback_count))
  const long guess = __model_within(1, available),
             longest = LINE(0, KEY(s), available, guess, last);
  const size_t needed = (size_t)(longest < guess ? guess : longest) + 1;
  const size_t capacity = line_capacity(needed);
  if (!to || *size < needed) {
    to = realloc(to, capacity);
    if (!to)
      return __model_fail(-1);
    *line = to;
    *size = capacity;
  }
  if (guess == available) /* After an error too, the result is what has been read. */
    fails(s);
  __model_bytes(to, (size_t)guess);
  if (pushback_count)
    to[0] = (char)last_pushback(s);
  if (guess < available)
    to[guess - 1] = (char)last;
  __model_took();
  const long length = LINE(to, KEY(s), longest, guess, last);
  to[length] = 0;
  s->at += length - pushback_count;
  s->pushback_count = 0;
  return length;
}
ssize_t getline(char **__restrict line, size_t *__restrict size, FILE *__restrict f) {
  return get_line(line, size, '\n', f);
}
ssize_t getdelim(char **__restrict line, size_t *__restrict size, int last, FILE *__restrict f) {
  return get_line(line, size, last, f);
}

ssize_t __getdelim(char **__restrict line, size_t *__restrict size, int last, FILE *__restrict f) {
  return get_line(line, size, last, f);
}

static size_t read_all(void *to, size_t size, size_t count, FILE *f) {
  size_t all = size * count;
  if (all == 0)
    return 0;
  /* For a large block, glibc reads again although the stream has ended. */
  ((struct stream *)f)->has_size &= !((struct stream *)f)->has_ended;
  size_t got = read_bytes((struct stream *)f, to, all);
  return got == all ? count : got / size;
}

size_t fread(void *to, size_t size, size_t count, FILE *f) { return read_all(to, size, count, f); }
size_t fread_unlocked(void *to, size_t size, size_t count, FILE *f) {
  return read_all(to, size, count, f);
}

int feof(FILE *f) { return check_not_closed((struct stream *)f), ((struct stream *)f)->has_ended; }
int feof_unlocked(FILE *f) {
  return check_not_closed((struct stream *)f), ((struct stream *)f)->has_ended;
}
static void clear(struct stream *s) {
  check_not_closed(s);
  /* After end of file, choose the size again, because a terminal may deliver more input. */
  s->has_size &= !s->has_ended;
  s->has_ended = s->has_failed = 0;
}
void clearerr(FILE *f) { clear((struct stream *)f); }
void clearerr_unlocked(FILE *f) { clear((struct stream *)f); }
static int number_of(FILE *f) {
  struct stream *s = (struct stream *)f;
  check_not_closed(s);
  if (!s->has_number && s != &standard[0] && s != &standard[1] && s != &standard[2]) {
    s->has_number = 1;
    const int number = __model_descriptor();
    s->number = number < 0 ? 1 << 20 : number;
    IF_NATIVE(if (s->number > 2) __transver_is_also(FD_KEY(s->number), f))
  }
  return s->number;
}
int fileno(FILE *f) { return number_of(f); }
int fileno_unlocked(FILE *f) { return number_of(f); }

/* Returns the current file position. */
static long position(struct stream *s) {
  if (s->is_output)
    s->at = __model_within(s->pushback_count, __model_input_size);
  s->at = AT(KEY(s), s->at);
  return s->at - s->pushback_count;
}
static int seek(struct stream *s, long offset, int whence, _Bool may_fail) {
  /* This name makes the verdict state the assumption that files can be read again and that no
   * other process changes their length. */
  enum { __model_files_stay };
  check_not_closed(s);
  long base = whence == SEEK_SET ? 0 : position(s);
  /* An earlier seek may have gone past the end. */
  if (whence == SEEK_END && base > 0 && (!s->has_size || s->size < s->at) &&
      __VERIFIER_nondet_bool())
    base = s->size = __model_within(0, base), s->has_size = 1;
  else if (whence == SEEK_END)
    base += s->pushback_count + remaining(s);
  if (offset < -base || offset > LONG_MAX - base || (may_fail && __VERIFIER_nondet_bool())) {
#ifndef __MODEL_ASKS_FOR_NO_ERROR /* It flushes first. */
    if (s->is_output && __VERIFIER_nondet_bool())
      s->has_failed = 1;
#endif
    return __model_fail(-1);
  }
  s->at = base + offset;
  s->pushback_count = s->has_ended = 0;
  s->has_size &= !s->is_output;
#ifdef __MODEL_READS_ANY_SIZE /* the program may have written the file through another stream */
  s->has_size = 0;
#endif
  IF_NATIVE(__transver_seek(KEY(s), s->at))
  return 0;
}
int fseek(FILE *f, long offset, int whence) { return seek((struct stream *)f, offset, whence, 1); }
int fseeko(FILE *f, off_t offset, int whence) {
  return seek((struct stream *)f, offset, whence, 1);
}
int fseeko64(FILE *f, __off64_t offset, int whence) {
  return seek((struct stream *)f, offset, whence, 1);
}
/* rewind() cannot report failure, so it is assumed to succeed on a regular file. */
void rewind(FILE *f) {
  seek((struct stream *)f, 0, SEEK_SET, ((struct stream *)f)->is_pipe);
  ((struct stream *)f)->has_failed = 0;
}
static long position_or_error(struct stream *s) {
  check_not_closed(s);
  BEYOND_UNWINDING(s->is_pipe, the_position_of_an_inherited_descriptor);
  if (__VERIFIER_nondet_bool())
    return __model_fail(-1);
  /* The limit on inputs does not bound what the program writes or skips, also by descriptor. */
  return s->is_output || s->has_number ? AT(KEY(s), __model_within(0, LONG_MAX)) - s->pushback_count
                                       : position(s);
}
long ftell(FILE *f) { return position_or_error((struct stream *)f); }
off_t ftello(FILE *f) { return position_or_error((struct stream *)f); }
__off64_t ftello64(FILE *f) { return position_or_error((struct stream *)f); }

/* Output. */

/* Sets the error indicator of F if CONDITION holds. Null stands for any output stream. */
#ifdef __MODEL_ASKS_FOR_NO_ERROR
#define note_failure(f, condition) ((void)0)
#define has_any_failed 0
#define has_complained 0
#else
static _Bool has_any_failed, has_complained;
void __model_complains(void) { has_complained = 1; }
static void note_failure(void *f, _Bool condition) {
  if (condition)
    *(f ? &((struct stream *)f)->has_failed : &has_any_failed) = 1;
}
#endif
static int has_failed(struct stream *s) {
  check_not_closed(s);
  if (((has_any_failed && (s->is_output || s == &standard[1] || s == &standard[2])) ||
       (has_complained && s == &standard[2])) &&
      __VERIFIER_nondet_bool())
    s->has_failed = 1;
  return s->has_failed;
}
_Bool __model_stream_fails(void *f, _Bool fails) {
  check_open((struct stream *)f);
  note_failure(f, fails);
  return fails;
}
int ferror(FILE *f) { return has_failed((struct stream *)f); }
int ferror_unlocked(FILE *f) { return has_failed((struct stream *)f); }
static int written_on(FILE *f, int result) {
  use_buffer(&standard[1]);
  const _Bool fails = __VERIFIER_nondet_bool();
  note_failure(f, fails);
  return fails ? __model_fail(EOF) : result;
}
#define written(result) written_on(stdout, result)
/* Like written_on(), but a native execution also stores the SIZE bytes at FROM in the simulated
 * file. Output to stdout and stderr is discarded. */
static int written_to(FILE *f, const void *from, size_t size, int result) {
  check_open((struct stream *)f);
  result = written_on(f, result);
  IF_NATIVE(if (result >= 0 && f != stdout && f != stderr) __transver_writes(f, from, (long)size))
  fill_block((struct stream *)f);
  return result;
}
static int put_character(int c, FILE *f) {
  const unsigned char byte = (unsigned char)c;
  return written_to(f, &byte, 1, byte);
}
static int put_string(const char *s, FILE *f) {
  return READS_STRING(s), written_to(f, s, NATIVE_OR(__builtin_strlen(s), 0), __model_natural());
}
int fputc(int c, FILE *f) { return put_character(c, f); }
int putc(int c, FILE *f) { return put_character(c, f); }
int putchar(int c) { return written((unsigned char)c); }
int fputs(const char *s, FILE *f) { return put_string(s, f); }
int puts(const char *s) { return READS_STRING(s), written(__model_natural()); }
int fputc_unlocked(int c, FILE *f) { return put_character(c, f); }
int fputs_unlocked(const char *s, FILE *f) { return put_string(s, f); }
static size_t write_all(const void *from, size_t size, size_t count, FILE *f) {
  if (size == 0 || count == 0)
    return 0;
  __model_reads(from, size * count);
  check_open((struct stream *)f);
  size_t done = (size_t)__VERIFIER_nondet_long();
  done = done < count ? done : count;
  /* A line-buffered stream may accept all items, and then fail to flush them. */
  note_failure(f, done < count || __model_rarely());
  if (done < count)
    __model_fail(0);
  else
    MAY_SET_ERRNO();
  IF_NATIVE(if (f != stdout && f != stderr) __transver_writes(f, from, (long)(done * size)))
  fill_block((struct stream *)f);
  return done;
}
size_t fwrite(const void *from, size_t size, size_t count, FILE *f) {
  return write_all(from, size, count, f);
}
size_t fwrite_unlocked(const void *from, size_t size, size_t count, FILE *f) {
  return write_all(from, size, count, f);
}
static int flush_stream(FILE *f) {
  if (f)
    check_not_closed((struct stream *)f);
#ifndef __MODEL_GETS_NOTHING_BACK
  BEYOND(f && ((struct stream *)f)->pushback_count, fflush_after_ungetc);
#endif
  return f && flush_memstream((struct stream *)f) ? EOF : written_on(f, 0);
}
int fflush(FILE *f) { return flush_stream(f); }
int fflush_unlocked(FILE *f) { return flush_stream(f); }
int putw(int word, FILE *f) { return written_to(f, &word, sizeof word, 0); }
int getw(FILE *f) {
  int word = 0;
  return read_bytes((struct stream *)f, (char *)&word, sizeof word) == sizeof word ? word : EOF;
}
void perror(const char *s) {
  if (s)
    READS_STRING(s);
  COMPLAINS();
}

/* The contents of a buffer are indeterminate while the stream uses it. */
static int buffer_at(FILE *f, char *to, size_t size) {
  check_not_closed((struct stream *)f);
#ifndef __MODEL_BUFFERS_STAY /* exit() flushes each open stream, which no model shows. */
  BEYOND(to && (((struct stream *)f)->is_output || f == stdout || f == stderr),
         the_lifetime_of_this_stream_buffer);
#endif
#ifdef __MODEL_SHARES_BUFFERS /* Each operation on the stream writes it. */
  BEYOND(to, other_uses_of_a_stream_buffer);
#endif
  if (to)
    __model_uses(to, size);
  const _Bool fails = __VERIFIER_nondet_bool();
  if (!fails)
    ((struct stream *)f)->buffer = to;
  return fails ? EOF : 0;
}
int setvbuf(FILE *f, char *buffer, int mode, size_t size) {
  return buffer_at(f, mode == _IONBF || !size ? 0 : buffer, size);
}
void setbuf(FILE *f, char *buffer) { buffer_at(f, buffer, BUFSIZ); }
void setlinebuf(FILE *f) { check_open((struct stream *)f); }
int remove(const char *path) {
  const int result = (READS_STRING(path), MAY_SET_ERRNO(), __model_status());
  IF_NATIVE(if (result == 0) __transver_renames(path, 0))
  return result;
}
int rename(const char *old, const char *new) {
  const int result = (READS_STRING(old), READS_STRING(new), __model_status());
  IF_NATIVE(if (result == 0) __transver_renames(old, new))
  return result;
}

#include "stdio_scan.h"

#ifdef __MODEL_COUNTS_OUTPUT
static int print_into(char *to, size_t size, const char *format, va_list list);
#endif
/* Returns the result of printing to a stream: any length, or a negative value on failure. */
static int printed(const void *stream, const char *format, va_list list) {
  const int result = __VERIFIER_nondet_int();
  READS_STRING(format), (void)list;
#ifdef __MODEL_COUNTS_OUTPUT /* a format may contain `%n`, so perform its stores */
  va_list counted;
  __builtin_va_copy(counted, list);
  if (result >= 0 || __VERIFIER_nondet_bool())
    print_into(0, 0, format, counted);
  va_end(counted);
#endif
  if (!stream)
    use_buffer(&standard[1]), note_failure(stdout, result < 0);
  if (result < 0)
    __model_fail(0);
#ifdef __MODEL_RUNS
  /* A native execution ignores a chosen failure on standard output: it is buffered, so no input
   * can make this particular call fail. */
  if (result < 0 && stream && stream != stdout)
    return result;
  va_list again;
  __builtin_va_copy(again, list);
  const int size = __model_real_vsnprintf(0, 0, format, again);
  va_end(again);
  if (size < 0 || !HAS_FILES || !stream || stream == stdout || stream == stderr)
    return size;
  char text[size + 1];
  __model_real_vsnprintf(text, sizeof text, format, list);
  __transver_writes(stream, text, size);
  return size;
#else
  return result;
#endif
}
#define LISTED(call)      \
  va_list list;           \
  va_start(list, format); \
  int result = call;      \
  va_end(list);           \
  return result
int printf(const char *format, ...) { LISTED(printed(0, format, list)); }
static int printed_to(FILE *f, const char *format, va_list list) {
  check_open((struct stream *)f);
  const int result = printed(f, format, list);
  note_failure(f, result < 0);
  fill_block((struct stream *)f);
  return result;
}
int fprintf(FILE *f, const char *format, ...) { LISTED(printed_to(f, format, list)); }
int vprintf(const char *format, va_list list) { return printed(0, format, list); }
int vfprintf(FILE *f, const char *format, va_list list) { return printed_to(f, format, list); }
int dprintf(int file, const char *format, ...) { LISTED(printed(FD_KEY(file), format, list)); }
int vdprintf(int file, const char *format, va_list list) {
  return printed(FD_KEY(file), format, list);
}

#include "stdio_print.h"

int vsnprintf(char *to, size_t size, const char *format, va_list list) {
  return print_into(to, size, format, list);
}
int vsprintf(char *to, const char *format, va_list list) {
  return print_into(to, (size_t)-1, format, list);
}
int vasprintf(char **to, const char *format, va_list list) { return print_new(to, format, list); }
int snprintf(char *to, size_t size, const char *format, ...) {
  LISTED(print_into(to, size, format, list));
}
int sprintf(char *to, const char *format, ...) { LISTED(print_into(to, (size_t)-1, format, list)); }
int asprintf(char **to, const char *format, ...) { LISTED(print_new(to, format, list)); }

int fscanf(FILE *f, const char *format, ...) { LISTED(__model_scan(f, format, list)); }
int sscanf(const char *s, const char *format, ...) { LISTED(__model_scan_text(s, format, list)); }
int scanf(const char *format, ...) { LISTED(__model_scan(stdin, format, list)); }
int vfscanf(FILE *f, const char *format, va_list list) { return __model_scan(f, format, list); }
int vsscanf(const char *s, const char *format, va_list list) {
  return __model_scan_text(s, format, list);
}
int vscanf(const char *format, va_list list) { return __model_scan(stdin, format, list); }

int fgetpos(FILE *__restrict f, fpos_t *__restrict to) {
  check_open((struct stream *)f);
  __model_bytes(to, sizeof *to);
  return __model_status();
}
static int go_back(struct stream *s) {
  return seek(s, __model_within(0, __model_input_size), SEEK_SET, 1);
}
int fsetpos(FILE *f, const fpos_t *from) { return (void)*from, go_back((struct stream *)f); }
#ifdef __MODEL_LARGE
int fgetpos64(FILE *__restrict f, fpos64_t *__restrict to) {
  return (void)*(char *)f, __model_bytes(to, sizeof *to), __model_status();
}
int fsetpos64(FILE *f, const fpos64_t *from) { return (void)*from, go_back((struct stream *)f); }
#endif
int putc_unlocked(int c, FILE *f) { return put_character(c, f); }
int putchar_unlocked(int c) { return written((unsigned char)c); }
void flockfile(FILE *f) { check_open((struct stream *)f); }
void funlockfile(FILE *f) { check_open((struct stream *)f); }

char *tmpnam(char *to) {
  static char name[L_tmpnam];
  to = to ? to : name;
  MAY_SET_ERRNO();
  if (__VERIFIER_nondet_bool())
    return 0;
  __model_text(to, L_tmpnam);
  return to;
}
char *tempnam(const char *directory, const char *begin) { return MAY_SET_ERRNO(), NEW_PATH(); }
void setbuffer(FILE *f, char *buffer, size_t size) { buffer_at(f, buffer, size); }
int ftrylockfile(FILE *f) { return __model_natural(); }
int renameat(int directory, const char *old, int other, const char *new) {
  return READS_STRING(old), READS_STRING(new), __model_status();
}

/* <stdio_ext.h> */
size_t __fpending(FILE *f) { return (size_t)__model_natural(); }
size_t __fbufsize(FILE *f) { return (size_t)__model_natural(); }
int __freading(FILE *f) { return __model_natural(); }
int __fwriting(FILE *f) { return __model_natural(); }
int __freadable(FILE *f) { return __model_natural(); }
int __fwritable(FILE *f) { return __model_natural(); }
int __flbf(FILE *f) { return __model_natural(); }
void __fpurge(FILE *f) { BEYOND(1, discarding_buffered_input); }
int __fsetlocking(FILE *f, int kind) { return (int)__model_within(1, 2); }

/* Variants for -D_FORTIFY_SOURCE. */
int __printf_chk(int flag, const char *format, ...) {
  (void)flag;
  LISTED(printed(0, format, list));
}
int __fprintf_chk(FILE *f, int flag, const char *format, ...) {
  (void)flag;
  LISTED(printed_to(f, format, list));
}
int __vprintf_chk(int flag, const char *format, va_list list) {
  return (void)flag, printed(0, format, list);
}
int __vfprintf_chk(FILE *f, int flag, const char *format, va_list list) {
  return (void)flag, printed_to(f, format, list);
}
int __sprintf_chk(char *to, int flag, size_t capacity, const char *format, ...) {
  (void)flag, (void)capacity;
  LISTED(print_into(to, (size_t)-1, format, list));
}
int __snprintf_chk(char *to, size_t size, int flag, size_t capacity, const char *format, ...) {
  (void)flag, (void)capacity;
  LISTED(print_into(to, size, format, list));
}
int __vsprintf_chk(char *to, int flag, size_t capacity, const char *format, va_list list) {
  return print_into(to, (size_t)-1, format, list);
}
int __vsnprintf_chk(char *to, size_t size, int flag, size_t capacity, const char *format,
                    va_list list) {
  return print_into(to, size, format, list);
}
int __asprintf_chk(char **to, int flag, const char *format, ...) {
  LISTED(print_new(to, format, list));
}
int __vasprintf_chk(char **to, int flag, const char *format, va_list list) {
  return print_new(to, format, list);
}
int __dprintf_chk(int file, int flag, const char *format, ...) {
  LISTED(printed(FD_KEY(file), format, list));
}
int __vdprintf_chk(int file, int flag, const char *format, va_list list) {
  return printed(FD_KEY(file), format, list);
}
size_t __fread_chk(void *to, size_t capacity, size_t size, size_t count, FILE *f) {
  return read_all(to, size, count, f);
}
