//===- Commands.h - The commands of the driver ------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_COMMANDS_COMMANDS_H
#define TRANSVER_DRIVER_COMMANDS_COMMANDS_H

#include "driver/support/Arguments.h"

namespace transver {

extern const CommandInfo TransformCommand;
extern const CommandInfo CheckCommand;
extern const CommandInfo HarnessCommand;
extern const CommandInfo HangsCommand;
extern const CommandInfo TasksCommand;
extern const CommandInfo ReduceCommand;
extern const CommandInfo ConditionCommand;
extern const CommandInfo ChainCommand;
extern const CommandInfo JoinCommand;
extern const CommandInfo DumpCFACommand;
extern const CommandInfo AutomataCommand;

/// Fills in the request of \p Args from its options. Returns false after
/// reporting an invalid value.
bool parseRequest(const CommandInfo &Command, Arguments &Args);

/// Reports an error and returns false if an option in \p Args names an output
/// that must not be replaced (shared/OwnFiles.h). Outputs whose names depend on
/// the results are checked when they are written.
bool protectUsersFiles(const Arguments &Args);

/// Implements WorkerCommand (functions/FunctionChecker.h).
int runWorker(llvm::StringRef RequestFile, llvm::StringRef ResultFile);

} // namespace transver

#endif
