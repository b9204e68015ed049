//===- LoopCandidates.cpp - Guessing ranking functions and invariants ---------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/loops/analysis/LoopCandidates.h"
#include "shared/ModelLimits.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace transver::loops {

constexpr size_t MaxCompared = 6, MaxPaired = 6;

Ref evaluateAt(Ref T, const AbstractLoop &L, Ref SliceVariable::*When) {
  DenseMap<Ref, Ref> Values;
  for (const SliceVariable *V : L.Variables)
    Values[V->Head] =
        V->*When ? V->*When : symbol(V->Type.min(), V->Type.max());
  return substitute(T, Values);
}

Ref stepOf(Slice &S, Ref T, const AbstractLoop &L) {
  return subtract(S.idealize(evaluateAt(T, L, &SliceVariable::Next), L), T);
}

SmallVector<Ref> summandsOf(Ref T) {
  return to_vector(make_first_range(partsOf(T)));
}

bool mentions(Ref T, Ref Part) {
  bool IsFound = false;
  visit(T, [&](Ref Each) { IsFound |= Each == Part; });
  return IsFound;
}

/// Returns `Right - Left` for the comparisons of the variables of \p L.
static MapVector<Ref, const Slice::Comparison *>
differencesIn(Slice &S, const AbstractLoop &L) {
  MapVector<Ref, const Slice::Comparison *> All;
  for (const Slice::Comparison &C : S.Comparisons) {
    Ref T = subtract(C.Right, C.Left);
    if (S.isInvariant(T, L) || (&L == S.Main && !C.IsInside) ||
        (C.Test->getFunction() == &L.In->F && L.L && !L.L->contains(C.Test)))
      continue;
    T = S.idealize(T, L);
    if (!S.isInvariant(T, L) && S.isOfHeader(T, L) &&
        all_of(summandsOf(T), [&](Ref Part) {
          return Part->isSymbol() || Part->Kind == Op::Quotient ||
                 S.isInvariant(Part, L);
        }))
      All.insert({T, &C});
  }
  return All;
}

static std::string spellDifference(const Spelling &A, const Spelling &B) {
  return B.Text == "0"      ? A.Text
         : A.Text == "0"    ? "-" + B.operand()
         : B.Text[0] == '-' ? A.Text + " + " + B.Text.substr(1)
                            : A.Text + " - " + B.operand();
}

static std::string spellMax(IntType Type) {
  return (Type.IsSigned ? "INT" : "UINT") + utostr(Type.Bits) + "_MAX";
}

/// Returns the assumption that goes with a \p Cursor that only its accesses bound.
/// If the accessed data decides when the loop ends, it must have a terminator.
static std::string assumptionFor(Slice &S, Ref Cursor) {
  const Cell *Tested = nullptr;
  for (const Ref Part : summandsOf(Cursor)) {
    if (S.isInvariant(Part, *S.Main))
      continue;
    for (const Slice::Comparison &C : S.Comparisons)
      if (C.IsInside && !isa<ConstantPointerNull>(C.Test->getOperand(1)) &&
          factorOf(Part, S.idealize(subtract(C.Left, C.Right), *S.Main)))
        return "";
    visit(S.Main->Back, [&](Ref Each) {
      if (const Cell *Read = S.originOf(Each).Read;
          Read && factorOf(Part, Read->Address))
        Tested = Read;
    });
  }
  return !Tested ? ""
                 : formatv(assumed::Terminated,
                           Tested->Where.Size == 1 ? "the string" : "the array",
                           Tested->Name.Text)
                       .str();
}

