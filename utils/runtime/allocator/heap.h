/* SPDX-License-Identifier: Apache-2.0 */
/* A replacement for malloc() that maps any address to its allocation in constant time.
 *
 * Memory is obtained in chunks aligned to 64 KiB, and a two-level table maps an address to its
 * chunk. A chunk has slots of one size, so a division yields the slot. An allocation has a redzone
 * on both sides within its slot, so its past-the-end address belongs to no other allocation.
 * Metadata is stored separately, where the program's faults cannot corrupt it. A freed slot is
 * quarantined before reuse, and accesses are detected during that time. */

enum {
  GRAIN_BITS = 16,
  GRAIN = 1 << GRAIN_BITS,
  REDZONE = 16, /* redzone before an allocation; also the minimum alignment */
  LARGEST_SLOT = 128 << 10,
  SIZES = 64,
  QUARANTINE_BYTES = 32 << 20 /* size of the quarantine in bytes */
};

enum state { UNUSED, LIVE, FREED };

struct block {
  word hidden; /* the address, negated so that leak detection ignores it */
  size_t size; /* the requested size */
  const char *place; /* the allocation site in instrumented code, or null */
  struct block *next; /* in the quarantine, a free list or the scan worklist */
  unsigned char state, is_reached;
};
static inline word start_of(const struct block *block) { return -block->hidden; }

struct chunk {
  word base;
  size_t length, slot;
  /* The reciprocal 2^40 / slot, for fast division, or 0 if the chunk holds a single allocation. */
  uint64_t inverse;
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
  size_t quarantined;
  char *metadata; /* arena for chunk metadata */
  size_t metadata_left;
} heap;

static inline struct chunk *chunk_at(word at) {
  const uint64_t high = (uint64_t)at >> 32;
  struct chunk **table = high < sizeof heap.tables / sizeof *heap.tables ? heap.tables[high] : 0;
  return table ? table[(uint32_t)at >> GRAIN_BITS] : 0;
}

/* Returns the metadata of the slot that contains AT, or null if AT is not in the heap. */
static inline struct block *slot_at(word at) {
  struct chunk *chunk = chunk_at(at);
  return chunk ? &chunk->blocks[(at - chunk->base) * chunk->inverse >> 40] : 0;
}

/* Enters KEY into the bounds cache if it points into BLOCK, which was just seen to be live. */
static void remember_block(word key, const struct block *block) {
  if (!remember_around(key, start_of(block), start_of(block) + block->size))
    return;
  __atomic_thread_fence(__ATOMIC_SEQ_CST);
  if (block->state != LIVE)
    forget_around(key);
}

/* Maps the LENGTH bytes at BASE to CHUNK in the table. Returns 0 if out of memory. */
static int enter(word base, size_t length, struct chunk *chunk) {
  for (word at = base; at - base < length; at += GRAIN) {
    const uint64_t high = (uint64_t)at >> 32;
    if (high >= sizeof heap.tables / sizeof *heap.tables)
      return 0;
    if (!heap.tables[high] && !(heap.tables[high] = map(sizeof chunk << (32 - GRAIN_BITS))))
      return 0;
    heap.tables[high][(uint32_t)at >> GRAIN_BITS] = chunk;
  }
  return 1;
}

/* Allocates the metadata of a chunk with COUNT slots. It is never freed, so readers need no lock.
 */
static struct chunk *new_metadata(unsigned count) {
  const size_t size = (sizeof(struct chunk) + count * sizeof(struct block) + 15) / 16 * 16;
  if (size > heap.metadata_left) {
    const size_t more = size + (1 << 20);
    char *metadata = map(more);
    if (!metadata)
      return 0;
    heap.metadata = metadata;
    heap.metadata_left = more;
  }
  struct chunk *chunk = (struct chunk *)(heap.metadata + (heap.metadata_left -= size));
  chunk->count = count;
  chunk->next = heap.all;
  return heap.all = chunk;
}

