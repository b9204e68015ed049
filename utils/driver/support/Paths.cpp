//===- Paths.cpp - Paths and directories ----------------------------------===//

#include "driver/support/Paths.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/MemoryBuffer.h"
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

using namespace llvm;

namespace transver {

std::string readRegularFile(const Twine &Path) {
  constexpr off_t MaxBytes = 64 << 20;
  const int File =
      open(Path.str().c_str(), O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
  if (File < 0)
    return "";
  std::string Text;
  if (struct stat Status; !fstat(File, &Status) && S_ISREG(Status.st_mode)) {
    Text.resize(std::min(Status.st_size, MaxBytes));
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

std::string relativeTo(StringRef Dir, StringRef Path) {
  Path.consume_front(Dir.rtrim('/').str() + "/");
  return Path.str();
}

std::string realPath(StringRef Path) {
  SmallString<256> Real;
  return sys::fs::real_path(Path, Real) ? Path.str() : Real.str().str();
}

} // namespace transver
