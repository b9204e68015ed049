//===- LocalHeap.h - Local heaps for recursive calls ------------*- C++ -*-===//
//
// A recursive function is not inlined. It is analyzed once for each shape of
// the memory that it can reach, its *local heap*. The result is then combined
// with the rest of the caller's state, which the call cannot change (the frame
// rule; O'Hearn, Reynolds and Yang, 2001). The targets of pointers from the
// rest into the local heap are *cutpoints* (Rinetzky et al., 2005). Ghost slots
// track them through the call, so that these pointers can be restored
// afterwards.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_SHAPE_LOCALHEAP_H
#define TRANSVER_ANALYSIS_SHAPE_LOCALHEAP_H

#include "analysis/numeric/Hull.h"
#include "analysis/shape/domain/Path.h"

namespace transver::shape {

/// The state at a recursive call, split into the callee's local heap and the
/// rest.
class HeapSplit {
public:
  /// Splits Whole, which must be normalized. Its innermost frame belongs to the
  /// function being entered.
  HeapSplit(State Whole, ShapeContext &Ctx);

  /// The local heap. It has three frames: the static variables that the callee
  /// may use, a ghost frame, and the callee's frame.
  State LocalHeap;

  /// Adds a ghost slot for each symbol of the local heap Entry, so that exit
  /// states stay related to the entry values.
  static State withEntryGhosts(State Entry);
  /// Combines the exit state Exit of a summary with the state of Exec, which
  /// must start as Rest. Values maps the symbols of the summary's entry state
  /// to the caller's expressions.
  void applySummary(Path &Exec, const State &Exit,
                    const Substitution &Values) const;
  /// The part of the caller's state that the callee cannot reach.
  State Rest;

private:
  std::vector<Value> Cutpoints;
  /// The cutpoints that are list segments, with their types.
  std::vector<std::pair<NodeId, const clang::Type *>> ListCutpoints;
};

} // namespace transver::shape

#endif
