//===- EngineSelection.h - Which engines are asked --------------*- C++ -*-===//

#ifndef TRANSVER_DRIVER_PORTFOLIO_ENGINESELECTION_H
#define TRANSVER_DRIVER_PORTFOLIO_ENGINESELECTION_H

#include "driver/engines/Engine.h"
#include "driver/support/Arguments.h"
#include <string>
#include <vector>

namespace transver {

/// `--engine cbmc:native`: it looks with checks of its own, too.
constexpr char NativeSuffix[] = ":native";

/// An engine that is asked.
struct EngineInstance {
  const Engine *E = nullptr;
  std::string Program, Name;
  /// It works on the program in which a log without room is an error, so only
  /// its proof counts.
  bool IsForProof = false;
  /// It works on the program as it is, with checks of its own (Prepare.cpp).
  bool IsNative = false;

  const Capabilities &capabilities() const { return E->capabilities(); }
};

/// All engines, also those that are not on this machine.
std::vector<const Engine *> allEngines();

/// What `--engine` takes.
std::vector<std::string> engineNames();

/// Finds an engine by its name. Reports one that is unknown (Others are names
/// that would have been right, too), or not there, and returns false.
bool chooseEngine(llvm::StringRef Name, std::vector<std::string> Others,
                  EngineInstance &Found);

/// A line for a verdict that stays open where CBMC would be asked and is not there; else
/// empty.
std::string missingProverHint(const Arguments &Args);

} // namespace transver

#endif
