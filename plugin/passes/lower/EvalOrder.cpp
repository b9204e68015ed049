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
  const ASTContext &Context;
  const TokenBuffer &Tokens;
  Names &Fresh;
  EditSet &Edits;

  TokenRange rangeOf(const Expr *E) const {
    return Tokens.rangeOf(E->getSourceRange());
  }

  void keepValue(const Expr *E) {
    const TokenRange Range = rangeOf(E);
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
    Edits.replace(Range, c::quote(Form, c::tokens(Range)));
  }

  void keepAddress(const Expr *E) {
    if (const TokenRange Range = rangeOf(E); !Range.empty())
      Edits.replace(Range, c::quote("(*({ &($0); }))", c::tokens(Range)));
  }

  void takeRightFirst(const BinaryOperator *B) {
    QualType T = B->getRHS()->getType().getAtomicUnqualifiedType();
    if (!isNameable(T))
      T = T->isPointerType() ? Context.VoidPtrTy : bare(T, Context);
    const TokenRange All = rangeOf(B), Left = rangeOf(B->getLHS()),
                     Right = rangeOf(B->getRHS());
    if (!T->isScalarType() || All.empty() || Left.empty() || Right.empty())
      return;
    const std::string Name = Fresh.fresh("right");
    const char *Form =
        B->getType()->isArithmeticType() ? "({ $0 = ($1); +($2 $4 $3); })"
        : B->isCompoundAssignmentOp()    ? "({ $0 = ($1); ($2 $4 $3) + 0; })"
                                         : "({ $0 = ($1); $2 $4 $3; $3; })";
    Edits.replace(All,
                  c::quote(Form, declare(T, Name, Context), c::tokens(Right),
                           c::tokens(Left), Name, B->getOpcodeStr()));
  }
};

} // namespace

void enforceEvalOrder(ASTContext &Context, const TokenBuffer &Tokens,
                      Names &Fresh, EditSet &Edits) {
  OrderWriter W{Context, Tokens, Fresh, Edits};
  UnitCFAs Unit(Context);
  // Of two edits of the same tokens, the later is the outer one.
  const std::vector<EvalOrderHazard> Hazards = findEvalOrderHazards(Unit);
  for (const EvalOrderHazard &Each : llvm::reverse(Hazards))
    if (Each.K == EvalOrderHazard::Address)
      W.keepAddress(Each.E);
    else if (Each.K == EvalOrderHazard::Assignment)
      W.takeRightFirst(cast<BinaryOperator>(Each.E));
    else
      W.keepValue(Each.E);
}

void enforceEvalOrder(LoweredUnit &Unit) {
  enforceEvalOrder(Unit.Context, Unit.Tokens, Unit.Fresh, Unit.Edits);
}

} // namespace transver
