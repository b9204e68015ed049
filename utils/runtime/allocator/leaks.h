/* SPDX-License-Identifier: Apache-2.0 */
/* Leak detection by conservative marking, as in LeakSanitizer.
 *
 * The roots are all writable memory outside the heap: the variables of all libraries and threads,
 * stacks, and the program's own mappings. Any word that points into an allocation or to its end
 * keeps it reachable. Only allocations made by instrumented code are reported, because the C
 * library references some of its own in ways that the scan cannot see. */

/* The allocation site for this thread's next call of __transver_memory_add(). */
THREAD_LOCAL const char *next_place;
API void __transver_memory_place(const char *place) { next_place = place; }

/* Implements the automata's set operation ADD: records that instrumented code has made the
 * allocation at AT. */
API void __transver_memory_add(word at) {
  struct block *block = slot_at(at);
  if (block && block->state == LIVE && start_of(block) == at)
    block->place = next_place;
}

/* After main() has returned, its stale stack contents are not roots. */
static int mains, has_returned;
API void __transver_memory_main(int begins) { has_returned = !(mains += begins ? 1 : -1); }
extern void *__libc_stack_end __attribute__((weak));

static struct block *to_search;

/* The distance between scanned words. Packed structs need 1, which is tried only if an aligned
 * scan finds leaks. */
static word stride;

static void search(word from, word to) {
  typedef word __attribute__((aligned(1))) any_word;
  for (from = (from + stride - 1) & -stride; from + sizeof(word) <= to; from += stride) {
    const word at = *(const volatile any_word *)from;
    struct block *block = slot_at(at);
    if (block && block->state == LIVE && !block->is_reached &&
        at - start_of(block) <= block->size) {
      block->is_reached = 1;
      block->next = to_search;
      to_search = block;
    }
  }
}

/* Use system calls directly, to avoid the program's streams and its own open() or read(). */
static int open_file(const char *name) {
  return (int)syscall(SYS_openat, AT_FDCWD, name, O_RDONLY | O_CLOEXEC);
}

/* Returns the contents of the file NAME in a new mapping of *CAPACITY bytes, or null on failure. */
static char *read_all(const char *name, size_t *capacity) {
  for (*capacity = GRAIN;; *capacity *= 4) {
    const int file = open_file(name);
    char *text = file < 0 ? 0 : map(*capacity);
    size_t length = 0;
    long got = -1;
    while (text && (got = syscall(SYS_read, file, text + length, *capacity - 1 - length)) > 0)
      length += got;
    syscall(SYS_close, file);
    if (text && got == 0 && length < *capacity - 1)
      return text;
    unmap((word)text, text ? *capacity : 0);
    if (got < 0)
      return 0;
  }
}

/* Scans the pages in [FROM, TO) that have been touched; the others are empty or beyond the end of
 * a file. PAGES is a descriptor for /proc/self/pagemap, which unlike mincore() includes swapped
 * pages. */
static void search_pages(word from, word to, int pages) {
  enum { AT_ONCE = 256 };
  const word page = getpagesize();
  for (word at = from & -page; at < to; at += AT_ONCE * page) {
    const size_t count = (to - at) / page < AT_ONCE ? (to - at) / page : AT_ONCE;
    uint64_t entries[AT_ONCE];
    unsigned char is_there[AT_ONCE];
    if (pread64(pages, entries, count * sizeof *entries, (off64_t)(at / page) * sizeof *entries) ==
        (ssize_t)(count * sizeof *entries))
      for (size_t i = 0; i < count; i++)
        is_there[i] = entries[i] >> 62 != 0;
    else if (mincore((void *)at, count * page, is_there) != 0)
      continue;
    for (size_t i = 0; i < count; i++)
      if (is_there[i] & 1 && !chunk_at(at + i * page) && !is_in_cache_table(at + i * page))
        search(at + i * page < from ? from : at + i * page, at + (i + 1) * page);
  }
}

/* Marks the allocations that the roots point to, scanning the stack from TOP. Returns 0 if /proc
 * is unreadable. */
static int search_outside(word top) {
  size_t capacity;
  char *maps = read_all("/proc/self/maps", &capacity);
  if (!maps)
    return 0;
  const int pages = open_file("/proc/self/pagemap");
  for (char *line = maps, *end; (end = strchr(line, '\n')); line = end + 1) {
    *end = 0;
    word from = strtoull(line, &line, 16);
    const word to = strtoull(line + 1, &line, 16);
    if (strncmp(line, " rw", 3) != 0 || (strstr(line, " /dev/") && !strstr(line, " /dev/zero")))
      continue;
    if (top - from < to - from && strstr(line, " [stack]"))
      from = has_returned && &__libc_stack_end ? (word)__libc_stack_end : top;
    search_pages(from, to, pages);
  }
  syscall(SYS_close, pages);
  unmap((word)maps, capacity);
  return 1;
}

