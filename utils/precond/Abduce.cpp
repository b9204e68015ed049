//===- Abduce.cpp - From a check that may fail to a need ------------------===//

#include "Abduce.h"
#include "Object.h"
#include "SimplifyPreconditions.h"
#include "llvm/ADT/ScopeExit.h"

using namespace llvm;

namespace transver::precond {
namespace {

constexpr unsigned MaxWays = 10;    ///< for one check to fail
constexpr unsigned MaxBounds = 4;   ///< put in, one after the other
constexpr unsigned MaxSize = 24;    ///< of a need, as a tree
constexpr unsigned MaxPremises = 4; ///< that it could do without

/// The numbers that Literal says are 0 or less.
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

/// Whether a reader sees at once what Literal says.
bool isSimple(Ref Literal, unsigned Most = 12) {
  bool Is = Literal->Size <= Most;
  visit(Literal, [&](Ref T) {
    Is &= magnitude(constantOf(T)) < powerOfTwo(30) && T->Kind != Op::Choice;
  });
  return Is;
}

/// Whether Holds says that a text has an end.
bool isText(Ref Holds) {
  const auto Parts =
      Holds->Kind == Op::AtMost ? partsOf((*Holds)[0]) : partsOf(number(0));
  return Parts.size() == 2 && plays(Parts[0].first, Meaning::Room) &&
         Parts[1].first == Parts[0].first->Means->Of->Length;
}

/// A condition that would keep the check from failing in this way.
struct Candidate {
  Ref Holds;
  std::vector<Ref> Requires = {}; ///< by the invariants that it was derived by
};

/// One way in which a check fails: the solver's model.
class Way {
public:
  Way(Knowledge &K, const Step &Check);

  std::vector<Candidate> Candidates;
  /// What holds on this way, of what callers know.
  SetVector<Ref> Premises;
  /// If no candidate will do: that the last choice on this way is not made. May be null.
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

