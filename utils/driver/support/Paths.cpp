//===- Paths.cpp - Paths and directories ----------------------------------===//

#include "driver/support/Paths.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {

std::string readRegularFile(const Twine &Path) {
  if (sys::fs::get_file_type(Path, /*Follow=*/false) !=
      sys::fs::file_type::regular_file)
    return "";
  auto Buffer = MemoryBuffer::getFileAsStream(Path);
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
