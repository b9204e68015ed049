/* SPDX-License-Identifier: Apache-2.0 */
#include "code.h"
#include "../core/comparisons.h"
#include "campaign.h"
#include <execinfo.h>
#include <stdlib.h>

enum { CODE_CHUNKS = 1 << 18, MAX_FRAMES = 48 };

size_t block_count;
uintptr_t library_begin = UINTPTR_MAX, library_end;
struct index_list changed_blocks;
static uint8_t is_changed_code[CODE_CHUNKS];

/* Hides the table of basic blocks from libFuzzer, which would scan it for each new input. */
void __wrap___sanitizer_cov_pcs_init(void) {}

void map_code(void) {
  const size_t blocks = __stop___sancov_pcs - __start___sancov_pcs;
  block_count = blocks < CampaignMaxBlocks ? blocks : CampaignMaxBlocks;
  for (const struct basic_block *b = __start___sancov_pcs; b < __stop___sancov_pcs; b++) {
    /* The linker puts the initializers of C++ objects before the runtimes. */
    if (b->address < (uintptr_t)map_code)
      continue;
    library_begin = b->address < library_begin ? b->address : library_begin;
    library_end = b->address > library_end ? b->address : library_end;
  }
  changed_blocks.indices = calloc(block_count, sizeof(unsigned));
  for (size_t i = 0; i < block_count; i++)
    if (campaign->Proximity[i] >= CampaignChangedFunction) {
      changed_blocks.indices[changed_blocks.count++] = i;
      /* The block's end is not known. */
      for (size_t part = 0; part < 2; part++)
        is_changed_code[(__start___sancov_pcs[i].address / CODE_CHUNK + part) % CODE_CHUNKS] = 1;
    }
}

int proximity_to_change(void) {
  int highest = 0;
  for (unsigned i = 0; i < changed_blocks.count && highest < CampaignChangedLine; i++)
    if (__start___sancov_cntrs[changed_blocks.indices[i]])
      highest = campaign->Proximity[changed_blocks.indices[i]];
  return highest;
}

int is_in_change(uintptr_t code) { return is_changed_code[code / CODE_CHUNK % CODE_CHUNKS]; }

uintptr_t extend_site(uintptr_t site, uintptr_t code) {
  return tv_mix(site, code) << 1 | (site & 1) | is_in_change(code);
}

uintptr_t call_site(void **frame, int count) {
  uintptr_t hash = 0;
  for (; count-- && is_in_library(frame[1]); frame = frame[0])
    hash = extend_site(hash, (uintptr_t)frame[1]);
  return hash;
}

static uintptr_t function_at(uintptr_t code) {
  uintptr_t entry = 0;
  for (const struct basic_block *b = __start___sancov_pcs; b < __stop___sancov_pcs; b++)
    if (b->is_entry && entry < b->address && b->address <= code)
      entry = b->address;
  return entry;
}

uintptr_t summarize_stack(enum stack_summary summary) {
  void *frames[MAX_FRAMES];
  uintptr_t result = 0;
  const int count = backtrace(frames, summary == CYCLE ? MAX_FRAMES : MAX_FRAMES / 3);
  for (int i = summary == CYCLE ? MAX_FRAMES / 2 : 0; i < count; i++) {
    if (!is_in_library(frames[i]))
      continue;
    const uintptr_t code =
        summary == FUNCTIONS ? function_at((uintptr_t)frames[i]) : (uintptr_t)frames[i];
    if (result && summary != CYCLE)
      return extend_site(extend_site(0, result), code);
    if (!result || code < result)
      result = code;
  }
  return extend_site(0, result);
}
