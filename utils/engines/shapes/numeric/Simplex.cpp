//===- Simplex.cpp - Exact linear programming -----------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/shapes/numeric/Simplex.h"
#include "llvm/ADT/STLExtras.h"
#include <numeric>
#include <utility>

namespace transver::linear {

// These limits ensure that the sum of two products of tableau entries does not
// overflow.
constexpr int64_t MaxInRow = int64_t(1) << 30;
constexpr Int MaxConstantInRow = Int(1) << 95;

bool isSorted(llvm::ArrayRef<BoundedSymbol> Symbols) {
  for (size_t I = 1; I < Symbols.size(); ++I)
    if (Symbols[I - 1].S >= Symbols[I].S)
      return false;
  return true;
}

Simplex::Simplex(std::vector<BoundedSymbol> All,
                 llvm::ArrayRef<Constraint> Constraints)
    : Symbols(std::move(All)), Columns(Symbols.size()) {
  assert(isSorted(Symbols) && "symbols must be sorted");
  std::iota(Columns.begin(), Columns.end(), 0);
  Rows.reserve(Symbols.size() + 2 * Constraints.size());
  for (const BoundedSymbol &B : Symbols)
    addRow({{B.S, 1}}, -1, B.Bounds.Hi);
  for (const Constraint &R : Constraints) {
    assert(LinearExpr(R.Terms, 0).coefficientGCD() == 1 &&
           R.Terms[0].Coeff > 0 && "constraint is not normalized");
    if (R.Bounds.Lo > -Infinite)
      addRow(R.Terms, 1, -R.Bounds.Lo);
    if (R.Bounds.Hi < Infinite)
      addRow(R.Terms, -1, R.Bounds.Hi);
  }
  findFeasibleVertex();
}

unsigned Simplex::indexOf(Symbol S) const {
  const auto At = llvm::partition_point(
      Symbols, [&](const BoundedSymbol &B) { return B.S < S; });
  return At != Symbols.end() && At->S == S ? At - Symbols.begin()
                                           : Symbols.size();
}

/// Adds a tableau row for the constraint `Sign * Terms + Constant >= 0`. Must
/// be called before the first pivot.
void Simplex::addRow(const TermList &Terms, int64_t Sign, Int Constant) {
  Row New;
  New.Coeffs.resize(Symbols.size());
  New.Basic = Symbols.size() + Rows.size();
  for (const Term &T : Terms) {
    assert(has(T.S) && "unknown symbol");
    const unsigned I = indexOf(T.S);
    New.Coeffs[I] = Sign * T.Coeff;
    Constant += New.Coeffs[I] * Symbols[I].Bounds.Lo;
    HasOverflowed |= std::abs(T.Coeff) > MaxInRow;
  }
  New.Constant = Constant;
  HasOverflowed |= magnitude(Constant) > MaxConstantInRow;
  Rows.push_back(std::move(New));
}

/// Adds Factor / To.Divisor times the basic variable of Other to the right-hand
/// side of To.
void Simplex::addTo(Row &To, int64_t Factor, const Row &Other) {
  if (HasOverflowed)
    return;
  To.Divisor *= Other.Divisor;
  To.Constant = To.Constant * Other.Divisor + Other.Constant * Factor;
  int64_t *const Own = To.Coeffs.data();
  const int64_t *const Added = Other.Coeffs.data(), Scale = Other.Divisor;
  uint64_t Bits = To.Divisor; // bitwise or of all entries
  for (size_t C = 0, Count = Columns.size(); C < Count; ++C) {
    Own[C] = Own[C] * Scale + Added[C] * Factor;
    Bits |= std::abs(Own[C]);
  }
  int64_t Common = To.Divisor;
  for (unsigned C = 0; Common > 1 && C < Columns.size(); ++C)
    Common = std::gcd(Common, To.Coeffs[C]);
  if (Common > 1)
    Common = std::gcd(Common, static_cast<int64_t>(To.Constant % Common));
  if (Common > 1) {
    To.Divisor /= Common;
    To.Constant /= Common;
    for (int64_t &Each : To.Coeffs)
      Each /= Common;
  }
  HasOverflowed = (Common > 1 ? Bits / Common : Bits) > MaxInRow ||
                  magnitude(To.Constant) > MaxConstantInRow;
}

void Simplex::pivot(unsigned R, unsigned C, Row *Objective) {
  Row &Solved = Rows[R];
  assert(Solved.Divisor > 0 && Solved.Coeffs[C] && "invalid pivot");
  const int64_t Sign = Solved.Coeffs[C] > 0 ? 1 : -1;
  const int64_t Before = std::exchange(Solved.Divisor, Sign * Solved.Coeffs[C]);
  Solved.Constant *= -Sign;
  for (int64_t &Each : Solved.Coeffs)
    Each *= -Sign;
  Solved.Coeffs[C] = Sign * Before;
  std::swap(Solved.Basic, Columns[C]);
  const auto PutInto = [&](Row &Other) {
    if (&Other != &Solved && Other.Coeffs[C])
      addTo(Other, std::exchange(Other.Coeffs[C], 0), Solved);
  };
  llvm::for_each(Rows, PutInto);
  if (Objective)
    PutInto(*Objective);
}

/// Returns the column of the lowest-numbered variable that has a positive
/// coefficient in R (Bland's rule), or -1 if there is none.
int Simplex::findEnteringColumn(const Row &R) const {
  int Best = -1;
  for (unsigned C = 0; C < Columns.size(); ++C)
    if (R.Coeffs[C] > 0 && (Best < 0 || Columns[C] < Columns[Best]))
      Best = C;
  return Best;
}

void Simplex::findFeasibleVertex() {
  while (!HasOverflowed) {
    const Row *Negative = nullptr;
    for (const Row &R : Rows)
      if (R.Constant < 0 && (!Negative || R.Basic < Negative->Basic))
        Negative = &R;
    if (!Negative)
      return;
    const int C = findEnteringColumn(*Negative);
    IsEmpty = C < 0;
    if (IsEmpty)
      return;
    pivot(Negative - Rows.data(), C, nullptr);
  }
}

std::optional<Int> Simplex::maximize(const TermList &Terms, Int Cutoff) {
  if (IsEmpty || HasOverflowed)
    return std::nullopt;
  Row Objective;
  Objective.Coeffs.resize(Columns.size());
  Int Least = 0;
  for (const Term &T : Terms) {
    assert(has(T.S) && "unknown symbol");
    const unsigned I = indexOf(T.S);
    if (std::abs(T.Coeff) > MaxInRow / Objective.Divisor)
      return std::nullopt;
    Least += T.Coeff * Symbols[I].Bounds.Lo;
    if (const auto *C = llvm::find(Columns, I); C != Columns.end())
      Objective.Coeffs[C - Columns.begin()] += T.Coeff * Objective.Divisor;
    else
      addTo(Objective, T.Coeff * Objective.Divisor,
            *llvm::find_if(Rows, [&](const Row &R) { return R.Basic == I; }));
  }
  for (int C; !HasOverflowed && (C = findEnteringColumn(Objective)) >= 0;) {
    if (Objective.Divisor == 1 && Least + Objective.Constant > Cutoff)
      return std::nullopt;
    const Row *Leaving = nullptr;
    for (const Row &R : Rows) {
      if (R.Coeffs[C] >= 0)
        continue;
      const Int Sooner = Leaving ? R.Constant * Leaving->Coeffs[C] -
                                       Leaving->Constant * R.Coeffs[C]
                                 : 1;
      if (Sooner > 0 || (!Sooner && R.Basic < Leaving->Basic))
        Leaving = &R;
    }
    if (!Leaving)
      return std::nullopt;
    pivot(Leaving - Rows.data(), C, &Objective);
  }
  if (HasOverflowed)
    return std::nullopt;
  return Least + (Objective.Divisor == 1
                      ? Objective.Constant
                      : floorDiv(Objective.Constant, Objective.Divisor));
}

} // namespace transver::linear
