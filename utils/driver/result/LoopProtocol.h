//===- LoopProtocol.h - Questions and results about loops -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// `transver-loop-prover REQUEST ANSWER` reads a LoopRequest and writes a vector
// of FunctionTermination. utils/engines/loops/analysis/Termination.h explains how.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_RESULT_LOOPPROTOCOL_H
#define TRANSVER_DRIVER_RESULT_LOOPPROTOCOL_H

#include "driver/support/StatedCondition.h"
#include "shared/Serialize.h"

namespace transver {

/// A message at a source location. Lines and columns count from 1.
struct LoopNote {
  std::string File;
  unsigned Line = 0, Column = 0;
  std::string Text;
  TRANSVER_FIELDS(File, Line, Column, Text)
};

/// Whether a loop or a recursion ends, provided that each of its iterations does.
struct LoopResult {
  /// An earlier outcome deserves more attention. ProvedIf assumes something of the
  /// machine, and HoldsIf something of the program, which makes it no proof.
  enum Outcome {
    Violated,
    Unknown,
    Intended,
    HoldsIf,
    ProvedIf,
    Proved
  } Is = Unknown;
  bool IsRecursion = false;
  /// The loop's keyword or the recursive call, and the reason for Unknown.
  LoopNote Where;
  unsigned LastLine = 0;
  std::string Ranking; ///< Lexicographic components are separated by commas.
  std::vector<std::string> Assumes; ///< For HoldsIf and ProvedIf.
  std::vector<LoopNote> Path;       ///< An iteration without progress.
  std::vector<LoopNote> Warnings;   ///< About the user's annotations.
  /// From 0 to 100: how much that iteration resembles a real hang.
  unsigned Suspicion = 0;
  /// What CBMC says about the plugin's proof (functions/ConfirmLoops.h).
  enum Opinion {
    NotAsked,
    Unconfirmed,
    Confirmed,
    Summarized ///< That is the only proof. It rests on summaries of callees or on callers.
  } Second = NotAsked;
  TRANSVER_FIELDS(Is, IsRecursion, Where, LastLine, Ranking, Assumes, Path,
                  Warnings, Suspicion, Second)

  bool isRanked() const { return Is >= HoldsIf; }
};

/// The reason of a loop that the deadline has cut off.
inline constexpr char LoopNotChecked[] = "no time was left for it";

struct LoopRequest {
  struct Function {
    unsigned Unit = 0;
    std::string Name;
    /// The lines of loops that need not end; 0 stands for all.
    std::vector<unsigned> Intended;
    bool IsWanted = true; ///< Otherwise it is analyzed only as a callee.
    TRANSVER_FIELDS(Unit, Name, Intended, IsWanted)
  };
  std::vector<std::string> Units;        ///< Files of bitcode.
  std::vector<Function> Functions;       ///< Urgent ones come first.
  std::vector<StatedCondition> Accepted; ///< They turn HoldsIf into ProvedIf.
  std::string Driver;
  unsigned Jobs = 1;
  double Seconds = 0;
  bool IncludesCallees =
      true;             ///< If false, only the results in Loops are useful.
  std::string AuditDir; ///< If not empty, see engines/loops/analysis/Audit.h.
  /// For each of Functions, results that replace the search for its loops.
  std::vector<std::vector<LoopResult>> Revised;
  TRANSVER_FIELDS(Units, Functions, Accepted, Driver, Jobs, Seconds,
                  IncludesCallees, AuditDir, Revised)
};

/// The answer for one of LoopRequest::Functions.
struct FunctionTermination {
  std::vector<LoopResult> Loops; ///< Its own, in source order.
  /// What may keep it or a callee from returning. Unset if it terminates.
  std::optional<LoopNote> Obstacle;
  /// A loop of it or of a callee that is only HoldsIf, and the conditions.
  std::optional<LoopNote> Condition;
  bool HasAssumingCallee = false; ///< A loop of a callee is not Proved.
  bool CallsPointer = false;
  std::vector<std::string> Undefined; ///< It may call these, also indirectly.
  /// Whether it or a callee has a loop that is LoopResult::Confirmed, and one that is not.
  bool HasConfirmed = false, HasUnconfirmed = false;
  TRANSVER_FIELDS(Loops, Obstacle, Condition, HasAssumingCallee, CallsPointer,
                  Undefined, HasConfirmed, HasUnconfirmed)
};

} // namespace transver

#endif
