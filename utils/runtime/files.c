/* What files have while a program runs with the bodies of utils/models.
 *
 * An engine says byte by byte what a program reads. It does not know that a file that
 * is read twice, or that the program has written, has one text. Here each file has
 * one: a byte that was read or written before is that byte, and only of a new one the
 * engine is believed. So an alarm that needs two texts of one file does not happen in
 * a run, and what the program has to find when it starts can be told
 * (__transver_given).
 *
 * A file is known by its name, or by the stream (or number) that it was opened as.
 * Nothing of this is memory of the program: its allocator and its state see none.
 */
#ifndef _GNU_SOURCE
#define _GNU_SOURCE
#endif
#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>

#define API __attribute__((weak))

/* Behind MOST_TEXT bytes an engine is always believed. */
enum { MOST_FILES = 64, MOST_OPENED = 256, MOST_NAME = 256, MOST_TEXT = 1 << 16 };

/* Of a byte: it was read and has to be told, or need not be any more. */
enum { KNOWN = 1, TOLD = 2 };

struct file {
  char name[MOST_NAME]; /* empty: none */
  unsigned char bytes[MOST_TEXT + 1], is_known[MOST_TEXT + 1];
  long end; /* how long it is; below 0: nobody knows */
  /* What scanf has read ends there, so no byte may follow that belongs to it: of a
   * number, or of a word if ends_word. */
  long value_end;
  _Bool ends_word, is_own; /* is_own: the program made it */
};
struct opened {
  const void *stream;
  struct file *file;
  long at;
  _Bool appends;
};
static struct {
  struct file files[MOST_FILES];
  struct opened opened[MOST_OPENED];
  unsigned files_used, opened_used;
} *all;

/* The standard input, as utils/models/models.h names it. */
#define INPUT ((const void *)1)

extern void __transver_given(char how, const void *from, size_t size);
extern void __transver_given_file(const char *name, long at, const void *from, size_t size);

static struct file *new_file(const char *name) {
  struct file *new = &all->files[all->files_used++ % MOST_FILES];
  memset(new, 0, sizeof *new);
  if (name && strlen(name) < MOST_NAME)
    strcpy(new->name, name);
  new->end = new->value_end = -1;
  return new;
}

