//===- IntervalArithmetic.h - Arithmetic on intervals -----------*- C++ -*-===//
//
// Arithmetic on closed, non-empty intervals of mathematical integers. Each
// operation returns an interval that contains the result for all operand
// values. Division truncates toward zero, as in C. An operation that supports
// only some operands returns std::nullopt for the others.
//
// The interval type is any aggregate that starts with the members Low and High.
// Two bound types are supported: __int128, which keeps dataflow states small,
// and llvm::APInt, for results of operations on 128-bit integers. The caller
// must ensure that results are representable in the bound type, and handles
// wraparound in the C type of the operation.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_INTERVALARITHMETIC_H
#define TRANSVER_SUPPORT_INTERVALARITHMETIC_H

#include "llvm/ADT/APInt.h"
#include <cassert>
#include <optional>

namespace transver {

/// An integer that holds every signed and unsigned 64-bit value.
__extension__ typedef __int128 Wide;

namespace interval {
namespace detail {

// The operations that the two bound types spell differently.
inline bool less(Wide A, Wide B) { return A < B; }
inline Wide quotient(Wide A, Wide B) { return A / B; }
inline Wide shiftLeft(Wide A, Wide B) { return A << unsigned(B); }
inline Wide shiftRight(Wide A, Wide B) { return A >> unsigned(B); }
inline Wide constant(Wide, unsigned Value) { return Value; }

inline bool less(const llvm::APInt &A, const llvm::APInt &B) {
  return A.slt(B);
}
inline llvm::APInt quotient(const llvm::APInt &A, const llvm::APInt &B) {
  return A.sdiv(B);
}
inline llvm::APInt shiftLeft(const llvm::APInt &A, const llvm::APInt &B) {
  return A.shl(B);
}
inline llvm::APInt shiftRight(const llvm::APInt &A, const llvm::APInt &B) {
  return A.ashr(B);
}
inline llvm::APInt constant(const llvm::APInt &Like, unsigned Value) {
  return llvm::APInt(Like.getBitWidth(), Value);
}

template <typename T> T smin(const T &A, const T &B) {
  return less(A, B) ? A : B;
}
template <typename T> T smax(const T &A, const T &B) {
  return less(A, B) ? B : A;
}
template <typename T> bool isNegative(const T &A) {
  return less(A, constant(A, 0));
}

/// Returns the least 2^n - 1 that is not less than \p A.
template <typename T> T lowBitMask(const T &A) {
  T Mask = constant(A, 0);
  while (less(Mask, A))
    Mask = Mask + Mask + 1;
  return Mask;
}

} // namespace detail

/// Returns true if \p A satisfies the invariant Low <= High.
template <typename I> bool isValid(const I &A) {
  return !detail::less(A.High, A.Low);
}

/// Returns true if \p A is a subset of \p B.
template <typename I> bool leq(const I &A, const I &B) {
  return !detail::less(A.Low, B.Low) && !detail::less(B.High, A.High);
}

/// Returns the smallest interval that contains \p A and \p B.
template <typename I> I join(const I &A, const I &B) {
  assert(isValid(A) && isValid(B) && "empty interval");
  return {detail::smin(A.Low, B.Low), detail::smax(A.High, B.High)};
}

template <typename I> I neg(const I &A) {
  assert(isValid(A) && "empty interval");
  return {-A.High, -A.Low};
}

template <typename I> I add(const I &L, const I &R) {
  assert(isValid(L) && isValid(R) && "empty interval");
  return {L.Low + R.Low, L.High + R.High};
}

template <typename I> I sub(const I &L, const I &R) { return add(L, neg(R)); }

template <typename I> I mul(const I &L, const I &R) {
  using namespace detail;
  assert(isValid(L) && isValid(R) && "empty interval");
  const auto A = L.Low * R.Low, B = L.Low * R.High, C = L.High * R.Low,
             D = L.High * R.High;
  return {smin(smin(A, B), smin(C, D)), smax(smax(A, B), smax(C, D))};
}

/// Returns an interval for `L / R`, or std::nullopt unless all divisors are
/// positive.
template <typename I> std::optional<I> div(const I &L, const I &R) {
  using namespace detail;
  assert(isValid(L) && isValid(R) && "empty interval");
  if (isNegative(R.Low - 1))
    return std::nullopt;
  return I{quotient(L.Low, isNegative(L.Low) ? R.Low : R.High),
           quotient(L.High, isNegative(L.High) ? R.High : R.Low)};
}

/// Bounds the remainder for the non-zero divisors in \p R, if there are any.
template <typename I> std::optional<I> rem(const I &L, const I &R) {
  using namespace detail;
  assert(isValid(L) && isValid(R) && "empty interval");
  // a % b has the sign of a, |a % b| < |b|, and |a % b| <= |a|.
  const auto Max = smax(R.High, -R.Low) - 1, Zero = constant(Max, 0);
  if (isNegative(Max))
    return std::nullopt;
  return I{smin(Zero, smax(L.Low, -Max)), smax(Zero, smin(L.High, Max))};
}

/// Returns an interval for `L << R`, or std::nullopt unless both operands are
/// non-negative and the shift amount is below \p AmountLimit.
template <typename I>
std::optional<I> shl(const I &L, const I &R, unsigned AmountLimit) {
  using namespace detail;
  assert(isValid(L) && isValid(R) && "empty interval");
  if (isNegative(L.Low) || isNegative(R.Low) ||
      !isNegative(R.High - AmountLimit))
    return std::nullopt;
  return I{shiftLeft(L.Low, R.Low), shiftLeft(L.High, R.High)};
}

/// Returns an interval for `L >> R`, or std::nullopt unless both operands are
/// non-negative and the shift amount is below \p AmountLimit.
template <typename I>
std::optional<I> shr(const I &L, const I &R, unsigned AmountLimit) {
  using namespace detail;
  assert(isValid(L) && isValid(R) && "empty interval");
  if (isNegative(L.Low) || isNegative(R.Low) ||
      !isNegative(R.High - AmountLimit))
    return std::nullopt;
  return I{shiftRight(L.Low, R.High), shiftRight(L.High, R.Low)};
}

/// Returns an interval for `L & R`, or std::nullopt if both operands may be
/// negative.
template <typename I> std::optional<I> bitAnd(const I &L, const I &R) {
  using namespace detail;
  assert(isValid(L) && isValid(R) && "empty interval");
  if (isNegative(L.Low) && isNegative(R.Low))
    return std::nullopt;
  return I{constant(L.Low, 0), isNegative(L.Low)   ? R.High
                               : isNegative(R.Low) ? L.High
                                                   : smin(L.High, R.High)};
}

/// Returns an interval for `L ^ R`, or std::nullopt if an operand may be
/// negative.
template <typename I> std::optional<I> bitXor(const I &L, const I &R) {
  using namespace detail;
  assert(isValid(L) && isValid(R) && "empty interval");
  if (isNegative(L.Low) || isNegative(R.Low))
    return std::nullopt;
  return I{constant(L.Low, 0), lowBitMask(smax(L.High, R.High))};
}

/// Returns an interval for `L | R`, or std::nullopt if an operand may be
/// negative.
template <typename I> std::optional<I> bitOr(const I &L, const I &R) {
  std::optional<I> Result = bitXor(L, R);
  if (Result)
    Result->Low = detail::smax(L.Low, R.Low);
  return Result;
}

} // namespace interval
} // namespace transver

#endif
