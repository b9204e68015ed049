/* SPDX-License-Identifier: Apache-2.0 */
/* Restores the library's global variables (common/sections.h) after an execution. Programs have
 * megabytes of zero-initialized tables and buffers, of which one execution touches little. */

extern __attribute__((weak)) char __start_transver_data[], __stop_transver_data[],
    __start_transver_bss[], __stop_transver_bss[];
static struct section {
  char *begin, *end, *initial;
} sections[] = {{__start_transver_data, __stop_transver_data, NULL},
                {__start_transver_bss, __stop_transver_bss, NULL}};
#define FOR_SECTIONS(s) for (struct section *s = sections; s < sections + 2; s++)

/* The sections contain red zones, which the sanitizer's functions would report. */
static void *(*uninstrumented_memcpy)(void *, const void *, size_t);
static int (*uninstrumented_memcmp)(const void *, const void *, size_t);

/* The whole pages of transver_bss, if there are many. Only resident ones are restored. */
static struct {
  char *begin;
  size_t size, count;
  unsigned char *is_resident, *is_zero;
} pages;

static void save_variables(void) {
  enum { MIN_PAGES = 32 };
  uninstrumented_memcpy = (void *(*)(void *, const void *, size_t))dlsym(RTLD_NEXT, "memmove");
  uninstrumented_memcmp = (int (*)(const void *, const void *, size_t))dlsym(RTLD_NEXT, "memcmp");
  FOR_SECTIONS(s) {
    s->initial = uninstrumented_memcpy(malloc(s->end - s->begin), s->begin, s->end - s->begin);
  }
  pages.size = sysconf(_SC_PAGESIZE);
  pages.begin = sections[1].begin;
  if ((size_t)(sections[1].end - pages.begin) < MIN_PAGES * pages.size)
    return;
  pages.begin += -(uintptr_t)pages.begin % pages.size;
  pages.count = (sections[1].end - pages.begin) / pages.size;
  pages.is_resident = malloc(pages.count);
  pages.is_zero = malloc(pages.count);
  for (size_t i = 0; i < pages.count; i++) {
    const char *page = pages.begin + i * pages.size;
    pages.is_zero[i] = !*page && !uninstrumented_memcmp(page, page + 1, pages.size - 1);
  }
}

static void restore_range(const struct section *s, char *begin, const char *end) {
  uninstrumented_memcpy(begin, s->initial + (begin - s->begin), end - begin);
}

static void restore_variables(void) {
  static unsigned calls;
  const struct section *zeroed = &sections[1];
  restore_range(sections, sections->begin, sections->end);
  restore_range(zeroed, zeroed->begin, pages.begin);
  restore_range(zeroed, pages.begin + pages.count * pages.size, zeroed->end);
  if (pages.count && mincore(pages.begin, pages.count * pages.size, pages.is_resident))
    memset(pages.is_resident, 1, pages.count);
  /* Releasing the pages each time would cost more in page faults than it saves. It also resets a
   * page that was swapped out during an execution. */
  const int releases =
      calls++ % 128 == 0 && !madvise(pages.begin, pages.count * pages.size, MADV_DONTNEED);
  for (size_t i = 0; i < pages.count; i++) {
    char *page = pages.begin + i * pages.size;
    if (releases ? !pages.is_zero[i] : pages.is_resident[i] & 1)
      restore_range(zeroed, page, page + pages.size);
  }
}
