//===- Formula.cpp - Formulas over the terms of a cut point ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "shared/sketch/Formula.h"
#include "llvm/Support/ErrorHandling.h"
#include <algorithm>
#include <iterator>

namespace transver {

using Op = Formula::Op;

std::string decimal(Number N) {
  if (N < 0)
    return "-" + decimal(-N);
  return (N < 10 ? "" : decimal(N / 10)) + char('0' + N % 10);
}

Formula::Formula(Op K, Formula Left, Formula Right)
    : K(K), Operands(std::make_shared<std::pair<Formula, Formula>>(
                std::move(Left), std::move(Right))) {}

Number Formula::in(const Sample &S) const {
  if (!Operands)
    return K == Op::Constant ? Value
                             : (K == Op::Now ? S.Now : S.AtEntry)[Value];
  const Number L = left().in(S), R = right().in(S);
  switch (K) {
  case Op::Times:
    return L * R;
  case Op::Plus:
    return L + R;
  case Op::Minus:
    return L - R;
  case Op::Less:
    return L < R;
  case Op::AtMost:
    return L <= R;
  case Op::AtLeast:
    return L >= R;
  case Op::Equal:
    return L == R;
  case Op::Unequal:
    return L != R;
  case Op::Mask:
    return L & R;
  case Op::And:
    return L && R;
  case Op::Or:
    return L || R;
  case Op::Min:
    return std::min(L, R);
  case Op::Max:
    return std::max(L, R);
  case Op::Abs:
    return L < 0 ? -L : L;
  case Op::Not:
    return !L;
  case Op::Implies:
    return !L || R;
  default:
    llvm_unreachable("leaves have no operands");
  }
}

void Formula::forEachTerm(llvm::function_ref<void(const Formula &)> Do) const {
  if (Operands) {
    left().forEachTerm(Do);
    right().forEachTerm(Do);
  } else if (K != Op::Constant) {
    Do(*this);
  }
}

/// The spelling and precedence of each infix operator, from Op::Times to Op::Or.
constexpr std::pair<const char *, unsigned> InfixOperators[] = {
    {" * ", 7},  {" + ", 6},  {" - ", 6}, {" < ", 5},  {" <= ", 5}, {" >= ", 5},
    {" == ", 4}, {" != ", 4}, {" & ", 3}, {" && ", 2}, {" || ", 1}};
static_assert(std::size(InfixOperators) == int(Op::Or) - int(Op::Times) + 1);

Code Formula::print(Spelling Leaf, bool IsCode, unsigned Around) const {
  constexpr unsigned Unary = 8;
  const auto L = [&](unsigned Binds) {
    return left().print(Leaf, IsCode, Binds);
  };
  const auto R = [&](unsigned Binds) {
    return right().print(Leaf, IsCode, Binds);
  };
  const auto Within = [&](unsigned Binds, const Code &Text) {
    return Binds < Around ? c::parens(Text) : Text;
  };
  switch (K) {
  case Op::Constant:
    return Within(Value < 0 ? Unary - 1 : Unary, decimal(Value));
  case Op::Now:
  case Op::AtEntry:
    return Leaf(*this, Around > 0);
  case Op::Not:
    return c::quote("!$0", L(Unary));
  case Op::Abs:
    return IsCode ? Formula(Op::Max, left(), Formula() - left()).code(Leaf)
                  : c::quote("|$0|", L(0));
  case Op::Min:
  case Op::Max:
    if (!IsCode)
      return c::call(K == Op::Min ? "min" : "max", {L(0), R(0)});
    return c::quote("($0 $1 $2 ? $3 : $4)", L(6), K == Op::Min ? "<" : ">",
                    R(6), L(1), R(1));
  case Op::Implies:
    return IsCode ? either(negation(left()), right()).print(Leaf, true, Around)
                  : Within(0, c::quote("$0 if $1", R(0), L(0)));
  default:
    if (K == Op::Minus && left().is(0))
      return Within(Unary - 1, c::quote("-$0", R(Unary)));
    const auto [Sign, Binds] = InfixOperators[int(K) - int(Op::Times)];
    return Within(Binds, c::list({L(K == Op::Mask ? Unary : Binds),
                                  R(Binds + (K != Op::And && K != Op::Or))},
                                 Sign));
  }
}

Formula operator+(const Formula &A, const Formula &B) {
  if (B.op() == Op::Constant && A.op() == Op::Constant)
    return A.number() + B.number();
  if (B.op() == Op::Constant && B.number() < 0)
    return {Op::Minus, A, -B.number()};
  if (B.op() == Op::Minus && B.left().is(0))
    return A - B.right();
  return A.is(0) ? B : B.is(0) ? A : Formula(Op::Plus, A, B);
}

Formula operator-(const Formula &A, const Formula &B) {
  return B.op() == Op::Constant ? A + -B.number() : Formula(Op::Minus, A, B);
}

Formula operator*(const Formula &A, const Formula &B) {
  if (A.op() == Op::Constant && A.number() < 0)
    return Formula() - -A.number() * B;
  return A.is(0) || B.is(1) ? A : A.is(1) ? B : Formula(Op::Times, A, B);
}

Formula both(const Formula &A, const Formula &B) {
  return A.is(1) ? B : B.is(1) ? A : Formula(Op::And, A, B);
}

Formula either(const Formula &A, const Formula &B) {
  return A.is(0) ? B : B.is(0) ? A : Formula(Op::Or, A, B);
}

Formula negation(const Formula &A) {
  switch (A.op()) {
  case Op::Constant:
    return !A.number();
  case Op::Less:
    return {Op::AtLeast, A.left(), A.right()};
  case Op::AtMost:
    return {Op::Less, A.right(), A.left()};
  case Op::AtLeast:
    return {Op::Less, A.left(), A.right()};
  case Op::Equal:
    return {Op::Unequal, A.left(), A.right()};
  case Op::Unequal:
    return {Op::Equal, A.left(), A.right()};
  default:
    return {Op::Not, A};
  }
}

} // namespace transver
