/* SPDX-License-Identifier: Apache-2.0 */
/* The same steps for a verifier, with nondeterministic values. A verifier cannot scan the heap, so
 * this version keeps one object of each type, and only objects that were made from no other object.
 * It does not free its buffers. */
#include "harness-api.h"

#ifndef TV_CALLS
#define TV_CALLS                                                                                   \
  3 /* The length of a sequence. Define TV_SEQUENCE as a list of step numbers to fix the sequence. \
     */
#endif
#ifndef TV_ELEMENTS
#define TV_ELEMENTS 4 /* The maximum length of an input. */
#endif

long long __VERIFIER_nondet_longlong(void);
unsigned char __VERIFIER_nondet_uchar(void);
#ifdef __CPROVER__
#define TV_ASSUME __CPROVER_assume
#else
#define TV_ASSUME(condition) ((condition) ? (void)0 : abort())
#endif

static struct tv_handle {
  void *pointer;
  int flags, is_in_place, is_argument;
} tv_handles[TV_TYPE_COUNT];
static int tv_is_unavailable, tv_argument_count;
static size_t tv_latest_count;

int64_t tv_integer(int64_t least, int64_t most) {
  const int64_t value = __VERIFIER_nondet_longlong();
  TV_ASSUME(least <= value && value <= most);
  return value;
}

uint64_t tv_size(uint64_t most) { return tv_integer(0, TV_ELEMENTS) & most; }
uint64_t tv_flags(uint64_t mask) { return tv_integer(0, INT64_MAX) & mask; }
double tv_real(void) { return tv_integer(INT32_MIN, INT32_MAX) / 4.0; }
size_t tv_count(void) { return tv_latest_count; }

void *tv_object(int type, int flags) {
  struct tv_handle *h = &tv_handles[type];
  tv_argument_count++;
  tv_is_unavailable |=
      !h->pointer || h->is_argument || flags & (TV_PART | TV_STORED | TV_ESCAPES) ||
      (flags & TV_FREED && h->is_in_place) || (h->flags & TV_FINISHED && !(flags & TV_DESTROYED));
  h->is_argument = 1;
  h->flags |= flags;
  return h->pointer;
}

int tv_ready(void) { return !tv_is_unavailable; }
void tv_enter(void) {}
void tv_leave(void) {}
void tv_keep(const void *result) { (void)result; }

void tv_add_object(int type, const void *object, int flags) {
  if (!tv_argument_count && !(flags & (TV_BORROWED | TV_READ_ONLY)))
    tv_handles[type] = (struct tv_handle){(void *)object, 0, flags & TV_IN_PLACE, 0};
}

void *tv_zeroed(size_t size, int flags) {
  (void)flags;
  void *buffer = calloc(1, size);
  TV_ASSUME(buffer != NULL);
  return buffer;
}

static void *tv_data(size_t element_size, int flags, int is_string) {
  const size_t size = (tv_latest_count = tv_integer(0, TV_ELEMENTS)) * element_size;
  uint8_t *buffer = tv_zeroed(size + (flags & TV_GUESSED      ? 4096
                                      : flags & TV_TERMINATED ? element_size
                                                              : 0),
                              0);
  for (size_t i = 0; i < TV_ELEMENTS; i++)
    for (size_t at = i * element_size; at < (i + 1) * element_size; at++)
      if (at < size) {
        const int byte = __VERIFIER_nondet_uchar();
        TV_ASSUME(byte || !is_string);
        buffer[at] = byte;
      }
  return buffer;
}

void *tv_input(size_t element_size, int flags) { return tv_data(element_size, flags, 0); }
void *tv_string(int flags) { return tv_data(1, flags | TV_TERMINATED, 1); }
void *tv_string_or(const void *member, int flags) { return (void)member, tv_string(flags); }
void *tv_output(size_t element_size, int flags) {
  return tv_zeroed((tv_latest_count = tv_integer(1, TV_ELEMENTS)) * element_size,
                   flags & ~TV_NULLABLE);
}
void *tv_element(void) {
  char *element = tv_zeroed(64, 0);
  *element = 'a' + tv_integer(0, 25);
  return element;
}
FILE *tv_stream(int flags) { return (void)flags, tv_is_unavailable = 1, NULL; }
char *tv_path(void) { return tv_is_unavailable = 1, NULL; }

static void tv_run_step(unsigned step) {
  tv_is_unavailable = tv_argument_count = 0;
  tv_steps[step].run();
  for (int i = 0; i < TV_MAX_OBJECT_ARGUMENTS && tv_steps[step].needs[i]; i++) {
    struct tv_handle *h = &tv_handles[tv_steps[step].needs[i]];
    h->is_argument = 0;
    if (h->flags & (TV_FREED | TV_DESTROYED))
      h->pointer = NULL;
  }
}

int main(void) {
#ifdef TV_SEQUENCE
  const unsigned sequence[] = {TV_SEQUENCE};
  for (unsigned i = 0; i < sizeof sequence / sizeof *sequence; i++)
    tv_run_step(sequence[i]);
#else
  for (unsigned step = 0; step < tv_step_count; step++)
    if (tv_steps[step].flags & TV_SETUP)
      tv_run_step(step);
  for (int i = 0; i < TV_CALLS; i++) {
    const unsigned step = tv_integer(0, tv_step_count - 1);
    if (!(tv_steps[step].flags & TV_SETUP))
      tv_run_step(step);
  }
#endif
  return 0;
}
