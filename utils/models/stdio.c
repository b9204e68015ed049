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
  long at, size;     /* position and size in bytes */
  _Bool is_open;
  _Bool is_measured; /* the size has been chosen */
  _Bool has_ended, has_failed;
  _Bool is_output;   /* writable, so the size may grow */
  _Bool is_pipe;     /* not seekable */
  _Bool has_number;
  int number;
  unsigned char back[8];        /* pushed back by ungetc(); further bytes are arbitrary */
  long backs;
  char **text;                  /* open_memstream(): receives the buffer */
  size_t *length;               /* open_memstream(): receives its length */
  char *buffer;                 /* the program's buffer from setvbuf() */
  char *block;                  /* fmemopen(): the buffer, if writable */
  size_t room;                  /* fmemopen(): its size */
};

/* Using this name makes the verdict report the assumed input size. */
enum { __world_input_size = __WORLD_INPUT_SIZE };

static struct stream standard[3] = {{.is_open = 1, .is_pipe = 1}, {.is_open = 1, .is_pipe = 1, .number = 1}, {.is_open = 1, .is_pipe = 1, .number = 2}};
FILE *stdin = (FILE *)&standard[0], *stdout = (FILE *)&standard[1],
     *stderr = (FILE *)&standard[2];

/* Slots are used in order, so finding a free one needs no loop. */
enum { most_streams = 64 };
static struct stream files[most_streams];
static unsigned opened;

static void begin(struct stream *s, const char *name, const char *mode) {
  const _Bool is_new = mode[0] == 'w';
  __world_has_gaps = 1;
  *s = (struct stream){.is_open = 1, .is_measured = is_new, .is_output = mode[0] != 'r' || mode[1] == '+' || (mode[1] && mode[2] == '+')};
  IN_RUN(__transver_opens(s, name, is_new, mode[0] == 'a'))
}
/* Opens a stream on the file NAME, which is null for an unnamed stream. */
static FILE *open_stream(const char *name, const char *mode) {
#ifdef __WORLD_IN_ROUNDS /* the loop abstraction havocs `opened` */
  struct stream *s = opened < most_streams ? &files[opened++] : __world_pages(sizeof *s);
  if (!s)
    return __world_nothing();
#else
  BEYOND_UNWINDING(opened >= most_streams, more_than_64_streams);
  struct stream *s = &files[opened++ % most_streams];
#endif
  if (s->is_open || __VERIFIER_nondet_bool()) {
    __world_fail(0);
    return 0;
  }
  begin(s, name, mode);
  return (FILE *)s;
}

/* A buffer from setvbuf() must stay valid while the stream is used. */
#ifdef __WORLD_HAS_OWN_BUFFERS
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
#ifdef __WORLD_CLOSES_LAST /* the program cannot use a closed stream */
#define look(s) ((void)(s)->is_open, use_buffer(s))
#else
static void look(const struct stream *s) {
  (void)s->is_open;
  use_buffer(s);
  static char closed_stream[1] __attribute__((used));
  if (has_closed && !s->is_open)
    errno = closed_stream[1 + s->is_open];
}
#endif

/* The key of S in the simulated file system. */
#define KEY(s) ((s) == &standard[0] ? NUMBERED(0) : (const void *)(s))

/* Returns the number of unread bytes, choosing the size of the stream on first use. */
static long rest(struct stream *s) {
  look(s);
#ifdef __WORLD_READS_WITHOUT_END
  if (s->at > __world_input_size / 2 && !s->has_ended)
    s->at = s->is_measured = 0;
#endif
  if (!s->is_measured) {
    s->is_measured = 1;
    s->size = s->at + __world_within(0, __world_input_size - s->at);
  }
  return REST(KEY(s), s->size > s->at ? s->size - s->at : 0);
}

/* Handles a short read. Returns true for an error, after which more input may follow, and false
 * for end of file. */
