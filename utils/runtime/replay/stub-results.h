/* SPDX-License-Identifier: Apache-2.0 */
/* Part of transver_rt.c. Decides whether a violation is real although it involves memory returned
 * by the stub of an undefined function. It is real if it depends only on the result being an
 * allocation: the program never reads the contents, frees it, and then uses it again.
 *
 * The check is a replay under AddressSanitizer with the option `unread=1`. The nondeterministic
 * values that stubs use are not logged, and their results are poisoned. If the first fault is a
 * use after free or a double free of such a result, the line `misused` is logged. */

extern void __asan_poison_memory_region(const volatile void *, size_t) __attribute__((weak));
extern void __asan_set_error_report_callback(void (*)(const char *)) __attribute__((weak));
extern void *__asan_get_report_address(void) __attribute__((weak));
extern int __asan_get_report_access_type(void) __attribute__((weak));
extern const char *__asan_get_report_description(void) __attribute__((weak));
extern int __sanitizer_get_ownership(const volatile void *) __attribute__((weak));
extern size_t __sanitizer_get_allocated_size(const volatile void *) __attribute__((weak));

enum { MAX_HANDED = 256 };
static struct {
  size_t at, size;
} handed[MAX_HANDED];
static unsigned handed_count;

static void judge_fault(const char *report) {
  const char *kind = __asan_get_report_description();
  const size_t at = (size_t)__asan_get_report_address();
  (void)report;
  if (strcmp(kind, "use-after-poison") == 0 && __asan_get_report_access_type())
    return; /* a write to a poisoned result does not depend on its contents */
  if (strcmp(kind, "heap-use-after-free") == 0 || strcmp(kind, "double-free") == 0)
    for (unsigned i = 0; i < handed_count; i++)
      if (at - handed[i].at < handed[i].size)
        fprintf(runtime.log, "misused\n");
  fflush(runtime.log);
  _exit(1);
}

API void __transver_makes(void) {
  read_options();
  runtime.guesses += runtime.is_unread;
}

/* A stub calls this with the new allocation that it returns, or with null if it returns none. */
API void __transver_hands(const void *block) {
  if (!runtime.is_unread)
    return;
  if (!block || !__asan_poison_memory_region || !__sanitizer_get_ownership(block) ||
      handed_count == MAX_HANDED)
    _exit(1);
  runtime.guesses--;
  handed[handed_count].at = (size_t)block;
  handed[handed_count].size = __sanitizer_get_allocated_size(block);
  __asan_poison_memory_region(block, handed[handed_count++].size);
  __asan_set_error_report_callback(judge_fault);
}
