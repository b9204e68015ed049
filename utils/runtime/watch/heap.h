/* malloc() and its kin, which know of each address the block that it belongs to.
 *
 * Memory is taken in chunks that begin at multiples of 64 KiB, so two tables lead from an address to
 * its chunk. A chunk has slots of one size, so a division leads to the slot. A block lies in its slot
 * with a gap on either side: the address behind its end is in no other block. All that is known of
 * a block lies elsewhere, where the program's faults do not reach it. A freed block waits before its
 * slot is used again: so long an access to it is seen.
 */

enum {
  GRAIN_BITS = 16,
  GRAIN = 1 << GRAIN_BITS,
  GAP = 16, /* before a block; it is the alignment of all blocks, too */
  LARGEST_SLOT = 128 << 10,
  SIZES = 64,
  MOST_WAITING = 32 << 20 /* bytes of freed blocks */
};

enum state { UNUSED, LIVE, FREED };

struct block {
  word
      hidden; /* its address, negated: this is no pointer that keeps it from being lost */
  size_t size;       /* as it was asked for */
  const char *place; /* where woven code has allocated it, or null */
  struct block
      *next; /* among those that wait, are spare, or are to be searched */
  unsigned char state, is_reached;
};
static inline word start_of(const struct block *block) {
  return -block->hidden;
}

struct chunk {
  word base;
  size_t length, slot;
  uint64_t inverse; /* 2^40 / slot; 0 if the chunk is one block */
  unsigned count, used;
  struct chunk *next, *next_spare;
  struct block blocks[];
};

static struct {
  struct chunk **tables[sizeof(word) > 4 ? 1 << 16 : 1];
  struct chunk *all, *spare_large;
  struct {
    struct chunk *fresh;
    struct block *spare;
  } sizes[SIZES];
  struct block *oldest, *youngest;
  size_t waiting;
  char *notes; /* from which chunks' notes are cut */
  size_t notes_left;
} heap;

static inline struct chunk *chunk_at(word at) {
  const uint64_t high = (uint64_t)at >> 32;
  struct chunk **table =
      high < sizeof heap.tables / sizeof *heap.tables ? heap.tables[high] : 0;
  return table ? table[(uint32_t)at >> GRAIN_BITS] : 0;
}

/* What is known of the slot around AT; null if that is not in the heap. */
static inline struct block *slot_at(word at) {
  struct chunk *chunk = chunk_at(at);
  return chunk ? &chunk->blocks[(at - chunk->base) * chunk->inverse >> 40] : 0;
}

/* Says that LENGTH bytes at BASE are CHUNK's; 0 if there is no memory for that. */
static int enter(word base, size_t length, struct chunk *chunk) {
  for (word at = base; at - base < length; at += GRAIN) {
    const uint64_t high = (uint64_t)at >> 32;
    if (high >= sizeof heap.tables / sizeof *heap.tables)
      return 0;
    if (!heap.tables[high] &&
        !(heap.tables[high] = map(sizeof chunk << (32 - GRAIN_BITS))))
      return 0;
    heap.tables[high][(uint32_t)at >> GRAIN_BITS] = chunk;
  }
  return 1;
}

/* The notes of a chunk with COUNT slots. They stay for ever, so they can be read without the lock. */
static struct chunk *new_notes(unsigned count) {
  const size_t size =
      (sizeof(struct chunk) + count * sizeof(struct block) + 15) / 16 * 16;
  if (size > heap.notes_left) {
    const size_t more = size + (1 << 20);
    char *notes = map(more);
    if (!notes)
      return 0;
    heap.notes = notes;
    heap.notes_left = more;
  }
  struct chunk *chunk =
      (struct chunk *)(heap.notes + (heap.notes_left -= size));
  chunk->count = count;
  chunk->next = heap.all;
  return heap.all = chunk;
}

/* Gives CHUNK LENGTH bytes, a multiple of the grain; 0 if there are none. */
static int fill(struct chunk *chunk, size_t length) {
  /* As high as may be: there it touches the last one, and the kernel counts both as one mapping. */
  const word got = (word)map(length + GRAIN), base = (got + GRAIN) & -(word)GRAIN;
  if (!got)
    return 0;
  unmap(got, base - got);
  unmap(base + length, got + GRAIN - base);
  chunk->base = base;
  chunk->length = length;
  if (enter(base, length, chunk))
    return 1;
  enter(base, length, 0);
  unmap(base, length);
  return 0;
}

