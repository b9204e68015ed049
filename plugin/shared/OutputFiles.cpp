//===- OutputFiles.cpp - The one way to write a file ----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "shared/OutputFiles.h"
#include "shared/OwnFiles.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/raw_ostream.h"
#include <cstdio>
#include <fcntl.h>
#include <random>

using namespace llvm;

namespace transver {
namespace {

Error cannotWrite(StringRef Path, std::error_code Cause) {
  return Cause ? createStringError(Cause, "cannot write '" + Path +
                                              "': " + Cause.message())
               : Error::success();
}

/// Clears the stream's error, with which its destructor would abort.
std::error_code writeAll(raw_fd_ostream &OS, StringRef Text) {
  (OS << Text).flush();
  const std::error_code Cause = OS.error();
  OS.clear_error();
  return Cause;
}

/// Writes a new file beside \p Path. createUniqueFile() would replace each `%` in its directory.
std::error_code writeBeside(StringRef Path, StringRef Text,
                            std::string &Temporary) {
  std::random_device Random;
  Temporary = (Path.drop_back(sys::path::filename(Path).size()) + ".transver-" +
               utohexstr(Random()) + utohexstr(Random()))
                  .str();
  int Descriptor;
  if (const std::error_code Cause = sys::fs::openFileForWrite(
          Temporary, Descriptor, sys::fs::CD_CreateNew))
    return Cause;
  // The attribute would outlive the comment if the user overwrote the file.
  if (!Text.split('\n').first.contains("by TransVer"))
    markAsOwn(Descriptor);
  raw_fd_ostream OS(Descriptor, /*shouldClose=*/true);
  OS << Text;
  OS.close();
  const std::error_code Cause = writeAll(OS, "");
  if (Cause)
    (void)sys::fs::remove(Temporary);
  return Cause;
}

std::error_code moveIntoPlace(const std::string &Temporary,
                              const std::string &Path) {
  // If rename() replaces a file, ext4 sends the new one to the disk at once, and
  // freeing the old one may have to wait for that.
  const std::error_code Cause =
      sys::fs::is_regular_file(Path) &&
              !renameat2(AT_FDCWD, Temporary.c_str(), AT_FDCWD, Path.c_str(),
                         RENAME_EXCHANGE)
          ? std::error_code()
          : sys::fs::rename(Temporary, Path);
  (void)sys::fs::remove(Temporary);
  return Cause;
}

std::error_code writeDirectly(StringRef Path, StringRef Text) {
  if (Path == "-")
    return writeAll(outs(), Text);
  std::error_code Cause;
  raw_fd_ostream OS(Path, Cause);
  return Cause ? Cause : writeAll(OS, Text);
}

} // namespace

std::error_code writeWholeFile(StringRef Path, StringRef Text) {
  std::string Temporary;
  const std::error_code Cause = writeBeside(Path, Text, Temporary);
  return Cause ? Cause : moveIntoPlace(Temporary, Path.str());
}

Error OutputFiles::add(StringRef Path, StringRef Text) {
  File New = {Path.str(), "", Text};
  if (Path != "-" && sys::fs::is_directory(Path))
    return cannotWrite(Path, std::make_error_code(std::errc::is_a_directory));
  // /dev/stdout may be a link to a regular file.
  if (Path != "-" &&
      (!sys::fs::exists(Path) || sys::fs::is_regular_file(Path)) &&
      !(Path.take_front(5) == "/dev/" && sys::fs::is_symlink_file(Path))) {
    if (const std::string Objection = objectionToWriting(Path);
        !Objection.empty())
      return createStringError(inconvertibleErrorCode(), Twine(Objection));
    // Like a compiler, do not replace a read-only file.
    std::error_code Cause;
    if (sys::fs::exists(Path))
      Cause = sys::fs::access(Path, sys::fs::AccessMode::Write);
    if (Cause || (Cause = writeBeside(Path, Text, New.Temporary)))
      return cannotWrite(Path, Cause);
  }
  Files.push_back(std::move(New));
  return Error::success();
}

Error OutputFiles::commit() {
  for (const File &F : Files)
    if (const std::error_code Cause = F.Temporary.empty()
                                          ? writeDirectly(F.Path, F.Text)
                                          : std::error_code())
      return cannotWrite(F.Path, Cause);
  for (; !Files.empty(); Files.pop_back())
    if (const File &F = Files.back(); !F.Temporary.empty())
      if (const std::error_code Cause = moveIntoPlace(F.Temporary, F.Path))
        return cannotWrite(F.Path, Cause);
  return Error::success();
}

OutputFiles::~OutputFiles() {
  for (const File &F : Files)
    if (!F.Temporary.empty())
      (void)sys::fs::remove(F.Temporary);
}

} // namespace transver
