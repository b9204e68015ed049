//===- Sandbox.h - Isolating the user's program -----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Testers run the program on arbitrary inputs, so code such as `remove(name)`
// or `kill(n, 9)` will eventually do damage. The program therefore runs under
// bubblewrap, with read-only system directories and without the home directory,
// network, other processes, terminal, environment variables or privileges, even
// if the driver runs as root. It can write only to one session directory and to
// temporary files of limited size.
//
// If no sandbox is available, the program is not run, unless the user sets
// TRANSVER_SANDBOX=none on a disposable machine.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_EXECUTION_SANDBOX_H
#define TRANSVER_DRIVER_EXECUTION_SANDBOX_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringRef.h"
#include <string>
#include <vector>

namespace transver {

/// Returns why the user's program cannot be run and how to fix that, or an
/// empty string if it can. The result is cached.
const std::string &getSandboxError();

/// Returns true if the user has disabled the sandbox.
bool isSandboxOff();

/// Returns the name of the sandbox in use, or why there is none.
std::string describeSandbox();

/// The host directories that are visible in the sandbox.
struct Shown {
  /// The directory with the program and its inputs, which is mounted read-only.
  std::string Dir;
  std::string Writable; ///< A writable subdirectory of Dir, or empty.
  /// Writable files and directories that the driver uses while the sandbox
  /// runs. Each is a mount point, so the program cannot replace it by a link.
  std::vector<std::string> Shared = {};
  std::vector<std::string> ReadOnly = {}; ///< Further files, by canonical path.
};

/// Returns the command line that runs \p Command in the sandbox, with \p
/// Environment added to a minimal environment. A sandbox must be available.
std::vector<std::string> inSandbox(llvm::ArrayRef<std::string> Command,
                                   llvm::ArrayRef<std::string> Environment,
                                   const Shown &Files);

} // namespace transver

#endif