static struct opened *find(const void *stream) {
  if (!all) {
    all = mmap(0, sizeof *all, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    if (all == MAP_FAILED) {
      all = 0;
      return 0;
    }
  }
  const unsigned there = all->opened_used < MOST_OPENED ? all->opened_used : MOST_OPENED;
  for (unsigned i = 0; i < there; i++)
    if (all->opened[i].stream == stream)
      return &all->opened[i];
  struct opened *new = &all->opened[all->opened_used++ % MOST_OPENED];
  *new = (struct opened){stream, new_file(0), 0, 0};
  return new;
}

/* NAME without `./`. */
static const char *plain(const char *name) {
  while (name[0] == '.' && name[1] == '/')
    name += 2;
  return name;
}
static struct file *named(const char *name) {
  name = plain(name);
  for (unsigned i = 0; i < MOST_FILES && *name; i++)
    if (strcmp(all->files[i].name, name) == 0)
      return &all->files[i];
  return new_file(name);
}

/* STREAM is opened as the file NAME (null: one without a name); it is emptied, or all is written
 * behind its end. */
API void __transver_opens(const void *stream, const char *name, int empties, int appends) {
  struct opened *o = find(stream);
  if (!o)
    return;
  *o = (struct opened){stream, name ? named(name) : new_file(0), 0, appends != 0};
  if (empties) {
    memset(o->file->is_known, 0, sizeof o->file->is_known);
    o->file->end = 0;
    o->file->value_end = -1;
    o->file->is_own = 1;
  } else if (!appends && !o->file->is_own && o->file->name[0]) {
    __transver_given_file(o->file->name, 0, "", 0); /* it has to be there */
  }
}

/* Two names of one open file: fileno(), fdopen(), dup(). */
API void __transver_is_also(const void *stream, const void *other) {
  struct opened *from = find(stream), *to = find(other);
  if (from && to) {
    to->file = from->file;
    to->at = from->at;
    to->appends = from->appends;
  }
}

/* What is written to TO is read from FROM, and so is what others write. */
API void __transver_connects(const void *from, const void *to) {
  struct opened *o = find(from);
  if (!o)
    return;
  *o = (struct opened){from, new_file(0), 0, 0};
  __transver_is_also(to, from);
}

/* A file has another name now, or none. */
API void __transver_renames(const char *old, const char *new) {
  if (!find(INPUT))
    return;
  if (new && *new)
    named(new)->name[0] = 0;
  struct file *f = named(old);
  f->name[0] = 0;
  if (new && strlen(new) < MOST_NAME)
    strcpy(f->name, plain(new));
  f->is_own = 1;
}

API long __transver_at(const void *stream) {
  const struct opened *o = find(stream);
  return o ? o->at : 0;
}
API void __transver_goes(const void *stream, long at) {
  struct opened *o = find(stream);
  if (o && at >= 0)
    o->at = at;
}

/* How much there is behind what STREAM has read, if an engine says GUESS. */
API long __transver_rest(const void *stream, long guess) {
  const struct opened *o = find(stream);
  if (!o)
    return guess;
  struct file *f = o->file;
  if (f->end < 0) {
    f->end = o->at + guess;
    for (long i = MOST_TEXT; i > f->end; i--)
      if (f->is_known[i - 1])
        f->end = i;
  }
  return f->end > o->at ? f->end - o->at : 0;
}

static _Bool goes_on(const struct file *f, unsigned char c) { return f->ends_word ? !isspace(c) : isalnum(c) || c == '.'; }

static void set(struct file *f, long at, unsigned char c, unsigned char known) {
  if (at < MOST_TEXT) {
    f->bytes[at] = c;
    f->is_known[at] = known;
  }
}
static _Bool knows(const struct file *f, long at) { return at < MOST_TEXT && f->is_known[at]; }

/* The byte AT, if an engine says GUESS. */
static unsigned char byte_at(struct file *f, long at, unsigned char guess) {
  if (knows(f, at))
    return f->bytes[at];
  const unsigned char c = at == f->value_end && goes_on(f, guess) ? '\n' : guess;
  set(f, at, c, KNOWN);
  return c;
}

/* The program is given what stands there by who starts it. */
static void tell(const struct opened *o, long at, long size) {
  struct file *f = o->file;
  if (o->stream != INPUT && (f->is_own || !f->name[0]))
    return;
  const long end = at + size < MOST_TEXT ? at + size : MOST_TEXT;
  while (at < end) {
    const long begin = at;
    for (; at < end && f->is_known[at] == KNOWN; at++)
      f->is_known[at] = TOLD;
    if (begin == at)
      at++;
    else if (o->stream == INPUT)
      __transver_given('i', f->bytes + begin, (size_t)(at - begin));
    else
      __transver_given_file(f->name, begin, f->bytes + begin, (size_t)(at - begin));
  }
}

/* SIZE bytes are read; TO has what an engine says of them. How many there are. */
API long __transver_reads(void *to, const void *stream, long size) {
  struct opened *o = find(stream);
  if (!o)
    return size;
  struct file *f = o->file;
  unsigned char *bytes = to;
  if (f->end >= 0 && size > f->end - o->at)
    size = f->end > o->at ? f->end - o->at : 0;
  for (long i = 0; i < size; i++)
    bytes[i] = byte_at(f, o->at + i, bytes[i]);
  tell(o, o->at, size);
  o->at += size;
  return size;
}

/* A line up to LAST is read, of up to MOST bytes; TO has GUESS bytes that an engine
 * says. How long it is. Without TO nothing is read, and it is no longer than that. */
API long __transver_line(char *to, const void *stream, long most, long guess, int last) {
  struct opened *o = find(stream);
  if (!o)
    return guess;
  struct file *f = o->file;
  long size = 0;
  while (size < most && (f->end < 0 || o->at + size < f->end)) {
    const long at = o->at + size++;
    if (to)
      to[size - 1] = (char)byte_at(f, at, (unsigned char)(size > guess ? last : to[size - 1]));
    if (to ? to[size - 1] == (char)last : knows(f, at) ? f->bytes[at] == (unsigned char)last : size > guess)
      break;
  }
  if (to) {
    tell(o, o->at, size);
    o->at += size;
  }
  return size;
}

API void __transver_writes(const void *stream, const void *from, long size) {
  struct opened *o = find(stream);
  if (!o)
    return;
  struct file *f = o->file;
  if (o->appends && f->end >= 0)
    o->at = f->end;
  for (long i = 0; i < size; i++)
    set(f, o->at + i, ((const unsigned char *)from)[i], TOLD);
  o->at += size;
  if (f->end >= 0 && f->end < o->at)
    f->end = o->at;
}

/* The text that is known from AT on (below 0: from where STREAM is), and its length. */
API const char *__transver_text(const void *stream, long at, long *size) {
  struct opened *o = find(stream);
  *size = 0;
  if (!o)
    return "";
  struct file *f = o->file;
  at = at < 0 ? o->at : at;
  if (at >= MOST_TEXT)
    return "";
  while (knows(f, at + *size) && (f->end < 0 || at + *size < f->end))
    ++*size;
  if (at + *size <= MOST_TEXT && !knows(f, at + *size))
    f->bytes[at + *size] = 0;
  return (const char *)f->bytes + at;
}

/* Whether an engine may say what scanf finds: nothing but blanks is known. */
API int __transver_is_open(const void *stream) {
  long size;
  const char *text = __transver_text(stream, -1, &size);
  const struct opened *o = find(stream);
  while (size && isspace((unsigned char)text[size - 1]))
    size--;
  return o && size == 0;
}

/* What scanf has to find next, behind what is known. KIND: 0, or what must not follow
 * it: 'd' digits, 's' anything but blanks. */
API void __transver_adds(const void *stream, const void *from, long size, int kind) {
  struct opened *o = find(stream);
  if (!o || size == 0)
    return;
  long known;
  __transver_text(stream, -1, &known);
  struct file *f = o->file;
  long at = o->at + known;
  const long begin = at;
  if (at == f->value_end && goes_on(f, *(const unsigned char *)from))
    set(f, at++, ' ', KNOWN);
  for (long i = 0; i < size; i++)
    set(f, at++, ((const unsigned char *)from)[i], KNOWN);
  if (f->end >= 0 && f->end < at)
    f->end = at;
  tell(o, begin, at - begin);
  f->value_end = kind ? at : -1;
  f->ends_word = kind == 's';
}

/* There is no more than what is known. */
API void __transver_ends(const void *stream) {
  const struct opened *o = find(stream);
  long size;
  __transver_text(stream, -1, &size);
  if (o && o->file->end < 0)
    o->file->end = o->at + size;
}
