//===- Formats.h - How a witness is written ---------------------*- C++ -*-===//
//
// YAML (2.0; of termination 2.1) is what validators prefer. Its target is a
// statement, though, and some violations have none. GraphML (1.0) needs none.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_WITNESS_FORMATS_H
#define TRANSVER_DRIVER_WITNESS_FORMATS_H

#include "driver/replay/Counterexample.h"

namespace transver {

/// What a witness is about.
struct WitnessTask {
  /// The program's files, each with its hash.
  std::vector<std::pair<std::string, std::string>> Inputs;
  std::vector<std::string> Formulas; ///< as `G ! overflow`
  bool Is32 = false;
  std::string Time; ///< at which it is written

  /// Whether it asks if the program ends.
  bool isTermination() const;
  /// The formulas as a property file has them.
  std::string specification() const;
};

/// What a validator is told of a run.
struct WitnessRun {
  /// What a call in the user's text has returned.
  struct Return {
    SourceLine Where;
    unsigned Column; ///< of its closing parenthesis
    std::string Callee, Value;
    size_t Input;   ///< so many inputs and choices come before it
    bool IsOfCycle; ///< the state that recurs has been saved before
  };
  std::vector<Return> Returns;
  /// The way that the run has taken at a statement.
  struct Branch {
    SourceLine Where;
    unsigned Column;
    size_t Input; ///< so many inputs and choices come before it
    bool Holds, IsOfCycle;
    /// Into an empty `else`, where validators never arrive: the other way is avoided.
    bool Idles;
  };
  std::vector<Branch> Branches;
  SourceLine Where;    ///< of the violation; line 0 if it is not known
  unsigned Column = 0; ///< 0 if it is not known
  /// The violation is seen at the program's end, and may have happened at any
  /// time before.
  bool IsLate = false;
};

/// The run of C, but for inputs of which it is not clear what call gave them.
WitnessRun runOf(const Counterexample &C);

/// Adds to a run the ways of its trace (runtime/steps.h), without which a validator goes
/// round its loops on ways that no run takes.
void addBranches(llvm::StringRef Trace, bool IsEndless, WitnessRun &Run);

/// Writes a violation sequence: the inputs as returns of their functions, the
/// statement of the violation as the target; of a run without end the waypoints
/// of its cycle.
void printYAML(const WitnessRun &Run, const WitnessTask &Task,
               llvm::raw_ostream &OS);

/// Writes an invariant set.
void printYAML(llvm::ArrayRef<Invariant> Invariants, const WitnessTask &Task,
               llvm::raw_ostream &OS);

/// Writes the automaton of a run that ends in a violation; without one that of
/// a proof, which has no invariants.
void printGraphML(const WitnessRun *Run, const WitnessTask &Task,
                  llvm::raw_ostream &OS);

} // namespace transver

#endif
