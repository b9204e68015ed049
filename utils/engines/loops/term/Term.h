//===- Term.h - Symbolic integers and conditions ----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Terms denote mathematical integers or truth values; wrap-around in C is
// explicit (`wrap`). Terms are hash-consed and sums are normalized, so `p + 4 -
// p` is the same node as `4`. Most address comparisons are therefore decided
// without the solver.
//
// Terms are never freed; the process is short-lived.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_LOOPS_TERM_TERM_H
#define TRANSVER_ENGINES_LOOPS_TERM_TERM_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/STLExtras.h"
#include <string>
#include <vector>

namespace transver::loops {

using Int = __int128;
/// A bound of this magnitude stands for infinity.
constexpr Int Unbounded = Int(1) << 100;
constexpr Int powerOfTwo(unsigned Exponent) { return Int(1) << Exponent; }
inline Int magnitude(Int N) { return N < 0 ? -N : N; }
/// Returns N / By rounded down. \p By must be positive.
Int floorOf(Int N, Int By);
std::string decimal(Int N);

/// The width and signedness of a C integer type.
struct IntType {
  unsigned Bits;
  bool IsSigned;
  Int min() const { return IsSigned ? -powerOfTwo(Bits - 1) : 0; }
  Int max() const { return powerOfTwo(Bits - IsSigned) - 1; }
};

enum class Op : uint8_t {
  /// The sum of Term::Constant and the summands Term::Parts, none of which is
  /// itself a sum.
  Sum,
  Symbol,
  Choice, ///< The conditional operator `?:`.
  Wrap,   ///< The value of Type that is congruent to the operand.
  Product,
  Quotient, ///< Truncates toward zero, as in C.
  Remainder,
  Floor, ///< The operand divided by Constant, rounded down.
  BitAnd,
  BitOr,
  BitXor,
  Power, ///< Two to the power of the operand.
  // Conditions.
  Flag,
  AtMost, ///< The operand is at most 0.
  Zero,
  Not, ///< The negation of a Flag or Zero.
  All,
  Any
};

struct Term;
using Ref = const Term *;

struct Term {
  Op Kind = Op::Sum;
  unsigned Id = 0;
  Int Constant = 0;
  std::vector<std::pair<Ref, Int>> Parts; ///< Summands with coefficients.
  std::vector<Ref> Operands;
  IntType Type = {0, false};
  /// Bounds on the value of the term, which hold for all values of its symbols.
  Int Low = 0, High = 0;
  /// The number of nodes in the term, counting shared subterms once per
  /// occurrence. Saturates at 10000.
  unsigned Size = 1;
  /// For a symbol or a flag: a constraint that always holds, or null.
  mutable Ref Axiom = nullptr;

  bool isSymbol() const { return Kind == Op::Symbol || Kind == Op::Flag; }
  bool isConstant() const { return Kind == Op::Sum && Parts.empty(); }
  Ref operator[](size_t I) const { return Operands[I]; }
};

/// Creates a symbol that ranges from \p Low to \p High.
Ref symbol(Int Low, Int High);
Ref flag();

Ref number(Int N);
Ref add(Ref A, Ref B);
Ref times(Ref A, Int Factor);
inline Ref add(Ref A, Int N) { return add(A, number(N)); }
inline Ref subtract(Ref A, Ref B) { return add(A, times(B, -1)); }
Ref multiply(Ref A, Ref B);
/// Builds the term `A Kind B`, where \p Kind is Quotient, Remainder, BitAnd,
/// BitOr or BitXor. The operands of a bitwise operation must be nonnegative,
/// except for the first operand of a BitAnd with a constant.
Ref operation(Op Kind, Ref A, Ref B);
Ref floorOf(Ref A, Int By);
Ref power(Ref Exponent);
Ref wrap(Ref A, IntType Type);
/// Returns `If ? Then : Else` for integers or conditions.
Ref choice(Ref If, Ref Then, Ref Else);

Ref truth(bool Holds);
inline bool isTrue(Ref C) { return C->Kind == Op::All && C->Operands.empty(); }
inline bool isFalse(Ref C) { return C->Kind == Op::Any && C->Operands.empty(); }
inline bool isCondition(Ref T) { return T->Kind >= Op::Flag; }
Ref atMost(Ref A, Ref B);
inline Ref less(Ref A, Ref B) { return atMost(add(A, 1), B); }
Ref equal(Ref A, Ref B);
inline Ref isZero(Ref A) { return equal(A, number(0)); }
Ref negate(Ref C);
Ref all(llvm::ArrayRef<Ref> Conditions);
Ref any(llvm::ArrayRef<Ref> Conditions);
inline Ref implies(Ref If, Ref Then) { return any({negate(If), Then}); }
inline Ref fits(Ref A, IntType Type) {
  return all({atMost(number(Type.min()), A), atMost(A, number(Type.max()))});
}
/// Returns the operands of a conjunction, or else \p C alone.
std::vector<Ref> conjuncts(Ref C);

/// Returns the nonconstant summands of \p A with their coefficients.
std::vector<std::pair<Ref, Int>> partsOf(Ref A);
inline Int constantOf(Ref A) { return A->Kind == Op::Sum ? A->Constant : 0; }
Int factorOf(Ref Part, Ref In);

/// Rewrites \p T top-down, replacing each subterm for which \p Instead returns
/// a term. Replacements are rewritten in turn.
Ref rewrite(Ref T, llvm::function_ref<Ref(Ref)> Instead);
/// Replaces the keys of \p Values in \p T simultaneously. Also caches the results for
/// the subterms there.
Ref substitute(Ref T, llvm::DenseMap<Ref, Ref> &Values);
/// Returns \p T with all Wrap operations removed.
Ref withoutWraps(Ref T);
/// Calls \p Visit once for each distinct subterm of \p Roots, including them.
void visit(llvm::ArrayRef<Ref> Roots, llvm::function_ref<void(Ref)> Visit);
/// Returns a constraint that always holds for the symbol or nonlinear operation
/// \p T, in addition to its bounds. Returns the constant true if there is none.
Ref axiomOf(Ref T);

} // namespace transver::loops

#endif
