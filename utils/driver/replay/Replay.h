//===- Replay.h - Replaying alarms natively ---------------------*- C++ -*-===//
//
// An alarm is a list of inputs. The instrumented program is compiled and run
// with them (runtime/transver_rt.c). The alarm is confirmed if the program
// calls reach_error() before a sanitizer detects undefined behavior. Line
// markers make the debug information refer to the user's files, which gives the
// source location of each input.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_REPLAY_REPLAY_H
#define TRANSVER_DRIVER_REPLAY_REPLAY_H

#include "driver/engines/Engine.h"
#include "driver/support/ProgramInputs.h"
#include <map>

namespace transver {

/// A source location and the kind of event there. Line is 0 if unknown.
struct SourceLine {
  std::string File, Function;
  unsigned Line = 0;
  /// The library function called on this line, if the event is inside its
  /// model.
  std::string Within = {};
  /// That library function is the stub of an undefined function.
  bool IsAssumed = false;
  /// The event is inside a generated stub, even one that the user described.
  bool IsGuessed = false;
  /// The uninitialized variable that receives the value, or `f()` if a nonzero
  /// value makes the call of f fail.
  std::string Variable = {};
  /// The argument of the entry function (--entry) that receives the value.
  std::string Argument = {};
  /// The value selects which objects the harness allocates for the arguments.
  bool IsShape = false;
  bool IsSignal = false; ///< The value selects a signal to deliver.
  /// The value decides whether to preempt the thread or, if Line is 0, which
  /// thread runs next.
  bool IsContextSwitch = false;
  uint64_t Address = 0; ///< Distinguishes calls on the same line.

  bool isFailure() const { return llvm::StringRef(Variable).contains('('); }
};

/// An input or the violation of a replayed execution.
struct Step {
  Input Given; ///< Its Type is empty for the violation, which comes last.
  SourceLine Where;
  bool isViolation() const { return Given.Type.empty(); }
};

struct Replayed {
  bool Confirmed = false;
  bool IsRefuted = false; ///< The replay showed no violation.
  /// The execution used an allocation returned by a stub after freeing it
  /// (runtime/stub-results.h).
  bool IsMisused = false;
  bool IsIncomplete = false; ///< The program could not be built.
  std::string Reason;        ///< Why the alarm is not confirmed.
  std::string Overflow;      ///< The first signed overflow, if any.
  /// The sanitizer's name for the fault that ended the execution, such as
  /// `heap-use-after-free`, or empty.
  std::string Fault;
  SourceLine FaultAt;
  /// A candidate precondition, and whether it held in this execution.
  struct Condition {
    std::string Text;
    unsigned Cost; ///< Higher if it restricts callers more.
    bool Holds;
    /// The expression that must not overflow, if that is the condition.
    std::string Expression;
  };
  std::vector<Condition> Conditions;
  /// The program's arguments and input, as far as known.
  std::optional<ProgramInputs> Was;
  /// Only the inputs, without locations, if the program was not run.
  std::vector<Step> Steps;
  /// The JSON description of the violation from runtime/explain.c, or empty.
  std::string Explanation;
  /// The trace (runtime/steps.h), one JSON object per line, or empty.
  std::string Trace;
};

/// Replays alarms on a session's program, which is compiled on first use.
class Replay {
public:
  explicit Replay(Session &S) : S(S) {}
  /// Replays \p A. If \p IsGuess, the inputs are speculative and the fallback
  /// builds without AddressSanitizer are skipped.
  Replayed run(const Answer &A, bool IsGuess = false);
  /// Returns true if the violation at \p At, which run(A) confirmed, depends on
  /// stubs only in that they return allocations (runtime/stub-results.h).
  bool isIndependentOfStubs(const Answer &A, const SourceLine &At);

private:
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