static _Bool fails(struct stream *s) {
  if (!s->has_ended && __VERIFIER_nondet_bool()) {
    s->has_failed = 1;
    s->is_measured = 0;
    __world_fail(0);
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
static unsigned char last_back(const struct stream *s) {
  const size_t at = (size_t)s->backs - 1;
  return at < sizeof s->back ? s->back[at % sizeof s->back] : __VERIFIER_nondet_uchar();
}
static int take_back(struct stream *s) {
  const unsigned char c = last_back(s);
  __world_took();
  s->backs--;
  return c;
}
static int get(struct stream *s) {
  if (s->backs)
    return take_back(s);
  if (rest(s) == 0)
    return end(s);
  s->at++;
  unsigned char c = __VERIFIER_nondet_uchar();
  __world_took();
  (void)READS(&c, KEY(s), 1);
  return c;
}

/* Reads up to SIZE bytes, ignoring pushed-back bytes, and returns their number. */
static size_t read_new(struct stream *s, char *to, size_t size) {
  const size_t there = (size_t)rest(s);
  if (size > there) {
    size = there;
    end(s);
  }
  __world_bytes(to, size);
  if (size)
    __world_took();
  (void)READS(to, KEY(s), (long)size);
  s->at += (long)size;
  return size;
}
/* Like read_new(), but delivers pushed-back bytes first. */
#ifdef __WORLD_GETS_NOTHING_BACK
#define read_bytes read_new
#else
static size_t read_bytes(struct stream *s, char *to, size_t size) {
  size_t count = 0;
  while (s->backs && count < size)
    to[count++] = (char)take_back(s);
  return count + read_new(s, to + count, size - count);
}
#endif

FILE *fopen(const char *path, const char *mode) { return IS_TEXT(path), IS_TEXT(mode), open_stream(path, mode); }
FILE *fopen64(const char *path, const char *mode) { return IS_TEXT(path), IS_TEXT(mode), open_stream(path, mode); }
FILE *fdopen(int file, const char *mode) {
  FILE *f = (IS_TEXT(mode), open_stream(0, mode));
  if (f)
    ((struct stream *)f)->is_pipe = ((struct stream *)f)->has_number = 1, ((struct stream *)f)->number = file;
  IN_RUN(if (f && file != 1 && file != 2) __transver_is_also(f, NUMBERED(file)))
  return f;
}
FILE *tmpfile(void) { return open_stream(0, "w+"); }
FILE *tmpfile64(void) { return open_stream(0, "w+"); }
FILE *popen(const char *command, const char *mode) {
  FILE *f = (IS_TEXT(command), IS_TEXT(mode), open_stream(0, mode));
  if (f)
    ((struct stream *)f)->is_pipe = 1;
  return f;
}
/* Flushing a stream from open_memstream() gives the caller a buffer with the output. */
#ifdef __WORLD_NO_TEXT_STREAMS
#define give_text(s) 0
#define fill_block(s) ((void)0)
#else
/* Updates the buffer of fmemopen(), which receives the output at the latest when it is flushed. */
static void fill_block(struct stream *s) {
  if (!s->block)
    return;
#ifdef __WORLD_RUNS
  if (HAS_FILES) {
    long length;
    const char *text = __transver_text(s, 0, &length);
    __transver_asks(s->room);
    for (size_t i = 0; i < s->room && i <= (size_t)length; i++)
      s->block[i] = i < (size_t)length ? text[i] : 0;
    return;
  }
#endif
  __world_bytes(s->block, s->room);
}
static int give_text(struct stream *s) {
  fill_block(s);
  char **const to = s->text;
  size_t *const measured = s->length;
  if (!to || !measured)
    return 0;
  size_t length = (size_t)__world_within(0, __world_input_size);
#ifdef __WORLD_RUNS
  const size_t guess = length;
  const char *text = "";
  if (HAS_FILES)
    text = __transver_text(s, 0, (long *)&length);
#endif
  char *new = realloc(*to, length + 1);
  if (!new)
    return __world_fail(EOF);
#ifdef __WORLD_RUNS
  if (HAS_FILES) {
    __transver_asks(guess);
    for (size_t i = 0; i < length; i++)
      new[i] = text[i];
  } else
#endif
    __world_bytes(new, length);
  new[length] = 0;
  *to = new;
  *measured = length;
  return 0;
}
#endif
FILE *open_memstream(char **text, size_t *length) {
  FILE *f = open_stream(0, "w");
  if (f) {
    *text = 0;
    ((struct stream *)f)->text = text;
    ((struct stream *)f)->length = length;
  }
  return f;
}
FILE *fmemopen(void *block, size_t size, const char *mode) {
  FILE *f = (IS_TEXT(mode), open_stream(0, mode));
  IN_RUN(if (f && block && mode[0] != 'w') {
    __transver_opens(f, 0, 1, 0);
    __transver_writes(f, block, (long)size);
    __transver_goes(f, 0);
  })
  struct stream *s = (struct stream *)f;
  if (f && block && s->is_output)
    s->block = block, s->room = size;
  else if (block)
    __world_reads(block, size);
  return f;
}
static int close_stream(FILE *f) {
  struct stream *s = (struct stream *)f;
#ifndef __WORLD_CLOSES_LAST
  if (!s->is_open) /* reported as an invalid free */
    free(s);
#endif
  s->is_open = 0;
  has_closed = __world_has_gaps = 1;
  return give_text(s) ? EOF : __world_status();
}
int fclose(FILE *f) { return close_stream(f); }
void *__world_stream(const char *path, const char *mode) { return open_stream(path, mode); }
int __world_stream_ends(void *f) { return close_stream(f); }
int pclose(FILE *f) {
  struct stream *s = (struct stream *)f;
#ifndef __WORLD_CLOSES_LAST
  if (!s->is_open)
    free(s);
#endif
  s->is_open = 0;
  has_closed = 1;
  return __VERIFIER_nondet_bool() ? __world_fail(-1) : __world_natural();
}
static FILE *open_again(const char *path, const char *mode, FILE *f) {
  IS_TEXT(mode);
  if (path)
    IS_TEXT(path);
  struct stream *s = (struct stream *)f;
  *s = (struct stream){0};
  if (__VERIFIER_nondet_bool()) {
    __world_fail(0);
    return 0;
  }
  begin(s, path, mode);
  return f;
}

FILE *freopen(const char *path, const char *mode, FILE *f) { return open_again(path, mode, f); }
FILE *freopen64(const char *path, const char *mode, FILE *f) { return open_again(path, mode, f); }

int __world_byte(void *f) { return get(f); }
_Bool __world_has_ended(void *f) { return ((struct stream *)f)->has_ended; }
int fgetc(FILE *f) { return get((struct stream *)f); }
int getc(FILE *f) { return get((struct stream *)f); }
int getchar(void) { return get((struct stream *)stdin); }
int getc_unlocked(FILE *f) { return get((struct stream *)f); }
int fgetc_unlocked(FILE *f) { return get((struct stream *)f); }
int getchar_unlocked(void) { return get((struct stream *)stdin); }
static int unget(int c, struct stream *s) {
  /* The standard guarantees only one byte of pushback. */
  if (c == EOF || s->backs == INT_MAX || (s->backs >= (long)sizeof s->back && __VERIFIER_nondet_bool()))
    return EOF;
  s->has_ended = 0;
  if (s->backs < (long)sizeof s->back)
    s->back[(size_t)s->backs % sizeof s->back] = (unsigned char)c;
  s->backs++;
  return (unsigned char)c;
}
int __world_unread(int c, void *f) { return unget(c, f); }
int ungetc(int c, FILE *f) { return unget(c, (struct stream *)f); }

static char *read_line(char *to, int size, struct stream *s) {
  if (size <= 0)
    return 0;
  long count = 0, most = size - 1;
  if (most && s->backs) { /* rare, so read byte by byte */
    __world_took();
    while (count < most) {
      int c = get(s);
      if (c == EOF && (count == 0 || !s->has_ended))
        return 0;
      if (c == EOF)
        break;
      to[count++] = (char)c;
      if (c == '\n')
        break;
    }
  } else if (most) {
    long there = rest(s);
    if (there == 0) {
      end(s);
      return 0;
    }
    if (there < most)
      most = there;
    count = __world_within(1, most);
    if (count < 1 || count > most) /* unreachable; helps intraprocedural analyses */
      return 0;
    __world_bytes(to, (size_t)count);
    s->at += count;
    if (count < most) /* only a newline stops the read early */
      to[count - 1] = '\n';
    __world_took();
    count = LINE(to, KEY(s), most, count, '\n');
    if (count == most && count < size - 1 && to[count - 1] != '\n' && fails(s))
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
char *fgets_unlocked(char *to, int size, FILE *f) { return read_line(to, size, (struct stream *)f); }
char *__fgets_chk(char *to, size_t room, int size, FILE *f) { return read_line(to, size, (struct stream *)f); }

/* Reads up to the delimiter LAST into the caller's buffer, growing it as needed. */
static ssize_t get_line(char **line, size_t *size, int last, FILE *f) {
  struct stream *s = (struct stream *)f;
  const long there = rest(s) + s->backs;
  if (there == 0)
    return end(s);
  const long backs = s->backs;
  IN_RUN(__transver_goes(KEY(s), __transver_at(KEY(s)) - backs))
  const long guess = __world_within(1, there), longest = LINE(0, KEY(s), there, guess, last);
  const size_t needed = (size_t)(longest < guess ? guess : longest) + 1;
  char *to = *line;
  if (!to || *size < needed) {
    to = realloc(to, needed);
    if (!to)
      return __world_fail(-1);
    *line = to;
    *size = needed;
  }
  if (guess == there && fails(s))
    return -1;
  __world_bytes(to, (size_t)guess);
  if (backs)
    to[0] = (char)last_back(s);
  if (guess < there)
    to[guess - 1] = (char)last;
  __world_took();
  const long length = LINE(to, KEY(s), longest, guess, last);
  to[length] = 0;
  s->at += length - backs;
  s->backs = 0;
  return length;
}
ssize_t getline(char **__restrict line, size_t *__restrict size, FILE *__restrict f) { return get_line(line, size, '\n', f); }
ssize_t getdelim(char **__restrict line, size_t *__restrict size, int last, FILE *__restrict f) { return get_line(line, size, last, f); }

ssize_t __getdelim(char **__restrict line, size_t *__restrict size, int last, FILE *__restrict f) { return get_line(line, size, last, f); }

static size_t read_all(void *to, size_t size, size_t count, FILE *f) {
  size_t all = size * count;
  if (all == 0)
    return 0;
  size_t got = read_bytes((struct stream *)f, to, all);
  return got == all ? count : got / size;
}

size_t fread(void *to, size_t size, size_t count, FILE *f) { return read_all(to, size, count, f); }
size_t fread_unlocked(void *to, size_t size, size_t count, FILE *f) { return read_all(to, size, count, f); }

int feof(FILE *f) { return ((struct stream *)f)->has_ended; }
int feof_unlocked(FILE *f) { return ((struct stream *)f)->has_ended; }
static void clear(struct stream *s) {
  s->is_measured &= !s->has_ended; /* a terminal may deliver more input */
  s->has_ended = s->has_failed = 0;
}
void clearerr(FILE *f) { clear((struct stream *)f); }
void clearerr_unlocked(FILE *f) { clear((struct stream *)f); }
static int number_of(FILE *f) {
  struct stream *s = (struct stream *)f;
  if (!s->has_number && s != &standard[0] && s != &standard[1] && s != &standard[2]) {
    s->has_number = 1;
    const int number = __world_descriptor();
    s->number = number < 0 ? 1 << 20 : number;
    IN_RUN(if (s->number > 2) __transver_is_also(NUMBERED(s->number), f))
  }
  return s->number;
}
int fileno(FILE *f) { return number_of(f); }
int fileno_unlocked(FILE *f) { return number_of(f); }

/* Returns the current file position. */
static long place(struct stream *s) {
  if (s->is_output)
    s->at = __world_within(s->backs, __world_input_size);
  s->at = AT(KEY(s), s->at);
  return s->at - s->backs;
}
static int seek(struct stream *s, long offset, int whence, _Bool may_fail) {
  enum { __world_files_stay }; /* reported as an assumption of the verdict */
  long base = whence == SEEK_SET ? 0 : place(s);
  if (whence == SEEK_END)
    base += s->backs + rest(s);
  if (offset < -base || offset > LONG_MAX - base || (may_fail && __VERIFIER_nondet_bool()))
    return __world_fail(-1);
  s->at = base + offset;
  s->backs = s->has_ended = 0;
  s->is_measured &= !s->is_output;
  IN_RUN(__transver_goes(KEY(s), s->at))
  return 0;
}
int fseek(FILE *f, long offset, int whence) { return seek((struct stream *)f, offset, whence, 1); }
int fseeko(FILE *f, off_t offset, int whence) { return seek((struct stream *)f, offset, whence, 1); }
int fseeko64(FILE *f, __off64_t offset, int whence) { return seek((struct stream *)f, offset, whence, 1); }
/* rewind() cannot report failure, so it is assumed to succeed on a regular file. */
void rewind(FILE *f) {
  seek((struct stream *)f, 0, SEEK_SET, ((struct stream *)f)->is_pipe);
  ((struct stream *)f)->has_failed = 0;
}
static long tell(struct stream *s) {
  return __VERIFIER_nondet_bool() ? __world_fail(-1) : place(s);
}
long ftell(FILE *f) { return tell((struct stream *)f); }
off_t ftello(FILE *f) { return tell((struct stream *)f); }
__off64_t ftello64(FILE *f) { return tell((struct stream *)f); }

/* Output. */

/* Sets the error indicator of F if CONDITION holds. Null stands for any output stream. */
#ifdef __WORLD_ASKS_FOR_NO_ERROR
#define note_failure(f, is_so) ((void)0)
#define has_any_failed 0
#else
static _Bool has_any_failed;
static void note_failure(void *f, _Bool is_so) {
  if (is_so)
    *(f ? &((struct stream *)f)->has_failed : &has_any_failed) = 1;
}
#endif
static int has_failed(struct stream *s) {
  if (has_any_failed && (s->is_output || s == &standard[1] || s == &standard[2]) && __VERIFIER_nondet_bool())
    s->has_failed = 1;
  return s->has_failed;
}
int ferror(FILE *f) { return has_failed((struct stream *)f); }
int ferror_unlocked(FILE *f) { return has_failed((struct stream *)f); }
static int written_on(FILE *f, int result) {
  use_buffer(&standard[1]);
  const _Bool fails = __VERIFIER_nondet_bool();
  note_failure(f, fails);
  return fails ? __world_fail(EOF) : result;
}
#define written(result) written_on(stdout, result)
/* Like written_on(), and a native execution stores the SIZE bytes in the file. Output to stdout
 * and stderr is discarded. */
static int written_to(FILE *f, const void *from, size_t size, int result) {
  look((struct stream *)f);
  result = written_on(f, result);
  IN_RUN(if (result >= 0 && f != stdout && f != stderr) __transver_writes(f, from, (long)size))
  fill_block((struct stream *)f);
  return result;
}
static int put_character(int c, FILE *f) {
  const unsigned char byte = (unsigned char)c;
  return written_to(f, &byte, 1, byte);
}
static int put_string(const char *s, FILE *f) { return IS_TEXT(s), written_to(f, s, TRUE_OR(__builtin_strlen(s), 0), __world_natural()); }
int fputc(int c, FILE *f) { return put_character(c, f); }
int putc(int c, FILE *f) { return put_character(c, f); }
int putchar(int c) { return written((unsigned char)c); }
int fputs(const char *s, FILE *f) { return put_string(s, f); }
int puts(const char *s) { return IS_TEXT(s), written(__world_natural()); }
int fputc_unlocked(int c, FILE *f) { return put_character(c, f); }
int fputs_unlocked(const char *s, FILE *f) { return put_string(s, f); }
static size_t write_all(const void *from, size_t size, size_t count, FILE *f) {
  if (size == 0 || count == 0)
    return 0;
  __world_reads(from, size * count);
  look((struct stream *)f);
  size_t done = (size_t)__VERIFIER_nondet_long();
  done = done < count ? done : count;
  note_failure(f, done < count);
  if (done < count)
    __world_fail(0);
  IN_RUN(if (f != stdout && f != stderr) __transver_writes(f, from, (long)(done * size)))
  fill_block((struct stream *)f);
  return done;
}
size_t fwrite(const void *from, size_t size, size_t count, FILE *f) { return write_all(from, size, count, f); }
size_t fwrite_unlocked(const void *from, size_t size, size_t count, FILE *f) { return write_all(from, size, count, f); }
int fflush(FILE *f) { return f && give_text((struct stream *)f) ? EOF : written_on(f, 0); }
int fflush_unlocked(FILE *f) { return f && give_text((struct stream *)f) ? EOF : written_on(f, 0); }
int putw(int word, FILE *f) { return written_to(f, &word, sizeof word, 0); }
int getw(FILE *f) {
  int word = 0;
  return read_bytes((struct stream *)f, (char *)&word, sizeof word) == sizeof word ? word : EOF;
}
void perror(const char *s) {
  if (s)
    IS_TEXT(s);
}

/* The contents of a buffer are indeterminate while the stream uses it. */
static int buffer_at(FILE *f, char *to, size_t size) {
  if (to)
    __world_uses(to, size);
  const _Bool fails = __VERIFIER_nondet_bool();
  if (!fails)
    ((struct stream *)f)->buffer = to;
  return fails;
}
int setvbuf(FILE *f, char *buffer, int mode, size_t size) { return buffer_at(f, mode == _IONBF || !size ? 0 : buffer, size); }
void setbuf(FILE *f, char *buffer) { buffer_at(f, buffer, BUFSIZ); }
void setlinebuf(FILE *f) { (void)f; }
int remove(const char *path) {
  const int result = (IS_TEXT(path), __world_status());
  IN_RUN(if (result == 0) __transver_renames(path, 0))
  return result;
}
int rename(const char *old, const char *new) {
  const int result = (IS_TEXT(old), IS_TEXT(new), __world_status());
  IN_RUN(if (result == 0) __transver_renames(old, new))
  return result;
}

/* Formatted input. The converted values are arbitrary, and one nondeterministic choice decides how
 * many conversions succeed. */

static void store_integer(void *to, char length, long long value) {
  switch (length) {
  case 'H': *(signed char *)to = (signed char)value; break;
  case 'h': *(short *)to = (short)value; break;
  case 0: *(int *)to = (int)value; break;
  case 'l': *(long *)to = (long)value; break;
  default: *(long long *)to = value; break;
  }
}

#ifdef __WORLD_RUNS
/* The longest string that a native execution scans. */
enum { most_word = 1 << 20 };
REAL(snprintf)
/* Appends text to the stream from which the conversion C reads the value at TO. */
static void tell_value(const void *to_stream, const struct conversion *c, const void *to) {
  char text[400];
  int size = 0;
  switch (c->kind) {
  case 'd': case 'i': case 'u': case 'x': case 'X': case 'o': {
    const char *format = c->kind == 'o' ? "%llo" : c->kind == 'u' ? "%llu" : c->kind == 'x' || c->kind == 'X' ? "%llx" : "%lld";
    const long long value = c->length == 0 ? *(const int *)to : c->length == 'h' ? *(const short *)to : c->length == 'H' ? *(const signed char *)to : *(const long long *)to;
    size = __world_real_snprintf(text, sizeof text, format, c->length == 0 && c->kind != 'd' && c->kind != 'i' ? value & 0xffffffff : value);
    break;
  }
  case 'c': case 's': case '[':
    __transver_adds(to_stream, to, c->kind == 'c' ? (c->width ? c->width : 1) : (long)__builtin_strlen(to), c->kind == 's' ? 's' : 0);
    break;
  case 'p':
    size = __world_real_snprintf(text, sizeof text, "%p", *(void *const *)to);
    break;
  default:
    size = __world_real_snprintf(text, sizeof text, "%.20g", c->length == 0 ? *(const float *)to : *(const double *)to);
  }
  __transver_adds(to_stream, text, size, 'd');
}
#define TELL(...) __VA_ARGS__
#else
#define TELL(...)
#endif

/* The input size does not limit the strings that sscanf() reads. */
#ifdef __WORLD_SCANS_NO_TEXT
#define MOST_LETTERS __world_input_size
#else
#define MOST_LETTERS (__world_input_size < 1L << 30 ? 1L << 30 : __world_input_size)
#endif
/* Returns the number of characters read: exactly the width for `%c`, and up to it for a string. */
static size_t letters(long width, _Bool is_text) {
  size_t size = (size_t)(!is_text ? width ? width : 1 : __world_within(1, width ? width : MOST_LETTERS));
  TELL(size = size < most_word ? size : most_word;)
  return size;
}
void __world_scan_letters(void *to, long width, int is_text) {
  const size_t size = letters(width, is_text);
  if (is_text)
    ((char *)to)[size] = 0;
  __world_bytes(to, size);
}
/* Scans wide characters, or allocates the result for `%m`. Returns false if allocation fails. */
static _Bool scan_block(void *to, _Bool allocates, size_t letter, long width, _Bool is_text) {
  const size_t size = letters(width, is_text) * letter;
  if (allocates && !(*(char **)to = malloc(size + letter)))
    return 0;
  char *text = allocates ? *(char **)to : to;
  if (is_text && letter == 1)
    text[size] = 0;
  else if (is_text)
    *(wchar_t *)(text + size) = 0;
  __world_bytes(text, size);
  return 1;
}
int __world_scan_count(void) { return __world_natural(); }

/* Writes arbitrary values through LIST. In a native execution, also appends text that yields these
 * values to STREAM, unless it is null. */
static int scan(const void *stream, const char *format, va_list list) {
  int wanted = __VERIFIER_nondet_int(), done = 0;
  _Bool may_fail = 0; /* matching may have failed since the last assignment */
  for (;;) {
    struct conversion c;
    TELL(const char *const begin = format;)
    format = next_conversion(format, &c);
    TELL({ /* the literal text before the conversion */
      long size = 0;
      while (begin[size] && begin[size] != '%')
        size++;
      if (stream)
        __transver_adds(stream, begin, size, 0);
    })
    const _Bool allocates = c.allocates;
    const char kind = c.kind, length = c.length;
    const long width = c.width;
    if (kind == 0)
      break;
    may_fail |= c.follows_text || (!c.is_kept && kind != 'n');
    if (!c.is_kept)
      continue;
    if (wanted <= done && (kind != 'n' || (may_fail && __VERIFIER_nondet_bool()))) {
      TELL(if (stream && wanted >= 0 && kind != 'c' && kind != 's') __transver_adds(stream, "?", 1, 0);)
      return done ? done : wanted < 0 ? EOF : 0;
    }
    may_fail = 0;
    void *to = va_arg(list, void *);
    switch (kind) {
    case 'n':
      store_integer(to, length, __world_natural());
      continue;
    case 'd': case 'i': case 'u': case 'x': case 'X': case 'o':
      if (length == 'L' || (length == 'l' && sizeof(long) == 8))
        store_integer(to, length, __VERIFIER_nondet_longlong());
      else
        store_integer(to, length, __VERIFIER_nondet_int());
      break;
    case 'p':
      *(void **)to = (void *)__VERIFIER_nondet_long();
      break;
    case 'a': case 'A': case 'e': case 'E': case 'f': case 'F': case 'g': case 'G':
      if (length == 0)
        *(float *)to = (float)__VERIFIER_nondet_double();
      else if (length == 'l')
        *(double *)to = __VERIFIER_nondet_double();
      else
        *(long double *)to = __VERIFIER_nondet_double();
      break;
    default: /* c, s, [, and their wide variants */
      if (length == 'l' || kind == 'C' || kind == 'S' || allocates) {
        if (!scan_block(to, allocates, length == 'l' || kind == 'C' || kind == 'S' ? sizeof(wchar_t) : 1, width, kind != 'c' && kind != 'C'))
          return done ? done : EOF;
      } else {
        __world_scan_letters(to, width, kind != 'c');
      }
    }
    TELL(if (stream) tell_value(stream, &c, allocates ? *(void **)to : to);)
    done++;
  }
  return done ? done : wanted < 0 ? EOF : 0;
}
#ifdef __WORLD_RUNS
REAL(sscanf) REAL(vsnprintf)

static size_t written_size(const struct conversion *c, const void *value) {
  const size_t letter = c->length == 'l' || c->kind == 'C' || c->kind == 'S' ? sizeof(wchar_t) : 1;
  switch (c->kind) {
  case 'd': case 'i': case 'u': case 'x': case 'X': case 'o':
    return c->length == 'H' ? 1 : c->length == 'h' ? sizeof(short) : c->length == 0 ? sizeof(int) : c->length == 'l' ? sizeof(long) : sizeof(long long);
  case 'p':
    return sizeof(void *);
  case 'a': case 'A': case 'e': case 'E': case 'f': case 'F': case 'g': case 'G':
    return c->length == 0 ? sizeof(float) : c->length == 'l' ? sizeof(double) : sizeof(long double);
  case 'c': case 'C':
    return (c->width ? (size_t)c->width : 1) * letter;
  default:
    return ((letter == 1 ? __builtin_strlen(value) : __builtin_wcslen(value)) + 1) * letter;
  }
}

/* Runs the real sscanf() on one conversion at a time and copies each result here, so that
 * memory-safety checks see the writes. */
static int scan_text(const char *text, const char *format, va_list list, long *used) {
  const char *s = text;
  char piece[__builtin_strlen(format) + 3];
  long double value[__builtin_strlen(text) / 4 + 2];
  int done = 0;
  for (;;) {
    struct conversion c;
    const char *behind = next_conversion(format, &c);
    *used = s - text;
    if (c.kind == 0)
      return done;
    char *to = c.is_kept ? va_arg(list, char *) : 0;
    int length = (int)(behind - format), read = -1;
    if (c.kind == 'n') /* replace it with our own `%n` */
      for (length = 0; format[length] != '%' || format[length + 1] == '%';)
        length += format[length] == '%' ? 2 : 1;
    for (int i = 0; i < length; i++)
      piece[i] = format[i];
    piece[length] = '%', piece[length + 1] = 'n', piece[length + 2] = 0;
    const _Bool has_value = to && c.kind != 'n';
    const int result = has_value ? __world_real_sscanf(s, piece, value, &read) : __world_real_sscanf(s, piece, &read);
    if (read < 0)
      return done ? done : c.kind == 'n' ? 0 : result;
    s += read;
    format = behind;
    if (to && c.kind == 'n')
      store_integer(to, c.length, s - text);
    if (!has_value)
      continue;
    const size_t size = written_size(&c, value);
    for (size_t j = 0; j < size; j++)
      to[j] = ((char *)value)[j];
    done++;
  }
}

static _Bool allocates(const char *format) {
  struct conversion c;
  for (format = next_conversion(format, &c); c.kind; format = next_conversion(format, &c))
    if (c.allocates)
      return 1;
  return 0;
}

/* Consumes the same nondeterministic values as scan() does for a verifier. Callers pass a scratch
 * buffer for the results. */
static int guess_scan(const void *stream, const char *format, ...) {
  va_list list;
  va_start(list, format);
  const int result = scan(stream, format, list);
  va_end(list);
  return result;
}
static char spare[most_word + 8];
#define SPARE_8 spare, spare, spare, spare, spare, spare, spare, spare
#define SPARE_64 SPARE_8, SPARE_8, SPARE_8, SPARE_8, SPARE_8, SPARE_8, SPARE_8, SPARE_8

int __world_scan_text(const char *text, const char *format, va_list list) {
  if (allocates(format))
    return scan(0, format, list);
  GUESSES(1);
  guess_scan(0, format, SPARE_64);
  GUESSES(0);
  long used;
  return scan_text(text, format, list, &used);
}

/* A counterexample fixes the converted values. This first extends the stream with text that yields
 * them, and then returns what the real sscanf() reads from that text. */
static int scan_file(struct stream *s, long there, const char *format, va_list list) {
  const void *key = KEY(s);
  __transver_goes(key, __transver_at(key) - s->backs);
  s->backs = 0;
  const void *open = __transver_is_open(key) ? key : 0;
  const _Bool is_direct = allocates(format);
  const int guess = is_direct ? scan(open, format, list) : guess_scan(open, format, SPARE_64);
  const _Bool had_failed = s->has_failed;
  long left = 0, size, used = 0;
  if (guess < 0 && end(s) && s->has_failed != had_failed)
    return EOF;
  if (guess >= 0)
    left = __world_within(0, there - (guess > 0));
  if (guess >= 0 && left == 0)
    (void)__VERIFIER_nondet_bool();
  const char *text = __transver_text(key, -1, &size);
  if (left == 0 || size == 0)
    __transver_ends(key);
  const int result = is_direct ? guess : scan_text(text, format, list, &used);
  s->at = __transver_at(key) + (is_direct ? size : used);
  s->size = s->at + left;
  __transver_goes(key, s->at);
  /* Every conversion but a final `%c` looks one character ahead and can see end of file. */
  while (*format && format[1])
    format++;
  s->has_ended = (result < 0 || *format != 'c') && __transver_rest(key, left) == 0;
  if (result > 0 || used)
    __world_took();
  return result;
}
#else
int __world_scan_text(const char *text, const char *format, va_list list) {
  return IS_TEXT(text), scan(0, format, list);
}
#endif

void *__world_input(void) { return stdin; }
/* Returns the number of bytes available to a scanf() call. */
long __world_scan_begins(void *file) {
  struct stream *s = file;
  return s ? rest(s) + s->backs : 1;
}
/* Advances the stream after a scanf() call with the given RESULT. A successful call consumes at
 * least one byte, and a call that consumes all input may set the end-of-file indicator. */
int __world_scan_ends(void *file, long there, int result) {
  struct stream *s = file;
  if (!s)
    return result;
  if (there == 0)
    return end(s);
  s->backs = 0;
  if (result < 0)
    return end(s);
  const long left = __world_within(0, there - (result > 0));
  if (left < there) /* input that does not match stays unread */
    __world_took();
  s->at = s->size - left;
  if (left == 0 && __VERIFIER_nondet_bool())
    s->has_ended = 1;
  return result;
}
int __world_scan(void *file, const char *format, va_list list) {
  const long there = __world_scan_begins(file);
  IN_RUN(if (file && there) return scan_file(file, there, format, list))
  return __world_scan_ends(file, there, there ? scan(0, format, list) : 0);
}

#ifdef __WORLD_COUNTS_OUTPUT
static int print_into(char *to, size_t size, const char *format, va_list list);
#endif
/* Returns the result of printing to a stream: any length, or a negative value on failure. */
static int printed(const void *stream, const char *format, va_list list) {
  const int result = __VERIFIER_nondet_int();
  IS_TEXT(format), (void)list;
#ifdef __WORLD_COUNTS_OUTPUT /* perform the stores of `%n` */
  va_list counted;
  __builtin_va_copy(counted, list);
  if (result >= 0 || __VERIFIER_nondet_bool())
    print_into(0, 0, format, counted);
  va_end(counted);
#endif
  if (!stream)
    use_buffer(&standard[1]), note_failure(stdout, result < 0);
  if (result < 0)
    __world_fail(0);
#ifdef __WORLD_RUNS
  /* Standard output is buffered, so no input can make this particular call fail. */
  if (result < 0 && stream && stream != stdout)
    return result;
  va_list again;
  __builtin_va_copy(again, list);
  const int size = __world_real_vsnprintf(0, 0, format, again);
  va_end(again);
  if (size < 0 || !HAS_FILES || !stream || stream == stdout || stream == stderr)
    return size;
  char text[size + 1];
  __world_real_vsnprintf(text, sizeof text, format, list);
  __transver_writes(stream, text, size);
  return size;
#else
  return result;
#endif
}
#define LISTED(call)                                                           \
  va_list list;                                                                \
  va_start(list, format);                                                      \
  int result = call;                                                           \
  va_end(list);                                                                \
  return result
int printf(const char *format, ...) { LISTED(printed(0, format, list)); }
static int printed_to(FILE *f, const char *format, va_list list) {
  look((struct stream *)f);
  const int result = printed(f, format, list);
  note_failure(f, result < 0);
  fill_block((struct stream *)f);
  return result;
}
int fprintf(FILE *f, const char *format, ...) { LISTED(printed_to(f, format, list)); }
int vprintf(const char *format, va_list list) { return printed(0, format, list); }
int vfprintf(FILE *f, const char *format, va_list list) { return printed_to(f, format, list); }
int dprintf(int file, const char *format, ...) { LISTED(printed(NUMBERED(file), format, list)); }
int vdprintf(int file, const char *format, va_list list) { return printed(NUMBERED(file), format, list); }

/* Formatted output to memory is exact, except that floating-point numbers have arbitrary digits. */
struct out {
  char *to;
  size_t room, length; /* length keeps counting beyond the capacity */
  size_t free_of_texts; /* bytes at TO that overlap no `%s` argument */
};
/* The loop abstraction havocs the format and the output, so these limits do not apply to it. */
#ifdef __WORLD_IN_ROUNDS
#define NOT_PRINTED(is_so, what) ((void)0)
#define note_text(o, s, size) ((void)0)
#else
#define NOT_PRINTED BEYOND_UNWINDING
static void note_text(struct out *o, const char *s, size_t size) {
  const size_t ahead = (size_t)o->to - (size_t)s < size ? 0 : (size_t)s - (size_t)o->to;
  if (size && ahead < o->free_of_texts)
    o->free_of_texts = ahead;
}
#endif
struct directive {
  _Bool is_left, has_zeros, is_alternate, has_precision;
  char sign; /* printed before a nonnegative value, or 0 */
  char length, kind;
  long width, precision;
};

static void put(struct out *o, char c) {
  if (o->length < o->room)
    o->to[o->length] = c;
  o->length++;
}
static void put_times(struct out *o, char c, long times) {
  for (; times > 0; times--)
    put(o, c);
}

static void put_text(struct out *o, const struct directive *d, const char *s) {
  long size = 0;
  for (;;) {
    EIGHT_TIMES(if ((d->has_precision && size == d->precision) || !s[size]) break; size++;)
  }
  note_text(o, s, (size_t)size + !(d->has_precision && size == d->precision));
  if (!d->is_left)
    put_times(o, ' ', d->width - size);
  for (long i = 0;;) {
    EIGHT_TIMES(if (i == size) break; put(o, s[i]); i++;)
  }
  if (d->is_left)
    put_times(o, ' ', d->width - size);
}

static char digit_of(unsigned value, char ten) { return (char)(value < 10 ? '0' + value : ten + value - 10); }

static void put_integer(struct out *o, const struct directive *d, unsigned long long value, char sign) {
  char digits[22]; /* least significant first */
  int count = 0;
  const unsigned base = d->kind == 'o' ? 8 : d->kind == 'x' || d->kind == 'X' || d->kind == 'p' ? 16 : 10;
  const char ten = d->kind == 'X' ? 'A' : 'a';
  const _Bool is_zero = value == 0;
  for (;;) {
    EIGHT_TIMES(if (value == 0) break; digits[count++] = digit_of((unsigned)(value % base), ten); value /= base;)
  }
  long zeros = (d->has_precision ? d->precision : 1) - count;
  if (base == 8 && d->is_alternate && zeros < 1 && !(is_zero && count))
    zeros = 1;
  const int prefix = base == 16 && (d->kind == 'p' || (d->is_alternate && !is_zero)) ? 2 : 0;
  long size = count + (zeros > 0 ? zeros : 0) + prefix + (sign != 0);
  if (d->has_zeros && !d->is_left && !d->has_precision && size < d->width) {
    zeros = (zeros > 0 ? zeros : 0) + d->width - size;
    size = d->width;
  }
  if (!d->is_left)
    put_times(o, ' ', d->width - size);
  if (sign)
    put(o, sign);
  if (prefix) {
    put(o, '0');
    put(o, d->kind == 'X' ? 'X' : 'x');
  }
  put_times(o, '0', zeros);
  for (;;) {
    EIGHT_TIMES(if (count == 0) break; put(o, digits[--count]);)
  }
  if (d->is_left)
    put_times(o, ' ', d->width - size);
}

/* Prints COUNT arbitrary digits. */
static void put_digits(struct out *o, long count, _Bool is_hexadecimal) {
  for (; count > 0; count--) {
    unsigned char digit = __VERIFIER_nondet_uchar();
    put(o, is_hexadecimal && digit > 9 ? (char)('a' + (digit > 15 ? 5 : digit - 10)) : (char)('0' + (digit > 9 ? 9 : digit)));
  }
}

/* Returns the number of digits before the decimal point. */
static long digits_of(double value) {
  return 1 + (value >= 1e1) + (value >= 1e2) + (value >= 1e3) + (value >= 1e4) + (value >= 1e5) + (value >= 1e6) +
         (value >= 1e7) + (value >= 1e8) + (value >= 1e9) + (value >= 1e10) + (value >= 1e11) + (value >= 1e12) +
         (value >= 1e13) + (value >= 1e14) + (value >= 1e15);
}
/* Like digits_of(), after rounding to PRECISION decimals. A near tie may round either way. */
static long integer_digits(double value, long precision) {
  double half = 0.5;
  for (; precision > 0 && half > 0; precision--)
    half /= 10;
  if (value >= 1e16 || value + half >= 1e16)
    return __world_within(17, 309);
  const double doubt = half * 1e-3 + value * 1e-15;
  return __world_within(digits_of(value + half - doubt), digits_of(value + half + doubt));
}

static void put_floating(struct out *o, const struct directive *d, double value) {
  const _Bool is_large = d->kind >= 'A' && d->kind <= 'Z', is_number = value - value == 0;
  const char kind = is_large ? (char)(d->kind - 'A' + 'a') : d->kind;
  const char sign = value < 0 || (value == 0 && 1 / value < 0) || (value != value && __VERIFIER_nondet_bool()) ? '-' : d->sign;
  const long precision = d->has_precision ? d->precision : 6;
  long before = 1, behind = precision, exponent = 0; /* numbers of digits */
  if (kind == 'f' && is_number) {
    before = integer_digits(value < 0 ? -value : value, precision);
  } else if (kind == 'g') { /* the shorter form, without trailing zeros */
    const long all = precision ? precision : 1;
    exponent = __VERIFIER_nondet_bool() ? __world_within(2, 3) : 0;
    before = exponent ? 1 : __world_within(1, all);
    behind = __world_within(0, before > 1 ? all - before : exponent ? all - 1 : all + 3);
  } else if (kind == 'a') {
    behind = d->has_precision ? precision : __world_within(0, 13);
    exponent = __world_within(1, 4);
  } else if (kind == 'e') {
    exponent = __world_within(2, 3);
  }
  const _Bool has_point = behind > 0 || d->is_alternate;
  const long size = (sign != 0) + (!is_number ? 3 : (kind == 'a' ? 2 : 0) + before + has_point + behind + (exponent ? 2 + exponent : 0));
  const _Bool has_zeros = d->has_zeros && !d->is_left && is_number;
  if (!d->is_left && !has_zeros)
    put_times(o, ' ', d->width - size);
  if (sign)
    put(o, sign);
  if (!is_number) {
    const char *word = value != value ? is_large ? "NAN" : "nan" : is_large ? "INF" : "inf";
    put(o, word[0]), put(o, word[1]), put(o, word[2]);
  } else {
    if (kind == 'a')
      put(o, '0'), put(o, is_large ? 'X' : 'x');
    if (has_zeros)
      put_times(o, '0', d->width - size);
    put_digits(o, before, kind == 'a');
    if (has_point)
      put(o, '.');
    put_digits(o, behind, kind == 'a');
    if (exponent) {
      put(o, (char)((kind == 'a' ? 'p' : 'e') - (is_large ? 'a' - 'A' : 0)));
      put(o, __VERIFIER_nondet_bool() ? '-' : '+');
      put_digits(o, exponent, 0);
    }
  }
  if (d->is_left)
    put_times(o, ' ', d->width - size);
}

/* A wide character takes at most four bytes in the supported locales. */
static void put_wide(struct out *o, wint_t c) {
  if (c < 128) {
    put(o, (char)c);
    return;
  }
  for (long rest = __world_within(1, 4); rest > 0; rest--)
    put(o, (char)(__VERIFIER_nondet_uchar() | 128));
}

static int print(struct out *o, const char *f, va_list list) {
  for (;;) {
    for (;;) {
      EIGHT_TIMES(if (!*f || *f == '%') break; put(o, *f); f++;)
    }
    if (!*f)
      break;
    struct directive d = {0};
    for (f++;; f++) {
      if (*f == '-')
        d.is_left = 1;
      else if (*f == '0')
        d.has_zeros = 1;
      else if (*f == '+')
        d.sign = '+';
      else if (*f == ' ')
        d.sign = d.sign ? d.sign : ' ';
      else if (*f == '#')
        d.is_alternate = 1;
      else if (*f != '\'')
        break;
    }
    if (*f == '*') {
      f++;
      d.width = va_arg(list, int);
      if (d.width < 0) {
        d.width = -d.width;
        d.is_left = 1;
      }
    }
    for (; is_digit(*f); f++)
      d.width = d.width < 1 << 24 ? d.width * 10 + *f - '0' : d.width;
    if (*f == '.') {
      d.has_precision = 1;
      f++;
      if (*f == '*') {
        f++;
        d.precision = va_arg(list, int);
        d.has_precision = d.precision >= 0;
      }
      for (; is_digit(*f); f++)
        d.precision = d.precision < 1 << 24 ? d.precision * 10 + *f - '0' : d.precision;
    }
    f = read_length(f, &d.length);
    d.kind = *f;
    NOT_PRINTED(d.width >= 1 << 24 || d.precision >= 1 << 24, so_wide_a_field);
    if (!*f)
      return -1;
    f++;
    const _Bool is_long = d.length == 'L' || (d.length == 'l' && sizeof(long) == 8);
    switch (d.kind) {
    case 'd': case 'i': {
      long long value = is_long ? va_arg(list, long long) : d.length == 'l' ? va_arg(list, long) : va_arg(list, int);
      if (d.length == 'h')
        value = (short)value;
      else if (d.length == 'H')
        value = (signed char)value;
      put_integer(o, &d, value < 0 ? 0 - (unsigned long long)value : (unsigned long long)value, value < 0 ? '-' : d.sign);
      break;
    }
    case 'u': case 'x': case 'X': case 'o': {
      unsigned long long value = is_long ? va_arg(list, unsigned long long) : d.length == 'l' ? va_arg(list, unsigned long) : va_arg(list, unsigned);
      if (d.length == 'h')
        value = (unsigned short)value;
      else if (d.length == 'H')
        value = (unsigned char)value;
      put_integer(o, &d, value, 0);
      break;
    }
    case 'p': {
      const void *value = va_arg(list, void *);
      if (value)
        put_integer(o, &d, (unsigned long)value, d.sign);
      else
        put_text(o, &d, "(nil)");
      break;
    }
    case 'a': case 'A': case 'e': case 'E': case 'f': case 'F': case 'g': case 'G':
      NOT_PRINTED(d.length == 'L' && (d.kind | 32) != 'g', a_long_double_that_is_printed);
      put_floating(o, &d, d.length == 'L' ? (double)va_arg(list, long double) : va_arg(list, double));
      break;
    case 'C': case 'c':
      if (!d.is_left)
        put_times(o, ' ', d.width - 1);
      if (d.kind == 'c' && d.length != 'l')
        put(o, (char)va_arg(list, int));
      else
        put_wide(o, va_arg(list, wint_t));
      if (d.is_left)
        put_times(o, ' ', d.width - 1);
      break;
    case 's': case 'S': {
      const void *s = va_arg(list, const void *);
      NOT_PRINTED((d.kind == 'S' || d.length == 'l') && (d.has_precision || d.width), a_wide_text_in_a_field);
      if (s && (d.kind == 'S' || d.length == 'l'))
        for (const wchar_t *w = s; *w && !d.has_precision; w++)
          put_wide(o, (wint_t)*w);
      else
        put_text(o, &d, s ? s : "(null)");
      break;
    }
    case 'm':
      put_times(o, 'E', __world_within(1, 60));
      break;
    case 'n':
      store_integer(va_arg(list, void *), d.length, (long long)o->length);
      break;
    case '%':
      put(o, '%');
      break;
    default:
      NOT_PRINTED(1, this_conversion_of_a_format);
      return -1;
    }
  }
  return o->length > INT_MAX ? __world_fail(-1) : (int)o->length;
}

static int print_into(char *to, size_t size, const char *format, va_list list) {
  struct out o = {.to = to, .room = size ? size - 1 : 0, .free_of_texts = (size_t)-1};
#ifdef __WORLD_RUNS
  /* Copy the real function's output here, so that memory-safety checks see the writes. */
  struct out guess = {0};
  va_list again;
  __builtin_va_copy(again, list);
  GUESSES(1);
  print(&guess, format, again);
  GUESSES(0);
  va_end(again);
  __builtin_va_copy(again, list);
  const int result = __world_real_vsnprintf(0, 0, format, again);
  va_end(again);
  char text[result < 0 ? 1 : result + 1];
  __world_real_vsnprintf(text, sizeof text, format, list);
  for (int i = 0; i < result; i++)
    put(&o, text[i]);
#else
  const int result = print(&o, format, list);
#endif
  NOT_PRINTED(size && o.free_of_texts <= (o.length < o.room ? o.length : o.room), a_text_that_is_printed_onto_itself);
  if (size)
    to[o.length < o.room ? o.length : o.room] = 0;
  return result;
}
static int print_new(char **to, const char *format, va_list list) {
  va_list again;
  __builtin_va_copy(again, list);
  struct out o = {0};
  int result = print(&o, format, list);
  char *new = result < 0 ? 0 : malloc((size_t)result + 1);
  if (new)
    print_into(new, (size_t)result + 1, format, again);
  va_end(again);
  *to = new;
  return new ? result : -1;
}

int vsnprintf(char *to, size_t size, const char *format, va_list list) {
  return print_into(to, size, format, list);
}
int vsprintf(char *to, const char *format, va_list list) { return print_into(to, (size_t)-1, format, list); }
int vasprintf(char **to, const char *format, va_list list) { return print_new(to, format, list); }
int snprintf(char *to, size_t size, const char *format, ...) { LISTED(print_into(to, size, format, list)); }
int sprintf(char *to, const char *format, ...) { LISTED(print_into(to, (size_t)-1, format, list)); }
int asprintf(char **to, const char *format, ...) { LISTED(print_new(to, format, list)); }

int fscanf(FILE *f, const char *format, ...) { LISTED(__world_scan(f, format, list)); }
int sscanf(const char *s, const char *format, ...) { LISTED(__world_scan_text(s, format, list)); }
int scanf(const char *format, ...) { LISTED(__world_scan(stdin, format, list)); }
int vfscanf(FILE *f, const char *format, va_list list) { return __world_scan(f, format, list); }
int vsscanf(const char *s, const char *format, va_list list) { return __world_scan_text(s, format, list); }
int vscanf(const char *format, va_list list) { return __world_scan(stdin, format, list); }

int fgetpos(FILE *__restrict f, fpos_t *__restrict to) {
  (void)f;
  __world_bytes(to, sizeof *to);
  return __world_status();
}
static int go_back(struct stream *s) { return seek(s, __world_within(0, __world_input_size), SEEK_SET, 1); }
int fsetpos(FILE *f, const fpos_t *from) { return (void)*from, go_back((struct stream *)f); }
#ifdef __WORLD_LARGE
int fgetpos64(FILE *__restrict f, fpos64_t *__restrict to) { return (void)*(char *)f, __world_bytes(to, sizeof *to), __world_status(); }
int fsetpos64(FILE *f, const fpos64_t *from) { return (void)*from, go_back((struct stream *)f); }
#endif
int putc_unlocked(int c, FILE *f) { return put_character(c, f); }
int putchar_unlocked(int c) { return written((unsigned char)c); }
void flockfile(FILE *f) { (void)f; }
void funlockfile(FILE *f) { (void)f; }

static char *temporary_name(char *to) {
  static char name[L_tmpnam];
  to = to ? to : name;
  if (__VERIFIER_nondet_bool())
    return 0;
  __world_text(to, L_tmpnam);
  return to;
}
char *tmpnam(char *to) { return temporary_name(to); }
char *tmpnam_r(char *to) { return to ? temporary_name(to) : 0; }
char *tempnam(const char *folder, const char *begin) {
  char *name = malloc(4096);
  if (name)
    __world_text(name, 4096);
  return name;
}
char *ctermid(char *to) {
  static char name[L_ctermid];
  to = to ? to : name;
  __world_text(to, L_ctermid);
  return to;
}
void setbuffer(FILE *f, char *buffer, size_t size) { buffer_at(f, buffer, size); }
int ftrylockfile(FILE *f) { return __VERIFIER_nondet_bool(); }
int renameat2(int folder, const char *old, int other, const char *new, unsigned flags) { return IS_TEXT(old), IS_TEXT(new), __world_status(); }
int renameat(int folder, const char *old, int other, const char *new) { return IS_TEXT(old), IS_TEXT(new), __world_status(); }

/* <stdio_ext.h> */
size_t __fpending(FILE *f) { return (size_t)__world_natural(); }
size_t __fbufsize(FILE *f) { return (size_t)__world_natural(); }
int __freading(FILE *f) { return __VERIFIER_nondet_bool(); }
int __fwriting(FILE *f) { return __VERIFIER_nondet_bool(); }
int __freadable(FILE *f) { return __VERIFIER_nondet_bool(); }
int __fwritable(FILE *f) { return __VERIFIER_nondet_bool(); }
int __flbf(FILE *f) { return __VERIFIER_nondet_bool(); }
void __fpurge(FILE *f) {}
int __fsetlocking(FILE *f, int kind) { return (int)__world_within(1, 2); }

/* Variants for -D_FORTIFY_SOURCE. */
int __printf_chk(int flag, const char *format, ...) { (void)flag; LISTED(printed(0, format, list)); }
int __fprintf_chk(FILE *f, int flag, const char *format, ...) { (void)flag; LISTED(printed(f, format, list)); }
int __vprintf_chk(int flag, const char *format, va_list list) { return (void)flag, printed(0, format, list); }
int __vfprintf_chk(FILE *f, int flag, const char *format, va_list list) { return (void)flag, printed(f, format, list); }
int __sprintf_chk(char *to, int flag, size_t room, const char *format, ...) {
  (void)flag, (void)room;
  LISTED(print_into(to, (size_t)-1, format, list));
}
int __snprintf_chk(char *to, size_t size, int flag, size_t room, const char *format, ...) {
  (void)flag, (void)room;
  LISTED(print_into(to, size, format, list));
}
int __vsprintf_chk(char *to, int flag, size_t room, const char *format, va_list list) { return print_into(to, (size_t)-1, format, list); }
int __vsnprintf_chk(char *to, size_t size, int flag, size_t room, const char *format, va_list list) { return print_into(to, size, format, list); }
int __asprintf_chk(char **to, int flag, const char *format, ...) { LISTED(print_new(to, format, list)); }
int __vasprintf_chk(char **to, int flag, const char *format, va_list list) { return print_new(to, format, list); }
int __dprintf_chk(int file, int flag, const char *format, ...) { LISTED(printed(NUMBERED(file), format, list)); }
int __vdprintf_chk(int file, int flag, const char *format, va_list list) { return printed(NUMBERED(file), format, list); }
size_t __fread_chk(void *to, size_t room, size_t size, size_t count, FILE *f) { return read_all(to, size, count, f); }
