/* SPDX-License-Identifier: Apache-2.0 */
/* <errno.h> */
#include "models.h"

/* This flag (see models.h) is defined here because errno.c is always linked. */
_Bool __model_has_gaps;

static _Thread_local int number;

int *__errno_location(void) { return &number; }
int *__errno(void) { return &number; } /* newlib */
