/* SPDX-License-Identifier: Apache-2.0 */
/* explain.c - Reports why an instrumented program failed. See explain.h.
 *
 * The report goes to standard error in the style of Clang's diagnostics, with the source line if
 * the file is readable:
 *
 *     lasso.c:5:3: state recurs: i = 3 [termination]
 *         5 |   while (i > 0) {
 *           |   ^
 *     lasso.c:5:3: note: the state was saved here in iteration 2, and recurs 1 iteration later
 *
 * With explain=FILE in TRANSVER_OPTIONS (options separated by colons or spaces), each violation is
 * instead appended to FILE as one line of JSON:
 *
 *     {"file":"lasso.c","line":5,"column":3,"property":"termination",
 *      "text":"state recurs: i = 3","values":[{"name":"i","value":"3"}],
 *      "notes":[{"file":"lasso.c","line":5,"column":3,"text":"..."}],
 *      "saved":{"file":"lasso.c","line":5,"column":3,"stem":2,"loop":1}}
 *
 * steps=FILE records the trace that led to the violation (steps.h).
 *
 * Values are JSON strings because not all of them are valid JSON numbers. This file never
 * allocates, since the program may have run out of memory. */

#ifndef _GNU_SOURCE
#define _GNU_SOURCE
#endif
#include "explain.h"
#include "../common/no-reuse.h"
#include "../common/printf-msan.h"
#include <errno.h>
#include <fcntl.h>
#include <math.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

enum {
  MAX_VALUES = 64,
  MAX_NOTES = 8,
  MAX_EVENTS = 64,
  MAX_LASSOS = 64,
  MAX_THREADS = 128,
  MAX_BLOCKS = 4096,
  MAX_TEXT = 8192
};

/* Use system calls directly, because the program may define its own open(), write() or close(). */
#ifdef SYS_openat
static int open_file(const char *path, int flags) {
  return (int)syscall(SYS_openat, AT_FDCWD, path, flags | O_CLOEXEC, 0666);
}
static long write_file(int handle, const void *from, size_t length) {
  return syscall(SYS_write, handle, from, length);
}
static long read_file(int handle, void *to, size_t length) {
  return syscall(SYS_read, handle, to, length);
}
static void close_file(int handle) { syscall(SYS_close, handle); }
#else
static int open_file(const char *path, int flags) { return open(path, flags | O_CLOEXEC, 0666); }
static long write_file(int handle, const void *from, size_t length) {
  return write(handle, from, length);
}
static long read_file(int handle, void *to, size_t length) { return read(handle, to, length); }
static void close_file(int handle) { close(handle); }
#endif

/* An output buffer. If handle is negative, output beyond the buffer is dropped. */
struct text {
  int handle, is_bad;
  size_t length;
  char bytes[MAX_TEXT];
};

struct value {
  const char *name;
  char text[48];
};

struct note {
  const char *file;
  int line, column;
  const char *text;
};

/* The most recent assignment to the automaton variable `name`, or, if `name` is null, the most
 * recent entry into the state `what`. */
struct event {
  const char *property, *name, *what, *file;
  int line, column;
};

/* The iteration counts for a program location at which a property saved the state. */
struct lasso {
  const char *property, *file;
  int line, column;
  unsigned long long iterations, stem;
};

/* An allocation that was added to one of a property's sets and possibly removed again. */
struct block {
  const char *property, *set;
  unsigned long long at, size;
  struct {
    const char *file;
    int line, column;
  } added, removed;
};

/* A ring buffer of the most recent allocations. */
static struct block blocks[MAX_BLOCKS];
static unsigned long block_count;
static unsigned long long queried_address;

/* What one thread has recorded. The C library would take thread-local storage of this size from
 * every stack. With more threads than records, two may share one. */
