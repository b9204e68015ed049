//===- Fits.h - Overflow checks for integer operations ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Implements the automaton predicate FITS($0): the mathematical result of an
// integer operation is representable in the type in which it is computed. The
// generated C expression computes in a wider type for operands of up to 32
// bits, and otherwise uses comparisons that cannot overflow themselves.
//
// No check is generated if an interval evaluation of the operands proves it.
// That evaluation is syntactic and over-approximates. It is more precise when
// it is given the results of the value analysis (KnownValues).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_FITS_H
#define TRANSVER_SUPPORT_FITS_H

#include "shared/code/Code.h"
#include "support/IntervalArithmetic.h"
#include "clang/AST/ASTContext.h"
#include "clang/AST/Expr.h"
#include "llvm/ADT/APSInt.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/DenseSet.h"
#include <algorithm>
#include <string>

namespace transver {

/// An integer operation that can overflow.
enum class ArithKind { Add, Sub, Mul, Div, Rem, Shl, Neg };

/// Returns a word for \p Kind, to be used in the names of generated functions.
inline const char *mnemonicOf(ArithKind Kind) {
  const char *const Words[] = {"add", "sub", "mul", "div", "rem", "shl", "neg"};
  return Words[static_cast<unsigned>(Kind)];
}

/// An integer operation, with its operands and the types in which it is
/// computed.
struct Arith {
  ArithKind Kind = ArithKind::Add;
  clang::QualType Type; ///< The result type, canonical and unqualified.
  clang::QualType
      AmountType; ///< For Shl, the promoted type of the right operand.
  const clang::Expr *Left = nullptr;
  const clang::Expr *Right = nullptr; ///< Null for Neg, `++` and `--`.
  bool WritesLeft = false;            ///< A compound assignment, `++` or `--`.
  /// For Shl: only an unrepresentable result is a violation. A negative left
  /// operand or an out-of-range amount is not.
  bool ShiftIsValue = false;
};

/// Returns true and fills \p A if \p E is an integer `+ - * / % <<`, a compound
/// assignment of one of these, or a unary `-`, `++` or `--`. The types are
/// those after the usual arithmetic conversions.
bool getArith(const clang::Expr *E, const clang::ASTContext &Context, Arith &A);

/// A closed interval of integers. See IntervalArithmetic.h for its operations.
struct Interval {
  llvm::APInt Low, High; ///< Signed, and IntervalBits wide.
  static constexpr unsigned IntervalBits = 512;
  bool isPoint() const { return Low == High; }
};

/// The results of the value analysis (analysis/value/IntervalAnalysis.h). Each
/// fact about an expression holds whenever that expression is evaluated.
struct KnownValues {
  /// The intervals of operands: variable references, elements of read-only
  /// tables, and calls.
  llvm::DenseMap<const clang::Expr *, Interval> Intervals;
  /// For a pointer operand, a lower bound of the accessible bytes.
  llvm::DenseMap<const clang::Expr *, uint64_t> Capacity;
  /// Pointer operands that point to a string. ModelStrings holds those in
  /// library models, which never read past the terminator.
  llvm::DenseSet<const clang::Expr *> Strings, ModelStrings;
  /// The canonical declarations of the tracked globals that a call may change.
  llvm::DenseSet<const clang::VarDecl *> MutableGlobals;
  /// Each reachable call, paired with each of those globals that it may change.
  llvm::DenseSet<std::pair<const clang::CallExpr *, const clang::VarDecl *>>
      ChangedByCall;
  /// The input may be infinite or read repeatedly (analysis/value/SimpleTermination.h).
  bool MayRereadInput = true;
  /// The operations that no execution reaches.
  llvm::DenseSet<const clang::Stmt *> Unreachable;
  /// The interval of an integer variable at the head of a `while` or `for`
  /// loop, if it is smaller than the range of its type.
  struct VariableBounds {
    const clang::Stmt *Loop;
    const clang::VarDecl *Variable;
    Wide Low, High;
  };
  std::vector<VariableBounds> LoopHeadBounds;
  const Interval *find(const clang::Expr *E) const {
    auto Found = Intervals.find(E);
    return Found == Intervals.end() ? nullptr : &Found->second;
  }
};

/// Computes an interval for \p E from its type, its constants and its
/// operators, up to a fixed depth. Returns false if \p E is not an integer.
bool intervalOf(const clang::Expr *E, const clang::ASTContext &Context,
                Interval &Result, const KnownValues *Known = nullptr);

/// Returns the interval of all integers of \p Width bits.
Interval intervalOfBits(unsigned Width, bool IsSigned);
/// Returns the interval of all values of an integer type.
Interval intervalOfType(clang::QualType Type, const clang::ASTContext &Context);

/// Returns true if \p A provably cannot overflow.
bool alwaysFits(const Arith &A, const clang::ASTContext &Context,
                const KnownValues *Known = nullptr);

/// The operands of a generated overflow check.
struct FitsOperands {
  /// Primary expressions with the operands' types.
  Code Left, Right;
  bool LeftIsConverted = false; ///< Left already has the type Arith::Type.
  bool RightIsConverted = false;
  /// Names for the limits of Arith::Type. If empty, literals are used.
  Code Min = {}, Max = {};
};

/// Returns a C expression that is true if \p A does not overflow. \p Left and
/// \p Right, if not null, are the operands' intervals and simplify the
/// expression.
Code fitsExpression(const Arith &A, const FitsOperands &Operands,
                    const clang::ASTContext &Context, const Interval *Left,
                    const Interval *Right);

/// Return the largest and the smallest value of an integer type as C
/// expressions that are valid for the input's dialect and target.
std::string maxOf(clang::QualType Type, const clang::ASTContext &Context);
std::string minOf(clang::QualType Type, const clang::ASTContext &Context);

} // namespace transver

#endif
