/* SPDX-License-Identifier: Apache-2.0 */
/* A simulated file system for native executions that use the library models (utils/models).
 *
 * In a counterexample, every read returns new nondeterministic bytes, even from a file that was
 * read or written before. Here each file has consistent contents: a known byte keeps its value,
 * and the engine's value (the "guess") is used only for a byte that is read for the first time. A
 * false alarm that needs inconsistent contents therefore fails to replay, and the initial contents
 * that the violation needs can be reported (__transver_given).
 *
 * A file is identified by its name, or by the stream or descriptor through which it was opened.
 * The tables are in a separate mapping, so they affect neither the program's heap nor its recorded
 * state. */
#ifndef _GNU_SOURCE
#define _GNU_SOURCE
#endif
#include "../common/linkage.h"
#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>

/* Contents beyond MAX_TEXT bytes are not recorded; the guess is always used there. */
enum { MAX_FILES = 64, MAX_OPENED = 256, MAX_NAME = 256, MAX_TEXT = 1 << 16 };

/* The states of a byte whose value is fixed. A KNOWN byte must still be reported as input of the
 * program when it is read; a REPORTED byte must not. */
enum { KNOWN = 1, REPORTED = 2 };

struct file {
  char name[MAX_NAME]; /* empty for an unnamed file */
  unsigned char bytes[MAX_TEXT + 1], is_known[MAX_TEXT + 1];
  long end; /* the size, or negative if not yet known */
  /* The offset after the last value that scanf() read. The byte there must not continue that
   * number, or that string if ends_word. */
  long value_end;
  _Bool ends_word, is_own; /* is_own: created by the program */
};
struct opened {
  const void *stream;
  struct file *file;
  long at;
  _Bool appends;
};
static struct {
  struct file files[MAX_FILES];
  struct opened opened[MAX_OPENED];
  unsigned files_used, opened_used;
} *all;

/* The key of standard input: FD_KEY(0) in utils/models/files.h. */
#define INPUT ((const void *)1)

extern void __transver_given(char how, const void *from, size_t size);
extern void __transver_given_file(const char *name, long at, const void *from, size_t size);

static struct file *new_file(const char *name) {
  struct file *new = &all->files[all->files_used++ % MAX_FILES];
  memset(new, 0, sizeof *new);
  if (name && strlen(name) < MAX_NAME)
    strcpy(new->name, name);
  new->end = new->value_end = -1;
  return new;
}

static struct opened *find(const void *stream) {
  if (!all) {
    all = mmap(0, sizeof *all, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE,
               -1, 0);
    if (all == MAP_FAILED) {
      all = 0;
      return 0;
    }
  }
  const unsigned count = all->opened_used < MAX_OPENED ? all->opened_used : MAX_OPENED;
  for (unsigned i = 0; i < count; i++)
    if (all->opened[i].stream == stream)
      return &all->opened[i];
  struct opened *new = &all->opened[all->opened_used++ % MAX_OPENED];
  *new = (struct opened){stream, new_file(0), 0, 0};
  return new;
}

/* Returns NAME without leading `./`. */
static const char *plain(const char *name) {
  while (name[0] == '.' && name[1] == '/')
    name += 2;
  return name;
}
static struct file *named(const char *name) {
  name = plain(name);
  for (unsigned i = 0; i < MAX_FILES && *name; i++)
    if (strcmp(all->files[i].name, name) == 0)
      return &all->files[i];
  return new_file(name);
}

/* Opens STREAM on the file NAME, or on an unnamed file if NAME is null, optionally truncating or
 * appending. */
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
    /* Report empty contents, to record that the file must exist. */
    __transver_given_file(o->file->name, 0, "", 0);
  }
}

/* Makes OTHER refer to the same file as STREAM, for fileno(), fdopen() and dup(). */
API void __transver_is_also(const void *stream, const void *other) {
  struct opened *from = find(stream), *to = find(other);
  if (from && to) {
    to->file = from->file;
    to->at = from->at;
    to->appends = from->appends;
  }
}

/* Creates a pipe: FROM reads the bytes written to TO, and arbitrary bytes from other writers. */
API void __transver_connects(const void *from, const void *to) {
  struct opened *o = find(from);
  if (!o)
    return;
  *o = (struct opened){from, new_file(0), 0, 0};
  __transver_is_also(to, from);
}

/* Renames a file, or removes it if NEW is null. */
API void __transver_renames(const char *old, const char *new) {
  if (!find(INPUT))
    return;
  if (new && *new)
    named(new)->name[0] = 0;
  struct file *f = named(old);
  f->name[0] = 0;
  if (new && strlen(new) < MAX_NAME)
    strcpy(f->name, plain(new));
  f->is_own = 1;
}

API long __transver_at(const void *stream) {
  const struct opened *o = find(stream);
  return o ? o->at : 0;
}
API void __transver_seek(const void *stream, long at) {
  struct opened *o = find(stream);
  if (o && at >= 0)
    o->at = at;
}