static struct record {
  struct value values[MAX_VALUES];
  struct note notes[MAX_NOTES];
  struct event events[MAX_EVENTS];
  struct lasso lassos[MAX_LASSOS];
  unsigned value_count, note_count, event_count, lasso_count;
  struct text message;
} records[MAX_THREADS];

static struct record *own(void) {
  static unsigned used;
  static __thread struct record *record;
  if (!record) {
    record = &records[__atomic_fetch_add(&used, 1, __ATOMIC_RELAXED) % MAX_THREADS];
    record->value_count = record->note_count = record->event_count = record->lasso_count = 0;
  }
  return record;
}

static void start(struct text *t, int handle) {
  t->handle = handle;
  t->is_bad = 0;
  t->length = 0;
}

static void flush(struct text *t) {
  size_t done = 0;
  while (done < t->length && !t->is_bad) {
    long n = write_file(t->handle, t->bytes + done, t->length - done);
    if (n > 0)
      done += (size_t)n;
    else if (n == 0 || errno != EINTR)
      t->is_bad = 1;
  }
  t->length = 0;
}

static void add_bytes(struct text *to, const char *from, size_t length) {
  while (length > 0) {
    size_t part = sizeof to->bytes - 1 - to->length;
    if (part > length)
      part = length;
    memcpy(to->bytes + to->length, from, part);
    to->length += part;
    to->bytes[to->length] = 0;
    from += part;
    length -= part;
    if (length > 0 && to->handle < 0)
      return;
    if (length > 0)
      flush(to);
  }
}

static void add(struct text *to, const char *from) { add_bytes(to, from, strlen(from)); }

__attribute__((format(printf, 2, 3))) static void add_format(struct text *to, const char *format,
                                                             ...) {
  char buffer[256];
  va_list arguments;
  va_start(arguments, format);
  vsnprintf(buffer, sizeof buffer, format, arguments);
  va_end(arguments);
  add(to, buffer);
}

static void add_location(struct text *to, const char *file, int line, int column) {
  if (!line)
    return;
  add(to, file);
  add_format(to, ":%d:%d: ", line, column);
}

/* Appends a JSON string, replacing invalid UTF-8 with U+FFFD. */
static void add_json(struct text *to, const char *from) {
  const unsigned char *c = (const unsigned char *)from;
  add(to, "\"");
  while (*c) {
    unsigned continuation_bytes = *c < 0x80                 ? 0
                                  : *c >= 0xc2 && *c < 0xe0 ? 1
                                  : *c >= 0xe0 && *c < 0xf0 ? 2
                                  : *c >= 0xf0 && *c < 0xf5 ? 3
                                                            : 4;
    unsigned n = 1;
    if (*c == '"' || *c == '\\') {
      char escape[2] = {'\\', (char)*c};
      add_bytes(to, escape, 2);
    } else if (*c < 0x20) {
      add_format(to, "\\u%04x", *c);
    } else {
      while (n <= continuation_bytes && continuation_bytes < 4 && (c[n] & 0xc0) == 0x80)
        n++;
      int is_good = continuation_bytes < 4 && n == continuation_bytes + 1;
      /* Reject overlong encodings, surrogates and code points above U+10FFFF. */
      if (is_good && ((*c == 0xe0 && c[1] < 0xa0) || (*c == 0xed && c[1] >= 0xa0) ||
                      (*c == 0xf0 && c[1] < 0x90) || (*c == 0xf4 && c[1] >= 0x90)))
        is_good = 0;
      if (is_good)
        add_bytes(to, (const char *)c, n);
      else
        add(to, "\\ufffd"), n = 1;
    }
    c += n;
  }
  add(to, "\"");
}

static void add_json_location(struct text *to, const char *file, int line, int column) {
  add(to, "\"file\":");
  add_json(to, file);
  add_format(to, ",\"line\":%d,\"column\":%d", line, column);
}

