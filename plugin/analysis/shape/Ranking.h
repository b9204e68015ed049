//===- Ranking.h - Termination by ranking functions -------------*- C++ -*-===//
//
// A *measure* is a bounded integer function of the state: an integer variable
// or member, the distance from a pointer to the end of its array, or the number
// of list or tree nodes reachable from a pointer. At the start of an iteration
// the measures are saved in ghost slots. At its end they are compared with
// their new values.
//
// A loop terminates if some measure is monotonic, another one is monotonic in
// the iterations that may leave the first unchanged, and so on until no
// iteration remains: a lexicographic ranking function (Alias, Darte, Feautrier
// and Gonnord, 2010). Recursive calls are treated like iterations. Integers
// wrap around in this analysis, so the argument does not assume the absence of
// overflow.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_SHAPE_RANKING_H
#define TRANSVER_ANALYSIS_SHAPE_RANKING_H

#include "analysis/shape/domain/ShapeContext.h"
#include "support/InvariantExport.h"
#include "llvm/ADT/MapVector.h"
#include <set>

namespace transver::shape {

class Ranking {
public:
  explicit Ranking(ShapeContext &Ctx) : Ctx(Ctx) {}

  /// A loop head, or the entry of a recursive function.
  using CutPoint = std::pair<const FunctionInfo *, LocationId>;

  /// Saves the measures at the start of an iteration of At in the innermost
  /// frame of S.
  void begin(State &S, CutPoint At);
  /// Drops from the innermost frame the saved measures of each loop that
  /// satisfies IsOver.
  void forget(State &S, llvm::function_ref<bool(CutPoint)> IsOver) const;
  /// Records how the measures changed in an iteration. The old values are in
  /// frame number Begun; the new ones are taken from the innermost frame.
  void end(const State &S, CutPoint At, size_t Begun);
  /// Returns a key that shows which measures are unchanged in the current
  /// iterations. Joining states with different keys would lose the fact that
  /// one of the measures has changed.
  std::string progressIn(const State &S);

  /// Records a ranking function for each loop, or reports an alarm. Also
  /// exports the ranking functions to Export unless it is null.
  void conclude(LoopHeads *Export);

private:
  enum Change : uint8_t { Decreases = 1, Stays = 2, Increases = 4 };
  struct LoopInfo {
    llvm::MapVector<std::string, unsigned, std::map<std::string, unsigned>>
        Measures;
    llvm::StringMap<const clang::VarDecl *> Names;
    /// For each kind of iteration seen, the possible changes of each measure,
    /// by slot. Missing measures may change arbitrarily.
    std::set<std::map<unsigned, uint8_t>> Seen;
  };

  static void
  exportRanking(const LoopInfo &Of,
                llvm::ArrayRef<std::pair<llvm::StringRef, Change>> Order,
                const clang::Stmt *Loop, LoopHeads &Heads);
  /// Evaluates the measures in S. The result is keyed by ghost slot.
  std::map<unsigned, LinearExpr> measure(const State &S, CutPoint At);

  ShapeContext &Ctx;
  llvm::MapVector<CutPoint, LoopInfo> All;
  /// For each slot that holds a saved measure, the loop that it belongs to.
  std::vector<CutPoint> Owners;
};

} // namespace transver::shape

#endif
