/* SPDX-License-Identifier: Apache-2.0 */
/* <math.h>. Functions that only round or decompose a number are exact; the others return any value
 * in a known range. errno follows glibc's documentation. */
#include "models.h"
#include <fenv.h>
#include <float.h>
#include <limits.h>
#include <math.h>
#undef log2 /* a macro in newlib */

int signgam;

#define JOINED(name, suffix) name##suffix
#define WITH(name, suffix) JOINED(name, suffix)
#define REAL_OF(name) REAL(name)
#define COMPUTED_BY(name, arguments, guess) COMPUTED(name, arguments, guess)

#define T double
#define OF(name) name
#define T_MIN DBL_MIN
#define T_MAX DBL_MAX
#define ANY(value) value = __VERIFIER_nondet_double()
#define T_INTEGRAL 4503599627370496.0
#include "math_each.h"

#define T float
#define OF(name) WITH(name, f)
#define T_MIN FLT_MIN
#define T_MAX FLT_MAX
#define ANY(value) value = (float)__VERIFIER_nondet_double()
#define T_INTEGRAL 8388608.0f
#include "math_each.h"

#define T long double
#define OF(name) WITH(name, l)
#define T_MIN LDBL_MIN
#define T_MAX LDBL_MAX
#define ANY(value) __VERIFIER_nondet_memory(&value, sizeof value)
#define T_INTEGRAL 9223372036854775808.0l
#include "math_each.h"
