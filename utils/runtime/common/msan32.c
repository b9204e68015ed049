/* SPDX-License-Identifier: Apache-2.0 */
/* A minimal runtime for MemorySanitizer on 32-bit x86, which LLVM can instrument but compiler-rt
 * does not support. It only tells whether an execution uses an uninitialized value.
 *
 * The program is not position-independent, so it occupies the lowest and the highest gigabyte. The
 * shadow of an address is in between, at the address with the highest bit flipped.
 *
 * The program is compiled with -Dmalloc=__msan_checked_malloc, and likewise for the other functions
 * below. The driver (Explore.cpp) ensures that it passes memory to no other library function. */
#include <malloc.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#define SHADOW(at) ((char *)((uintptr_t)(at) ^ 0x80000000u))

__thread uint64_t __msan_param_tls[100], __msan_retval_tls[100], __msan_va_arg_tls[100],
    __msan_va_arg_overflow_size_tls;

void __msan_init(void) {
  static int is_mapped;
  void *const begin = (void *)0x40000000;
  if (!is_mapped++ && mmap(begin, 0x80000000u, PROT_READ | PROT_WRITE,
                           MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0) != begin)
    _exit(2);
}

/* The trap cuts the execution off, so the search is not exhaustive. */
void __msan_warning_noreturn(void) {
  static const char report[] = "MemorySanitizer: use-of-uninitialized-value\n";
  (void)!write(2, report, sizeof report - 1);
  __builtin_trap();
}
void __msan_warning_with_origin_noreturn(void) { __msan_warning_noreturn(); }

void *__msan_memmove(void *to, const void *from, size_t size) {
  memmove(SHADOW(to), SHADOW(from), size);
  return memmove(to, from, size);
}
void *__msan_memcpy(void *to, const void *from, size_t size) {
  return __msan_memmove(to, from, size);
}
void *__msan_memset(void *to, int byte, size_t size) {
  memset(SHADOW(to), 0, size);
  return memset(to, byte, size);
}

static void check(const void *at, size_t size) {
  while (size--)
    if (SHADOW(at)[size])
      __msan_warning_noreturn();
}

static void *poison(void *block) {
  if (!block)
    __builtin_trap();
  memset(SHADOW(block), 0xff, malloc_usable_size(block));
  return block;
}

void *__msan_checked_malloc(size_t size) { return poison(malloc(size)); }
void *__msan_checked_calloc(size_t count, size_t size) {
  return __msan_memset(poison(calloc(count, size)), 0, count * size);
}
/* The block is not reused, so that its contents stay uninitialized. */
void __msan_checked_free(void *block) {
  if (block)
    poison(block);
}
void *__msan_checked_memcpy(void *to, const void *from, size_t size) {
  return __msan_memmove(to, from, size);
}
void *__msan_checked_memmove(void *to, const void *from, size_t size) {
  return __msan_memmove(to, from, size);
}
void *__msan_checked_memset(void *to, int byte, size_t size) {
  return __msan_memset(to, byte, size);
}
int __msan_checked_memcmp(const void *a, const void *b, size_t size) {
  check(a, size);
  check(b, size);
  return memcmp(a, b, size);
}
size_t __msan_checked_strlen(const char *text) {
  check(text, strlen(text) + 1);
  return strlen(text);
}