  Knowledge &K;
  std::vector<Bound> Bounds;
  DenseSet<Ref> Noted;
  SetVector<Ref>
      Unwrapped; ///< that nothing wraps around, where it does in the model
  Ref Choice = nullptr; ///< the last one in the goal that callers make
  bool IsInGoal = false, IsInLemmas = false;
  unsigned Work = 0;
};

/// T with its choices made, and without wrapping.
Ref Way::plainNumber(Ref T) {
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
               (Part->Type.Bits >= 32 || !Part->IsGiven)) {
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

Ref Way::plain(Ref C) {
  if (C->Kind == Op::AtMost)
    return atMost(plainNumber((*C)[0]), number(0));
  if (C->Kind == Op::Zero)
    return isZero(plainNumber((*C)[0]));
  return C->Kind == Op::Not ? negate(plain((*C)[0])) : C;
}

/// Notes the literals by which Holds does.
void Way::note(Ref Holds, Ref Requires, bool IsPremise) {
  // Cases are easier to read than `?:`.
  if (K.IsExact && IsPremise && Holds->IsGiven && Holds->Kind < Op::All &&
      Holds->Size <= 4 * MaxSize)
    Holds = rewrite(Holds, [&](Ref T) -> Ref {
      if (T->Kind != Op::Choice)
        return nullptr;
      const bool IsThen = K.S.holds((*T)[0]);
      note(IsThen ? (*T)[0] : negate((*T)[0]), Requires, true);
      return (*T)[IsThen ? 1 : 2];
    });
  if (IsPremise && Holds->IsGiven && Holds->Kind != Op::All &&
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
  if (Holds->IsGiven)
    return;
  const bool WasInGoal = std::exchange(IsInGoal, false);
  const Ref Plain = plain(Holds);
  IsInGoal = WasInGoal;
  for (Ref Each : inequalitiesOf(Plain))
    Bounds.push_back({Each, Requires, IsInLemmas});
  // Of `i != n` it is whichever side the invariants allow.
  if (Plain->Kind == Op::Not && (*Plain)[0]->Kind == Op::Zero)
    for (const Int Sign : {1, -1})
      Bounds.push_back({add(times((*(*Plain)[0])[0], Sign), 1), nullptr});
  // What a loop goes on for has held in its first round.
  const Ref First = rewrite(Plain, [&](Ref T) { return K.Entries.lookup(T); });
  if (IsPremise && First->IsGiven && K.S.holds(First) && !isTrue(First))
    Premises.insert(First);
}

void Way::propose(Ref Holds, std::vector<Ref> Requires, bool IsEliminated) {
  // (Needs that are stated count elements by a division.)
  if (Holds->Kind == Op::AtMost)
    for (const auto &[Part, Factor] : partsOf((*Holds)[0]))
      if (Factor == -1 && Part->Kind == Op::Quotient &&
          (*Part)[1]->isConstant() && plays((*Part)[0], Meaning::Room))
        return propose(
            atMost(multiply(add((*Holds)[0], Part), (*Part)[1]), (*Part)[0]),
            std::move(Requires));
  unsigned Rooms = 0;
  Int Steepest = 0;
  visit(Holds, [&](Ref T) {
    Rooms += plays(T, Meaning::Room);
    for (const auto &[Part, Factor] : T->Parts)
      Steepest = std::max(Steepest, magnitude(Factor));
  });
  // No caller thinks of two sizes at once, nor has all memory in one object.
  const bool IsOdd =
      Holds->Kind == Op::AtMost && Rooms &&
      (Rooms > 1 || magnitude(constantOf((*Holds)[0])) > powerOfTwo(24) ||
       any_of(partsOf((*Holds)[0]), [](auto &P) {
         return plays(P.first, Meaning::Room) && P.second > 0;
       }));
  Requires.push_back(Holds);
  // (A bound on each step of a sum would allow next to no rounds.)
  if (IsOdd || (Steepest > powerOfTwo(24) && IsEliminated) ||
      indicesIn(Holds).size() > 1 || Holds->Size > MaxSize ||
      K.S.holds(all(Requires)))
    return;
  Requires.pop_back();
  // Who uses a member of a record needs the record.
  if (Holds->Kind == Op::AtMost && partsOf((*Holds)[0]).size() == 1)
    if (const Ref Room = partsOf((*Holds)[0])[0].first;
        plays(Room, Meaning::Room))
      if (const auto *View =
              viewUpTo(*Room->Means->Of, constantOf((*Holds)[0]));
          View && isStructure(View->first))
        Holds = atMost(number(View->second + sizeOf(View->first)), Room);
  // Of those that differ by a constant only the weakest is of interest.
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
  // That a text has an end is what its callers will think of first.
  Candidates.insert(isText(Holds) ? Candidates.begin() : Candidates.end(),
                    {Holds, std::move(Requires)});
}

/// Proposes what makes T 0 or less. IsOfLoop: only rounds of loops have been bounded so far.
void Way::eliminate(Ref T, std::vector<Ref> Requires, unsigned Depth,
                    bool IsOfLoop) {
  const auto Parts = partsOf(T);
  const auto Inner =
      std::max_element(Parts.begin(), Parts.end(), [](auto &A, auto &B) {
        return std::make_pair(!A.first->IsGiven, A.first->Birth) <
               std::make_pair(!B.first->IsGiven, B.first->Birth);
      });
  if (T->IsGiven) {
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
    // (Between whole numbers `2 * t < 1` is as good as `2 * t <= 0`.)
    const Ref Rest =
        add(subtract(times(T, magnitude(Its)), times(Other, magnitude(Factor))),
            1 - magnitude(Its));
    // That a round is at most one too many holds only because of this very check.
    const bool IsOwn = IsLemma && !Depth && Rest->isConstant() &&
                       Rest->Constant <= 2 * magnitude(Its * Factor);
    eliminate(Rest, std::move(More), Depth + 1,
              IsOfLoop && !IsOwn && K.Entries.count(Unknown));
  }
}

/// Proposes what makes Goal hold, which it does not in the model.
void Way::derive(Ref Goal) {
  if (Goal->Kind == Op::All) {
    const auto Broken =
        find_if(Goal->Operands, [&](Ref C) { return !K.S.holds(C); });
    if (Broken != Goal->Operands.end())
      derive(*Broken);
    return;
  }
  if (Goal->Kind == Op::Any) {
    if (Goal->IsGiven && Goal->Size <= MaxSize && !isFalse(Goal))
      return propose(Goal, {});
    // One of them is asked for where the others do not hold.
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
  if (Choice && !K.S.holds(Plain) && Plain->IsGiven)
    Otherwise = negate(Choice);
  if (Plain->IsGiven && !isFalse(Plain))
    return propose(Plain, {});
  for (Ref Each : inequalitiesOf(Plain))
    if (K.S.valueOf(Each) > 0)
      eliminate(Each, {}, 0, true);
}

Way::Way(Knowledge &K, const Step &Check) : K(K) {
  for (Ref Literal : Check.Where->literals())
    note(Literal, truth(true), true);
  IsInLemmas = true;
  if (!Check.Condition->IsGiven)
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

/// Whether Literal says that a pointer is not null which Holds goes through anyway.
bool isOnTheWay(Ref Literal, Ref Holds) {
  if (Literal->Kind != Op::Not || (*Literal)[0]->Kind != Op::Zero ||
      !plays((*(*Literal)[0])[0], Meaning::Address))
    return false;
  bool Is = false;
  visit(Holds, [&](Ref T) {
    for (const Object *O = T->Means ? T->Means->Of : nullptr; O; O = O->Parent)
      Is |= O->Address == (*(*Literal)[0])[0] && O->Address != T &&
            !(plays(T, Meaning::Descends) && O == T->Means->Of);
  });
  return Is;
}

/// Low for a premise that keeps a need from many calls: a case before a limit, and that before an
/// exception.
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

/// Holds as a need, with those of Premises that are worth telling.
Need needOf(Knowledge &K, const Step &Check, Ref Holds,
            ArrayRef<Ref> Premises) {
  Need N = {{}, Holds, {}, Check.At, Check.Word, Check.Else, all(Premises)};
  unsigned Asked = 0;
  std::vector<Ref> Best;
  for (unsigned Rank = 0; Rank <= 2; ++Rank)
    copy_if(reverse(Premises), std::back_inserter(Best),
            [&](Ref C) { return rankOf(C) == Rank; });
  for (Ref Literal : Best) {
    if (isOnTheWay(Literal, Holds) || !variesWith(Literal, Holds) ||
        Literal == negate(Holds))
      continue;
    // (That a size is not absurd goes without saying.)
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
                       Asked++ < 2 * MaxPremises));
    if ((!IsRelated && !IsWelcome) ||
        K.excludes({negate(Literal), negate(Holds)}))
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

/// Asks for one element less as long as that does, too: bounds that are put in know nothing of
/// whole numbers.
void weaken(Knowledge &K, const Step &Check, Candidate &C) {
  for (unsigned Count = 0; Count < 2 && C.Holds->Kind == Op::AtMost; ++Count) {
    Int Unit = 1;
    for (const auto &[Part, Factor] : partsOf((*C.Holds)[0]))
      if (plays(Part, Meaning::Room))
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

/// Who steps through an array by a power of two does not use what is behind the last step.
void roundDown(Knowledge &K, const Step &Check, Candidate &C) {
  if (C.Holds->Kind != Op::AtMost || Check.Condition->Kind != Op::AtMost)
    return;
  for (Ref Room : make_first_range((*C.Holds)[0]->Parts)) {
    const Ref Asked = add((*C.Holds)[0], Room),
              Used = add((*Check.Condition)[0], Room);
    const Int By = strideOf(Used);
    if (!plays(Room, Meaning::Room) || factorOf(Room, Asked) || By < 2 ||
        By > 64 || !isPowerOf2_64(By) || strideOf(Asked) % By == 0)
      continue;
    const Int Rest = modulo(constantOf(Used), By);
    const Ref Weaker =
        atMost(add(times(floorOf(add(Asked, -Rest), By), By), Rest), Room);
    if (K.excludes({Check.Where->Condition, all(C.Requires), Weaker,
                    negate(Check.Condition)})) {
      C.Holds = Weaker;
      return;
    }
  }
}

/// Adds New, or lets one that asks for the same ask it more often; that need. IsRough: then it
/// has only the premises that both have.
const Need &addNeed(const Knowledge &K, std::vector<Need> &Needs, Need New,
                    bool IsRough = false) {
  if (K.IsExact && !IsRough)
    return Needs.emplace_back(std::move(New));
  for (Need &Old : Needs) {
    std::vector<Ref> Both = Old.If;
    erase_if(Both, [&](Ref C) { return !is_contained(New.If, C); });
    const auto IsKept = [&](Ref C) { return is_contained(Both, C); };
    if (Old.Holds == New.Holds && all_of(Old.Essential, IsKept) &&
        all_of(New.Essential, IsKept)) {
      // It is asked where one or the other was, if that is soon said.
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
      Old.Occasion = any({Old.Occasion, New.Occasion});
      return Old;
    }
  }
  return Needs.emplace_back(std::move(New));
}

/// Guesses that one of the numbers on the way to Check counts the elements of its object; whether
/// one suffices. Then it is a need. IsKnown: it has to be one for other calls already.
bool guessCount(Knowledge &K, const Step &Check, bool IsKnown) {
  const Ref Reached = Check.Where->Condition;
  std::vector<Ref> Rooms, Counts, Premises;
  visit(all({Reached, Check.Condition}), [&](Ref T) {
    if (T->IsGiven && !T->Birth && T->Kind == Op::Symbol && T->High > 255 &&
        (plays(T, Meaning::Named) || plays(T, Meaning::Cell)))
      Counts.push_back(T);
  });
  visit(Check.Condition, [&](Ref T) {
    if (T->IsGiven && plays(T, Meaning::Room))
      Rooms.push_back(T);
  });
  copy_if(Check.Where->literals(), std::back_inserter(Premises),
          [](Ref C) { return C->IsGiven; });
  if (Rooms.size() != 1)
    return false;
  const Int Size = std::max<Int>(sizeOf(Rooms[0]->Means->Of->Type), 1);
  for (Ref Count : ArrayRef<Ref>(Counts).take_front(6))
    if (const Ref Holds = atMost(times(Count, Size), Rooms[0]);
        (!IsKnown ||
         any_of(K.Needs, [&](const Need &N) { return N.Holds == Holds; })) &&
        K.excludes({Reached, Holds, negate(Check.Condition)}) &&
        !K.excludes({Reached, Holds})) {
      K.S.assume(implies(
          K.Switches[0],
          addNeed(K, K.Needs, needOf(K, Check, Holds, Premises)).condition()));
      return true;
    }
  return false;
}

Abduced abduceByWays(Knowledge &K, const Step &Check) {
  const Ref Trial = flag(), Reached = Check.Where->Condition;
  std::vector<Need> Needs = K.Needs;
  K.Switches.push_back(Trial);
  const auto TurnOff = make_scope_exit([&] { K.Switches.pop_back(); });
  const unsigned Ways = K.IsExact ? 3 * MaxWays : MaxWays;
  for (unsigned Count = 0; Count < Ways; ++Count) {
    const Solver::Answer Fails = K.ask({Reached, negate(Check.Condition)});
    if (Fails == Solver::NotKnown)
      break;
    if (Fails == Solver::Impossible) {
      if (Count && K.excludes({Check.Whole ? Check.Whole->Condition : Reached}))
        break;
      K.S.assume(implies(K.Switches[0], Trial));
      K.Needs = std::move(Needs);
      return Abduced::Needs;
    }
    const Way W(K, Check);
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
    if (Best && !Check.Condition->IsGiven)
      weaken(K, Check, Chosen);
    if (Best && K.IsExact) {
      roundDown(K, Check, Chosen);
      // Who stops at the end of a text or at a count needs only one of them.
      for (Candidate Other : W.Candidates)
        if (isText(Chosen.Holds) && !isText(Other.Holds) &&
            Other.Requires.empty() &&
            K.excludes({Reached, Other.Holds, negate(Check.Condition)})) {
          weaken(K, Check, Other);
          Chosen.Holds = any({Chosen.Holds, Other.Holds});
        }
    }
    for (Ref Each : conjuncts(Whole(Chosen)))
      if (Each->Kind == Op::Flag || !K.excludes({Reached, negate(Each)}))
        K.S.assume(implies(
            Trial,
            addNeed(K, Needs, needOf(K, Check, Each, W.Premises.getArrayRef()),
                    /*IsRough=*/Count >= Ways / 3)
                .condition()));
  }
  K.S.assume(negate(Trial));
  return Abduced::Nothing;
}

} // namespace

Abduced abduce(Knowledge &K, const Step &Check) {
  if (!K.IsExact && guessCount(K, Check, /*IsKnown=*/true))
    return Abduced::Needs;
  const Abduced Result = abduceByWays(K, Check);
  return Result == Abduced::Nothing && guessCount(K, Check, false)
             ? Abduced::Needs
             : Result;
}

} // namespace transver::precond
