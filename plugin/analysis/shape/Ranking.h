//===- Ranking.h - Why loops and recursions end -----------------*- C++ -*-===//
//
// A *measure* is a number that a state has, and that has bounds: an integer variable or
// member, how far a pointer is from the end of its array, how many nodes follow it in a
// list or hang below it in a tree. When a round begins, the measures are noted beside the
// state, as ghosts; when it ends, it is seen which of them have risen or fallen.
//
// No run has rounds without end if some measure moves in one direction only, and in the
// rounds that may leave it as it is another one does, and so on (Alias, Darte, Feautrier
// and Gonnord, 2010). Numbers wrap around here, so nothing is taken for granted.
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
  explicit Ranking(Program &P) : P(P) {}

  /// The head of a loop, or the entry of a function that calls itself.
  using Place = std::pair<const Code *, LocationId>;

  /// A round of At begins in the innermost function of S.
  void begin(State &S, Place At);
  /// Drops the ghosts of the innermost function for which IsOver is true.
  void forget(State &S, llvm::function_ref<bool(Place)> IsOver) const;
  /// The round ends that has begun in the frame Begun; the next one would in the
  /// innermost.
  void end(const State &S, Place At, size_t Begun);
  /// Which measures of the rounds under way have changed: who joins states that differ in
  /// that forgets that one of them has.
  std::string progressIn(const State &S);

  /// Doubts that runs end, or says why they do; to Told too, if it is not null.
  void conclude(LoopHeads *Told);

private:
  enum Move : uint8_t { Falls = 1, Stays = 2, Rises = 4 };
  struct Rounds {
    llvm::MapVector<std::string, unsigned, std::map<std::string, unsigned>>
        Measures;
    llvm::StringMap<const clang::VarDecl *> Names;
    /// How they may move, by their numbers; the others in any way.
    std::set<std::map<unsigned, uint8_t>> Seen;
  };

  static void tell(const Rounds &Of,
                   llvm::ArrayRef<std::pair<llvm::StringRef, Move>> Order,
                   const clang::Stmt *Loop, LoopHeads &Heads);
  /// By the slots of their ghosts.
  std::map<unsigned, Linear> measure(const State &S, Place At);

  Program &P;
  llvm::MapVector<Place, Rounds> All;
  std::vector<Place> Owners; ///< of the ghosts
};

} // namespace transver::shape

#endif
