//===- LargePages.h - Huge pages for large buffers --------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The page fault on first touching a page costs more than filling the page.
// Large buffers that are filled sequentially are cheaper with huge pages.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_LARGEPAGES_H
#define TRANSVER_SUPPORT_LARGEPAGES_H

#include <cstddef>

namespace transver {

/// Advises the system to back the untouched range [Begin, Begin + Size) with
/// huge pages. May have no effect.
void preferLargePages(void *Begin, size_t Size);

/// Returns freed memory to the system. Large buffers get new pages, so this
/// lowers the peak if they follow a phase with many small objects.
void releaseFreePages();

} // namespace transver

#endif
