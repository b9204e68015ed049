//===- Term.cpp - Symbolic integers and conditions ------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/loops/term/Term.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/Hashing.h"
#include "llvm/Support/MathExtras.h"
#include <deque>
#include <unordered_map>

using namespace llvm;

namespace transver::loops {
namespace {

std::deque<Term> Terms;
std::unordered_multimap<size_t, Ref> TermsByHash;

Int gcd(Int A, Int B) { return B ? gcd(B, A % B) : magnitude(A); }
Int modulo(Int N, Int By) { return N - floorOf(N, By) * By; }

/// Weakens a lower bound whose magnitude is too large for exact arithmetic.
Int lowerBound(Int N) {
  return N <= -Unbounded / 2 ? -Unbounded : std::min(N, Unbounded / 4);
}
Int upperBound(Int N) { return -lowerBound(-N); }

Int limitedProduct(Int A, Int B) {
  if (A && magnitude(B) > Unbounded / magnitude(A))
    return (A < 0) == (B < 0) ? Unbounded : -Unbounded;
  return A * B;
}

/// Returns the hash-consed term that is structurally equal to \p T, creating it
/// if necessary. The bounds T.Low and T.High must already be set.
Ref unique(Term T) {
  if (!isCondition(&T) && T.Kind != Op::Sum && T.Low == T.High)
    return number(T.Low);
  hash_code Hash = hash_combine(T.Kind, uint64_t(T.Constant), T.Type.Bits);
  for (const auto &[Part, Factor] : T.Parts)
    Hash = hash_combine(Hash, Part->Id, uint64_t(Factor));
  for (Ref Each : T.Operands)
    Hash = hash_combine(Hash, Each->Id);
  for (const auto &[Same, Known] : make_range(TermsByHash.equal_range(Hash)))
    if (Known->Kind == T.Kind && Known->Constant == T.Constant &&
        Known->Parts == T.Parts && Known->Operands == T.Operands &&
        Known->Type.Bits == T.Type.Bits &&
        Known->Type.IsSigned == T.Type.IsSigned)
      return Known;
  const auto Include = [&](Ref Each) {
    T.Size = std::min(T.Size + Each->Size, 10000u);
  };
  for_each(make_first_range(T.Parts), Include);
  for_each(T.Operands, Include);
  T.Id = Terms.size();
  Terms.push_back(std::move(T));
  TermsByHash.emplace(Hash, &Terms.back());
  return &Terms.back();
}

Ref node(Op Kind, std::vector<Ref> Operands, Int Low = 0, Int High = 1,
         Int Constant = 0, IntType Type = {0, false}) {
  Term T;
  T.Kind = Kind;
  T.Operands = std::move(Operands);
  T.Low = lowerBound(Low);
  T.High = upperBound(High);
  T.Constant = Constant;
  T.Type = Type;
  return unique(std::move(T));
}

Ref sum(Int Constant, std::vector<std::pair<Ref, Int>> Parts) {
  if (!Constant && Parts.size() == 1 && Parts[0].second == 1)
    return Parts[0].first;
  Term T;
  T.Constant = T.Low = T.High = Constant;
  bool HasLow = true, HasHigh = true;
  for (const auto &[Part, Factor] : Parts) {
    const Int A = limitedProduct(Part->Low, Factor),
              B = limitedProduct(Part->High, Factor);
    HasLow &= std::min(A, B) > -Unbounded;
    HasHigh &= std::max(A, B) < Unbounded;
    T.Low += std::min(A, B);
    T.High += std::max(A, B);
  }
  T.Low = HasLow ? lowerBound(T.Low) : -Unbounded;
  T.High = HasHigh ? upperBound(T.High) : Unbounded;
  T.Parts = std::move(Parts);
  return unique(std::move(T));
}

Ref product(Ref A, Ref B) {
  if (A->Id > B->Id)
    std::swap(A, B);
  const auto [Low, High] = std::minmax(
      {limitedProduct(A->Low, B->Low), limitedProduct(A->Low, B->High),
       limitedProduct(A->High, B->Low), limitedProduct(A->High, B->High)});
  return node(Op::Product, {A, B}, Low, High);
}

/// Builds the normal form of `T <= 0` or `T == 0`.
Ref compare(Op Kind, Ref T) {
  const bool IsEqual = Kind == Op::Zero;
  if (T->Low > 0 || (IsEqual && T->High < 0))
    return truth(false);
  if (T->High <= 0 && (!IsEqual || T->Low == 0))
    return truth(true);
  auto Parts = partsOf(T);
  Int Constant = constantOf(T), Common = 0;
  // `(c ? 1 : 0) != 0` is `c`.
  if (const auto [Only, Factor] = Parts[0];
      Parts.size() == 1 && Only->Kind == Op::Choice && Only->Size < 2000 &&
      ((*Only)[1]->isConstant() || (*Only)[2]->isConstant()))
    return choice((*Only)[0],
                  compare(Kind, add(times((*Only)[1], Factor), Constant)),
                  compare(Kind, add(times((*Only)[2], Factor), Constant)));
  // `(size_t)(n - 1) == 0` is `n == 1`.
  if (IsEqual && T->Kind == Op::Wrap && !T->Type.IsSigned)
    if (const Ref N = add((*T)[0], -constantOf((*T)[0]));
        N->Low >= 0 && N->High <= T->High)
      return equal(N, number(modulo(-constantOf((*T)[0]), T->High + 1)));
  for (const auto &Part : Parts)
    Common = gcd(Common, Part.second);
  if (IsEqual && Constant % Common)
    return truth(false);
  Constant = -floorOf(-Constant, Common);
  if (IsEqual && Parts[0].second < 0) {
    Common = -Common;
    Constant = -Constant;
  }
  for (auto &Part : Parts)
    Part.second /= Common;
  T = sum(Constant, std::move(Parts));
  // `1 << n <= 100` is `n <= 6`.
  if (const auto [Only, Factor] = partsOf(T)[0];
      !IsEqual && Only->Kind == Op::Power && partsOf(T).size() == 1) {
    const Int Limit = Factor > 0 ? -constantOf(T) : constantOf(T) - 1;
    const Ref IsBelow = atMost((*Only)[0], number(Log2_64(Limit)));
    return Factor > 0 ? IsBelow : negate(IsBelow);
  }
  // For nonnegative n, `n <= 0` is normalized to `n == 0`.
  if (!IsEqual && T->Low == 0)
    return compare(Op::Zero, T);
  if (!IsEqual && T->High == 1)
    return negate(compare(Op::Zero, add(T, -1)));
  return node(Kind, {T});
}

/// Builds a simplified conjunction or disjunction.
Ref junction(Op Kind, ArrayRef<Ref> Conditions) {
  const Op Other = Kind == Op::All ? Op::Any : Op::All;
  std::vector<Ref> Own;
  SmallDenseSet<Ref, 8> Seen;
  for (Ref C : Conditions) {
    if (C->Kind == Other && C->Operands.empty())
      return C;
    for (Ref Each : C->Kind == Kind ? ArrayRef<Ref>(C->Operands) : C)
      if (Seen.insert(Each).second)
        Own.push_back(Each);
  }
  if (Own.size() == 1)
    return Own[0];
  for (Ref &C : Own) {
    if (Seen.count(negate(C)))
      return truth(Kind == Op::Any);
    if (C->Kind != Other)
      continue;
    // `a || (a && b)` is `a`, and `a || (!a && b)` is `a || b`.
    std::vector<Ref> Rest = C->Operands;
    erase_if(Rest, [&](Ref Each) { return Seen.count(negate(Each)); });
    const bool IsAbsorbed =
        any_of(Rest, [&](Ref Each) { return Seen.count(Each); });
    if (IsAbsorbed || Rest.size() < C->Operands.size()) {
      C = IsAbsorbed ? truth(Kind == Op::All) : junction(Other, Rest);
      return junction(Kind, Own);
    }
  }
  return node(Kind, std::move(Own));
}

Ref rebuild(Ref T, ArrayRef<Ref> O) {
  switch (T->Kind) {
  case Op::Choice:
    return choice(O[0], O[1], O[2]);
  case Op::Wrap:
    return wrap(O[0], T->Type);
  case Op::Product:
    return multiply(O[0], O[1]);
  case Op::Floor:
    return floorOf(O[0], T->Constant);
  case Op::Power:
    return power(O[0]);
  case Op::AtMost:
  case Op::Zero:
    return compare(T->Kind, O[0]);
  case Op::Not:
    return negate(O[0]);
  case Op::All:
  case Op::Any:
    return junction(T->Kind, O);
  default:
    return operation(T->Kind, O[0], O[1]);
  }
}

Ref rewrite(Ref T, function_ref<Ref(Ref)> Instead, DenseMap<Ref, Ref> &Done) {
  if (Ref Known = Done.lookup(T))
    return Known;
  Ref New = Instead(T);
  if (New && New != T) {
    New = rewrite(New, Instead, Done);
  } else if (T->Kind == Op::Sum) {
    New = number(T->Constant);
    for (const auto &[Part, Factor] : T->Parts)
      New = add(New, times(rewrite(Part, Instead, Done), Factor));
  } else {
    std::vector<Ref> Operands;
    for (Ref Each : T->Operands)
      Operands.push_back(rewrite(Each, Instead, Done));
    New = Operands == T->Operands ? T : rebuild(T, Operands);
  }
  return Done[T] = New;
}

Ref fresh(Op Kind, Int Low, Int High) {
  Term &T = Terms.emplace_back();
  T.Kind = Kind;
  T.Id = Terms.size() - 1;
  T.Low = Low;
  T.High = High;
  return &T;
}

} // namespace

Int floorOf(Int N, Int By) { return N / By - (N % By < 0); }

std::string decimal(Int N) {
  if (N < 0)
    return "-" + decimal(-N);
  return (N > 9 ? decimal(N / 10) : "") + char('0' + N % 10);
}

Ref symbol(Int Low, Int High) {
  return Low == High ? number(Low) : fresh(Op::Symbol, Low, High);
}

Ref flag() { return fresh(Op::Flag, 0, 1); }

Ref number(Int N) { return sum(N, {}); }

std::vector<std::pair<Ref, Int>> partsOf(Ref A) {
  return A->Kind == Op::Sum ? A->Parts : decltype(A->Parts){{A, 1}};
}

Int factorOf(Ref Part, Ref In) {
  for (const auto &[Each, Factor] : partsOf(In))
    if (Each == Part)
      return Factor;
  return 0;
}

Ref add(Ref A, Ref B) {
  auto Parts = partsOf(A);
  for (const auto &[Part, Factor] : partsOf(B)) {
    const unsigned Id = Part->Id;
    auto At = partition_point(Parts, [&](auto &P) { return P.first->Id < Id; });
    if (At == Parts.end() || At->first != Part)
      Parts.insert(At, {Part, Factor});
    else if (!(At->second += Factor))
      Parts.erase(At);
  }
  return sum(constantOf(A) + constantOf(B), std::move(Parts));
}

Ref times(Ref A, Int Factor) {
  if (!Factor)
    return number(0);
  auto Parts = partsOf(A);
  const Int Constant = limitedProduct(constantOf(A), Factor);
  bool IsExact = magnitude(Constant) < Unbounded;
  for (auto &Part : Parts) {
    Part.second = limitedProduct(Part.second, Factor);
    IsExact &= magnitude(Part.second) < Unbounded;
  }
  return IsExact ? sum(Constant, std::move(Parts)) : product(A, number(Factor));
}

Ref multiply(Ref A, Ref B) {
  if (A->isConstant())
    return times(B, A->Constant);
  return B->isConstant() ? times(A, B->Constant) : product(A, B);
}

/// Returns a syntactically evident divisor of all values of \p A, or 0 if A is 0.
static Int divisorOf(Ref A) {
  Int Common = magnitude(constantOf(A));
  for (const auto &[Part, Factor] : partsOf(A)) {
    const Int Own = Part->Kind == Op::Choice && Part->Size < 2000
                        ? gcd(divisorOf((*Part)[1]), divisorOf((*Part)[2]))
                        : 1;
    Common = gcd(Common, limitedProduct(Own, Factor) % Unbounded ? Own * Factor
                                                                 : Factor);
  }
  return Common;
}

/// Returns A / By. \p By must divide divisorOf(A).
static Ref dividedBy(Ref A, Int By) {
  Ref Result = number(constantOf(A) / By);
  for (const auto &[Part, Factor] : partsOf(A))
    Result =
        add(Result,
            Factor % By == 0
                ? times(Part, Factor / By)
                : choice((*Part)[0], dividedBy(times((*Part)[1], Factor), By),
                         dividedBy(times((*Part)[2], Factor), By)));
  return Result;
}

Ref operation(Op Kind, Ref A, Ref B) {
  const bool IsConstant = A->isConstant() && B->isConstant();
  const Int X = A->Constant, Y = B->Constant;
  const Int Max = std::max(magnitude(A->Low), magnitude(A->High));
  if (Kind == Op::Quotient) {
    if (B->isConstant() && Y && divisorOf(A) % Y == 0)
      return dividedBy(A, Y);
    if (B->isConstant() && Y > 0 && Max < Unbounded)
      return node(Kind, {A, B}, A->Low / Y, A->High / Y);
    return node(Kind, {A, B}, A->Low >= 0 && B->Low >= 0 ? 0 : -Max, Max);
  }
  if (Kind == Op::Remainder) {
    if (IsConstant && Y)
      return number(X % Y);
    const Int Limit = std::min(
        Max, std::max({magnitude(B->Low), magnitude(B->High), Int(1)}) - 1);
    return node(Kind, {A, B}, A->Low >= 0 ? 0 : -Limit, Limit);
  }
  if (IsConstant)
    return number(Kind == Op::BitAnd  ? X & Y
                  : Kind == Op::BitOr ? X | Y
                                      : X ^ Y);
  if (A->isConstant())
    return operation(Kind, B, A);
  if (B->isConstant() && !Y)
    return Kind == Op::BitAnd ? B : A;
  if (Kind == Op::BitAnd) {
    if (B->isConstant() && !(Y & (Y + 1)) && A->Low >= 0 && A->High <= Y)
      return A;
    return node(Kind, {A, B}, 0,
                A->Low >= 0 ? std::min(A->High, B->High) : B->High);
  }
  Int Ones = 1;
  while (Ones < std::max(A->High, B->High))
    Ones = 2 * Ones + 1;
  return node(Kind, {A, B}, 0, std::min(Ones, A->High + B->High));
}

Ref floorOf(Ref A, Int By) {
  if (divisorOf(A) % By == 0)
    return dividedBy(A, By);
  const auto Of = [&](Int N) {
    return magnitude(N) < Unbounded ? floorOf(N, By) : N;
  };
  return node(Op::Floor, {A}, Of(A->Low), Of(A->High), By);
}

Ref power(Ref Exponent) {
  const auto Of = [](Int N) { return powerOfTwo(std::clamp<Int>(N, 0, 63)); };
  return node(Op::Power, {Exponent}, Of(Exponent->Low), Of(Exponent->High));
}

Ref wrap(Ref A, IntType Type) {
  const Int Period = powerOfTwo(Type.Bits);
  if (A->Low >= Type.min() && A->High <= Type.max())
    return A;
  // Wrapping depends only on the operand modulo 2^Bits, so inner wraps to types
  // that are at least as wide can be dropped.
  Ref Plain = number(modulo(constantOf(A) + Period / 2, Period) - Period / 2);
  for (const auto &[Part, Factor] : partsOf(A))
    Plain =
        add(Plain, times(Part->Kind == Op::Wrap && Part->Type.Bits >= Type.Bits
                             ? (*Part)[0]
                             : Part,
                         Factor));
  const Int Turns = floorOf(Plain->Low - Type.min(), Period);
  if (Plain->Low > -Unbounded && Plain->High < Unbounded &&
      Turns == floorOf(Plain->High - Type.min(), Period))
    return add(Plain, -Turns * Period);
  return node(Op::Wrap, {Plain}, Type.min(), Type.max(), 0, Type);
}

Ref choice(Ref If, Ref Then, Ref Else) {
  if (isTrue(If) || Then == Else)
    return Then;
  if (isFalse(If))
    return Else;
  if (isCondition(Then)) {
    if (isTrue(Then) || isTrue(Else))
      return isTrue(Then) ? any({If, Else}) : any({negate(If), Then});
    return any({all({If, Then}), all({negate(If), Else})});
  }
  // Rewrite `c ? i + 1 : i` to `i + (c ? 1 : 0)`, which exposes the step.
  auto Common = partsOf(Then);
  erase_if(Common,
           [&](auto &P) { return factorOf(P.first, Else) != P.second; });
  if (!Common.empty()) {
    const Ref Both = sum(0, std::move(Common));
    return add(Both, choice(If, subtract(Then, Both), subtract(Else, Both)));
  }
  return node(Op::Choice, {If, Then, Else}, std::min(Then->Low, Else->Low),
              std::max(Then->High, Else->High));
}

Ref truth(bool Holds) {
  static const Ref Both[] = {node(Op::Any, {}), node(Op::All, {})};
  return Both[Holds];
}

Ref atMost(Ref A, Ref B) { return compare(Op::AtMost, subtract(A, B)); }
Ref equal(Ref A, Ref B) { return compare(Op::Zero, subtract(A, B)); }
Ref all(ArrayRef<Ref> Conditions) { return junction(Op::All, Conditions); }
Ref any(ArrayRef<Ref> Conditions) { return junction(Op::Any, Conditions); }

Ref negate(Ref C) {
  static DenseMap<Ref, Ref> Known;
  if (Ref Other = Known.lookup(C))
    return Other;
  Ref Other;
  if (C->Kind == Op::AtMost) {
    Other = node(Op::AtMost, {add(times((*C)[0], -1), 1)});
  } else if (C->Kind == Op::All || C->Kind == Op::Any) {
    std::vector<Ref> Each;
    transform(C->Operands, std::back_inserter(Each), negate);
    Other = node(C->Kind == Op::All ? Op::Any : Op::All, std::move(Each));
  } else {
    Other = C->Kind == Op::Not ? (*C)[0] : node(Op::Not, {C});
  }
  Known[Other] = C;
  return Known[C] = Other;
}

std::vector<Ref> conjuncts(Ref C) {
  return C->Kind == Op::All ? C->Operands : std::vector<Ref>{C};
}

Ref rewrite(Ref T, function_ref<Ref(Ref)> Instead) {
  DenseMap<Ref, Ref> Done;
  return rewrite(T, Instead, Done);
}

Ref substitute(Ref T, DenseMap<Ref, Ref> &Values) {
  return rewrite(T, [](Ref) -> Ref { return nullptr; }, Values);
}

Ref withoutWraps(Ref T) {
  static DenseMap<Ref, Ref> Done;
  return rewrite(
      T, [](Ref Each) { return Each->Kind == Op::Wrap ? (*Each)[0] : nullptr; },
      Done);
}

void visit(ArrayRef<Ref> Roots, function_ref<void(Ref)> Visit) {
  DenseSet<Ref> Seen;
  SmallVector<Ref> Left;
  const auto Reach = [&](Ref Each) {
    if (Seen.insert(Each).second)
      Left.push_back(Each);
  };
  for_each(Roots, Reach);
  while (!Left.empty()) {
    const Ref Next = Left.pop_back_val();
    Visit(Next);
    for_each(Next->Operands, Reach);
    for_each(make_first_range(Next->Parts), Reach);
  }
}

Ref axiomOf(Ref T) {
  if (T->Axiom)
    return T->Axiom;
  if (T->Operands.size() != 2 || isCondition(T))
    return truth(true);
  const Ref A = (*T)[0], B = (*T)[1], Zero = number(0);
  const Ref IsNatural = all({atMost(Zero, A), less(Zero, B)});
  switch (T->Kind) {
  case Op::Product:
    if (A->Kind == Op::Power || B->Kind == Op::Power)
      return truth(true);
    return all({implies(any({isZero(A), isZero(B)}), isZero(T)),
                implies(IsNatural, atMost(A, T)),
                implies(all({less(Zero, A), atMost(Zero, B)}), atMost(B, T)),
                implies(equal(A, number(1)), equal(T, B)),
                implies(equal(B, number(1)), equal(T, A))});
  case Op::Quotient:
    return implies(IsNatural,
                   all({atMost(Zero, T), atMost(T, A),
                        implies(less(number(1), B), atMost(times(T, 2), A)),
                        implies(atMost(B, A), less(Zero, T))}));
  case Op::Remainder:
    return all({implies(less(Zero, B), less(T, B)),
                implies(IsNatural, all({atMost(Zero, T), atMost(T, A)}))});
  case Op::BitAnd:
    return all({implies(atMost(Zero, A), atMost(T, A)), atMost(T, B)});
  case Op::BitOr:
    return all({atMost(A, T), atMost(B, T), atMost(T, add(A, B))});
  default:
    return atMost(T, add(A, B));
  }
}

} // namespace transver::loops
