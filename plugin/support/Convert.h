//===- Convert.h - Value-preserving conversions -----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Implements FITS($0) for conversions: the original value is representable in
// the target type or bit-field. As in C, a floating value is truncated first.
//
// Besides explicit casts this covers implicit ones (assignments, initializers,
// arguments, returns, mixed operands) and conversions that have no cast in the
// AST: compound assignments, ++ and -- convert their result back to the type of
// the lvalue, and stores to a bit-field truncate to its width.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_CONVERT_H
#define TRANSVER_SUPPORT_CONVERT_H

#include "support/Fits.h"
#include <string>

namespace transver {

struct Conversion {
  /// The source and target types of the conversion, canonical and unqualified.
  /// The target is an integer type.
  clang::QualType From, To;
  /// The converted value, or the operand that a compound assignment, ++ or --
  /// modifies.
  const clang::Expr *Left = nullptr;
  /// The right operand of a compound assignment; otherwise null.
  const clang::Expr *Right = nullptr;
  /// The operator, such as `+`, whose result is converted; otherwise empty.
  std::string Operator;
  Interval Preserved; ///< the values that the conversion preserves
};

/// If \p E converts a value to an integer type, stores a description of the
/// conversion in \p C and returns true.
bool getConversion(const clang::Expr *E, const clang::ASTContext &Context,
                   Conversion &C);

/// Returns true if the conversion \p C preserves every possible value of its
/// operand.
bool isValuePreserving(const Conversion &C, const clang::ASTContext &Context);

/// Returns an expression that is true if the conversion \p C preserves the
/// converted value. \p Left and \p Right are the operands, as primary
/// expressions.
Code buildConversionCheck(const Conversion &C, const Code &Left,
                          const Code &Right, const clang::ASTContext &Context);

/// Returns a GNU statement expression that performs the conversion \p C of the
/// floating \p Value, and yields \p Any if the value is out of range. A
/// verifier would otherwise choose one result, which may not be the machine's.
Code convertOrHavoc(const Conversion &C, const Code &Value, const Code &Any,
                    const clang::ASTContext &Context);

} // namespace transver

#endif
