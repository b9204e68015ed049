/* The search for lost blocks.
 *
 * It begins at all memory that can be written and is not the heap: variables of all libraries and threads,
 * stacks, pages that the program has mapped. Any word that is an address in a block, or of its end, reaches
 * that block. Only blocks that woven code has allocated are called lost: the C library keeps some of its own in
 * ways that no search follows.
 */

/* Where the block is allocated that this thread adds next. */
OF_THREAD const char *next_place;
API void __transver_memory_place(const char *place) { next_place = place; }

/* ADD: woven code has allocated the block at AT. */
API void __transver_memory_add(word at) {
  struct block *block = slot_at(at);
  if (block && block->state == LIVE && start_of(block) == at)
    block->place = next_place;
}

/* When main() has returned, what is left of its variables on the stack reaches nothing. */
static int mains, has_returned;
API void __transver_memory_main(int begins) {
  has_returned = !(mains += begins ? 1 : -1);
}
extern void *__libc_stack_end __attribute__((weak));

static struct block *to_search;

/* From one word to the next. Packed structures have pointers anywhere, but few programs need that look. */
static word stride;

static void search(word from, word to) {
  typedef word __attribute__((aligned(1))) any_word;
  for (from = (from + stride - 1) & -stride; from + sizeof(word) <= to;
       from += stride) {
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

/* The program's errno, files and buffers are left alone, and so are its own open() and read(). */
static int open_file(const char *name) {
  return (int)syscall(SYS_openat, AT_FDCWD, name, O_RDONLY | O_CLOEXEC);
}

/* The text of the file NAME in new pages, of which there are *ROOM bytes; null if it cannot be read. */
static char *read_all(const char *name, size_t *room) {
  for (*room = GRAIN;; *room *= 4) {
    const int file = open_file(name);
    char *text = file < 0 ? 0 : map(*room);
    size_t length = 0;
    long got = -1;
    while (text && (got = syscall(SYS_read, file, text + length,
                                  *room - 1 - length)) > 0)
      length += got;
    syscall(SYS_close, file);
    if (text && got == 0 && length < *room - 1)
      return text;
    unmap((word)text, text ? *room : 0);
    if (got < 0)
      return 0;
  }
}

/* Searches those pages from FROM to TO that were ever used: others have nothing, or are beyond the end of
 * a file. PAGES is the kernel's table of them, which knows those that are swapped out, too. */
static void search_pages(word from, word to, int pages) {
  enum { AT_ONCE = 256 };
  const word page = getpagesize();
  for (word at = from & -page; at < to; at += AT_ONCE * page) {
    const size_t count =
        (to - at) / page < AT_ONCE ? (to - at) / page : AT_ONCE;
    uint64_t entries[AT_ONCE];
    unsigned char is_there[AT_ONCE];
    if (pread64(pages, entries, count * sizeof *entries,
                (off64_t)(at / page) * sizeof *entries) ==
        (ssize_t)(count * sizeof *entries))
      for (size_t i = 0; i < count; i++)
        is_there[i] = entries[i] >> 62 != 0;
    else if (mincore((void *)at, count * page, is_there) != 0)
      continue;
    for (size_t i = 0; i < count; i++)
      if (is_there[i] & 1 && !chunk_at(at + i * page))
        search(at + i * page < from ? from : at + i * page,
               at + (i + 1) * page);
  }
}

/* Marks all that is reached from outside the heap, with the stack from TOP on; 0 if that is not known. */
static int search_outside(word top) {
  size_t room;
  char *maps = read_all("/proc/self/maps", &room);
  if (!maps)
    return 0;
  const int pages = open_file("/proc/self/pagemap");
  for (char *line = maps, *end; (end = strchr(line, '\n')); line = end + 1) {
    *end = 0;
    word from = strtoull(line, &line, 16);
    const word to = strtoull(line + 1, &line, 16);
    if (strncmp(line, " rw", 3) != 0 ||
        (strstr(line, " /dev/") && !strstr(line, " /dev/zero")))
      continue;
    if (top - from < to - from && strstr(line, " [stack]"))
      from = has_returned && &__libc_stack_end ? (word)__libc_stack_end : top;
    search_pages(from, to, pages);
  }
  syscall(SYS_close, pages);
  unmap((word)maps, room);
  return 1;
}

/* Whether another thread runs, which may have a pointer in a register, or move one. */
static int has_threads(void) {
  size_t room;
  char *status = read_all("/proc/self/status", &room);
  const int has = status && strstr(status, "\nThreads:") &&
                  !strstr(status, "\nThreads:\t1\n");
  unmap((word)status, status ? room : 0);
  return has;
}

enum { MOST_LOSSES = 32 };
struct loss {
  const char *place;
  size_t blocks, bytes;
};

/* Adds up in LOSSES what is not reached, by its places; how many these are. */
static unsigned count_losses(struct loss *losses) {
  unsigned count = 0;
  for (struct chunk *chunk = heap.all; chunk; chunk = chunk->next)
    for (struct block *block = chunk->blocks;
         block < chunk->blocks + chunk->used; block++) {
      const int is_lost =
          block->state == LIVE && block->place && !block->is_reached;
      block->is_reached = 0;
      if (!is_lost)
        continue;
      unsigned i = 0;
      while (i < count && losses[i].place != block->place)
        i++;
      if (i == MOST_LOSSES)
        continue;
      if (i == count)
        losses[count++] = (struct loss){block->place, 0, 0};
      losses[i].blocks++;
      losses[i].bytes += block->size;
      block->place = 0; /* it is told once */
    }
  return count;
}

static int is_any_lost(void) {
  for (struct chunk *chunk = heap.all; chunk; chunk = chunk->next)
    for (struct block *block = chunk->blocks;
         block < chunk->blocks + chunk->used; block++)
      if (block->state == LIVE && block->place && !block->is_reached)
        return 1;
  return 0;
}

/* Searches again the blocks that are reached. */
static void search_reached(void) {
  for (struct chunk *chunk = heap.all; chunk; chunk = chunk->next)
    for (struct block *block = chunk->blocks;
         block < chunk->blocks + chunk->used; block++)
      if (block->is_reached)
        search(start_of(block), start_of(block) + block->size);
}

static void search_on(void) {
  for (const struct block *block; (block = to_search);) {
    to_search = block->next;
    search(start_of(block), start_of(block) + block->size);
  }
}

static __attribute__((noinline)) int find_lost(void) {
  const word top = (word)__builtin_frame_address(0);
  if (has_threads() || !try_lock())
    return 0;
  stride = sizeof(word);
  search((word)&top, (word)(&top + 1)); /* a coroutine's stack may be a block */
  const int is_known = search_outside(top);
  search_on();
  if (is_known && is_any_lost()) {
    stride = 1;
    search_reached();
    search_outside(top);
    search_on();
  }
  struct loss losses[MOST_LOSSES];
  const unsigned count = is_known ? count_losses(losses) : 0;
  unlock();
  if (!is_known)
    tell("transver: warning: lost blocks are not looked for: /proc cannot be "
         "read");
  for (unsigned i = 0; i < count; i++) {
    char line[1024];
    const int is_gone =
        syscall(SYS_faccessat, AT_FDCWD, losses[i].place, F_OK) != 0 &&
        errno == EFAULT;
    snprintf(line, sizeof line, "%.900s: %zu byte%s in %zu block%s lost",
             is_gone ? "transver: a library that is closed" : losses[i].place,
             losses[i].bytes, losses[i].bytes == 1 ? "" : "s", losses[i].blocks,
             losses[i].blocks == 1 ? "" : "s");
    tell(line);
  }
  return count != 0;
}

/* LOST. Says where the lost blocks were allocated. */
API int __transver_memory_lost(void) {
  __builtin_unwind_init(); /* callers' registers are on the stack now */
  const int error = errno, is_lost = find_lost();
  errno = error;
  return is_lost;
}
