//===- Verdict.h - What answers mean for the property -----------*- C++ -*-===//
//
// What an engine says of reach_error() is an answer about the property only if
// the transformation claims so: where an alarm may be none, or
// silence no proof, the verdict is `unknown` with the transformation's reason.
// An alarm is replayed, and told in the user's terms.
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

/// An engine that has answered.
struct EngineResult {
  EngineInstance Who;
  Answer What;
  double Seconds = 0;
  std::optional<std::string> NoProof; ///< as Task has it
  Replayed Run;                       ///< of an alarm (Confirm.h)
};

bool isDefinite(const Answer &A);
/// Whether F's silence is a proof. NoProof says why it is none in the text that
/// everybody gets; empty if it is.
bool isProof(const EngineResult &F, llvm::StringRef NoProof);

/// What a function needs of its callers (--entry).
struct Precondition {
  std::string Condition;
  std::string Else;      ///< what is violated otherwise, and where
  std::string Automaton; ///< whose violation that is
};

struct Verdict {
  Status S = IsUnknown;
  std::string Property;
  /// For a person: who decided it, or why nobody did. One line each.
  std::vector<std::string> Notes;
  /// What a proof takes for granted, as `for inputs of up to 1 GiB`.
  std::vector<std::string> Assumes;
  /// The properties that hold, also if not all that were asked do.
  std::vector<std::string> Proved;
  const transver::Engine *ProvedBy = nullptr;  ///< The engine behind Proved.
  const transver::Engine *DecidedBy = nullptr; ///< Null if no engine decided.
  std::string Engine;                          ///< that decided; empty if none
  double Seconds = 0;                          ///< it took
  bool Confirmed = false;
  /// It rests on what nobody knows, which is no proof with --strict.
  bool IsAssumed = false;
  bool FoundNoViolation = false; ///< some engine finds no violation in the program
  Counterexample Alarm;  ///< of a violation
  Replayed Run;          ///< that shows it
  std::string Branches;      ///< that it takes, as its trace; only for a witness
  /// Of a violation: a line for the shell that shows it in the program as it is;
  /// may be empty.
  std::string Reproducer;
  std::string ReportFile; ///< where the page goes; empty if nobody wants it
  Answer Proof;           ///< as the engine gave it

  std::vector<Precondition> Preconditions; ///< the verdict is about callers that keep these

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

/// Puts what the run of an alarm tells into V. Nothing is tried behind End.
void describeAlarm(const ProgramOptions &Source, const InstrumentedProgram &P,
               const EngineResult &Alarm, AlarmDetail Detail,
               const TemporaryFolder &Folder, Verdict &V,
               Clock::time_point End = Clock::time_point::max());

/// What a verdict says of so many operations that are left alone.
std::string ignoredText(size_t Count);

} // namespace transver

#endif
