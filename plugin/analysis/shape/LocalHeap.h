//===- LocalHeap.h - What a call can reach, and the rest --------*- C++ -*-===//
//
// A function that calls itself is not followed down all its calls. It is analysed once for
// each shape of the memory that it can reach, and what it makes of that is put back into
// each caller's: the rest stays as it is (the frame rule; O'Hearn, Reynolds and Yang,
// 2001). Pointers from the rest into that part are *cutpoints* (Rinetzky and others,
// 2005); they go along as ghosts, and tell afterwards what has become of their nodes.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_SHAPE_LOCALHEAP_H
#define TRANSVER_ANALYSIS_SHAPE_LOCALHEAP_H

#include "analysis/numeric/Hull.h"
#include "analysis/shape/domain/Path.h"

namespace transver::shape {

class Split {
public:
  /// Whole is tidy; its innermost frame is that of a function about to begin.
  Split(State Whole, Program &P);

  /// What the function can reach. Its frames: the variables of static storage that it
  /// names, one without a function for the ghosts, and its own.
  State Reached;

  /// Adds a ghost for each symbol of Entry, a state like Reached; so what it becomes
  /// tells how it was.
  static State withSymbols(State Entry);
  /// Makes On the whole state after the call, in which Entry has become Exit. Its symbols
  /// have these Values here.
  void putBack(Path &On, const State &Exit, const Solution &Values) const;
  /// What a path begins with for that.
  State Rest;

private:
  std::vector<Value> Cutpoints;
  std::vector<std::pair<NodeId, const clang::Type *>> Chains; ///< among them
};

} // namespace transver::shape

#endif
