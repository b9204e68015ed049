//===- TypePunning.cpp - Accesses that may overlap a pointer --------------===//
// SPDX-License-Identifier: Apache-2.0

#include "product/TypePunning.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/Types.h"
#include "support/ast/Visitor.h"

using namespace clang;

namespace transver {
namespace {

/// An abstract location that can hold an address: a variable, the result of a
/// function, or, for all other storage, the type that the address points to.
using Holder = const void *;

Holder holderForType(QualType Pointer) {
  return Pointer->getPointeeType().getCanonicalType().getTypePtr();
}

Holder holderOf(const Expr *LValue) {
  const auto *Name = dyn_cast<DeclRefExpr>(LValue->IgnoreParens());
  return Name ? Name->getDecl()->getCanonicalDecl()
              : holderForType(LValue->getType());
}

/// Returns the definition of Call's callee, unless that is a library model.
const FunctionDecl *ownCallee(const CallExpr &Call) {
  const FunctionDecl *F = Call.getDirectCallee();
  return F && hasOwnBody(*F) ? F->getDefinition() : nullptr;
}

QualType pointeeAsWritten(const Expr *Pointer) {
  return {
      Pointer->IgnoreParenCasts()->getType()->getPointeeOrArrayElementType(),
      0};
}

bool pointsToPointer(const Expr *E, const ASTContext &Context) {
  const QualType Target = E->getType()->getPointeeType();
  return !Target.isNull() && holdsPointer(Target, Context);
}

/// Traces a pointer value, or the address of an lvalue, back to the variables
/// and function results that it is computed from.
struct Derivation {
  Derivation(const Expr *E, const ASTContext &Context) : Context(Context) {
    for (Worklist = {E}; !Worklist.empty() && !IsPunned;)
      step(Worklist.pop_back_val()->IgnoreParens());
  }

  /// The address is derived through a type-punning union or cast.
  bool IsPunned = false;
  llvm::SmallVector<Holder, 2> From;

private:
  void step(const Expr *E) {
    if (const auto *Member = dyn_cast<MemberExpr>(E)) {
      const auto *Field = dyn_cast<FieldDecl>(Member->getMemberDecl());
      IsPunned =
          Field && Field->getParent()->isUnion() &&
          any_of(Field->getParent()->fields(), [&](const FieldDecl *Other) {
            return Other != Field && holdsPointer(Other->getType(), Context);
          });
      Worklist.push_back(Member->getBase());
    } else if (const auto *Element = dyn_cast<ArraySubscriptExpr>(E)) {
      Worklist.push_back(Element->getBase());
    } else if (const auto *Cast = dyn_cast<CastExpr>(E)) {
      cast(*Cast);
    } else if (const auto *B = dyn_cast<BinaryOperator>(E)) {
      if (B->isAssignmentOp())
        return read(B->getLHS());
      if (B->isAdditiveOp() || B->isCommaOp())
        Worklist.push_back(B->getRHS()->getType()->isPointerType()
                               ? B->getRHS()
                               : B->getLHS());
    } else if (const auto *U = dyn_cast<UnaryOperator>(E)) {
      if (U->isIncrementDecrementOp())
        return read(U->getSubExpr());
      Worklist.push_back(U->getSubExpr());
    } else if (const auto *Choice = dyn_cast<AbstractConditionalOperator>(E)) {
      Worklist.append({Choice->getTrueExpr(), Choice->getFalseExpr()});
    } else if (const auto *Again = dyn_cast<OpaqueValueExpr>(E)) {
      Worklist.push_back(Again->getSourceExpr());
    } else if (const auto *Block = dyn_cast<StmtExpr>(E)) {
      if (const auto *Last =
              dyn_cast_or_null<Expr>(Block->getSubStmt()->body_back()))
        Worklist.push_back(Last);
    } else if (const auto *Call = dyn_cast<CallExpr>(E)) {
      result(*Call);
    } else if (isa<VAArgExpr>(E)) {
      read(E);
    }
  }

