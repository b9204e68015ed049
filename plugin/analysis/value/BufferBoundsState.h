//===- BufferBoundsState.h - What is known at one place ---------*- C++ -*-===//
//
// For the files of Extents only. A State has the statements of Extents.h as bits in a
// table, whose rows and columns Followed gives to variables. Now says what expressions
// are in a state, and a Step makes the next state of it.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_VALUE_BUFFERBOUNDSSTATE_H
#define TRANSVER_ANALYSIS_VALUE_BUFFERBOUNDSSTATE_H

#include "analysis/value/BufferBounds.h"

namespace transver::bounds {

/// What x is for p, with what follows from it.
using Bounds = uint8_t;
enum : uint8_t {
  AtMostSize = 1,
  BelowSize = 2 | AtMostSize,
  AtMostLengthPlusOne = 4 | AtMostSize, ///< an end is at x - 1 or behind
  AtMostLength = 8 | AtMostLengthPlusOne | BelowSize, ///< at x or behind
  BelowLength = 16 | AtMostLength,                    ///< behind x
  All = 0xff ///< of a null pointer, which leads nowhere
};
/// Flags of a pointer: what it leads to is never released; nobody writes there what
/// is no end of a text; of an array: all before the end that is known has a value.
enum : uint8_t { NeverFreed = 1, IsStableString = 2, IsInitialized = 4 };
/// Of a number: it is not negative, or more than 0.
enum : uint8_t { IsNonNegative = 1, IsPositive = 2 | IsNonNegative };
/// The rows before those of numbers.
enum : unsigned { Flags, Zero, FirstNumber };

inline bool implies(uint8_t X, uint8_t Wanted) {
  return (X & Wanted) == Wanted;
}

/// Of x + 1, if that is known of x.
inline uint8_t plusOne(uint8_t X) {
  return (implies(X, BelowLength) ? AtMostLength : 0) |
         (implies(X, AtMostLength) ? AtMostLengthPlusOne : 0) |
         (implies(X, BelowSize) ? AtMostSize : 0);
}
/// Of x - 1, and of what is less than x.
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

/// What a pointer leads into. What a function made or named itself is apart from all
/// that was there before it began, and from what something else is.
struct BaseObject {
  enum Kind : uint8_t {
    Null, ///< of a null pointer
    Any,
    Preexisting, ///< what a parameter leads to
    Static,      ///< a variable or text that is there all the time
    Local ///< a variable of this call, or what an expression allocates in it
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

/// A pointer in numbers: Room bytes follow at least, and an end of a text is at First,
/// at Last or between them.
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
  /// There is an end at a place from From to To.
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
  /// By pointers: for each its flags, 0, and each number; and the signs of numbers.
  std::vector<Bounds> Relations;
  std::vector<PointerInfo> Infos; ///< of each pointer

  Bounds &cell(unsigned Row, unsigned Column) {
    return Relations[Column * Rows + Row];
  }
  Bounds cell(unsigned Row, unsigned Column) const {
    return Relations[Column * Rows + Row];
  }
  /// Nothing is known of that pointer.
  void clear(unsigned Column) {
    std::fill_n(Relations.begin() + Column * Rows, Rows, 0);
    Infos[Column] = {};
  }
};

/// The variables of a function that are followed: pointers are columns, numbers rows.
class TrackedVars {
public:
  TrackedVars(const CFA &C, clang::ASTContext &Context,
              const IntervalTransfer &Values, const MemoryRules &Rules);

  clang::ASTContext &Context;
  const IntervalTransfer &Values;
  const MemoryRules &Rules;
  std::vector<const clang::VarDecl *> Pointers; ///< with arrays of characters
  llvm::DenseMap<const clang::VarDecl *, unsigned> ColumnOf, RowOf;
  unsigned Rows = FirstNumber;
  llvm::DenseSet<const void *> Private; ///< arrays to which no pointer leads
  llvm::DenseSet<const clang::VarDecl *> Outermost; ///< that live until the end
  bool HasVariableLength = false;                   ///< some array

  /// The variable whose value the lvalue E, which was read, still has.
  const clang::VarDecl *variableAt(const clang::Expr *E) const {
    return Values.isClobbered(E) ? nullptr : namedVariable(E);
  }
  /// Whether E is a call of such a function whose result is still right.
  bool isCall(const clang::Expr *E, Trait T) const {
    return !Values.isClobbered(E) && isCallOf(E, T);
  }
  // -1: it has none.
  int columnOf(const clang::Expr *Pointer) const;
  int rowOf(const clang::VarDecl *V) const;
  int rowAt(const clang::Expr *E) const { return rowOf(variableAt(E)); }

  BaseObject baseOf(const clang::VarDecl &V) const;
  bool mentionsInnerScope(const clang::Stmt *E) const;
  bool isOverflowUndefined(clang::QualType T) const;
  bool mayWrap(clang::QualType T, const AbstractValue &Before, Wide By) const;
  void declare(unsigned Column, State &S) const;
  void setPointerInfo(unsigned Column, PointerInfo Its, State &S) const;
};

/// A state with the values there: what expressions are in it.
class Evaluator {
public:
  /// IsArgument: to a function, which ends before the caller's variables do.
  Evaluator(const TrackedVars &Vars, const State &S, const ValueState &V,
            bool IsArgument = false)
      : Vars(Vars), S(S), V(V), IsArgument(IsArgument) {}

  const TrackedVars &Vars;
  const State &S;
  const ValueState &V;

  AbstractValue range(const clang::Expr *E) const {
    return IsArgument ? Values.evaluateArgument(E, V) : Values.valueOf(E, V);
  }

  // ExtentsValues.cpp: what expressions are for a pointer.
  const clang::Expr *stripValueCasts(const clang::Expr *E) const;
  /// Whether E is not negative, if no signed operation before it overflows.
  bool isNonNegative(const clang::Expr *E) const;
  uint8_t signOf(const clang::Expr *E) const;
  Bounds relationOf(const clang::Expr *E, unsigned Column) const;
  Bounds relationAt(const clang::Expr *Pointer, const clang::Expr *Index) const;
  Bounds flagsOf(const clang::Expr *Pointer) const;
  bool isInBounds(const clang::Expr *LValue) const;

  // ExtentsNumbers.cpp: what follows at a pointer, in numbers.
  BaseObject baseAt(const clang::Expr *LValue) const;
  PointerInfo pointerInfo(const clang::Expr *Pointer) const;
  Wide upperBound(const clang::Expr *Number) const;
  bool isSafeCopy(const clang::CallExpr &Call) const;
  uint64_t lengthAfter(const clang::CallExpr &Call) const;

private:
  bool isElement(const clang::Expr *Pointer, const clang::Expr *Index) const;
  PointerInfo infoOfCall(const clang::CallExpr &Call) const;
  bool isStrlenPlusOne(const clang::Expr *Size,
                       const clang::Expr *String) const;

  const bool IsArgument;
  clang::ASTContext &Context = Vars.Context;
  const IntervalTransfer &Values = Vars.Values;
};

/// From, the value of a pointer, moved by as many objects of Size bytes as By says.
PointerInfo advanced(const PointerInfo &From, const AbstractValue &By,
                     uint64_t Size);

/// What an operation or a condition changes (ExtentsSteps.cpp, ExtentsCalls.cpp).
class Transfer {
public:
  /// To is a copy of N's state.
  Transfer(const Evaluator &N, State &To) : N(N), To(To) {}

  void apply(const Edge &E);
  void assume(const clang::Expr *Condition, bool Truth);

private:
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
