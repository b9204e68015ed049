/* SPDX-License-Identifier: Apache-2.0 */
/* Mutates the bytes from which a verification task takes its nondeterministic values (fuzz.c).
 *
 * Such a task often reads hundreds of values and aborts unless each is one of a few small numbers.
 * Some mutations therefore continue a prefix of the input with values from a small random set, as
 * in swarm testing (Groce et al., 2012). */
#ifndef TRANSVER_MUTATE_VALUES_H
#define TRANSVER_MUTATE_VALUES_H

size_t LLVMFuzzerMutate(unsigned char *data, size_t size, size_t capacity);

static unsigned value_seed = 1;
static unsigned pick(size_t count) { return (unsigned)rand_r(&value_seed) % count; }

static size_t mutate_values(unsigned char *data, size_t size, size_t capacity) {
  enum { MAX_CHOSEN = 8 };
  if (size && pick(2))
    return LLVMFuzzerMutate(data, size, capacity);
  unsigned char chosen[MAX_CHOSEN];
  const unsigned count = pick(MAX_CHOSEN), has_constants = pick(2);
  const unsigned least = pick(2), range = 2 + pick(pick(4) ? 5 : SMALL_COUNT - 2);
  for (unsigned i = 0; i < count; i++)
    if (!has_constants)
      chosen[i] = FIRST_SMALL + least + pick(range);
    else if (pick(2)) /* a byte that is true as a Boolean */
      chosen[i] = 1 + 8 * pick(24);
    else
      chosen[i] = size && pick(2) ? data[pick(size)] : pick(SPECIAL_COUNT);
  size = pick(size + 1);
  for (unsigned more = 1u << pick(pick(4) ? 7 : 11); more-- && size < capacity;)
    data[size++] = count ? chosen[pick(count)] : pick(256);
  return size;
}

#ifndef TRANSVER_WORDS
size_t LLVMFuzzerCustomMutator(unsigned char *data, size_t size, size_t capacity, unsigned seed) {
  value_seed = seed;
  return mutate_values(data, size, capacity);
}
#endif

#endif
