/* SPDX-License-Identifier: Apache-2.0 */
/* The bounds cache, whose layout plugin/shared/BoundsCache.h describes.
 *
 * It only ever says that an access is valid, so an entry may be overwritten or cleared at any time.
 * It must be cleared when its object ends. An entry is one word, and needs no lock. */

enum {
  GRANULE = 1 << BoundsGranuleBits,
  CACHE_ENTRIES = 2 * BoundsLimit / GRANULE,
  REGION = 1 << 16,
  REGIONS = 2 * BoundsLimit / REGION,
  FILL_BYTES = 1024 /* the bytes that are entered after a miss */
};

API word __transver_memory_cache[] = {[BoundsEntries] =
                                          (word)&__transver_memory_cache[BoundsNoEntry],
                                      [BoundsNoEntry] = (word)-1 / 2};

static word *cache; /* null if there is none */

/* Regions that share entries also share these flags, which are never reset. */
static struct region {
  char has_entries, has_frames;
} regions[REGIONS];
static inline struct region *region_at(word at) { return &regions[at / REGION % REGIONS]; }
static inline word *entry_at(word at) { return &cache[at / GRANULE % CACHE_ENTRIES]; }

static void begin_cache(void) {
  /* Leave a small address space to the program. */
  struct rlimit limit;
  if (sizeof(word) < 8 || syscall(SYS_prlimit64, 0L, (long)RLIMIT_AS, 0L, &limit) != 0 ||
      limit.rlim_cur / 16 < CACHE_ENTRIES * sizeof *cache ||
      !(cache = map(CACHE_ENTRIES * sizeof *cache)))
    return;
  __transver_memory_cache[BoundsEntries] = (word)cache;
  __atomic_store_n(&__transver_memory_cache[BoundsMask], CACHE_ENTRIES - 1, __ATOMIC_RELEASE);
}

static inline int is_in_cache_table(word at) {
  return cache && at - (word)cache < CACHE_ENTRIES * sizeof *cache;
}

/* Returns whether the cache knows that the SIZE bytes at AT are in the object that KEY points into.
 */
static inline int is_cached(word key, word at, word size) {
  if (!cache)
    return 0;
  const word position = key + *entry_at(key) - (word)cache;
  return position < BoundsLimit && is_in(key, BoundsLimit - position, at, size);
}

/* Sets the entries of the granules that start in [FROM, TO), for an object that extends to END. The
 * cache must exist, and the regions must be marked. */
static inline void set_entries(word from, word to, word end) {
  const word entry = (word)cache + BoundsLimit - (from + lesser(end - from, BoundsLimit));
  for (word at = (from + GRANULE - 1) & -(word)GRANULE; at < to; at += GRANULE)
    *entry_at(at) = entry;
}

/* Enters [FROM, TO), at most a region, as part of an object that extends to END. */
static inline void remember(word from, word to, word end) {
  if (!cache)
    return;
  if (!region_at(from)->has_entries || !region_at(to)->has_entries)
    region_at(from)->has_entries = region_at(to)->has_entries = 1;
  set_entries(from, to, end);
}

/* Clears the entries for the SIZE bytes at AT. */
static __attribute__((noinline)) void forget(word at, word size) {
  __atomic_thread_fence(__ATOMIC_RELEASE);
  for (word end = at + size, next; cache && at < end; at = next) {
    next = lesser(end, (at | (REGION - 1)) + 1);
    if (region_at(at)->has_entries)
      memset(entry_at(at), 0, ((next - 1) / GRANULE - at / GRANULE + 1) * sizeof *cache);
  }
}

/* Enters the surroundings of KEY in the object [START, END). Returns the end of what was entered,
 * or 0 if that would not help. */
static word remember_around(word key, word start, word end) {
  if (!cache || (key & -(word)GRANULE) < start || key >= end ||
      is_cached(key, key, lesser(end - key, BoundsLimit - FILL_BYTES)))
    return 0;
  const word from = key & -(word)FILL_BYTES, to = lesser(end, from + FILL_BYTES);
  remember(greater(from, start), to, end);
  return to;
}

/* Undoes remember_around(), if another thread has changed the object in the meantime. */
static void forget_around(word key) { forget(key & -(word)FILL_BYTES, FILL_BYTES); }

/* Notes that [LOW, HIGH] is part of a stack. It may have been entered as unknown memory. */
static void mark_stack(word low, word high) {
  for (word at = low & -(word)REGION; at <= high; at += REGION)
    if (!region_at(at)->has_frames || !region_at(at)->has_entries) {
      region_at(at)->has_frames = 1;
      __atomic_thread_fence(__ATOMIC_SEQ_CST);
      forget(at, REGION);
      region_at(at)->has_entries = 1;
    }
}
