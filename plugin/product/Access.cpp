//===- Access.cpp - Reads and writes of memory ----------------------------===//

#include "product/Access.h"
#include "support/Visitor.h"
#include "clang/Basic/Builtins.h"

using namespace clang;

namespace transver {

bool isAccessPattern(const CExpr &Pattern) {
  if (Pattern.K != CExpr::Kind::Call || Pattern.Operands.size() != 2 ||
      Pattern.Operands[0]->K != CExpr::Kind::Name)
    return false;
  StringRef Keyword = Pattern.Operands[0]->Text;
  return Keyword == "READ" || Keyword == "WRITE" || Keyword == "UPDATE" ||
         Keyword == "ACCESS";
}

const Expr *accessedBy(const CExpr &Pattern, const Operation &Op) {
  StringRef Keyword = Pattern.Operands[0]->Text;
  if (Op.K == Operation::Kind::Load && Keyword != "WRITE" &&
      Keyword != "UPDATE")
    return cast<CastExpr>(Op.Node)->getSubExpr()->IgnoreParens();
  if (Op.K != Operation::Kind::Evaluate || Keyword == "READ")
    return nullptr;
  if (const auto *B = dyn_cast<BinaryOperator>(Op.Node))
    return (Keyword == "UPDATE" ? B->isCompoundAssignmentOp()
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
      // Before Clang 20, as in GCC, the value of `({ x;; })` is x.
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

bool isTrailing(const Expr *Array) {
  const auto *Member = dyn_cast<MemberExpr>(Array);
  const auto *Field =
      Member ? dyn_cast<FieldDecl>(Member->getMemberDecl()) : nullptr;
  return Field && isTrailing(*Field);
}

bool isTrailing(const FieldDecl &Array) {
  const RecordDecl *Parent = Array.getParent();
  return Parent->isUnion() ||
         Array.getFieldIndex() + 1 ==
             std::distance(Parent->field_begin(), Parent->field_end());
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
    const auto *Lane =
        Vector
            ? dyn_cast<IntegerLiteral>(Element->getIdx()->IgnoreParenImpCasts())
            : nullptr;
    if (Member && !Member->isArrow())
      LValue = Member->getBase();
    else if (Unary && Unary->getOpcode() != UO_Deref)
      LValue = Unary->getSubExpr(); // __real, __extension__
    else if (Lane && Lane->getValue().ult(Vector->getNumElements()))
      LValue = Element->getBase();
    else if (Lanes && !Lanes->isArrow())
      LValue = Lanes->getBase();
    else
      return LValue->isLValue() &&
             !isa<DeclRefExpr, CompoundLiteralExpr>(LValue);
  }
}

void AddressCollector::visit(const Stmt &S) {
  const auto IsDecay = [](const Stmt *E) {
    const auto *Cast = dyn_cast<ImplicitCastExpr>(E);
    return Cast && Cast->getCastKind() == CK_ArrayToPointerDecay;
  };
  const Expr *Object = nullptr;
  if (IsDecay(&S)) {
    if (!Subscripted.erase(cast<Expr>(&S)))
      Object = cast<CastExpr>(S).getSubExpr();
  } else if (const auto *U = dyn_cast<UnaryOperator>(&S)) {
    if (U->getOpcode() == UO_AddrOf)
      Object = U->getSubExpr();
  } else if (const auto *Element = dyn_cast<ArraySubscriptExpr>(&S)) {
    if (const Expr *Base = Element->getBase()->IgnoreParens(); IsDecay(Base))
      Subscripted.insert(Base);
  } else if (const auto *Call = dyn_cast<CallExpr>(&S)) {
    if (Call->getNumArgs() == 1 && Call->getArg(0)->isLValue() &&
        Call->getBuiltinCallee() == Builtin::BI__builtin_addressof)
      Object = Call->getArg(0);
  }
  if (const VarDecl *V = Object ? variableOf(Object) : nullptr)
    Into.insert(V->getCanonicalDecl());
}

void addressesTakenIn(const Stmt *S, llvm::SetVector<const VarDecl *> &Into) {
  struct Finder : Visitor {
    explicit Finder(llvm::SetVector<const VarDecl *> &Into) : Addresses(Into) {}
    bool VisitStmt(Stmt *S) override {
      Addresses.visit(*S);
      return true;
    }
    AddressCollector Addresses;
  };
  Finder(Into).TraverseStmt(const_cast<Stmt *>(S));
}

} // namespace transver
