//===- Fits.h - Does a mathematical result fit its type? --------*- C++ -*-===//
//
// The building block FITS($0): the mathematical result of an operation on
// integers is a value of the type that the operation is computed in. The plugin
// expands it by width: up to 32 bits in a wider type, else
// by comparisons that cannot overflow themselves. What a simple interval
// analysis proves is never woven.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_FITS_H
#define TRANSVER_SUPPORT_FITS_H

#include "code/Code.h"
#include "support/IntervalArithmetic.h"
#include "clang/AST/ASTContext.h"
#include "clang/AST/Expr.h"
#include "llvm/ADT/APSInt.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/DenseSet.h"
#include <algorithm>
#include <string>

namespace transver {

/// An operation on integers, as the mathematician sees it.
enum class ArithKind { Add, Sub, Mul, Div, Rem, Shl, Neg };

/// The operation that an expression performs, and the types that it is
/// performed in.
struct Arith {
  ArithKind Kind = ArithKind::Add;
  clang::QualType Type; ///< canonical, unqualified: the result is a value of it
  clang::QualType
      AmountType; ///< Shl: the canonical promoted type of the right operand
  const clang::Expr *Left = nullptr;
  const clang::Expr *Right =
      nullptr;             ///< null for Neg, and for ++ and -- (which add 1)
  bool WritesLeft = false; ///< compound assignment, ++, --
  /// Shl: a negative left operand and an amount outside the width are no fault
  /// of their own; only a value that does not fit is.
  bool ShiftIsValue = false;
  clang::SourceLocation OperatorLoc;
};

/// The operation of E, if E is `+ - * / % <<`, unary `-`, `++`, `--` or a
/// compound assignment of these on integers. The operands' types are Clang's:
/// promoted, and of a compound assignment the type that it is computed in.
bool getArith(const clang::Expr *E, const clang::ASTContext &Context, Arith &A);

/// The closed interval in which the value of an integer expression lies.
struct Interval {
  llvm::APInt Low, High; ///< signed, of IntervalBits
  static constexpr unsigned IntervalBits = 512;
  bool isPoint() const { return Low == High; }
};

/// What follows at a pointer that is not null, in numbers.
struct Extent {
  static constexpr uint64_t Unbounded = ~uint64_t(0);
  uint64_t Capacity = 0;       ///< bytes of something that is alive, at least
  uint64_t Length = Unbounded; ///< characters before the end of a text, at most

  Extent join(const Extent &O) const {
    return {std::min(Capacity, O.Capacity), std::max(Length, O.Length)};
  }
  bool operator==(const Extent &O) const {
    return Capacity == O.Capacity && Length == O.Length;
  }
};

/// What is known of variables where expressions read them (analysis/value/IntervalAnalysis.h).
struct KnownValues {
  /// By the DeclRefExpr; of an element of a constant table by the subscript.
  llvm::DenseMap<const clang::Expr *, Interval> Intervals;
  /// Of a pointer there: how many bytes of a variable follow, at least.
  llvm::DenseMap<const clang::Expr *, uint64_t> Capacity;
  /// Pointers there that lead to a text. ModelStrings: in a body of a library function,
  /// which reads none beyond its end.
  llvm::DenseSet<const clang::Expr *> Strings, ModelStrings;
  /// Lvalues that lie in an object that is alive, and arguments that are texts
  /// (analysis/value/BufferBounds.h), without casts.
  llvm::DenseSet<const clang::Expr *> InBounds, StringArguments;
  /// Texts that are passed, without casts, and characters that are read of them: what
  /// stands before the end has a value.
  llvm::DenseSet<const clang::Expr *> Initialized;
  /// What follows at arguments, without casts (also Extents.h).
  llvm::DenseMap<const clang::Expr *, Extent> ArgumentExtents;
  /// Variables of file scope that functions may change, canonical.
  llvm::DenseSet<const clang::VarDecl *> MutableGlobals;
  /// Other code may run between two operations (analysis/value/Memory.h); some of the input may be
  /// taken again (analysis/value/SimpleTermination.h).
  bool HasAsyncCode = true, MayRereadInput = true;
  /// Operations that no run comes to.
  llvm::DenseSet<const clang::Stmt *> Unreachable;
  /// Integer variables of which more is known than their type, at the head of a `while` or
  /// a `for`.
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

/// An interval for the value of E (after its implicit conversions), from its
/// type, its constants and the shape of its first few levels. False if E is no
/// integer.
bool intervalOf(const clang::Expr *E, const clang::ASTContext &Context,
                Interval &Result, const KnownValues *Known = nullptr);

/// The interval of all values of an integer type.
Interval intervalOfType(clang::QualType Type, const clang::ASTContext &Context);

/// True if the result of A fits for all values that its operands can have.
bool alwaysFits(const Arith &A, const clang::ASTContext &Context,
                const KnownValues *Known = nullptr);

/// What the text of an expansion is written with.
struct FitsOperands {
  Code Left, Right;             ///< primary expressions of the operands' types
  bool LeftIsConverted = false; ///< Left has A.Type already
  bool RightIsConverted = false;
};

/// FITS as a C expression over the two operand texts. A point interval of an
/// operand, if known, makes the text shorter.
Code fitsExpression(const Arith &A, const FitsOperands &Operands,
                    const clang::ASTContext &Context, const Interval *Left,
                    const Interval *Right);

/// The largest and the smallest value of an integer type as C expressions,
/// valid in the input's dialect on the target.
std::string maxOf(clang::QualType Type, const clang::ASTContext &Context);
std::string minOf(clang::QualType Type, const clang::ASTContext &Context);

} // namespace transver

#endif