/* The number of the smallest size of slots with ROOM bytes, and that size: four for each power of two. */
static unsigned size_for(size_t room, size_t *slot) {
  if (room <= 256)
    return (*slot = (room + 15) / 16 * 16) / 16;
  const unsigned shift = 29 - __builtin_clz((unsigned)room - 1);
  *slot = (((room - 1) >> shift) + 1) << shift;
  return 17 + 4 * (shift - 6) + (*slot >> shift) - 5;
}

static struct block *take_small(size_t room) {
  size_t slot;
  const unsigned size = size_for(room, &slot);
  struct block *block = heap.sizes[size].spare;
  if (block) {
    heap.sizes[size].spare = block->next;
    return block;
  }
  struct chunk *chunk = heap.sizes[size].fresh;
  if (!chunk || chunk->used + 1 >= chunk->count) {
    const size_t length = (8 * slot + 2 * GRAIN - 1) & -(size_t)GRAIN;
    if (!(chunk = new_notes(length / slot + 1)))
      return 0;
    chunk->slot = slot;
    chunk->inverse = ((uint64_t)1 << 40) / slot + 1;
    chunk->used = 1; /* what lies before the first block is known, too */
    if (!fill(chunk, length))
      return 0;
    heap.sizes[size].fresh = chunk;
  }
  block = &chunk->blocks[chunk->used];
  block->hidden = -(chunk->base + chunk->used++ * slot);
  return block;
}

static struct block *take_large(size_t room) {
  if (!heap.spare_large && !(heap.spare_large = new_notes(1)))
    return 0;
  struct chunk *chunk = heap.spare_large;
  if (!fill(chunk, (room + GRAIN - 1) & -(size_t)GRAIN))
    return 0;
  heap.spare_large = chunk->next_spare;
  chunk->slot = chunk->length;
  chunk->used = 1;
  chunk->blocks[0].hidden = -chunk->base;
  return &chunk->blocks[0];
}

/* Where the slot of BLOCK begins in CHUNK. */
static word slot_begin(const struct chunk *chunk, const struct block *block) {
  return chunk->base + (block - chunk->blocks) * chunk->slot;
}

/* ALIGNMENT is a power of two. */
static void *allocate(size_t size, size_t alignment) {
  if (alignment < GAP)
    alignment = GAP;
  struct block *block = 0;
  word start = 0;
  if (size < PTRDIFF_MAX / 2 && alignment < PTRDIFF_MAX / 2) {
    const size_t room = alignment + size + 1;
    lock();
    if ((block = room <= LARGEST_SLOT ? take_small(room) : take_large(room))) {
      start = (slot_begin(chunk_at(start_of(block)), block) + alignment) &
              -(word)alignment;
      *block = (struct block){-start, size, 0, 0, LIVE, 0};
    }
    unlock();
  }
  if (!block)
    errno = ENOMEM;
  return (void *)start;
}

/* The slot of the block that has waited longest may be used again. */
static void end_waiting(void) {
  struct block *block = heap.oldest;
  struct chunk *chunk = chunk_at(start_of(block));
  heap.oldest = block->next;
  heap.waiting -= chunk->slot;
  if (chunk->inverse) {
    size_t slot;
    struct block **spare = &heap.sizes[size_for(chunk->slot, &slot)].spare;
    block->next = *spare;
    *spare = block;
    return;
  }
  block->state = UNUSED;
  enter(chunk->base, chunk->length, 0);
  unmap(chunk->base, chunk->length);
  chunk->next_spare = heap.spare_large;
  heap.spare_large = chunk;
}

/* What woven code has been told is no block. */
OF_THREAD word told_of;

/* Of transver_rt.c, or of any unit. */
__attribute__((weak)) void __transver_violation(const char *where);

/* The block at AT that is to be freed or resized; null, and a violation, if there is none. */
static struct block *block_to_end(word at) {
  struct block *block = slot_at(at);
  if (block && block->state == LIVE && start_of(block) == at)
    return block;
  if (block && told_of != at && __transver_violation)
    __transver_violation("transver: code that is not woven frees what is no "
                         "block, or is freed already");
  told_of = 0;
  return 0;
}

static void release(struct block *block) {
  lock();
  if (block->state == LIVE) {
    block->state = FREED;
    block->next = 0;
    *(heap.oldest ? &heap.youngest->next : &heap.oldest) = block;
    heap.youngest = block;
    heap.waiting += chunk_at(start_of(block))->slot;
    while (heap.waiting > MOST_WAITING)
      end_waiting();
  }
  unlock();
}

