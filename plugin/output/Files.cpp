//===- Files.cpp - Atomic output files ------------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "output/Files.h"
#include "shared/OwnFiles.h"
#include "llvm/Support/raw_ostream.h"
#include <cstdio>
#include <fcntl.h>

using namespace llvm;

namespace transver {
namespace {

Error named(StringRef Path, Error E) {
  if (!E)
    return E;
  return createStringError(inconvertibleErrorCode(),
                           "cannot write '" + Path +
                               "': " + toString(std::move(E)));
}

/// Returns and clears the pending error of \p OS. Destroying a stream with a
/// pending error would abort the compiler.
Error takeError(raw_fd_ostream &OS) {
  std::error_code EC = OS.error();
  OS.clear_error();
  return errorCodeToError(EC);
}

Error writeDirectly(StringRef Path, StringRef Text) {
  if (Path == "-") {
    outs() << Text;
    outs().flush();
    return takeError(outs());
  }
  std::error_code EC;
  raw_fd_ostream OS(Path, EC);
  if (EC)
    return errorCodeToError(EC);
  OS << Text;
  OS.close();
  return takeError(OS);
}

/// Renames \p Temporary to \p Path atomically.
Error moveIntoPlace(sys::fs::TempFile &Temporary, const std::string &Path) {
#if defined(__linux__) && defined(RENAME_EXCHANGE)
  // If rename() replaces a file, ext4 sends the new one to the disk at once, and
  // freeing the old one may have to wait for that.
  if (!renameat2(AT_FDCWD, Temporary.TmpName.c_str(), AT_FDCWD, Path.c_str(),
                 RENAME_EXCHANGE))
    return Temporary.discard();
#endif
  return Temporary.keep(Path);
}

} // namespace

Error OutputFiles::add(StringRef Path, StringRef Text) {
  sys::fs::file_status Status;
  bool Exists = Path != "-" && !sys::fs::status(Path, Status);
  if (Exists && Status.type() == sys::fs::file_type::directory_file)
    return named(Path, errorCodeToError(
                           std::make_error_code(std::errc::is_a_directory)));
  if (Path == "-" ||
      (Exists && Status.type() != sys::fs::file_type::regular_file)) {
    Directs.push_back({Path.str(), Text});
    return Error::success();
  }
  if (const std::string Objection = objectionToWriting(Path);
      !Objection.empty())
    return createStringError(inconvertibleErrorCode(), Twine(Objection));
  // Like a compiler, do not replace a read-only file.
  if (Exists)
    if (std::error_code EC = sys::fs::access(Path, sys::fs::AccessMode::Write))
      return named(Path, errorCodeToError(EC));
  Expected<sys::fs::TempFile> Temporary = sys::fs::TempFile::create(
      Path + ".tmp-%%%%%%%%", sys::fs::all_read | sys::fs::all_write);
  if (!Temporary)
    return named(Path, Temporary.takeError());
  Files.push_back({Path.str(), std::move(*Temporary)});
  // The attribute would outlive the comment if the user overwrote the file.
  if (!Text.split('\n').first.contains("by TransVer"))
    markAsOwn(Files.back().Temporary.FD);
  raw_fd_ostream OS(Files.back().Temporary.FD, /*shouldClose=*/false);
  OS << Text;
  OS.flush();
  return named(Path, takeError(OS));
}

Error OutputFiles::commit() {
  for (const Direct &D : Directs)
    if (Error E = writeDirectly(D.Path, D.Text))
      return named(D.Path, std::move(E));
  Directs.clear();
  while (!Files.empty()) {
    File Last = std::move(Files.back());
    Files.pop_back();
    if (Error E = moveIntoPlace(Last.Temporary, Last.Path))
      return named(Last.Path, std::move(E));
  }
  return Error::success();
}

OutputFiles::~OutputFiles() {
  for (File &F : Files)
    consumeError(F.Temporary.discard());
}

} // namespace transver
