//===- Sandbox.h - Where the user's program runs ----------------*- C++ -*-===//
//
// What is checked is run with inputs that nobody would give it: sooner or later
// `if (n < 0) remove(name)` removes, and `kill(n, 9)` kills. So it runs where
// nothing is: bubblewrap gives it a file system of its own, in which the system
// is read-only and the home folder is not there, no network, no other processes,
// no terminal, none of our environment, and no rights, also if we are root. It
// can write to one folder of ours, and to temporary files of limited size.
//
// Where that cannot be had, nothing is run, unless the user says by
// TRANSVER_SANDBOX=none that the whole machine is for throwing away.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_SUPPORT_SANDBOX_H
#define TRANSVER_DRIVER_SUPPORT_SANDBOX_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringRef.h"
#include <string>
#include <vector>

namespace transver {

/// Why the user's program cannot be run here, and what to do about it; empty if
/// it can. Found out once.
const std::string &whyNoSandbox();

/// Whether the user wants none: then programs run as any other does.
bool isSandboxOff();

/// What a run in the sandbox sees of our files.
struct Shown {
  std::string Folder;   ///< the program's, with all that it reads
  std::string Writable; ///< what it may write to, in Folder
};

/// The command line that runs Command, with no other variables than
/// Environment, in the sandbox. Only if there is one.
std::vector<std::string> inSandbox(llvm::ArrayRef<std::string> Command,
                                   llvm::ArrayRef<std::string> Environment,
                                   const Shown &Files);

} // namespace transver

#endif
