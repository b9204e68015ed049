//===- Verdict.h - Combining engine results into a verdict ------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Engines decide whether reach_error() is reachable. That decides the property
// only if the transformation is sound (for a proof) or free of false alarms
// (for a violation). Otherwise the verdict is `unknown`, with the
// transformation's reason.
//
// decide() is the only function that combines answers. Later, the test for
// vacuity may withdraw a proof, and the cross-check may refute it. A query may have several
// properties, and prove some of them; verdictOn() reads off each one.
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

/// Why the answers on an instrumented program may not hold for the original.
struct Caveats {
  Caveats() = default;
  explicit Caveats(const InstrumentedProgram &P);

  /// Why an alarm may be false, and why "no violation found" is not a proof.
  /// Empty if there is no such caveat.
  std::string NoAlarm, NoProof;
  std::vector<std::string> Sound; ///< The properties that NoProof spares.
};

/// A result, with what the portfolio and the witnesses need to know besides.
struct Verdict : PropertyResult {
  const transver::Engine *DecidedBy = nullptr; ///< Null if no engine decided.
  /// The properties of the query that are proved, each with its prover, even if
  /// the query is not. The provers that tell properties apart come first.
  std::vector<std::pair<std::string, const transver::Engine *>> Proofs;
  /// For some of the others, an engine's note on that property alone.
  std::map<std::string, Remark> NoteByProperty;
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
  EngineProof Proof; ///< Empty unless an engine has proved the whole query.

  bool provesAnything() const { return S == IsTrue || !Proofs.empty(); }
  /// Withdraws every proof, with a note that says \p Why.
  void withdrawProofs(const std::string &Why);
  /// Returns true if the deciding engine takes its input in the form \p Kind.
  bool isDecidedFrom(InputKind Kind) const {
    return DecidedBy && DecidedBy->capabilities().Input == Kind;
  }
};

/// Combines the engines' results. Sets \p Alarm to the deciding result if the verdict
/// is `false`, and to null otherwise.
///
/// A proof together with an alarm, both without caveats, gives `unknown`. An
/// engine's built-in checks prove the property only if another engine finds no
/// violation in the instrumented program. The verdict is `error` if every engine
/// failed.
Verdict decide(llvm::ArrayRef<EngineResult> Done, const Caveats &Doubts,
               const EngineResult *&Alarm);

/// Returns what the verdict \p Whole on \p P says about its \p Property, which
/// is not the violated one.
Verdict verdictOn(const std::string &Property, const Verdict &Whole,
                  const ProgramOptions &Source, const InstrumentedProgram &P);

/// Withdraws the proof \p R if the build compiles another program than \p Source.
void withdrawIfBuildDiffers(const Compilation &Source, PropertyResult &R);

/// Returns true if \p C is a non-terminating execution.
bool isEndless(const Counterexample &C, const reported::Report &Report);

/// Returns a message stating that the user suppressed the checks of \p Count
/// operations.
std::string ignoredText(size_t Count);

} // namespace transver

#endif