/* A program may bring some of these functions itself, and get the real work from the C library. Then all
 * the rest has to be the C library's, too. */
static int is_in_charge(void);
static int is_hidden;
__attribute__((weak)) void *__libc_malloc(size_t),
    *__libc_calloc(size_t, size_t), *__libc_realloc(void *, size_t),
    *__libc_memalign(size_t, size_t), __libc_free(void *);
#define DEFERS_TO(function) (function && !is_in_charge())

static void *own_malloc(size_t size) {
  return DEFERS_TO(__libc_malloc) ? __libc_malloc(size) : allocate(size, GAP);
}

static void own_free(void *at) {
  if (!at)
    return;
  if (!slot_at((word)at) && DEFERS_TO(__libc_free)) {
    __libc_free(at);
    return;
  }
  struct block *block = block_to_end((word)at);
  if (block)
    release(block);
}

static void *own_calloc(size_t count, size_t each) {
  if (DEFERS_TO(__libc_calloc))
    return __libc_calloc(count, each);
  size_t size;
  void *at = allocate(
      __builtin_mul_overflow(count, each, &size) ? SIZE_MAX : size, GAP);
  return at && size < LARGEST_SLOT ? memset(at, 0, size)
                                   : at; /* larger ones are new pages */
}

static void *own_realloc(void *at, size_t size) {
  if (!slot_at((word)at) && DEFERS_TO(__libc_realloc))
    return __libc_realloc(at, size);
  if (!at)
    return allocate(size, GAP);
  struct block *block = block_to_end((word)at);
  if (!block)
    return errno = ENOMEM, (void *)0;
  /* A block moves, so that old pointers are found out; a large one not for each byte that it grows by. */
  const struct chunk *chunk = chunk_at((word)at);
  if (block->size >= 4096 && size >= block->size &&
      size < slot_begin(chunk, block) + chunk->slot - (word)at) {
    block->size = size;
    return at;
  }
  void *moved = size ? own_malloc(size) : 0;
  if (moved)
    memcpy(moved, at, size < block->size ? size : block->size);
  if (moved || !size)
    release(block);
  return moved;
}

static void *own_memalign(size_t alignment, size_t size) {
  if (DEFERS_TO(__libc_memalign))
    return __libc_memalign(alignment, size);
  size_t power = GAP;
  while (power && power < alignment)
    power *= 2;
  return power ? allocate(size, power) : (errno = EINVAL, (void *)0);
}

#define REPLACES(own) API __attribute__((weak, alias(#own)))
REPLACES(own_malloc) void *malloc(size_t);
REPLACES(own_free) void free(void *);
REPLACES(own_calloc) void *calloc(size_t, size_t);
REPLACES(own_realloc) void *realloc(void *, size_t);
REPLACES(own_memalign) void *memalign(size_t, size_t);
REPLACES(own_memalign) void *aligned_alloc(size_t, size_t);

API __attribute__((weak)) int posix_memalign(void **into, size_t alignment,
                                             size_t size) {
  if (alignment < sizeof(void *) || alignment & (alignment - 1))
    return EINVAL;
  const int error = errno;
  void *at = own_memalign(alignment, size);
  errno = error;
  return at ? (*into = at, 0) : ENOMEM;
}
API __attribute__((weak)) void *valloc(size_t size) {
  return own_memalign(getpagesize(), size);
}
API __attribute__((weak)) void *pvalloc(size_t size) {
  const size_t page = getpagesize();
  return own_memalign(page, size > SIZE_MAX - page
                                ? SIZE_MAX
                                : (size + page - 1) / page * page);
}
API __attribute__((weak)) size_t malloc_usable_size(void *at) {
  const struct block *block = slot_at((word)at);
  return block ? block->size : 0;
}

static int is_in_charge(void) {
  /* (The compiler must not answer this: the linker does.) */
  static void (*const volatile used[])(void) = {
      (void (*)(void))malloc, (void (*)(void))free, (void (*)(void))calloc,
      (void (*)(void))realloc};
  return !is_hidden && used[0] == (void (*)(void))own_malloc &&
         used[1] == (void (*)(void))own_free &&
         used[2] == (void (*)(void))own_calloc &&
         used[3] == (void (*)(void))own_realloc;
}
