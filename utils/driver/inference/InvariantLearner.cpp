//===- InvariantLearner.cpp - Learning invariants from states -------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/inference/InvariantLearner.h"
#include "driver/inference/Equalities.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver {

using Op = Formula::Op;
using Role = Term::Role;

/// The number of variables for which pairwise relations are tried.
constexpr size_t MaxPaired = 8;
/// The maximum number of constants c that are tried for one inequality `Left >=
/// Right + c`. An inequality that is refuted this often probably concerns a
/// counter that keeps growing.
constexpr size_t MaxTries = 5;

bool InvariantLearner::has(const Formula &F, bool Term::*Trait) const {
  bool Has = false;
  F.forEachTerm(
      [&](const Formula &Leaf) { Has |= P.Terms[Leaf.number()].*Trait; });
  return Has;
}

bool InvariantLearner::isWanted(const Formula &F) const {
  // An invariant must mention a value that the loop modifies, because the
  // others are not havocked and need no invariant.
  if (!ForRecurrentSet)
    return has(F, &Term::Changes);
  bool IsExpressible = true;
  F.forEachTerm([&](const Formula &Leaf) {
    IsExpressible &=
        Leaf.op() == Op::Now && !P.Terms[Leaf.number()].Source.empty();
  });
  return IsExpressible;
}

void InvariantLearner::addCompared() {
  for (unsigned I = 0; I < P.Terms.size(); ++I)
    if (P.Terms[I].Is == Role::Condition)
      Compared.Atoms.insert(Compared.Atoms.end(),
                            {P.now(I), negation(P.now(I))});
  for (const Comparison &C : P.Comparisons) {
    Compared.Atoms.insert(Compared.Atoms.end(),
                          {P.formula(C), negation(P.formula(C))});
    if (P.now(C.Left).op() != Op::Constant &&
        P.now(C.Right).op() != Op::Constant)
      Compared.Bounds.insert(
          Compared.Bounds.end(),
          {{P.now(C.Left), P.now(C.Right)}, {P.now(C.Right), P.now(C.Left)}});
  }
}

void InvariantLearner::addOfOne(unsigned I) {
  const Formula V = Formula::now(I), Old = Formula::atEntry(I);
  const Term &T = P.Terms[I];
  const bool HasOld = P.Is != CutPoint::Kind::Result || !T.Source.empty();
  if (HasOld)
    Monotone.Atoms.emplace_back(Op::Equal, V, Old);
  if (T.Is == Role::Object || T.Is == Role::Turns)
    return;
  if (HasOld)
    Monotone.Atoms.insert(Monotone.Atoms.end(),
                          {{Op::AtLeast, V, Old}, {Op::AtMost, V, Old}});
  OfOne.Bounds.insert(OfOne.Bounds.end(), {{V, 0}, {0, V}});
  if (T.Is == Role::Side)
    return;
  Family &Bits = ForRecurrentSet ? Monotone : OfTwo;
  for (Number Mask : {1, 3, 7}) {
    for (Number Rest = 0; Rest <= Mask; ++Rest)
      Bits.Atoms.emplace_back(Op::Equal, Formula(Op::Mask, V, Mask), Rest);
    Bits.Atoms.emplace_back(Op::Equal, Formula(Op::Mask, V - Old, Mask), 0);
  }
  // A larger power of two in the program may be the stride of the variable.
  for (const Number C : reverse(Constants))
    if (!ForRecurrentSet && C > 8 && C < INT32_MAX && isPowerOf2_64(C))
      Bits.Atoms.emplace_back(Op::Equal, Formula(Op::Mask, V, C - 1), 0);
}

void InvariantLearner::addOfTwo(unsigned I, unsigned J) {
  const Formula V = Formula::now(I), U = Formula::now(J);
  OfTwo.Bounds.insert(OfTwo.Bounds.end(), {{V, U}, {U, V}});
  if (!P.Terms[I].Changes || !P.Terms[J].Changes)
    return;
  const Formula DV = V - Formula::atEntry(I), DU = U - Formula::atEntry(J);
  for (Op K : {Op::Equal, Op::AtMost, Op::AtLeast})
    OfTwo.Atoms.insert(OfTwo.Atoms.end(),
                       {{K, DV, DU},
                        {K, V + U, Formula::atEntry(I) + Formula::atEntry(J)},
                        {K, V + U, 0}});
}

