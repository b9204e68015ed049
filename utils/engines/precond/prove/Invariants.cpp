//===- Invariants.cpp - Loop invariants and termination -------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/precond/prove/Invariants.h"
#include "engines/precond/prove/Ranking.h"

using namespace llvm;

namespace transver::precond {
namespace {

constexpr size_t MaxCompared = 24, MaxPaired = 8;

const LoopVariable *changedBy(const Iteration &R, Ref Head) {
  const auto At = find_if(R.Numbers, [&](auto &C) { return C.Head == Head; });
  return At == R.Numbers.end() ? nullptr : &*At;
}

/// Returns \p C with the symbol of each variable of the loop \p R replaced by
/// the variable's value on loop entry or in the next iteration, as selected by
/// \p When. Returns null if a needed value is undefined.
Ref substitute(const Iteration &R, Ref C, Ref LoopVariable::*When) {
  if (isCondition(C) && C->Operands.size() == 1 && C->Kind != Op::Not) {
    const Ref Own = substitute(R, (*C)[0], When);
    return !Own                  ? nullptr
           : C->Kind == Op::Zero ? isZero(Own)
                                 : atMost(Own, number(0));
  }
  if (isCondition(C)) {
    std::vector<Ref> Each;
    for (Ref Operand : C->Operands)
      if (!Each.emplace_back(substitute(R, Operand, When)))
        return nullptr;
    return C->Kind == Op::Not   ? negate(Each[0])
           : C->Kind == Op::All ? all(Each)
           : C->Kind == Op::Any ? any(Each)
                                : C;
  }
  Ref Result = C;
  for (const auto &[Part, Factor] : partsOf(C))
    if (const LoopVariable *Number = changedBy(R, Part)) {
      if (!(Number->*When))
        return nullptr;
      Result = add(Result, times(subtract(Number->*When, Part), Factor));
    }
  return Result;
}

/// Returns true if \p T is a sum of loop-invariant terms and at least one
/// variable of \p R.
bool isOfHead(const Iteration &R, Ref T) {
  const auto Parts = partsOf(T);
  return any_of(Parts, [&](auto &P) { return changedBy(R, P.first); }) &&
         all_of(Parts, [&](auto &P) {
           return changedBy(R, P.first) || P.first->Birth < R.Birth;
         });
}

/// Removes from \p T the wrap-around operations whose creation time
/// (Term::Birth) is \p Birth or later. Older ones are loop-invariant and are
/// kept.
Ref unwrapped(Ref T, unsigned Birth) {
  return rewrite(T, [&](Ref Each) {
    return Each->Kind == Op::Wrap && Each->Birth >= Birth ? (*Each)[0]
                                                          : nullptr;
  });
}

/// Adds to \p To the terms that the condition \p C compares with 0 and that are
/// sums of variables of the loop \p R and loop-invariant terms.
void addCompared(const Iteration &R, Ref C, SetVector<Ref> &To) {
  visit(C, [&](Ref T) {
    if (T->Birth < R.Birth)
      return;
    if (T->Means && T->Means->Axiom)
      for (Ref Case : T->Means->Axiom->Operands)
        for (Ref Each : Case->Operands)
          if (Each->Kind == Op::AtMost)
            if (const Ref Plain = unwrapped((*Each)[0], R.Birth);
                isOfHead(R, Plain))
              To.insert(Plain);
    if ((T->Kind != Op::AtMost && T->Kind != Op::Zero && T->Kind != Op::Wrap) ||
        T->Size > 100 || (T->Kind == Op::Wrap && partsOf((*T)[0]).size() < 2))
      return;
    const Ref Plain = unwrapped((*T)[0], R.Birth);
    if (isOfHead(R, Plain) && magnitude(constantOf(Plain)) < powerOfTwo(30))
      To.insert(Plain);
  });
}

Ref stepOf(const LoopVariable &C) {
  static DenseMap<std::pair<Ref, Ref>, Ref> Known;
  Ref &Step = Known[{C.Head, C.Next}];
  return Step ? Step
              : Step = subtract(unwrapped(C.Next, C.Head->Birth), C.Head);
}

/// Returns conditions on the variables at the loop header which ensure that the
/// loop \p R has not stepped past a `!=` exit test, such as `i <= n` for the
/// test `i != n`.
std::vector<Ref> noOvershootConditions(const Iteration &R) {
  std::vector<Ref> All;
  for (Ref Literal : R.Back->literals()) {
    if (Literal->Kind != Op::Not || (*Literal)[0]->Kind != Op::Zero ||
        Literal->Birth < R.Birth)
      continue;
    const Ref T = unwrapped((*(*Literal)[0])[0], R.Birth);
    if (!isOfHead(R, T))
      continue;
    Ref Step = number(0);
    for (const auto &[Part, Factor] : partsOf(T))
      if (const LoopVariable *C = changedBy(R, Part))
        Step = add(Step, times(stepOf(*C), Factor));
    if (Step->Low >= 0 || Step->High <= 0)
      All.push_back(atMost(times(T, Step->Low >= 0 ? 1 : -1), number(0)));
  }
  return All;
}

/// Adds to \p To candidate invariants that relate how far the loop variables
/// \p X and \p Y have moved from their values on loop entry.
void addPaired(const LoopVariable &X, const LoopVariable &Y,
               SetVector<Ref> &To) {
  const Ref A = subtract(X.Head, X.Entry), B = subtract(Y.Head, Y.Entry);
  const Ref StepA = stepOf(X), StepB = stepOf(Y);
  const bool IsSmall =
      magnitude(StepA->Low) + magnitude(StepA->High) < powerOfTwo(33);
  if (const Int By = StepB->Constant; StepB->isConstant() && By && IsSmall) {
    const Ref Iterations = times(B, By < 0 ? -1 : 1),
              Own = times(A, magnitude(By));
    To.insert(atMost(Own, times(Iterations, StepA->High)));
    To.insert(atMost(times(Iterations, StepA->Low), Own));
  } else if (!StepA->isConstant() &&
             (X.Head->Id < Y.Head->Id || StepB->isConstant())) {
    for (const Int Sign : {Y.Unit, -Y.Unit}) {
      To.insert(atMost(times(A, X.Unit), times(B, Sign)));
      To.insert(atMost(times(B, Sign), times(A, X.Unit)));
    }
  }
}

/// Removes from \p Surviving the candidate invariants that may be false on the
/// path \p Where. \p When selects whether they are evaluated with the values on
/// loop entry or those of the next iteration. Returns true if any candidate was
/// removed.
bool dropBroken(ProofContext &K, const Iteration &R,
                std::vector<Ref> &Surviving, Ref LoopVariable::*When,
                const Path *Where, function_ref<Ref(Ref)> SwitchOf) {
  const size_t Before = Surviving.size();
  erase_if(Surviving, [&](Ref C) { return !substitute(R, C, When); });
  for (size_t Count = SIZE_MAX; Surviving.size() < Count;) {
    Count = Surviving.size();
    std::vector<Ref> Query = {Where->Condition}, Claims;
    for (Ref C : Surviving) {
      Query.push_back(SwitchOf(C));
      Claims.push_back(substitute(R, C, When));
    }
    Query.push_back(negate(all(Claims)));
    const Solver::Answer Answer = K.checkSat(Query);
    if (Answer == Solver::Unsat)
      break;
    if (Answer == Solver::Sat)
      erase_if(Surviving,
               [&](Ref C) { return !K.S.holds(substitute(R, C, When)); });
    if (Surviving.size() == Count)
      Surviving.clear();
  }
  return Surviving.size() < Before;
}

} // namespace

Invariants::Invariants(ProofContext &K, ArrayRef<Step> Steps)
    : K(K), Steps(Steps) {
  std::vector<Ref> Left;
  DenseMap<Ref, const LoopVariable *> ByHead;
  for (const Step &S : Steps) {
    Left.insert(Left.end(), {S.Where->Condition, S.Condition});
    if (S.K != Step::Begin || !S.Loop->Back)
      continue;
    Left.push_back(S.Loop->Back->Condition);
    for (const LoopVariable &C : S.Loop->Numbers)
      ByHead[C.Head] = &C;
  }
  while (!Left.empty()) {
    const Ref T = Left.back();
    Left.pop_back();
    if (!Used.insert(T).second)
      continue;
    if (const LoopVariable *C = ByHead.lookup(T))
      Left.insert(Left.end(), {C->Entry ? C->Entry : T, C->Next});
    if (T->Means && T->Means->Axiom)
      Left.push_back(T->Means->Axiom);
    append_range(Left, T->Operands);
    append_range(Left, make_first_range(T->Parts));
  }
}

std::vector<Ref> Invariants::candidates(size_t Begin) const {
  const Iteration &R = *Steps[Begin].Loop;
  SetVector<Ref> All, Branches;
  std::vector<const LoopVariable *> Paired;
  for (const LoopVariable &C : R.Numbers) {
    if (!C.Entry || !Used.count(C.Head))
      continue;
    if (C.IsAddress) {
      All.insert(negate(isZero(C.Head)));
      continue;
    }
    All.insert(atMost(C.Entry, C.Head));
    All.insert(atMost(C.Head, C.Entry));
    All.insert(atMost(number(0), C.Head));
    if (Paired.size() < MaxPaired && stepOf(C)->Size < 200 &&
        !factorOf(C.Head, stepOf(C)))
      Paired.push_back(&C);
    // If a variable is assigned only values from a small range, like the state
    // of a state machine, propose that it stays within that range.
    if (C.Next->High - C.Next->Low <
        std::min<Int>(65536, (C.Head->High - C.Head->Low) / 2)) {
      All.insert(atMost(C.Head, number(std::max(C.Next->High, C.Entry->High))));
      All.insert(atMost(number(std::min(C.Next->Low, C.Entry->Low)), C.Head));
    }
  }
  for (const LoopVariable *X : Paired)
    for (const LoopVariable *Y : Paired)
      if (X != Y)
        addPaired(*X, *Y, All);
  if (R.Back)
    addCompared(R, R.Back->Condition, Branches);
  // If the loop condition is tested at the end of the body, it holds at the
  // header in all iterations but the first.
  for (const LoopVariable &C : R.Numbers)
    if (R.Back && C.Entry && !C.IsAddress && stepOf(C)->isConstant())
      for (Ref Literal : R.Back->literals())
        if (Literal->Kind == Op::AtMost && factorOf(C.Head, (*Literal)[0]) &&
            isOfHead(R, (*Literal)[0]))
          All.insert(
              any({equal(C.Head, C.Entry),
                   atMost((*Literal)[0],
                          times(stepOf(C), factorOf(C.Head, (*Literal)[0])))}));
  std::vector<Ref> Rest;
  for (const Step &S : Steps.slice(Begin, R.Length))
    Rest.insert(Rest.end(), {S.Where->Condition, negate(S.Condition)});
  for (const LoopVariable &C : R.Numbers)
    if (Used.count(C.Head))
      Rest.push_back(C.Next);
  for (Ref Each : SetVector<Ref>(Rest.begin(), Rest.end()))
    if (Branches.size() < MaxCompared)
      addCompared(R, Each, Branches);
  for (Ref T : Branches.getArrayRef().take_front(MaxCompared))
    for (const Int Sign : {1, -1}) {
      Int Max = 1;
      for (const auto &[Part, Factor] : partsOf(T))
        if (const LoopVariable *C = changedBy(R, Part);
            C && stepOf(*C)->High < 4096 && stepOf(*C)->Low > -4096)
          Max = std::max({Max, Sign * Factor * stepOf(*C)->High,
                          Sign * Factor * stepOf(*C)->Low});
      for (const Int Slack : {Int(-1), Int(0), Int(1), Max})
        All.insert(atMost(times(T, Sign), number(Slack)));
    }
  All.remove_if([](Ref C) { return isTrue(C) || isFalse(C); });
  return {All.begin(), All.end()};
}

bool Invariants::assumeIteration(size_t Begin) {
  bool HasLoop = false;
  for (size_t I = Begin + 1; I < Begin + Steps[Begin].Loop->Length; ++I) {
    const Step &S = Steps[I];
    if (S.K == Step::Begin) {
      HasLoop = true;
      solve(I);
      for (const Lemma &L : ByBegin[I].All)
        K.assume(L.Where, implies(L.Requires, L.Holds));
    } else if (S.K == Step::Fact ||
               (S.K == Step::Check && !isFalse(S.Condition))) {
      K.assume(S.Where, S.Condition);
    }
  }
  return HasLoop;
}

void Invariants::keepInductive(size_t Begin, std::vector<Ref> &Surviving) {
  const Iteration &R = *Steps[Begin].Loop;
  const Path *Where = Steps[Begin].Where;
  dropBroken(K, R, Surviving, &LoopVariable::Entry, Where,
             [](Ref) { return truth(true); });
  for (bool IsAgain = R.Back; IsAgain;) {
    K.S.push();
    DenseMap<Ref, Ref> Switch;
    const size_t Before = K.Switches.size();
    for (Ref C : Surviving) {
      K.Switches.push_back(Switch[C] = flag());
      K.assume(Where, implies(Switch[C], C));
    }
    const bool HasLoop = assumeIteration(Begin);
    K.Switches.resize(Before);
    // The invariants of an inner loop may have relied on a dropped candidate.
    IsAgain = dropBroken(K, R, Surviving, &LoopVariable::Next, R.Back,
                         [&](Ref C) { return Switch[C]; }) &&
              HasLoop;
    K.S.pop();
  }
}

void Invariants::solve(size_t Begin) {
  const Iteration &R = *Steps[Begin].Loop;
  const Path *Where = Steps[Begin].Where;
  const auto [At, IsNew] = ByBegin.try_emplace(Begin);
  Found &F = At->second;
  if (IsNew) {
    F.Always = candidates(Begin);
    std::vector<Ref> Firsts;
    for (Ref C : R.Back ? noOvershootConditions(R) : Firsts)
      if (const Ref First = substitute(R, C, &LoopVariable::Entry);
          First && First->IsInput && !isFalse(First))
        Firsts.push_back(First);
    if (!K.excludes({Where->Condition, negate(all(Firsts))})) {
      F.Requires = all(Firsts);
      F.Sometimes = F.Always;
    }
  }
  if (!F.Sometimes.empty()) {
    K.Switches.push_back(F.Requires);
    keepInductive(Begin, F.Sometimes);
    K.Switches.pop_back();
  }
  // Check the unconditional invariants last, so that the invariants kept for
  // inner loops do not depend on Requires.
  keepInductive(Begin, F.Always);
  F.All.clear();
  for (Ref C : F.Always)
    F.All.push_back({Where, C});
  for (Ref C : F.Sometimes)
    if (!is_contained(F.Always, C))
      F.All.push_back({Where, C, F.Requires});
}

void Invariants::enter(size_t Begin, bool AreWanted) {
  for (const LoopVariable &C : Steps[Begin].Loop->Numbers)
    if (C.Entry)
      K.Entries[C.Head] = C.Entry;
  // An inner loop was already solved together with its outer loop.
  if (AreWanted && !ByBegin.count(Begin))
    solve(Begin);
  for (const Lemma &L : ByBegin[Begin].All)
    K.learn(L);
}

bool isRanked(ProofContext &K, const Iteration &R, Ref If) {
  SetVector<Ref> Measures;
  addCompared(R, R.Back->Condition, Measures);
  for (const LoopVariable &C : R.Numbers)
    Measures.insert(C.Head);
  std::vector<Measure> Candidates;
  for (Ref T : Measures)
    if (none_of(partsOf(T), [&](auto &P) {
          return changedBy(R, P.first) && changedBy(R, P.first)->IsAddress;
        }))
      for (Ref Each : {T, times(T, -1)})
        Candidates.push_back({Each, substitute(R, Each, &LoopVariable::Next)});
  std::vector<Ref> Conditions = K.Switches;
  Conditions.insert(Conditions.end(), {If, R.Back->Condition});
  return findRanking(K.S, Conditions, Candidates).has_value();
}

Ref instantiateForRingIndex(const Iteration &R, Ref C) {
  C = unwrapped(C, R.Birth);
  const auto IsRingIndex = [&](const LoopVariable &Index) {
    const Op Kind = withoutWraps(Index.Next)->Kind;
    return factorOf(Index.Head, (*C)[0]) &&
           (Kind == Op::BitAnd || Kind == Op::Remainder);
  };
  if (!R.Back || C->Kind != Op::AtMost || !isOfHead(R, (*C)[0]) ||
      none_of(R.Numbers, IsRingIndex))
    return nullptr;
  const Ref First = substitute(R, C, &LoopVariable::Entry);
  return First ? all({First, substitute(R, C, &LoopVariable::Next)}) : nullptr;
}

std::vector<Ref> getTerminationConditions(const Iteration &R) {
  SetVector<Ref> Ways;
  if (R.ListEnds)
    Ways.insert(R.ListEnds);
  for (Ref Literal : R.Back->literals()) {
    const Ref Test = Literal->Kind == Op::Not ? (*Literal)[0] : Literal;
    if (Test->Kind != Op::AtMost && Test->Kind != Op::Zero)
      continue;
    for (const auto &[Part, Factor] : partsOf(withoutWraps((*Test)[0]))) {
      const LoopVariable *C = changedBy(R, Part);
      if (!C || C->IsAddress)
        continue;
      const bool Rises =
          Test->Kind == Op::AtMost ? Factor > 0 : stepOf(*C)->Low >= 0;
      Ways.insert(all({Rises ? less(C->Head, C->Next) : less(C->Next, C->Head),
                       C->IsOffset ? fits(C->Next, {70, true}) : truth(true)}));
    }
  }
  return {Ways.begin(), Ways.end()};
}

} // namespace transver::precond
