//===- BufferBounds.h - Indices that stay in what a pointer leads to -*- C++ -*-===//
//
// Intervals (Values.h) say that `a[i]` is inside where both ends are numbers. Most
// of C is not like that:
//
//     for (i = 0; i < n; i++) a[i] = 0;      while (*s) s++;
//     s[strcspn(s, "\n")] = 0;               a = malloc(n * sizeof *a);
//
// What has to be known there is how a number stands to what follows at a pointer:
// how many elements there are, and, of characters, where one is that ends a text.
// So for each number x and each pointer p of a function five statements are
// followed:
//
//     x <= size(p)     x < size(p)
//     p has an end at x - 1 or behind     at x or behind     behind x
//
// (a relational domain in the manner of Miné's zones, 2001, of which only what an
// access needs is kept). `x < y`, `x++`, `p++` and `if (p[x])` change them as one
// expects. 0 is a number, too: an end at 0 or behind says that there is a text. Who
// may write something else over an end takes away what is known of ends, who may
// free what is known of blocks.
//
// Where programs say it in numbers, so is it followed: a block of 100 bytes, a text of
// at most 99 characters. Together with in what a pointer leads: who writes to another
// array or block does not change it.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_VALUE_BUFFERBOUNDS_H
#define TRANSVER_ANALYSIS_VALUE_BUFFERBOUNDS_H

#include "analysis/value/IntervalTransfer.h"
#include "analysis/value/Memory.h"
#include "cfa/CFA.h"
#include "support/Fits.h"
#include <cstdint>

namespace transver {

/// What is known of the parameters of a function where it is called.
struct PassedBounds {
  /// For each as a pointer its flags, what 0 is there, and what each other parameter
  /// is. Empty: nothing.
  std::vector<uint8_t> Relations;
  std::vector<Extent> Extents; ///< of each, or empty

  /// What is known if one of both calls it.
  void join(const PassedBounds &O);
};

namespace bounds {

class TrackedVars;
class Evaluator;
struct State;

class BufferBounds {
public:
  /// All have to stay. At: the values at each location of C, none where control
  /// does not come.
  BufferBounds(const CFA &C, clang::ASTContext &Context,
               const IntervalTransfer &Values,
               llvm::ArrayRef<std::optional<ValueState>> At,
               const MemoryRules &Rules);
  BufferBounds(const BufferBounds &) = delete;
  ~BufferBounds();

  /// Follows the function. IsStart: its parameters are the program's arguments.
  void run(const PassedBounds &From, bool IsStart);

  /// Notes accesses that are inside, and arguments that are texts.
  void record(KnownValues &Known) const;

  /// Whether a text begins where Pointer leads, an argument of E's call.
  bool isString(const clang::Expr &Pointer, const Edge &E) const;
  /// Whether Call, the operation of E, writes to where there is room for as much as it
  /// may write, and reads texts: nothing that the library does there can go wrong.
  bool isSafeCall(const clang::CallExpr &Call, const Edge &E) const;
  /// The largest value that Number, an operand of E's operation, can have: also if it
  /// says how long a text is.
  Wide upperBound(const clang::Expr &Number, const Edge &E) const;
  /// What Call, the operation of E, passes.
  PassedBounds argumentBounds(const clang::CallExpr &Call, const Edge &E) const;

  /// Prints the state at each location.
  void print(llvm::raw_ostream &OS) const;

private:
  State entryState(const PassedBounds &From, bool IsStart) const;
  Evaluator before(const Edge &E, bool IsArgument = false) const;

  const CFA &C;
  llvm::ArrayRef<std::optional<ValueState>> At;
  const std::unique_ptr<const TrackedVars> Vars;
  std::vector<std::optional<State>> Reached; ///< by location
};

} // namespace bounds

using bounds::BufferBounds;

} // namespace transver

#endif
