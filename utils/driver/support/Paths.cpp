//===- Paths.cpp - Paths and directories ----------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/support/Paths.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

using namespace llvm;

namespace transver {

std::string readRegularFile(const Twine &Path, size_t MaxBytes) {
  const int File =
      open(Path.str().c_str(), O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
  if (File < 0)
    return "";
  std::string Text;
  if (struct stat Status; !fstat(File, &Status) && S_ISREG(Status.st_mode)) {
    Text.resize(std::min<size_t>(Status.st_size, MaxBytes));
    Text.resize(std::max<ssize_t>(0, read(File, Text.data(), Text.size())));
  }
  close(File);
  return Text;
}

std::string readTrustedFile(const Twine &Path) {
  const auto Buffer = MemoryBuffer::getFile(Path);
  return Buffer ? (*Buffer)->getBuffer().str() : "";
}

std::vector<std::string> listDirectory(const Twine &Dir) {
  std::vector<std::string> Paths;
  std::error_code Error;
  if (!sys::fs::is_symlink_file(Dir))
    for (sys::fs::directory_iterator I(Dir, Error), End; !Error && I != End;
         I.increment(Error))
      Paths.push_back(I->path());
  llvm::sort(Paths);
  return Paths;
}

std::vector<std::string> filesBelow(const std::string &Dir) {
  constexpr size_t MaxEntries = 50000;
  std::vector<std::string> Files, Entries = listDirectory(Dir);
  for (size_t I = 0; I < Entries.size() && I < MaxEntries; ++I) {
    if (sys::path::filename(Entries[I])[0] == '.')
      continue;
    const sys::fs::file_type Type =
        sys::fs::get_file_type(Entries[I], /*Follow=*/false);
    if (Type == sys::fs::file_type::regular_file)
      Files.push_back(Entries[I]);
    else if (Type == sys::fs::file_type::directory_file)
      append_range(Entries, listDirectory(Entries[I]));
  }
  return Files;
}

std::string relativeTo(StringRef Dir, StringRef Path) {
  Path.consume_front(Dir.rtrim('/').str() + "/");
  return Path.str();
}

std::string pathBetween(StringRef From, StringRef To) {
  std::string Up;
  for (; sys::path::is_absolute(relativeTo(From, To));
       From = sys::path::parent_path(From))
    Up += "../";
  return Up + relativeTo(From, To);
}

std::string absolutePath(StringRef Path, StringRef Dir) {
  SmallString<256> Full(Path);
  if (!sys::path::is_absolute(Path)) {
    Full = Dir;
    sys::path::append(Full, Path);
  }
  (void)sys::fs::make_absolute(Full);
  sys::path::remove_dots(Full, /*remove_dot_dot=*/true);
  return Full.str().str();
}

std::string realPath(StringRef Path) {
  SmallString<256> Real;
  return sys::fs::real_path(Path, Real) ? Path.str() : Real.str().str();
}

} // namespace transver
