/* SPDX-License-Identifier: Apache-2.0 */
/* Templates for the helper functions that are added to a program before the
 * library models are linked (Rewrites.h). */
#define TYPE int
#define INPUT __VERIFIER_nondet_int
#define LAST 3
#define COME signals_come
#define ERRNO
#define MARK
#define PROMOTED int
#define WIDTH 2
#define SIGN -1
#define COUNT 1
#define ALIGNMENT 4
#define NUMERIC 0

/*- unset: the value of an uninitialized variable (UninitializedInputs.cpp). */
extern TYPE INPUT(void);
static TYPE UNSET(void) { return INPUT(); }

/*- touches: accesses the first and the last byte of an operand (BuiltinAccesses.cpp). */
static void *TOUCH(const volatile void *p) {
  const char *operand = (const char *)p;
  (void)operand[0], (void)operand[LAST];
  return (void *)p;
}

/*- fails: decides whether an allocation fails (AllocationFailures.cpp). */
extern _Bool __VERIFIER_nondet_bool(void);
static _Bool FAILS(void) { if (!__VERIFIER_nondet_bool()) return 0; { ERRNO MARK return 1; } }

/*- ends: return their argument, unless the program gives up for lack of memory (AllocationFailures.cpp). */
extern void __model_gives_up(void);
static int __model_then_ends(int value) { __model_gives_up(); return value; }
static int __model_then_exits(int status) { if (status) __model_gives_up(); return status; }

/*- signals (Signals.cpp) */
extern void COME(void);

/*- passes: delivers signals and returns its argument (Signals.cpp). */
static TYPE PASS(TYPE value) { COME(); return value; }

/*- scans: the inputs of specialized scanf calls (ScanfCalls.cpp). */
extern _Bool __VERIFIER_nondet_bool(void);
extern int __VERIFIER_nondet_int(void);
extern long __VERIFIER_nondet_long(void);
extern long long __VERIFIER_nondet_longlong(void);
extern double __VERIFIER_nondet_double(void);

/*- scans_files */
extern void *__model_input(void);
extern long __model_scan_begins(void *);
extern int __model_scan_ends(void *, long, int);

/*- read: replaces the value of a volatile object by an input (Hardware.cpp). */
extern TYPE INPUT(void);
static TYPE READ(TYPE stored) { (void)stored; return INPUT(); }

/*- bits: the same for a bit-field, whose type is promoted. */
extern TYPE INPUT(void);
static PROMOTED BITS(TYPE stored) { stored = INPUT(); return stored >> WIDTH == 0 || stored >> WIDTH == SIGN ? stored : 0; }

/*- refresh: stores an input in a volatile object that is about to be updated. */
extern TYPE INPUT(void);
static volatile TYPE *REFRESH(volatile void *p) { *(volatile TYPE *)p = INPUT(); return (volatile TYPE *)p; }

/*- register: the scratch object for a numeric address. */
static TYPE *REGISTER(unsigned long address) {
  static TYPE scratch[COUNT] __attribute__((__aligned__(ALIGNMENT)));
  if (!address) return 0;
  return scratch;
}

/*- offset: all elements at a numeric address share one scratch object. */
static int OFFSET(long offset) { (void)offset; return 0; }

/*- device: the scratch object if a pointer holds a numeric address. */
static void *DEVICE(const volatile void *p) {
  static TYPE scratch[COUNT] __attribute__((__aligned__(ALIGNMENT)));
  return NUMERIC ? (void *)scratch : (void *)p;
}

/*- unmodeled: a volatile read that is not an input prevents proofs. */
static void UNMODELED(void) {
  extern void __model_beyond_volatile_pointers_and_structs(void) __attribute__((weak));
  __model_beyond_volatile_pointers_and_structs();
}
