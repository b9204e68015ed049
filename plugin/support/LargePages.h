//===- LargePages.h - Huge pages for large buffers --------------*- C++ -*-===//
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

} // namespace transver

#endif
