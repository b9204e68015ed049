/* SPDX-License-Identifier: Apache-2.0 */
/* What a companion defines in CBMC's own terms (passes/link/Companion.h). */
#define WEAK __attribute__((weak))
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

/*- __model_addresses: CBMC takes note of this call although it never runs. */
WEAK void __model_fixed_addresses(void) { __CPROVER_allocated_memory(4096, ~0ul >> 12); }

/*- __model_handlers: a stack that shifts. CBMC then knows which entries are empty on all paths. */
#define __model_x32(...) __model_x2(__model_x2(__model_x2(__model_x2(__model_x2(__VA_ARGS__)))))
#define __model_x2(...) __VA_ARGS__ __VA_ARGS__
typedef void (*__model_handler)(void);
static int __model_push(__model_handler *stack, __model_handler handler) {
  unsigned i = 32;
  __CPROVER_assert(!stack[31], "unwinding assertion: more than 32 exit handlers");
  __model_x32(stack[i] = stack[i - 1]; i--;)
  stack[0] = handler;
  return 0;
}
static int __model_pop(__model_handler *stack) {
  const __model_handler handler = stack[0];
  unsigned i = 0;
  __model_x32(stack[i] = stack[i + 1]; i++;)
  return handler && (handler(), 1);
}
static void __model_run(__model_handler *stack) {
  for (;;) { __model_x32(if (!__model_pop(stack)) return;) }
}

/*- atexit: CBMC runs destructors when main returns, but not in exit(). */
WEAK __model_handler __model_handlers[33];
WEAK int atexit(__model_handler handler) { return __model_push(__model_handlers, handler); }
WEAK __attribute__((destructor)) void __model_run_handlers(void) { __model_run(__model_handlers); }
WEAK void exit(int status) {
  (void)status;
  __model_run_handlers();
  for (;;)
    __CPROVER_assume(0);
}

/*- at_quick_exit */
WEAK __model_handler __model_quick_handlers[33];
WEAK int at_quick_exit(__model_handler handler) { return __model_push(__model_quick_handlers, handler); }

/*- quick_exit */
WEAK void quick_exit(int status) {
  (void)status;
  __model_run(__model_quick_handlers);
  for (;;)
    __CPROVER_assume(0);
}

/*- _exit */
WEAK void _exit(int status) {
  (void)status;
  for (;;)
    __CPROVER_assume(0);
}
