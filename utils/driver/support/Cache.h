//===- Cache.h - Results kept between runs ----------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The cache maps keys to bytes, below $XDG_CACHE_HOME/transver. Threads
// and processes share it without locks: an entry is written under another name
// and then renamed. It carries a checksum of its key and contents, so a damaged
// entry is a miss. The least recently used entries are evicted. Errors are
// ignored, since a run must also work without a cache.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_SUPPORT_CACHE_H
#define TRANSVER_DRIVER_SUPPORT_CACHE_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringRef.h"
#include "llvm/Support/JSON.h"
#include <optional>
#include <string>

namespace transver {

/// A digest of everything that a result depends on. By default it covers this
/// build of TransVer, with its models and runtime.
class CacheKey {
public:
  /// \p Kind keeps the entries of different clients apart.
  explicit CacheKey(llvm::StringRef Kind);
  /// Starts a key that does not cover the build of TransVer.
  CacheKey() = default;

  /// Adds \p Bytes. The boundaries between the added parts are significant.
  CacheKey &add(llvm::StringRef Bytes);
  /// Adds a list, such as a command line.
  CacheKey &addAll(llvm::ArrayRef<std::string> Parts);
  /// Adds the path, size and modification time of an installed program.
  CacheKey &addProgram(llvm::StringRef Path);

  /// Returns the digest in hexadecimal.
  const std::string &str() const { return Digest; }

private:
  std::string Digest;
};

/// The parts of the cache, each with its own limit. Large objects would
/// otherwise evict proofs, which take much longer to compute.
enum class CacheArea { Results, Objects };

/// Returns the entry for \p Key, or nothing if it is missing or damaged.
std::optional<std::string> readCache(const CacheKey &Key,
                                     CacheArea Area = CacheArea::Results);

/// Adds or replaces the entry for \p Key, unless it exceeds a 64th of \p Area.
void writeCache(const CacheKey &Key, llvm::StringRef Bytes,
                CacheArea Area = CacheArea::Results);

/// Like readCache(), for a JSON object. Returns an empty object on a miss.
llvm::json::Object readCachedObject(const CacheKey &Key);

/// Like writeCache(), for a JSON object.
void writeCachedObject(const CacheKey &Key, llvm::json::Object Object);

} // namespace transver

#endif