static void add_json_values(struct text *to, const struct value *all, unsigned count) {
  unsigned i;
  add(to, "[");
  for (i = 0; i < count; i++) {
    add(to, i ? ",{\"name\":" : "{\"name\":");
    add_json(to, all[i].name);
    add(to, ",\"value\":");
    add_json(to, all[i].text);
    add(to, "}");
  }
  add(to, "]");
}

/* Copies the value of the option WORD (`explain=` or `steps=`) in TRANSVER_OPTIONS to PATH.
 * Returns 0 if the option is absent. */
static int option_value(const char *word, char *path, size_t size) {
  size_t prefix = strlen(word);
  const char *at = getenv("TRANSVER_OPTIONS");
  while (at && *at) {
    size_t length = strcspn(at, ": \t\n");
    if (length > prefix && !strncmp(at, word, prefix) && length - prefix < size) {
      memcpy(path, at + prefix, length - prefix);
      path[length - prefix] = 0;
      return 1;
    }
    at += length;
    at += strspn(at, ": \t\n");
  }
  return 0;
}

#include "steps.h"

static struct value *next_value(const char *name) {
  struct value *v;
  if (own()->value_count == MAX_VALUES)
    return 0;
  v = &own()->values[own()->value_count++];
  v->name = name;
  v->text[0] = 0;
  return v;
}

void __transver_value_signed(const char *name, long long value) {
  struct value *v = next_value(name);
  if (v)
    snprintf(v->text, sizeof v->text, "%lld", value);
}

void __transver_value_unsigned(const char *name, unsigned long long value) {
  struct value *v = next_value(name);
  if (v)
    snprintf(v->text, sizeof v->text, "%llu", value);
}

void __transver_value_wide(const char *name, int is_signed, unsigned long long high,
                           unsigned long long low) {
  /* Long division by ten over four words, because 32-bit targets have no __int128. */
  uint32_t word[4] = {(uint32_t)(high >> 32), (uint32_t)high, (uint32_t)(low >> 32), (uint32_t)low};
  int is_negative = is_signed && high >> 63, any, i;
  struct value *v = next_value(name);
  char *at;
  if (!v)
    return;
  if (is_negative) {
    uint64_t carry = 1;
    for (i = 3; i >= 0; i--) {
      carry += (uint32_t)~word[i];
      word[i] = (uint32_t)carry;
      carry >>= 32;
    }
  }
  at = v->text + sizeof v->text - 1;
  *at = 0;
  do {
    uint64_t rest = 0;
    for (any = i = 0; i < 4; i++) {
      rest = rest << 32 | word[i];
      word[i] = (uint32_t)(rest / 10);
      rest %= 10;
      any |= word[i] != 0;
    }
    *--at = (char)('0' + rest);
  } while (any);
  if (is_negative)
    *--at = '-';
  memmove(v->text, at, strlen(at) + 1);
}

void __transver_value_double(const char *name, double value) {
  struct value *v = next_value(name);
  int digits, error = errno;
  if (!v)
    return;
  /* Use the fewest digits that round-trip. */
  for (digits = 6; digits <= 17; digits++) {
    snprintf(v->text, sizeof v->text, "%.*g", digits, value);
    if (isnan(value) || strtod(v->text, 0) == value)
      break;
  }
  errno = error;
}

void __transver_value_pointer(const char *name, const volatile void *value) {
  struct value *v = next_value(name);
  if (v)
    snprintf(v->text, sizeof v->text, "0x%llx", (unsigned long long)(uintptr_t)value);
}

void __transver_note(const char *file, int line, int column, const char *text) {
  struct note note = {file, line, column, text};
  if (own()->note_count < MAX_NOTES)
    own()->notes[own()->note_count++] = note;
}

static int is_same(const char *a, const char *b) { return a == b || (a && b && !strcmp(a, b)); }

