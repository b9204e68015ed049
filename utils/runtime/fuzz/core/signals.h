/* SPDX-License-Identifier: Apache-2.0 */
/* Takes control back from code under test that crashes or runs too long. The handler has its own
 * stack, which survives an overflow, and may jump out of the execution. */
#ifndef TRANSVER_FUZZ_SIGNALS_H
#define TRANSVER_FUZZ_SIGNALS_H

#include "../../common/linkage.h"
#include <signal.h>
#include <stdint.h>
#include <sys/time.h>

/* Lets HANDLER catch the SIGNALS, a list that ends with 0. */
void tv_catch_signals(const int *signals, void (*handler)(int, siginfo_t *, void *))
    RESERVED(catch_signals);

/* Must precede a jump out of a handler. The jump would run the cleanups of an interrupted function
 * of glibc, and that of sscanf() crashes, since its stream has no lock to release. */
void tv_forget_cleanups(void) RESERVED(forget_cleanups);

/* Lets the timer WHICH, such as ITIMER_PROF, expire after MILLISECONDS, once unless it REPEATS. */
void tv_set_timer(int which, long milliseconds, int repeats) RESERVED(set_timer);

/* Returns the time of a monotonic clock. */
int64_t tv_microseconds(void) RESERVED(microseconds);

__attribute__((weak)) void __msan_unpoison(const volatile void *at, size_t size);

/* MemorySanitizer does not see what the fuzzer writes, but checks what it passes to the C
 * library. Its stack still has the marks that the program has left there. */
static inline void mark_initialized(const void *at, size_t size) {
  if (__msan_unpoison)
    __msan_unpoison(at, size);
}

#endif
