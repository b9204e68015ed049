//===- IntervalArithmetic.h - Arithmetic on intervals -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Arithmetic on closed, non-empty intervals of mathematical integers. Each
// operation returns an interval that contains the result for all operand
// values. Division truncates toward zero, as in C. An operation that supports
// only some operands returns std::nullopt for the others.
//
// The interval type is any aggregate that starts with the members Low and High.
// Two bound types are supported: __int128, which keeps dataflow states small,
// and llvm::APInt, for results of operations on 128-bit integers. The caller
// must ensure that results are representable in the bound type. MachineInt.h
// adds the wrap-around of C's types.
//
// Division and right shifts are those of llvm::ConstantRange. Its bitwise
// operations are too imprecise in older versions of LLVM.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_INTERVALARITHMETIC_H
#define TRANSVER_SUPPORT_INTERVALARITHMETIC_H

#include "clang/AST/OperationKinds.h"
#include "llvm/ADT/APInt.h"
#include "llvm/ADT/ArrayRef.h"
#include <cassert>
#include <optional>

namespace transver {

/// An integer that holds every signed and unsigned 64-bit value.
__extension__ typedef __int128 Wide;

inline llvm::APInt asAPInt(Wide Value) {
  const uint64_t Words[] = {uint64_t(Value), uint64_t(Value >> 64)};
  return llvm::APInt(128, Words);
}
inline Wide asWide(const llvm::APInt &Value) {
  assert(Value.getBitWidth() >= 128 && Value.isSignedIntN(128) && "not a Wide");
  return Wide(int64_t(Value.getRawData()[1])) * (Wide(1) << 64) +
         Value.getRawData()[0];
}

namespace interval {
namespace detail {

// The operations that the two bound types spell differently.
inline bool less(Wide A, Wide B) { return A < B; }
inline Wide shiftLeft(Wide A, Wide B) { return A << unsigned(B); }
inline Wide constant(Wide, unsigned Value) { return Value; }

inline bool less(const llvm::APInt &A, const llvm::APInt &B) {
  return A.slt(B);
}
inline llvm::APInt shiftLeft(const llvm::APInt &A, const llvm::APInt &B) {
  return A.shl(B);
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

using Bounds = std::pair<llvm::APInt, llvm::APInt>;

/// Computes `/`, `%` or `>>` with llvm::ConstantRange. The bounds must be so
/// wide that no result wraps around.
Bounds onConstantRanges(clang::BinaryOperatorKind Op, const Bounds &L,
                        const Bounds &R);

template <typename I>
I onRanges(clang::BinaryOperatorKind Op, const I &L, const I &R) {
  if constexpr (std::is_same_v<decltype(L.Low), Wide>) {
    const auto [Low, High] =
        onConstantRanges(Op, {asAPInt(L.Low), asAPInt(L.High)},
                         {asAPInt(R.Low), asAPInt(R.High)});
    return {asWide(Low), asWide(High)};
  } else {
    const auto [Low, High] =
        onConstantRanges(Op, {L.Low, L.High}, {R.Low, R.High});
    return {Low, High};
  }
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

/// Returns an interval for `L / R`, or std::nullopt if a divisor may be zero.
template <typename I> std::optional<I> div(const I &L, const I &R) {
  using namespace detail;
  assert(isValid(L) && isValid(R) && "empty interval");
  if (isNegative(R.Low - 1) && !isNegative(R.High))
    return std::nullopt;
  return onRanges(clang::BO_Div, L, R);
}

/// Bounds the remainder for the non-zero divisors in \p R, if there are any.
template <typename I> std::optional<I> rem(const I &L, const I &R) {
  using namespace detail;
  assert(isValid(L) && isValid(R) && "empty interval");
  if (R.Low == 0 && R.High == 0)
    return std::nullopt;
  return onRanges(clang::BO_Rem, L, R);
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

/// Returns an interval for `L >> R`, or std::nullopt unless the shift amount is
/// non-negative and below \p AmountLimit.
template <typename I>
std::optional<I> shr(const I &L, const I &R, unsigned AmountLimit) {
  using namespace detail;
  assert(isValid(L) && isValid(R) && "empty interval");
  if (isNegative(R.Low) || !isNegative(R.High - AmountLimit))
    return std::nullopt;
  return onRanges(clang::BO_Shr, L, R);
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

/// Returns an interval for the mathematical result of `L Op R` in a type of
/// \p Width bits, or std::nullopt if the operator or the operands are not
/// supported.
template <typename I>
std::optional<I> apply(clang::BinaryOperatorKind Op, const I &L, const I &R,
                       unsigned Width) {
  const bool ArePoints = L.Low == L.High && R.Low == R.High;
  switch (Op) {
  case clang::BO_Add:
    return add(L, R);
  case clang::BO_Sub:
    return sub(L, R);
  case clang::BO_Mul:
    return mul(L, R);
  case clang::BO_Div:
    return div(L, R);
  case clang::BO_Rem:
    return rem(L, R);
  case clang::BO_Shl:
    return shl(L, R, Width);
  case clang::BO_Shr:
    return shr(L, R, Width);
  case clang::BO_And:
    return ArePoints ? I{L.Low & R.Low, L.Low & R.Low} : bitAnd(L, R);
  case clang::BO_Or:
    return ArePoints ? I{L.Low | R.Low, L.Low | R.Low} : bitOr(L, R);
  case clang::BO_Xor:
    return bitXor(L, R);
  default:
    return std::nullopt;
  }
}

} // namespace interval
} // namespace transver

#endif
