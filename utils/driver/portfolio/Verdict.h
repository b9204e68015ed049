//===- Verdict.h - Combining engine results into a verdict ------*- C++ -*-===//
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
#include "driver/program/Claims.h"
#include "driver/program/InstrumentedProgram.h"
#include "driver/replay/Counterexample.h"
#include "driver/replay/Replay.h"
#include "driver/support/Process.h"
#include <string>
#include <vector>

namespace transver {

/// The outcome of running one engine.
struct EngineResult {
  EngineInstance Producer;
  Answer Reply;
  double Seconds = 0;
  /// If set, replaces the shared program's reason why "no violation found" is
  /// not a proof.
  std::optional<std::string> NoProof;
  Replayed Run; ///< The replay of an alarm (Confirm.h).
};

bool isDefinite(const Answer &A);
/// Returns true if "no violation found" from \p F is a proof. \p NoProof is the
/// soundness caveat of the shared instrumented program, or empty.
bool isProof(const EngineResult &F, llvm::StringRef NoProof);

/// A condition that callers of the entry function (--entry) must satisfy.
struct Precondition {
  std::string Condition;
  std::string Else;      ///< The violation that it prevents, with its location.
  std::string Automaton; ///< The automaton that reports that violation.
};

struct Verdict {
  Status S = IsUnknown;
  std::string Property;
  /// Lines for the user: which engine decided, or why none did.
  std::vector<std::string> Notes;
  /// The assumptions of a proof, such as `for inputs of up to 1 GiB`.
  std::vector<std::string> Assumes;
  /// The properties that were proved, possibly a subset of those checked.
  std::vector<std::string> Proved;
  const transver::Engine *ProvedBy = nullptr;  ///< The engine that proved them.
  const transver::Engine *DecidedBy = nullptr; ///< Null if no engine decided.
  /// The name of the deciding engine, or empty.
  std::string Engine;
  /// The time that the deciding engine took.
  double Seconds = 0;
  bool Confirmed = false;
  /// The result relies on stubs, which --strict does not accept.
  bool IsAssumed = false;
  bool FoundNoViolation = false; ///< Some engine found no violation.
  Counterexample Alarm;          ///< The violation, if there is one.
  Replayed Run;                  ///< The replay of the violation.
  /// The violation's branch trace; recorded only for a witness.
  std::string Branches;
  /// A shell command that reproduces the violation without TransVer, or empty.
  std::string Reproducer;
  std::string ReportFile; ///< The path of the HTML report, or empty.
  Answer Proof;           ///< The engine's answer, if it is a proof.

  /// The verdict holds for callers that satisfy these.
  std::vector<Precondition> Preconditions;

  /// Returns true if the deciding engine takes its input in the form \p Kind.
  bool isDecidedFrom(InputKind Kind) const {
    return DecidedBy && DecidedBy->capabilities().Input == Kind;
  }

  std::string text() const {
    return S == IsTrue    ? "true"
           : S == IsFalse ? "false(" + Property + ")"
           : S == IsError ? "error"
                          : "unknown";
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

/// The traces that describeAlarm() records, each at the cost of another replay.
struct AlarmDetail {
  bool Branches = false; ///< The branches taken, for a witness.
  bool Steps = false;    ///< Every step. An HTML report implies this.
};

/// Adds the counterexample, notes and reproducer for \p Alarm to \p V. The
/// search for a reproducer stops at \p End.
void describeAlarm(const ProgramOptions &Source, const InstrumentedProgram &P,
                   const EngineResult &Alarm, AlarmDetail Detail,
                   const TemporaryDirectory &Dir, Verdict &V,
                   Clock::time_point End = Clock::time_point::max());

/// Returns the note that \p Count operations were suppressed.
std::string ignoredText(size_t Count);

} // namespace transver

#endif