std::vector<RankingCandidate> guessRankingFunctions(Slice &S) {
  const AbstractLoop &L = *S.Main;
  std::vector<RankingCandidate> All, Modular, ByAccess;
  for (const auto &[T, C] : differencesIn(S, L)) {
    if (isa<ConstantPointerNull>(C->Test->getOperand(1)))
      continue;
    const Spelling Left = S.P.spell(*C->Test->getOperand(0)),
                   Right = S.P.spell(*C->Test->getOperand(1));
    for (const RankingCandidate &Each :
         {RankingCandidate{T, spellDifference(Right, Left)},
          {times(T, -1), spellDifference(Left, Right)}}) {
      All.push_back(Each);
      // An unsigned counter that steps by one meets its bound even if it wraps.
      if (C->Test->getOperand(0)->getType()->isIntegerTy() &&
          stepOf(S, Each.Value, L) == number(-1))
        for (const SliceVariable *V : L.Variables)
          if (factorOf(V->Head, T) && !V->IsPointer)
            Modular.push_back({wrap(Each.Value, {V->Type.Bits, false}),
                               "(uint" + utostr(V->Type.Bits) + "_t)" +
                                   Spelling{Each.Text}.operand()});
    }
  }
  for (const SliceVariable *V : L.Variables) {
    if (V == S.Input)
      continue;
    const std::string Assumes = V->IsPointer ? assumptionFor(S, V->Head) : "";
    auto &To = V->IsPointer ? ByAccess : All;
    To.push_back({V->Head, V->Name.Text, Assumes});
    To.push_back(
        {times(V->Head, -1),
         (V->IsPointer ? "the bytes after " : spellMax(V->Type) + " - ") +
             V->Name.Text,
         Assumes});
    // A mask that is shifted left ends at zero.
    if (factorOf(V->Head, stepOf(S, V->Head, L)) > 0)
      Modular.push_back(
          {wrap(times(V->Head, -1), {V->Type.Bits, false}),
           "(uint" + utostr(V->Type.Bits) + "_t)-" + V->Name.Text});
  }
  for (const auto &[Address, Pointer] : S.Accesses)
    if (ByAccess.size() < 16 && partsOf(Address).size() > 1 &&
        S.isOfHeader(Address, L))
      for (const Int Sign : {-1, 1})
        ByAccess.push_back(
            {times(Address, Sign),
             (Sign < 0 ? "the bytes after " : "the bytes before ") +
                 S.P.spellPointee(*Pointer).Text,
             assumptionFor(S, S.idealize(Address, L))});
  append_range(All, Modular);
  append_range(All, ByAccess);
  if (S.Input)
    All.push_back({S.Input->Head, S.Input->Name.Text, assumed::FiniteInput,
                   /*IsGhost=*/true});
  return All;
}

static void addPaired(Slice &S, const SliceVariable &X, const SliceVariable &Y,
                      SetVector<Ref> &To) {
  const Ref StepX = stepOf(S, X.Head, *X.Of), StepY = stepOf(S, Y.Head, *X.Of);
  const Ref MovedX = subtract(X.Head, X.Entry),
            MovedY = subtract(Y.Head, Y.Entry);
  // X trails Y, as the previous node of a list does.
  if (X.IsPointer && Y.IsPointer && mentions(X.Next, Y.Head))
    To.insert(any({isZero(X.Head), less(Y.Head, X.Head)}));
  if (X.Head->Id > Y.Head->Id)
    return;
  if (StepX->isConstant() && StepY->isConstant())
    To.insert(
        equal(times(MovedX, StepY->Constant), times(MovedY, StepX->Constant)));
  else if (StepX == StepY || StepX == times(StepY, -1))
    To.insert(equal(MovedX, times(MovedY, StepX == StepY ? 1 : -1)));
}

static std::vector<Ref> guessDirections(Slice &S, const AbstractLoop &L) {
  std::vector<Ref> All, Initial;
  for (const SliceVariable *V : L.Variables)
    if (V->Entry)
      Initial.push_back(equal(V->Head, V->Entry));
  for (const SliceVariable *V : L.Variables) {
    if (!V->Entry)
      continue;
    for (const Int Sign : {1, -1}) {
      const Ref Moved = times(subtract(V->Head, V->Entry), Sign);
      if (times(stepOf(S, V->Head, L), Sign)->High < 0)
        continue;
      All.push_back(atMost(number(0), Moved));
      // If an inner loop has run at all, then V has moved.
      if (&L != S.Main && Initial.size() > 1 &&
          S.isInside(*L.In, *L.L->getHeader()))
        All.push_back(any({all(Initial), less(number(0), Moved)}));
    }
  }
  erase_if(All, [&](Ref C) { return !S.isOfHeader(C, L); });
  return All;
}

