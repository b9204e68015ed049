//===- MachineInt.h - Arithmetic in C's integer types -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Analyses reason about mathematical integers: if `i < n`, then `i - 1 < n`. In
// C that is false if the subtraction wraps around. Every analysis of the plugin
// therefore asks this class whether an operation may leave its type, and at
// which end:
//
//     IntResult R = MachineInt(T, Context).apply(BO_Sub, Before, {1, 1});
//     if (!R.MayUnderflow)  // The result is not larger than i - 1.
//
// An upper bound survives unless the operation underflows, and a lower bound
// unless it overflows. All answers over-approximate. Nothing is known about
// types of more than 64 bits. The tests try all intervals of small types.
//
// The shape analysis has arithmetic of its own, so that it can serve as a
// second opinion.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_MACHINEINT_H
#define TRANSVER_SUPPORT_MACHINEINT_H

#include "support/IntervalArithmetic.h"
#include "clang/AST/ASTContext.h"

namespace transver {

/// A closed, non-empty interval whose bounds are at most 2^64 in magnitude.
struct WideInterval {
  Wide Low, High;
};

/// The outcome of an operation or a conversion.
struct IntResult {
  /// The possible results. This is the whole type unless isExact().
  WideInterval Values;
  /// The mathematical result may be below or above the range of the type.
  bool MayUnderflow, MayOverflow;

  bool isExact() const { return !MayUnderflow && !MayOverflow; }
};

/// An integer type, with its behavior on overflow.
class MachineInt {
public:
  /// A type in which all arithmetic wraps around.
  MachineInt(unsigned Width, bool IsSigned) : Width(Width), IsSigned(IsSigned) {
    assert(Width && "a type without values");
  }
  /// If \p T is not an integer type, no result is exact.
  MachineInt(clang::QualType T, const clang::ASTContext &Context);

  /// Returns the values of the type. If it is not supported, the result exceeds
  /// all supported types at both ends.
  WideInterval range() const;
  /// Returns true if arithmetic that leaves the type is undefined, so that an
  /// analysis may assume that it does not. A conversion is never undefined.
  bool isOverflowUndefined() const { return IsOverflowUndefined; }

  IntResult convert(WideInterval Value) const;
  /// Converts the mathematical result of `L Op R`. The operands need not be in
  /// the range of the type, and are not converted.
  IntResult apply(clang::BinaryOperatorKind Op, WideInterval L,
                  WideInterval R) const;

private:
  static constexpr unsigned MaxWidth = 64;
  IntResult unknown() const { return {range(), true, true}; }

  unsigned Width;
  bool IsSigned, IsOverflowUndefined = false;
};

} // namespace transver

#endif
