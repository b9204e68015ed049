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

namespace transver::extents {

/// What x is for p, with what follows from it.
using Bounds = uint8_t;
enum : uint8_t {
  AtMostSize = 1,
  BelowSize = 2 | AtMostSize,
  AtMostBehind = 4 | AtMostSize,               ///< an end is at x - 1 or behind
  AtMostLength = 8 | AtMostBehind | BelowSize, ///< at x or behind
  BelowLength = 16 | AtMostLength,             ///< behind x
  All = 0xff ///< of a null pointer, which leads nowhere
};
/// Flags of a pointer: what it leads to is never released; nobody writes there what
/// is no end of a text; of an array: all before the end that is known has a value.
enum : uint8_t { Stays = 1, IsGivenText = 2, IsWhole = 4 };
/// Of a number: it is not negative, or more than 0.
enum : uint8_t { IsNatural = 1, IsPositive = 2 | IsNatural };
/// The rows before those of numbers.
enum : unsigned { Flags, Zero, FirstNumber };

inline bool knows(uint8_t X, uint8_t Wanted) { return (X & Wanted) == Wanted; }

/// Of x + 1, if that is known of x.
inline uint8_t next(uint8_t X) {
  return (knows(X, BelowLength) ? AtMostLength : 0) |
         (knows(X, AtMostLength) ? AtMostBehind : 0) |
         (knows(X, BelowSize) ? AtMostSize : 0);
}
/// Of x - 1, and of what is less than x.
inline uint8_t previous(uint8_t X) {
  return (knows(X, AtMostLength) ? BelowLength : 0) |
         (knows(X, AtMostBehind) ? AtMostLength : 0) |
         (knows(X, AtMostSize) ? BelowSize : 0);
}
inline uint8_t moved(uint8_t X, Wide By) {
  constexpr Wide Most = 4;
  if (By > Most)
    return 0;
  for (; By > 0; --By)
    X = next(X);
  if (By < 0)
    X = previous(X);
  return X;
}

/// What a pointer leads into. What a function made or named itself is apart from all
/// that was there before it began, and from what something else is.
struct Whole {
  enum Kind : uint8_t {
    Nothing, ///< of a null pointer
    Any,
    Earlier, ///< what a parameter leads to
    Static,  ///< a variable or text that is there all the time
    Own      ///< a variable of this call, or what an expression allocates in it
  };
  Kind K = Any;
  const void *Which = nullptr;

  bool operator==(const Whole &O) const { return K == O.K && Which == O.Which; }
  bool isApartFrom(const Whole &O) const {
    return K == Nothing || O.K == Nothing ||
           (K != Any && O.K != Any && Which != O.Which &&
            (K == Own || O.K == Own || (K == Static && O.K == Static)));
  }
};

/// A pointer in numbers: Room bytes follow at least, and an end of a text is at First,
/// at Last or between them.
struct Measure {
  uint64_t Room = 0, First = 0, Last = Extent::Unbounded;
  Whole In;

  static Measure ofNull() { return {~uint64_t(0), 0, 0, {Whole::Nothing}}; }
  bool isText() const { return Last != Extent::Unbounded; }
  Extent behind() const { return {Room, Last}; }
  bool operator==(const Measure &O) const {
    return Room == O.Room && First == O.First && Last == O.Last && In == O.In;
  }
  Measure with(const Measure &O) const {
    if (In.K == Whole::Nothing)
      return O;
    if (O.In.K == Whole::Nothing)
      return *this;
    return {std::min(Room, O.Room), std::min(First, O.First),
            std::max(Last, O.Last), In == O.In ? In : Whole()};
  }
  /// There is an end at a place from From to To.
  void learnEnd(uint64_t From, uint64_t To) {
    if (To < Last) {
      First = From;
      Last = To;
    }
  }
  void forgetEnd() {
    First = 0;
    Last = Extent::Unbounded;
  }
};

struct State {
  unsigned Rows;
  /// By pointers: for each its flags, 0, and each number; and the signs of numbers.
  std::vector<Bounds> Relations;
  std::vector<Measure> Numbers; ///< of each pointer

  Bounds &cell(unsigned Row, unsigned Column) {
    return Relations[Column * Rows + Row];
  }
  Bounds cell(unsigned Row, unsigned Column) const {
    return Relations[Column * Rows + Row];
  }
  /// Nothing is known of that pointer.
  void clear(unsigned Column) {
    std::fill_n(Relations.begin() + Column * Rows, Rows, 0);
    Numbers[Column] = {};
  }
};

/// The variables of a function that are followed: pointers are columns, numbers rows.
class Followed {
public:
  Followed(const CFA &C, clang::ASTContext &Context, const Valuation &Values,
           const MemoryRules &Rules);