/// Returns candidate invariants for \p L.
static std::vector<Ref> guessInvariants(Slice &S, const AbstractLoop &L) {
  SetVector<Ref> All;
  All.set_union(guessDirections(S, L));
  std::vector<const SliceVariable *> Paired;
  const auto Differences = differencesIn(S, L).takeVector();
  for (const SliceVariable *V : L.Variables) {
    if (!V->Next)
      continue;
    const Ref Step = stepOf(S, V->Head, L);
    if (V->IsPointer && &L == S.Main)
      All.insert(atMost(V->Head, number(V->Type.max() / 2)));
    if (!V->IsPointer)
      All.set_union(ArrayRef<Ref>{atMost(number(0), V->Head),
                                  less(number(0), V->Head),
                                  less(V->Head, number(V->Type.max())),
                                  atMost(V->Head, number(V->Next->High))});
    // An index of a small array stays far from an overflow.
    if (!V->IsPointer && S.AreArraysSmall && &L == S.Main)
      for (const Int Sign : {1, -1})
        All.insert(atMost(times(V->Head, Sign),
                          number(3 * powerOfTwo(V->Type.Bits > 32 ? 32 : 29))));
    if (const Int Factor = factorOf(V->Head, Step) + 1;
        Factor > 1 && !(Factor & (Factor - 1))) {
      std::vector<Ref> Powers = {isZero(V->Head)};
      for (unsigned I = 0; I < V->Type.Bits; ++I)
        Powers.push_back(equal(V->Head, wrap(number(powerOfTwo(I)), V->Type)));
      All.insert(any(Powers));
    }
    if (!V->Entry)
      continue;
    if (Step->isConstant() && magnitude(Step->Constant) > 1 && &L == S.Main &&
        !V->IsPointer) {
      const Ref Moved = subtract(V->Head, V->Entry);
      All.insert(equal(Moved, times(floorOf(Moved, magnitude(Step->Constant)),
                                    magnitude(Step->Constant))));
    }
    if (Paired.size() < MaxPaired)
      Paired.push_back(V);
  }
  for (const SliceVariable *X : Paired)
    for (const SliceVariable *Y : Paired)
      if (X != Y)
        addPaired(S, *X, *Y, All);
  for (size_t I = 0; I < std::min(Differences.size(), MaxCompared); ++I)
    for (const Int Sign : {1, -1}) {
      const Ref T = times(Differences[I].first, Sign), Step = stepOf(S, T, L);
      if (Step->Low > 0)
        continue;
      for (const Int Least :
           {Int(1), Int(0), Step->Low > -4096 ? Step->Low : -1})
        All.insert(atMost(number(Least), T));
      // The loop may be skipped with a value that is already past the bound.
      if (&L != S.Main && Step->Low > -4096)
        All.insert(any({equal(T, evaluateAt(T, L, &SliceVariable::Entry)),
                        less(number(Step->Low), T)}));
    }
  All.remove_if(
      [&](Ref C) { return isTrue(C) || isFalse(C) || !S.isOfHeader(C, L); });
  return {All.begin(), All.end()};
}

/// Removes the \p Candidates that may fail at \p When under the
/// conditions that \p Assumed returns. Returns true if it has removed any.
static bool dropBroken(Solver &Z, const AbstractLoop &L,
                       std::vector<Ref> &Candidates, Ref SliceVariable::*When,
                       function_ref<std::vector<Ref>()> Assumed) {
  const size_t Before = Candidates.size();
  DenseMap<Ref, Ref> Claims;
  for (Ref C : Candidates)
    Claims[C] = evaluateAt(C, L, When);
  erase_if(Candidates, [&](Ref C) { return isFalse(Claims[C]); });
  while (!Candidates.empty()) {
    std::vector<Ref> Query = Assumed(), Own;
    for (Ref C : Candidates)
      Own.push_back(Claims[C]);
    Query.insert(
        Query.end(),
        {When == &SliceVariable::Entry ? L.Entered : L.Back, negate(all(Own))});
    const Solver::Answer Answer = Z.checkSat(Query);
    if (Answer == Solver::Unsat)
      break;
    if (Answer == Solver::Sat)
      erase_if(Candidates, [&](Ref C) { return !Z.holds(Claims[C]); });
    if (Candidates.size() == Own.size())
      Candidates.clear();
  }
  return Candidates.size() < Before;
}

void assumeInvariants(Slice &S, Solver &Z, ArrayRef<Ref> Stated,
                      bool OnlyMonotone) {
  struct Guess {
    const AbstractLoop *L;
    std::vector<Ref> Candidates;
    DenseMap<Ref, Ref> Switches{};
  };
  std::map<Position, Guess> All;
  for (const AbstractLoop &L : S.Loops)
    if (L.L && L.Back)
      All.emplace(L.Begin, Guess{&L, OnlyMonotone ? guessDirections(S, L)
                                                  : guessInvariants(S, L)});
  if (S.Main->L)
    append_range(All.at(S.Main->Begin).Candidates, Stated);
  Z.push();
  for (auto &[Begin, G] : All)
    for (Ref C : G.Candidates)
      Z.assume(implies(all({G.L->Started, G.Switches[C] = flag()}), C));
  const auto Assumed = [&] {
    std::vector<Ref> Switches;
    for (auto &[Begin, G] : All)
      for (Ref C : G.Candidates)
        Switches.push_back(G.Switches[C]);
    return Switches;
  };
  for (bool IsAgain = true; std::exchange(IsAgain, false);)
    for (auto &[Begin, G] : All)
      for (const auto When : {&SliceVariable::Entry, &SliceVariable::Next})
        IsAgain |=
            dropBroken(Z, *G.L, G.Candidates, When, Assumed) && All.size() > 1;
  Z.pop();
  for (const auto &[Begin, G] : All)
    Z.assume(implies(G.L->Started, all(G.Candidates)));
}

std::vector<Ref> findEventualInvariants(Slice &S, Solver &Z) {
  std::vector<Ref> Candidates = guessInvariants(S, *S.Main);
  dropBroken(Z, *S.Main, Candidates, &SliceVariable::Next,
             [] { return std::vector<Ref>(); });
  return Candidates;
}

} // namespace transver::loops
