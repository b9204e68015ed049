//===- Formats.h - Writing witnesses ----------------------------*- C++ -*-===//
//
// Validators prefer YAML (format 2.0, or 2.1 for termination). It requires a
// target statement, however, and some violations have none. GraphML (format
// 1.0) does not.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_WITNESS_FORMATS_H
#define TRANSVER_DRIVER_WITNESS_FORMATS_H

#include "driver/replay/Counterexample.h"

namespace transver {

/// The verification task that a witness refers to.
struct WitnessTask {
  /// The program's files, each with its hash.
  std::vector<std::pair<std::string, std::string>> Inputs;
  std::vector<std::string> Formulas; ///< For example `G ! overflow`.
  bool Is32 = false;
  std::string Time; ///< The creation time.

  /// Returns true if the property is termination.
  bool isTermination() const;
  /// Returns the formulas in the syntax of a property file.
  std::string specification() const;
};

/// An execution, as described to a validator.
struct WitnessRun {
  /// The value returned by an input call in the source.
  struct Return {
    SourceLine Where;
    unsigned Column; ///< The column of the closing parenthesis.
    std::string Callee, Value;
    size_t Input; ///< The number of preceding inputs and choices.
    /// The call occurs in the cycle, after the recurring state is saved.
    bool IsOfCycle;
  };
  std::vector<Return> Returns;
  /// The branch that the execution took at a statement.
  struct Branch {
    SourceLine Where;
    unsigned Column;
    size_t Input; ///< The number of preceding inputs and choices.
    bool Holds, IsOfCycle;
    /// The branch is an empty `else`, which validators never reach. It is
    /// expressed by avoiding the other branch.
    bool Idles;
  };
  std::vector<Branch> Branches;
  SourceLine Where;    ///< The violation's location; line 0 if unknown.
  unsigned Column = 0; ///< 0 if unknown.
  /// The violation is detected at program exit, but may have occurred earlier.
  bool IsLate = false;
};

/// Converts \p C, omitting inputs that cannot be attributed to a unique call.
WitnessRun runOf(const Counterexample &C);

/// Adds the branches of \p Trace (runtime/steps.h) to \p Run. They keep a
/// validator from exploring infeasible paths through loops.
void addBranches(llvm::StringRef Trace, bool IsEndless, WitnessRun &Run);

/// Writes a violation sequence. Inputs become function returns, and the
/// violating statement becomes the target. A non-terminating execution ends
/// with the waypoints of its cycle instead.
void printYAML(const WitnessRun &Run, const WitnessTask &Task,
               llvm::raw_ostream &OS);

/// Writes an invariant set.
void printYAML(llvm::ArrayRef<Invariant> Invariants, const WitnessTask &Task,
               llvm::raw_ostream &OS);

/// Writes a violation witness or, if \p Run is null, a correctness witness
/// without invariants.
void printGraphML(const WitnessRun *Run, const WitnessTask &Task,
                  llvm::raw_ostream &OS);

} // namespace transver

#endif
