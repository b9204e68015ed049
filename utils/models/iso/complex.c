/* SPDX-License-Identifier: Apache-2.0 */
/* <complex.h> */
#include "models.h"
#include <complex.h>

#define T double
#define OF(name) name
#include "complex_each.h"

#define T float
#define OF(name) name##f
#include "complex_each.h"

#define T long double
#define OF(name) name##l
#include "complex_each.h"
