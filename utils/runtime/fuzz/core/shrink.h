/* SPDX-License-Identifier: Apache-2.0 */
/* Shrinks the data of a failing input by delta debugging (Zeller and Hildebrandt, 2002): it tries
 * to remove smaller and smaller parts. Text first loses whole lines, because most other cuts are
 * syntax errors. */
#ifndef TRANSVER_FUZZ_SHRINK_H
#define TRANSVER_FUZZ_SHRINK_H

#include "../../common/linkage.h"
#include <stddef.h>

/* REMOVES must delete COUNT bytes at the offset AT of DATA, in place, if the input then still
 * fails, and return whether it did. Once its time is over, it must return 0 quickly. */
void tv_shrink_data(const void *data, size_t size,
                    int (*removes)(void *context, size_t at, size_t count), void *context)
    RESERVED(shrink_data);

#endif
