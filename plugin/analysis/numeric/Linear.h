//===- Linear.h - Sums of unknown numbers -----------------------*- C++ -*-===//
//
// A number that is not known is a symbol, and what is computed from symbols by
// adding them, and by multiplying with constants, is a linear term: `4*n + 1`.
// These are numbers of mathematics; who speaks of a machine's sees to it that they
// fit.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_NUMERIC_LINEAR_H
#define TRANSVER_ANALYSIS_NUMERIC_LINEAR_H

#include "llvm/ADT/SmallVector.h"
#include <algorithm>
#include <cstdint>

namespace transver::linear {

/// Holds all integers of up to 64 bits, and sums of small multiples of them.
__extension__ using Int = __int128;
/// A bound that is none.
constexpr Int Infinite = Int(1) << 100;
/// Factors of symbols beyond that are not worth their price.
constexpr int64_t MaxFactor = 1 << 20;

inline Int magnitude(Int A) { return A < 0 ? -A : A; }
/// A / B, rounded down; B > 0.
inline Int floorOf(Int A, Int B) { return A / B - (A % B < 0); }

/// The numbers from Lo to Hi; none if Lo > Hi.
struct Range {
  Int Lo = -Infinite, Hi = Infinite;

  static Range none() { return {Infinite, -Infinite}; }
  bool isEmpty() const { return Lo > Hi; }
  bool has(Int N) const { return Lo <= N && N <= Hi; }
  bool has(Range R) const { return R.isEmpty() || (Lo <= R.Lo && R.Hi <= Hi); }
  Range hull(Range R) const {
    return R.isEmpty() ? *this
           : isEmpty() ? R
                       : Range{std::min(Lo, R.Lo), std::max(Hi, R.Hi)};
  }
  Range meet(Range R) const { return {std::max(Lo, R.Lo), std::min(Hi, R.Hi)}; }
  bool operator==(Range R) const { return Lo == R.Lo && Hi == R.Hi; }
};

using Symbol = unsigned;

struct Term {
  Symbol S;
  int64_t Times;
  bool operator==(const Term &T) const { return S == T.S && Times == T.Times; }
};

/// Ordered by their symbols, each once; no factor is 0.
using Terms = llvm::SmallVector<Term, 2>;

struct Linear {
  Terms Of;
  Int Constant = 0;

  Linear(Int Constant = 0) : Constant(Constant) {}
  Linear(Terms Of, Int Constant) : Of(std::move(Of)), Constant(Constant) {}
  static Linear symbol(Symbol S) { return {{{S, 1}}, 0}; }

  bool isConstant() const { return Of.empty(); }
  bool isSymbol() const {
    return Of.size() == 1 && Of[0].Times == 1 && !Constant;
  }
  int64_t factorOf(Symbol S) const;
  /// The greatest common divisor of the factors; 0 for a constant.
  int64_t divisor() const;
  int64_t largestFactor() const;
  bool isMultipleOf(int64_t N) const {
    return divisor() % N == 0 && Constant % N == 0;
  }
  /// Of a multiple of N.
  Linear dividedBy(int64_t N) const;

  Linear &add(const Linear &L, int64_t Times = 1);
  /// Puts By where S is.
  void replace(Symbol S, const Linear &By);

  bool operator==(const Linear &L) const {
    return Constant == L.Constant && Of == L.Of;
  }
  bool operator!=(const Linear &L) const { return !(*this == L); }
};

inline Linear operator+(Linear A, const Linear &B) { return A.add(B); }
inline Linear operator-(Linear A, const Linear &B) { return A.add(B, -1); }
inline Linear operator*(const Linear &A, int64_t N) {
  return Linear().add(A, N);
}
inline Linear operator-(const Linear &A) { return A * -1; }

/// Whether a term of this thread has grown beyond what can be computed with. Nothing
/// that was concluded since holds.
bool hasOverflowed();

} // namespace transver::linear

#endif