  void cast(const CastExpr &Cast) {
    if (Cast.getCastKind() == CK_LValueToRValue)
      return read(Cast.getSubExpr());
    IsPunned = Cast.getCastKind() == CK_IntegralToPointer &&
               !Cast.getSubExpr()->isEvaluatable(Context);
    if (Cast.getCastKind() == CK_BitCast) {
      IsPunned = pointsToPointer(Cast.getSubExpr(), Context);
      // Assume that a `void *` of unknown origin is cast back to its original
      // type.
      const auto *V = dyn_cast_or_null<VarDecl>(
          Cast.getSubExpr()->getReferencedDeclOfCallee());
      if (pointsToPointer(&Cast, Context) && !(V && V->hasInit())) {
        IsPunned = IsPunned || Derivation(Cast.getSubExpr(), Context).IsPunned;
        return;
      }
    }
    Worklist.push_back(Cast.getSubExpr());
  }

  void read(const Expr *LValue) {
    if (LValue->getType()->isPointerType())
      From.push_back(holderOf(LValue));
  }

  void result(const CallExpr &Call) {
    if (!Call.getType()->isPointerType())
      return;
    const FunctionDecl *F = Call.getDirectCallee();
    if (!F || ownCallee(Call))
      From.push_back(F ? F->getCanonicalDecl() : holderForType(Call.getType()));
    else if (Call.getNumArgs() && F->getIdentifier() &&
             !has(F->getName(), External::Resizes))
      // Assume that the function returns its first argument, like memcpy.
      Worklist.push_back(Call.getArg(0));
  }

  const ASTContext &Context;
  llvm::SmallVector<const Expr *, 4> Worklist;
};

/// Builds a graph of how addresses flow between abstract locations (Holder),
/// and collects all writes of non-pointer values.
struct AddressFlow : Visitor {
  explicit AddressFlow(const ASTContext &Context) : Context(Context) {}

  bool TraverseFunctionDecl(FunctionDecl *F) override {
    if (F->doesThisDeclarationHaveABody())
      Function = F;
    return isModelCode(*F) || Visitor::TraverseFunctionDecl(F);
  }
  bool VisitVarDecl(VarDecl *V) override {
    if (V->hasInit())
      flow(V->getInit(), V->getCanonicalDecl(), /*OfAnyType=*/true);
    return true;
  }
  bool VisitReturnStmt(ReturnStmt *S) override {
    if (S->getRetValue() && Function)
      flow(S->getRetValue(), Function->getCanonicalDecl());
    return true;
  }
  bool VisitStmt(Stmt *S) override {
    if (auto *List = dyn_cast<InitListExpr>(S))
      flowFromInitList(List->isSemanticForm() ? *List
                                              : *List->getSemanticForm());
    return true;
  }
  bool VisitBinaryOperator(BinaryOperator *B) override {
    if (B->isAssignmentOp() && B->getType()->isPointerType())
      flow(B->getRHS(), holderOf(B->getLHS()));
    else if (B->isAssignmentOp())
      Written.push_back(B->getLHS());
    return true;
  }
  bool VisitUnaryOperator(UnaryOperator *U) override {
    const Expr *Operand = U->getSubExpr();
    if (U->isIncrementDecrementOp())
      Written.push_back(Operand);
    else if (U->getOpcode() == UO_AddrOf && Operand->getType()->isPointerType())
      share(holderOf(Operand), Operand->getType());
    return true;
  }
  bool VisitCastExpr(CastExpr *Cast) override {
    // If a variable is cast to a pointer to pointers, its pointee may overlap a
    // pointer.
    const Expr *Operand = Cast->getSubExpr()->IgnoreParenCasts();
    if (Cast->getCastKind() == CK_BitCast && isa<DeclRefExpr>(Operand) &&
        Operand->getType()->isPointerType() && pointsToPointer(Cast, Context) &&
        !pointsToPointer(Operand, Context))
      First.push_back(holderOf(Operand));
    return true;
  }
  bool VisitDeclRefExpr(DeclRefExpr *Name) override {
    const auto *F = dyn_cast<FunctionDecl>(Name->getDecl());
    if (!F || Name == Callee || !F->hasBody(F))
      return true;
    share(F->getCanonicalDecl(), F->getReturnType());
    for (const ParmVarDecl *P : F->parameters())
      share(P, P->getType());
    return true;
  }
  bool VisitCallExpr(CallExpr *Call) override {
    Callee = Call->getCallee()->IgnoreParenImpCasts();
    const FunctionDecl *F = Call->getDirectCallee(), *Own = ownCallee(*Call);
    const bool PassesArguments =
        !F || Own || any_of(Call->arguments(), [](const Expr *Argument) {
          return Argument->getType()->isFunctionPointerType();
        });
    for (unsigned I = 0; PassesArguments && I < Call->getNumArgs(); ++I)
      flow(Call->getArg(I),
           Own && I < Own->getNumParams() ? Own->getParamDecl(I) : nullptr);
    if (F && Call->getNumArgs() > 1 && has(*F, Trait::WritesBytes) &&
        !writesWholeRecord(*Call))
      Written.push_back(Call->getArg(0));
    // An address that is copied as bytes may change its type.
    if (F && Call->getNumArgs() > 2 && has(*F, Trait::WritesBytes) &&
        Call->getArg(1)->getType()->isPointerType())
      if (const QualType To = pointeeAsWritten(Call->getArg(0)),
          From = pointeeAsWritten(Call->getArg(1));
          To->isPointerType() && !Context.hasSameUnqualifiedType(To, From))
        First.push_back(holderForType(To));
    return true;
  }

