//===- InferredFacts.cpp - Facts for the audit ----------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/discharge/InferredFacts.h"
#include "analysis/effects/PointerAlignment.h"
#include "analysis/races/Races.h"
#include "analysis/value/IntervalAnalysis.h"
#include "analysis/value/StackUsage.h"
#include "product/Nodes.h"
#include "support/Library.h"
#include "support/Types.h"
#include "weave/discharge/StaticProof.h"
#include "weave/ghost/Blocks.h"

using namespace clang;

namespace transver {

InferredFacts::InferredFacts(UnitCFAs &Unit)
    : Context(Unit.Context), Known(analyzeValues(Unit)),
      Loops(findTerminatingLoops(Context, Known)) {
  ArePointersAligned = Unit.isWholeProgram() && !findMisalignedPointer(Context);
  const SanitizerSet Enabled = Context.getLangOpts().Sanitize;
  if (Unit.HasMain && Enabled.has(SanitizerKind::Thread))
    Racy = findRacyOperations(Context);
  // After a jump, the sum would include frames that have ended.
  if (Unit.isWholeProgram() && !namesAny(Context, Trait::ReturnsTwice))
    StackBytes = estimateStack(Unit, &Known);
}

bool InferredFacts::hasNothingFor(const Automaton &A) const {
  return (!Racy && usesBuildingBlock(A, "RACE_FREE")) ||
         (!StackBytes && usesBuildingBlock(A, "STACK_BOUND"));
}

bool usesInferredFacts(const Automaton &A) {
  const StringRef Blocks[] = {"INFERRED",    "REACHABLE",  "RANKING",
                              "INITIALIZED", "IF_PROVED",  "RACE_FREE",
                              "FRAME_BOUND", "STACK_BOUND"};
  return llvm::any_of(
      Blocks, [&](StringRef Block) { return usesBuildingBlock(A, Block); });
}

ValueFacts InferredFacts::about(const Expr *E) const {
  ValueFacts Facts;
  if (!E || !isVisibleAtFileScope(E->getType()))
    return Facts;
  const QualType T = E->getType();
  E = E->IgnoreParens();
  const Interval *Range = Known.find(E);
  if (Range && T->isObjectPointerType() && Range->Low.isStrictlyPositive()) {
    Facts.IsNonNull = true;
    Facts.IsString = Known.Strings.count(E);
    Facts.Capacity = Known.Capacity.lookup(E);
  } else if (Range && T->isIntegerType() &&
             !interval::leq(intervalOfType(T, Context), *Range)) {
    Facts.Range = *Range;
  }
  return Facts;
}

bool InferredFacts::proves(const CExpr &Condition,
                           const Bindings &Bound) const {
  if (calleeName(&Condition) == "ALIGNED")
    return ArePointersAligned;
  return holdsForAll(Condition, Bound, Context, /*ShiftIsValue=*/false, &Known);
}

bool InferredFacts::isVacuous(const CExpr &Condition, const Bindings &Bound,
                              const Site &S) const {
  const StringRef Block = calleeName(&Condition);
  return (Block == "REACHABLE" && isReachable(S)) ||
         (Block == "IF_PROVED" && !proves(*Condition.Operands[1], Bound)) ||
         (Block == "INFERRED" &&
          about(Bound[Condition.Operands[1]->Number].E).empty());
}

} // namespace transver