  clang::ASTContext &Context;
  const Valuation &Values;
  const MemoryRules &Rules;
  std::vector<const clang::VarDecl *> Pointers; ///< with arrays of characters
  llvm::DenseMap<const clang::VarDecl *, unsigned> ColumnOf, RowOf;
  unsigned Rows = FirstNumber;
  llvm::DenseSet<const void *> Private; ///< arrays to which no pointer leads
  llvm::DenseSet<const clang::VarDecl *> Outermost; ///< that live until the end
  bool HasVariableLength = false;                   ///< some array

  /// The variable whose value the lvalue E, which was read, still has.
  const clang::VarDecl *variableAt(const clang::Expr *E) const {
    return Values.isOutdated(E) ? nullptr : namedVariable(E);
  }
  /// Whether E is a call of such a function whose result is still right.
  bool isCall(const clang::Expr *E, Trait T) const {
    return !Values.isOutdated(E) && isCallOf(E, T);
  }
  // -1: it has none.
  int columnOf(const clang::Expr *Pointer) const;
  int rowOf(const clang::VarDecl *V) const;
  int rowAt(const clang::Expr *E) const { return rowOf(variableAt(E)); }

  Whole wholeOf(const clang::VarDecl &V) const;
  bool namesInner(const clang::Stmt *E) const;
  bool overflowsFirst(clang::QualType T) const;
  bool mayWrap(clang::QualType T, const Range &Before, Wide By) const;
  void declare(unsigned Column, State &S) const;
  void setMeasure(unsigned Column, Measure Its, State &S) const;
};

/// A state with the values there: what expressions are in it.
class Now {
public:
  /// IsPassed: to a function, which ends before the caller's variables do.
  Now(const Followed &Vars, const State &S, const ValueState &V,
      bool IsPassed = false)
      : Vars(Vars), S(S), V(V), IsPassed(IsPassed) {}

  const Followed &Vars;
  const State &S;
  const ValueState &V;

  Range range(const clang::Expr *E) const {
    return IsPassed ? Values.passed(E, V) : Values.valueOf(E, V);
  }

  // ExtentsValues.cpp: what expressions are for a pointer.
  const clang::Expr *asNumber(const clang::Expr *E) const;
  /// Whether E is not negative, if no signed operation before it overflows.
  bool isNatural(const clang::Expr *E) const;
  uint8_t signOf(const clang::Expr *E) const;
  Bounds ofNumber(const clang::Expr *E, unsigned Column) const;
  Bounds at(const clang::Expr *Pointer, const clang::Expr *Index) const;
  Bounds flagsOf(const clang::Expr *Pointer) const;
  bool isInside(const clang::Expr *LValue) const;

  // ExtentsNumbers.cpp: what follows at a pointer, in numbers.
  Whole wholeAt(const clang::Expr *LValue) const;
  Measure measure(const clang::Expr *Pointer) const;
  Wide most(const clang::Expr *Number) const;
  bool copiesRight(const clang::CallExpr &Call) const;
  uint64_t lengthAfter(const clang::CallExpr &Call) const;

private:
  bool isElement(const clang::Expr *Pointer, const clang::Expr *Index) const;
  Measure ofCall(const clang::CallExpr &Call) const;
  bool isWithEnd(const clang::Expr *Size, const clang::Expr *Text) const;

  const bool IsPassed;
  clang::ASTContext &Context = Vars.Context;
  const Valuation &Values = Vars.Values;
};

/// From, the value of a pointer, moved by as many objects of Size bytes as By says.
Measure advanced(const Measure &From, const Range &By, uint64_t Size);

/// What an operation or a condition changes (ExtentsSteps.cpp, ExtentsCalls.cpp).
class Step {
public:
  /// To is a copy of N's state.
  Step(const Now &N, State &To) : N(N), To(To) {}

  void apply(const Edge &E);
  void assume(const clang::Expr *Condition, bool Truth);

private:
  void setNumber(unsigned Row, const clang::Expr *Value);
  void allocate(unsigned Column, const clang::Expr *Bytes, uint64_t Size);
  void setPointer(unsigned Column, const clang::Expr *Value);
  void isLess(const clang::Expr *Less, const clang::Expr *More, bool Strictly);
  void isNotEnd(const clang::Expr *Character);
  void isGiven(const clang::Expr *Pointer);
  void learnEnd(unsigned Column, uint64_t Last);
  void overwrite(const Whole &Where, bool KeepsEnds = false);
  void release();
  void store(const clang::Expr *LValue, const clang::Expr *Value);
  void call(const clang::CallExpr &Call);

  const Now &N;
  State &To;
  const Followed &Vars = N.Vars;
  clang::ASTContext &Context = Vars.Context;
  const Valuation &Values = Vars.Values;
};

} // namespace transver::extents

#endif
