//===- BufferBoundsState.h - State of buffer bounds -------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Internal to the BufferBounds*.cpp files. A State stores the relations of
// BufferBounds.h as bit sets in a table with one row per integer and one column
// per pointer. TrackedVars maps variables to rows and columns, Evaluator
// evaluates expressions in a state, and Transfer computes the successor state.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_VALUE_BUFFERBOUNDSSTATE_H
#define TRANSVER_ANALYSIS_VALUE_BUFFERBOUNDSSTATE_H

#include "analysis/value/BufferBounds.h"

namespace transver::bounds {

/// A set of relations between an integer x and a pointer p. Each enumerator
/// includes the bits of the relations that it implies, so join is bitwise and.
using Bounds = uint8_t;
enum : uint8_t {
  AtMostSize = 1,
  BelowSize = 2 | AtMostSize,
  AtMostLengthPlusOne = 4 | AtMostSize,               ///< x <= end(p) + 1
  AtMostLength = 8 | AtMostLengthPlusOne | BelowSize, ///< x <= end(p)
  BelowLength = 16 | AtMostLength,                    ///< x < end(p)
  All = 0xff ///< All relations. They hold vacuously for a null pointer.
};
/// The flags of a pointer.
///   NeverFreed:     the pointee outlives the function.
///   IsStableString: the pointee is a string whose terminator no write removes.
///   IsInitialized:  all elements of the array up to the known terminator are
///                   initialized.
enum : uint8_t { NeverFreed = 1, IsStableString = 2, IsInitialized = 4 };
/// The sign of an integer.
enum : uint8_t { IsNonNegative = 1, IsPositive = 2 | IsNonNegative };
/// The row indices of the table in State. In the column of a pointer, row Flags
/// holds its flags and row Zero its relations to the constant 0. The rows for
/// integer variables start at FirstNumber.
enum : unsigned { Flags, Zero, FirstNumber };

inline bool implies(uint8_t X, uint8_t Wanted) {
  return (X & Wanted) == Wanted;
}

/// Given the relations \p X between an integer x and a pointer, returns the
/// relations that hold between x + 1 and that pointer.
inline uint8_t plusOne(uint8_t X) {
  return (implies(X, BelowLength) ? AtMostLength : 0) |
         (implies(X, AtMostLength) ? AtMostLengthPlusOne : 0) |
         (implies(X, BelowSize) ? AtMostSize : 0);
}
/// Given the relations \p X between an integer x and a pointer, returns the
/// relations that hold between any value less than x and that pointer.
inline uint8_t minusOne(uint8_t X) {
  return (implies(X, AtMostLength) ? BelowLength : 0) |
         (implies(X, AtMostLengthPlusOne) ? AtMostLength : 0) |
         (implies(X, AtMostSize) ? BelowSize : 0);
}
inline uint8_t addOffset(uint8_t X, Wide By) {
  constexpr Wide Limit = 4;
  if (By > Limit)
    return 0;
  for (; By > 0; --By)
    X = plusOne(X);
  if (By < 0)
    X = minusOne(X);
  return X;
}

/// The object that a pointer points into. An object that the current call
/// created is disjoint from all objects that existed before the call.
struct BaseObject {
  enum Kind : uint8_t {
    Null, ///< The pointer is null.
    Any,
    /// An unidentified object that existed before the current function was
    /// called.
    Preexisting,
    Static, ///< A global variable or a string literal.
    /// A local variable of the current function, or memory that it allocated.
    Local
  };
  Kind K = Any;
  const void *Id = nullptr;

  bool operator==(const BaseObject &O) const { return K == O.K && Id == O.Id; }
  bool isDisjointFrom(const BaseObject &O) const {
    return K == Null || O.K == Null ||
           (K != Any && O.K != Any && Id != O.Id &&
            (K == Local || O.K == Local || (K == Static && O.K == Static)));
  }
};

/// Numeric facts about a pointer: at least Capacity bytes are accessible, and
/// there is a null terminator at some byte offset in [First, Last].
struct PointerInfo {
  uint64_t Capacity = 0, First = 0, Last = Extent::Unbounded;
  BaseObject Base;

