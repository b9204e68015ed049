//===- Verdict.h - Combining engine results into a verdict ------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Engines decide whether reach_error() is reachable. That decides the property
// only if the transformation is sound (for a proof) or free of false alarms
// (for a violation). Otherwise the verdict is `unknown`, with the
// transformation's reason.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PORTFOLIO_VERDICT_H
#define TRANSVER_DRIVER_PORTFOLIO_VERDICT_H

#include "driver/portfolio/EngineSelection.h"
#include "driver/program/CheckSites.h"
#include "driver/program/Claims.h"
#include "driver/program/InstrumentedProgram.h"
#include "driver/replay/Counterexample.h"
#include "driver/replay/Replay.h"
#include "driver/result/Result.h"
#include "driver/support/Process.h"
#include <string>
#include <vector>

namespace transver {

/// The outcome of running one engine.
struct EngineResult {
  EngineInstance Producer;
  Answer Reply;
  double Seconds = 0;
  /// Why "no violation found" from this engine is not a proof, or an empty
  /// string if it is one. If unset, the reason for the instrumented program
  /// that all engines share applies.
  std::optional<std::string> NoProof;
  Replayed Run; ///< The replay of an alarm (Confirm.h).
};

bool isDefinite(const Answer &A);
/// Returns true if "no violation found" from \p F is a proof. \p NoProof is the
/// soundness caveat of the shared instrumented program, or empty.
bool isProof(const EngineResult &F, llvm::StringRef NoProof);

/// A result, with what the portfolio and the witnesses need to know besides.
struct Verdict : PropertyResult {
  /// The properties that were proved, possibly a subset of those checked.
  std::vector<std::string> Proved;
  /// For some of the others, an engine's note on that property alone.
  std::map<std::string, Remark> NoteByProperty;
  /// The engine that proved the properties in Proved.
  const transver::Engine *ProvedBy = nullptr;
  const transver::Engine *DecidedBy = nullptr; ///< Null if no engine decided.
  /// An engine that found no violation, is not contradicted, and has no caveat
  /// of its own. It proves the properties whose instrumentation is sound.
  const transver::Engine *PassedBy = nullptr;
  /// The engines that ended without a verdict, and were not interrupted.
  std::vector<const transver::Engine *> GaveUp;
  /// The result relies on stubs for undefined functions, which --strict does
  /// not accept.
  bool IsAssumed = false;
  bool FoundNoViolation = false; ///< Some engine found no violation.
  bool IsOutOfTime = false; ///< A prover was still working at its deadline.
  Replayed Run;             ///< The replay of the violation.
  /// The branches that the violating execution took. They are recorded only if
  /// a witness is requested.
  std::string Branches;
  Answer Proof; ///< The engine's answer, if it is a proof.

  /// Returns true if the deciding engine takes its input in the form \p Kind.
  bool isDecidedFrom(InputKind Kind) const {
    return DecidedBy && DecidedBy->capabilities().Input == Kind;
  }
};

/// Combines the engines' results. \p NoAlarm is why an alarm may be false and
/// \p NoProof why "no violation found" is not a proof; both are empty if there is
/// no such caveat. Sets \p Alarm to the deciding result if the verdict is
/// `false`, and to null otherwise.
///
/// A proof together with an alarm, both without caveats, gives `unknown`. An
/// engine's built-in checks prove the property only if another engine finds no
/// violation in the instrumented program. The verdict is `error` if every engine
/// failed.
Verdict decide(llvm::ArrayRef<EngineResult> Done, llvm::StringRef NoAlarm,
               llvm::StringRef NoProof, const EngineResult *&Alarm);

/// Returns true if \p C is a non-terminating execution.
bool isEndless(const Counterexample &C, const reported::Report &Report);

/// Selects the traces of a violating execution that describeAlarm() records.
/// Each trace costs another replay.
struct AlarmDetail {
  bool Branches = false; ///< The branches taken, for a witness.
  /// Record every step of the execution.
  bool Steps = false;
};

/// Adds the counterexample, notes and reproducer for \p Alarm to \p V. The
/// search for a reproducer stops at \p End.
void describeAlarm(const ProgramOptions &Source, const InstrumentedProgram &P,
                   const EngineResult &Alarm, AlarmDetail Detail,
                   const TemporaryDirectory &Dir, Verdict &V,
                   Clock::time_point End = Clock::time_point::max());

/// Returns a message stating that the user suppressed the checks of \p Count
/// operations.
std::string ignoredText(size_t Count);

} // namespace transver

#endif
