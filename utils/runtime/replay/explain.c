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
 * Values are JSON strings because not all of them are valid JSON numbers. */

#ifndef _GNU_SOURCE
#define _GNU_SOURCE
#endif
#include "explain.h"
#include "../common/no-reuse.h"
#include "../common/printf-msan.h"
#include "output.h"
#include "steps.h"
#include <math.h>
#include <stdint.h>
#include <stdlib.h>

enum {
  MAX_VALUES = 64,
  MAX_NOTES = 8,
  MAX_EVENTS = 64,
  MAX_LASSOS = 64,
  MAX_THREADS = 128,
  MAX_BLOCKS = 4096
};

struct location {
  const char *file;
  int line, column;
};

struct value {
  const char *name;
  char text[48];
};

struct note {
  struct location at;
  const char *parts[3]; /* of its text; the last ones may be null */
};

/* The most recent assignment to the automaton variable `name`, or, if `name` is null, the most
 * recent entry into the state `what`. */
struct event {
  const char *property, *name, *what;
  struct location at;
};

/* The iteration counts for a program location at which a property saved the state. */
struct lasso {
  const char *property;
  struct location at;
  unsigned long long iterations, stem;
};

/* An allocation that was added to one of a property's sets and possibly removed again. */
struct block {
  const char *property, *set;
  unsigned long long at, size;
  struct location added, removed;
};

/* A ring buffer of the most recent allocations. */
static struct block blocks[MAX_BLOCKS];
static unsigned long block_count;
static unsigned long long queried_address;

/* What one thread has recorded. The C library would take thread-local storage of this size from
 * every stack. With more threads than records, two may share one. */
