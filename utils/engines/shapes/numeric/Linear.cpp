//===- Linear.cpp - Linear expressions and intervals ----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/shapes/numeric/Linear.h"
#include <numeric>
#include <utility>

namespace transver::linear {

static thread_local bool Overflowed = false;

bool hasOverflowed() { return Overflowed; }

/// Returns A + B * Factor. If the magnitude of the result exceeds Max, records
/// an overflow and returns an arbitrary nonzero value.
static Int checkedMulAdd(Int Max, Int A, Int B, int64_t Factor) {
  if (Factor == 1 || Factor == -1 || !Factor ||
      magnitude(B) <= Max / magnitude(Factor))
    if (const Int Sum = A + B * Factor; magnitude(Sum) <= Max)
      return Sum;
  Overflowed = true;
  return 1;
}

bool isCanonical(const TermList &Terms) {
  for (size_t I = 0; I < Terms.size(); ++I)
    if (!Terms[I].Coeff || (I && Terms[I - 1].S >= Terms[I].S))
      return false;
  return true;
}

int64_t LinearExpr::coefficientOf(Symbol S) const {
  for (const Term &T : Terms)
    if (T.S == S)
      return T.Coeff;
  return 0;
}

int64_t LinearExpr::coefficientGCD() const {
  int64_t Common = 0;
  for (const Term &T : Terms)
    Common = std::gcd(Common, T.Coeff);
  return Common;
}

int64_t LinearExpr::maxCoefficient() const {
  int64_t Max = 0;
  for (const Term &T : Terms)
    Max = std::max(Max, std::abs(T.Coeff));
  return Max;
}

LinearExpr LinearExpr::dividedBy(int64_t N) const {
  assert(isMultipleOf(N) && "inexact division");
  LinearExpr Part(Terms, Constant / N);
  for (Term &T : Part.Terms)
    T.Coeff /= N;
  return Part;
}

LinearExpr &LinearExpr::add(const LinearExpr &L, int64_t Factor) {
  constexpr Int MaxCoeff = Int(1) << 44, MaxConstant = Int(1) << 112;
  Constant = checkedMulAdd(MaxConstant, Constant, L.Constant, Factor);
  if (L.Terms.empty() || !Factor)
    return *this;
  TermList Sum;
  const Term *Own = Terms.begin();
  for (const Term &T : L.Terms) {
    while (Own != Terms.end() && Own->S < T.S)
      Sum.push_back(*Own++);
    const int64_t Before =
        Own != Terms.end() && Own->S == T.S ? Own++->Coeff : 0;
    if (const Int Now = checkedMulAdd(MaxCoeff, Before, T.Coeff, Factor))
      Sum.push_back({T.S, static_cast<int64_t>(Now)});
  }
  Sum.append(Own, std::as_const(Terms).end());
  Terms = std::move(Sum);
  return *this;
}

void LinearExpr::substitute(Symbol S, const LinearExpr &By) {
  if (const int64_t Factor = coefficientOf(S))
    add(symbol(S), -Factor).add(By, Factor);
}

} // namespace transver::linear