  static PointerInfo null() { return {~uint64_t(0), 0, 0, {BaseObject::Null}}; }
  bool isString() const { return Last != Extent::Unbounded; }
  Extent extent() const { return {Capacity, Last}; }
  bool operator==(const PointerInfo &O) const {
    return Capacity == O.Capacity && First == O.First && Last == O.Last &&
           Base == O.Base;
  }
  PointerInfo join(const PointerInfo &O) const {
    if (Base.K == BaseObject::Null)
      return O;
    if (O.Base.K == BaseObject::Null)
      return *this;
    return {std::min(Capacity, O.Capacity), std::min(First, O.First),
            std::max(Last, O.Last), Base == O.Base ? Base : BaseObject()};
  }
  /// Adds the fact that there is a terminator at an offset in [From, To].
  void addTerminator(uint64_t From, uint64_t To) {
    if (To < Last) {
      First = From;
      Last = To;
    }
  }
  void forgetTerminator() {
    First = 0;
    Last = Extent::Unbounded;
  }
};

struct State {
  unsigned Rows;
  /// A table with one row per integer and one column per pointer, stored column
  /// by column. Each cell holds the relations between the two. An extra last
  /// column holds the signs of the integers.
  std::vector<Bounds> Relations;
  /// The constant bounds and the base object of each pointer, indexed by
  /// column.
  std::vector<PointerInfo> Infos;

  Bounds &cell(unsigned Row, unsigned Column) {
    return Relations[Column * Rows + Row];
  }
  Bounds cell(unsigned Row, unsigned Column) const {
    return Relations[Column * Rows + Row];
  }
  /// Forgets all facts about the pointer in \p Column.
  void clear(unsigned Column) {
    std::fill_n(Relations.begin() + Column * Rows, Rows, 0);
    Infos[Column] = {};
  }
};

/// Maps the variables that the analysis tracks in a function to positions in
/// State::Relations: each pointer has a column, and each integer has a row.
class TrackedVars {
public:
  TrackedVars(const CFA &C, clang::ASTContext &Context,
              const IntervalTransfer &Values, const MemoryRules &Rules);

  clang::ASTContext &Context;
  const IntervalTransfer &Values;
  const MemoryRules &Rules;
  /// The pointer variables and local character arrays, by column.
  std::vector<const clang::VarDecl *> Pointers;
  llvm::DenseMap<const clang::VarDecl *, unsigned> ColumnOf, RowOf;
  unsigned Rows = FirstNumber;
  llvm::DenseSet<const void *> Private; ///< Arrays that no pointer aliases.
  /// Locals that live until the function returns.
  llvm::DenseSet<const clang::VarDecl *> Outermost;
  /// The function declares a variable-length array.
  bool HasVariableLength = false;
  bool HasInnerObjects = false; ///< mentionsInnerScope() holds for the body.

  /// Returns the variable that the lvalue \p E names. Returns null if there is
  /// none, or if a later operand may have modified it (ClobberedOperands.h).
  const clang::VarDecl *variableAt(const clang::Expr *E) const {
    return Values.isClobbered(E) ? nullptr : namedVariable(E);
  }
  /// Returns true if \p E calls a library function with the trait \p T and its
  /// result has not been invalidated.
  bool isCall(const clang::Expr *E, Trait T) const {
    return !Values.isClobbered(E) && isCallOf(E, T);
  }
  // Return the column of a pointer or the row of an integer in
  // State::Relations, or -1 if the variable is not tracked.
  int columnOf(const clang::Expr *Pointer) const;
  int rowOf(const clang::VarDecl *V) const;
  int rowAt(const clang::Expr *E) const { return rowOf(variableAt(E)); }

  BaseObject baseOf(const clang::VarDecl &V) const;
  bool mentionsInnerScope(const clang::Stmt *E) const;
  void declare(unsigned Column, State &S) const;
  void setPointerInfo(unsigned Column, PointerInfo Facts, State &S) const;
};

/// Evaluates expressions in a State and the interval state of the same
/// location.
class Evaluator {
public:
  /// \p IsArgument is true if the expressions to evaluate are call arguments.
  /// The caller's local variables then count as alive.
  Evaluator(const TrackedVars &Vars, const State &S, const ValueState &V,
            bool IsArgument = false)
      : Vars(Vars), S(S), V(V), IsArgument(IsArgument) {}

