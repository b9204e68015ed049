//===- Corpus.cpp - Keeping a fuzzer's inputs -----------------------------===//

#include "driver/support/Corpus.h"
#include "driver/support/Paths.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/SHA1.h"
#include "llvm/Support/raw_ostream.h"
#include "llvm/Support/xxhash.h"

using namespace llvm;

namespace transver {

void writeCorpusFile(StringRef Dir, StringRef Input) {
  std::error_code Error;
  raw_fd_ostream OS(
      (Dir + "/" +
       toHex(SHA1::hash(arrayRefFromStringRef(Input)), /*LowerCase=*/true))
          .str(),
      Error, sys::fs::CD_CreateNew);
  if (Error)
    return;
  OS << Input;
  OS.close();
  OS.clear_error(); // Any bytes are a valid input.
}

void copyCorpus(StringRef From, StringRef To, size_t MaxBytes) {
  if (sys::fs::create_directories(To))
    return;
  for (const std::string &File : listDirectory(From))
    if (uint64_t Size; !sys::path::has_extension(File) &&
                       !sys::fs::file_size(File, Size) && Size <= MaxBytes)
      writeCorpusFile(To, readRegularFile(File));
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
