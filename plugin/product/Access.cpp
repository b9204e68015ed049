//===- Access.cpp - Reads and writes of memory ----------------------------===//

#include "product/Access.h"
#include "support/Library.h"
#include "support/OfWorld.h"
#include "support/Types.h"
#include "support/Visitor.h"

using namespace clang;

namespace transver {

bool isAccessPattern(const CExpr &Pattern) {
  if (Pattern.K != CExpr::Kind::Call || Pattern.Operands.size() != 2 ||
      Pattern.Operands[0]->K != CExpr::Kind::Name)
    return false;
  StringRef Word = Pattern.Operands[0]->Text;
  return Word == "READ" || Word == "WRITE" || Word == "UPDATE" ||
         Word == "ACCESS";
}

const Expr *accessedBy(const CExpr &Pattern, const Operation &Op) {
  StringRef Word = Pattern.Operands[0]->Text;
  if (Op.K == Operation::Kind::Load && Word != "WRITE" && Word != "UPDATE")
    return cast<CastExpr>(Op.Node)->getSubExpr()->IgnoreParens();
  if (Op.K != Operation::Kind::Evaluate || Word == "READ")
    return nullptr;
  if (const auto *B = dyn_cast<BinaryOperator>(Op.Node))
    return (Word == "UPDATE" ? B->isCompoundAssignmentOp()
                             : B->isAssignmentOp())
               ? B->getLHS()->IgnoreParens()
               : nullptr;
  if (const auto *U = dyn_cast<UnaryOperator>(Op.Node))
    return U->isIncrementDecrementOp() ? U->getSubExpr()->IgnoreParens()
                                       : nullptr;
  return nullptr;
}

bool isDiscarded(const Expr *Read, const Stmt *Whole) {
  const auto *E = dyn_cast_or_null<Expr>(Whole);
  if (!E)
    return false;
  for (;;) {
    E = E->IgnoreParens();
    if (E == Read)
      return true;
    if (const auto *Cast = dyn_cast<CastExpr>(E);
        Cast && Cast->getCastKind() == CK_ToVoid) {
      E = Cast->getSubExpr();
    } else if (const auto *B = dyn_cast<BinaryOperator>(E);
               B && B->getOpcode() == BO_Comma) {
      if (isDiscarded(Read, B->getLHS()))
        return true;
      E = B->getRHS();
    } else if (const auto *C = dyn_cast<ConditionalOperator>(E)) {
      return isDiscarded(Read, C->getTrueExpr()) ||
             isDiscarded(Read, C->getFalseExpr());
    } else {
      return false;
    }
  }
}

void valuesOfStatementExpressions(const Stmt *S,
                                  llvm::DenseSet<const Stmt *> &Into) {
  struct Finder : Visitor {
    llvm::DenseSet<const Stmt *> *Into;
    bool VisitStmtExpr(StmtExpr *E) override {
      // Before Clang 20 the value of `({ x;; })` is x, as GCC has it.
      if (!E->getType()->isVoidType())
        for (const Stmt *Last : llvm::reverse(E->getSubStmt()->body()))
          if (!isa<NullStmt>(Last)) {
            Into->insert(Last);
            break;
          }
      return true;
    }
  } Values;
  Values.Into = &Into;
  Values.TraverseStmt(const_cast<Stmt *>(S));
}

const VarDecl *variableOf(const Expr *LValue) {
  for (;;) {
    LValue = LValue->IgnoreParens();
    if (const auto *Ref = dyn_cast<DeclRefExpr>(LValue))
      return dyn_cast<VarDecl>(Ref->getDecl());
    if (const auto *Member = dyn_cast<MemberExpr>(LValue)) {
      if (Member->isArrow())
        return nullptr;
      LValue = Member->getBase();
    } else if (const auto *Subscript = dyn_cast<ArraySubscriptExpr>(LValue)) {
      const Expr *Base = Subscript->getBase()->IgnoreParens();
      const auto *Decay = dyn_cast<ImplicitCastExpr>(Base);
      if (Decay && Decay->getCastKind() == CK_ArrayToPointerDecay)
        LValue = Decay->getSubExpr();
      else if (Base->getType()->isVectorType())
        LValue = Base;
      else
        return nullptr;
    } else if (const auto *Cast = dyn_cast<CastExpr>(LValue)) {
      if (Cast->getCastKind() != CK_NoOp &&
          Cast->getCastKind() != CK_LValueToRValue)
        return nullptr;
      LValue = Cast->getSubExpr();
    } else if (const auto *Unary = dyn_cast<UnaryOperator>(LValue);
               Unary && Unary->getOpcode() != UO_Deref) {
      LValue = Unary->getSubExpr(); // __real, __extension__
    } else {
      return nullptr;
    }
  }
}

bool isIndirect(const Expr *LValue) {
  for (;;) {
    LValue = LValue->IgnoreParens();
    const auto *Member = dyn_cast<MemberExpr>(LValue);
    const auto *Unary = dyn_cast<UnaryOperator>(LValue);
    const auto *Element = dyn_cast<ArraySubscriptExpr>(LValue);
    const auto *Lanes = dyn_cast<ExtVectorElementExpr>(LValue);
    const auto *Vector =
        Element ? Element->getBase()->getType()->getAs<VectorType>() : nullptr;
    const auto *Lane = Vector ? dyn_cast<IntegerLiteral>(Element->getIdx()->IgnoreParenImpCasts()) : nullptr;
    if (Member && !Member->isArrow())
      LValue = Member->getBase();
    else if (Unary && Unary->getOpcode() != UO_Deref)
      LValue = Unary->getSubExpr(); // __real, __extension__
    else if (Lane && Lane->getValue().ult(Vector->getNumElements()))
      LValue = Element->getBase();
    else if (Lanes && !Lanes->isArrow())
      LValue = Lanes->getBase();
    else
      return LValue->isLValue() && !isa<DeclRefExpr, CompoundLiteralExpr>(LValue);
  }
}

/// The pointer or object from which E is reached in one step; null if there is none.
static const Expr *reachedFrom(const Expr *E) {
  if (const auto *Member = dyn_cast<MemberExpr>(E))
    return Member->getBase();
  if (const auto *Element = dyn_cast<ArraySubscriptExpr>(E))
    return Element->getBase();
  if (const auto *Cast = dyn_cast<CastExpr>(E)) {
    if (Cast->getCastKind() != CK_LValueToRValue)
      return Cast->getSubExpr();
    const auto *Name = dyn_cast<DeclRefExpr>(E->IgnoreParenImpCasts());
    const auto *V = Name ? dyn_cast<VarDecl>(Name->getDecl()) : nullptr;
    return V ? V->getAnyInitializer() : nullptr;
  }
  if (const auto *Sum = dyn_cast<BinaryOperator>(E); Sum && Sum->isAdditiveOp())
    return Sum->getRHS()->getType()->isPointerType() ? Sum->getRHS()
                                                     : Sum->getLHS();
  const auto *Unary = dyn_cast<UnaryOperator>(E);
  return Unary && (Unary->getOpcode() == UO_Deref ||
                   Unary->getOpcode() == UO_AddrOf)
             ? Unary->getSubExpr()
             : nullptr;
}

bool overlaysPointer(const Expr *E, const ASTContext &Context) {
  const auto LeadsToPointer = [&](const Expr *Pointer) {
    const QualType Target = Pointer->getType()->getPointeeType();
    return !Target.isNull() && holdsPointer(Target, Context);
  };
  if (E->isLValue() && E->getType()->isPointerType())
    return false;
  if (!E->isLValue() && LeadsToPointer(E))
    return true;
  // (An initializer may name its own variable.)
  llvm::SmallPtrSet<const Expr *, 16> Seen;
  for (; E && Seen.insert(E).second; E = reachedFrom(E)) {
    E = E->IgnoreParens();
    const auto *Member = dyn_cast<MemberExpr>(E);
    const auto *Field =
        Member ? dyn_cast<FieldDecl>(Member->getMemberDecl()) : nullptr;
    if (Field && Field->getParent()->isUnion() &&
        any_of(Field->getParent()->fields(), [&](const FieldDecl *Other) {
          return Other != Field && holdsPointer(Other->getType(), Context);
        }))
      return true;
    if (const auto *Cast = dyn_cast<CastExpr>(E);
        Cast && Cast->getCastKind() == CK_BitCast &&
        LeadsToPointer(Cast->getSubExpr()))
      return true;
  }
  return false;
}

bool mayHalvePointer(ASTContext &Context) {
  struct Writes : Visitor {
    explicit Writes(ASTContext &Context) : Context(Context) {}
    bool TraverseFunctionDecl(FunctionDecl *F) override {
      return isOfWorld(*F) || Visitor::TraverseFunctionDecl(F);
    }
    bool VisitBinaryOperator(BinaryOperator *B) override {
      return !B->isAssignmentOp() || !overlaysPointer(B->getLHS(), Context);
    }
    bool VisitUnaryOperator(UnaryOperator *U) override {
      return !U->isIncrementDecrementOp() ||
             !overlaysPointer(U->getSubExpr(), Context);
    }
    bool VisitCallExpr(CallExpr *Call) override {
      const FunctionDecl *F = Call->getDirectCallee();
      if (!F || Call->getNumArgs() < 2 || !has(*F, Trait::WritesBytes))
        return true;
      // Mostly it is a whole record.
      const Expr *To = Call->getArg(0)->IgnoreParenImpCasts();
      const auto *Size = dyn_cast<UnaryExprOrTypeTraitExpr>(
          Call->getArg(Call->getNumArgs() - 1)->IgnoreParenImpCasts());
      return (Size && !isa<ExplicitCastExpr>(To) &&
              holdsPointer(Size->getTypeOfArgument(), Context)) ||
             !overlaysPointer(Call->getArg(0), Context);
    }
    ASTContext &Context;
  };
  return !Writes(Context).TraverseDecl(Context.getTranslationUnitDecl());
}

void addressesTakenIn(const Stmt *S, llvm::DenseSet<const VarDecl *> &Into) {
  struct Finder : Visitor {
    llvm::DenseSet<const VarDecl *> *Into;
    llvm::DenseSet<const Expr *> Indexed;
    bool VisitUnaryOperator(UnaryOperator *U) override {
      if (U->getOpcode() == UO_AddrOf)
        add(U->getSubExpr());
      return true;
    }
    bool VisitArraySubscriptExpr(ArraySubscriptExpr *E) override {
      Indexed.insert(E->getBase()->IgnoreParens()); // an element, no address
      return true;
    }
    bool VisitCastExpr(CastExpr *Cast) override {
      if (Cast->getCastKind() == CK_ArrayToPointerDecay && !Indexed.count(Cast))
        add(Cast->getSubExpr());
      return true;
    }
    void add(const Expr *LValue) {
      if (const VarDecl *V = variableOf(LValue))
        Into->insert(V->getCanonicalDecl());
    }
  } Addresses;
  Addresses.Into = &Into;
  Addresses.TraverseStmt(const_cast<Stmt *>(S));
}

} // namespace transver
