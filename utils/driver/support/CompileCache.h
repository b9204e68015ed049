//===- CompileCache.h - Compiling a unit only once --------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Works like ccache's direct mode. A command maps to a manifest, which lists the
// files that it read last time and its include path. The command and the contents
// of those files map to the output. A hit therefore starts no process.
//
// A new header can change the output too, if it hides another or if its existence
// is tested. So the key also says in which directories each header exists that a
// preprocessor line names. Names that macros assemble from pieces are missed.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_SUPPORT_COMPILECACHE_H
#define TRANSVER_DRIVER_SUPPORT_COMPILECACHE_H

#include "driver/support/Request.h"

namespace transver {

struct CompilerResult {
  bool Succeeded = false;
  std::string Diagnostics;
  /// The files that a successful run has read. Empty for preprocessed input.
  std::vector<std::string> Inputs;
};

/// Runs \p Command, a Clang that translates one file into \p Output, or copies
/// that from the cache. The path \p Output is not part of the key, so a generated
/// source should be named like it, with a suffix. Thread-safe.
CompilerResult compileCached(std::vector<std::string> Command,
                             const std::string &Output,
                             Clock::time_point Deadline);

/// Like compileCached(), for the text that the plugin prints for \p Source.
/// \p PluginArgs must not name files.
CompilerResult analyzeCached(const Compilation &Source,
                             std::vector<std::string> PluginArgs,
                             const std::string &Output,
                             Clock::time_point Deadline);

/// Returns the prerequisites in the make rule that `clang -MD` writes.
std::vector<std::string> parseDependencyFile(llvm::StringRef Rule);

/// Returns each `<name>` and `"name"` in the preprocessor lines of \p Source that
/// may be the name of a header.
std::vector<llvm::StringRef> headerNamesIn(llvm::StringRef Source);

} // namespace transver

#endif
