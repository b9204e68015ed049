//===- EngineSelection.h - Selecting engines by name ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_PORTFOLIO_ENGINESELECTION_H
#define TRANSVER_DRIVER_PORTFOLIO_ENGINESELECTION_H

#include "driver/adapters/Engine.h"
#include "driver/support/Request.h"
#include <string>
#include <vector>

namespace transver {

/// The suffix of an engine's name that requests its built-in checks in addition
/// to the automata, as in `--engine cbmc:native`.
constexpr char NativeSuffix[] = ":native";

/// An engine together with its executable and the mode in which it runs.
struct EngineInstance {
  const Engine *E = nullptr;
  std::string Program, Name;
  /// The engine gets the variant of the program in which overflow of the
  /// instrumentation's log of memory writes is a violation. Its proofs
  /// therefore count, but its alarms do not.
  bool IsForProof = false;
  /// Runs the engine's built-in checks on the uninstrumented program.
  bool IsNative = false;
  /// The head start of the other engines, in seconds.
  double Delay = 0;

  const Capabilities &capabilities() const { return E->capabilities(); }
};

/// Returns all engines, including those that are not installed.
std::vector<const Engine *> allEngines();

/// Returns the values that `--engine` accepts.
std::vector<std::string> engineNames();

/// Looks up an engine. Reports an error and returns false if it is unknown or
/// unavailable. \p Others are further valid names, for spelling suggestions.
bool chooseEngine(llvm::StringRef Name, std::vector<std::string> Others,
                  EngineInstance &Found);

/// Returns a hint to install CBMC if it would be used by default but is
/// missing, and an empty string otherwise.
std::string missingProverHint(const CheckRequest &Request);

} // namespace transver

#endif
