//===- Corpus.cpp - Keeping a fuzzer's inputs -----------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/execution/Corpus.h"
#include "driver/support/Paths.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/SHA1.h"
#include "llvm/Support/raw_ostream.h"
#include "llvm/Support/xxhash.h"

using namespace llvm;

namespace transver {

std::string writeCorpusFile(StringRef Dir, StringRef Input) {
  std::string Name =
      toHex(SHA1::hash(arrayRefFromStringRef(Input)), /*LowerCase=*/true);
  std::error_code Error;
  raw_fd_ostream OS((Dir + "/" + Name).str(), Error, sys::fs::CD_CreateNew);
  if (Error)
    return Name;
  OS << Input;
  OS.close();
  OS.clear_error(); // Any bytes are a valid input.
  return Name;
}

void CorpusMirror::update() {
  if (sys::fs::create_directories(To))
    return;
  StringMap<std::string> Stale = std::exchange(Copies, {});
  for (const std::string &File : listDirectory(From)) {
    if (const auto Known = Stale.find(File); Known != Stale.end()) {
      Copies[File] = std::move(Known->second);
      Stale.erase(Known);
    } else if (uint64_t Size; !sys::path::has_extension(File) &&
                              !sys::fs::file_size(File, Size) &&
                              Size <= MaxBytes) {
      const std::string Input = readRegularFile(File);
      const std::string Name = writeCorpusFile(To, Input);
      // An empty file may be about to be written.
      if (!Input.empty())
        Copies[File] = To + "/" + Name;
    }
  }
  for (const auto &Entry : Stale)
    (void)sys::fs::remove(Entry.second);
}

void copyCorpus(StringRef From, StringRef To, size_t MaxBytes) {
  CorpusMirror(From, To, MaxBytes).update();
}

void keepNewestEntries(StringRef Dir, size_t Count) {
  const std::vector<std::string> Paths = listDirectory(Dir);
  if (Paths.size() <= Count)
    return;
  std::vector<std::pair<sys::TimePoint<>, StringRef>> ByAge;
  for (const std::string &Path : Paths)
    if (sys::fs::file_status Status;
        !sys::fs::status(Path, Status, /*follow=*/false))
      ByAge.emplace_back(Status.getLastModificationTime(), Path);
  llvm::sort(ByAge);
  for (size_t I = 0; I + Count < ByAge.size(); ++I)
    if (sys::fs::remove(ByAge[I].second) == std::errc::directory_not_empty)
      (void)sys::fs::remove_directories(ByAge[I].second);
}

std::string cacheDirectoryFor(StringRef Kind, ArrayRef<std::string> Files) {
  SmallString<128> Dir;
  if (!sys::path::cache_directory(Dir) || Dir.empty())
    return "";
  std::string Identity;
  for (const std::string &File : Files)
    Identity += realPath(File);
  sys::path::append(Dir, "transver", Kind, utohexstr(xxHash64(Identity)));
  return Dir.str().str();
}

} // namespace transver