InvariantLearner::InvariantLearner(const Sketch &K, const CutPoint &P,
                                   bool ForRecurrentSet)
    : P(P), ForRecurrentSet(ForRecurrentSet), Limits{-1, 0, 1} {
  for (StringRef Digits : K.Constants)
    if (int64_t Value = 0; to_integer(Digits, Value))
      Constants.insert({Value, -Value});
  // Also try constants next to the limits of int. Invariants with these bounds
  // exclude overflow in loops such as `do … while (--n > 0)`.
  if (K.ChecksReachability)
    Limits.insert({INT32_MIN + 1, INT32_MAX - 1});
  addCompared();
  for (unsigned I = 0; I < P.Terms.size(); ++I) {
    const Role Is = P.Terms[I].Is;
    if (const Number C = P.now(I).number(); Is == Role::Constant)
      Limits.insert({C - 1, C, C + 1});
    else if (Is != Role::Measure && Is != Role::Condition &&
             Is != Role::AnyIndex)
      addOfOne(I);
    if (Is == Role::Variable || Is == Role::Offset || Is == Role::Waits ||
        Is == Role::AnyIndex)
      Variables.push_back(I);
  }
  const size_t Paired = std::min(Variables.size(), MaxPaired);
  for (size_t I = 0; I < Paired; ++I)
    for (size_t J = I + 1; J < Paired; ++J)
      addOfTwo(Variables[I], Variables[J]);
  for (Family *F : {&Compared, &Monotone, &OfOne, &OfTwo}) {
    erase_if(F->Atoms, [&](const Formula &A) {
      return !isWanted(A) && !has(A, &Term::OfIndex);
    });
    erase_if(F->Bounds,
             [&](const Bound &B) { return !isWanted(B.Left - B.Right); });
  }
}

void InvariantLearner::addOfRun(const Sample &State) {
  constexpr size_t Most = 3000;
  if (Run.size() < Most && !is_contained(Run, State))
    Run.push_back(State);
}

/// Finds formulas that are false in one given state but true in all known
/// reachable states that satisfy a given condition.
class InvariantLearner::Under {
public:
  Under(InvariantLearner &All, const Formula &If, const Sample &State)
      : All(All), State(State), OfIndex(All.has(If, &Term::OfIndex)) {
    for (const Sample &S : All.Shown)
      if (If.in(S))
        Known.push_back(&S);
    WithPointers = Known.size();
    if (!All.has(If, &Term::OfPointer))
      for (const Sample &S : All.Run)
        if (If.in(S))
          Known.push_back(&S);
  }

  bool isEmpty() const { return Known.empty(); }

  std::optional<Formula> of(const Family &F) {
    for (const Formula &Atom : F.Atoms)
      if (separates(Atom))
        return Atom;
    for (const Bound &B : F.Bounds)
      if (std::optional<Formula> Found = of(B))
        return Found;
    return {};
  }

