//===- ArrayMembers.cpp - Pointers into the arrays of a struct ------------===//
// SPDX-License-Identifier: Apache-2.0

#include "product/ArrayMembers.h"
#include "output/ProgramFacts.h"
#include "product/Access.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/PerUnit.h"
#include "support/ast/LValue.h"
#include "clang/Basic/SourceManager.h"

using namespace clang;

namespace transver {
namespace {

struct TaskTest {
  explicit TaskTest(ASTContext &Context)
      : IsTask(collectProgramFacts(Context).IsVerificationTask) {}
  const bool IsTask;
};

} // namespace

BoundingMember boundingMemberOf(const Expr *Pointer, ASTContext &Context) {
  bool IsAtStart = true;
  while (Pointer && Pointer->getType()->isPointerType()) {
    const Expr *E = Pointer->IgnoreParens(), *Object = addressedBy(*E);
    Pointer = nullptr;
    if (const auto *B = dyn_cast<BinaryOperator>(E); B && B->isAdditiveOp()) {
      Pointer =
          B->getLHS()->getType()->isPointerType() ? B->getLHS() : B->getRHS();
      IsAtStart = false;
    } else if (const auto *Cast = dyn_cast<CastExpr>(E);
               Cast && !Object && Cast->getCastKind() != CK_LValueToRValue) {
      Pointer = Cast->getSubExpr();
    }
    for (bool IsInArray = false; Object;) {
      const Selection Step = selectionOf(Object);
      IsInArray |= Step.Field && Object->getType()->isConstantArrayType();
      if (IsInArray &&
          (Step.Field ? !isTrailing(*Step.Field) : Step.Whole != nullptr))
        return isInLibraryModel(*Object, Context) ||
                       perUnit<TaskTest>(Context).IsTask
                   ? BoundingMember()
                   : BoundingMember{Object->IgnoreParens(), IsAtStart};
      Object = Step.Whole;
      Pointer = Step.Pointer;
      IsAtStart = false;
    }
  }
  return {};
}

bool callsLibrary(const CallExpr &Call) {
  const FunctionDecl *F = Call.getDirectCallee();
  return F && F->getIdentifier() && !hasOwnBody(*F) &&
         (F->hasBody() || F->getBuiltinID() || isKnown(F->getName()) ||
          F->getASTContext().getSourceManager().isInSystemHeader(
              F->getLocation()));
}

bool passesMember(const CallExpr &Call, ASTContext &Context) {
  return llvm::any_of(Call.arguments(),
                      [&](const Expr *Argument) {
                        return boundingMemberOf(Argument, Context).Array;
                      }) &&
         callsLibrary(Call);
}

} // namespace transver