  const TrackedVars &Vars;
  const State &S;
  const ValueState &V;

  AbstractValue range(const clang::Expr *E) const {
    return IsArgument ? Values.evaluateArgument(E, V) : Values.valueOf(E, V);
  }

  template <typename Node> IntResult resultOf(const Node *E) const {
    return Values.resultOf(E, V);
  }
  /// Returns true if the value of \p E may be larger than its mathematical
  /// result, without undefined behavior.
  bool mayWrapUpward(const clang::BinaryOperator *E) const {
    return !Values.typeOf(E).isOverflowUndefined() && resultOf(E).MayUnderflow;
  }
  /// Returns true if the postfix `++` or `--` \p E may wrap around, without
  /// undefined behavior.
  bool mayWrap(const clang::UnaryOperator *E) const {
    const MachineInt T = Values.typeOf(E);
    return !T.isOverflowUndefined() &&
           !T.apply(E->isIncrementOp() ? clang::BO_Add : clang::BO_Sub,
                    range(E), {1, 1})
                .isExact();
  }

  // Relations between integers and pointers (BufferBoundsRelations.cpp).
  const clang::Expr *stripValueCasts(const clang::Expr *E) const;
  /// Returns true if \p E is not negative, assuming no earlier signed overflow.
  bool isNonNegative(const clang::Expr *E) const;
  uint8_t signOf(const clang::Expr *E) const;
  Bounds relationOf(const clang::Expr *E, unsigned Column) const;
  Bounds relationAt(const clang::Expr *Pointer, const clang::Expr *Index) const;
  Bounds flagsOf(const clang::Expr *Pointer) const;
  bool isInBounds(const clang::Expr *LValue) const;

  // Numeric bounds (BufferBoundsSizes.cpp).
  BaseObject baseAt(const clang::Expr *LValue) const;
  PointerInfo pointerInfo(const clang::Expr *Pointer) const;
  Wide upperBound(const clang::Expr *Number) const;
  bool isSafeCopy(const clang::CallExpr &Call) const;
  uint64_t lengthAfter(const clang::CallExpr &Call) const;

private:
  Bounds relationOfBinary(const clang::BinaryOperator *B,
                          unsigned Column) const;
  bool isElement(const clang::Expr *Pointer, const clang::Expr *Index) const;
  PointerInfo infoOfCall(const clang::CallExpr &Call) const;
  bool isStrlenPlusOne(const clang::Expr *Size,
                       const clang::Expr *String) const;

  const bool IsArgument;
  clang::ASTContext &Context = Vars.Context;
  const IntervalTransfer &Values = Vars.Values;
};

/// Returns the facts about the pointer \p From after it is advanced by \p By
/// elements of \p Size bytes.
PointerInfo advanced(const PointerInfo &From, const AbstractValue &By,
                     uint64_t Size);

/// The transfer functions (BufferBoundsTransfer.cpp, BufferBoundsCalls.cpp).
class Transfer {
public:
  /// \p N evaluates expressions in the state before the operation. \p To must
  /// initially be a copy of that state, and is updated to the successor state.
  Transfer(const Evaluator &N, State &To) : N(N), To(To) {}

  void apply(const Edge &E);
  void assume(const clang::Expr *Condition, bool Truth);

private:
  void declare(const clang::VarDecl &Declared);
  void setNumber(unsigned Row, const clang::Expr *Value);
  void allocate(unsigned Column, const clang::Expr *Bytes, uint64_t Size);
  void setPointer(unsigned Column, const clang::Expr *Value);
  void assumeLess(const clang::Expr *Less, const clang::Expr *More,
                  bool Strictly);
  void assumeNotTerminator(const clang::Expr *Character);
  void assumeNonNull(const clang::Expr *Pointer);
  void addTerminator(unsigned Column, uint64_t Last);
  void overwrite(const BaseObject &Where, bool KeepsTerminator = false);
  void release();
  void store(const clang::Expr *LValue, const clang::Expr *Value);
  void call(const clang::CallExpr &Call);

  const Evaluator &N;
  State &To;
  const TrackedVars &Vars = N.Vars;
  clang::ASTContext &Context = Vars.Context;
  const IntervalTransfer &Values = Vars.Values;
};

} // namespace transver::bounds

#endif
