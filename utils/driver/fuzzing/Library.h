//===- Library.h - The sources of a library under test ----------*- C++ -*-===//
//
// A build also compiles tests, examples and tools. They are not part of the
// library, but their data makes good seeds (Seeds.h).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_FUZZING_LIBRARY_H
#define TRANSVER_DRIVER_FUZZING_LIBRARY_H

#include "api/Harness.h"
#include "driver/support/Arguments.h"
#include <optional>

namespace transver {

struct LibraryUnit {
  Arguments Args;                          ///< One file and its compiler flags.
  std::vector<std::string> ProjectOptions; ///< Plugin options from `.transver`.
};

struct Library {
  std::vector<LibraryUnit> Units;
  std::string Root; ///< The project's top directory, as an absolute path.
  api::Interface Interface;
  api::Harness Harness;

  /// Returns the flags with which a client of the library is compiled.
  std::vector<std::string> clientFlags() const;
};

/// Selects the library among \p Units and plans its harness, which may have no
/// steps. Returns nothing after reporting an error.
std::optional<Library> loadLibrary(const Arguments &Args,
                                   std::vector<LibraryUnit> Units);

/// Returns true if a file or directory called \p Name holds tests or examples.
bool isTestName(llvm::StringRef Name);

/// If the input is a header-only library, adds the flags that compile its
/// implementation.
void enableImplementation(Arguments &Args);

/// Returns the contents of a regular file, or an empty string. Does not follow a
/// symbolic link, which a program in the sandbox may have planted.
std::string readRegularFile(const llvm::Twine &Path);

/// Returns the paths of the entries of \p Dir, sorted.
std::vector<std::string> listDirectory(const llvm::Twine &Dir);

/// Returns the absolute \p Path relative to \p Dir if it lies below \p Dir.
std::string relativeTo(llvm::StringRef Dir, llvm::StringRef Path);

/// Returns \p Path as an absolute path without symbolic links.
std::string realPath(const llvm::Twine &Path);

} // namespace transver

#endif
