/* SPDX-License-Identifier: Apache-2.0 */
/* What a companion defines in CBMC's own terms (passes/link/Companion.h). */
#define WEAK __attribute__((weak))
#define ROOM 64
void __CPROVER_assume(_Bool), __CPROVER_assert(_Bool, const char *);
void __CPROVER_array_replace(void *, const void *), __CPROVER_allocated_memory(unsigned long, unsigned long);

/*- __VERIFIER_nondet_memory */
WEAK void __VERIFIER_nondet_memory(void *block, __SIZE_TYPE__ size) {
  if (size) {
    unsigned char bytes[size];
    __CPROVER_array_replace((unsigned char *)block, bytes);
  }
}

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

/*- _exit */
WEAK void _exit(int status) {
  (void)status;
  for (;;)
    __CPROVER_assume(0);
}
