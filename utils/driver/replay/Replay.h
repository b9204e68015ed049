//===- Replay.h - Replaying alarms natively ---------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// An alarm is a list of inputs. The instrumented program is compiled and run
// with them (runtime/replay/transver_rt.c). The alarm is confirmed if the
// program calls reach_error() before a sanitizer detects undefined behavior.
// Line markers make the debug information refer to the user's files, which
// gives the source location of each input.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_REPLAY_REPLAY_H
#define TRANSVER_DRIVER_REPLAY_REPLAY_H

#include "driver/adapters/Engine.h"
#include "driver/execution/ProgramInputs.h"
#include "shared/Serialize.h"
#include <map>

namespace transver {

/// The source location of an event in a replayed execution, and the kind of
/// that event. Line is 0 if the location is unknown.
struct SourceLine {
  std::string File, Function;
  unsigned Line = 0;
  /// The library function called on this line, if the event is inside its
  /// model.
  std::string Within = {};
  /// The function named by Within has no definition, and a generated stub
  /// stands in for it.
  bool IsAssumed = false;
  /// The event is inside a generated stub. Unlike IsAssumed, this includes
  /// stubs for functions whose behavior the user has described.
  bool IsGuessed = false;
  /// The name of the uninitialized variable that receives the nondeterministic
  /// value. It is `f()` instead if a nonzero value makes a call of the function
  /// f fail.
  std::string Variable = {};
  /// The argument of the entry function (--entry) that receives the value.
  std::string Argument = {};
  /// The nondeterministic value selects which objects the harness allocates for
  /// the arguments of the entry function.
  bool IsShape = false;
  bool IsSignal = false; ///< The value selects a signal to deliver.
  /// The nondeterministic value decides whether to preempt the current thread
  /// or, if Line is 0, which thread runs next.
  bool IsContextSwitch = false;
  /// The return address of the call, which distinguishes calls on the same
  /// line.
  uint64_t Address = 0;
  TRANSVER_FIELDS(File, Function, Line, Within, Variable, Argument, IsSignal,
                  IsContextSwitch)

  /// The value is read from the volatile object that Variable names.
  bool isVolatile() const { return Variable.rfind("volatile ", 0) == 0; }
  bool isFailure() const {
    return !isVolatile() && llvm::StringRef(Variable).contains('(');
  }
};

/// One event of a replayed execution: the reading of an input, or the
/// violation.
struct Step {
  /// The input that was read. Its Type is empty if this step is the violation,
  /// which is always the last step.
  Input Given;
  SourceLine Where;
  bool isViolation() const { return Given.Type.empty(); }
};

struct Replayed {
  bool Confirmed = false;
  bool IsRefuted = false; ///< The replay showed no violation.
  /// The execution used an allocation returned by a stub after freeing it
  /// (runtime/replay/transver_rt.c).
  bool IsMisused = false;
  bool IsIncomplete = false; ///< The program could not be built.
  std::string Reason;        ///< Why the alarm is not confirmed.
  std::string Overflow;      ///< The first signed overflow, if any.
  /// The hang detector's message, if it has confirmed the violation.
  std::string Hang;
  /// The sanitizer's name for the fault that ended the execution, such as
  /// `heap-use-after-free`, or empty.
  std::string Fault;
  SourceLine FaultAt;
  /// A candidate precondition, and whether it held in this execution.
  struct Condition {
    std::string Text;
    /// The cost of assuming the condition; higher if it restricts callers more.
    unsigned Cost;
    bool Holds;
    /// If the condition states that an expression does not overflow, that
    /// expression; otherwise empty.
    std::string Expression;
  };
  std::vector<Condition> Conditions;
  /// The program's arguments and input, as far as known.
  std::optional<ProgramInputs> Was;
  /// The steps of the execution. If the program was not run, holds only the
  /// inputs, without locations.
  std::vector<Step> Steps;
  /// The JSON description of the violation from runtime/replay/explain.c, or
  /// empty.
  std::string Explanation;
  /// The trace (runtime/replay/steps.h), one JSON object per line, or empty.
  std::string Trace;
};

/// Replays alarms on a session's program, which is compiled on first use.
class Replay {
public:
  explicit Replay(Session &S) : S(S) {}
  /// Replays \p A. If \p IsGuess, the inputs are speculative and the fallback
  /// builds without AddressSanitizer are skipped.
  Replayed run(const EngineAlarm &A, bool IsGuess = false);
  /// Returns true if the violation at \p At, which run() confirmed for the
  /// alarm \p A, does not depend on how undefined functions behave, except that
  /// they return new allocations (runtime/replay/transver_rt.c).
  bool isIndependentOfStubs(const EngineAlarm &A, const SourceLine &At);

private:
  /// The last step of run(). Non-termination needs it, because the sanitizer's
  /// quarantine of freed memory prevents program states from repeating. Returns
  /// \p R with a reason if the alarm is not confirmed.
  Replayed runWithoutAddressSanitizer(const EngineAlarm &A, Replayed R);
  /// Builds the executable \p Name with the flags \p Checks, once. Returns true
  /// on success.
  bool has(llvm::StringRef Name, llvm::ArrayRef<std::string> Checks,
           llvm::ArrayRef<std::string> Runtime);

  Session &S;
  /// The linker inputs of the runtime library, without and with
  /// MemorySanitizer.
  std::vector<std::string> Runtime, Watching;
  /// The error from building each executable, by name; empty on success.
  std::map<std::string, std::string> Built;
};

} // namespace transver

#endif
