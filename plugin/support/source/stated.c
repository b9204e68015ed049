/* SPDX-License-Identifier: Apache-2.0 */
/* The primitives that user-written preconditions are translated to
 * (StatedPreconditions.cpp). utils/models/contracts/preconditions.c defines them. */

/*- declarations */
#include <limits.h>
#include <stddef.h>
#include <stdint.h>
void __needs_about(const char *), __needs_require(int);
long __needs_bytes_at(const void *), __needs_bytes_before(const void *);
size_t __needs_length(const char *);
_Bool __needs_is_block(const void *);
