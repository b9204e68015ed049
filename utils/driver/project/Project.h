//===- Project.h - The units of a project and their roles -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A build compiles more than what its maintainers want checked: tests, examples,
// other projects' code, and the same file for a static and a shared library. It
// also leaves out what matters most, the fuzz targets. The role of a unit is
// decided, in this order, by
//
//   1. the user's rules (ProjectFile.h),
//   2. its path, such as `tests/` or `third_party/`,
//   3. the target that links it (BuildSystem.h), and
//   4. whether it defines main().
//
// Hardly any file is parsed for this, so the plan can be printed at once. Files
// that the user names are always checked.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PROJECT_PROJECT_H
#define TRANSVER_DRIVER_PROJECT_PROJECT_H

#include "driver/project/ProjectFile.h"
#include "driver/support/CompileCache.h"

namespace transver {

struct ProjectUnit {
  Compilation Source; ///< One file and its flags for Clang.
  UnitRole Role = UnitRole::Library;
  /// The name of its library, program or fuzz target; may be empty for a library.
  std::string Target = {};

  const std::string &file() const { return Source.Files[0]; }
  /// Returns true if its functions get results.
  bool isChecked() const;
};

struct Project {
  std::string Root;          ///< The top directory, as a canonical path.
  bool IsWholeBuild = false; ///< Otherwise the user has named the files.
  /// A file occurs once for each program, or variant of a library, that it is in.
  std::vector<ProjectUnit> Units;
  std::vector<std::string> LinkFlags; ///< For its external libraries.
  std::string InstalledHeaders; ///< Patterns; empty if they are not known.
  /// False if the libraries serve only the project's own programs.
  bool HasPublicInterface = true;
  size_t Duplicates = 0; ///< The commands that compile a file once more.

  /// Returns the files of the checked units, each variant once.
  std::vector<Compilation> checkedSources() const;
  /// Returns \p File with the flags of the nearest C unit, for a file that the
  /// build does not know.
  Compilation sourceLike(const std::string &File) const;
  /// Returns the flags with which a client of the library is compiled.
  std::vector<std::string> clientFlags() const;
};

/// Returns the project that \p Request names, or nothing after reporting an error.
std::optional<Project> loadProject(const CheckRequest &Request);

/// Prints a line for each role that a unit of \p P has.
void printPlan(const Project &P, llvm::raw_ostream &OS);

/// Appends to \p Each the arguments for each of \p Files, with its flags from
/// the build. Returns false after reporting an error.
bool argumentsOfUnits(const Compilation &Source,
                      llvm::ArrayRef<std::string> Files,
                      std::vector<Compilation> &Each);

/// What one parse of a unit yields. The strings are JSON, or empty on failure.
struct UnitIndex : CompilerResult {
  std::string Functions = {}; ///< See utils/harness/FunctionIndex.h.
  std::string Interface = {}; ///< An api::Interface.
};
/// Indexes \p Source, or reads the index from the cache. Thread-safe.
UnitIndex indexUnit(const Compilation &Source, Clock::time_point Deadline);

/// Returns whether \p Source defines main(), or nothing if it does not compile
/// by \p Deadline.
std::optional<bool> definesMain(const Compilation &Source,
                                Clock::time_point Deadline);

/// If an input is a header-only library, adds the flags that compile its
/// implementation.
void enableImplementation(Compilation &Source);

/// Returns true if the relative \p Path seems to be in a copy of another project.
bool isVendoredPath(llvm::StringRef Path);

} // namespace transver

#endif
