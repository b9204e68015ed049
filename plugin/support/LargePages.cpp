//===- LargePages.cpp - Huge pages for large buffers ----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/LargePages.h"
#include "llvm/Support/Alignment.h"
#include "llvm/Support/Process.h"
#ifdef __linux__
#include <malloc.h>
#include <sys/mman.h>
#endif

namespace transver {

void preferLargePages(void *Begin, size_t Size) {
#if defined(__linux__) && defined(MADV_HUGEPAGE)
  constexpr size_t Least = 4 << 20; // smaller ranges rarely hold a huge page
  if (Size < Least)
    return;
  llvm::Align Page(llvm::sys::Process::getPageSizeEstimate());
  size_t Skipped = llvm::offsetToAlignedAddr(Begin, Page);
  madvise(static_cast<char *>(Begin) + Skipped, Size - Skipped, MADV_HUGEPAGE);
#else
  (void)Begin;
  (void)Size;
#endif
}

void releaseFreePages() {
#ifdef __GLIBC__
  malloc_trim(0);
#endif
}

} // namespace transver
