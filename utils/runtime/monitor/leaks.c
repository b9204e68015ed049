/* SPDX-License-Identifier: Apache-2.0 */
/* Runs LeakSanitizer at exit, where it cannot harm a correct program.
 *
 * LeakSanitizer does not look for pointers in the program's own mappings, such as pools and the
 * stacks of coroutines. transver-cc therefore links with --wrap for the functions that make them.
 */
#include "sanitizers.h"
#include "standard-error.h"
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/uio.h>
#include <unistd.h>

OPTIONAL int __lsan_do_recoverable_leak_check(void);
OPTIONAL void __lsan_register_root_region(const void *, size_t);
extern OPTIONAL char __libc_single_threaded;

enum { LARGE_MAPPING = 64 << 20, MAX_LARGE_MAPPINGS = 256 };
static struct {
  int is_over; /* no check may start, and one that has started may never release its lock */
  unsigned count;
  struct iovec large[MAX_LARGE_MAPPINGS]; /* they may be reserved rather than used */
} leaks;

static void *add_roots(void *at, size_t size) {
  if (at == MAP_FAILED || !__lsan_register_root_region || sanitizer.is_reporting || leaks.is_over)
    return at;
  const unsigned index =
      size >= LARGE_MAPPING && sanitizer.checks_leaks && leaks.count < MAX_LARGE_MAPPINGS
          ? __atomic_fetch_add(&leaks.count, 1, __ATOMIC_RELAXED)
          : MAX_LARGE_MAPPINGS;
  if (index < MAX_LARGE_MAPPINGS)
    leaks.large[index] = (struct iovec){at, size};
  else
    __lsan_register_root_region(at, size);
  return at;
}

#define WRAP_MAPPING(name)                                                                         \
  OPTIONAL void *__real_##name(void *, size_t, int, int, int, off_t);                              \
  HOOK void *__wrap_##name(void *at, size_t size, int access, int flags, int file, off_t offset) { \
    at = __real_##name(at, size, access, flags, file, offset);                                     \
    return flags & MAP_ANONYMOUS ? add_roots(at, size) : at;                                       \
  }
WRAP_MAPPING(mmap)
WRAP_MAPPING(mmap64)
OPTIONAL void *__real_mremap(void *, size_t, size_t, int, ...);
HOOK void *__wrap_mremap(void *at, size_t old_size, size_t size, int flags, void *target) {
  return add_roots(__real_mremap(at, old_size, size, flags, target), size);
}

/* Registers the pieces of MAPPING that have a page in memory. */
static void add_used_roots(struct iovec mapping) {
  static unsigned char is_resident[256];
  const size_t page = getpagesize(), piece = page * sizeof is_resident;
  for (size_t done = 0; done < mapping.iov_len; done += piece) {
    char *at = (char *)mapping.iov_base + done;
    const size_t size = mapping.iov_len - done < piece ? mapping.iov_len - done : piece;
    int is_used = mincore(at, size, is_resident) != 0;
    for (size_t i = 0; i * page < size; i++)
      is_used |= is_resident[i] & 1;
    if (is_used)
      __lsan_register_root_region(at, size);
  }
}

/* A stale pointer in the gaps of the next frames would hide a leak. */
__attribute__((noinline)) static void clear_stack(void) {
  volatile uintptr_t unused[256];
  for (size_t i = 0; i < sizeof unused / sizeof *unused; i++)
    unused[i] = 0;
}

/* LeakSanitizer's own check at exit would kill a correct program that runs in a debugger. */
static void check_leaks(void) {
  static void *escape[5];
  if (leaks.is_over)
    return;
  leaks.is_over = 1;
  for (unsigned i = 0; i < MAX_LARGE_MAPPINGS; i++)
    add_used_roots(leaks.large[i]);
  clear_stack();
  if (__builtin_setjmp(escape)) {
    print_warning("transver: warning: leaks are not checked: the program cannot trace itself");
  } else {
    sanitizer.escape = escape;
    __lsan_do_recoverable_leak_check();
  }
  sanitizer.escape = 0;
}

/* The blocks of the parent's other threads would look leaked. */
static void after_fork(void) {
  leaks.is_over |= !&__libc_single_threaded || !__libc_single_threaded;
}

__attribute__((constructor(101))) static void check_leaks_at_exit(void) {
  if (!sanitizer.checks_leaks)
    return;
  pthread_atfork(0, 0, after_fork);
  atexit(check_leaks);
}