static void record_event(const char *property, const char *name, const char *what, const char *file,
                         int line, int column) {
  struct event event = {property, name, what, file, line, column};
  unsigned i = 0;
  step_moved(property, name ? "assigned" : "entered", name ? name : what, file, line, column);
  while (i < own()->event_count &&
         !(is_same(own()->events[i].property, property) && is_same(own()->events[i].name, name)))
    i++;
  if (i == MAX_EVENTS)
    return;
  if (i == own()->event_count)
    own()->event_count++;
  own()->events[i] = event;
}

void __transver_assigned(const char *property, const char *variable, const char *file, int line,
                         int column) {
  record_event(property, variable, 0, file, line, column);
}

void __transver_entered(const char *property, const char *state, const char *file, int line,
                        int column) {
  record_event(property, 0, state, file, line, column);
}

/* Returns the property's most recent allocation that contains AT. A null SET matches any set. */
static struct block *block_at(const char *property, const char *set, unsigned long long at) {
  unsigned long i;
  for (i = block_count; i > 0 && i + MAX_BLOCKS > block_count; i--) {
    struct block *b = &blocks[(i - 1) % MAX_BLOCKS];
    if (at - b->at <= b->size && is_same(b->property, property) && (!set || is_same(b->set, set)))
      return b;
  }
  return 0;
}

void __transver_added(const char *property, const char *set, unsigned long long at,
                      unsigned long long size, const char *file, int line, int column) {
  struct block block = {property, set, at, size, {file, line, column}, {0, 0, 0}};
  blocks[block_count++ % MAX_BLOCKS] = block;
}

void __transver_removed(const char *property, const char *set, unsigned long long at,
                        const char *file, int line, int column) {
  struct block *b = block_at(property, set, at);
  if (!b || b->at != at)
    return;
  b->removed.file = file;
  b->removed.line = line;
  b->removed.column = column;
}

void __transver_asked(unsigned long long at) { queried_address = at; }

/* Returns the lasso of a location. The entry with a null FILE counts the iterations of all
 * locations. When the table is full, its last entry is overwritten. */
static struct lasso *lasso_of(const char *property, const char *file, int line, int column) {
  struct lasso lasso = {property, file, line, column, 0, 0}, *l;
  for (l = own()->lassos; l < own()->lassos + own()->lasso_count; l++)
    if (l->line == line && l->column == column && is_same(l->property, property) &&
        is_same(l->file, file))
      return l;
  if (own()->lasso_count < MAX_LASSOS)
    own()->lasso_count++;
  own()->lassos[own()->lasso_count - 1] = lasso;
  return &own()->lassos[own()->lasso_count - 1];
}

void __transver_round(const char *property) { lasso_of(property, 0, 0, 0)->iterations++; }

void __transver_saved(const char *property, const char *file, int line, int column) {
  unsigned long long iterations = lasso_of(property, 0, 0, 0)->iterations;
  lasso_of(property, file, line, column)->stem = iterations;
  step_saved(file, line, column);
}

/* Appends the location at which the variable NAME was last assigned, or at which the queried
 * allocation was added to the set NAME. */
static void add_origin(struct text *to, const char *property, const char *name, size_t length) {
  struct block *b = block_at(property, 0, queried_address);
  const char *file = 0;
  int line = 0;
  unsigned i;
  if (b && !strncmp(b->set, name, length) && !b->set[length]) {
    file = b->added.file;
    line = b->added.line;
  }
  for (i = 0; i < own()->event_count && !file; i++)
    if (is_same(own()->events[i].property, property) && own()->events[i].name &&
        !strncmp(own()->events[i].name, name, length) && !own()->events[i].name[length]) {
      file = own()->events[i].file;
      line = own()->events[i].line;
    }
  if (!file) {
    add(to, "an unknown location");
    return;
  }
  add(to, file);
  add_format(to, ":%d", line);
}

