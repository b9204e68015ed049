//===- CompileCommands.h - Compilation databases ----------------*- C++ -*-===//
//
// A compilation database (compile_commands.json, written by CMake, Meson or
// Bear) lists the command for each file of a build. Only the flags that affect
// parsing are kept: macros, include paths, language and target.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_SUPPORT_COMPILECOMMANDS_H
#define TRANSVER_DRIVER_SUPPORT_COMPILECOMMANDS_H

#include "driver/support/Request.h"

namespace transver {

/// One C file of a build. Its name, and the paths in its flags, are absolute.
struct CompileCommand {
  std::string File;
  std::vector<std::string> Flags;    ///< See translateForClang().
  std::vector<std::string> Compiler; ///< The words that precede the flags.
  std::string Directory;
};

/// Reads the compilation database \p Build into \p Into. \p Build may also be
/// the directory that contains the database. Reports an error and returns false
/// on failure.
bool readCompileCommands(llvm::StringRef Build,
                         std::vector<CompileCommand> &Into);

/// Prepends to Source.ClangFlags the flags that the compilation database (`-p`)
/// records for the input files. If \p Source has no input file, or the database
/// itself is the input, all C files in the database become the inputs. The
/// files form one program and must have the same flags. Reports an error and
/// returns false on failure.
bool useCompileCommands(Compilation &Source);

/// Sets \p Files to the database's C files if \p Source has no input or the
/// database is the input. Reports an error and returns false on failure.
bool filesOfBuild(const Compilation &Source, std::vector<std::string> &Files);

/// Returns a copy of \p Source with \p File as the only input. If the input was a
/// compilation database, the copy names that database with `-p`.
Compilation forOneFile(Compilation Source, const std::string &File);

} // namespace transver

#endif
