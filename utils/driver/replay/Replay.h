//===- Replay.h - Alarms, seen to happen ------------------------*- C++ -*-===//
//
// An engine's alarm is a list of inputs. The instrumented program is compiled,
// run with them (runtime/transver_rt.c), and the alarm is confirmed if it calls
// reach_error() before it does anything that C leaves undefined. The run says
// where each input was asked for: the text of an instrumented program is on the
// lines of the user's file, and so is its debug information.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_REPLAY_REPLAY_H
#define TRANSVER_DRIVER_REPLAY_REPLAY_H

#include "driver/support/ProgramInputs.h"
#include "driver/engines/Engine.h"
#include <map>

namespace transver {

/// A line of the user's program; Line is 0 if it is not known.
struct SourceLine {
  std::string File, Function;
  unsigned Line = 0;
  /// The library function that is called there, if it happened in its body.
  std::string Within = {};
  bool IsAssumed = false; ///< of which nothing is known (World.h)
  /// It happened in a body that is a guess, also one after the user's words.
  bool IsGuessed = false;
  /// That has no value there, and got this; or `f()`, which fails if it is not 0.
  std::string Variable = {};
  /// What a function is called with (--entry), and got this.
  std::string Argument = {};
  bool IsShape = false;  ///< no value, but which objects there are
  bool IsSignal = false; ///< that comes, or 0
  /// Whether a thread is put off there; or who comes next, if the line is 0.
  bool IsContextSwitch = false;
  uint64_t Address = 0;  ///< of the call: it tells those of one line apart

  bool isFailure() const { return llvm::StringRef(Variable).contains('('); }
};

/// What happened in the run, in its order.
struct Step {
  Input Given; ///< Type is empty for the violation, which is the last step
  SourceLine Where;
  bool isViolation() const { return Given.Type.empty(); }
};

struct Replayed {
  bool Confirmed = false;
  bool IsRefuted = false;    ///< it was run, and did not violate the property
  /// It ended where a block from a function of which nothing is known was used after its
  /// release (runtime/stub-results.h).
  bool IsMisused = false;
  bool IsIncomplete = false; ///< something is missing to make a program of it
  std::string Why;           ///< not empty: why it is not confirmed
  std::string Overflow;      ///< the first signed overflow before the violation
  /// What AddressSanitizer calls the fault that ended the run instead, as in
  /// `heap-use-after-free`, and where that is; empty if none did.
  std::string Fault;
  SourceLine FaultAt;
  /// What callers could keep to, and whether it held.
  struct Condition {
    std::string Text;
    unsigned Cost; ///< how much it asks of them
    bool Holds;
    /// The expression that must not overflow, if that is the condition.
    std::string Expression;
  };
  std::vector<Condition> Conditions;
  /// What the program's arguments and input were, as far as they are known.
  std::optional<ProgramInputs> Was;
  std::vector<Step> Steps; ///< without places, and no violation, if not
  /// What runtime/explain.c wrote of the violation, as JSON; may be empty.
  std::string Explanation;
  /// What it wrote of the run (runtime/steps.h), a JSON object in each line;
  /// may be empty.
  std::string Trace;
};

/// Runs the program of a session with the inputs of alarms. It is compiled for the
/// first one.
class Replay {
public:
  explicit Replay(Session &S) : S(S) {}
  /// IsGuess: nobody says that it is an alarm, and one look is enough.
  Replayed run(const Answer &A, bool IsGuess = false);
  /// Whether the violation At, which run(A) has shown, needs no more of functions of which
  /// nothing is known than that they give blocks (runtime/stub-results.h).
  bool isIndependentOfStubs(const Answer &A, const SourceLine &At);

private:
  /// Whether the program is there as Name, compiled with Checks.
  bool has(llvm::StringRef Name, llvm::ArrayRef<std::string> Checks,
           llvm::ArrayRef<std::string> Runtime);

  Session &S;
  std::vector<std::string> Runtime, Watching; ///< for the linker
  std::map<std::string, std::string> Built;   ///< by name: why it is not there
};

} // namespace transver

#endif
