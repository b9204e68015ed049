//===- Clang.h - Running clang with the plugin ------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_SUPPORT_CLANG_H
#define TRANSVER_DRIVER_SUPPORT_CLANG_H

#include "driver/support/Request.h"
#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringRef.h"
#include <string>
#include <vector>

namespace transver {

/// The path of this program, found once in main().
extern std::string DriverPath;

/// Returns the path of the Clang that TransVer was built for.
std::string builtForClang();

/// Returns \p Named if not empty, else $TRANSVER_CLANG, else the Clang that
/// TransVer was built with.
std::string clangPath(llvm::StringRef Named);

/// Resolves the path or name \p Clang. Reports an error and returns false if it
/// is not executable.
bool findClang(llvm::StringRef Clang, std::string &Path);

/// Returns the path of \p Name in the installation's lib directory.
std::string besideDriver(llvm::StringRef Name);

/// Returns the installation's share/transver/runtime, which holds the sources
/// of the harnesses.
std::string runtimeDirectory();

/// Locates the plugin. Reports an error and returns false if it is missing.
bool findPlugin(std::string &Path);

enum class OutputReader { User, Engine };

/// Adds the options `verify=` and `form=` to \p PluginArgs, unless it has them.
/// An engine gets the preprocessed form, and finds compile errors itself.
std::vector<std::string> withDefaults(std::vector<std::string> PluginArgs,
                                      OutputReader Reader);

/// Builds the command that runs Clang with the plugin options \p PluginArgs and with
/// \p Flags. Reports an error and returns false if Clang or the plugin is
/// missing.
bool clangCommand(llvm::StringRef Clang, llvm::ArrayRef<std::string> PluginArgs,
                  llvm::ArrayRef<std::string> Flags,
                  std::vector<std::string> &Command);

/// Runs the command of clangCommand() and returns the exit status for the
/// driver. Reports an error if Clang cannot be run or crashes.
int runClang(llvm::StringRef Clang, llvm::ArrayRef<std::string> PluginArgs,
             llvm::ArrayRef<std::string> Flags);

/// Calls runClang() on the input file, with \p Flags followed by the user's
/// flags.
int runOnInput(const Compilation &Source,
               llvm::ArrayRef<std::string> PluginArgs,
               std::vector<std::string> Flags);

/// The flag that turns _FORTIFY_SOURCE off. Its wrappers only abort on an invalid
/// access, but they hide that from the sanitizers. Since glibc 2.40 they are also
/// overloads, which verifiers cannot parse. Fedora and Arch define the macro with
/// `-Wp,`, which a plain `-U` does not override.
constexpr char NoFortifyFlag[] = "-Wp,-U_FORTIFY_SOURCE";

/// Returns the user's flags, after flags with which Clang accepts the C that GCC
/// 12 accepts with a warning, and ignores linker flags when it does not link.
std::vector<std::string> lenientFlags(llvm::ArrayRef<std::string> UserFlags);

/// Returns the user's flags without forced includes, which the plugin's output
/// already contains.
std::vector<std::string> flagsForOutput(const Compilation &Source);

/// Returns \p Flags followed by the user's flags and the input file.
std::vector<std::string> withInput(const Compilation &Source,
                                   std::vector<std::string> Flags);

/// Returns true if \p Flags make signed overflow wrap around.
bool definesOverflow(llvm::ArrayRef<std::string> Flags);

} // namespace transver

#endif
