//===- Cache.cpp - Results kept between runs ------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/support/Cache.h"
#include "automaton/Embedded.h"
#include "driver/support/Clang.h"
#include "driver/support/Files.h"
#include "driver/support/Paths.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/SHA1.h"
#include <sys/time.h>

using namespace llvm;

namespace transver {
namespace {

// Each shard is bounded on its own, so that a write inspects few files.
constexpr unsigned CacheShards = 64;
constexpr size_t MaxShardEntries = 1024;

uint64_t maxShardBytes(CacheArea Area) {
  return (Area == CacheArea::Objects ? 32 : 16) << 20;
}

std::string hexDigest(StringRef Bytes) {
  return toHex(SHA1::hash(arrayRefFromStringRef(Bytes)), /*LowerCase=*/true);
}

/// Returns a string that changes when the file \p Path, or one below it, does.
std::string modificationStamp(StringRef Path) {
  sys::fs::file_status Status;
  std::string Stamp = Path.str() + "\n";
  if (sys::fs::status(Path, Status))
    return Stamp;
  if (!sys::fs::is_directory(Status))
    return Stamp + utostr(Status.getSize()) + " " +
           itostr(Status.getLastModificationTime().time_since_epoch().count());
  for (const std::string &Entry : listDirectory(Path))
    Stamp += modificationStamp(Entry);
  return Stamp;
}

std::string digestOfBuild() {
  std::string Stamp =
      modificationStamp(DriverPath) + modificationStamp(clangPath("")) +
      modificationStamp(sys::path::parent_path(runtimeDirectory()));
  for (const StringRef Name :
       {"libtransver-core.so", "libtransver-harness.so",
        "libtransver-modular.so", "libtransver-shapes.so", "libtransver_rt.a",
        "libtransver_fuzz.a", "libtransver_supervisor.a",
        "transver-loop-prover"})
    Stamp += modificationStamp(besideDriver(Name));
  for (const std::string &Dir : automataDirectories(DriverPath))
    Stamp += modificationStamp(realPath(Dir));
  return hexDigest(Stamp);
}

/// Returns the file for \p Key, or an empty string if there is no cache.
std::string cacheEntryPath(const CacheKey &Key, CacheArea Area) {
  SmallString<128> Path;
  if (!sys::path::cache_directory(Path) || Path.empty())
    return "";
  const unsigned Shard =
      hexFromNibbles(Key.str()[0], Key.str()[1]) % CacheShards;
  sys::path::append(Path, "transver",
                    Area == CacheArea::Objects ? "objects" : "results",
                    utostr(Shard), Key.str());
  return Path.str().str();
}

void evictFromShard(StringRef Shard, CacheArea Area) {
  std::vector<std::tuple<sys::TimePoint<>, uint64_t, std::string>> ByAge;
  for (const std::string &Path : listDirectory(Shard))
    if (sys::fs::file_status Status; !sys::fs::status(Path, Status))
      ByAge.emplace_back(Status.getLastModificationTime(), Status.getSize(),
                         Path);
  llvm::sort(ByAge);
  uint64_t Bytes = 0, Entries = 0;
  for (const auto &[Time, Size, Path] : reverse(ByAge))
    if ((Bytes += Size) > maxShardBytes(Area) || ++Entries > MaxShardEntries)
      (void)sys::fs::remove(Path);
}

} // namespace

CacheKey::CacheKey(StringRef Kind) {
  static const std::string Build = digestOfBuild();
  Digest = Build;
  add(Kind);
}

CacheKey &CacheKey::add(StringRef Bytes) {
  Digest = hexDigest(Digest + hexDigest(Bytes));
  return *this;
}

CacheKey &CacheKey::addAll(ArrayRef<std::string> Parts) {
  add(utostr(Parts.size()));
  for (const std::string &Part : Parts)
    add(Part);
  return *this;
}

CacheKey &CacheKey::addProgram(StringRef Path) {
  return add(modificationStamp(Path));
}

std::optional<std::string> readCache(const CacheKey &Key, CacheArea Area) {
  const std::string Path = cacheEntryPath(Key, Area),
                    Entry = readRegularFile(Path);
  const auto [Checksum, Bytes] = StringRef(Entry).split('\n');
  if (Checksum != CacheKey(Key).add(Bytes).str())
    return std::nullopt;
  utimes(Path.c_str(), nullptr); // Eviction goes by this time.
  return Bytes.str();
}

void writeCache(const CacheKey &Key, StringRef Bytes, CacheArea Area) {
  const std::string Path = cacheEntryPath(Key, Area),
                    Entry = CacheKey(Key).add(Bytes).str() + "\n" + Bytes.str();
  const StringRef Shard = sys::path::parent_path(Path);
  if (!Path.empty() && Entry.size() <= maxShardBytes(Area) &&
      !sys::fs::create_directories(Shard) && !writeWholeFile(Path, Entry))
    evictFromShard(Shard, Area);
}

json::Object readCachedObject(const CacheKey &Key) {
  return parseObject(readCache(Key).value_or(""));
}

void writeCachedObject(const CacheKey &Key, json::Object Object) {
  writeCache(Key, formatv("{0}", json::Value(std::move(Object))).str());
}

} // namespace transver
