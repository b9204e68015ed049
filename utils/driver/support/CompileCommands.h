//===- CompileCommands.h - How a build compiles a file ----------*- C++ -*-===//
//
// A compilation database (compile_commands.json, as CMake, Meson and Bear write
// it) has the command of each file of a build. Of that command only what
// concerns the text matters here: macros, folders, the language, the target;
// not what is written where.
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

/// Reads the database Build, or the one in that folder. Reports what is wrong,
/// and returns false.
bool readCompileCommands(llvm::StringRef Build,
                         std::vector<CompileCommand> &Into);

/// Puts the flags that the database of `-p` has for the files of Args before
/// those that are given. Without files, or with the database as the only one,
/// the files are all C files of the database. Several files, which are one
/// program, must have the same flags. Reports what is wrong, and returns false.
bool useCompileCommands(Arguments &Args);

/// Makes Files those of the database, if Args name none, or the database itself.
/// Reports what is wrong, and returns false.
bool filesOfBuild(const Arguments &Args, std::vector<std::string> &Files);

/// Args for File alone, one of those that they mean; a build that they name stays named.
Arguments forOneFile(Arguments Args, const std::string &File);

} // namespace transver

#endif
