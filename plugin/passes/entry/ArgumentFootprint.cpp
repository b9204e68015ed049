//===- ArgumentFootprint.cpp - Memory reachable from pointer arguments ----===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/entry/ArgumentFootprint.h"
#include "support/Library.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "support/ast/Visitor.h"
#include "clang/AST/ASTContext.h"
#include "clang/Basic/SourceManager.h"

using namespace clang;

namespace transver {

static const clang::Type *canonical(QualType T) {
  return T.getCanonicalType().getUnqualifiedType().getTypePtr();
}

/// Returns whether an object of type \p T contains pointers or only numbers.
static ArgumentFootprint::Content contentOf(const clang::Type *T) {
  T = T->getBaseElementTypeUnsafe();
  const RecordDecl *Record = T->getAsRecordDecl();
  const bool HasPointers =
      T->isPointerType() || T->isAtomicType() ||
      (Record && llvm::any_of(Record->fields(), [](const FieldDecl *Member) {
         return contentOf(canonical(Member->getType())) ==
                ArgumentFootprint::Content::Pointers;
       }));
  return HasPointers ? ArgumentFootprint::Content::Pointers
                     : ArgumentFootprint::Content::Numbers;
}

class ArgumentFootprint::Finder : public Visitor {
public:
  Finder(ArgumentFootprint &Found, ASTContext &Unit)
      : Found(Found), Unit(Unit) {}

