//===- CompileCommands.h - Compilation databases ----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A compilation database (compile_commands.json, written by CMake, Meson or
// Bear) lists the command for each file of a build. Clang's reader splits the
// commands, and Clang's option table says what each word is. Options for outputs are
// dropped. Paths are resolved as in the entry's directory, because one run mixes
// the flags of several entries with the user's. `__FILE__` keeps the build's spelling.
// Before a proof counts, the entry itself runs there (project/SameProgram.h).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_SUPPORT_COMPILECOMMANDS_H
#define TRANSVER_DRIVER_SUPPORT_COMPILECOMMANDS_H

#include "driver/support/Request.h"
#include <map>
#include <set>

namespace transver {

/// One C or C++ file of a build. All paths are absolute, also those in flags.
struct CompileCommand {
  std::string File;
  std::vector<std::string> Flags;    ///< See translateForClang().
  std::vector<std::string> Compiler; ///< The words that precede the flags.
  std::string Directory;
  /// The flags and the file as the command spells them, without options for outputs.
  std::vector<std::string> AsWritten;
  std::string Output; ///< Empty if the command does not name it.
  /// How the command spells File, and the directories of headers.
  std::map<std::string, std::string> Spellings;
};

bool isCXXFile(llvm::StringRef File);
bool isAssemblyFile(llvm::StringRef File);

/// Returns true for the files that are compiled and linked, but not checked.
inline bool isOtherLanguage(llvm::StringRef File) {
  return isCXXFile(File) || isAssemblyFile(File);
}

/// Returns the words of a shell command that runs in \p Dir, with its response
/// files expanded.
std::vector<std::string> splitCommandLine(llvm::StringRef Line,
                                          llvm::StringRef Dir);

/// Returns the flags with which `__FILE__` is what it is in \p Command, although
/// Clang knows the source file as \p File.
std::vector<std::string> fileMacroFlags(const CompileCommand &Command,
                                        llvm::StringRef File);

/// Returns the build's own command, with those of \p UserFlags that select code.
/// \p Command must have been translated for Clang.
BuildCommand buildCommandOf(const CompileCommand &Command,
                            llvm::ArrayRef<std::string> UserFlags);

/// Returns the path of the database that \p Source names, or an empty string.
std::string databaseOf(const Compilation &Source);

/// Returns true if \p Source names a database, but no source files.
bool namesWholeBuild(const Compilation &Source);

/// Appends to \p Units the commands for the C, C++ and assembly files in the compilation database
/// \p Path. Returns false after reporting an error.
bool readDatabase(llvm::StringRef Path, std::vector<CompileCommand> &Units);

/// Returns the commands in the file \p Database, which is read only once. Returns
/// null after reporting an error.
const std::vector<CompileCommand> *
readCompileCommands(llvm::StringRef Database);

/// Prepends to Source.ClangFlags the flags that the compilation database (`-p`)
/// records for the input files. If \p Source has no input file, or the database
/// itself is the input, all C files in the database become the inputs. The
/// files form one program and must have the same flags. Reports an error and
/// returns false on failure. \p Configurations receives the number of ways in which
/// the build compiles them; Source.Configuration selects one.
bool useCompileCommands(Compilation &Source, size_t *Configurations = nullptr);

/// Returns what may distinguish two compilations of one file. A macro that is a string, or that
/// tells a static from a shared build, counts only if the file itself mentions it.
std::set<std::string> configurationOf(const Compilation &Source);

/// Sets \p Files to the database's C files if \p Source has no input or the
/// database is the input. Reports an error and returns false on failure.
bool filesOfBuild(const Compilation &Source, std::vector<std::string> &Files);

/// Returns a copy of \p Source with \p File as the only input. If the input was a
/// compilation database, the copy names that database with `-p`.
Compilation forOneFile(Compilation Source, const std::string &File);

} // namespace transver

#endif
