//===- LocalHeap.h - Local heaps for recursive calls ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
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

#ifndef TRANSVER_ENGINES_SHAPES_LOCALHEAP_H
#define TRANSVER_ENGINES_SHAPES_LOCALHEAP_H

#include "engines/shapes/domain/Path.h"
#include "engines/shapes/numeric/Hull.h"

namespace transver::shape {

/// The state at a recursive call, split into the callee's local heap and the
/// rest.
class HeapSplit {
public:
  /// Splits Whole, which must be normalized. Its innermost frame belongs to the
  /// function being entered.
  HeapSplit(State Whole, ShapeContext &Ctx);

  /// The part of the state that the callee can reach. It has three frames: one
  /// for the static variables that the callee may use, a ghost frame for the
  /// callers' pointers into this part, and the callee's own frame.
  State LocalHeap;

  /// Returns the callee's entry state \p Entry with a ghost variable added for
  /// each numeric symbol. The ghost variables keep the entry values, so that
  /// the exit states can be related to them.
  static State withEntryGhosts(State Entry);
  /// Combines each of \p Exits, the exit states from the callee's summary, with
  /// Rest, and appends the results to \p Into. \p Values maps the symbols of the
  /// summary's entry state to the caller's expressions.
  void applySummary(ShapeContext &Ctx, llvm::ArrayRef<State> Exits,
                    const Substitution &Values,
                    std::vector<State> &Into) const {
    for (const State &Exit : Exits)
      Path::explore(
          Ctx, Rest, [&](Path &Exec) { attach(Exec, Exit, Values); }, Into);
  }

private:
  void attach(Path &Exec, const State &Exit, const Substitution &Values) const;

  /// The part of the caller's state that the callee cannot reach.
  State Rest;
  std::vector<Value> Cutpoints;
  /// The list segments in LocalHeap that Rest points to, each with its struct
  /// type.
  std::vector<std::pair<NodeId, const clang::Type *>> ListCutpoints;
};

} // namespace transver::shape

#endif