/* Appends TEXT with its placeholders expanded, followed by the values that it does not mention. */
static void add_text(struct text *to, const char *property, const char *text) {
  unsigned named = 0, i;
  const char *separator = ": ";
  for (; *text; text++) {
    if (*text != '%' || !text[1]) {
      add_bytes(to, text, 1);
      continue;
    }
    text++;
    if (*text == '{') {
      size_t length = strcspn(++text, "}");
      add_origin(to, property, text, length);
      text += length;
      continue;
    }
    i = (unsigned)(*text - '1');
    if (i > 8) {
      add_bytes(to, text, 1);
      continue;
    }
    named |= 1u << i;
    add(to, i < own()->value_count ? own()->values[i].text : "?");
  }
  for (i = 0; i < own()->value_count; i++) {
    if (i < 9 && named & 1u << i)
      continue;
    add(to, separator);
    add(to, own()->values[i].name);
    add(to, " = ");
    add(to, own()->values[i].text);
    separator = ", ";
  }
}

/* Appends the source line and a caret under the column. */
static void add_source(struct text *to, const char *file, int line, int column) {
  char bytes[4096];
  struct text found;
  int handle, at = 1, i, is_found = 0;
  long got;
  start(&found, -1);
  if (line <= 0 || (handle = open_file(file, O_RDONLY | O_NONBLOCK)) < 0)
    return;
  while (at <= line && (got = read_file(handle, bytes, sizeof bytes)) > 0)
    for (long n = 0; n < got && at <= line; n++) {
      if (bytes[n] == '\n')
        at++;
      else if (at == line && bytes[n] != '\r' && found.length < 200) {
        is_found = 1;
        add_bytes(&found, bytes[n] == '\t' ? " " : &bytes[n], 1);
      }
    }
  close_file(handle);
  if (!is_found)
    return;
  add_format(to, "%5d | ", line);
  add_bytes(to, found.bytes, found.length);
  add(to, "\n");
  if (column <= 0 || (size_t)column > found.length)
    return;
  add(to, "      | ");
  for (i = 1; i < column; i++)
    if (((unsigned char)found.bytes[i - 1] & 0xc0) != 0x80)
      add(to, " ");
  add(to, "^\n");
}

static void add_note_text(struct text *to, const struct event *event) {
  if (event->name) {
    add(to, "'");
    add(to, event->name);
    add(to, "' was assigned here");
  } else {
    add(to, "the automaton entered state '");
    add(to, event->what);
    add(to, "'");
  }
}

/* Returns whether EVENT is relevant to the report: it is a state change, or the report mentions
 * its variable. */
static int is_shown(const struct event *event, const char *property, const char *text) {
  char place[64];
  unsigned i;
  if (!is_same(event->property, property))
    return 0;
  if (event->name) {
    snprintf(place, sizeof place, "%%{%s}", event->name);
    if (strstr(text, place))
      return 1;
  }
  for (i = 0; event->name && i < own()->value_count; i++)
    if (!strcmp(own()->values[i].name, event->name))
      return 1;
  return !event->name;
}

static const char *plural(unsigned long long n) { return n == 1 ? "" : "s"; }

static void as_json(struct text *to, const char *file, int line, int column, const char *property,
                    const char *text, const struct lasso *lasso) {
  struct text part;
  unsigned i;
  const char *separator = "";
  add(to, "{");
  add_json_location(to, file, line, column);
  add(to, ",\"property\":");
  add_json(to, property);
  add(to, ",\"text\":");
  start(&part, -1);
  add_text(&part, property, text);
  add_json(to, part.bytes);
  add(to, ",\"values\":");
  add_json_values(to, own()->values, own()->value_count);
  add(to, ",\"notes\":[");
  for (i = 0; i < own()->note_count; i++) {
    add(to, separator);
    add(to, "{");
    add_json_location(to, own()->notes[i].file, own()->notes[i].line, own()->notes[i].column);
    add(to, ",\"text\":");
    add_json(to, own()->notes[i].text);
    add(to, "}");
    separator = ",";
  }
  for (i = 0; i < own()->event_count; i++) {
    if (!is_shown(&own()->events[i], property, text))
      continue;
    add(to, separator);
    add(to, "{");
    add_json_location(to, own()->events[i].file, own()->events[i].line, own()->events[i].column);
    add(to, ",\"text\":");
    start(&part, -1);
    add_note_text(&part, &own()->events[i]);
    add_json(to, part.bytes);
    add(to, "}");
    separator = ",";
  }
  add(to, "]");
  if (lasso) {
    add(to, ",\"saved\":{");
    add_json_location(to, lasso->file, lasso->line, lasso->column);
    add_format(to, ",\"stem\":%llu,\"loop\":%llu}", lasso->stem, lasso->iterations - lasso->stem);
  }
  add(to, "}\n");
}

