/* SPDX-License-Identifier: Apache-2.0 */
/* Mutates the part of an input that the code has compared (input-to-state correspondence;
 * Aschermann et al., "Redqueen", NDSS 2019). The part becomes the other operand, or a boundary
 * value.
 *
 * This replaces libFuzzer's tracing of integers, which searches for an operand at the
 * width of the comparison. In unoptimized code that is at least the width of int, so libFuzzer
 * misses the fields of one and two bytes. For strings, libFuzzer keeps only the latest few
 * operands, and cannot replace a word by one of another length. */

enum { COMPARISON_BITS = 12 };

/* The latest operands at each place, by a hash of its address. */
static struct comparison {
  uint64_t seen, other;
  uint32_t code, execution;
  enum { WITH_VARIABLE, WITH_CONSTANT, WITH_CASES, WITH_STRING } kind;
  /* A search through a table compares many values at one place. One of the COUNT comparisons of
   * the execution is kept, by reservoir sampling. */
  uint32_t count;
  uint64_t sampled_seen, sampled_other;
} comparisons[1 << COMPARISON_BITS];
/* Clang's table for each switch: the number of cases, their width, and their values. */
static const uint64_t *cases_at[1 << COMPARISON_BITS];
static uint16_t compared[1 << COMPARISON_BITS]; /* The entries of the latest execution. */
static unsigned compared_count, execution_number;
static uint64_t comparison_total; /* A reproducible measure of the latest execution's length. */

static void forget_comparisons(void) {
  comparison_total = compared_count = 0;
  execution_number++;
}

static unsigned slot_of(uint32_t code) { return code * 0x9e3779b1u >> (32 - COMPARISON_BITS); }

/* A lossy set of the places and values at which two variables were equal. */
static uint32_t matches[1 << 16];

static uint64_t hash_match(uint32_t code, uint64_t value) { return mix(mix(0, code), value); }

/* Returns true if this comparison becomes the sample of its place. */
static inline int log_comparison(const void *caller, int kind, uint64_t seen, uint64_t other) {
  const uint32_t code = (uintptr_t)caller, index = slot_of(code);
  comparison_total++;
  if (kind == WITH_VARIABLE && seen == other && seen > UINT8_MAX)
    matches[hash_match(code, seen) >> 48] = hash_match(code, seen);
  struct comparison *c = &comparisons[index];
  if (c->execution != execution_number)
    compared[compared_count++ % (1 << COMPARISON_BITS)] = index;
  if (c->execution != execution_number || c->code != code)
    *c = (struct comparison){.code = code, .execution = execution_number, .kind = kind};
  c->seen = seen, c->other = other;
  static uint64_t random;
  random = random * 6364136223846793005u + 1;
  if ((random >> 32) * ++c->count >> 32)
    return 0;
  c->sampled_seen = seen, c->sampled_other = other;
  return 1;
}

/* Sign extension lets a small negative operand match a narrow field. */
#define LOG_COMPARISONS(bytes, type)                                              \
  void __wrap___sanitizer_cov_trace_cmp##bytes(u##type a, u##type b) {            \
    log_comparison(__builtin_return_address(0), WITH_VARIABLE, (type)a, (type)b); \
  }                                                                               \
  void __wrap___sanitizer_cov_trace_const_cmp##bytes(u##type a, u##type b) {      \
    log_comparison(__builtin_return_address(0), WITH_CONSTANT, (type)b, (type)a); \
  }
LOG_COMPARISONS(1, int8_t)
LOG_COMPARISONS(2, int16_t)
LOG_COMPARISONS(4, int32_t)
LOG_COMPARISONS(8, int64_t)

void __wrap___sanitizer_cov_trace_switch(uint64_t value, const uint64_t *cases) {
  cases_at[slot_of((uintptr_t)__builtin_return_address(0))] = cases;
  log_comparison(__builtin_return_address(0), WITH_CASES, value, 0);
}

/* The sampled operands of each comparison of strings or memory. */
static struct operand {
  uint8_t size, bytes[31];
} operands_at[1 << COMPARISON_BITS][2];

static void copy_operand(struct operand *to, const uint8_t *from, size_t limit, int is_string) {
  /* The comparison may have stopped at the first byte, so the next page may not exist. */
  const size_t in_page = 4096 - (uintptr_t)from % 4096;
  limit = limit < in_page ? limit : in_page;
  for (to->size = 0; to->size < limit && to->size < sizeof to->bytes; to->size++)
    if (!(to->bytes[to->size] = from[to->size]) && is_string)
      return;
}

/* The functions with two parameters ignore the third. */
#define LOG_STRINGS(name, limit, is_string)                                             \
  int __real_##name(const void *, const void *, size_t);                                \
  int __wrap_##name(const void *a, const void *b, size_t size) {                        \
    const int result = __real_##name(a, b, size);                                       \
    const void *caller = __builtin_return_address(0);                                   \
    if (result && is_in_library(caller) && log_comparison(caller, WITH_STRING, 0, 0)) { \
      struct operand *pair = operands_at[slot_of((uintptr_t)caller)];                   \
      copy_operand(&pair[0], a, limit, is_string);                                      \
      copy_operand(&pair[1], b, limit, is_string);                                      \
    }                                                                                   \
    return result;                                                                      \
  }