/* Maps LENGTH bytes, a multiple of GRAIN, for CHUNK. Returns 0 if out of memory. */
static int fill(struct chunk *chunk, size_t length) {
  /* Use the highest aligned address: it adjoins the previous chunk, so the kernel merges the
   * mappings. */
  const word got = (word)map(length + GRAIN), base = (got + GRAIN) & -(word)GRAIN;
  if (!got)
    return 0;
  unmap(got, base - got);
  unmap(base + length, got + GRAIN - base);
  forget(base, length); /* the program may have had a mapping here */
  chunk->base = base;
  chunk->length = length;
  if (enter(base, length, chunk))
    return 1;
  enter(base, length, 0);
  unmap(base, length);
  return 0;
}

/* Returns the smallest size class for CAPACITY bytes and stores its slot size in *SLOT. There are
 * four classes per power of two. */
static unsigned size_for(size_t capacity, size_t *slot) {
  if (capacity <= 256)
    return (*slot = (capacity + 15) / 16 * 16) / 16;
  const unsigned shift = 29 - __builtin_clz((unsigned)capacity - 1);
  *slot = (((capacity - 1) >> shift) + 1) << shift;
  return 17 + 4 * (shift - 6) + (*slot >> shift) - 5;
}

static struct block *take_small(size_t capacity) {
  size_t slot;
  const unsigned size = size_for(capacity, &slot);
  struct block *block = heap.sizes[size].spare;
  if (block) {
    heap.sizes[size].spare = block->next;
    return block;
  }
  struct chunk *chunk = heap.sizes[size].fresh;
  if (!chunk || chunk->used + 1 >= chunk->count) {
    const size_t length = (8 * slot + 2 * GRAIN - 1) & -(size_t)GRAIN;
    if (!(chunk = new_metadata(length / slot + 1)))
      return 0;
    chunk->slot = slot;
    chunk->inverse = ((uint64_t)1 << 40) / slot + 1;
    chunk->used = 1; /* leave slot 0 unused, to detect underflows */
    if (!fill(chunk, length))
      return 0;
    heap.sizes[size].fresh = chunk;
  }
  block = &chunk->blocks[chunk->used];
  block->hidden = -(chunk->base + chunk->used++ * slot);
  return block;
}

static struct block *take_large(size_t capacity) {
  if (!heap.spare_large && !(heap.spare_large = new_metadata(1)))
    return 0;
  struct chunk *chunk = heap.spare_large;
  if (!fill(chunk, (capacity + GRAIN - 1) & -(size_t)GRAIN))
    return 0;
  heap.spare_large = chunk->next_spare;
  chunk->slot = chunk->length;
  chunk->used = 1;
  chunk->blocks[0].hidden = -chunk->base;
  return &chunk->blocks[0];
}

/* Returns the address of BLOCK's slot in CHUNK. */
static word slot_begin(const struct chunk *chunk, const struct block *block) {
  return chunk->base + (block - chunk->blocks) * chunk->slot;
}

/* ALIGNMENT must be a power of two. */
static void *allocate(size_t size, size_t alignment) {
  if (alignment < REDZONE)
    alignment = REDZONE;
  struct block *block = 0;
  word start = 0;
  if (size < PTRDIFF_MAX / 2 && alignment < PTRDIFF_MAX / 2) {
    const size_t capacity = alignment + size + 1;
    lock();
    if ((block = capacity <= LARGEST_SLOT ? take_small(capacity) : take_large(capacity))) {
      start = (slot_begin(chunk_at(start_of(block)), block) + alignment) & -(word)alignment;
      *block = (struct block){-start, size, 0, 0, LIVE, 0};
      remember(start, start + lesser(size, FILL_BYTES), start + size);
    }
    unlock();
  }
  if (!block)
    errno = ENOMEM;
  return (void *)start;
}

