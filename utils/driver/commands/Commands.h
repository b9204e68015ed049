//===- Commands.h - The commands of the driver ------------------*- C++ -*-===//

#ifndef TRANSVER_DRIVER_COMMANDS_COMMANDS_H
#define TRANSVER_DRIVER_COMMANDS_COMMANDS_H

#include "driver/support/Arguments.h"

namespace transver {

extern const CommandInfo TransformCommand;
extern const CommandInfo CheckCommand;
extern const CommandInfo TasksCommand;
extern const CommandInfo ReduceCommand;
extern const CommandInfo ConditionCommand;
extern const CommandInfo ChainCommand;
extern const CommandInfo JoinCommand;
extern const CommandInfo DumpCFACommand;
extern const CommandInfo AutomataCommand;

/// Adds what the file `.transver` of the project says, which is the nearest one at
/// the first input or above; false after an error, which has been reported.
bool addProjectWords(const Arguments &Args, std::vector<std::string> &Words);

/// The words for the plugin that Args means: properties, automata, their
/// options, the units of the program besides the first. Names are those of the
/// automata. Reports what is wrong and returns false.
bool transformWords(const Arguments &Args, std::vector<std::string> &Words,
                    std::vector<std::string> &Names);

} // namespace transver

#endif
