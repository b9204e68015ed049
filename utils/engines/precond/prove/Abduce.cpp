//===- Abduce.cpp - Abduction of preconditions ----------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/precond/prove/Abduce.h"
#include "engines/precond/memory/Object.h"
#include "engines/precond/prove/SimplifyPreconditions.h"
#include "llvm/ADT/ScopeExit.h"

using namespace llvm;

namespace transver::precond {
namespace {

/// The maximum number of counterexamples examined for one check.
constexpr unsigned MaxCounterexamples = 10;
/// The maximum number of times in succession that a non-input symbol is
/// replaced with one of its bounds when a precondition is derived.
constexpr unsigned MaxBounds = 4;
/// The maximum term size of a precondition.
constexpr unsigned MaxSize = 24;
/// The maximum number of optional premises in a precondition `premises ==>
/// conclusion`. The premises in Precondition::Essential do not count.
constexpr unsigned MaxPremises = 4;

/// Returns terms T for which \p Literal implies `T <= 0`.
SmallVector<Ref, 2> inequalitiesOf(Ref Literal) {
  if (Literal->Kind == Op::AtMost)
    return {(*Literal)[0]};
  if (Literal->Kind == Op::Zero)
    return {(*Literal)[0], times((*Literal)[0], -1)};
  if (Literal->Kind != Op::Not || (*Literal)[0]->Kind != Op::Zero)
    return {};
  const Ref T = (*(*Literal)[0])[0];
  if (T->Low == 0 || T->High == 0)
    return {add(times(T, T->Low == 0 ? -1 : 1), 1)};
  return {};
}

/// Returns true if \p Literal is simple enough to read at a glance.
bool isSimple(Ref Literal, unsigned Max = 12) {
  bool Is = Literal->Size <= Max;
  visit(Literal, [&](Ref T) {
    Is &= magnitude(constantOf(T)) < powerOfTwo(30) && T->Kind != Op::Choice;
  });
  return Is;
}

/// Returns true if \p Holds states that a string is null-terminated.
bool isStringCondition(Ref Holds) {
  const auto Parts =
      Holds->Kind == Op::AtMost ? partsOf((*Holds)[0]) : partsOf(number(0));
  return Parts.size() == 2 && hasRole(Parts[0].first, Meaning::Capacity) &&
         Parts[1].first == Parts[0].first->Means->Of->Length;
}

/// A candidate precondition, which would exclude the current counterexample.
struct Candidate {
  Ref Holds;
  /// The conditions that must hold on loop entry for the loop invariants from
  /// which this candidate was derived.
  std::vector<Ref> Requires = {};
};

/// Derives candidate preconditions from the solver's model of a failing check.
class Counterexample {
public:
  Counterexample(ProofContext &K, const Step &Check);

  std::vector<Candidate> Candidates;
  /// The conditions on the inputs that hold in the model.
  SetVector<Ref> Premises;
  /// The precondition to use if no candidate works, or null. It negates Choice,
  /// so that the inputs must take the other branch than in the counterexample.
  Ref Otherwise = nullptr;
  bool IsRefuted = false;

private:
  struct Bound {
    Ref AtMostZero, Requires;
    bool IsLemma = false;
  };
  Ref plainNumber(Ref T);
  Ref plain(Ref C);
  void note(Ref Holds, Ref Requires, bool IsPremise);
  void derive(Ref Goal);
  void eliminate(Ref T, std::vector<Ref> Requires, unsigned Depth,
                 bool IsOfLoop);
  void propose(Ref Holds, std::vector<Ref> Requires, bool IsEliminated = false);

