//===- Library.h - The sources of a library under test ----------*- C++ -*-===//
//
// A build also compiles tests, examples and tools. They are not part of the
// library, but their data makes good seeds (Seeds.h).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_FUZZING_LIBRARY_H
#define TRANSVER_DRIVER_FUZZING_LIBRARY_H

#include "driver/support/Paths.h"
#include "driver/support/Process.h"
#include "driver/support/Request.h"
#include "harness/api/Harness.h"
#include <optional>

namespace transver {

struct LibraryUnit {
  Compilation Source;                      ///< One file and its compiler flags.
  std::vector<std::string> ProjectOptions; ///< Plugin options from `.transver`.
};

struct Library {
  std::vector<LibraryUnit> Units;
  std::string Root; ///< The project's top directory, as an absolute path.
  api::Interface Interface;
  api::Harness Harness;

  /// Returns the flags with which a client of the library is compiled.
  std::vector<std::string> clientFlags() const;
  /// Returns the further arguments that build the library into that client.
  std::vector<std::string> sourceArguments() const;
};

/// Selects the library among \p Units and plans its harness, which may have no
/// steps. Returns nothing after reporting an error. The library is empty if \p Deadline passes.
std::optional<Library> loadLibrary(const CheckRequest &Request,
                                   std::vector<LibraryUnit> Units,
                                   Clock::time_point Deadline);

/// If the input is a header-only library, adds the flags that compile its
/// implementation.
void enableImplementation(CheckRequest &Request);

} // namespace transver

#endif
