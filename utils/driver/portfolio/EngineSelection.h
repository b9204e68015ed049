//===- EngineSelection.h - Selecting engines by name ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The words of `--engine` are interpreted only here. A word names an engine or a
// group of engines, or excludes an engine with the prefix `no-`.
//
//===----------------------------------------------------------------------===//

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

/// The loop prover (functions/Loops.h), which takes functions instead of queries.
inline constexpr llvm::StringLiteral LoopProverName = "loops";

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

#define ENGINE(FUNCTION) const Engine &FUNCTION();
#include "driver/portfolio/Engines.def"

/// Returns all engines, including those that are not installed.
std::vector<const Engine *> allEngines();

/// Returns the words that `--engine` accepts, each with a line for `--help`.
std::vector<std::pair<std::string, std::string>> describeEngines();

/// Looks up an engine of Engines.def. Reports an error and returns false if it is
/// unknown or unavailable.
bool chooseEngine(llvm::StringRef Name, EngineInstance &Found);

/// The engines that a request selects, whether or not they are installed.
class EngineSelection {
public:
  explicit EngineSelection(const Strategy &Requested);

  /// Reports an error and returns false if a word is unknown.
  bool checkWords() const;
  /// Appends the engines for a query. Reports an error and returns false if one that
  /// the user has named is unavailable.
  bool locate(std::vector<EngineInstance> &Found) const;

  bool hasLoopProver() const { return HasLoopProver; }
  /// A user who names an engine wants the answer to come from that engine, and not
  /// from the plugin's value analysis.
  bool hasValueAnalysis() const { return !NamesEngine; }
  /// Returns true if the fuzzer is selected that also tests libraries.
  bool hasFuzzer() const;
  /// Returns true if there is another engine for queries than that one.
  bool hasOtherEngines() const;
  bool hasQueryEngines() const { return hasFuzzer() || hasOtherEngines(); }

private:
  void add(llvm::StringRef Word);

  struct Choice {
    const Engine *E;
    bool IsNamed; ///< It must be installed.
    bool IsNative;
  };
  std::vector<Choice> Choices;
  std::vector<std::string> Commands, UnknownNames;
  bool HasLoopProver = false, NamesEngine = false;
};

/// Returns a hint to install CBMC if it would be used by default but is
/// missing, and an empty string otherwise.
std::string missingProverHint(const CheckRequest &Request);

} // namespace transver

#endif