/* Returns whether another thread exists. It could hold a pointer in a register or move one during
 * the scan. */
static int has_threads(void) {
  size_t capacity;
  char *status = read_all("/proc/self/status", &capacity);
  const int has = status && strstr(status, "\nThreads:") && !strstr(status, "\nThreads:\t1\n");
  unmap((word)status, status ? capacity : 0);
  return has;
}

enum { MAX_LEAKS = 32 };
struct leak {
  const char *place;
  size_t blocks, bytes;
};

/* Sums the unreachable allocations by site into LEAKS and returns the number of sites. */
static unsigned count_leaks(struct leak *leaks) {
  unsigned count = 0;
  for (struct chunk *chunk = heap.all; chunk; chunk = chunk->next)
    for (struct block *block = chunk->blocks; block < chunk->blocks + chunk->used; block++) {
      const int is_leaked = block->state == LIVE && block->place && !block->is_reached;
      block->is_reached = 0;
      if (!is_leaked)
        continue;
      unsigned i = 0;
      while (i < count && leaks[i].place != block->place)
        i++;
      if (i == MAX_LEAKS)
        continue;
      if (i == count)
        leaks[count++] = (struct leak){block->place, 0, 0};
      leaks[i].blocks++;
      leaks[i].bytes += block->size;
      block->place = 0; /* report it only once */
    }
  return count;
}

static int has_leak(void) {
  for (struct chunk *chunk = heap.all; chunk; chunk = chunk->next)
    for (struct block *block = chunk->blocks; block < chunk->blocks + chunk->used; block++)
      if (block->state == LIVE && block->place && !block->is_reached)
        return 1;
  return 0;
}

/* Rescans the allocations that are already marked. */
static void search_reached(void) {
  for (struct chunk *chunk = heap.all; chunk; chunk = chunk->next)
    for (struct block *block = chunk->blocks; block < chunk->blocks + chunk->used; block++)
      if (block->is_reached)
        search(start_of(block), start_of(block) + block->size);
}

static void search_on(void) {
  for (const struct block *block; (block = to_search);) {
    to_search = block->next;
    search(start_of(block), start_of(block) + block->size);
  }
}

/* Defined by monitor/reports.h: returns 0 if the leaks from WHERE are suppressed. */
__attribute__((weak)) int __transver_leaks(const char *where);

static __attribute__((noinline)) int find_leaks(void) {
  const word top = (word)__builtin_frame_address(0);
  if (has_threads() || !try_lock())
    return 0;
  stride = sizeof(word);
  search((word)&top, (word)(&top + 1)); /* a coroutine's stack may be on the heap */
  const int is_known = search_outside(top);
  search_on();
  if (is_known && has_leak()) {
    stride = 1;
    search_reached();
    search_outside(top);
    search_on();
  }
  struct leak leaks[MAX_LEAKS];
  const unsigned count = is_known ? count_leaks(leaks) : 0;
  unlock();
  if (!is_known)
    print_line("transver: warning: leak detection is disabled: /proc cannot be "
               "read");
  int is_reported = 0;
  for (unsigned i = 0; i < count; i++) {
    char line[1024];
    const int is_gone =
        syscall(SYS_faccessat, AT_FDCWD, leaks[i].place, F_OK) != 0 && errno == EFAULT;
    if (!is_gone && __transver_leaks && !__transver_leaks(leaks[i].place))
      continue;
    is_reported = 1;
    snprintf(line, sizeof line, "%.900s: %zu byte%s in %zu block%s leaked",
             is_gone ? "transver: an unloaded library" : leaks[i].place, leaks[i].bytes,
             leaks[i].bytes == 1 ? "" : "s", leaks[i].blocks, leaks[i].blocks == 1 ? "" : "s");
    print_line(line);
  }
  return is_reported;
}

/* Implements the automata's query LOST: reports the sites of leaked allocations and returns
 * whether there are any. */
API int __transver_memory_lost(void) {
  __builtin_unwind_init(); /* spill callee-saved registers to the stack */
  const int error = errno, is_leaked = find_leaks();
  errno = error;
  return is_leaked;
}
