/* SPDX-License-Identifier: Apache-2.0 */
/* Formatted input; a part of stdio.c.
 *
 * The converted values are arbitrary, and one nondeterministic choice decides how
 * many conversions succeed. */

static void store_integer(void *to, char length, long long value) {
  switch (length) {
  case 'H':
    *(signed char *)to = (signed char)value;
    break;
  case 'h':
    *(short *)to = (short)value;
    break;
  case 0:
    *(int *)to = (int)value;
    break;
  case 'l':
    *(long *)to = (long)value;
    break;
  default:
    *(long long *)to = value;
    break;
  }
}

/* An error while looking ahead does not undo the conversions. */
#define may_fail_after_scan(s) note_failure(s, __VERIFIER_nondet_bool())

#ifdef __MODEL_RUNS
/* The longest string that a native execution scans. */
enum { max_scanned_length = 1 << 20 };
REAL(snprintf)
/* Appends to the stream characters from which the conversion C would read the value at TO. */
static void append_value(const void *to_stream, const struct conversion *c, const void *to) {
  char text[400];
  int size = 0;
  switch (c->kind) {
  case 'd':
  case 'i':
  case 'u':
  case 'x':
  case 'X':
  case 'o': {
    const char *format = c->kind == 'o'                     ? "%llo"
                         : c->kind == 'u'                   ? "%llu"
                         : c->kind == 'x' || c->kind == 'X' ? "%llx"
                                                            : "%lld";
    const long long value = c->length == 0     ? *(const int *)to
                            : c->length == 'h' ? *(const short *)to
                            : c->length == 'H' ? *(const signed char *)to
                                               : *(const long long *)to;
    size = __model_real_snprintf(
        text, sizeof text, format,
        c->length == 0 && c->kind != 'd' && c->kind != 'i' ? value & 0xffffffff : value);
    break;
  }
  case 'c':
  case 's':
  case '[':
    __transver_adds(to_stream, to,
                    c->kind == 'c' ? (c->width ? c->width : 1) : (long)__builtin_strlen(to),
                    c->kind == 's' ? 's' : 0);
    break;
  case 'p':
    size = __model_real_snprintf(text, sizeof text, "%p", *(void *const *)to);
    break;
  default:
    size = __model_real_snprintf(text, sizeof text, "%.20g",
                                 c->length == 0 ? *(const float *)to : *(const double *)to);
  }
  __transver_adds(to_stream, text, size, 'd');
}
#define NATIVE_ONLY(...) __VA_ARGS__
#else
#define NATIVE_ONLY(...)
#endif

/* The maximum length of a scanned string. It may exceed the input size if the program calls
 * sscanf(), which reads from memory. */
#ifdef __MODEL_SCANS_NO_TEXT
#define MAX_SCANNED __model_input_size
#else
#define MAX_SCANNED (__model_input_size < 1L << 30 ? 1L << 30 : __model_input_size)
#endif
/* Returns the number of characters read: exactly the width for `%c`, and up to it for a string. */
static size_t character_count(long width, _Bool is_string) {
  size_t size =
      (size_t)(!is_string ? width ? width : 1 : __model_within(1, width ? width : MAX_SCANNED));
  NATIVE_ONLY(size = size < max_scanned_length ? size : max_scanned_length;)
  return size;
}
void __model_scan_letters(void *to, long width, int is_string) {
  const size_t size = character_count(width, is_string);
  if (is_string)
    ((char *)to)[size] = 0;
  __model_some_bytes(to, size, width ? (size_t)width : is_string ? (size_t)-1 : 1);
}
/* Scans wide characters, or allocates the result for `%m`. Returns false if allocation fails. */
static _Bool scan_block(void *to, _Bool allocates, size_t character_size, long width,
                        _Bool is_string) {
  const size_t size = character_count(width, is_string) * character_size;
  if (allocates && !(*(char **)to = malloc(size + character_size)))
    return 0;
  char *text = allocates ? *(char **)to : to;
  if (is_string && character_size == 1)
    text[size] = 0;
  else if (is_string)
    *(wchar_t *)(text + size) = 0;
  __model_bytes(text, size);
  return 1;
}
int __model_scan_new_string(void *to, long width) { return scan_block(to, 1, 1, width, 1); }
int __model_scan_count(void) { return __model_natural(); }

/* Returns VALUE if its digits fit the width of the conversion C. A replay does not need this. */
static long long within_width(long long value, const struct conversion *c) {
#ifdef __MODEL_IS_COMPANION
  long long limit = 1, i = 0;
  const int base = c->kind == 'o' ? 8 : c->kind == 'd' || c->kind == 'u' ? 10 : 16;
  EIGHT_TIMES(if (i++ < c->width) limit *= base;)
  if (c->width && c->width < 8 + (base < 16) && (value >= limit || value <= -limit / base))
    return 0;
#endif
  return value;
}

