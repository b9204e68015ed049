//===- PluginOptions.h - From the command line to the plugin ----*- C++ -*-===//
//
// Translates the driver's options, the project's `.transver` file and the
// candidate invariants into options for the plugin.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PROJECT_PLUGINOPTIONS_H
#define TRANSVER_DRIVER_PROJECT_PLUGINOPTIONS_H

#include "driver/support/Arguments.h"
#include "driver/witness/Witness.h"

namespace transver {

/// Adds the rules of the nearest `.transver` file at or above the first input.
/// Returns false after reporting an error.
bool addProjectOptions(const Arguments &Args,
                       std::vector<std::string> &PluginArgs);

/// Translates \p Args into plugin options: properties, automata, their options,
/// and additional units. \p Names receives the automata's names. Returns false
/// after reporting an error.
bool buildPluginOptions(const Arguments &Args,
                        std::vector<std::string> &PluginArgs,
                        std::vector<std::string> &Names);

/// Formats I as the value of `--invariant`.
std::string asCandidate(const Invariant &I);

/// Reads the witness in Path, which is about the input files of Args. Reports
/// an error and returns nothing if it cannot be read.
std::optional<Witness> witnessIn(llvm::StringRef Path, const Arguments &Args);

/// Adds the plugin options for --models, --input-size and --entry. \p Otherwise
/// is the default for using library models; \p IsThere is set to whether they
/// are used.
void addModelOptions(const Arguments &Args, bool Otherwise,
                     std::vector<std::string> &PluginArgs, bool &IsThere);

} // namespace transver

#endif
