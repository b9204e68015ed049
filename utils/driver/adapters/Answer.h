//===- Answer.h - What one engine says about one task -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// An answer is a proof, an alarm, or neither. It is the claim of one tool, before it is
// replayed (portfolio/Confirm.h) and combined with others (portfolio/Verdict.h).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_ADAPTERS_ANSWER_H
#define TRANSVER_DRIVER_ADAPTERS_ANSWER_H

#include "driver/adapters/Invariant.h"
#include "driver/adapters/ReplayFile.h"
#include "driver/execution/ProgramInputs.h"
#include "driver/support/Process.h"
#include "driver/support/Terminal.h"
#include <map>
#include <optional>
#include <variant>

namespace transver {

/// reach_error() is unreachable.
struct EngineProof {
  /// It is valid even if the instrumentation may miss violations.
  bool IsUnconditional = false;
  /// The paths of the engine's own witness and of the program that it refers to.
  /// Empty if the engine writes no witness.
  std::string Witness, Program;
  std::vector<std::string> Notes; ///< Its argument.
  /// What it assumes of the machine, and of the program (shared/ModelLimits.h).
  std::vector<std::string> Assumes, Conditions;
  std::vector<Invariant> Invariants; ///< Those of the user's loops.
  std::vector<std::string> Unproved; ///< The user's remaining candidates.
};

/// reach_error() is reachable.
struct EngineAlarm {
  /// If not empty, why the alarm counts only if replay confirms it.
  std::string Doubt;
  std::vector<Input> Inputs;
  bool HasInputs = false;
  /// Inputs lacks the nondeterministic choices of the instrumentation.
  bool OmitsChoices = false;
  /// Reruns the engine to obtain inputs that may be missing from this alarm.
  /// Null if the inputs are complete.
  std::function<ProcessStatus(class Session &, EngineAlarm &)> Again;
  /// The command-line arguments, environment variables, files and standard
  /// input of the failing execution, if it reads anything besides Inputs.
  std::optional<ProgramInputs> EnvironmentInputs;
  bool RanNatively = false; ///< A native execution reached the error.
  /// The reported execution does not terminate, because the relevant part of
  /// its state has repeated.
  bool IsEndless = false;
  /// The alarm is a report of one of PropertyTraits::UndefinedChecks.
  bool IsUndefined = false;
  /// No execution has shown the alarm, so one attempt to replay it suffices.
  bool IsGuess = false;
  /// If not empty, the alarm is no violation, but an execution for which the
  /// property is undefined for this reason.
  std::string Undefined;
  /// If the engine found it in another instrumentation than the requested one:
  /// the plugin options that generate the program to replay.
  std::vector<std::string> Instead;
  /// Where a fuzzer's execution failed, as in FuzzingRound::KnownSites.
  std::string Site;

  /// Sets Doubt, unless there is one.
  void doubt(llvm::StringRef Why) {
    if (Doubt.empty())
      Doubt = Why.str();
  }
};

/// The engine did not decide.
struct Inconclusive {
  std::string Reason;
  bool IsFailure = false;      ///< The engine malfunctioned.
  bool IsInapplicable = false; ///< The engine does not apply to this program.
  bool IsMinor = false; ///< Reason is printed after those of other verifiers.
  bool IsUndefined = false; ///< Reason is an EngineAlarm::Undefined.
};

class Answer {
public:
  Answer() = default;
  Answer(EngineProof Proof) : Outcome(std::move(Proof)) {}
  Answer(EngineAlarm Alarm) : Outcome(std::move(Alarm)) {}
  Answer(Inconclusive Why) : Outcome(std::move(Why)) {}
  static Answer unknown(std::string Reason) {
    return Inconclusive{std::move(Reason)};
  }
  static Answer failed(std::string Reason) {
    return Inconclusive{std::move(Reason), /*IsFailure=*/true};
  }

  /// Exactly one of these three is not null.
  EngineProof *proof() { return std::get_if<EngineProof>(&Outcome); }
  EngineAlarm *alarm() { return std::get_if<EngineAlarm>(&Outcome); }
  Inconclusive *open() { return std::get_if<Inconclusive>(&Outcome); }
  const EngineProof *proof() const {
    return std::get_if<EngineProof>(&Outcome);
  }
  const EngineAlarm *alarm() const {
    return std::get_if<EngineAlarm>(&Outcome);
  }
  const Inconclusive *open() const {
    return std::get_if<Inconclusive>(&Outcome);
  }

  bool hasFailed() const { return open() && open()->IsFailure; }
  /// Returns why the engine did not decide, or an empty string.
  std::string reason() const { return open() ? open()->Reason : ""; }
  /// Marks the reason, if there is one, as being of little interest.
  void setMinor() {
    if (open())
      open()->IsMinor = true;
  }

  /// The properties that were proved, even if others were not.
  std::vector<std::string> Proved;
  /// Why each of the others was not, if the engine tells them apart.
  std::map<std::string, std::string> ReasonByProperty;
  FuzzingProgress Tested;
  /// An execution under a sanitizer timed out, so it may be endless.
  bool HasTimeouts = false;

private:
  std::variant<Inconclusive, EngineProof, EngineAlarm> Outcome;
};

} // namespace transver

#endif
