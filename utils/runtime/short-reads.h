/* Treats short reads as new coverage.
 *
 * `sscanf("5", "%dx%d", &width, &height)` leaves `height` uninitialized. Only MemorySanitizer
 * detects that, and it sees only the fuzzer's corpus (corpus-replay.h). But this input covers the
 * same branches as "5x0", so the fuzzer would discard it if it found "5x0" first. Therefore each
 * branch gets an extra counter for each short read in the execution. The driver
 * (engines/Fuzzers.cpp) links these wrappers with --wrap. */
#ifndef TRANSVER_SHORT_READS_H
#define TRANSVER_SHORT_READS_H

#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

/* SHORT_COUNTERS also bounds the number of additional corpus entries. */
enum { MAX_SHORTFALLS = 8, SHORT_COUNTERS = 2048 };

/* The short reads of one execution. Each is a hash of the call site and the amount read. */
struct short_reads {
  unsigned count;
  uint32_t each[MAX_SHORTFALLS];
};

/* Where the current execution records them, or null. */
static struct short_reads *short_reads;

static void note_short_read(const void *place, int how_far) {
  if (!short_reads)
    return;
  const uint32_t which = ((uint32_t)(uintptr_t)place * 31 + (uint32_t)how_far) * 2654435761u >> 8;
  for (unsigned i = 0; i < short_reads->count; i++)
    if (short_reads->each[i] == which)
      return;
  if (short_reads->count < MAX_SHORTFALLS)
    short_reads->each[short_reads->count++] = which;
}

/* Combines the short reads HAD with the execution's COUNT coverage counters into libFuzzer's extra
 * counters. */
static void add_short_read_coverage(const struct short_reads *had, const unsigned char *counters, size_t count) {
  static volatile unsigned char anew[SHORT_COUNTERS]
      __attribute__((used, aligned(64), section("__libfuzzer_extra_counters")));
  for (size_t at = 0; had->count && at < count; at++)
    for (unsigned i = 0; counters[at] && i < had->count && i < MAX_SHORTFALLS; i++)
      anew[(had->each[i] + at) % SHORT_COUNTERS] = 1;
}

/* Returns COUNT, the result of the scanf() call at PLACE, and records it if it is less than FORMAT
 * requests. */
static int scanned(const void *place, const char *format, int count) {
  int conversions = 0;
  for (; *format; format++)
    if (*format == '%' && format[1])
      conversions += !strchr("%*n", *++format);
  if (count < conversions)
    note_short_read(place, count);
  return count;
}

#define SCANS(name, parameters, file)                                                              \
  int __wrap_##name parameters {                                                                   \
    va_list into;                                                                                  \
    va_start(into, format);                                                                        \
    const int count = vfscanf(file, format, into);                                                 \
    va_end(into);                                                                                  \
    return scanned(__builtin_return_address(0), format, count);                                    \
  }
#define BOTH_SCAN(prefix)                                                                          \
  SCANS(prefix##scanf, (const char *format, ...), stdin)                                           \
  SCANS(prefix##fscanf, (FILE *file, const char *format, ...), file)
BOTH_SCAN()
BOTH_SCAN(__isoc99_)
BOTH_SCAN(__isoc23_)

#define FILLS(type, name, parameters, arguments, is_short)                                         \
  type __real_##name parameters;                                                                   \
  type __wrap_##name parameters {                                                                  \
    type result = __real_##name arguments;                                                         \
    if (is_short)                                                                                  \
      note_short_read(__builtin_return_address(0), !!result);                                           \
    return result;                                                                                 \
  }
FILLS(char *, fgets, (char *into, int size, FILE *file), (into, size, file), !result)
FILLS(size_t, fread, (void *into, size_t size, size_t count, FILE *file), (into, size, count, file),
      result < count)
FILLS(ssize_t, read, (int file, void *into, size_t size), (file, into, size), (size_t)result != size)

#endif
