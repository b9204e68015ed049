//===- EvalOrder.cpp - Enforcing Clang's evaluation order -----------------===//
// SPDX-License-Identifier: Apache-2.0
//
// An operand that a later operand may modify
// (analysis/effects/EvalOrderHazards.h) is wrapped so that it is evaluated in
// place: `({ +(g); }) + f()`. If both sides of an assignment contain calls, the
// right side is first stored in a variable.
//
//===----------------------------------------------------------------------===//

#include "analysis/effects/EvalOrderHazards.h"
#include "passes/lower/Pass.h"
#include "support/Types.h"

using namespace clang;

namespace transver {

namespace {

struct OrderWriter {
  LoweredUnit &Unit;

  void keepValue(const Expr *E) {
    const TokenRange Range = Unit.rangeOf(*E);
    const QualType T = E->getType();
    if (Range.empty() || T->isVoidType())
      return;
    // The statement expression needs an rvalue: unary `+` promotes a bit-field,
    // and `&a[0]` turns an array into a pointer.
    const bool IsArray = E->IgnoreParenImpCasts()->getType()->isArrayType();
    const char *Form = IsArray ? "({ &($0)[0]; })"
                       : E->IgnoreParenImpCasts()->getType()->isFunctionType()
                           ? "({ &($0); })"
                       : T->isArithmeticType() ? "({ +($0); })"
                                               : "({ ($0); })";
    Unit.Edits.replace(Range, c::quote(Form, c::tokens(Range)));
  }

  void keepAddress(const Expr *E) {
    if (const TokenRange Range = Unit.rangeOf(*E); !Range.empty())
      Unit.Edits.replace(Range, c::quote("(*({ &($0); }))", c::tokens(Range)));
  }

  void takeRightFirst(const BinaryOperator *B) {
    QualType T = B->getRHS()->getType().getAtomicUnqualifiedType();
    if (!isNameable(T))
      T = T->isPointerType() ? Unit.Context.VoidPtrTy : bare(T, Unit.Context);
    const TokenRange All = Unit.rangeOf(*B), Left = Unit.rangeOf(*B->getLHS()),
                     Right = Unit.rangeOf(*B->getRHS());
    if (!T->isScalarType() || All.empty() || Left.empty() || Right.empty())
      return;
    const std::string Name = Unit.Fresh.fresh("right");
    const char *Form =
        B->getType()->isArithmeticType() ? "({ $0 = ($1); +($2 $4 $3); })"
        : B->isCompoundAssignmentOp()    ? "({ $0 = ($1); ($2 $4 $3) + 0; })"
                                         : "({ $0 = ($1); $2 $4 $3; $3; })";
    Unit.Edits.replace(All, c::quote(Form, declare(T, Name, Unit.Context),
                                     c::tokens(Right), c::tokens(Left), Name,
                                     B->getOpcodeStr()));
  }
};

} // namespace

void enforceEvalOrder(LoweredUnit &Unit) {
  OrderWriter W{Unit};
  UnitCFAs CFAs(Unit.Context);
  // Of two edits of the same tokens, the later is the outer one.
  const std::vector<EvalOrderHazard> Hazards = findEvalOrderHazards(CFAs);
  for (const EvalOrderHazard &Each : llvm::reverse(Hazards))
    if (Each.K == EvalOrderHazard::Address)
      W.keepAddress(Each.E);
    else if (Each.K == EvalOrderHazard::Assignment)
      W.takeRightFirst(cast<BinaryOperator>(Each.E));
    else
      W.keepValue(Each.E);
}

} // namespace transver