/* Returns the number of unread bytes. GUESS fixes the file size if that is not yet known. */
API long __transver_rest(const void *stream, long guess) {
  const struct opened *o = find(stream);
  if (!o)
    return guess;
  struct file *f = o->file;
  if (f->end < 0) {
    f->end = o->at + guess;
    for (long i = MAX_TEXT; i > f->end; i--)
      if (f->is_known[i - 1])
        f->end = i;
  }
  return f->end > o->at ? f->end - o->at : 0;
}

static _Bool continues_value(const struct file *f, unsigned char c) {
  return f->ends_word ? !isspace(c) : isalnum(c) || c == '.';
}

static void set(struct file *f, long at, unsigned char c, unsigned char known) {
  if (at < MAX_TEXT) {
    f->bytes[at] = c;
    f->is_known[at] = known;
  }
}
static _Bool is_known_at(const struct file *f, long at) { return at < MAX_TEXT && f->is_known[at]; }

/* Returns the byte at offset AT. GUESS fixes it if it is not yet known. */
static unsigned char byte_at(struct file *f, long at, unsigned char guess) {
  if (is_known_at(f, at))
    return f->bytes[at];
  const unsigned char c = at == f->value_end && continues_value(f, guess) ? '\n' : guess;
  set(f, at, c, KNOWN);
  return c;
}

/* Reports the SIZE bytes at offset AT as input of the program, unless they have been reported or
 * the program wrote them. */
static void report_input(const struct opened *o, long at, long size) {
  struct file *f = o->file;
  if (o->stream != INPUT && (f->is_own || !f->name[0]))
    return;
  const long end = at + size < MAX_TEXT ? at + size : MAX_TEXT;
  while (at < end) {
    const long begin = at;
    for (; at < end && f->is_known[at] == KNOWN; at++)
      f->is_known[at] = REPORTED;
    if (begin == at)
      at++;
    else if (o->stream == INPUT)
      __transver_given('i', f->bytes + begin, (size_t)(at - begin));
    else
      __transver_given_file(f->name, begin, f->bytes + begin, (size_t)(at - begin));
  }
}

/* Reads up to SIZE bytes and returns their number. On entry, TO holds the guessed bytes. */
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
  report_input(o, o->at, size);
  o->at += size;
  return size;
}

/* Reads at most MOST bytes up to the delimiter LAST and returns their number. On entry, TO holds
 * GUESS guessed bytes. With a null TO, reads nothing and returns an upper bound. */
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
    if (to                   ? to[size - 1] == (char)last
        : is_known_at(f, at) ? f->bytes[at] == (unsigned char)last
                             : size > guess)
      break;
  }
  if (to) {
    report_input(o, o->at, size);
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
    set(f, o->at + i, ((const unsigned char *)from)[i], REPORTED);
  o->at += size;
  if (f->end >= 0 && f->end < o->at)
    f->end = o->at;
}

/* Returns the known bytes from offset AT, or from the stream's position if AT is negative, and
 * stores their number in *SIZE. */
API const char *__transver_text(const void *stream, long at, long *size) {
  struct opened *o = find(stream);
  *size = 0;
  if (!o)
    return "";
  struct file *f = o->file;
  at = at < 0 ? o->at : at;
  if (at >= MAX_TEXT)
    return "";
  while (is_known_at(f, at + *size) && (f->end < 0 || at + *size < f->end))
    ++*size;
  if (at + *size <= MAX_TEXT && !is_known_at(f, at + *size))
    f->bytes[at + *size] = 0;
  return (const char *)f->bytes + at;
}

/* Returns whether the next values of scanf() are still undetermined, because only white space is
 * known ahead. */
API int __transver_is_open(const void *stream) {
  long size;
  const char *text = __transver_text(stream, -1, &size);
  const struct opened *o = find(stream);
  while (size && isspace((unsigned char)text[size - 1]))
    size--;
  return o && size == 0;
}

/* Appends bytes for scanf() to read after the known ones. KIND restricts the byte after them: 'd'
 * must not continue a number, 's' must be white space, and 0 is unrestricted. */
API void __transver_adds(const void *stream, const void *from, long size, int kind) {
  struct opened *o = find(stream);
  if (!o || size == 0)
    return;
  long known;
  __transver_text(stream, -1, &known);
  struct file *f = o->file;
  long at = o->at + known;
  const long begin = at;
  if (at == f->value_end && continues_value(f, *(const unsigned char *)from))
    set(f, at++, ' ', KNOWN);
  for (long i = 0; i < size; i++)
    set(f, at++, ((const unsigned char *)from)[i], KNOWN);
  if (f->end >= 0 && f->end < at)
    f->end = at;
  report_input(o, begin, at - begin);
  f->value_end = kind ? at : -1;
  f->ends_word = kind == 's';
}

/* Fixes the end of the file after the known bytes. */
API void __transver_ends(const void *stream) {
  const struct opened *o = find(stream);
  long size;
  __transver_text(stream, -1, &size);
  if (o && o->file->end < 0)
    o->file->end = o->at + size;
}
