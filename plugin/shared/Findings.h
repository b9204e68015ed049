//===- Findings.h - Partial results of verifiers and tests ------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The goals of a program are its calls of reach_error() or, for testing, its
// branch outcomes. A verifier proves some goals unreachable; a test suite
// reaches some. A verifier's result may depend on checks that it could not
// prove, such as Eva's alarms: it then covers only executions that pass them.
//
// `transver condition` converts tool output to this JSON format
// (utils/driver/commands/Condition.cpp and chain/Coverage.cpp):
//
//   {"kind": "verified" | "executed",
//    "goals": [{"file": …, "line": …, "function": …, "done": true}, …],
//    "unproved": [{"file": …, "line": …, "function": …, "text": …},
//                 {"callee": …, "text": …}, …]}
//
// A bounded verifier lists no goals. It reports that no goal is reached within
// a total number of iterations of the listed loops and recursive functions. A
// bound without a function applies to all of them.
//
//    "iterations": 3,
//    "bounds": [{"function": …, "line": …}, {"callee": …}, …]
//
// Proved loop invariants are given as C expressions (reduce/Invariants.h):
//
//    "invariants": [{"file": …, "line": …, "function": …, "text": …}, …]
//
// Lines are presumed lines. A test goal also has a column and the text of its
// branch outcome.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SHARED_FINDINGS_H
#define TRANSVER_SHARED_FINDINGS_H

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringRef.h"
#include "llvm/Support/Error.h"
#include <string>
#include <vector>

namespace transver {

/// A goal, unproved check, bound or invariant.
struct Finding {
  std::string File, Function; ///< Function is empty if unknown
  unsigned Line = 0, Column = 0;
  /// If not empty, the finding applies to every call of this function and has
  /// no location of its own.
  std::string Callee;
  std::string Text;    ///< the branch outcome, check or invariant
  bool IsDone = false; ///< the goal was proved or executed
};

struct Findings {
  /// True if the goals were only executed by tests, which proves nothing.
  bool AreExecuted = false;
  std::vector<Finding> Goals, Unproved, Bounds, Invariants;
  /// For a bounded verifier, the total number of iterations of the loops and
  /// recursive functions in Bounds up to which the result holds.
  unsigned IterationLimit = 0;
};

/// Returns the number of goals that were proved unreachable or reached by a
/// test.
inline size_t countDone(const Findings &F) {
  return llvm::count_if(F.Goals, [](const Finding &G) { return G.IsDone; });
}

/// Returns a one-line summary for the user.
std::string summaryOf(const Findings &F);

/// Prints F in the JSON format above.
std::string printFindings(const Findings &F);

/// Parses the JSON above.
llvm::Expected<Findings> parseFindings(llvm::StringRef Text);

} // namespace transver

#endif
