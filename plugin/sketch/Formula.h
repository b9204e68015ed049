//===- Formula.h - Claims about the values at a place -----------*- C++ -*-===//
//
// What a proof says of a loop is made of few things: the values of its terms
// (Sketch.h) now and where the loop was entered, integers, and the operators of
// C, on numbers without a limit. A formula can be evaluated on a state that was
// seen, which is how thousands of guesses are dropped without a verifier, and
// printed: for a verifier, for a witness, for a person.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SKETCH_FORMULA_H
#define TRANSVER_SKETCH_FORMULA_H

#include "code/Code.h"
#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/STLFunctionalExtras.h"
#include <memory>
#include <string>
#include <vector>

namespace transver {

/// Holds any value of a term, and small sums of them.
using Number = __int128;
std::string decimal(Number N);

/// The values of all terms of a place, by their index.
struct Sample {
  std::vector<Number> Now, AtEntry;
  bool operator==(const Sample &O) const {
    return Now == O.Now && AtEntry == O.AtEntry;
  }
};

/// An integer or a truth value; cheap to copy, and never changed.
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
    Mask, ///< `&`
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
  /// Of a constant its value, of another leaf the index of its term.
  Number number() const { return Value; }
  const Formula &left() const { return Operands->first; }
  const Formula &right() const { return Operands->second; }

  /// Its value in S.
  Number in(const Sample &S) const;
  /// Calls Do for each leaf that is no constant.
  void forEachTerm(llvm::function_ref<void(const Formula &)> Do) const;

  /// How a leaf that is no constant is written; IsOperand: so that it binds like a name.
  using Spelling = llvm::function_ref<Code(const Formula &, bool IsOperand)>;
  /// As an expression of C.
  Code code(Spelling Leaf) const { return print(Leaf, true, 0); }
  /// As a person writes it.
  std::string words(Spelling Leaf) const { return print(Leaf, false, 0).str(); }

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

/// These leave out what changes nothing: `x + 0`, `1 * x`, `1 && c`.
Formula operator+(const Formula &A, const Formula &B);
Formula operator-(const Formula &A, const Formula &B);
Formula operator*(const Formula &A, const Formula &B);
Formula both(const Formula &A, const Formula &B);
Formula either(const Formula &A, const Formula &B);
Formula negation(const Formula &A);

} // namespace transver

#endif
