/* <errno.h> */
#include "models.h"

_Bool __world_has_gaps; /* (This file is there anyway.) */

static _Thread_local int number;

int *__errno_location(void) { return &number; }
