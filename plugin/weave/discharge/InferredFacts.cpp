//===- InferredFacts.cpp - Facts for the audit ----------------------------===//

#include "weave/discharge/InferredFacts.h"
#include "analysis/value/BufferBounds.h"
#include "analysis/value/IntervalAnalysis.h"

using namespace clang;

namespace transver {

InferredFacts::InferredFacts(UnitCFAs &Unit)
    : Context(Unit.Context),
      Known(analyzeValues(Unit,
                          Unit.isWholeProgram() ? KnownCallers::All
                                                : KnownCallers::StaticOnly,
                          nullptr)),
      Loops(findTerminatingLoops(Context, Known)) {}

ValueFacts InferredFacts::about(const Expr *E, const Site &S) const {
  ValueFacts Facts;
  if (!E)
    return Facts;
  const QualType T = E->getType();
  if (S.E->Op.K == Operation::Kind::Call && T->isObjectPointerType()) {
    const Expr *Argument = asPointer(E, Context)->IgnoreParenImpCasts();
    Facts.Buffer = Known.ArgumentExtents.lookup(Argument);
    Facts.IsNonNull = Known.StringArguments.count(Argument);
    Facts.IsString =
        Facts.IsNonNull || Facts.Buffer.Length != Extent::Unbounded;
    return Facts;
  }
  E = E->IgnoreParens();
  const Interval *Range = Known.find(E);
  if (Range && T->isObjectPointerType() && Range->Low.isStrictlyPositive()) {
    Facts.IsNonNull = true;
    Facts.IsString = Known.Strings.count(E);
    Facts.Buffer.Capacity = Known.Capacity.lookup(E);
  } else if (Range && T->isIntegerType() &&
             !interval::leq(intervalOfType(T, Context), *Range)) {
    Facts.Range = *Range;
  }
  return Facts;
}

bool InferredFacts::isVacuous(const CExpr &Condition, const Bindings &Bound,
                              const Site &S) const {
  if (Condition.K != CExpr::Kind::Call)
    return false;
  const StringRef Block = Condition.Operands[0]->Text;
  return (Block == "REACHABLE" && isReachable(S)) ||
         (Block == "INFERRED" &&
          about(Bound[Condition.Operands[1]->Number].E, S).empty());
}

} // namespace transver