LOG_STRINGS(strcmp, SIZE_MAX, 1)
LOG_STRINGS(strcasecmp, SIZE_MAX, 1)
LOG_STRINGS(strncmp, size, 1)
LOG_STRINGS(strncasecmp, size, 1)
LOG_STRINGS(memcmp, size, 0)

/* INDEX is below compared_count. */
static const struct comparison *latest_comparison(unsigned index) {
  return &comparisons[compared[index % (1 << COMPARISON_BITS)]];
}

/* The addresses of the function that the current walk aims at (schedule.h). */
static struct {
  uint32_t begin, size;
} focus;

/* Returns a random comparison of the latest execution in that function, or NULL. */
static const struct comparison *pick_in_focus(void) {
  const struct comparison *picked = NULL;
  for (unsigned i = 0, total = 0; focus.size && i < compared_count; i++) {
    const struct comparison *c = latest_comparison(i);
    const unsigned weight = c->kind == WITH_CASES ? 8 : 1;
    if (c->code - focus.begin < focus.size && tv_random(total += weight) < weight)
      picked = c;
  }
  return picked;
}

/* Prefers the comparisons that have been chosen rarely, which are usually the deep ones, and those
 * in focus. */
static struct comparison pick_comparison(void) {
  static uint32_t uses[1 << 16];
  const struct comparison *near = tv_random(2) ? pick_in_focus() : NULL;
  if (near)
    return *near;
  uint32_t *least = NULL;
  struct comparison best = {0};
  for (unsigned tries = 2 << tv_random(5); tries--;) {
    const struct comparison *c = latest_comparison(tv_random(compared_count));
    uint32_t *own = &uses[c->code * 0x9e3779b1u >> 16];
    if (!least || *own < *least)
      least = own, best = *c;
  }
  *least += best.kind >= WITH_CASES ? 1 : 4;
  return best;
}

static int fits_in(uint64_t value, unsigned bytes) {
  return bytes == 8 || value >> 8 * bytes == 0 || (int64_t)value >> (8 * bytes - 1) == -1;
}

/* Replaces OLD_SIZE bytes in the data of FIELD. The result is valid until the next call. */
static int replace_range(struct tv_field *field, size_t at, size_t old_size, const uint8_t *text,
                         size_t size) {
  static uint8_t data[TV_MAX_DATA];
  if (field->size - old_size + size > sizeof data)
    return 0;
  memcpy(data, field->data, at);
  memcpy(data + at, text, size);
  memcpy(data + at + size, field->data + at + old_size, field->size - at - old_size);
  *field = (struct tv_field){field->number & ~(uint64_t)0xff, data, field->size - old_size + size};
  return 1;
}

/* Replaces the first occurrence of OLD from the offset START on, cyclically. Returns 0 if there is
 * none. */
static int replace_bytes(struct tv_field *field, size_t start, const uint8_t *old, size_t old_size,
                         const uint8_t *text, size_t size) {
  if (field->size < old_size)
    return 0;
  /* libFuzzer would add the arguments of memmem() to its dictionary. */
  const size_t places = field->size - old_size + 1;
  for (size_t left = places, at = start % places; left--; at = at + 1 < places ? at + 1 : 0) {
    size_t same = 0;
    while (same < old_size && field->data[at + same] == old[same])
      same++;
    if (same == old_size)
      return replace_range(field, at, old_size, text, size);
  }
  return 0;
}

static int replace_digits(struct tv_field *field, size_t start, const char *format, long long seen,
                          long long wanted) {
  uint8_t old[24], text[24];
  return replace_bytes(field, start, old, sprintf((char *)old, format, seen), text,
                       sprintf((char *)text, format, wanted));
}

/* Tries both byte orders. */
static int replace_binary(struct tv_field *field, size_t start, unsigned bytes, uint64_t seen,
                          uint64_t wanted) {
  uint8_t old[8], text[8];
  for (unsigned order = tv_random(2), left = bytes > 1 ? 2 : 1; left--; order ^= 1) {
    tv_store_integer(old, seen, bytes, order);
    tv_store_integer(text, wanted, bytes, order);
    if (replace_bytes(field, start, old, bytes, text, bytes))
      return 1;
  }
  return 0;
}

/* Replaces SEEN in the data of FIELD. A wide match is the least likely to be a coincidence. */
static int replace_integer(struct tv_field *field, size_t start, uint64_t seen, uint64_t wanted,
                           int wants_boundary) {
  if (!tv_random(6))
    return replace_digits(field, start, "%lld", seen,
                          wants_boundary ? tv_boundary(4 << tv_random(2)) : wanted);
  for (unsigned bytes = 8; bytes && fits_in(seen, bytes); bytes /= 2) {
    if (!wants_boundary && !fits_in(wanted, bytes))
      break;
    if (bytes > 1 && fits_in(seen, bytes / 2) && !tv_random(3))
      continue;
    if (replace_binary(field, start, bytes, seen, wants_boundary ? tv_boundary(bytes) : wanted))
      return 1;
  }
  return 0;
}

