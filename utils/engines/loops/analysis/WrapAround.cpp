//===- WrapAround.cpp - Loops that end only after a wrap-around -----------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/loops/analysis/WrapAround.h"
#include "engines/loops/analysis/Arithmetic.h"
#include "engines/loops/analysis/LoopCandidates.h"

using namespace llvm;

namespace transver::loops {

namespace {

constexpr unsigned MinBits = 32;

/// One way in which a comparison may keep the loop going.
struct Bound {
  Ref Continues, HasWrapped;
  std::string Condition; ///< It rules out HasWrapped.
};

struct Operand {
  Ref Machine;
  Ref Initial; ///< In the first iteration, and in unbounded arithmetic.
  std::string Text;
};

} // namespace

bool isWideComparison(const Instruction &I) {
  return isa<ICmpInst>(I) && bitsOf(I.getOperand(0)->getType()) >= MinBits;
}

/// Adds the bounds that \p C may be.
static void addBounds(Slice &S, const Slice::Comparison &C,
                      std::vector<Bound> &To) {
  const AbstractLoop &L = *S.Main;
  const Ref Distance = S.idealize(subtract(C.Right, C.Left), L),
            Step = stepOf(S, Distance, L);
  if (Step == number(0) || S.isInvariant(Distance, L))
    return;
  const bool IsShort = any_of(L.Variables, [&](const SliceVariable *V) {
    return mentions(Distance, V->Head) &&
           (V->Type.Bits < MinBits || mentions(Step, V->Head));
  });
  const IntType Type = {bitsOf(C.Test->getOperand(0)->getType()), false};
  const bool MayWrap = isWideComparison(*C.Test) && !IsShort &&
                       (C.Test->isUnsigned() ||
                        (C.Test->isEquality() &&
                         any_of(C.Test->operand_values(), [&](const Value *V) {
                           return !isa<Constant>(V) && !S.typeOf(*V).IsSigned;
                         })));
  const auto OperandOf = [&](unsigned I, Ref Machine) {
    const Value &V = *C.Test->getOperand(I);
    DenseMap<Ref, Ref> Entries;
    for (const SliceVariable *Each : L.Variables)
      if (Each->Entry)
        Entries[Each->Head] = withoutWraps(Each->Entry);
    return Operand{
        Machine,
        !isa<ConstantInt>(V)   ? substitute(withoutWraps(Machine), Entries)
        : C.Test->isEquality() ? number(cast<ConstantInt>(V).getSExtValue())
                               : Machine,
        "`" + S.P.spell(V).Text + "`"};
  };
  Operand Low = OperandOf(0, C.Left), High = OperandOf(1, C.Right);
  for (const Int Sign : {1, -1}) {
    const auto Huge = [&] {
      return atMost(number(powerOfTwo(Type.Bits - 2)),
                    wrap(subtract(High.Machine, Low.Machine), Type));
    };
    const bool Approaches = times(Step, Sign)->Low < 0;
    if (Approaches && C.Test->isRelational())
      To.push_back({atMost(Low.Machine, High.Machine),
                    MayWrap ? all({less(High.Initial, number(0)), Huge()})
                            : truth(false),
                    High.Text + " has not wrapped around below zero"});
    else if (Approaches && Step->isConstant())
      To.push_back({negate(equal(Low.Machine, High.Machine)),
                    MayWrap ? all({less(High.Initial, Low.Initial), Huge()})
                            : truth(false),
                    (Sign > 0 ? Low.Text + " and " + High.Text
                              : High.Text + " and " + Low.Text) +
                        " meet without wrapping around"});
    std::swap(Low, High);
  }
}

/// Does the work of excludeWrapAround() in a scope of \p Z.
static std::string decide(Slice &S, Solver &Z, ArrayRef<Bound> Bounds) {
  const AbstractLoop &L = *S.Main;
  for (Ref Fact : S.facts())
    Z.assume(Fact);
  std::vector<Ref> Query = {L.Entered, L.Back};
  for (const SliceVariable *V : L.Variables)
    if (V->Entry)
      Query.push_back(equal(V->Head, V->Entry));
  std::string Condition;
  for (const Bound &B : Bounds) {
    const Solver::Answer Bypassed = Z.checkSat({L.Back, negate(B.Continues)});
    // A comparison that the solver cannot classify is no excuse.
    if (Bypassed == Solver::Sat ||
        (Bypassed == Solver::Undecided && isFalse(B.HasWrapped)))
      continue;
    if (Bypassed == Solver::Unsat)
      Query.push_back(B.HasWrapped);
    if (Condition.empty())
      Condition = B.Condition;
  }
  if (Condition.empty() || Z.excludes(Query))
    return "";
  assumeInvariants(S, Z, {});
  return Z.excludes(Query) ? "" : Condition;
}

std::string excludeWrapAround(Slice &S, Solver &Z, unsigned MaxWork) {
  std::vector<Bound> Bounds;
  for (const Slice::Comparison &C : S.Comparisons)
    if (C.IsInside && !isa<ConstantPointerNull>(C.Test->getOperand(1)))
      addBounds(S, C, Bounds);
  if (all_of(Bounds, [](const Bound &B) { return isFalse(B.HasWrapped); }))
    return "";
  Z.push();
  Z.limitTotalWork(MaxWork);
  std::string Condition = decide(S, Z, Bounds);
  Z.pop();
  return Condition;
}

} // namespace transver::loops