/* Writes arbitrary values through LIST. In a native execution, also appends text that yields these
 * values to STREAM, unless it is null. */
static int scan(const void *stream, const char *format, va_list list) {
  int wanted = __VERIFIER_nondet_int(), done = 0;
  _Bool may_fail = 0; /* matching may have failed since the last assignment */
  for (;;) {
    struct conversion c;
    NATIVE_ONLY(const char *const begin = format;)
    format = next_conversion(format, &c);
    NATIVE_ONLY({ /* append the format's literal text before the conversion */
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
    BEYOND_UNWINDING(kind == '$' || kind == '\'' || kind == 'I' || kind == 'b', this_conversion);
    may_fail |= c.follows_literal || (!c.is_kept && kind != 'n');
    if (!c.is_kept)
      continue;
    if (wanted <= done && (kind != 'n' || (may_fail && __VERIFIER_nondet_bool()))) {
      NATIVE_ONLY(if (stream && wanted >= 0 && kind != 'c' && kind != 's')
                      __transver_adds(stream, "?", 1, 0);)
      return done ? done : wanted < 0 ? EOF : 0;
    }
    may_fail = 0;
    void *to = va_arg(list, void *);
    switch (kind) {
    case 'n':
      store_integer(to, length, __model_natural());
      continue;
    case 'd':
    case 'i':
    case 'u':
    case 'x':
    case 'X':
    case 'o':
      if (length == 'L' || (length == 'l' && sizeof(long) == 8))
        store_integer(to, length, within_width(__VERIFIER_nondet_longlong(), &c));
      else
        store_integer(to, length, within_width(__VERIFIER_nondet_int(), &c));
      break;
    case 'p':
      *(void **)to = (void *)__VERIFIER_nondet_long();
      break;
    case 'a':
    case 'A':
    case 'e':
    case 'E':
    case 'f':
    case 'F':
    case 'g':
    case 'G':
      if (length == 0)
        *(float *)to = (float)__VERIFIER_nondet_double();
      else if (length == 'l')
        *(double *)to = __VERIFIER_nondet_double();
      else
        *(long double *)to = __VERIFIER_nondet_double();
      break;
    default: /* c, s, [, and their wide variants */
      if (length == 'l' || kind == 'C' || kind == 'S' || allocates) {
        if (!scan_block(to, allocates,
                        length == 'l' || kind == 'C' || kind == 'S' ? sizeof(wchar_t) : 1, width,
                        kind != 'c' && kind != 'C'))
          return done ? done : EOF;
      } else {
        __model_scan_letters(to, width, kind != 'c');
      }
    }
    NATIVE_ONLY(if (stream) append_value(stream, &c, allocates ? *(void **)to : to);)
    done++;
  }
  return done ? done : wanted < 0 ? EOF : 0;
}
#ifdef __MODEL_RUNS
REAL(sscanf)
REAL(vsnprintf)

static size_t written_size(const struct conversion *c, const void *value) {
  const size_t character_size =
      c->length == 'l' || c->kind == 'C' || c->kind == 'S' ? sizeof(wchar_t) : 1;
  switch (c->kind) {
  case 'd':
  case 'i':
  case 'u':
  case 'x':
  case 'X':
  case 'o':
    return c->length == 'H'   ? 1
           : c->length == 'h' ? sizeof(short)
           : c->length == 0   ? sizeof(int)
           : c->length == 'l' ? sizeof(long)
                              : sizeof(long long);
  case 'p':
    return sizeof(void *);
  case 'a':
  case 'A':
  case 'e':
  case 'E':
  case 'f':
  case 'F':
  case 'g':
  case 'G':
    return c->length == 0 ? sizeof(float) : c->length == 'l' ? sizeof(double) : sizeof(long double);
  case 'c':
  case 'C':
    return (c->width ? (size_t)c->width : 1) * character_size;
  default:
    return ((character_size == 1 ? __builtin_strlen(value) : __builtin_wcslen(value)) + 1) *
           character_size;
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
    const char *after = next_conversion(format, &c);
    *used = s - text;
    if (c.kind == 0)
      return done;
    char *to = c.is_kept ? va_arg(list, char *) : 0;
    int length = (int)(after - format), read = -1;
    if (c.kind == 'n') /* Drop the program's `%n`, because one is appended below. */
      for (length = 0; format[length] != '%' || format[length + 1] == '%';)
        length += format[length] == '%' ? 2 : 1;
    for (int i = 0; i < length; i++)
      piece[i] = format[i];
    piece[length] = '%', piece[length + 1] = 'n', piece[length + 2] = 0;
    const _Bool has_value = to && c.kind != 'n';
    const int result = has_value ? __model_real_sscanf(s, piece, value, &read)
                                 : __model_real_sscanf(s, piece, &read);
    if (read < 0)
      return done ? done : c.kind == 'n' ? 0 : result;
    s += read;
    format = after;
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
static char scratch[max_scanned_length + 8];
#define SCRATCH_8 scratch, scratch, scratch, scratch, scratch, scratch, scratch, scratch
#define SCRATCH_64 \
  SCRATCH_8, SCRATCH_8, SCRATCH_8, SCRATCH_8, SCRATCH_8, SCRATCH_8, SCRATCH_8, SCRATCH_8

int __model_scan_text(const char *text, const char *format, va_list list) {
  if (allocates(format))
    return scan(0, format, list);
  GUESSES(1);
  guess_scan(0, format, SCRATCH_64);
  GUESSES(0);
  long used;
  return scan_text(text, format, list, &used);
}

/* A counterexample fixes the converted values. This first extends the stream with text that yields
 * them, and then returns what the real sscanf() reads from that text. */
static int scan_file(struct stream *s, long available, const char *format, va_list list) {
  const void *key = KEY(s);
  __transver_seek(key, __transver_at(key) - s->pushback_count);
  s->pushback_count = 0;
  const void *open = __transver_is_open(key) ? key : 0;
  const _Bool is_direct = allocates(format);
  const int guess = is_direct ? scan(open, format, list) : guess_scan(open, format, SCRATCH_64);
  const _Bool had_failed = s->has_failed;
  long left = 0, size, used = 0;
  if (guess < 0 && end(s) && s->has_failed != had_failed)
    return EOF;
  if (guess >= 0)
    left = __model_within(0, available - (guess > 0));
  if (guess >= 0 && left == 0 && !__VERIFIER_nondet_bool())
    may_fail_after_scan(s);
  const char *text = __transver_text(key, -1, &size);
  if (left == 0 || size == 0)
    __transver_ends(key);
  const int result = is_direct ? guess : scan_text(text, format, list, &used);
  s->at = __transver_at(key) + (is_direct ? size : used);
  s->size = s->at + left;
  __transver_seek(key, s->at);
  /* Every conversion but a final `%c` looks one character ahead and can see end of file. */
  while (*format && format[1])
    format++;
  s->has_ended = (result < 0 || *format != 'c') && __transver_rest(key, left) == 0;
  if (result > 0 || used)
    __model_took();
  return result;
}
#elif defined __MODEL_IS_COMPANION
#include "stdio_text.h"
int __model_scan_text(const char *text, const char *format, va_list list) {
  int result;
  va_list copy;
  va_copy(copy, list);
  const _Bool is_known = read_text(text, format, &copy, &result);
  va_end(copy);
  if (is_known)
    return result;
  SETS_NO_ERRNO();
  return scan(0, format, list);
}
#else
int __model_scan_text(const char *text, const char *format, va_list list) {
  SETS_NO_ERRNO();
  return READS_STRING(text), scan(0, format, list);
}
#endif

void *__model_input(void) { return stdin; }
/* Returns the number of bytes available to a scanf() call. */
long __model_scan_begins(void *file) {
  struct stream *s = file;
  return s ? remaining(s) + s->pushback_count : 1;
}
/* Advances the stream after a scanf() call with the given RESULT. A successful call consumes at
 * least one byte, and a call that consumes all input may set the end-of-file indicator. */
int __model_scan_ends(void *file, long available, int result) {
  struct stream *s = file;
  SETS_NO_ERRNO();
#ifdef __MODEL_SCANS_COUNT_FIRST
  BEYOND_UNWINDING(available == 0, a_leading_count_at_the_end_of_a_file);
#endif
  if (!s)
    return result;
  if (available == 0)
    return end(s);
  s->pushback_count = 0;
  if (result < 0)
    return end(s);
  const long left = __model_within(0, available - (result > 0));
  if (left < available) /* input that does not match stays unread */
    __model_took();
  s->at = s->size - left;
  if (left == 0 && __VERIFIER_nondet_bool())
    s->has_ended = 1;
  else if (left == 0)
    may_fail_after_scan(s);
  return result;
}
int __model_scan(void *file, const char *format, va_list list) {
  const long available = __model_scan_begins(file);
  IF_NATIVE(if (file && available) return scan_file(file, available, format, list))
  return __model_scan_ends(file, available, available ? scan(0, format, list) : 0);
}
