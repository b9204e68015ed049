//===- Manual.h - What commands say of themselves ---------------*- C++ -*-===//
//
// The options of the commands stand in one place, their CommandInfo. `--help`
// prints them (Arguments.h), the manual page is made of them when TransVer is
// built, and the shell asks for them when somebody presses Tab.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_COMMANDS_MANUAL_H
#define TRANSVER_DRIVER_COMMANDS_MANUAL_H

#include "driver/support/Arguments.h"

namespace transver {

using CommandList = llvm::ArrayRef<const CommandInfo *>;

/// Prints the manual page whose frame is the file Path: `@SYNOPSIS@`,
/// `@COMMANDS@` and `@CC@` in it stand for what is known here. The exit status.
int printManual(llvm::StringRef Path, CommandList Commands);

/// Prints what may stand for the last of Words, the words behind `transver`: one
/// in each line, nothing where files are meant.
void complete(llvm::ArrayRef<const char *> Words, CommandList Commands);

} // namespace transver

#endif