  bool TraverseFunctionDecl(FunctionDecl *F) override {
    return (isInSystemHeader(*F) && !F->isReferenced()) ||
           Visitor::TraverseFunctionDecl(F);
  }
  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    if (isa<FunctionDecl>(E->getDecl()))
      ++Found.Functions[E->getDecl()->getCanonicalDecl()].OtherUses;
    return true;
  }
  bool VisitCompoundStmt(CompoundStmt *S) override {
    // Record the calls whose result is unused. Skip the last statement, which
    // may be the value of a statement expression.
    for (const Stmt *Each : S->body())
      if (isa<CallExpr>(Each) && Each != S->body_back())
        Statements.insert(Each);
    return true;
  }
  bool VisitCallExpr(CallExpr *E) override {
    const FunctionDecl *F = E->getDirectCallee();
    if (!F || F->hasBody())
      return true;
    Calls &Its = Found.Functions[F->getCanonicalDecl()];
    --Its.OtherUses;
    const FunctionDecl &Last = *F->getMostRecentDecl();
    for (unsigned I = 0; I < E->getNumArgs(); ++I) {
      const Expr &Argument = *E->getArg(I);
      Its.HasWideNumber |= Argument.getType()->isIntegerType() &&
                           Unit.getTypeSize(Argument.getType()) >=
                               Unit.getTypeSize(Unit.VoidPtrTy) &&
                           !Argument.isIntegerConstantExpr(Unit);
      if (contentOf(canonical(Argument.getType())) != Content::Pointers ||
          Argument.isNullPointerConstant(Unit, Expr::NPC_NeverValueDependent) ||
          isa<clang::StringLiteral, PredefinedExpr>(
              Argument.IgnoreParenCasts()))
        continue;
      Its.HasEffects |= Argument.getType()->isFunctionPointerType() &&
                        !isSideEffectFree(Argument);
      if (I >= Last.getNumParams()) {
        Its.HasVariadicAddress |= !onlyReads(Last, Argument.getType());
        continue;
      }
      const clang::Type *Object = objectOf(Argument);
      if (const auto [Known, IsNew] = Its.Objects.try_emplace(I, Object);
          !IsNew && Known->second != Object)
        Known->second = nullptr;
      // A pointer that is converted only for a library call does not escape
      // with the new type, unless the call returns it.
      if (const auto *Cast = dyn_cast<CastExpr>(&Argument);
          Cast && Cast->getCastKind() == CK_BitCast &&
          (F->getBuiltinID() || isInSystemHeader(*F)) &&
          (!F->getReturnType()->isPointerType() || Statements.count(E)))
        OfLibrary.insert(Cast);
    }
    return true;
  }
  bool VisitArraySubscriptExpr(ArraySubscriptExpr *E) override {
    widen(E->getType(), E->getType());
    return true;
  }
  bool VisitBinaryOperator(BinaryOperator *E) override {
    if (E->isAdditiveOp() || E->isCompoundAssignmentOp())
      moves(E->getType());
    return true;
  }
  bool VisitUnaryOperator(UnaryOperator *E) override {
    if (E->isIncrementDecrementOp())
      moves(E->getType());
    if (E->getOpcode() == UO_AddrOf)
      for (const Expr *Part = E->getSubExpr();
           const MemberExpr *M = head(*Part); Part = M->getBase())
        widen(E->getSubExpr()->getType(), selectionOf(M).wholeType());
    return true;
  }
  bool VisitCastExpr(CastExpr *E) override {
    const QualType From = E->getSubExpr()->getType(), To = E->getType();
    Found.HasAddressesAsNumbers |= E->getCastKind() == CK_PointerToIntegral;
    if (!To->isPointerType() || OfLibrary.count(E) ||
        isa<clang::StringLiteral, PredefinedExpr>(E->IgnoreParenCasts()))
      return true;
    if (E->getCastKind() == CK_ArrayToPointerDecay)
      moves(To);
    else if (E->getCastKind() == CK_IntegralToPointer)
      widen(To->getPointeeType(), To);
    else if (E->getCastKind() == CK_BitCast && From->isPointerType() &&
             !E->isNullPointerConstant(Unit, Expr::NPC_NeverValueDependent) &&
             !isNew(*E->getSubExpr()))
      Found.Casts.push_back(
          {canonical(From->getPointeeType()), canonical(To->getPointeeType())});
    return true;
  }

private:
  bool isInSystemHeader(const FunctionDecl &F) const {
    return Unit.getSourceManager().isInSystemHeader(F.getLocation());
  }
  /// Whether \p Handed names a function that writes only its local variables
  /// and calls only library functions that are pure, print or terminate the
  /// program.
  static bool isSideEffectFree(const Expr &Handed) {
    const auto *F =
        dyn_cast_or_null<FunctionDecl>(Handed.getReferencedDeclOfCallee());
    bool IsPlain = F && F->hasBody();
    forEachIn(IsPlain ? F->getBody() : nullptr, [&](const Stmt *S) {
      if (const Expr *Target = targetOf(S)) {
        const VarDecl *V = namedVariable(Target);
        IsPlain &= V && V->hasLocalStorage();
      } else if (const auto *Call = dyn_cast<CallExpr>(S)) {
        const FunctionDecl *Callee = Call->getDirectCallee();
        const External Does = Callee && !Callee->hasBody() ? externalOf(*Callee)
                                                           : External::Stateful;
        IsPlain &= Does == External::Pure || Does == External::Output ||
                   Does == External::NoReturn;
      }
      IsPlain &= !isa<AtomicExpr, AsmStmt>(S);
    });
    return IsPlain;
  }
  /// Whether \p E is a call that is assumed to return newly allocated memory: a
  /// call of an undefined function without pointer arguments. Such memory has
  /// not been used with another type.
  static bool isNew(const Expr &E) {
    const auto *Call = dyn_cast<CallExpr>(E.IgnoreParens());
    const FunctionDecl *F = Call ? Call->getDirectCallee() : nullptr;
    return F && !F->hasBody() &&
           llvm::none_of(Call->arguments(), [](const Expr *A) {
             return A->getType()->isPointerType();
           });
  }
  /// Whether \p F cannot write through a variadic argument of type \p T.
  static bool onlyReads(const FunctionDecl &F, QualType T) {
    const auto *Format = F.getAttr<FormatAttr>();
    return T->isPointerType() &&
           ((Format && Format->getType()->getName().contains("printf") &&
             !T->getPointeeType()->isSpecificBuiltinType(BuiltinType::Int)) ||
            (T->getPointeeType().isConstQualified() &&
             T->getPointeeType()->isArithmeticType()));
  }
  /// Returns \p Part if it is a union member or a struct that is the first
  /// member of another struct, so that its address may be cast to the
  /// container; otherwise null.
  static const MemberExpr *head(const Expr &Part) {
    const auto *M = dyn_cast<MemberExpr>(Part.IgnoreParens());
    const auto *Member = M ? dyn_cast<FieldDecl>(M->getMemberDecl()) : nullptr;
    return Member &&
                   (Member->getType()->isRecordType() ||
                    Member->getParent()->isUnion()) &&
                   (!Member->getFieldIndex() || Member->getParent()->isUnion())
               ? M
               : nullptr;
  }
  /// Returns the type of the complete object to which \p Argument points, or
  /// null if that type cannot be determined from the expression.
  const clang::Type *objectOf(const Expr &Argument) const {
    if (!Argument.getType()->isPointerType())
      return nullptr;
    const clang::Type *To = canonical(Argument.getType()->getPointeeType());
    const Expr *E = Argument.IgnoreParenCasts();
    if (const auto *Of = dyn_cast<UnaryOperator>(E);
        Of && Of->getOpcode() == UO_AddrOf) {
      const Expr &One = *Of->getSubExpr()->IgnoreParens();
      return isa<DeclRefExpr, MemberExpr>(One) && !head(One) &&
                     canonical(One.getType()) == To
                 ? To
                 : nullptr;
    }
    // Accept only array variables. Accesses may extend beyond a trailing member
    // array or a row of a matrix.
    const ConstantArrayType *Array = Unit.getAsConstantArrayType(E->getType());
    return Array && isa<DeclRefExpr>(E) &&
                   canonical(Array->getElementType()) == To
               ? canonical(E->getType())
               : nullptr;
  }
  void moves(QualType Pointer) {
    if (Pointer->isPointerType())
      widen(Pointer->getPointeeType(), Pointer->getPointeeType());
  }
  void widen(QualType Part, QualType Whole) {
    Content &Known = Found.Wider[canonical(Part)];
    Known = std::max(Known, contentOf(canonical(Whole)));
  }

