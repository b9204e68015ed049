//===- ShapeAnalysis.h - Whole-program shape analysis -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Proves the absence of run-time errors in programs with unbounded lists,
// trees, strings and arrays. The technique is abstract interpretation (Cousot
// and Cousot, 1977) over sets of symbolic heaps with polyhedral constraints
// (domain/State.h).
//
// The input is a linked, uninstrumented program with `main` and the library
// models. The analysis does not evaluate property automata. It has a fixed set
// of checks (shared/Checks.def), and an automaton names the checks that imply
// its property: `NATIVE "shapes memory"`.
//
// The analysis over-approximates. A check without an alarm holds in every
// execution; an alarm may be spurious and is never reported as a violation. The
// analysis gives up, and proves nothing, at a possibly invalid memory access or
// an unsupported construct: threads, signal and exit handlers, longjmp,
// assembly, cleanup attributes, type punning, or heap graphs that it cannot
// fold.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_SHAPES_SHAPEANALYSIS_H
#define TRANSVER_ENGINES_SHAPES_SHAPEANALYSIS_H

#include "shared/Reported.h"
#include "clang/AST/ASTContext.h"
#include <map>
#include <string>
#include <vector>

namespace transver::shape {

#define CHECK(NAME, WORD) constexpr char NAME[] = WORD; // NOLINT
#include "shared/Checks.def"

struct ShapeResult {
  /// If not empty, the reason why the analysis gave up. Nothing is proved then.
  std::string FailureReason;
  /// The unproved checks, by their names in Checks.def, each with the reason
  /// and location of its first alarm. All other checks are proved.
  std::map<std::string, std::string> Alarms;
  /// For each loop and recursive function that was proved to terminate, a
  /// description of its ranking function.
  std::vector<std::string> TerminationArguments;
  /// Loop invariants, if requested (support/InvariantExport.h).
  std::vector<reported::Loop> Loops;

  std::string asJSON() const;
};

struct ShapeOptions {
  /// Also try to prove termination, which takes longer.
  bool CheckTermination = false;
  /// Assume that any allocation may fail. If false, only allocations that
  /// exceed the maximum object size fail.
  bool AllocationsFail = false;
  /// Fill in ShapeResult::Loops.
  bool ExportInvariants = false;
  /// The checks that are worth another attempt; all if empty.
  std::vector<std::string> Wanted = {};

  bool wants(llvm::StringRef Check) const {
    return Wanted.empty() || llvm::is_contained(Wanted, Check);
  }
};

/// Analyzes Unit, a whole program that includes the models of the library
/// functions it calls.
ShapeResult analyzeShapes(clang::ASTContext &Unit, const ShapeOptions &Opts);

} // namespace transver::shape

#endif
