//===- Traps.cpp - Operations that may end an execution -------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// A recurrent set proves non-termination only if every iteration completes. An
// iteration that exits, traps or violates an assumption never reaches the
// assertion that the state is in the set again, and would satisfy it vacuously.
// Each operation inside such an iteration is therefore asserted to be harmless
// or, if that cannot be expressed, to be unreachable.
//
//===----------------------------------------------------------------------===//

#include "analysis/effects/Literals.h"
#include "passes/induction/Havoc.h"
#include "shared/ModelLimits.h"
#include "support/Compat.h"
#include "support/ModelCode.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"

using namespace clang;

namespace transver {

static Code never() { return 0; }

/// Returns true if all arguments of \p Call are numbers or string literals.
static bool passesNoMemory(const CallExpr &Call) {
  return llvm::all_of(Call.arguments(), [](const Expr *E) {
    return E->getType()->isArithmeticType() ||
           isa<StringLiteral>(E->IgnoreParenImpCasts());
  });
}

static bool releasesMemory(const DeclContext &Scope) {
  return llvm::any_of(Scope.decls(), [](const Decl *D) {
    const auto *F = dyn_cast<FunctionDecl>(D);
    return F && ((F->isReferenced() && (externalOf(*F) == External::Frees ||
                                        externalOf(*F) == External::Resizes)) ||
                 releasesMemory(*F));
  });
}

Code TrapChecker::harmlessCall(const CallExpr &Call) {
  const FunctionDecl *F = Call.getDirectCallee();
  if (!F || Text.takesInput(*F) ||
      !describeModelLimit(F->getNameAsString()).empty())
    return never();
  if (hasOwnBody(*F))
    return {};
  if (!passesNoMemory(Call) || has(*F, Trait::DiscardsExecutions))
    return never();
  const External Effect = externalEffectOf(*F);
  if (!F->hasBody())
    return Effect == External::Pure || Effect == External::Fresh ||
                   Effect == External::Output
               ? Code()
               : never();
  if (isGeneratedStub(*F->getDefinition()))
    return never();
  // Output does not affect the program's state. In an iteration that starts in
  // the recurrent set, only evaluate the arguments instead of calling the
  // library model.
  if (Effect == External::Output) {
    Codes Instead;
    for (const Expr *Argument : Call.arguments())
      Instead.push_back(c::quote("(void)($0)", Text.of(Argument)));
    Instead.push_back(Text.nondetLike(&Call));
    Text.replace(&Call, c::quote("(__transver_inside ? ($0) : $1)",
                                 c::list(Instead), Text.of(&Call)));
  }
  return {};
}

Code TrapChecker::harmlessAccess(const Expr *LValue) {
  const Expr *E = stripMembers(LValue);
  if (isa<DeclRefExpr>(E))
    return {};
  if (LValue->HasSideEffects(Context))
    return never();
  if (const auto *S = dyn_cast<ArraySubscriptExpr>(E)) {
    const Expr *Base = S->getBase()->IgnoreParenImpCasts();
    const auto *Array = Context.getAsConstantArrayType(Base->getType());
    if (!Array || !isa<DeclRefExpr>(Base))
      return never();
    return c::quote("(unsigned long long)($0) < $1", Text.of(S->getIdx()),
                    Array->getSize().getLimitedValue());
  }
  if (!CanTestValidity)
    CanTestValidity = !releasesMemory(*Context.getTranslationUnitDecl()) &&
                      !findWrittenLiteral(Unit);
  const Code Object = Text.simple(LValue);
  if (!*CanTestValidity || Object.empty() || Text.isAny(LValue) ||
      LValue->refersToBitField())
    return never();
  return c::quote("__CPROVER_rw_ok(&$0, sizeof($0))", Object);
}

Code TrapChecker::harmless(const Expr *E) {
  if (const auto *Call = dyn_cast<CallExpr>(E))
    return harmlessCall(*Call);
  if (const auto *Cast = dyn_cast<CastExpr>(E))
    return Cast->getCastKind() == CK_LValueToRValue
               ? harmlessAccess(Cast->getSubExpr())
           : Cast->getCastKind() == CK_FloatingToIntegral ? never()
                                                          : Code();
  // Returns the condition under which an increment or compound assignment of
  // LValue does not trap. The overflow check for such an update evaluates
  // LValue twice. If that is not possible, require the update to be
  // unreachable.
  const auto Updates = [&](const Expr *LValue) {
    return LValue->getType()->isPointerType() ||
                   (!Text.isAny(LValue) && Text.simple(LValue).empty())
               ? never()
               : harmlessAccess(LValue);
  };
  if (const auto *U = dyn_cast<UnaryOperator>(E))
    return U->isIncrementDecrementOp() ? Updates(U->getSubExpr()) : Code();
  const auto *B = dyn_cast<BinaryOperator>(E);
  if (!B)
    return isa<VAArgExpr>(E) ? never() : Code();
  const BinaryOperatorKind K = plainOpcode(*B);
  Code Access = K == BO_Assign        ? harmlessAccess(B->getLHS())
                : B->isAssignmentOp() ? Updates(B->getLHS())
                                      : Code();
  if (!Access.empty() && B->getRHS()->HasSideEffects(Context))
    return never();
  const bool Divides =
      (K == BO_Div || K == BO_Rem) && B->getRHS()->getType()->isIntegerType();
  if (!Divides && !BinaryOperator::isShiftOp(K))
    return Access;
  if (!Access.empty() || B->getLHS()->HasSideEffects(Context) ||
      B->getRHS()->HasSideEffects(Context) || !B->getType()->isIntegerType() ||
      (K == BO_Shl && B->getType()->isSignedIntegerType() &&
       !B->isIntegerConstantExpr(Context)))
    return never();
  return Divides
             ? c::quote("($0) > 0", Text.of(B->getRHS()))
             : c::quote("(unsigned long long)($0) < $1", Text.of(B->getRHS()),
                        Context.getIntWidth(B->getType()));
}

void TrapChecker::assertHarmless(const Expr *E) {
  if (const Code Condition = harmless(E); !Condition.empty())
    Text.replace(
        E, c::quote("(__CPROVER_assert(!__transver_inside || $0, \"w\"), $1)",
                    Condition, Text.of(E)));
}

} // namespace transver