  ArgumentFootprint &Found;
  ASTContext &Unit;
  llvm::DenseSet<const Expr *> OfLibrary;
  llvm::DenseSet<const Stmt *> Statements; ///< Calls whose result is unused.
};

ArgumentFootprint::ArgumentFootprint(ASTContext &Unit) {
  Finder(*this, Unit).TraverseDecl(Unit.getTranslationUnitDecl());
  // Propagate along casts in both directions until a fixpoint is reached: a
  // converted pointer may point to whatever its source and target types may
  // point to.
  for (bool HasGrown = true; std::exchange(HasGrown, false);)
    for (const auto &[From, To] : Casts)
      for (const auto &[Part, Whole] : {std::pair(To, From), {From, To}}) {
        const Content Now = std::max(contentOf(Whole), Wider.lookup(Whole));
        if (Part != Whole && Now > Wider.lookup(Part)) {
          Wider[Part] = Now;
          HasGrown = true;
        }
      }
}

ArgumentFootprint::Content
ArgumentFootprint::getEnclosingContent(QualType To) const {
  // A struct that ends in an array of at most one element may have a flexible
  // array member.
  QualType Last = To;
  while (const RecordDecl *Record = Last->getAsRecordDecl()) {
    if (Record->field_empty())
      break;
    for (const FieldDecl *Member : Record->fields())
      Last = Member->getType();
  }
  const auto *Array = dyn_cast<ConstantArrayType>(canonical(Last));
  const bool GoesOn = Last != To && (Last->isIncompleteArrayType() ||
                                     (Array && Array->getSize().ule(1)));
  return std::max(Wider.lookup(canonical(To)),
                  GoesOn ? contentOf(canonical(Last)) : Content::Nothing);
}

QualType ArgumentFootprint::objectAt(const FunctionDecl &F, unsigned I) const {
  const auto Its = Functions.find(F.getCanonicalDecl());
  const QualType To = F.getParamDecl(I)->getType()->getPointeeType();
  if (To.isNull() || Its == Functions.end() || Its->second.OtherUses)
    return {};
  // The parameter has no entry in Objects if all calls pass null or a string
  // literal for it.
  const auto Object = Its->second.Objects.find(I);
  if (Object == Its->second.Objects.end() || Object->second == canonical(To))
    return To;
  return Object->second ? QualType(Object->second, To.getCVRQualifiers())
                        : QualType();
}

bool ArgumentFootprint::hasCallbackWithEffects(const FunctionDecl &F) const {
  const auto Its = Functions.find(F.getCanonicalDecl());
  return Its == Functions.end() || Its->second.OtherUses ||
         Its->second.HasEffects;
}

bool ArgumentFootprint::hasUntypedAddresses(const FunctionDecl &F) const {
  const auto Its = Functions.find(F.getCanonicalDecl());
  const FunctionDecl &Last = *F.getMostRecentDecl();
  return Its != Functions.end() &&
         (Its->second.HasVariadicAddress ||
          (Its->second.HasWideNumber && HasAddressesAsNumbers) ||
          (Its->second.OtherUses &&
           (Last.isVariadic() || !Last.hasPrototype())));
}

} // namespace transver
