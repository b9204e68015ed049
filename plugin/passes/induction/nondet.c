/* SPDX-License-Identifier: Apache-2.0 */
/* The prologue of a sketch for generic verifiers (NondetEmitter.cpp). Sketches
 * for CBMC use utils/runtime/induction/induction-*.h instead. */
#define WIDE long long
#define TYPE unsigned long
#define ANY __transver_any_ulong
#define INPUT __VERIFIER_nondet_ulong
extern TYPE INPUT(void);

/*- wide: wide enough for any term and for small sums of terms. */
typedef WIDE __transver_wide;

/*- any: instantiated once per input type. */
static TYPE ANY(void) { return INPUT(); }

/*- pointer */
static void *__transver_any_pointer(void) { return (void *)__transver_any_ulong(); }
