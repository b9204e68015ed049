//===- Formula.h - Formulas over the terms of a cut point -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Invariants and ranking functions are built from integer constants, C's
// operators on unbounded integers, and the values of terms (Sketch.h), both now
// and at loop entry. A formula can be evaluated on a sampled state, which
// refutes thousands of candidates without running a verifier. It can be printed
// for a verifier, a witness or the user.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SHARED_SKETCH_FORMULA_H
#define TRANSVER_SHARED_SKETCH_FORMULA_H

#include "shared/code/Code.h"
#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/STLFunctionalExtras.h"
#include <memory>
#include <string>
#include <vector>

namespace transver {

/// An integer type that is wide enough for any value of a program expression (a
/// Term in Sketch.h), and for small sums of such values.
using Number = __int128;
std::string decimal(Number N);

/// A program state at a loop head. Now holds the current value of each of the
/// loop's terms (Sketch.h), and AtEntry the value when the loop was entered.
/// Both are indexed like CutPoint::Terms.
struct Sample {
  std::vector<Number> Now, AtEntry;
  bool operator==(const Sample &O) const {
    return Now == O.Now && AtEntry == O.AtEntry;
  }
};

/// An immutable integer or Boolean expression; cheap to copy.
class Formula {
public:
  enum class Op {
    Constant,
    Now,
    AtEntry,
    Times,
    Plus,
    Minus,
    Less,
    AtMost,
    AtLeast,
    Equal,
    Unequal,
    Mask, ///< Bitwise `&`.
    And,
    Or,
    Min,
    Max,
    Abs,
    Not,
    Implies
  };

  Formula(Number Value = 0) : Value(Value) {}
  Formula(Op K, Formula Left, Formula Right = {});
  static Formula now(unsigned Term) { return leaf(Op::Now, Term); }
  static Formula atEntry(unsigned Term) { return leaf(Op::AtEntry, Term); }

  Op op() const { return K; }
  bool is(Number N) const { return K == Op::Constant && Value == N; }
  /// For Op::Constant, returns the constant's value. For Op::Now and
  /// Op::AtEntry, returns the index of the term in CutPoint::Terms.
  Number number() const { return Value; }
  const Formula &left() const { return Operands->first; }
  const Formula &right() const { return Operands->second; }

  /// Evaluates the formula in \p S.
  Number in(const Sample &S) const;
  /// Calls \p Do for each non-constant leaf.
  void forEachTerm(llvm::function_ref<void(const Formula &)> Do) const;

  /// A callback that prints a reference to a term (Op::Now or Op::AtEntry). If
  /// IsOperand is set, the result must be a primary expression of C.
  using Spelling = llvm::function_ref<Code(const Formula &, bool IsOperand)>;
  /// Prints the formula as a C expression.
  Code code(Spelling Leaf) const { return print(Leaf, true, 0); }
  /// Prints the formula for the user.
  std::string toSource(Spelling Leaf) const {
    return print(Leaf, false, 0).str();
  }

private:
  static Formula leaf(Op K, unsigned Term) {
    Formula F(Term);
    F.K = K;
    return F;
  }
  Code print(Spelling Leaf, bool IsCode, unsigned Around) const;

  Op K = Op::Constant;
  Number Value = 0;
  std::shared_ptr<const std::pair<Formula, Formula>> Operands;
};

/// These functions build compound formulas and simplify operations with a
/// neutral element, such as `x + 0`, `1 * x` and `1 && c`.
Formula operator+(const Formula &A, const Formula &B);
Formula operator-(const Formula &A, const Formula &B);
Formula operator*(const Formula &A, const Formula &B);
Formula both(const Formula &A, const Formula &B);
Formula either(const Formula &A, const Formula &B);
Formula negation(const Formula &A);

} // namespace transver

#endif