  llvm::DenseMap<Holder, llvm::SmallVector<Holder, 2>> Next;
  /// The abstract locations that are directly assigned an address obtained
  /// through a type-punning union or cast.
  std::vector<Holder> First;
  std::vector<const Expr *> Written;

private:
  /// Records that the pointer \p Value flows into the abstract location \p To
  /// or, if \p To is null, into the one for its type. If the pointee type
  /// contains pointers, the flow is ignored unless \p OfAnyType is true: such a
  /// pointer is assumed not to be type-punned.
  void flow(const Expr *Value, Holder To, bool OfAnyType = false) {
    if (!Value->getType()->isPointerType() ||
        (!OfAnyType && pointsToPointer(Value, Context)))
      return;
    To = To ? To : holderForType(Value->getType());
    const Derivation Made(Value, Context);
    if (Made.IsPunned)
      First.push_back(To);
    for (Holder From : Made.From)
      Next[From].push_back(To);
  }

  void flowFromInitList(const InitListExpr &List) {
    for (const Expr *Value : List.inits())
      if (const auto *Inner = dyn_cast_or_null<InitListExpr>(Value))
        flowFromInitList(*Inner);
      else if (Value)
        flow(Value, nullptr);
  }

  /// Merges the abstract location \p Own, which holds a pointer of type \p T,
  /// with the shared location for that type, because \p Own can be accessed
  /// indirectly.
  void share(Holder Own, QualType T) {
    if (!T->isPointerType() || holdsPointer(T->getPointeeType(), Context))
      return;
    Next[Own].push_back(holderForType(T));
    Next[holderForType(T)].push_back(Own);
  }

  bool writesWholeRecord(const CallExpr &Call) const {
    const auto *Size = dyn_cast<UnaryExprOrTypeTraitExpr>(
        Call.getArg(Call.getNumArgs() - 1)->IgnoreParenImpCasts());
    return Size &&
           !isa<ExplicitCastExpr>(Call.getArg(0)->IgnoreParenImpCasts()) &&
           holdsPointer(Size->getTypeOfArgument(), Context);
  }

  const ASTContext &Context;
  const FunctionDecl *Function = nullptr;
  /// The callee of the most recently visited call.
  const Expr *Callee = nullptr;
};

} // namespace

TypePunning::TypePunning(ASTContext &Context) : Context(Context) {
  AddressFlow Found(Context);
  Found.TraverseDecl(Context.getTranslationUnitDecl());
  for (std::vector<Holder> &Worklist = Found.First; !Worklist.empty();) {
    const Holder Each = Worklist.back();
    Worklist.pop_back();
    if (PunnedHolders.insert(Each).second)
      llvm::append_range(Worklist, Found.Next.lookup(Each));
  }
  AreWritten = llvm::any_of(
      Found.Written, [&](const Expr *E) { return mayOverlapPointer(E); });
}

bool TypePunning::mayOverlapPointer(const Expr *E) const {
  if (E->isLValue() && E->getType()->isPointerType())
    return false;
  if (!E->isLValue() && pointsToPointer(E, Context))
    return true;
  const Derivation Made(E, Context);
  return Made.IsPunned || llvm::any_of(Made.From, [&](Holder Each) {
           return PunnedHolders.count(Each);
         });
}

} // namespace transver
