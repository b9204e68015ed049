/* SPDX-License-Identifier: Apache-2.0 */
/* The operations on a set that stands for the heap, in a unit that is compiled with AddressSanitizer. */
#define WORD __UINTPTR_TYPE__
#define INLINE static inline

/*- all: the labels avoid conflicts with the sanitizers' own headers. */
void *__transver_poisoned(void *, WORD) __asm__("__asan_region_is_poisoned");
int __transver_owned(void *) __asm__("__sanitizer_get_ownership");
int __transver_leaked(void) __asm__("__lsan_do_recoverable_leak_check");
INLINE int __transver_watched_WITHIN(WORD base, WORD at, WORD size) { return !size || (at && at + size > at && !__transver_poisoned((void *)at, size)); }
INLINE int __transver_watched_HAS(WORD at) { return __transver_owned((void *)at); }
INLINE int __transver_watched_LOST(void) { return __transver_leaked(); }
INLINE void __transver_watched_ADD(void *at, WORD size) {}
INLINE void __transver_watched_REMOVE(WORD at) {}
INLINE void __transver_watched_KEEP(WORD at) {}
