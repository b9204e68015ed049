//===- LoopCounters.cpp - Bounds of counters in loops ---------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/value/LoopCounters.h"
#include "llvm/ADT/STLExtras.h"

using namespace clang;

namespace transver {

/// The largest iteration count or increment that is considered. Larger ones
/// prove nothing, and the product of two such values still fits in Wide.
constexpr Wide MaxBound = (Wide)1 << 62;

llvm::SmallVector<LoopCounters::Write, 2>
LoopCounters::writesOf(const Edge &E) const {
  llvm::SmallVector<Write, 2> All;
  const auto Add = [&](int Slot, bool Adds = false, AbstractValue By = {0, 0}) {
    if (Slot >= 0)
      All.push_back({&E, Slot, Adds, By});
  };
  const Operation &Op = E.Op;
  if (Op.K == Operation::Kind::Declare)
    Add(Values.slotOf(Op.Var));
  if (Op.K == Operation::Kind::Call) {
    const auto &Call = *cast<CallExpr>(Op.Node);
    for (const Expr *Argument : Call.arguments())
      Add(Values.slotOf(addressedVariable(Argument)));
    for (const VarDecl *V : Values.trackedGlobals())
      if (Values.mayChange(Call, *V))
        Add(Values.slotOf(V));
  }
  if (Op.K != Operation::Kind::Evaluate)
    return All;
  if (const auto *U = dyn_cast<UnaryOperator>(Op.Node);
      U && U->isIncrementDecrementOp()) {
    const Wide By = U->isIncrementOp() ? 1 : -1;
    Add(Values.slotOf(U->getSubExpr()), U->getType()->isIntegerType(),
        {By, By});
  }
  const auto *B = dyn_cast<BinaryOperator>(Op.Node);
  if (!B || !B->isAssignmentOp())
    return All;
  const bool Adds =
      (B->getOpcode() == BO_AddAssign || B->getOpcode() == BO_SubAssign) &&
      At[E.From] && B->getType()->isIntegerType() &&
      B->getRHS()->getType()->isIntegerType();
  AbstractValue By =
      Adds ? Values.valueOf(B->getRHS(), *At[E.From]) : AbstractValue{0, 0};
  if (B->getOpcode() == BO_SubAssign)
    By = interval::neg(By);
  Add(Values.slotOf(B->getLHS()), Adds, By);
  return All;
}

std::optional<AbstractValue> LoopCounters::atEntry(const Loop &L,
                                                   int Slot) const {
  std::optional<AbstractValue> All;
  for (EdgeId Id : C.Locations[L.Head].In) {
    const Edge &E = C.Edges[Id];
    if (L.Region.test(E.From) || !At[E.From])
      continue;
    ValueState S = *At[E.From];
    if (Values.apply(E, S))
      All = All ? All->join(S[Slot]) : S[Slot];
  }
  return All;
}

/// Finds an induction variable of \p L: a variable with a single write in the
/// loop, which every iteration executes and which moves it in one direction.
void LoopCounters::findInductionVariable(Loop &L) const {
  for (const auto &[Slot, All] : Writes) {
    const Write *Only = nullptr;
    unsigned Count = 0;
    for (const Write &Each : All)
      if (L.Region.test(Each.At->From)) {
        Only = &Each;
        ++Count;
      }
    if (Count != 1 || !Only->Adds || !At[Only->At->From] ||
        (Only->By.Low < 1 && Only->By.High > -1))
      continue;
    const Write &W = *Only;
    const Edge &E = *W.At;
    if (!Values.typeOf(Slot).apply(BO_Add, (*At[E.From])[Slot], W.By).isExact())
      continue;
    llvm::BitVector Seen(C.Locations.size());
    llvm::SmallVector<LocationId, 32> Todo = {L.Head};
    bool Avoids = false;
    while (!Todo.empty() && !Avoids)
      for (EdgeId Id : C.Locations[Todo.pop_back_val()].Out) {
        const Edge &Next = C.Edges[Id];
        if (&Next == &E || !L.Region.test(Next.To))
          continue;
        Avoids |= Next.To == L.Head;
        if (!Seen.test(Next.To))
          Todo.push_back(Next.To);
        Seen.set(Next.To);
      }
    const std::optional<AbstractValue> Initial = atEntry(L, Slot);
    if (Avoids || !Initial)
      continue;
    L.Slot = Slot;
    L.IsIncreasing = W.By.Low >= 1;
    L.Step = L.IsIncreasing ? W.By.Low : -W.By.High;
    L.Initial = *Initial;
    return;
  }
}

void LoopCounters::findLoops() {
  Loops.emplace();
  // Inline assembly may write any variable.
  if (llvm::any_of(C.Edges, [](const Edge &E) {
        return E.Op.Node && isa<AsmStmt>(E.Op.Node);
      }))
    return;
  for (const Edge &E : C.Edges)
    for (const Write &W : writesOf(E))
      Writes[W.Slot].push_back(W);
  for (LocationId Head = 0; Head < C.Locations.size(); ++Head) {
    if (!C.Locations[Head].IsLoopHead || !At[Head])
      continue;
    Loop L = {Head, loopRegion(C, Head, Context)};
    // Derive no iteration bound for a loop that can be entered other than at
    // its head, because the initial values at the head would not cover that
    // entry.
    if (llvm::none_of(C.Edges, [&](const Edge &E) {
          return E.To != Head && L.Region.test(E.To) && !L.Region.test(E.From);
        })) {
      findInductionVariable(L);
      if (Bounded.count(C.Locations[Head].Loop))
        L.Limit = MaxIterations;
    }
    Loops->push_back(std::move(L));
  }
  llvm::sort(*Loops, [](const Loop &X, const Loop &Y) {
    return X.Region.count() < Y.Region.count();
  });
}

std::optional<Wide> LoopCounters::maxExecutions(const Edge &E,
                                                const Loop &L) const {
  Wide Times = 1;
  for (const Loop &Inner : *Loops) {
    if (Inner.Region.test(E.From)) {
      if (!Inner.isBounded())
        return std::nullopt;
      Wide Iterations = Inner.Limit;
      if (Inner.Slot >= 0) {
        // The distance that the induction variable has moved bounds the
        // completed iterations.
        const AbstractValue Current = (*At[E.From])[Inner.Slot];
        const Wide Distance = Inner.IsIncreasing
                                  ? Current.High - Inner.Initial.Low
                                  : Inner.Initial.High - Current.Low;
        if (Distance < 0)
          return std::nullopt;
        const Wide Steps = Distance / Inner.Step + 1;
        Iterations = Iterations ? std::min(Iterations, Steps) : Steps;
      }
      if (Iterations > MaxBound / Times)
        return std::nullopt;
      Times *= Iterations;
    }
    if (&Inner == &L)
      break;
  }
  return Times;
}

/// Refines \p Value, the interval of a counter before \p E, with the total that
/// the enclosing loops can have added to it. \p Own is the write that \p E
/// performs.
void LoopCounters::narrow(const Edge &E, const Write &Own,
                          AbstractValue &Value) {
  if (!Loops)
    findLoops();
  for (const Loop &L : *Loops) {
    if (!L.Region.test(E.From))
      continue;
    if (!L.isBounded())
      return;
    std::optional<AbstractValue> Bound = atEntry(L, Own.Slot);
    // The current execution of the write has not happened yet.
    AbstractValue Added = {-std::min<Wide>(Own.By.Low, 0),
                           -std::max<Wide>(Own.By.High, 0)};
    for (const Write &W : Writes[Own.Slot]) {
      const Edge &Each = *W.At;
      if (!Bound || !L.Region.test(Each.From) || !At[Each.From])
        continue;
      if (!W.Adds) {
        ValueState After = *At[Each.From];
        if (Values.apply(Each, After))
          Bound = Bound->join(After[W.Slot]);
        continue;
      }
      const std::optional<Wide> Times = maxExecutions(Each, L);
      if (!Times || !W.By.leq({-MaxBound, MaxBound}) ||
          !Added.leq({-MaxBound, MaxBound}))
        return;
      Added.High += std::max<Wide>(W.By.High, 0) * *Times;
      Added.Low += std::min<Wide>(W.By.Low, 0) * *Times;
    }
    if (!Bound)
      return;
    // A counter that wraps around at one end of its type violates the bound at
    // the other end too.
    const AbstractValue Total = {Bound->Low + Added.Low,
                                 Bound->High + Added.High};
    if (interval::isValid(Total) &&
        Values.typeOf(Own.Slot).convert(Total).isExact())
      Value.restrictTo(Total.Low, Total.High);
  }
}

const ValueState &LoopCounters::before(const Edge &E) {
  const ValueState &Known = *At[E.From];
  // In `n++` or `n += k`, the read of n is a separate edge, for which n must be
  // refined in the same way as for the write.
  if (E.Op.K != Operation::Kind::Evaluate && E.Op.K != Operation::Kind::Read)
    return Known;
  Edge Writing = E;
  Writing.Op.K = Operation::Kind::Evaluate;
  const llvm::SmallVector<Write, 2> Written = writesOf(Writing);
  if (Written.empty() || !Written.front().Adds)
    return Known;
  const Write &Own = Written.front();
  if (Values.typeOf(Own.Slot).apply(BO_Add, Known[Own.Slot], Own.By).isExact())
    return Known;
  Narrowed = Known;
  narrow(E, Own, Narrowed[Own.Slot]);
  return Narrowed;
}

} // namespace transver
