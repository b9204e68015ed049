//===- Term.h - Numbers and conditions over symbols -------------*- C++ -*-===//
//
// What a function computes is written down in terms of what it was given. Numbers are
// those of mathematics; where C wraps around, the term says so (`wrap`). Each term is
// made once, and sums are in a normal form, so `p + 4 - p` *is* `4`: most questions about
// addresses are answered by comparing two pointers, and never come to a solver.
//
// Terms live as long as the process, which looks at one function.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PRECOND_TERM_H
#define TRANSVER_PRECOND_TERM_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/STLExtras.h"
#include <string>
#include <vector>

namespace transver::precond {

using Int = __int128;
/// A bound that is this large is none.
constexpr Int Unbounded = Int(1) << 100;
constexpr Int powerOfTwo(unsigned Exponent) { return Int(1) << Exponent; }
inline Int magnitude(Int N) { return N < 0 ? -N : N; }
Int gcd(Int A, Int B);
/// Rounds down; By is positive.
Int floorOf(Int N, Int By);
inline Int modulo(Int N, Int By) { return N - floorOf(N, By) * By; }
std::string decimal(Int N);

/// An integer type of C.
struct Range {
  unsigned Bits;
  bool IsSigned;
  Int least() const { return IsSigned ? -powerOfTwo(Bits - 1) : 0; }
  Int most() const { return powerOfTwo(Bits - IsSigned) - 1; }
};

enum class Op : uint8_t {
  Sum, ///< Constant and Parts, none of which is a sum
  Symbol,
  Choice, ///< `?:`
  Wrap,   ///< the value of Type that is congruent to the operand
  Product,
  Quotient, ///< as in C
  Remainder,
  Floor, ///< the operand divided by Constant, rounded down
  BitAnd,
  BitOr,
  BitXor,
  Power, ///< of two
  // Conditions
  Flag,
  AtMost, ///< the operand is 0 or less
  Zero,
  Not, ///< of a flag or of Zero
  All,
  Any
};

struct Object;
struct Term;
using Ref = const Term *;

/// What a symbol or a flag stands for.
struct Meaning {
  enum Role {
    Unknown,
    Named, ///< an argument, a variable at the head of a loop, a claim in words
    Cell,  ///< what Of has at Offset when the function is called
    Address,  ///< of Of, in bytes; 0 for a null pointer
    Index,    ///< the same in elements, to compare it with its like
    Room,     ///< bytes from there on
    Before,   ///< bytes before it
    Length,   ///< where its first zero is when the function is called
    IsBlock,  ///< a block of the heap begins at Offset
    Descends, ///< Name says it, of Of (Descent.h)
    Ends ///< the list that begins there and has its links at Offset ends, at Name or null
  } What = Unknown;
  std::string Name = {};
  const Object *Of = nullptr;
  Ref Offset = nullptr;
  unsigned Size = 0;   ///< of a cell, in bytes
  Ref Axiom = nullptr; ///< holds always
};

struct Term {
  Op Kind = Op::Sum;
  unsigned Id = 0;
  Int Constant = 0;
  std::vector<std::pair<Ref, Int>> Parts; ///< with their factors
  std::vector<Ref> Operands;
  Range Type = {0, false};
  Int Low = 0, High = 0; ///< whatever its symbols are
  /// It speaks only of what the function was called with.
  bool IsGiven = true;
  /// When the youngest unknown that it depends on was made: see now().
  unsigned Birth = 0;
  unsigned Size = 1; ///< as a tree, up to some thousands
  Meaning *Means = nullptr;

  bool isConstant() const { return Kind == Op::Sum && Parts.empty(); }
  Ref operator[](size_t I) const { return Operands[I]; }
};

inline bool plays(Ref T, Meaning::Role Role) {
  return T->Means && T->Means->What == Role;
}

/// A time that is later than the birth of all that is there.
unsigned now();

/// A new symbol. One that is given is as old as Birth says.
Ref symbol(Int Low, Int High, Meaning M = {}, bool IsGiven = false,
           unsigned Birth = 0);
Ref flag(Meaning M = {}, bool IsGiven = false, unsigned Birth = 0);

Ref number(Int N);
Ref add(Ref A, Ref B);
Ref times(Ref A, Int Factor);
inline Ref add(Ref A, Int N) { return add(A, number(N)); }
inline Ref subtract(Ref A, Ref B) { return add(A, times(B, -1)); }
Ref multiply(Ref A, Ref B);
/// Kind is one from Quotient to BitXor. Operands of bits are not negative, unless the
/// second of BitAnd is a constant.
Ref operation(Op Kind, Ref A, Ref B);
Ref floorOf(Ref A, Int By);
Ref power(Ref Exponent);
Ref wrap(Ref A, Range Type);
/// Of numbers or of conditions.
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
inline Ref fits(Ref A, Range Type) {
  return all({atMost(number(Type.least()), A), atMost(A, number(Type.most()))});
}
/// C itself, unless it is a conjunction.
std::vector<Ref> conjuncts(Ref C);

/// A number as a sum; a term that is none is its only part.
std::vector<std::pair<Ref, Int>> partsOf(Ref A);
inline Int constantOf(Ref A) { return A->Kind == Op::Sum ? A->Constant : 0; }
Int factorOf(Ref Part, Ref In);
/// A number that divides all values of A, as far as its form shows; 0 if A is.
Int divisorOf(Ref A);
/// The step by which the symbols in A change it.
inline Int strideOf(Ref A) { return divisorOf(add(A, -constantOf(A))); }
/// A / By, where By divides divisorOf(A).
Ref dividedBy(Ref A, Int By);

/// T with each term replaced for which Instead gives another, from the top down; what is
/// put in is looked at again.
Ref rewrite(Ref T, llvm::function_ref<Ref(Ref)> Instead);
/// T as if nothing wrapped around.
Ref withoutWraps(Ref T);
/// Calls Visit once for each term in T.
void visit(Ref T, llvm::function_ref<void(Ref)> Visit);
/// What is known of a symbol, or of an operation that is not linear, besides its bounds.
Ref axiomOf(Ref T);

} // namespace transver::precond

#endif