  std::optional<Formula> equation() const {
    std::vector<Formula> Columns = {1}, Changing;
    for (unsigned I : All.Variables) {
      const Term &T = All.P.Terms[I];
      if (T.OfPointer || (T.OfIndex && !OfIndex))
        continue;
      (T.Changes ? Changing : Columns).push_back(Formula::now(I));
    }
    for (const Formula &V :
         All.ForRecurrentSet ? std::vector<Formula>() : Changing)
      Columns.push_back(Formula::atEntry(V.number()));
    const size_t First = All.ForRecurrentSet ? 1 : Columns.size();
    append_range(Columns, Changing);
    // Ignore large values: after wraparound, an equation holds only in the low
    // bits.
    std::vector<const Sample *> Small = Known;
    erase_if(Small, [&](const Sample *S) {
      return any_of(Columns, [&](const Formula &C) {
        return C.in(*S) > 1 << 28 || C.in(*S) < -(1 << 28);
      });
    });
    for (const Formula &E : equalities(Columns, First, Small))
      for (const Formula &F :
           {E, Formula(Op::Equal,
                       Formula(Op::Mask, E.left() - E.right(), UINT32_MAX), 0)})
        if (All.isWanted(F) && separates(F))
          return F;
    return {};
  }

private:
  ArrayRef<const Sample *> knownFor(const Formula &F) const {
    return ArrayRef<const Sample *>(Known).take_front(
        All.has(F, &Term::OfPointer) ? WithPointers : Known.size());
  }
  /// Returns true if \p F suits the current condition: a formula about array
  /// elements must be guarded by a range of indices, and any other formula must
  /// not be.
  bool fits(const Formula &F) const {
    bool OfElement = false;
    F.forEachTerm([&](const Formula &Leaf) {
      const Term &T = All.P.Terms[Leaf.number()];
      OfElement |= T.OfIndex && T.Is != Role::AnyIndex &&
                   StringRef(T.Code).contains('[');
    });
    return OfIndex
               ? OfElement && (All.HasConditions || All.has(F, &Term::Changes))
               : !All.has(F, &Term::OfIndex);
  }
  bool separates(const Formula &F) const {
    return !F.in(State) && fits(F) &&
           all_of(knownFor(F), [&](const Sample *S) { return F.in(*S); });
  }

  std::optional<Formula> of(const Bound &B) {
    const Formula Distance = B.Left - B.Right;
    const ArrayRef<const Sample *> Samples = knownFor(Distance);
    if (Samples.empty() || !fits(Distance))
      return {};
    const Number Outside = Distance.in(State);
    Number Least = Distance.in(*Samples[0]);
    for (const Sample *S : Samples)
      if ((Least = std::min(Least, Distance.in(*S))) <= Outside)
        return {};
    std::set<Number> Worth = {-1, 0, 1};
    if (B.Left.is(0) || B.Right.is(0)) {
      for (Number Limit : All.Limits)
        Worth.insert(B.Left.is(0) ? -Limit : Limit);
      if (All.Constants.count(Least) && !All.ForRecurrentSet)
        Worth.insert(Least);
    }
    auto Best = Worth.upper_bound(Least);
    if (Best == Worth.begin() || *--Best <= Outside)
      return {};
    std::set<Number> &Tried = All.Tried[&B];
    if (Tried.size() >= MaxTries && !Tried.count(*Best))
      return {};
    Tried.insert(*Best);
    return B.Right.is(0) ? Formula(Op::AtLeast, B.Left, *Best)
                         : Formula(Op::AtMost, B.Right, B.Left - *Best);
  }

  InvariantLearner &All;
  const Sample &State;
  const bool OfIndex;
  std::vector<const Sample *> Known;
  /// The number of leading states in Known that include pointer values.
  size_t WithPointers;
};

/// Returns conditions on an arbitrary array index, each stating that the index
/// lies in a range that a loop variable has already traversed, or has yet to
/// traverse.
std::vector<Formula> InvariantLearner::ranges() const {
  std::vector<Formula> Ranges;
  const int Index = P.find(Role::AnyIndex);
  for (unsigned I : Index < 0 ? std::vector<unsigned>() : Variables) {
    if (!P.Terms[I].IsIndex)
      continue;
    const Formula K = Formula::now(Index), V = Formula::now(I),
                  Old = Formula::atEntry(I), Is(Op::AtMost, 0, K);
    const Formula Up = both({Op::AtMost, Old, K}, {Op::Less, K, V}),
                  Down = both({Op::Less, V, K}, {Op::AtMost, K, Old});
    Ranges.insert(Ranges.end(), {both(Is, {Op::Less, K, V}),
                                 Up,
                                 both(Is, Down),
                                 both(Is, {Op::Less, V, K}),
                                 both({Op::Equal, K, V}, {Op::Unequal, V, Old}),
                                 {Op::Equal, K, V},
                                 both(Is, {Op::Less, K, Old})});
  }
  return Ranges;
}

