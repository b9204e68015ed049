//===- PluginOptions.h - From the command line to the plugin ----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Translates the driver's options, the project's `.transver` file and the
// candidate invariants into options for the plugin.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_CHECK_PLUGINOPTIONS_H
#define TRANSVER_DRIVER_CHECK_PLUGINOPTIONS_H

#include "driver/support/Request.h"
#include "driver/witness/Witness.h"

namespace transver {

/// Translates \p Request into plugin options: properties, automata, their options,
/// and additional units. \p Names receives the automata's names. Returns false
/// after reporting an error.
bool buildPluginOptions(const CheckRequest &Request,
                        std::vector<std::string> &PluginArgs,
                        std::vector<std::string> &Names);

/// Formats the invariant \p I as a value of `--invariant`: `FILE:LINE:
/// EXPRESSION`.
std::string asCandidate(const Invariant &I);

/// Reads the witness in the file \p Path, which describes the input files of \p
/// Request. Reports an error and returns nothing if the witness cannot be read.
std::optional<Witness> witnessIn(llvm::StringRef Path,
                                 const CheckRequest &Request);

/// Appends to \p PluginArgs the plugin options for --models, --input-size and
/// --entry. \p Otherwise specifies whether library models are used if --models
/// is absent. Sets \p IsThere to true if library models are used.
void addModelOptions(const CheckRequest &Request, bool Otherwise,
                     std::vector<std::string> &PluginArgs, bool &IsThere);

} // namespace transver

#endif
