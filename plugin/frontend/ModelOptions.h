//===- ModelOptions.h - Options for linking library models ------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Users write `models=`, `entry=` and `input-size=` (shared/Options.def). The
// driver's engines pass these instead, or besides:
//
//   model-dir=DIR      the models of functions that the program lacks
//   model-file=FILE    user-written models, which take precedence
//   real-library=all   model only functions that no real library defines
//   real-library=pure  the program will be executed: functions that depend
//                      only on their arguments come from the real library
//   precondition=COND  assume that the callers of the entry function ensure COND
//   entry-returns      check that it returns; skip the checks at program exit
//   entry-called       check only that the preconditions are satisfiable
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_FRONTEND_MODELOPTIONS_H
#define TRANSVER_FRONTEND_MODELOPTIONS_H

#include "passes/entry/Entry.h"
#include "support/options/Options.h"

namespace transver {

/// The macro that is defined while compiling the library models if the program
/// will be executed and linked with the real C library.
constexpr char NativeModelsMacro[] = "__MODEL_RUNS";

struct ModelOptions {
  std::string Directory; ///< empty if no models are linked
  bool HasLibrary = false;
  /// True if an allocation may fail when the program tests its result.
  bool MayFail = false;
  bool AllMayFail = false; ///< every allocation may fail
  /// The macros to define when compiling the library models.
  std::vector<std::string> Macros;
  std::vector<std::string> Models;
  Entry Main;
  bool ChecksReturn = false;

  /// Returns true if a function other than main is checked.
  bool hasHarness() const {
    return !Main.Function.empty() && Main.Function != "main";
  }
  /// Returns true if the models call a marker function when they exceed one of their bounds (shared/ModelLimits.h). They do so unless the program is to be executed.
  bool hasModelLimits() const {
    return !HasLibrary && !llvm::is_contained(Macros, NativeModelsMacro);
  }
};

/// Returns the directory of the models that were installed with the plugin.
std::string installedModels();

/// Parses all arguments of the plugin. Returns false after reporting an error.
bool parseArguments(const std::vector<std::string> &Args,
                    clang::DiagnosticsEngine &Diags, Options &Opts,
                    ModelOptions &ModelOpts);

} // namespace transver

#endif
