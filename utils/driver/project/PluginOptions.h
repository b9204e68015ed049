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

/// Adds what the file `.transver` of the project says, which is the nearest one at
/// the first input or above; false after an error, which has been reported.
bool addProjectOptions(const Arguments &Args, std::vector<std::string> &Words);

/// The words for the plugin that Args means: properties, automata, their
/// options, the units of the program besides the first. Names are those of the
/// automata. Reports what is wrong and returns false.
bool buildPluginOptions(const Arguments &Args, std::vector<std::string> &Words,
                    std::vector<std::string> &Names);

/// Formats I as the value of `--invariant`.
std::string asCandidate(const Invariant &I);

/// Reads the witness in Path, which is about the input files of Args. Reports
/// an error and returns nothing if it cannot be read.
std::optional<Witness> witnessIn(llvm::StringRef Path, const Arguments &Args);

/// Adds to Words, for the plugin, what --models, --input-size and --entry say;
/// Otherwise: whether there is a world if they say nothing.
/// IsThere says whether there is a world then.
void addModelOptions(const Arguments &Args, bool Otherwise,
                std::vector<std::string> &Words, bool &IsThere);

} // namespace transver

#endif