/* Releases the oldest slot in the quarantine for reuse. */
static void release_oldest(void) {
  struct block *block = heap.oldest;
  struct chunk *chunk = chunk_at(start_of(block));
  heap.oldest = block->next;
  heap.quarantined -= chunk->slot;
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

/* The last address for which __transver_memory_has() returned 0. Instrumented code reports that
 * violation itself. */
THREAD_LOCAL word last_rejected;

/* Defined by the runtime library or by an instrumented translation unit. */
__attribute__((weak)) void __transver_violation(const char *where);

/* Returns the live allocation that starts at AT, for free() or realloc(). If there is none,
 * reports a violation and returns null. */
static struct block *block_to_end(word at) {
  struct block *block = slot_at(at);
  if (block && block->state == LIVE && start_of(block) == at)
    return block;
  if (block && last_rejected != at && __transver_violation)
    __transver_violation("transver: uninstrumented code frees a pointer that "
                         "is not a live allocation");
  last_rejected = 0;
  return 0;
}

static void release(struct block *block) {
  lock();
  if (block->state == LIVE) {
    block->state = FREED;
    forget(start_of(block), block->size);
    block->next = 0;
    *(heap.oldest ? &heap.youngest->next : &heap.oldest) = block;
    heap.youngest = block;
    heap.quarantined += chunk_at(start_of(block))->slot;
    while (heap.quarantined > QUARANTINE_BYTES)
      release_oldest();
  }
  unlock();
}

/* A program may define some allocation functions itself on top of the C library's. The others must
 * then defer to the C library too. */
static int is_active_allocator(void);
static int is_hidden;
__attribute__((weak)) void *__libc_malloc(size_t), *__libc_calloc(size_t, size_t),
    *__libc_realloc(void *, size_t), *__libc_memalign(size_t, size_t), __libc_free(void *);
#define DEFERS_TO(function) (function && !is_active_allocator())

static void *own_malloc(size_t size) {
  return DEFERS_TO(__libc_malloc) ? __libc_malloc(size) : allocate(size, REDZONE);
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
  void *at = allocate(__builtin_mul_overflow(count, each, &size) ? SIZE_MAX : size, REDZONE);
  return at && size < LARGEST_SLOT
             ? memset(at, 0, size)
             : at; /* larger allocations use fresh pages, which are already zero */
}

static void *own_realloc(void *at, size_t size) {
  if (!slot_at((word)at) && DEFERS_TO(__libc_realloc))
    return __libc_realloc(at, size);
  if (!at)
    return allocate(size, REDZONE);
  struct block *block = block_to_end((word)at);
  if (!block)
    return errno = ENOMEM, (void *)0;
  /* Move the allocation so that stale pointers are detected. Large allocations grow in place, to
   * avoid quadratic copying. */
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
  size_t power = REDZONE;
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

API __attribute__((weak)) int posix_memalign(void **into, size_t alignment, size_t size) {
  if (alignment < sizeof(void *) || alignment & (alignment - 1))
    return EINVAL;
  const int error = errno;
  void *at = own_memalign(alignment, size);
  errno = error;
  return at ? (*into = at, 0) : ENOMEM;
}
API __attribute__((weak)) void *valloc(size_t size) { return own_memalign(getpagesize(), size); }
API __attribute__((weak)) void *pvalloc(size_t size) {
  const size_t page = getpagesize();
  return own_memalign(page, size > SIZE_MAX - page ? SIZE_MAX : (size + page - 1) / page * page);
}
API __attribute__((weak)) size_t malloc_usable_size(void *at) {
  const struct block *block = slot_at((word)at);
  return block ? block->size : 0;
}

static int is_active_allocator(void) {
  /* Volatile, so that these comparisons reflect the linker's choice and are not folded. */
  static void (*const volatile used[])(void) = {(void (*)(void))malloc, (void (*)(void))free,
                                                (void (*)(void))calloc, (void (*)(void))realloc};
  return !is_hidden && used[0] == (void (*)(void))own_malloc &&
         used[1] == (void (*)(void))own_free && used[2] == (void (*)(void))own_calloc &&
         used[3] == (void (*)(void))own_realloc;
}
