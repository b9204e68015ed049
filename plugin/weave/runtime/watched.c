/* SPDX-License-Identifier: Apache-2.0 */
/* The interface between a separately woven unit and the tracking allocator
 * (utils/runtime/allocator). If the allocator is not linked, as when an
 * uninstrumented program loads an instrumented library, all checks pass and one
 * warning is printed. */
#define WORD __UINTPTR_TYPE__
#define WEAK extern __attribute__((weak))
#define INLINE static inline
#define OPAQUE __attribute__((weak)) /* A function that the optimizer does not look into. */
void __transver_fails(const char *, const char *);
WEAK long __transver_rt_write(int, const void *, unsigned long);

/*- all */
WEAK __attribute__((pure)) int __transver_memory_within(WORD, WORD, WORD);
WEAK int __transver_memory_has(WORD), __transver_memory_lost(void);
WEAK void __transver_memory_add(WORD), __transver_memory_place(const char *), __transver_memory_main(int), __transver_tell(const char *);
WEAK unsigned __transver_memory_push(int, WORD, WORD, WORD, const void *);
WEAK void __transver_memory_pop(unsigned), __transver_memory_static(WORD, WORD, const void *), __transver_memory_ends(const void *);
enum { __transver_FRAME, __transver_OPEN_FRAME, __transver_VARIABLE, __transver_UNTIL_RETURN };
__attribute__((weak, visibility("default"))) int __transver_unwatched;
static char __transver_unit;
INLINE int __transver_watched_WITHIN(WORD base, WORD at, WORD size) { return !__transver_memory_within || __transver_memory_within(base, at, size); }
INLINE int __transver_watched_HAS(WORD at) { return !__transver_memory_has || __transver_memory_has(at); }
INLINE int __transver_watched_LOST(void) { return __transver_memory_lost && __transver_memory_lost(); }
INLINE void __transver_watched_ADD(void *at, WORD size) { if (__transver_memory_add) __transver_memory_add((WORD)at); }
INLINE void __transver_watched_REMOVE(WORD at) {}
INLINE void __transver_watched_KEEP(WORD at) {}
INLINE void __transver_watched_place(const char *place) { if (__transver_memory_place) __transver_memory_place(place); }
INLINE int __transver_watched_main(int begins) { if (__transver_memory_main) __transver_memory_main(begins); return 0; }
INLINE void __transver_watched_returns(int *guard) { __transver_watched_main(0); }
INLINE unsigned __transver_watched_push(int kind, WORD at, WORD size, void *frame, void *caller) { return __transver_memory_push ? __transver_memory_push(kind, at, size, (WORD)frame, caller) : 0; }
INLINE void __transver_watched_pop(unsigned *guard) { if (__transver_memory_pop) __transver_memory_pop(*guard); }
INLINE int __transver_watched_static(WORD at, WORD size, const void *unit) { if (__transver_memory_static) __transver_memory_static(at, size, unit); return 1; }
INLINE int __transver_watched_stays(WORD at) { __asm__ __volatile__("" : : "r"(at)); return 0; }
__attribute__((noinline, unused)) static void __transver_watched_clears(void) { volatile WORD dead[512]; int i; for (i = 0; i < 512; i++) dead[i] = 0; (void)dead[0]; }
__attribute__((destructor(101))) static void __transver_watched_ends(void) { if (__transver_memory_ends) __transver_memory_ends(&__transver_unit); }
__attribute__((constructor(101))) static void __transver_watched_warns(void) {
  static const char text[] = "transver: warning: memory is not watched: link the program with transver-cc, or preload libtransver_memory.so";
  if (__transver_memory_has || __transver_unwatched++) return;
  if (__transver_tell) __transver_tell(text);
  else if (__transver_rt_write) __transver_rt_write(2, text, sizeof text - 1), __transver_rt_write(2, "\n", 1);
}

/*- accesses: the checks of `pointer->member` and `pointer[index]`, and an empty
 * bounds cache (shared/BoundsCache.h), which the allocator overrides. */
WEAK int __transver_memory_access(WORD, WORD, WORD, WORD);
__attribute__((weak, visibility("default"))) void *__transver_memory_cache[3] = {0, &__transver_memory_cache[2], (void *)((WORD)-1 / 2)};
OPAQUE void __transver_watched_WITHIN_member(WORD pointer, WORD offset, WORD size, const char *where, const char *message) {
  const WORD at = pointer + offset;
  if (!pointer || !at || (__transver_memory_access && !__transver_memory_access(at, at, size, pointer))) __transver_fails(where, message);
}
OPAQUE void __transver_watched_WITHIN_element(WORD pointer, WORD offset, WORD size, const char *where, const char *message) {
  if (!pointer || (__transver_memory_access && !__transver_memory_access(pointer, pointer + offset, size, pointer))) __transver_fails(where, message);
}