  ProofContext &K;
  std::vector<Bound> Bounds;
  DenseSet<Ref> Noted;
  /// The conditions that values do not wrap around, as far as the solver's
  /// model violates them.
  SetVector<Ref> Unwrapped;
  /// The last input-dependent `?:` condition that was resolved in the checked
  /// condition.
  Ref Choice = nullptr;
  bool IsInGoal = false, IsInLemmas = false;
  unsigned Work = 0;
};

/// Returns \p T with each `?:` replaced by the operand that the solver's model
/// selects, and with wrap-around removed.
Ref Counterexample::plainNumber(Ref T) {
  Ref Result = number(constantOf(T));
  for (auto [Part, Factor] : partsOf(T)) {
    if (Part->Kind == Op::Choice) {
      const bool IsThen = K.S.holds((*Part)[0]);
      const Ref Made = IsThen ? (*Part)[0] : negate((*Part)[0]);
      note(Made, truth(true), IsInGoal || (K.IsExact && !IsInLemmas));
      if (IsInGoal && Premises.count(Made))
        Choice = Made;
      Part = plainNumber((*Part)[IsThen ? 1 : 2]);
    } else if (Part->Kind == Op::Wrap &&
               (Part->Type.Bits >= 32 || !Part->IsInput)) {
      const Ref Within = plainNumber((*Part)[0]);
      for (Ref Side : conjuncts(fits(Within, Part->Type)))
        if (!K.S.holds(Side))
          Unwrapped.insert(Side);
      Part = Within;
    }
    Result = add(Result, times(Part, Factor));
  }
  return Result;
}

Ref Counterexample::plain(Ref C) {
  if (C->Kind == Op::AtMost)
    return atMost(plainNumber((*C)[0]), number(0));
  if (C->Kind == Op::Zero)
    return isZero(plainNumber((*C)[0]));
  return C->Kind == Op::Not ? negate(plain((*C)[0])) : C;
}

/// Records the literals that make \p Holds true in the solver's model. If
/// \p IsPremise is set, literals that depend only on inputs become premises of
/// the precondition. Literals with other symbols become bounds for eliminating
/// those symbols.
void Counterexample::note(Ref Holds, Ref Requires, bool IsPremise) {
  // Split `?:` into separate cases, which make a precondition easier to read.
  if (K.IsExact && IsPremise && Holds->IsInput && Holds->Kind < Op::All &&
      Holds->Size <= 4 * MaxSize)
    Holds = rewrite(Holds, [&](Ref T) -> Ref {
      if (T->Kind != Op::Choice)
        return nullptr;
      const bool IsThen = K.S.holds((*T)[0]);
      note(IsThen ? (*T)[0] : negate((*T)[0]), Requires, true);
      return (*T)[IsThen ? 1 : 2];
    });
  if (IsPremise && Holds->IsInput && Holds->Kind != Op::All &&
      (Holds->Kind != Op::Any ||
       (isSimple(Holds, K.IsExact ? 2 * MaxSize : 12) && !IsInGoal))) {
    Premises.insert(Holds);
    IsPremise = false;
  }
  if (!IsPremise && !Noted.insert(Holds).second)
    return;
  if (Holds->Kind == Op::All || Holds->Kind == Op::Any) {
    for (Ref Each : Holds->Operands)
      if (Holds->Kind == Op::All || K.S.holds(Each)) {
        note(Each, Requires, IsPremise);
        if (Holds->Kind == Op::Any)
          break;
      }
    return;
  }
  if (Holds->IsInput)
    return;
  const bool WasInGoal = std::exchange(IsInGoal, false);
  const Ref Plain = plain(Holds);
  IsInGoal = WasInGoal;
  for (Ref Each : inequalitiesOf(Plain))
    Bounds.push_back({Each, Requires, IsInLemmas});
  // With an invariant `i <= n` or `i >= n`, `i != n` implies a strict bound, so
  // record both `i < n` and `i > n` as candidates.
  if (Plain->Kind == Op::Not && (*Plain)[0]->Kind == Op::Zero)
    for (const Int Sign : {1, -1})
      Bounds.push_back({add(times((*(*Plain)[0])[0], Sign), 1), nullptr});
  // If the literal also holds for the values that the loop variables have on
  // loop entry, and then depends only on inputs, use that instance as a
  // premise.
  const Ref First = rewrite(Plain, [&](Ref T) { return K.Entries.lookup(T); });
  if (IsPremise && First->IsInput && K.S.holds(First) && !isTrue(First))
    Premises.insert(First);
}

void Counterexample::propose(Ref Holds, std::vector<Ref> Requires,
                             bool IsEliminated) {
  // User-stated preconditions express an element count as a size in bytes
  // divided by the element size. Rewrite `n <= bytes / size` to `n * size <=
  // bytes`.
  if (Holds->Kind == Op::AtMost)
    for (const auto &[Part, Factor] : partsOf((*Holds)[0]))
      if (Factor == -1 && Part->Kind == Op::Quotient &&
          (*Part)[1]->isConstant() && hasRole((*Part)[0], Meaning::Capacity))
        return propose(
            atMost(multiply(add((*Holds)[0], Part), (*Part)[1]), (*Part)[0]),
            std::move(Requires));
  unsigned Capacities = 0;
  Int Steepest = 0;
  visit(Holds, [&](Ref T) {
    Capacities += hasRole(T, Meaning::Capacity);
    for (const auto &[Part, Factor] : T->Parts)
      Steepest = std::max(Steepest, magnitude(Factor));
  });
  // Reject conditions that a programmer would not write: those that relate the
  // sizes of two objects, bound the size of an object from above, or require a
  // huge object.
  const bool IsOdd =
      Holds->Kind == Op::AtMost && Capacities &&
      (Capacities > 1 || magnitude(constantOf((*Holds)[0])) > powerOfTwo(24) ||
       any_of(partsOf((*Holds)[0]), [](auto &P) {
         return hasRole(P.first, Meaning::Capacity) && P.second > 0;
       }));
  Requires.push_back(Holds);
  // Also reject a derived condition with a huge coefficient. It results from
  // bounding each addend of a sum by the maximum of its type, and would allow
  // almost no loop iterations.
  if (IsOdd || (Steepest > powerOfTwo(24) && IsEliminated) ||
      indicesIn(Holds).size() > 1 || Holds->Size > MaxSize ||
      K.S.holds(all(Requires)))
    return;
  Requires.pop_back();
  // An access to a member requires the whole struct.
  if (Holds->Kind == Op::AtMost && partsOf((*Holds)[0]).size() == 1)
    if (const Ref Capacity = partsOf((*Holds)[0])[0].first;
        hasRole(Capacity, Meaning::Capacity))
      if (const auto *View =
              viewUpTo(*Capacity->Means->Of, constantOf((*Holds)[0]));
          View && isStructure(View->first))
        Holds = atMost(number(View->second + sizeOf(View->first)), Capacity);
  // Of candidates that differ by a constant, keep only the weakest.
  for (Candidate &C : Candidates) {
    const Ref More = C.Holds->Kind == Op::AtMost && Holds->Kind == Op::AtMost
                         ? subtract((*C.Holds)[0], (*Holds)[0])
                         : nullptr;
    if (C.Holds != Holds && !(More && More->isConstant()))
      continue;
    if ((More && More->Constant > 0) ||
        (C.Holds == Holds && Requires.size() < C.Requires.size()))
      C = {Holds, std::move(Requires)};
    return;
  }
  // Try a condition that a string is null-terminated first, because it is the
  // most natural precondition for callers.
  Candidates.insert(isStringCondition(Holds) ? Candidates.begin()
                                             : Candidates.end(),
                    {Holds, std::move(Requires)});
}

/// Proposes preconditions that imply `T <= 0`, by replacing the non-input
/// symbols of \p T with their bounds. \p IsOfLoop is true if only loop
/// variables have been replaced so far.
void Counterexample::eliminate(Ref T, std::vector<Ref> Requires, unsigned Depth,
                               bool IsOfLoop) {
  const auto Parts = partsOf(T);
  const auto Inner =
      std::max_element(Parts.begin(), Parts.end(), [](auto &A, auto &B) {
        return std::make_pair(!A.first->IsInput, A.first->Birth) <
               std::make_pair(!B.first->IsInput, B.first->Birth);
      });
  if (T->IsInput) {
    const Ref Holds = atMost(T, number(0));
    if (!isFalse(Holds))
      return propose(Holds, std::move(Requires), /*IsEliminated=*/true);
    IsRefuted |= IsOfLoop && Requires.empty();
    return;
  }
  if (Depth == MaxBounds || ++Work > 400)
    return;
  const auto [Unknown, Factor] = *Inner;
  note(axiomOf(Unknown), truth(true), false);
  std::vector<Bound> Own = Bounds;
  if (const Int Limit = Factor > 0 ? Unknown->High : Unknown->Low;
      magnitude(Limit) <= 65536 && (!Limit || !K.Entries.count(Unknown)))
    Own.push_back(
        {times(add(Unknown, -Limit), Factor > 0 ? 1 : -1), truth(true)});
  if (Unknown->Kind == Op::Floor ||
      (Unknown->Kind == Op::Quotient && (*Unknown)[1]->isConstant())) {
    const Int By = Unknown->Kind == Op::Floor ? Unknown->Constant
                                              : (*Unknown)[1]->Constant;
    const Ref Rest = subtract(plainNumber((*Unknown)[0]), times(Unknown, By));
    Own.push_back({times(Rest, -1), truth(true)});
    Own.push_back({add(Rest, 1 - By), truth(true)});
  }
  for (const auto &[Other, Needed, IsLemma] : Own) {
    const Int Its = factorOf(Unknown, Other);
    if (!Its || (Its > 0) != (Factor > 0) || magnitude(Its) > 65536 ||
        magnitude(Factor) > powerOfTwo(32))
      continue;
    std::vector<Ref> More = Requires;
    const auto Side = find_if(Bounds, [&, Other = Other](const Bound &B) {
      return B.Requires && B.AtMostZero == add(Other, -1);
    });
    if (!Needed && Side == Bounds.end())
      continue;
    if (const Ref Required = Needed ? Needed : Side->Requires;
        !isTrue(Required))
      More.push_back(Required);
    // Over the integers, `2 * t < 1` is equivalent to `2 * t <= 0`.
    const Ref Rest =
        add(subtract(times(T, magnitude(Its)), times(Other, magnitude(Factor))),
            1 - magnitude(Its));
    // A loop invariant may state that the loop overruns the object by at most
    // one iteration. Such an invariant holds only because this check is assumed
    // to pass in earlier iterations, so it is no evidence of a bug.
    const bool IsOwn = IsLemma && !Depth && Rest->isConstant() &&
                       Rest->Constant <= 2 * magnitude(Its * Factor);
    eliminate(Rest, std::move(More), Depth + 1,
              IsOfLoop && !IsOwn && K.Entries.count(Unknown));
  }
}

/// Proposes conditions that imply \p Goal, which is false in the model.
void Counterexample::derive(Ref Goal) {
  if (Goal->Kind == Op::All) {
    const auto Broken =
        find_if(Goal->Operands, [&](Ref C) { return !K.S.holds(C); });
    if (Broken != Goal->Operands.end())
      derive(*Broken);
    return;
  }
  if (Goal->Kind == Op::Any) {
    if (Goal->IsInput && Goal->Size <= MaxSize && !isFalse(Goal))
      return propose(Goal, {});
    // To make a disjunction true, require one disjunct under the premise that
    // the other disjuncts are false.
    for (Ref Each : Goal->Operands)
      note(negate(Each), truth(true), true);
    for (Ref Each : reverse(ArrayRef<Ref>(Goal->Operands).take_back(8)))
      derive(Each);
    Otherwise = nullptr;
    return;
  }
  const size_t Before = Premises.size();
  IsInGoal = true;
  Choice = nullptr;
  const Ref Plain = plain(Goal);
  IsInGoal = false;
  if (Premises.size() > Before)
    Choice = Premises.back();
  if (Choice && !K.S.holds(Plain) && Plain->IsInput)
    Otherwise = negate(Choice);
  if (Plain->IsInput && !isFalse(Plain))
    return propose(Plain, {});
  for (Ref Each : inequalitiesOf(Plain))
    if (K.S.valueOf(Each) > 0)
      eliminate(Each, {}, 0, true);
}

Counterexample::Counterexample(ProofContext &K, const Step &Check) : K(K) {
  for (Ref Literal : Check.Where->literals())
    note(Literal, truth(true), true);
  IsInLemmas = true;
  if (!Check.Condition->IsInput)
    for (const Lemma &L : K.Lemmas)
      if (L.Holds->Size < 200 && K.S.holds(L.Where->Condition))
        note(L.Holds, L.Requires, false);
  IsInLemmas = false;
  SetVector<Ref> Elsewhere = std::move(Unwrapped);
  Unwrapped.clear();
  derive(Check.Condition);
  Unwrapped.insert(Elsewhere.begin(), Elsewhere.end());
  for (size_t I = 0;
       I < Unwrapped.size() && I < 4 && Candidates.empty() && !Otherwise; ++I) {
    const bool Was = IsRefuted;
    derive(Unwrapped[I]);
    IsRefuted = Was;
  }
}

/// Returns true if \p Literal states that a pointer is non-null and \p Holds
/// dereferences that pointer anyway.
bool isOnTheWay(Ref Literal, Ref Holds) {
  if (Literal->Kind != Op::Not || (*Literal)[0]->Kind != Op::Zero ||
      !hasRole((*(*Literal)[0])[0], Meaning::Address))
    return false;
  bool Is = false;
  visit(Holds, [&](Ref T) {
    for (const Object *O = T->Means ? T->Means->Of : nullptr; O; O = O->Parent)
      Is |= O->Address == (*(*Literal)[0])[0] && O->Address != T &&
            !(hasRole(T, Meaning::RecursivePrecondition) && O == T->Means->Of);
  });
  return Is;
}

/// Returns a rank from 0 to 2 for the premise \p Literal, where lower ranks are
/// more restrictive: 0 for equalities, 1 for bounds and simple tests for
/// nonzero, and 2 for other disequalities and complex conditions.
unsigned rankOf(Ref Literal) {
  if (Literal->Kind == Op::All || Literal->Kind == Op::Any) {
    unsigned Rank = 0;
    for (Ref Each : Literal->Operands)
      Rank = std::max(Rank, rankOf(Each));
    return Rank;
  }
  const Ref Test = Literal->Kind == Op::Not ? (*Literal)[0] : Literal;
  if (Test->Kind == Op::Flag)
    return 2;
  const bool IsPlain =
      all_of(partsOf((*Test)[0]), [](auto &P) { return P.first->Means; });
  return !IsPlain                                           ? 2
         : Literal->Kind == Op::Zero                        ? 0
         : Literal->Kind == Op::AtMost || (*Test)[0]->Means ? 1
                                                            : 2;
}

/// Computes Precondition::Exists for \p N, which is inferred for \p Check.
Ref getUnspokenPremise(ProofContext &K, const Step &Check,
                       const Precondition &N) {
  // A flag says nothing about other inputs.
  if (N.Holds->Kind == Op::Flag)
    return truth(true);
  SetVector<Ref> NonNull;
  bool HasInvariantPart = false;
  visit(N.Holds, [&](Ref T) {
    HasInvariantPart |= T->Means && !T->Birth;
    for (const Object *O = T->Means ? T->Means->Of : nullptr; O; O = O->Parent)
      if (T != O->Address && T != O->Index)
        NonNull.insert(negate(isZero(O->Address)));
  });
  // "For each" covers only the elements that the function uses.
  if (N.Holds->Birth && HasInvariantPart)
    return Check.Where->Condition;
  // A check that does not dereference the pointer applies to null as well.
  NonNull.remove_if([&](Ref C) {
    return !Check.Where->has(C) &&
           !K.excludes({Check.Where->Condition, N.Context, negate(C)});
  });
  return all(NonNull.getArrayRef());
}

/// Builds a precondition for \p Check whose conclusion is \p Holds. Its
/// premises are those of \p Premises that are relevant and simple enough to
/// print.
Precondition makePrecondition(ProofContext &K, const Step &Check, Ref Holds,
                              ArrayRef<Ref> Premises) {
  Precondition N = {
      {}, Holds, {}, Check.At, Check.CheckId, Check.Message, all(Premises)};
  N.Exists = getUnspokenPremise(K, Check, N);
  unsigned NumQueries = 0;
  std::vector<Ref> Best;
  for (unsigned Rank = 0; Rank <= 2; ++Rank)
    copy_if(reverse(Premises), std::back_inserter(Best),
            [&](Ref C) { return rankOf(C) == Rank; });
  for (Ref Literal : Best) {
    if (isOnTheWay(Literal, Holds) || !variesWith(Literal, Holds) ||
        Literal == negate(Holds))
      continue;
    // Omit premises that only exclude absurdly large sizes.
    if (K.IsExact && Literal->Size <= 2 * MaxSize &&
        (Literal->Kind != Op::AtMost ||
         magnitude(constantOf((*Literal)[0])) < powerOfTwo(60))) {
      N.If.push_back(Literal);
      continue;
    }
    const bool IsRelated = shareSymbols(Literal, Holds);
    const bool IsWelcome =
        isSimple(Literal) &&
        (IsRelated || (N.If.size() - N.Essential.size() < MaxPremises &&
                       NumQueries++ < 2 * MaxPremises));
    if ((!IsRelated && !IsWelcome) ||
        K.excludes({N.Exists, negate(Literal), negate(Holds)}))
      continue;
    const bool IsEssential = IsRelated && Literal->Size <= 2 * MaxSize &&
                             K.excludes({negate(Literal), Holds});
    if (IsEssential)
      N.Essential.push_back(Literal);
    if (IsEssential || IsWelcome)
      N.If.push_back(Literal);
  }
  llvm::sort(N.If, [&](Ref A, Ref B) {
    return find(Premises, A) < find(Premises, B);
  });
  return N;
}

/// Relaxes the bound in the candidate precondition \p C by up to two array
/// elements, as long as \p C still implies \p Check. The derived bound may be
/// too strict, because eliminating symbols loses precision over the integers.
void weaken(ProofContext &K, const Step &Check, Candidate &C) {
  for (unsigned Count = 0; Count < 2 && C.Holds->Kind == Op::AtMost; ++Count) {
    Int Unit = 1;
    for (const auto &[Part, Factor] : partsOf((*C.Holds)[0]))
      if (hasRole(Part, Meaning::Capacity))
        Unit = std::max<Int>(sizeOf(Part->Means->Of->Type), 1);
    const Int Constant = constantOf((*C.Holds)[0]);
    const Ref Weaker =
        atMost((*C.Holds)[0], number(modulo(Constant - 1, Unit) + 1));
    if (!K.excludes({Check.Where->Condition, all(C.Requires), Weaker,
                     negate(Check.Condition)}))
      return;
    C.Holds = Weaker;
  }
}

/// Rounds down the object size that the candidate precondition \p C requires,
/// if a loop accesses the object with a power-of-two stride. The loop does not
/// access the bytes after its last full step.
void roundDown(ProofContext &K, const Step &Check, Candidate &C) {
  if (C.Holds->Kind != Op::AtMost || Check.Condition->Kind != Op::AtMost)
    return;
  for (Ref Capacity : make_first_range((*C.Holds)[0]->Parts)) {
    const Ref Required = add((*C.Holds)[0], Capacity),
              Used = add((*Check.Condition)[0], Capacity);
    const Int By = strideOf(Used);
    if (!hasRole(Capacity, Meaning::Capacity) || factorOf(Capacity, Required) ||
        By < 2 || By > 64 || !isPowerOf2_64(By) || strideOf(Required) % By == 0)
      continue;
    const Int Rest = modulo(constantOf(Used), By);
    const Ref Weaker = atMost(
        add(times(floorOf(add(Required, -Rest), By), By), Rest), Capacity);
    if (K.excludes({Check.Where->Condition, all(C.Requires), Weaker,
                    negate(Check.Condition)})) {
      C.Holds = Weaker;
      return;
    }
  }
}

/// Adds \p New to \p Preconditions, or merges it into an existing precondition
/// with the same conclusion, and returns the added or merged precondition. If
/// \p IsRough is set, merging keeps only the premises that both have in common.
const Precondition &addPrecondition(const ProofContext &K,
                                    std::vector<Precondition> &Preconditions,
                                    Precondition New, bool IsRough = false) {
  if (K.IsExact && !IsRough)
    return Preconditions.emplace_back(std::move(New));
  for (Precondition &Old : Preconditions) {
    std::vector<Ref> Both = Old.If;
    erase_if(Both, [&](Ref C) { return !is_contained(New.If, C); });
    const auto IsKept = [&](Ref C) { return is_contained(Both, C); };
    if (Old.Holds == New.Holds && all_of(Old.Essential, IsKept) &&
        all_of(New.Essential, IsKept)) {
      // Of the premises that the two do not share, keep the disjunction if it
      // is short.
      for (const unsigned Rank : {2, 1, 0}) {
        const auto Rest = [&](std::vector<Ref> All) {
          erase_if(All, [&](Ref C) { return IsKept(C) || rankOf(C) > Rank; });
          return all(All);
        };
        const Ref Either = any({Rest(Old.If), Rest(New.If)});
        if (IsRough || isTrue(Either) ||
            Either->Size > (Rank ? 12 : 2 * MaxSize))
          continue;
        Both.push_back(Either);
        break;
      }
      Old.If = std::move(Both);
      Old.Exists = any({Old.Exists, New.Exists});
      Old.Context = any({Old.Context, New.Context});
      return Old;
    }
  }
  return Preconditions.emplace_back(std::move(New));
}

/// Guesses that an integer input in the path or condition of \p Check is the
/// element count of the accessed object. If the guess implies the check, adds
/// the guess as a precondition and returns true. If \p IsKnown is set, tries
/// only guesses that are already the conclusion of some precondition.
bool guessCount(ProofContext &K, const Step &Check, bool IsKnown) {
  const Ref Reached = Check.Where->Condition;
  std::vector<Ref> Capacities, Counts, Premises;
  visit(all({Reached, Check.Condition}), [&](Ref T) {
    if (T->IsInput && !T->Birth && T->Kind == Op::Symbol && T->High > 255 &&
        (hasRole(T, Meaning::Named) || hasRole(T, Meaning::Cell)))
      Counts.push_back(T);
  });
  visit(Check.Condition, [&](Ref T) {
    if (T->IsInput && hasRole(T, Meaning::Capacity))
      Capacities.push_back(T);
  });
  copy_if(Check.Where->literals(), std::back_inserter(Premises),
          [](Ref C) { return C->IsInput; });
  if (Capacities.size() != 1)
    return false;
  const Int Size = std::max<Int>(sizeOf(Capacities[0]->Means->Of->Type), 1);
  for (Ref Count : ArrayRef<Ref>(Counts).take_front(6))
    if (const Ref Holds = atMost(times(Count, Size), Capacities[0]);
        (!IsKnown ||
         any_of(K.Preconditions,
                [&](const Precondition &N) { return N.Holds == Holds; })) &&
        K.excludes({Reached, Holds, negate(Check.Condition)}) &&
        !K.excludes({Reached, Holds})) {
      K.S.assume(
          implies(K.Switches[0],
                  addPrecondition(K, K.Preconditions,
                                  makePrecondition(K, Check, Holds, Premises))
                      .condition()));
      return true;
    }
  return false;
}

Abduced abduceFromCounterexamples(ProofContext &K, const Step &Check) {
  const Ref Trial = flag(), Reached = Check.Where->Condition;
  std::vector<Precondition> Preconditions = K.Preconditions;
  K.Switches.push_back(Trial);
  const auto TurnOff = make_scope_exit([&] { K.Switches.pop_back(); });
  const unsigned Ways = K.IsExact ? 3 * MaxCounterexamples : MaxCounterexamples;
  for (unsigned Count = 0; Count < Ways; ++Count) {
    const Solver::Answer Fails = K.checkSat({Reached, negate(Check.Condition)});
    if (Fails == Solver::Undecided)
      break;
    if (Fails == Solver::Unsat) {
      if (Count && K.excludes({Check.Whole ? Check.Whole->Condition : Reached}))
        break;
      K.S.assume(implies(K.Switches[0], Trial));
      K.Preconditions = std::move(Preconditions);
      return Abduced::Found;
    }
    const Counterexample W(K, Check);
    const auto Whole = [](const Candidate &C) {
      return all({C.Holds, all(C.Requires)});
    };
    const Candidate *Best = nullptr;
    for (const Candidate &C : ArrayRef<Candidate>(W.Candidates).take_front(6))
      if ((!Best || (K.excludes({Reached, Whole(*Best), negate(Whole(C))}) &&
                     !K.excludes({Reached, Whole(C), negate(Whole(*Best))}))) &&
          !K.excludes(
              {Reached, Whole(C), W.Otherwise ? negate(W.Otherwise) : Reached}))
        Best = &C;
    if (!Best && !W.Otherwise)
      return W.IsRefuted ? Abduced::Refuted : Abduced::Nothing;
    Candidate Chosen = Best ? *Best : Candidate{W.Otherwise};
    if (Best && !Check.Condition->IsInput)
      weaken(K, Check, Chosen);
    if (Best && K.IsExact) {
      roundDown(K, Check, Chosen);
      // A loop that stops at either a null terminator or a count requires only
      // one of the two conditions.
      for (Candidate Other : W.Candidates)
        if (isStringCondition(Chosen.Holds) &&
            !isStringCondition(Other.Holds) && Other.Requires.empty() &&
            K.excludes({Reached, Other.Holds, negate(Check.Condition)})) {
          weaken(K, Check, Other);
          Chosen.Holds = any({Chosen.Holds, Other.Holds});
        }
    }
    for (Ref Each : conjuncts(Whole(Chosen)))
      if (Each->Kind == Op::Flag || !K.excludes({Reached, negate(Each)}))
        K.S.assume(implies(
            Trial, addPrecondition(K, Preconditions,
                                   makePrecondition(K, Check, Each,
                                                    W.Premises.getArrayRef()),
                                   /*IsRough=*/Count >= Ways / 3)
                       .condition()));
  }
  K.S.assume(negate(Trial));
  return Abduced::Nothing;
}

} // namespace

Abduced abduce(ProofContext &K, const Step &Check) {
  if (!K.IsExact && guessCount(K, Check, /*IsKnown=*/true))
    return Abduced::Found;
  const Abduced Result = abduceFromCounterexamples(K, Check);
  return Result == Abduced::Nothing && guessCount(K, Check, false)
             ? Abduced::Found
             : Result;
}

} // namespace transver::precond
