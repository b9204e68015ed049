/* SPDX-License-Identifier: Apache-2.0 */
/* What a companion defines in CBMC's own terms (passes/link/Companion.h). */
#define WEAK __attribute__((weak))
#define ROOM 64
void *__CPROVER_allocate(__SIZE_TYPE__, _Bool);
void __CPROVER_assume(_Bool), __CPROVER_assert(_Bool, const char *);
void __CPROVER_array_replace(void *, const void *), __CPROVER_allocated_memory(unsigned long, unsigned long);

/*- __VERIFIER_nondet_memory */
WEAK void __VERIFIER_nondet_memory(void *block, __SIZE_TYPE__ size) {
  if (size) {
    unsigned char bytes[size];
    __CPROVER_array_replace((unsigned char *)block, bytes);
  }
}

/*- __model_pages */
WEAK void *__model_pages(__SIZE_TYPE__ size) { return __CPROVER_allocate(size, 1); }

/*- __model_any_pages */
WEAK void *__model_any_pages(__SIZE_TYPE__ size) { return __CPROVER_allocate(size, 0); }

/*- addresses: CBMC takes note of this call although it never runs. */
WEAK void __model_fixed_addresses(void) { __CPROVER_allocated_memory(4096, ~0ul >> 12); }

/*- atexit: CBMC runs destructors when main returns, but not in exit(). */
WEAK void (*__model_handlers[ROOM])(void);
WEAK unsigned __model_handler_count;
WEAK int atexit(void (*handler)(void)) {
  if (__model_handler_count == ROOM)
    return -1;
  __model_handlers[__model_handler_count++] = handler;
  return 0;
}
WEAK __attribute__((destructor)) void __model_run_handlers(void) {
  while (__model_handler_count)
    __model_handlers[--__model_handler_count]();
}
WEAK void exit(int status) {
  (void)status;
  __model_run_handlers();
  for (;;)
    __CPROVER_assume(0);
}

/*- at_quick_exit */
WEAK void (*__model_quick_handlers[ROOM])(void);
WEAK unsigned __model_quick_count;
WEAK int at_quick_exit(void (*handler)(void)) {
  if (__model_quick_count == ROOM)
    return -1;
  __model_quick_handlers[__model_quick_count++] = handler;
  return 0;
}

/*- quick_exit */
WEAK void quick_exit(int status) {
  (void)status;
  while (__model_quick_count)
    __model_quick_handlers[--__model_quick_count]();
  for (;;)
    __CPROVER_assume(0);
}

/*- _exit */
WEAK void _exit(int status) {
  (void)status;
  for (;;)
    __CPROVER_assume(0);
}
