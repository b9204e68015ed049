//===- BuildSystem.h - What a build links and installs ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A compilation database does not say which objects form a library or a program.
// The files that CMake, Meson and Autoconf generate beside it do, so they are read
// for that. Nothing is executed, and whatever is not found stays empty.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PROJECT_BUILDSYSTEM_H
#define TRANSVER_DRIVER_PROJECT_BUILDSYSTEM_H

#include "driver/support/CompileCommands.h"
#include "shared/Wildcards.h"
#include "llvm/ADT/StringMap.h"
#include "llvm/ADT/StringSet.h"

namespace transver {

/// A file that the build links.
struct BuildTarget {
  /// A source file that is in several targets belongs to the first kind.
  enum KindType {
    SharedLibrary,
    StaticLibrary,
    Executable,
    Unknown
  } Kind = Unknown;
  std::string Name;      ///< Without directory and extension; may be empty.
  bool IsDefault = true; ///< It is built without being asked for.
};

struct BuildSystem {
  /// \p Dir holds the database with \p Commands.
  BuildSystem(const std::string &Dir, llvm::ArrayRef<CompileCommand> Commands);

  /// Returns the targets that link the output of \p Command; at least one.
  std::vector<BuildTarget> targetsOf(const CompileCommand &Command) const;

  std::string SourceDir;
  /// The flags for the external libraries of all targets.
  std::vector<std::string> LinkFlags;
  std::string InstalledHeaders;        ///< Patterns for matchesAny().
  llvm::StringSet<> InstalledPrograms; ///< The names of those that go to `bin`.
  bool InstallsFiles = false, InstallsHeaders = false;

private:
  void addLinkStep(llvm::StringRef Output, llvm::ArrayRef<std::string> Words,
                   llvm::StringRef Cwd, bool IsDefault);
  void addLinkFlag(const std::string &Word);
  void readNinja();
  void readCMakeLinkScripts();
  void readCMakeInstallScript(const std::string &Subdir);
  void readMesonInfo();
  void readMakefile(const std::string &Path);

  const std::string Dir;
  llvm::StringMap<std::vector<BuildTarget>> TargetsOfObject;
};

} // namespace transver

#endif
