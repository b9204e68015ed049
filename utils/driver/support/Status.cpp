//===- Status.cpp - Exit statuses of the checking commands ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/support/Status.h"
#include "driver/support/Files.h"
#include "shared/OwnFiles.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/raw_ostream.h"

using namespace llvm;

namespace transver {

/// Renaming a file to such a path, like /dev/null, would destroy it.
static bool isSpecialFile(StringRef Path) {
  bool IsOther = false;
  return (!sys::fs::is_other(Path, IsOther) && IsOther) ||
         (Path.take_front(5) == "/dev/" && sys::fs::is_symlink_file(Path));
}

static bool checkReplaceable(StringRef Path) {
  const std::string Objection = objectionToWriting(Path);
  return Objection.empty() || reportFailure(Objection);
}

bool checkWritable(StringRef Path) {
  if (Path == "-" || isSpecialFile(Path))
    return true;
  if (!checkReplaceable(Path))
    return false;
  SmallString<128> Probe;
  std::error_code Error = std::make_error_code(std::errc::is_a_directory);
  if (!sys::fs::is_directory(Path) &&
      !(Error = sys::fs::createUniqueFile(Path + ".%%%%%%", Probe)))
    (void)sys::fs::remove(Probe);
  return !Error ||
         reportFailure("cannot write '" + Path + "': " + Error.message());
}

static std::error_code overwrite(StringRef Path, StringRef Text) {
  std::error_code Error;
  raw_fd_ostream OS(Path, Error);
  if (Error)
    return Error;
  (OS << Text).flush();
  Error = OS.error();
  OS.clear_error();
  return Error;
}

bool writeFile(StringRef Path, StringRef Text) {
  if (Path == "-") {
    outs() << Text;
    return true;
  }
  if (!isSpecialFile(Path) && !checkReplaceable(Path))
    return false;
  std::error_code Error =
      isSpecialFile(Path) ? overwrite(Path, Text) : writeWholeFile(Path, Text);
  if (Error)
    fail("cannot write '" + Path + "': " + Error.message());
  return !Error;
}

} // namespace transver
