//===- Equalities.cpp - Inferring linear equalities -----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/inference/Equalities.h"
#include <map>
#include <optional>

using namespace llvm;

namespace transver {
namespace {

constexpr uint64_t Prime = (1ull << 61) - 1;
using Row = std::vector<uint64_t>;

uint64_t times(uint64_t A, uint64_t B) {
  const auto Product = static_cast<unsigned __int128>(A) * B;
  return (uint64_t(Product & Prime) + uint64_t(Product >> 61)) % Prime;
}

uint64_t inverse(uint64_t A) {
  uint64_t Result = 1;
  for (uint64_t Power = Prime - 2; Power; Power /= 2, A = times(A, A))
    if (Power % 2)
      Result = times(Result, A);
  return Result;
}

/// Subtracts a multiple of the row \p By from the row \p From, so that \p From
/// has 0 in the column \p Pivot. \p By must have 1 in that column.
void eliminate(Row &From, const Row &By, size_t Pivot) {
  if (const uint64_t Factor = From[Pivot])
    for (size_t I = Pivot; I < From.size(); ++I)
      From[I] = (From[I] + Prime - times(Factor, By[I])) % Prime;
}

/// Expresses \p Factor times the column \p Of as a sum of pivot columns.
/// Returns nothing if a coefficient is too large.
std::optional<Formula> sumFor(size_t Of, uint64_t Factor,
                              const std::map<size_t, Row> &Basis,
                              ArrayRef<Formula> Columns) {
  Formula Sum;
  for (const auto &[Pivot, Its] : reverse(Basis)) {
    const uint64_t Rest = times(Its[Of], Factor);
    const int64_t Coefficient =
        Rest > Prime / 2 ? int64_t(Rest - Prime) : int64_t(Rest);
    if (std::abs(Coefficient) > (Columns[Pivot].is(1) ? 1 << 28 : 100))
      return {};
    Sum = Sum + Coefficient * Columns[Pivot];
  }
  return Sum;
}

} // namespace

std::vector<Formula> equalities(ArrayRef<Formula> Columns, size_t First,
                                ArrayRef<const Sample *> Samples) {
  // The rows of the sample matrix in reduced row echelon form, indexed by their
  // pivot column.
  std::map<size_t, Row> Basis;
  for (const Sample *S : Samples) {
    Row New;
    for (const Formula &Column : Columns)
      New.push_back(uint64_t((Column.in(*S) % Number(Prime) + Prime) % Prime));
    for (const auto &[Pivot, Its] : Basis)
      eliminate(New, Its, Pivot);
    const size_t Pivot =
        find_if(New, [](uint64_t V) { return V != 0; }) - New.begin();
    if (Pivot == New.size())
      continue;
    const uint64_t Scale = inverse(New[Pivot]);
    for (uint64_t &V : New)
      V = times(V, Scale);
    for (auto &Other : Basis)
      eliminate(Other.second, New, Pivot);
    Basis[Pivot] = std::move(New);
    if (Basis.size() == Columns.size())
      break;
  }
  std::vector<Formula> Found;
  for (size_t I = First; I < Columns.size() && !Samples.empty(); ++I)
    for (uint64_t Factor = 1; Factor <= 16 && !Basis.count(I); ++Factor)
      if (const std::optional<Formula> Sum =
              sumFor(I, Factor, Basis, Columns)) {
        Found.emplace_back(Formula::Op::Equal, Factor * Columns[I], *Sum);
        break;
      }
  return Found;
}

} // namespace transver
