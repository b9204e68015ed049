//===- BoundsCache.h - Layout of the bounds cache ---------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The monitors' allocator (utils/runtime/allocator/cache.h) keeps a
// direct-mapped cache from addresses to the ends of their objects, and optimized
// code reads it inline (output/optimize/AccessChecks.h). This header is also C.
//
// The *position* of a pointer P is, in unsigned arithmetic,
//
//   P + Entries[P >> BoundsGranuleBits & Mask] - (uintptr_t)Entries
//
// If it is less than BoundsLimit, then the next BoundsLimit - position bytes
// are valid, and belong to one object. Otherwise nothing is known.
//
// No tag is needed: addresses that share an entry are at least twice
// BoundsLimit apart, and an entry of zero admits only the table itself.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SHARED_BOUNDSCACHE_H
#define TRANSVER_SHARED_BOUNDSCACHE_H

/// The logarithm of the number of bytes that share an entry.
enum { BoundsGranuleBits = 4 };

/// The position of the end of an object.
enum { BoundsLimit = 1 << 27 };

/// The indices of the words of `__transver_memory_cache`. Until there is a
/// table, the mask is 0, and the third word is the only entry.
enum { BoundsMask, BoundsEntries, BoundsNoEntry };

#endif
