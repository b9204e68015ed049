//===- Counterexample.h - Counterexamples in source terms -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A counterexample lists the inputs in order, each with the location that read
// it, followed by the violating operation. Nondeterministic choices of the
// instrumentation (which state to save, which allocation to track) are kept
// apart from inputs and do not appear in witnesses.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_REPLAY_COUNTEREXAMPLE_H
#define TRANSVER_DRIVER_REPLAY_COUNTEREXAMPLE_H

#include "driver/replay/Replay.h"
#include "shared/Reported.h"
#include "shared/Serialize.h"
#include "llvm/Support/JSON.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/raw_ostream.h"

namespace transver {

/// The title of the stack of a fault that was merged into another.
inline constexpr llvm::StringLiteral SimilarFaultTitle = "similar fault";

struct CallStack {
  std::string
      Title; ///< What happened here, such as "freed"; empty for a fault.
  std::vector<SourceLine> Frames; ///< Innermost first.
  TRANSVER_FIELDS(Title, Frames)
};

struct Counterexample {
  struct Event {
    enum class Kind { Input, Choice, Violation } K = Kind::Input;
    /// The C type and the value of an input or a choice; empty for a violation.
    std::string Type, Value;
    SourceLine Where;
    /// The column of the violation, or of the closing parenthesis of an input
    /// call; 0 if unknown.
    unsigned Column = 0;
    /// The violation's column in the plugin's report and in traces.
    unsigned PreprocessedColumn = 0;
    std::string Operation;    ///< The violating operation or its description.
    std::string Automaton;    ///< The automaton that is violated.
    bool IsExplained = false; ///< Operation is a message, not source code.
    /// Notes on a violation, each with its location.
    std::vector<std::pair<SourceLine, std::string>> Notes;
    TRANSVER_FIELDS(K, Type, Value, Where, Column, Operation, Automaton,
                    IsExplained, Notes)
  };
  std::vector<Event> Events;
  /// For a bug in a library: its stacks, and the public calls that cause it.
  std::vector<CallStack> Stacks;
  std::vector<std::string> Calls;
  std::vector<SourceLine> SimilarPlaces; ///< Of the faults merged into it.
  std::string Explanation, Trace;        ///< As in Replayed.
  TRANSVER_FIELDS(Events, Stacks, Calls, SimilarPlaces, Explanation, Trace)
};

/// Builds the counterexample of \p Run. If the execution did not explain its
/// violation, the operation is looked up in \p Report.
Counterexample explain(const Replayed &Run, const reported::Report &Report);

/// Prints `FILE:LINE:COLUMN: note: ` or `... error: `, without a \p Column of 0.
llvm::raw_ostream &printDiagnosticPrefix(llvm::raw_ostream &OS,
                                         const SourceLine &Where,
                                         unsigned Column = 0,
                                         bool IsError = false);

/// Prints one line per event, in the format of compiler diagnostics.
/// If \p HasReproducer, omits the numbers that library models have chosen. They
/// include sizes and counts, and the reproducer shows the real input.
void printText(const Counterexample &C, bool HasReproducer,
               llvm::raw_ostream &OS);

} // namespace transver

#endif
