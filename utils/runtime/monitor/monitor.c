/* SPDX-License-Identifier: Apache-2.0 */
#include "monitor.h"
#include "reports.h"
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

struct settings settings = {.origin_frames = 8};

static char is_locked;
volatile sig_atomic_t is_abandoned;
static __thread unsigned lock_depth;
void lock(void) {
  if (lock_depth++ == 0)
    while (__atomic_test_and_set(&is_locked, __ATOMIC_ACQUIRE) && !is_abandoned)
      syscall(SYS_sched_yield);
}
void unlock(void) {
  if (--lock_depth == 0)
    __atomic_clear(&is_locked, __ATOMIC_RELEASE);
}

__attribute__((constructor(101))) static void lock_across_fork(void) {
  pthread_atfork(lock, unlock, unlock);
}

void *map_pages(size_t size) {
  void *pages = mmap(0, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (pages == MAP_FAILED) {
    __transver_tell("transver: error: the monitor is out of memory");
    abort();
  }
  return pages;
}

/* Free lists for each power of two. */
static void *free_blocks[64];
static unsigned size_class(size_t size) { return 64 - __builtin_clzll((size - 1) | 15); }

void *allocate(size_t size) {
  enum { CHUNK = 1 << 16 };
  static char *unused;
  static size_t room;
  void **list = &free_blocks[size_class(size)], **block = *list;
  if (block) {
    *list = *block;
    return memset(block, 0, size);
  }
  size = (size_t)1 << size_class(size);
  if (size > room)
    unused = map_pages(room = size > CHUNK ? size : CHUNK);
  return unused + (room -= size);
}
void release(void *block, size_t size) {
  *(void **)block = free_blocks[size_class(size)];
  free_blocks[size_class(size)] = block;
}
char *copy_text(const char *text, size_t length) {
  return memcpy(allocate(length + 1), text, length);
}

const char *intern(const char *text) {
  static struct interned {
    struct interned *next;
    const char *text;
  } *table[256];
  uint64_t hash = 0;
  for (const char *at = text; *at; at++)
    hash = mix(hash, *at);
  struct interned **link = &table[hash % 256];
  while (*link && strcmp((*link)->text, text))
    link = &(*link)->next;
  if (!*link) {
    *link = allocate(sizeof **link);
    (*link)->text = copy_text(text, strlen(text));
  }
  return (*link)->text;
}

int set_monitor_option(const char *name, const char *value) {
  if (strcmp(name, "suppressions") == 0) {
    read_suppressions(value);
  } else if (strcmp(name, "brief") == 0) {
    settings.is_brief = strcmp(value, "0") != 0;
  } else if (strcmp(name, "symbolizer") == 0) {
    settings.symbolizer = copy_text(value, strlen(value));
  } else if (strcmp(name, "analyzer") == 0) {
    settings.analyzer = copy_text(value, strlen(value));
  } else if (strcmp(name, "replies") == 0) {
    settings.replies = copy_text(value, strlen(value));
  } else if (strcmp(name, "origin_frames") == 0) {
    char *end;
    const unsigned long count = strtoul(value, &end, 10);
    if (end == value || *end)
      option_error("invalid number", value);
    settings.origin_frames = count < MAX_FRAMES ? count : MAX_FRAMES;
  } else {
    return 0;
  }
  return 1;
}
