/* SPDX-License-Identifier: Apache-2.0 */
/* Formats text and JSON in a buffer that is flushed to a descriptor.
 *
 * Nothing here allocates, since the program may have run out of memory. Files are accessed by
 * system calls, because the program may define its own open(), write() or close(). */
#ifndef TRANSVER_REPLAY_OUTPUT_H
#define TRANSVER_REPLAY_OUTPUT_H

#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

static inline int open_file(const char *path, int flags) {
  return (int)syscall(SYS_openat, AT_FDCWD, path, flags | O_CLOEXEC, 0666);
}

/* An output buffer. If handle is negative, output beyond the buffer is dropped. */
struct text {
  int handle, is_bad;
  size_t length;
  char bytes[8192];
};

static inline void start(struct text *t, int handle) {
  t->handle = handle;
  t->is_bad = 0;
  t->length = t->bytes[0] = 0;
}

static inline void flush(struct text *t) {
  size_t done = 0;
  while (done < t->length && !t->is_bad) {
    long n = syscall(SYS_write, t->handle, t->bytes + done, t->length - done);
    if (n > 0)
      done += (size_t)n;
    else if (n == 0 || errno != EINTR)
      t->is_bad = 1;
  }
  t->length = 0;
}

static inline void add_bytes(struct text *to, const char *from, size_t length) {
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

static inline void add(struct text *to, const char *from) { add_bytes(to, from, strlen(from)); }

__attribute__((format(printf, 2, 3))) static inline void add_format(struct text *to,
                                                                    const char *format, ...) {
  char buffer[256];
  va_list arguments;
  va_start(arguments, format);
  vsnprintf(buffer, sizeof buffer, format, arguments);
  va_end(arguments);
  add(to, buffer);
}

/* Appends a JSON string, replacing invalid UTF-8 with U+FFFD. */
static inline void add_json(struct text *to, const char *from) {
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

#endif
