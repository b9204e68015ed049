//===- BufferBounds.h - Buffer bounds and string lengths --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Intervals (IntervalAnalysis.h) prove `a[i]` in bounds only if both the index
// and the size have constant bounds. Typical C code does not have them:
//
//      for (i = 0; i < n; i++) a[i] = 0;      while (*s) s++;
//      s[strcspn(s, "\n")] = 0;               a = malloc(n * sizeof *a);
//
// This forward dataflow analysis relates integers to pointers. Let size(p) be
// the number of elements accessible through p, and end(p) the index of some
// null terminator among them. For each integer variable x, the constant 0, and
// each pointer variable p, it tracks which of these relations must hold:
//
//      x <= size(p)     x < size(p)
//      x <= end(p) + 1  x <= end(p)     x < end(p)
//
// This is a fragment of the zone domain (Miné, 2001). `0 <= end(p)` means that
// p points to a string. The analysis also tracks constant bounds (at least 100
// bytes, at most 99 characters) and the object that each pointer points into.
//
// An operation that may overwrite a null terminator invalidates the string
// facts of the pointers that may alias its target. One that may free memory
// invalidates the facts about heap allocations.
//
// The input is the fixpoint of the interval analysis. The result is a subset of
// the facts that hold in all executions. Pointers stored in memory are not
// tracked, and nothing is inferred if the unit has asynchronous code or
// assembly (Memory.h).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_VALUE_BUFFERBOUNDS_H
#define TRANSVER_ANALYSIS_VALUE_BUFFERBOUNDS_H

#include "analysis/value/IntervalTransfer.h"
#include "analysis/value/Memory.h"
#include "cfa/CFA.h"
#include "support/Fits.h"
#include <cstdint>
#include <optional>

namespace transver {

/// The facts that hold for a function's parameters at its call sites.
struct PassedBounds {
  /// A matrix with one row per parameter p. If p is a pointer, the row holds
  /// the flags of p, the relations of 0 to size(p) and end(p), and the same
  /// relations for each parameter in place of 0. Empty if nothing is known.
  std::vector<uint8_t> Relations;
  /// The constant bounds on the buffer size and string length of each
  /// parameter. Empty if nothing is known.
  std::vector<Extent> Extents;

  /// Keeps only the facts that also hold in \p O.
  void join(const PassedBounds &O);
};

namespace bounds {

class TrackedVars;
class Evaluator;
struct State;

class BufferBounds {
public:
  /// \p At is the interval state at each location of \p C. All arguments must
  /// outlive this object.
  BufferBounds(const CFA &C, clang::ASTContext &Context,
               const IntervalTransfer &Values,
               llvm::ArrayRef<std::optional<ValueState>> At,
               const MemoryRules &Rules);
  BufferBounds(const BufferBounds &) = delete;
  ~BufferBounds();

  /// Computes the fixpoint, assuming the facts \p From about the parameters. \p
  /// IsStart is true if the parameters are the program's argc and argv.
  void run(const PassedBounds &From, bool IsStart);

  /// Adds to \p Known the accesses that are in bounds, and the facts about
  /// pointer arguments.
  void record(KnownValues &Known) const;

  /// Returns true if \p Pointer, an argument of the call at \p E, points to a
  /// string.
  bool isString(const clang::Expr &Pointer, const Edge &E) const;
  /// Returns true if \p Call, the operation of \p E, is a library call that
  /// copies or formats strings and provably stays within its buffers.
  bool isSafeCall(const clang::CallExpr &Call, const Edge &E) const;
  /// Returns an upper bound of the integer expression \p Number at the edge \p
  /// E, taking known string lengths into account.
  Wide upperBound(const clang::Expr &Number, const Edge &E) const;
  /// Returns the facts about the arguments of \p Call, the operation of \p E.
  PassedBounds argumentBounds(const clang::CallExpr &Call, const Edge &E) const;

  /// Prints the state at each location.
  void print(llvm::raw_ostream &OS) const;

private:
  State entryState(const PassedBounds &From, bool IsStart) const;
  Evaluator before(const Edge &E, bool IsArgument = false) const;

  const CFA &C;
  llvm::ArrayRef<std::optional<ValueState>> At;
  const std::unique_ptr<const TrackedVars> Vars;
  std::vector<std::optional<State>> Reached; ///< Indexed by location.
};

} // namespace bounds

using bounds::BufferBounds;

} // namespace transver

#endif