/* Replaces one operand of PAIR by the other, in an argument of SEQUENCE that contains it. */
static int replace_operand(struct tv_sequence *sequence, const struct operand pair[2]) {
  for (unsigned tries = 0, side = tv_random(2); tries < 2 * sequence->count; tries++, side ^= 1) {
    struct tv_call *call = &sequence->calls[sequence->count - 1 - tries / 2];
    /* A program's command line is its last field. A word in its file may be a coincidence. */
    for (size_t i = pair[side].size ? strlen(call->step->fields) : 0; i--;)
      if (tv_random(4) && replace_bytes(&call->fields[i], tv_random(TV_MAX_DATA), pair[side].bytes,
                                        pair[side].size, pair[!side].bytes, pair[!side].size))
        return 1;
  }
  return 0;
}

/* The caller of repair_checksum() counts the successes. */
struct checksum_site {
  uint32_t attempts, successes;
};

/* Looks for a failed comparison with a part of the input that has passed it before, and updates
 * that part. SEQUENCE must be the one that has just run. Returns NULL if it is unchanged. */
static struct checksum_site *repair_checksum(struct tv_sequence *sequence) {
  static struct checksum_site sites[1 << 16];
  struct tv_field *data = tv_pick_field(sequence, "d");
  for (unsigned i = 0; data && i < 2 * compared_count; i++) {
    const struct comparison *c = latest_comparison(i / 2);
    const uint64_t stored = i % 2 ? c->seen : c->other, computed = i % 2 ? c->other : c->seen;
    if (c->kind != WITH_VARIABLE || stored == computed || stored <= UINT8_MAX)
      continue;
    const uint64_t hash = hash_match(c->code, stored);
    struct checksum_site *site = &sites[c->code * 0x9e3779b1u >> 16];
    if (matches[hash >> 48] != (uint32_t)hash ||
        (site->attempts > 16 * (1 + site->successes) && tv_random(64)))
      continue;
    site->attempts++;
    unsigned bytes = 2;
    while (!fits_in(stored, bytes) || !fits_in(computed, bytes))
      bytes *= 2;
    if (replace_digits(data, 0, "%llo", stored, computed) ||
        replace_binary(data, tv_random(TV_MAX_DATA), bytes, stored, computed))
      return site;
  }
  return NULL;
}

/* SEQUENCE should be the one that has just run. Prefers the data near CURSOR, which may point
 * anywhere. Returns 0 if SEQUENCE is unchanged. */
static int mutate_compared(struct tv_sequence *sequence, const uint8_t *cursor) {
  for (unsigned tries = compared_count ? 4 : 0; tries--;) {
    struct comparison c = pick_comparison();
    if (c.kind == WITH_STRING) {
      if (replace_operand(sequence, operands_at[slot_of(c.code)]))
        return 1;
      continue;
    }
    if (c.count > 1 && tv_random(2))
      c.seen = c.sampled_seen, c.other = c.sampled_other;
    const uint64_t *cases = cases_at[slot_of(c.code)];
    if (c.kind == WITH_CASES && cases && cases[0])
      c.other = cases[2 + tv_random(cases[0])];
    else if (c.kind == WITH_VARIABLE && tv_random(2))
      c = (struct comparison){.seen = c.other, .other = c.seen};
    if (c.seen == c.other || (c.kind != WITH_CASES && !tv_random(3)))
      c.other += tv_random(2) ? 1 : -1;
    struct tv_field *number = tv_pick_field(sequence, "i"), *data = tv_pick_field(sequence, "d");
    /* Zero is too common to identify a field. */
    if (!c.seen && tries && tv_random(4))
      continue;
    if (number && (!data || ((uint8_t)number->number == (uint8_t)c.seen && tv_random(2)))) {
      number->number = tv_random(4) ? c.other : number->number + c.other - c.seen;
      return 1;
    }
    if (!data)
      continue;
    /* A string that is only a separator, such as "/", is a boundary case. */
    if (c.kind == WITH_CONSTANT && c.other - ' ' < 96 && data->size && data->size < 256 &&
        !tv_is_binary(*data) && !tv_random(8))
      return replace_range(data, 0, data->size, &(uint8_t){c.other}, 1);
    size_t start = (uintptr_t)cursor - (uintptr_t)data->data + tv_random(16) - 12;
    if (start >= data->size || !tv_random(3))
      start = tv_random(TV_MAX_DATA);
    if (replace_integer(data, start, c.seen, c.other, c.kind != WITH_CASES && !tv_random(3)))
      return 1;
  }
  return 0;
}
