/* <errno.h> */
#include "models.h"

_Bool __world_has_gaps; /* defined here because this file is always linked */

static _Thread_local int number;

int *__errno_location(void) { return &number; }