static void as_text(struct text *to, const char *file, int line, int column, const char *property,
                    const char *text, const struct lasso *lasso) {
  unsigned i;
  add_location(to, file, line, column);
  add_text(to, property, text);
  add(to, " [");
  add(to, property);
  add(to, "]\n");
  add_source(to, file, line, column);
  for (i = 0; i < own()->note_count; i++) {
    add_location(to, own()->notes[i].file, own()->notes[i].line, own()->notes[i].column);
    add(to, "note: ");
    add(to, own()->notes[i].text);
    add(to, "\n");
    add_source(to, own()->notes[i].file, own()->notes[i].line, own()->notes[i].column);
  }
  for (i = 0; i < own()->event_count; i++) {
    if (!is_shown(&own()->events[i], property, text))
      continue;
    add_location(to, own()->events[i].file, own()->events[i].line, own()->events[i].column);
    add(to, "note: ");
    add_note_text(to, &own()->events[i]);
    add(to, "\n");
    add_source(to, own()->events[i].file, own()->events[i].line, own()->events[i].column);
  }
  if (lasso) {
    unsigned long long loop = lasso->iterations - lasso->stem;
    add_location(to, lasso->file, lasso->line, lasso->column);
    add_format(to,
               "note: the state was saved here in iteration %llu, and recurs "
               "%llu iteration%s later\n",
               lasso->stem, loop, plural(loop));
  }
}

/* Adds notes on where the queried allocation was allocated and freed. */
static void note_block(const char *property, const char *text) {
  struct block *b = queried_address ? block_at(property, 0, queried_address) : 0;
  if (b && !strstr(text, "%{"))
    __transver_note(b->added.file, b->added.line, b->added.column, "the block was allocated here");
  if (b && b->removed.file)
    __transver_note(b->removed.file, b->removed.line, b->removed.column, "it was freed here");
}

int __transver_explain(const char *file, int line, int column, const char *property,
                       const char *text) {
  struct lasso *lasso = 0;
  char path[4096];
  int is_written, error = errno; /* preserved for the program */
  unsigned i;
  for (i = 0; i < own()->lasso_count; i++)
    if (own()->lassos[i].file && is_same(own()->lassos[i].property, property) &&
        (!lasso || (own()->lassos[i].line == line && own()->lassos[i].column == column &&
                    is_same(own()->lassos[i].file, file))))
      lasso = &own()->lassos[i];
  if (lasso)
    lasso->iterations = lasso_of(property, 0, 0, 0)->iterations;
  note_block(property, text);
  if (option_value("explain=", path, sizeof path)) {
    int handle = open_file(path, O_WRONLY | O_CREAT | O_APPEND);
    is_written = handle >= 0;
    if (is_written) {
      start(&own()->message, handle);
      as_json(&own()->message, file, line, column, property, text, lasso);
      flush(&own()->message);
      is_written = !own()->message.is_bad;
      close_file(handle);
    }
  } else {
    start(&own()->message, 2);
    as_text(&own()->message, file, line, column, property, text, lasso);
    flush(&own()->message);
    is_written = !own()->message.is_bad;
  }
  own()->value_count = own()->note_count = 0;
  queried_address = 0;
  errno = error;
  return is_written;
}
