//===- Formats.h - Writing witnesses ----------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Validators prefer YAML (format 2.0, or 2.1 for termination). It requires a
// target statement, however, and some violations have none. GraphML (format
// 1.0) does not.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_WITNESS_FORMATS_H
#define TRANSVER_DRIVER_WITNESS_FORMATS_H

#include "driver/replay/Counterexample.h"
#include "driver/witness/UserText.h"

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
    unsigned Column; ///< The column of the call's closing parenthesis.
    std::string Callee, Value;
    /// The number of nondeterministic values that the execution read before
    /// this call.
    size_t Input;
    /// In a non-terminating execution, the call belongs to the repeating cycle:
    /// it occurs after the recurring state is saved.
    bool IsOfCycle;
  };
  std::vector<Return> Returns;
  /// The branch that the execution took at a statement.
  struct Branch {
    SourceLine Where;
    unsigned Column;
    /// The number of nondeterministic values that the execution read before
    /// this branch.
    size_t Input;
    bool Holds, IsOfCycle;
    /// The execution took an empty `else` branch, which validators cannot
    /// match. The witness expresses this by a waypoint that avoids the `then`
    /// branch.
    bool Idles;
  };
  std::vector<Branch> Branches;
  SourceLine Where;         ///< The violation's location; line 0 if unknown.
  unsigned Column = 0;      ///< The violation's column; 0 if unknown.
  unsigned TraceColumn = 0; ///< The same after preprocessing.
  /// The violation is detected at program exit, but may have occurred earlier.
  bool IsLate = false;
};

/// Converts the counterexample \p C into the execution that a witness
/// describes. Inputs that cannot be attributed to a unique call in the source
/// are omitted.
WitnessRun runOf(const Counterexample &C, const UserText &User);

/// Adds the branches of \p Trace (runtime/replay/steps.h) to \p Run. They keep
/// a validator from exploring infeasible paths through loops.
void addBranches(llvm::StringRef Trace, bool IsEndless, const UserText &User,
                 WitnessRun &Run);

/// Writes a violation sequence. Inputs become function returns, and the
/// violating statement becomes the target. A non-terminating execution ends
/// with the waypoints of its cycle instead.
void printYAML(const WitnessRun &Run, const UserText &User,
               const WitnessTask &Task, llvm::raw_ostream &OS);

/// Writes a YAML correctness witness that lists \p Invariants.
void printYAML(llvm::ArrayRef<Invariant> Invariants, const WitnessTask &Task,
               llvm::raw_ostream &OS);

/// Writes a violation witness or, if \p Run is null, a correctness witness
/// without invariants.
void printGraphML(const WitnessRun *Run, const WitnessTask &Task,
                  llvm::raw_ostream &OS);

} // namespace transver

#endif
