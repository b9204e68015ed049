//===- ShapeAnalysis.h - All runs of a program at once ----------*- C++ -*-===//
//
// A bounded checker proves nothing of a list that grows with the input, of a tree, or
// of an array that is made larger when it is full; and one round from any state knows
// no memory. Here the whole program is executed on states that stand for memory of any
// size (State.h), until no new one comes: an abstract interpretation (Cousot and
// Cousot, 1977). What goes wrong in none of them goes wrong in no run.
//
// It knows no properties, only what can go wrong in C (Checks.def). An automaton says
// which of that it describes: `NATIVE "shapes access"`.
//
// Nothing is ever said to be wrong: a doubt may come from what was forgotten. Where
// memory may be used wrongly, nothing is known of what follows, and nothing is proved.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_SHAPE_SHAPEANALYSIS_H
#define TRANSVER_ANALYSIS_SHAPE_SHAPEANALYSIS_H

#include "shared/Reported.h"
#include "clang/AST/ASTContext.h"
#include <map>
#include <string>
#include <vector>

namespace transver::shape {

#define CHECK(NAME, WORD) constexpr char NAME[] = WORD; // NOLINT
#include "shared/Checks.def"

struct Shapes {
  /// Not empty: why not all runs were followed. Then nothing is proved.
  std::string Stopped;
  /// By the words of Checks.def: why that may happen, and where. The others do not.
  std::map<std::string, std::string> Open;
  /// Why loops and recursions end, a line each.
  std::vector<std::string> Ending;
  /// What is known of loops, if that is asked for (support/InvariantExport.h).
  std::vector<reported::Loop> Loops;

  std::string asJSON() const;
};

struct Question {
  /// Else it is left open whether runs end, which takes longer.
  bool AsksEnd = false;
  /// Else only those do that no object is as large as.
  bool AllocationsFail = false;
  bool TellsInvariants = false;
};

/// Unit is a whole program, with bodies for the library's functions that it calls.
Shapes followShapes(clang::ASTContext &Unit, Question Asked);

} // namespace transver::shape

#endif
