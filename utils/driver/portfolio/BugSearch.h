//===- BugSearch.h - Fuzzing for many properties at once --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A query (Portfolio.h) ends at its first violation. With a dozen properties,
// most of the time would then go into transforming and compiling the program
// again. The bug search instead builds the program once, with all properties,
// and keeps fuzzing after a violation: the failing site is reported and from
// then on only ends an execution. It proves nothing, and runs beside the provers.
//
// Automata that keep state slow an execution down by orders of magnitude. Most of
// the fuzzing therefore uses a light build, with the stateless automata and
// AddressSanitizer, and only the replays use all automata. A second thread gives
// short turns to three more builds, which share the corpus:
//
//   - all automata, for leaks and for what the sanitizer misses;
//   - uninitialized memory, because MemorySanitizer excludes AddressSanitizer;
//   - termination, because a sanitizer's heap keeps states from repeating.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PORTFOLIO_BUGSEARCH_H
#define TRANSVER_DRIVER_PORTFOLIO_BUGSEARCH_H

#include "driver/portfolio/Portfolio.h"
#include "driver/support/Defaults.h"

namespace transver {

/// The receiver of a search's results. It is called from several threads.
class BugListener {
public:
  virtual ~BugListener() = default;
  /// Returns true if \p Property is neither proved nor violated.
  virtual bool isOpen(llvm::StringRef Property) const = 0;
  /// Returns the declarations of the automaton \p Name.
  virtual const DefaultProperty &property(llvm::StringRef Name) const = 0;
  /// Receives a violation of V.Property at a new location. \p P and \p Dir are
  /// valid only during the call.
  virtual void found(Verdict V, const InstrumentedProgram &P,
                     const TemporaryDirectory &Dir) = 0;
};

/// The outcome of a search, apart from its violations.
struct BugSearchSummary {
  FuzzingProgress Tested;
  Remark Reason; ///< The fuzzer's note for undecided properties.
};

/// Runs \p Fuzzer on \p Source, transformed with \p PluginArgs, until \p Within
/// is exhausted or the program cannot be fuzzed. Prints nothing.
BugSearchSummary searchBugs(const ProgramOptions &Source,
                            std::vector<std::string> PluginArgs,
                            const CheckOptions &Options,
                            const EngineInstance &Fuzzer, const Limits &Within,
                            BugListener &Listener);

} // namespace transver

#endif
