//===- Linear.cpp - Linear expressions and intervals ----------------------===//

#include "analysis/numeric/Linear.h"
#include <numeric>
#include <utility>

namespace transver::linear {

static thread_local bool Overflowed = false;

bool hasOverflowed() { return Overflowed; }

/// Returns A + B * Factor. If the magnitude of the result exceeds Max, records
/// an overflow and returns an arbitrary nonzero value.
static Int sumUpTo(Int Most, Int A, Int B, int64_t Times) {
  if (Times == 1 || Times == -1 || !Times ||
      magnitude(B) <= Most / magnitude(Times))
    if (const Int Sum = A + B * Times; magnitude(Sum) <= Most)
      return Sum;
  Overflowed = true;
  return 1;
}

int64_t Linear::factorOf(Symbol S) const {
  for (const Term &T : Of)
    if (T.S == S)
      return T.Times;
  return 0;
}

int64_t Linear::divisor() const {
  int64_t Common = 0;
  for (const Term &T : Of)
    Common = std::gcd(Common, T.Times);
  return Common;
}

int64_t Linear::largestFactor() const {
  int64_t Most = 0;
  for (const Term &T : Of)
    Most = std::max(Most, std::abs(T.Times));
  return Most;
}

Linear Linear::dividedBy(int64_t N) const {
  Linear Part(Of, Constant / N);
  for (Term &T : Part.Of)
    T.Times /= N;
  return Part;
}

Linear &Linear::add(const Linear &L, int64_t Times) {
  constexpr Int MaxTimes = Int(1) << 44, MaxConstant = Int(1) << 112;
  Constant = sumUpTo(MaxConstant, Constant, L.Constant, Times);
  if (L.Of.empty() || !Times)
    return *this;
  Terms Sum;
  const Term *Own = Of.begin();
  for (const Term &T : L.Of) {
    while (Own != Of.end() && Own->S < T.S)
      Sum.push_back(*Own++);
    const int64_t Before = Own != Of.end() && Own->S == T.S ? Own++->Times : 0;
    if (const Int Now = sumUpTo(MaxTimes, Before, T.Times, Times))
      Sum.push_back({T.S, static_cast<int64_t>(Now)});
  }
  Sum.append(Own, std::as_const(Of).end());
  Of = std::move(Sum);
  return *this;
}

void Linear::replace(Symbol S, const Linear &By) {
  if (const int64_t Times = factorOf(S))
    add(symbol(S), -Times).add(By, Times);
}

} // namespace transver::linear
