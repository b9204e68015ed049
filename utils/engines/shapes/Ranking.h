//===- Ranking.h - Termination by ranking functions -------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A *measure* is a bounded integer function of the state: an integer variable
// or member, the distance from a pointer to the end of its array, or the number
// of list or tree nodes reachable from a pointer. At the start of an iteration
// the measures are saved in ghost slots. At its end they are compared with
// their new values.
//
// A loop terminates if some measures, or their negations, form a lexicographic
// ranking function for all abstract iterations (shared/LexicographicOrder.h).
// Recursive calls are treated like iterations. Integers
// wrap around in this analysis, so the argument does not assume the absence of
// overflow.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_SHAPES_RANKING_H
#define TRANSVER_ENGINES_SHAPES_RANKING_H

#include "engines/shapes/domain/ShapeContext.h"
#include "support/InvariantExport.h"
#include "llvm/ADT/MapVector.h"
#include <set>

namespace transver::shape {

class Ranking {
public:
  explicit Ranking(ShapeContext &Ctx) : Ctx(Ctx) {}

  /// A loop head, or the entry of a recursive function.
  using CutPoint = std::pair<const FunctionInfo *, LocationId>;

  /// Saves the values of the candidate ranking functions (measures) in the
  /// innermost frame of \p S. Called at the start of an iteration of the loop
  /// or recursion \p At.
  void begin(State &S, CutPoint At);
  /// Removes from the innermost frame of \p S the values that begin() saved for
  /// each loop that satisfies \p IsOver.
  void forget(State &S, llvm::function_ref<bool(CutPoint)> IsOver) const;
  /// Records how the candidate ranking functions changed in one iteration of
  /// \p At. Their old values were saved in frame number \p Begun of \p S; their
  /// new values are computed from the innermost frame.
  void end(const State &S, CutPoint At, size_t Begun);
  /// Returns a key that shows which candidate ranking functions still have the
  /// value saved at the start of the current iteration. Joining states with
  /// different keys would lose the fact that at least one of the candidates has
  /// changed.
  std::string progressIn(const State &S);

  /// Records a ranking function for each loop, or reports an alarm. Also
  /// exports the ranking functions to Export unless it is null.
  void conclude(LoopHeads *Export);

private:
  /// A measure that decreases, or one that increases.
  struct Candidate {
    llvm::StringRef Name;
    unsigned Slot;
    bool Increases;
  };
  struct LoopInfo {
    llvm::MapVector<std::string, unsigned, std::map<std::string, unsigned>>
        Measures;
    llvm::StringMap<const clang::VarDecl *> Names;
    /// The ways in which an iteration was seen to change the candidate ranking
    /// functions. Each entry maps the frame slot of a candidate to a bit mask
    /// of MeasureChange. A candidate that is missing from an entry may change
    /// arbitrarily.
    std::set<std::map<unsigned, uint8_t>> Seen;
  };

  static std::optional<std::vector<Candidate>> findRanking(const LoopInfo &Of);
  static void exportRanking(const LoopInfo &Of, llvm::ArrayRef<Candidate> Order,
                            const clang::Stmt *Loop, LoopHeads &Heads);
  /// Evaluates the candidate ranking functions of \p At in the state \p S. The
  /// result is keyed by the frame slot in which each value is saved.
  std::map<unsigned, LinearExpr> measure(const State &S, CutPoint At);

  ShapeContext &Ctx;
  llvm::MapVector<CutPoint, LoopInfo> All;
  /// For each frame slot that saves the value of a candidate ranking function,
  /// the loop or recursive function that the candidate belongs to.
  std::vector<CutPoint> Owners;
};

} // namespace transver::shape

#endif
