/* Templates for the helper functions that are added to a program before the
 * library models are linked (Added.h). */
#define TYPE int
#define INPUT __VERIFIER_nondet_int
#define LAST 3
#define COME signals_come
#define ERRNO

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
static _Bool FAILS(void) { if (!__VERIFIER_nondet_bool()) return 0; { ERRNO return 1; } }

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
extern void *__world_input(void);
extern long __world_scan_begins(void *);
extern int __world_scan_ends(void *, long, int);
