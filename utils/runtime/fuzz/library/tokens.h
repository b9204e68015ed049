/* SPDX-License-Identifier: Apache-2.0 */
/* Mutates text by words and lines. Most edits of single bytes are syntax errors. */
#ifndef TRANSVER_FUZZ_LIBRARY_TOKENS_H
#define TRANSVER_FUZZ_LIBRARY_TOKENS_H

#include "../../common/linkage.h"
#include "../harness/harness-input.h"

/* Deletes some consecutive lines or words of TEXT, which must not be empty. */
int delete_tokens(struct tv_field *text) RESERVED(delete_tokens);

/* Mutates TEXT near the offset AT, possibly with a part of DONOR. Neither may be empty. Returns 0
 * if TEXT is unchanged. */
int mutate_tokens(struct tv_field *text, size_t at, struct tv_field donor) RESERVED(mutate_tokens);

#endif