std::vector<Formula> InvariantLearner::conditionsOf(const Sample &State) const {
  std::vector<Formula> All = ranges();
  if (const int Waits = P.find(Role::Waits); Waits >= 0)
    All.insert(All.end(), {P.now(Waits), negation(P.now(Waits))});
  if (HasConditions) {
    for (unsigned I = 0; I < P.Terms.size(); ++I)
      if (P.Terms[I].Is == Role::Condition && !P.Terms[I].OfIndex)
        All.insert(All.end(), {P.now(I), negation(P.now(I))});
    for (const Comparison &C : P.Comparisons)
      if (!has(P.formula(C), &Term::OfIndex))
        All.insert(All.end(), {P.formula(C), negation(P.formula(C))});
    for (unsigned I : Variables)
      if (!P.Terms[I].OfIndex && !ForRecurrentSet)
        All.insert(All.end(), {{Op::Unequal, P.now(I), Formula::atEntry(I)},
                               {Op::AtLeast, Formula::atEntry(I), 0}});
  }
  erase_if(All, [&](const Formula &If) { return !If.in(State); });
  return All;
}

/// If the loop behaves like a small state machine, whose variables take only a
/// few constant values, returns the disjunction of its known states. Returns
/// nothing for other loops, or if \p State satisfies the disjunction.
std::optional<Formula> InvariantLearner::oneOfFew(const Sample &State) const {
  constexpr size_t MaxValues = 12, MaxStates = 100;
  std::vector<unsigned> Few;
  for (unsigned I : Variables) {
    std::set<Number> Values;
    for (const Sample &S : concat<const Sample>(Run, Shown))
      Values.insert(S.Now[I]);
    if (P.Terms[I].Changes && !P.Terms[I].OfPointer && !P.Terms[I].OfIndex &&
        Values.size() <= MaxValues &&
        all_of(Values, [&](Number V) { return Constants.count(V) || V == 0; }))
      Few.push_back(I);
  }
  if (!HasConditions && (Few.size() < 4 || Run.size() < 4 ||
                         4 * Few.size() < 3 * Variables.size()))
    return {};
  Formula Any;
  size_t States = 0;
  for (const Sample &S : concat<const Sample>(Run, Shown)) {
    if (Any.in(S))
      continue;
    if (++States > MaxStates)
      return {};
    Formula Is = 1;
    for (unsigned I : Few)
      Is = both(Is, {Op::Equal, Formula::now(I), S.Now[I]});
    Any = either(Any, Is);
  }
  return Any.in(State) ? std::optional<Formula>() : Any;
}

std::vector<Formula> InvariantLearner::excluding(const Sample &State) {
  const size_t Most = ForRecurrentSet ? 1 : 3;
  std::vector<Formula> Found;
  const auto Try = [&](const Formula &If) {
    Under Look(*this, If, State);
    const auto Take = [&](const std::optional<Formula> &F) {
      if (F && Found.size() < Most && none_of(Found, [&](const Formula &Each) {
            return P.toSource(Each) == P.toSource(*F);
          }))
        Found.push_back(If.is(1) ? *F : Formula(Op::Implies, If, *F));
    };
    if (Look.isEmpty() && !has(If, &Term::OfIndex))
      return isWanted(If) || If.is(1) ? Found.push_back(negation(If)) : void();
    Take(Look.of(Compared));
    if (Look.isEmpty() || (!If.is(1) && !Found.empty()))
      return;
    if (has(If, &Term::OfIndex) && !HasConditions)
      return Take(Look.equation());
    Take(Look.of(Monotone));
    if (!ForRecurrentSet)
      Take(Look.equation());
    if (Found.size() < 2)
      Take(Look.of(OfOne));
    if (ForRecurrentSet)
      Take(Look.equation());
    if (Found.empty())
      Take(Look.of(OfTwo));
  };
  if (const std::optional<Formula> Machine =
          ForRecurrentSet ? std::nullopt : oneOfFew(State))
    return {*Machine};
  Try(1);
  for (const Formula &If : conditionsOf(State))
    if (Found.empty())
      Try(If);
  return Found;
}

} // namespace transver