static struct record {
  struct value values[MAX_VALUES];
  struct note notes[MAX_NOTES + MAX_EVENTS];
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

static void add_location(struct text *to, struct location at) {
  if (!at.line)
    return;
  add(to, at.file);
  add_format(to, ":%d:%d: ", at.line, at.column);
}

static void add_json_location(struct text *to, struct location at) {
  add(to, "\"file\":");
  add_json(to, at.file);
  add_format(to, ",\"line\":%d,\"column\":%d", at.line, at.column);
}

/* Appends a member that is not the first, unless VALUE is null. */
static void add_member(struct text *to, const char *key, const char *value) {
  if (!value)
    return;
  add_format(to, ",\"%s\":", key);
  add_json(to, value);
}

static void add_json_values(struct text *to, const struct value *all, unsigned count) {
  add(to, ",\"values\":[");
  for (unsigned i = 0; i < count; i++) {
    add(to, i ? ",{\"name\":" : "{\"name\":");
    add_json(to, all[i].name);
    add_member(to, "value", all[i].text);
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

/*--- Steps ---*/

enum { FIRST_STEPS = 1000, LAST_STEPS = 3000, STEP_VALUES = 6 };

static struct step {
  const char *kind, *automaton, *text, *function;
  struct location at;
  unsigned value_count;
  struct value values[STEP_VALUES]; /* for an input: its type and value */
} steps[FIRST_STEPS + LAST_STEPS];
static unsigned long long step_count;
static char steps_lock;

static void lock_steps(void) {
  while (__atomic_test_and_set(&steps_lock, __ATOMIC_ACQUIRE))
    ;
}
static void unlock_steps(void) { __atomic_clear(&steps_lock, __ATOMIC_RELEASE); }

static struct step *step_at(unsigned long long number) {
  return &steps[number < FIRST_STEPS ? number : FIRST_STEPS + (number - FIRST_STEPS) % LAST_STEPS];
}

/* Returns a new step, and keeps the trace locked. Returns null if no trace was requested. */
static struct step *next_step(const char *kind, struct location at) {
  static signed char is_wanted; /* -1 if not, and 0 before the options are read */
  char path[4096];
  if (!is_wanted)
    is_wanted = option_value("steps=", path, sizeof path) ? 1 : -1;
  if (is_wanted < 0)
    return 0;
  lock_steps();
  struct step *s = step_at(step_count++);
  *s = (struct step){.kind = kind, .at = at};
  return s;
}

void __transver_step(const char *file, int line, int column, const char *function, const char *kind,
                     const char *text) {
  struct step *s = next_step(kind, (struct location){file, line, column});
  if (s) {
    s->function = function;
    s->text = text;
    for (; s->value_count < own()->value_count && s->value_count < STEP_VALUES; s->value_count++)
      s->values[s->value_count] = own()->values[s->value_count];
    unlock_steps();
  }
  own()->value_count = 0;
}

void __transver_input(const char *type, const char *value) {
  struct step *s = next_step("input", (struct location){0});
  if (!s)
    return;
  s->values[0].name = type;
  strncat(s->values[0].text, value, sizeof s->values[0].text - 1);
  unlock_steps();
}

static void record_step(const char *kind, struct location at, const char *automaton,
                        const char *text) {
  struct step *s = next_step(kind, at);
  if (!s)
    return;
  s->automaton = automaton;
  s->text = text;
  unlock_steps();
}

static void add_step(struct text *to, const struct step *s) {
  add(to, "{\"kind\":");
  add_json(to, s->kind);
  add_member(to, "automaton", s->automaton);
  if (s->at.file) {
    add(to, ",");
    add_json_location(to, s->at);
  }
  if (!strcmp(s->kind, "input")) {
    add_member(to, "type", s->values[0].name);
    add_member(to, "value", s->values[0].text);
  }
  add_member(to, "text", s->text);
  add_member(to, "function", s->function);
  if (s->function)
    add_json_values(to, s->values, s->value_count);
  add(to, "}\n");
}

void __transver_write_steps(void) {
  static struct text out;
  char path[4096];
  if (!option_value("steps=", path, sizeof path))
    return;
  const int handle = open_file(path, O_WRONLY | O_CREAT | O_TRUNC);
  if (handle < 0)
    return;
  lock_steps();
  start(&out, handle);
  for (unsigned long long i = 0; i < step_count; i++) {
    if (i == FIRST_STEPS && step_count > FIRST_STEPS + LAST_STEPS) {
      i = step_count - LAST_STEPS;
      add_format(&out, "{\"kind\":\"left-out\",\"count\":%llu}\n", i - FIRST_STEPS);
    }
    add_step(&out, step_at(i));
  }
  flush(&out);
  syscall(SYS_close, handle);
  unlock_steps();
}

/*--- Recording ---*/

__attribute__((format(printf, 2, 3))) static void add_value(const char *name, const char *format,
                                                            ...) {
  if (own()->value_count == MAX_VALUES)
    return;
  struct value *v = &own()->values[own()->value_count++];
  v->name = name;
  va_list arguments;
  va_start(arguments, format);
  vsnprintf(v->text, sizeof v->text, format, arguments);
  va_end(arguments);
}

void __transver_value_signed(const char *name, long long value) { add_value(name, "%lld", value); }

void __transver_value_unsigned(const char *name, unsigned long long value) {
  add_value(name, "%llu", value);
}

void __transver_value_wide(const char *name, int is_signed, unsigned long long high,
                           unsigned long long low) {
  const int is_negative = is_signed && high >> 63;
  if (is_negative)
    high = ~high + !low, low = -low;
  /* Long division by ten, because 32-bit targets have no __int128. */
  char digits[40] = "", *at = digits + sizeof digits - 1;
  do {
    const uint64_t upper = high % 10 << 32 | low >> 32, lower = upper % 10 << 32 | (uint32_t)low;
    high /= 10;
    low = upper / 10 << 32 | lower / 10;
    *--at = (char)('0' + lower % 10);
  } while (high || low);
  add_value(name, "%s%s", is_negative ? "-" : "", at);
}

void __transver_value_double(const char *name, double value) {
  const int error = errno;
  char text[48];
  /* Use the fewest digits that round-trip. */
  for (int digits = 6; digits <= 17; digits++) {
    snprintf(text, sizeof text, "%.*g", digits, value);
    if (isnan(value) || strtod(text, 0) == value)
      break;
  }
  add_value(name, "%s", text);
  errno = error;
}

void __transver_value_pointer(const char *name, const volatile void *value) {
  add_value(name, "0x%llx", (unsigned long long)(uintptr_t)value);
}

void __transver_note(const char *file, int line, int column, const char *text) {
  if (own()->note_count < MAX_NOTES)
    own()->notes[own()->note_count++] = (struct note){{file, line, column}, {text}};
}

static int is_same(const char *a, const char *b) { return a == b || (a && b && !strcmp(a, b)); }

static int is_same_location(struct location a, struct location b) {
  return a.line == b.line && a.column == b.column && is_same(a.file, b.file);
}

static void record_event(struct event event) {
  unsigned i = 0;
  record_step(event.name ? "assigned" : "entered", event.at, event.property,
              event.name ? event.name : event.what);
  while (i < own()->event_count && !(is_same(own()->events[i].property, event.property) &&
                                     is_same(own()->events[i].name, event.name)))
    i++;
  if (i == MAX_EVENTS)
    return;
  if (i == own()->event_count)
    own()->event_count++;
  own()->events[i] = event;
}

void __transver_assigned(const char *property, const char *variable, const char *file, int line,
                         int column) {
  record_event((struct event){property, variable, 0, {file, line, column}});
}

void __transver_entered(const char *property, const char *state, const char *file, int line,
                        int column) {
  record_event((struct event){property, 0, state, {file, line, column}});
}

/* Returns the property's most recent allocation that contains AT. A null SET matches any set. */
static struct block *block_at(const char *property, const char *set, unsigned long long at) {
  for (unsigned long i = block_count; i > 0 && i + MAX_BLOCKS > block_count; i--) {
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
  if (b && b->at == at)
    b->removed = (struct location){file, line, column};
}

void __transver_asked(unsigned long long at) { queried_address = at; }

/* Returns the lasso of a location. The entry with a null FILE counts the iterations of all
 * locations. When the table is full, its last entry is overwritten. */
static struct lasso *lasso_of(const char *property, struct location at) {
  for (struct lasso *l = own()->lassos; l < own()->lassos + own()->lasso_count; l++)
    if (is_same_location(l->at, at) && is_same(l->property, property))
      return l;
  if (own()->lasso_count < MAX_LASSOS)
    own()->lasso_count++;
  own()->lassos[own()->lasso_count - 1] = (struct lasso){property, at, 0, 0};
  return &own()->lassos[own()->lasso_count - 1];
}

void __transver_round(const char *property) {
  lasso_of(property, (struct location){0})->iterations++;
}

void __transver_saved(const char *property, const char *file, int line, int column) {
  const struct location at = {file, line, column};
  const unsigned long long iterations = lasso_of(property, (struct location){0})->iterations;
  lasso_of(property, at)->stem = iterations;
  record_step("saved", at, 0, 0);
}

/*--- Reporting ---*/

/* Appends the location at which the variable NAME was last assigned, or at which the queried
 * allocation was added to the set NAME. */
static void add_origin(struct text *to, const char *property, const char *name, size_t length) {
  struct block *b = block_at(property, 0, queried_address);
  struct location at = {0};
  if (b && !strncmp(b->set, name, length) && !b->set[length])
    at = b->added;
  for (const struct event *e = own()->events; e < own()->events + own()->event_count && !at.file;
       e++)
    if (is_same(e->property, property) && e->name && !strncmp(e->name, name, length) &&
        !e->name[length])
      at = e->at;
  add(to, at.file ? at.file : "an unknown location");
  if (at.file)
    add_format(to, ":%d", at.line);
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
static void add_source(struct text *to, struct location place) {
  char bytes[4096];
  struct text found;
  int handle, at = 1;
  long got;
  start(&found, -1);
  if (place.line <= 0 || (handle = open_file(place.file, O_RDONLY | O_NONBLOCK)) < 0)
    return;
  while (at <= place.line && (got = syscall(SYS_read, handle, bytes, sizeof bytes)) > 0)
    for (long n = 0; n < got && at <= place.line; n++) {
      if (bytes[n] == '\n')
        at++;
      else if (at == place.line && bytes[n] != '\r' && found.length < 200)
        add_bytes(&found, bytes[n] == '\t' ? " " : &bytes[n], 1);
    }
  syscall(SYS_close, handle);
  if (!found.length)
    return;
  add_format(to, "%5d | ", place.line);
  add_bytes(to, found.bytes, found.length);
  add(to, "\n");
  if (place.column <= 0 || (size_t)place.column > found.length)
    return;
  add(to, "      | ");
  for (int i = 1; i < place.column; i++)
    if (((unsigned char)found.bytes[i - 1] & 0xc0) != 0x80)
      add(to, " ");
  add(to, "^\n");
}

static void add_note_text(struct text *to, const struct note *note) {
  for (int i = 0; i < 3 && note->parts[i]; i++)
    add(to, note->parts[i]);
}

static void as_json(struct text *to, struct location at, const char *property, const char *text,
                    const struct lasso *lasso) {
  struct text part;
  add(to, "{");
  add_json_location(to, at);
  add_member(to, "property", property);
  start(&part, -1);
  add_text(&part, property, text);
  add_member(to, "text", part.bytes);
  add_json_values(to, own()->values, own()->value_count);
  add(to, ",\"notes\":[");
  for (unsigned i = 0; i < own()->note_count; i++) {
    add(to, i ? ",{" : "{");
    add_json_location(to, own()->notes[i].at);
    start(&part, -1);
    add_note_text(&part, &own()->notes[i]);
    add_member(to, "text", part.bytes);
    add(to, "}");
  }
  add(to, "]");
  if (lasso) {
    add(to, ",\"saved\":{");
    add_json_location(to, lasso->at);
    add_format(to, ",\"stem\":%llu,\"loop\":%llu}", lasso->stem, lasso->iterations - lasso->stem);
  }
  add(to, "}\n");
}

static void as_text(struct text *to, struct location at, const char *property, const char *text,
                    const struct lasso *lasso) {
  add_location(to, at);
  add_text(to, property, text);
  add(to, " [");
  add(to, property);
  add(to, "]\n");
  add_source(to, at);
  for (const struct note *note = own()->notes; note < own()->notes + own()->note_count; note++) {
    add_location(to, note->at);
    add(to, "note: ");
    add_note_text(to, note);
    add(to, "\n");
    add_source(to, note->at);
  }
  if (lasso) {
    unsigned long long loop = lasso->iterations - lasso->stem;
    add_location(to, lasso->at);
    add_format(to,
               "note: the state was saved here in iteration %llu, and recurs "
               "%llu iteration%s later\n",
               lasso->stem, loop, loop == 1 ? "" : "s");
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

static int is_mentioned(const char *variable, const char *text) {
  char placeholder[64];
  snprintf(placeholder, sizeof placeholder, "%%{%s}", variable);
  for (unsigned i = 0; i < own()->value_count; i++)
    if (!strcmp(own()->values[i].name, variable))
      return 1;
  return strstr(text, placeholder) != 0;
}

/* Adds notes on the latest change of state, and on the variables that the report mentions. */
static void note_events(const char *property, const char *text) {
  for (const struct event *e = own()->events; e < own()->events + own()->event_count; e++)
    if (is_same(e->property, property) && (!e->name || is_mentioned(e->name, text)))
      own()->notes[own()->note_count++] =
          e->name ? (struct note){e->at, {"'", e->name, "' was assigned here"}}
                  : (struct note){e->at, {"the automaton entered state '", e->what, "'"}};
}

int __transver_explain(const char *file, int line, int column, const char *property,
                       const char *text) {
  const struct location at = {file, line, column};
  const int error = errno; /* preserved for the program */
  struct lasso *lasso = 0;
  for (struct lasso *l = own()->lassos; l < own()->lassos + own()->lasso_count; l++)
    if (l->at.file && is_same(l->property, property) && (!lasso || is_same_location(l->at, at)))
      lasso = l;
  if (lasso)
    lasso->iterations = lasso_of(property, (struct location){0})->iterations;
  note_block(property, text);
  note_events(property, text);
  char path[4096];
  const int is_json = option_value("explain=", path, sizeof path);
  struct text *out = &own()->message;
  start(out, is_json ? open_file(path, O_WRONLY | O_CREAT | O_APPEND) : 2);
  if (out->handle >= 0) {
    (is_json ? as_json : as_text)(out, at, property, text, lasso);
    flush(out);
    if (is_json)
      syscall(SYS_close, out->handle);
  }
  own()->value_count = own()->note_count = 0;
  queried_address = 0;
  errno = error;
  return out->handle >= 0 && !out->is_bad;
}
