//===- Simplex.cpp - Exact linear programming -----------------------------===//

#include "analysis/numeric/Simplex.h"
#include "llvm/ADT/STLExtras.h"
#include <numeric>
#include <utility>

namespace transver::linear {

// These limits ensure that the sum of two products of tableau entries does not
// overflow.
constexpr int64_t MaxInRow = int64_t(1) << 30;
constexpr Int MaxConstantInRow = Int(1) << 95;

Simplex::Simplex(std::vector<Bounded> All, llvm::ArrayRef<Relation> Relations)
    : Symbols(std::move(All)), Columns(Symbols.size()) {
  std::iota(Columns.begin(), Columns.end(), 0);
  Rows.reserve(Symbols.size() + 2 * Relations.size());
  for (const Bounded &B : Symbols)
    addRow({{B.S, 1}}, -1, B.Is.Hi);
  for (const Relation &R : Relations) {
    if (R.Is.Lo > -Infinite)
      addRow(R.Of, 1, -R.Is.Lo);
    if (R.Is.Hi < Infinite)
      addRow(R.Of, -1, R.Is.Hi);
  }
  findCorner();
}

unsigned Simplex::indexOf(Symbol S) const {
  const auto At =
      llvm::partition_point(Symbols, [&](const Bounded &B) { return B.S < S; });
  return At != Symbols.end() && At->S == S ? At - Symbols.begin()
                                           : Symbols.size();
}

/// Adds the constraint Sign * Terms + Constant >= 0. Must precede the first
/// pivot.
void Simplex::addRow(const Terms &Of, int64_t Sign, Int Constant) {
  Row New;
  New.Times.resize(Symbols.size());
  New.Unknown = Symbols.size() + Rows.size();
  for (const Term &T : Of) {
    const unsigned I = indexOf(T.S);
    New.Times[I] = Sign * T.Times;
    Constant += New.Times[I] * Symbols[I].Is.Lo;
    IsBroken |= std::abs(T.Times) > MaxInRow;
  }
  New.Constant = Constant;
  IsBroken |= magnitude(Constant) > MaxConstantInRow;
  Rows.push_back(std::move(New));
}

/// Adds Factor / To.Divisor times the basic variable of Other to the right-hand
/// side of To.
void Simplex::addTo(Row &To, int64_t Times, const Row &Other) {
  if (IsBroken)
    return;
  To.Divisor *= Other.Divisor;
  To.Constant = To.Constant * Other.Divisor + Other.Constant * Times;
  int64_t *const Own = To.Times.data();
  const int64_t *const Added = Other.Times.data(), Scale = Other.Divisor;
  uint64_t Bits = To.Divisor; // bitwise or of all entries
  for (size_t C = 0, Count = Columns.size(); C < Count; ++C) {
    Own[C] = Own[C] * Scale + Added[C] * Times;
    Bits |= std::abs(Own[C]);
  }
  int64_t Common = To.Divisor;
  for (unsigned C = 0; Common > 1 && C < Columns.size(); ++C)
    Common = std::gcd(Common, To.Times[C]);
  if (Common > 1)
    Common = std::gcd(Common, static_cast<int64_t>(To.Constant % Common));
  if (Common > 1) {
    To.Divisor /= Common;
    To.Constant /= Common;
    for (int64_t &Each : To.Times)
      Each /= Common;
  }
  IsBroken = (Common > 1 ? Bits / Common : Bits) > MaxInRow ||
             magnitude(To.Constant) > MaxConstantInRow;
}

void Simplex::pivot(unsigned R, unsigned C, Row *Goal) {
  Row &Solved = Rows[R];
  const int64_t Sign = Solved.Times[C] > 0 ? 1 : -1;
  const int64_t Before = std::exchange(Solved.Divisor, Sign * Solved.Times[C]);
  Solved.Constant *= -Sign;
  for (int64_t &Each : Solved.Times)
    Each *= -Sign;
  Solved.Times[C] = Sign * Before;
  std::swap(Solved.Unknown, Columns[C]);
  const auto PutInto = [&](Row &Other) {
    if (&Other != &Solved && Other.Times[C])
      addTo(Other, std::exchange(Other.Times[C], 0), Solved);
  };
  llvm::for_each(Rows, PutInto);
  if (Goal)
    PutInto(*Goal);
}

/// Returns the column of the lowest-numbered variable that has a positive
/// coefficient in R (Bland's rule), or -1 if there is none.
int Simplex::firstRising(const Row &Of) const {
  int Best = -1;
  for (unsigned C = 0; C < Columns.size(); ++C)
    if (Of.Times[C] > 0 && (Best < 0 || Columns[C] < Columns[Best]))
      Best = C;
  return Best;
}

void Simplex::findCorner() {
  while (!IsBroken) {
    const Row *Negative = nullptr;
    for (const Row &R : Rows)
      if (R.Constant < 0 && (!Negative || R.Unknown < Negative->Unknown))
        Negative = &R;
    if (!Negative)
      return;
    const int C = firstRising(*Negative);
    IsEmpty = C < 0;
    if (IsEmpty)
      return;
    pivot(Negative - Rows.data(), C, nullptr);
  }
}

std::optional<Int> Simplex::most(const Terms &Of, Int Enough) {
  if (IsEmpty || IsBroken)
    return std::nullopt;
  Row Goal;
  Goal.Times.resize(Columns.size());
  Int Least = 0;
  for (const Term &T : Of) {
    const unsigned I = indexOf(T.S);
    if (std::abs(T.Times) > MaxInRow / Goal.Divisor)
      return std::nullopt;
    Least += T.Times * Symbols[I].Is.Lo;
    if (const auto *C = llvm::find(Columns, I); C != Columns.end())
      Goal.Times[C - Columns.begin()] += T.Times * Goal.Divisor;
    else
      addTo(Goal, T.Times * Goal.Divisor,
            *llvm::find_if(Rows, [&](const Row &R) { return R.Unknown == I; }));
  }
  for (int C; !IsBroken && (C = firstRising(Goal)) >= 0;) {
    if (Goal.Divisor == 1 && Least + Goal.Constant > Enough)
      return std::nullopt;
    const Row *Tight = nullptr;
    for (const Row &R : Rows) {
      if (R.Times[C] >= 0)
        continue;
      const Int Sooner =
          Tight ? R.Constant * Tight->Times[C] - Tight->Constant * R.Times[C]
                : 1;
      if (Sooner > 0 || (!Sooner && R.Unknown < Tight->Unknown))
        Tight = &R;
    }
    if (!Tight)
      return std::nullopt;
    pivot(Tight - Rows.data(), C, &Goal);
  }
  if (IsBroken)
    return std::nullopt;
  return Least + (Goal.Divisor == 1 ? Goal.Constant
                                    : floorOf(Goal.Constant, Goal.Divisor));
}

} // namespace transver::linear
