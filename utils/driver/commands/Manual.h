//===- Manual.h - Help, manual page and shell completion --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// All are generated from the commands' CommandInfo (Arguments.h).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_COMMANDS_MANUAL_H
#define TRANSVER_DRIVER_COMMANDS_MANUAL_H

#include "driver/support/Arguments.h"

namespace transver {

using CommandList = llvm::ArrayRef<const CommandInfo *>;

/// Prints the output of `transver --help`.
void printCommands(CommandList Commands, llvm::raw_ostream &OS);

/// Prints the common options of \p Command and examples, on one screen.
void printShortHelp(const CommandInfo &Command);

/// Prints all options and engines of \p Command.
void printFullHelp(const CommandInfo &Command);

/// Prints the manual page template \p Path with `@SYNOPSIS@`, `@COMMANDS@` and
/// `@CC@` expanded. Returns the exit status.
int printManual(llvm::StringRef Path, CommandList Commands);

/// Prints the possible completions of the last word in \p Argv, one per line.
/// \p Argv holds the arguments of `transver` typed so far. Prints nothing where
/// a file name is expected.
void complete(llvm::ArrayRef<const char *> Argv, CommandList Commands);

} // namespace transver

#endif
