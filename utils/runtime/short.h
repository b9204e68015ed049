/* Runs in which the library has written less than it was asked for.
 *
 * `sscanf("5", "%dx%d", &width, &height)` leaves the height without a value. Only MemorySanitizer
 * sees that, and it is shown only the runs that the fuzzer has kept (watched.h). But this run takes the
 * branches that "5x0" takes: if that came first, it is not kept. So each branch counts anew for each
 * call that fell short in the run. The linker leads the calls here (watchCalls() in the driver).
 */
#ifndef TRANSVER_SHORT_H
#define TRANSVER_SHORT_H

#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

/* (The second is also how many more runs may be kept.) */
enum { MOST_SHORTFALLS = 8, SHORT_COUNTERS = 2048 };

/* Those of a run: each is made of the place of a call and of how far it came. */
struct shortfalls {
  unsigned count;
  uint32_t each[MOST_SHORTFALLS];
};

/* Where a run leaves them; null where nobody wants to know. */
static struct shortfalls *shortfalls;

static void fell_short(const void *place, int how_far) {
  if (!shortfalls)
    return;
  const uint32_t which = ((uint32_t)(uintptr_t)place * 31 + (uint32_t)how_far) * 2654435761u >> 8;
  for (unsigned i = 0; i < shortfalls->count; i++)
    if (shortfalls->each[i] == which)
      return;
  if (shortfalls->count < MOST_SHORTFALLS)
    shortfalls->each[shortfalls->count++] = which;
}

/* Tells the fuzzer of a run that had these, and these COUNT counters. */
static void count_anew(const struct shortfalls *had, const unsigned char *counters, size_t count) {
  static volatile unsigned char anew[SHORT_COUNTERS]
      __attribute__((used, aligned(64), section("__libfuzzer_extra_counters")));
  for (size_t at = 0; had->count && at < count; at++)
    for (unsigned i = 0; counters[at] && i < had->count && i < MOST_SHORTFALLS; i++)
      anew[(had->each[i] + at) % SHORT_COUNTERS] = 1;
}

/* COUNT, which the call at PLACE has read by FORMAT. */
static int scanned(const void *place, const char *format, int count) {
  int asked = 0;
  for (; *format; format++)
    if (*format == '%' && format[1])
      asked += !strchr("%*n", *++format);
  if (count < asked)
    fell_short(place, count);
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
      fell_short(__builtin_return_address(0), !!result);                                           \
    return result;                                                                                 \
  }
FILLS(char *, fgets, (char *into, int size, FILE *file), (into, size, file), !result)
FILLS(size_t, fread, (void *into, size_t size, size_t count, FILE *file), (into, size, count, file),
      result < count)
FILLS(ssize_t, read, (int file, void *into, size_t size), (file, into, size), (size_t)result != size)

#endif
