/* SPDX-License-Identifier: Apache-2.0 */
/* Where the library's code is, and how close it is to the change under review. All of this comes
 * from SanitizerCoverage's table of basic blocks.
 *
 * A site is a hash of the code addresses at which something has happened. Its lowest bit says if
 * one of them is in the change. */
#ifndef TRANSVER_FUZZ_LIBRARY_CODE_H
#define TRANSVER_FUZZ_LIBRARY_CODE_H

#include "../core/coverage.h"

/* The harness is linked last and so ends the library's code. */
extern const struct basic_block {
  uintptr_t address, is_entry;
} __start___sancov_pcs[], __stop___sancov_pcs[];
extern size_t block_count RESERVED(block_count);
extern uintptr_t library_begin RESERVED(library_begin), library_end RESERVED(library_end);

/* The blocks of the changed functions. */
extern struct index_list {
  unsigned count, *indices;
} changed_blocks RESERVED(changed_blocks);

/* Sets these variables. */
void map_code(void) RESERVED(map_code);

static inline int is_in_library(const void *code) {
  return library_begin <= (uintptr_t)code && (uintptr_t)code < library_end;
}

/* Approximates the addresses of the changed functions by chunks. */
enum { CODE_CHUNK = 256 };
int is_in_change(uintptr_t code) RESERVED(is_in_change);

/* Returns the highest proximity of the latest execution, or 0 if it has entered no changed
 * function. */
int proximity_to_change(void) RESERVED(proximity_to_change);

uintptr_t extend_site(uintptr_t site, uintptr_t code) RESERVED(extend_site);

/* Hashes the COUNT innermost return addresses. Only the library is known to have frame pointers. */
uintptr_t call_site(void **frame, int count) RESERVED(call_site);

enum stack_summary {
  /* A hash of the library's two innermost code addresses: unrelated bugs fail in one helper. */
  WITH_CALLER,
  FUNCTIONS, /* The same for their functions, since a hang is interrupted anywhere. */
  CYCLE /* The lowest code address of a recursion. */
};

/* Returns a site for the current stack. The unwinder takes locks. */
uintptr_t summarize_stack(enum stack_summary summary) RESERVED(summarize_stack);

#endif
