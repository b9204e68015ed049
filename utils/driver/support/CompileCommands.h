//===- CompileCommands.h - Compilation databases ----------------*- C++ -*-===//
//
// A compilation database (compile_commands.json, written by CMake, Meson or
// Bear) lists the command for each file of a build. Only the flags that affect
// parsing are kept: macros, include paths, language and target.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_SUPPORT_COMPILECOMMANDS_H
#define TRANSVER_DRIVER_SUPPORT_COMPILECOMMANDS_H

#include "driver/support/Arguments.h"

namespace transver {

/// One C file of a build. Its name, and the paths in its flags, are absolute.
struct CompileCommand {
  std::string File;
  std::vector<std::string> Flags;
};

/// Reads the database \p Build, or the one in that directory. Reports an error
/// and returns false on failure.
bool readCompileCommands(llvm::StringRef Build,
                         std::vector<CompileCommand> &Into);

/// Prepends to the user's flags those that the `-p` database has for the input
/// files. If there is no input, or the database is the input, selects all its C
/// files. The files form one program and must have the same flags. Reports an
/// error and returns false on failure.
bool useCompileCommands(Arguments &Args);

/// Sets \p Files to the database's C files if \p Args has no input or the
/// database is the input. Reports an error and returns false on failure.
bool filesOfBuild(const Arguments &Args, std::vector<std::string> &Files);

/// Returns \p Args with \p File as the only input, keeping the database.
Arguments forOneFile(Arguments Args, const std::string &File);

} // namespace transver

#endif
