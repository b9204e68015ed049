//===- DefUse.cpp - The reads and writes of each CFA edge -----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/effects/DefUse.h"
#include "support/Fits.h"
#include "support/Types.h"
#include "support/ast/Attributes.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "support/ast/Parents.h"

using namespace clang;

namespace transver {
namespace {

/// Strips the wrappers around E that neither compute nor convert a value.
const Expr *stripWrappers(const Expr *E) {
  for (;;) {
    E = E->IgnoreParens();
    if (const auto *C = dyn_cast<ConstantExpr>(E))
      E = C->getSubExpr();
    else if (const auto *U = dyn_cast<UnaryOperator>(E);
             U && (U->getOpcode() == UO_Real || U->getOpcode() == UO_Imag))
      E = U->getSubExpr();
    else if (const auto *B = dyn_cast<BinaryOperator>(E);
             B && B->getOpcode() == BO_Comma)
      E = B->getRHS();
    else
      return E;
  }
}

bool isVariableLength(const VarDecl *V) {
  return V->getType()->isVariablyModifiedType() && V->getType()->isArrayType();
}

/// True if V is treated as anonymous memory rather than tracked as a variable,
/// because code inserted at a loop head could not copy it by name.
bool isMemory(const VarDecl *V) {
  return isVariableLength(V) || V->isStaticLocal() || isAlias(*V);
}

/// Returns the last expression of a statement expression, or null if it has no
/// value.
const Expr *valueOf(const StmtExpr *E) {
  const auto *Last = dyn_cast_or_null<ValueStmt>(E->getSubStmt()->body_back());
  return Last ? Last->getExprStmt() : nullptr;
}

/// Returns true if \p E is evaluated by a CFA edge of its own. The reads of its
/// operands are then recorded at that edge.
bool hasEdge(const Expr *E) {
  if (const auto *B = dyn_cast<BinaryOperator>(E))
    return B->getOpcode() != BO_Comma;
  if (const auto *M = dyn_cast<MemberExpr>(E))
    return M->isArrow();
  return isa<UnaryOperator, CallExpr, ArraySubscriptExpr,
             AbstractConditionalOperator, VAArgExpr, AtomicExpr>(E);
}

void forEachOperandVariable(const Expr *E,
                            llvm::function_ref<void(const VarDecl *)> Found);

/// Calls Found for the variables in the array bounds of T.
void forEachBoundVariable(QualType T,
                          llvm::function_ref<void(const VarDecl *)> Found) {
  while (!T.isNull() && T->isVariablyModifiedType()) {
    if (const auto *Array = T->getAsArrayTypeUnsafe()) {
      if (const auto *Variable = dyn_cast<VariableArrayType>(Array))
        forEachOperandVariable(Variable->getSizeExpr(), Found);
      T = Array->getElementType();
    } else if (T->isAnyPointerType()) {
      T = T->getPointeeType();
    } else {
      return;
    }
  }
}

/// Calls \p Found for each variable that \p E reads, except in subexpressions
/// that are evaluated by a CFA edge of their own.
void forEachOperandVariable(const Expr *E,
                            llvm::function_ref<void(const VarDecl *)> Found) {
  if (!E)
    return;
  E = stripWrappers(E);
  if (const auto *Ref = dyn_cast<DeclRefExpr>(E)) {
    if (const auto *V = dyn_cast<VarDecl>(Ref->getDecl()))
      Found(V);
    return;
  }
  if (const auto *Cast = dyn_cast<CastExpr>(E)) {
    if (isa<ExplicitCastExpr>(Cast))
      forEachBoundVariable(Cast->getType(), Found);
    // Array decay reads no element, but a compound literal evaluates its
    // initializer.
    if (Cast->getCastKind() == CK_ArrayToPointerDecay) {
      if (isa<CompoundLiteralExpr>(stripWrappers(Cast->getSubExpr())))
        forEachOperandVariable(Cast->getSubExpr(), Found);
      return;
    }
    if (Cast->getCastKind() != CK_FunctionToPointerDecay)
      forEachOperandVariable(Cast->getSubExpr(), Found);
    return;
  }
  if (const Expr *Object = operandOf(E, UO_AddrOf);
      Object && isa<CompoundLiteralExpr>(stripWrappers(Object)))
    return forEachOperandVariable(Object, Found);
  if (hasEdge(E))
    return;
  if (const auto *List = dyn_cast<InitListExpr>(E)) {
    if (const InitListExpr *Semantic = List->getSemanticForm())
      List = Semantic;
    for (const Expr *Init : List->inits())
      forEachOperandVariable(Init, Found);
    return;
  }
  if (const auto *Block = dyn_cast<StmtExpr>(E))
    return forEachOperandVariable(valueOf(Block), Found);
  if (const auto *Opaque = dyn_cast<OpaqueValueExpr>(E))
    return forEachOperandVariable(Opaque->getSourceExpr(), Found);
  if (const auto *Size = dyn_cast<UnaryExprOrTypeTraitExpr>(E))
    forEachBoundVariable(Size->getTypeOfArgument(), Found);
  for (const Stmt *Child : E->children())
    forEachOperandVariable(dyn_cast_or_null<Expr>(Child), Found);
}

} // namespace

bool mayBeUndefined(const Expr *E, const ASTContext &Context) {
  const auto *B = dyn_cast<BinaryOperator>(E);
  const auto *U = dyn_cast<UnaryOperator>(E);
  if (E->getType()->isPointerType() &&
      (B ? B->isAdditiveOp() || B->isCompoundAssignmentOp()
         : U && U->isIncrementDecrementOp()))
    return true;
  if (const auto *Literal =
          B ? dyn_cast<IntegerLiteral>(B->getRHS()->IgnoreParenImpCasts())
            : nullptr) {
    const BinaryOperatorKind Op = plainOpcode(*B);
    const QualType Left = B->getLHS()->getType();
    if (Op == BO_Div || Op == BO_Rem)
      return Literal->getValue().isZero();
    if (Left->isIntegerType() &&
        (Op == BO_Shr || (Op == BO_Shl && Left->isUnsignedIntegerType())))
      return Literal->getValue().uge(Context.getIntWidth(Left));
  }
  Arith A;
  if (!getArith(E, Context, A))
    return B && B->isShiftOp();
  if (A.Kind == ArithKind::Div || A.Kind == ArithKind::Rem ||
      A.Kind == ArithKind::Shl)
    return true;
  return A.Type->isSignedIntegerType() &&
         Context.getLangOpts().getSignedOverflowBehavior() ==
             LangOptions::SOB_Trapping &&
         !alwaysFits(A, Context);
}

class FactCollector {
public:
  FactCollector(const CFA &C, ASTContext &Context)
      : C(C), Context(Context),
        Above(C.Function->getBody(), 2 * C.Edges.size()) {}

  FunctionFacts run() {
    addressesTakenIn(C.Function->getBody(), Result.AddressTaken);
    Result.AddressTaken.remove_if(isMemory);
    Result.Edges.reserve(C.Edges.size());
    for (const Edge &E : C.Edges) {
      Result.Edges.emplace_back();
      collect(E.Op);
      Result.Edges.back().ReadsEnd = Result.Reads.size();
    }
    Result.Reads.shrink_to_fit();
    Result.Assignments.shrink_to_fit();
    return std::move(Result);
  }

private:
  static constexpr Sink Always = {Sink::Kind::Always, nullptr},
                        Never = {Sink::Kind::Never, nullptr};

  void addRead(ReadFact R) { Result.Reads.push_back(R); }
  void addWrite(WriteFact W) {
    Result.Assignments.emplace_back();
    Result.Assignments.back().Write = W;
    Result.Edges.back().Written = Result.Assignments.size();
  }

  /// Returns true if the operation \p E has undefined behavior for some operand
  /// values, in which case its operands are live. The result is cached, because
  /// it is queried for each nested operand.
  bool canBeUndefined(const Expr *E) const {
    auto [Known, IsNew] = Undefined.try_emplace(E);
    if (IsNew)
      Known->second = mayBeUndefined(E, Context);
    return Known->second;
  }
  const Stmt *parentOf(const Stmt *S) const { return Above.of(S); }

  /// Returns true if the value of \p Child is needed only if that of its parent
  /// \p P is.
  bool passesValueOn(const Stmt *P, const Stmt *Child) const {
    if (const auto *Cast = dyn_cast<CastExpr>(P))
      return Cast->getCastKind() != CK_FloatingToIntegral &&
             Cast->getCastKind() != CK_ToVoid;
    if (const auto *Member = dyn_cast<MemberExpr>(P))
      return !Member->isArrow();
    // In `a[i].f[j]`, the base is needed only if the result is. An index is
    // always needed.
    if (const auto *Subscript = dyn_cast<ArraySubscriptExpr>(P))
      return Subscript->getBase() == Child && baseVariable(Subscript);
    if (const auto *B = dyn_cast<BinaryOperator>(P))
      return B->isCommaOp() ? B->getLHS() != Child
                            : !B->isLogicalOp() && !B->isAssignmentOp() &&
                                  !canBeUndefined(B);
    if (const auto *U = dyn_cast<UnaryOperator>(P))
      return U->getOpcode() != UO_Deref && !assignedOrAddressedBy(U) &&
             !canBeUndefined(U);
    if (const auto *Choice = dyn_cast<ConditionalOperator>(P))
      return Choice->getCond() != Child;
    // A labeled expression may be the value of a statement expression.
    if (isa<LabelStmt, SwitchCase>(P))
      return labeledStmt(P) == Child;
    return isa<AttributedStmt, ParenExpr, ConstantExpr, GenericSelectionExpr,
               InitListExpr>(P);
  }

  /// Returns where the operands of the assignment, `++` or `--` \p E end up.
  Sink operandSink(const Expr *E) const {
    const bool IsNeeded = !baseVariable(targetOf(E)) || canBeUndefined(E);
    return IsNeeded ? Always : Sink{Sink::Kind::IfLive, E};
  }

  /// Returns where the value of \p E ends up: in a variable, in an operation
  /// that always needs it, or nowhere.
  Sink valueSink(const Expr *E) const {
    const Stmt *Child = E, *P = parentOf(E);
    for (; P && passesValueOn(P, Child); P = parentOf(P))
      Child = P;
    if (!P)
      return Always;
    for (const VarDecl *V : variablesDeclaredBy(P))
      if (V->getInit() == Child && V->hasLocalStorage())
        return {Sink::Kind::IfLive, V};
    if (isa<ForStmt, IfStmt, WhileStmt, DoStmt>(P))
      return controllingExpression(P) == Child ? Always : Never;
    if (const auto *Block = dyn_cast<CompoundStmt>(P))
      return isa_and_nonnull<StmtExpr>(parentOf(P)) &&
                     Block->body_back() == Child
                 ? Always
                 : Never;
    const auto *Cast = dyn_cast<CastExpr>(P);
    const auto *B = dyn_cast<BinaryOperator>(P);
    if ((Cast && Cast->getCastKind() == CK_ToVoid) || (B && B->isCommaOp()))
      return Never;
    return B && B->isAssignmentOp() && B->getRHS() == Child ? operandSink(B)
                                                            : Always;
  }

  /// True if E is the address of a compound literal or of a part of one.
  static bool isLiteralAddress(const Expr *E) {
    E = stripWrappers(E->IgnoreParenCasts());
    if (const Expr *Object = operandOf(E, UO_AddrOf))
      E = stripWrappers(Object);
    else if (!E->getType()->isArrayType())
      return false;
    while (true) {
      if (const auto *M = dyn_cast<MemberExpr>(E); M && !M->isArrow())
        E = stripWrappers(M->getBase());
      else if (const auto *S = dyn_cast<ArraySubscriptExpr>(E))
        E = stripWrappers(S->getBase()->IgnoreParenImpCasts());
      else
        break;
    }
    return isa<CompoundLiteralExpr>(E);
  }
  void keep(const Expr *E) {
    Result.Edges.back().KeepsLiteral |= E && isLiteralAddress(E);
  }

  void readMemory(QualType T) {
    addRead({nullptr, Always});
    Result.Edges.back().ReadsVolatile |= containsVolatile(T, Context);
  }

  /// Records a read of \p LValue, or of the member of it that is selected with
  /// `.`, which has no edge of its own.
  void readMemory(const Expr *LValue) {
    for (const Stmt *P = parentOf(LValue);
         isa_and_nonnull<ParenExpr, MemberExpr>(P); P = parentOf(P))
      LValue = cast<Expr>(P);
    // The elements of an array are read at other edges.
    readMemory(LValue->getType()->isArrayType() ? Context.VoidPtrTy
                                                : LValue->getType());
  }

  void read(const Expr *E, Sink To) {
    forEachOperandVariable(E, [&](const VarDecl *V) {
      if (V->getType().isConstQualified() &&
          !V->getType().isVolatileQualified() && !V->hasLocalStorage())
        // A const local may differ between iterations and calls.
        return;
      if (isMemory(V)) // Liveness is not tracked for memory.
        readMemory(V->getType());
      else
        addRead({V, To});
    });
  }

  /// Returns true if \p Node, or the member or element of it that the parent
  /// expressions select, is not read: it is the target of `=` or `&`.
  bool isOnlyAssigned(const Expr *Node) const {
    const auto *P = dyn_cast_or_null<Expr>(parentOf(Node));
    if (!P)
      return false;
    if (const auto *B = dyn_cast<BinaryOperator>(P))
      return B->getOpcode() == BO_Assign && B->getLHS() == Node;
    if (const auto *U = dyn_cast<UnaryOperator>(P))
      return U->getOpcode() == UO_AddrOf;
    if (const auto *Member = dyn_cast<MemberExpr>(P))
      return !Member->isArrow() && isOnlyAssigned(P);
    if (const auto *Cast = dyn_cast<CastExpr>(P))
      return Cast->getCastKind() == CK_ArrayToPointerDecay && isOnlyAssigned(P);
    if (const auto *Subscript = dyn_cast<ArraySubscriptExpr>(P))
      return Subscript->getBase() == Node &&
             isa<CastExpr>(Node->IgnoreParens()) && isOnlyAssigned(P);
    return isa<ParenExpr>(P) && isOnlyAssigned(P);
  }

  /// True if an operation that encloses the assignment E may still use the old
  /// value of V.
  bool isUsedAround(const VarDecl *V, const Expr *E) const {
    bool Used = false;
    const Stmt *Child = E;
    for (const Stmt *P = parentOf(E); P && isa<Expr>(P);
         Child = P, P = parentOf(P)) {
      const auto *B = dyn_cast<BinaryOperator>(P);
      if ((B && (B->getOpcode() == BO_Comma || B->isLogicalOp())) ||
          isa<AbstractConditionalOperator>(P))
        continue;
      for (const Stmt *Operand : P->children())
        if (Operand && Operand != Child && isa<Expr>(Operand))
          forEachOperandVariable(cast<Expr>(Operand), [&](const VarDecl *Leaf) {
            Used |= Leaf == V;
          });
    }
    return Used;
  }

  void write(const Expr *LValue, const Expr *Node) {
    const VarDecl *V = baseVariable(LValue);
    // Only an assignment to the plain variable kills its value. Do not use
    // stripWrappers(), which would hide the partial write in `__imag__ z`.
    bool Whole =
        V && isa<DeclRefExpr>(LValue->IgnoreParens()) && !isUsedAround(V, Node);
    addWrite({V, LValue, Whole});
    if (V) {
      Result.Assigned.insert(V);
      Result.Assignments.back().By = Node;
      Result.Assignments.back().OwnValue = valueSink(Node);
    }
  }

  void collect(const Operation &Op) {
    switch (Op.K) {
    case Operation::Kind::Blank:
    // The read is recorded at the edge of the operation that uses the value.
    case Operation::Kind::Load:
    case Operation::Kind::Read:
    case Operation::Kind::Convert:
    case Operation::Kind::Return:
    case Operation::Kind::FunctionEntry:
      return;
    case Operation::Kind::FunctionReturn:
      if (const auto *Return = dyn_cast_or_null<ReturnStmt>(Op.Node))
        read(Return->getRetValue(), Always);
      return;
    case Operation::Kind::Assume:
      if (const auto *E = dyn_cast<Expr>(Op.Node))
        read(E, Always);
      else if (const auto *Switch = dyn_cast<SwitchStmt>(Op.Node))
        read(Switch->getCond(), Always);
      return;
    case Operation::Kind::Call: {
      const auto *Call = cast<CallExpr>(Op.Node);
      Result.Edges.back().CallOrAsm.setPointer(Call);
      read(Call->getCallee(), Always);
      for (const Expr *Argument : Call->arguments())
        read(Argument, Always);
      return;
    }
    case Operation::Kind::Declare: {
      Result.Edges.back().HasCleanup = cleanupOf(*Op.Var) != nullptr;
      if (!Op.Var->hasLocalStorage())
        return;
      keep(Op.Var->getInit());
      read(Op.Var->getInit(), {Sink::Kind::IfLive, Op.Var});
      for (QualType T = Op.Var->getType();
           const ArrayType *Array = Context.getAsArrayType(T);
           T = Array->getElementType())
        if (const auto *Variable = dyn_cast<VariableArrayType>(Array))
          read(Variable->getSizeExpr(), Always);
      if (isVariableLength(Op.Var))
        return;
      addWrite({Op.Var, nullptr, true});
      Result.Assignments.back().By = Op.Var;
      return;
    }
    case Operation::Kind::Evaluate:
      break;
    }
    if (const auto *E = dyn_cast_or_null<Expr>(Op.Node))
      collectEvaluation(E);
    else
      Result.Edges.back().CallOrAsm.setInt(true);
  }

  /// Records the reads and writes of the outermost operator of \p E.
  void collectEvaluation(const Expr *E) {
    if (const auto *B = dyn_cast<BinaryOperator>(E)) {
      if (B->isLogicalOp())
        return;
      if (B->isAssignmentOp()) {
        write(B->getLHS(), B);
        const Sink To = operandSink(B);
        keep(B->getRHS());
        read(B->getRHS(), To);
        if (B->isCompoundAssignmentOp())
          read(B->getLHS(), To);
        return;
      }
      Sink To = canBeUndefined(B) ? Always : valueSink(B);
      read(B->getLHS(), To);
      read(B->getRHS(), To);
      return;
    }
    if (const auto *U = dyn_cast<UnaryOperator>(E)) {
      if (U->isIncrementDecrementOp()) {
        write(U->getSubExpr(), U);
        read(U->getSubExpr(), operandSink(U));
        return;
      }
      if (U->getOpcode() == UO_AddrOf) {
        // `&*p` reads only p.
        const Expr *Operand = stripWrappers(U->getSubExpr());
        if (const Expr *Pointer = operandOf(Operand, UO_Deref))
          read(Pointer, valueSink(U));
        if (const auto *Subscript = dyn_cast<ArraySubscriptExpr>(Operand)) {
          read(Subscript->getLHS(), Always);
          read(Subscript->getRHS(), Always);
        }
        if (isa<CompoundLiteralExpr>(Operand))
          read(Operand, Always);
        return;
      }
      if (U->getOpcode() == UO_Deref) {
        read(U->getSubExpr(), Always);
        if (!isOnlyAssigned(U))
          readMemory(U);
        return;
      }
      read(U->getSubExpr(), canBeUndefined(U) ? Always : valueSink(U));
      return;
    }
    if (const auto *Subscript = dyn_cast<ArraySubscriptExpr>(E)) {
      read(Subscript->getIdx(), Always);
      const VarDecl *V = baseVariable(Subscript);
      if (!V)
        read(Subscript->getBase(), Always);
      if (!isOnlyAssigned(E) && V)
        addRead({V, valueSink(E)});
      else if (!isOnlyAssigned(E))
        readMemory(E);
      return;
    }
    if (const auto *Member = dyn_cast<MemberExpr>(E)) {
      read(Member->getBase(), Always);
      if (!isOnlyAssigned(E))
        readMemory(E);
      return;
    }
    if (const auto *Cond = dyn_cast<ConditionalOperator>(E)) {
      keep(Cond->getTrueExpr());
      keep(Cond->getFalseExpr());
      read(Cond->getTrueExpr(), valueSink(E));
      read(Cond->getFalseExpr(), valueSink(E));
      return;
    }
    // Conservatively, any other expression reads all of its operands and
    // memory.
    for (const Stmt *Child : E->children())
      read(dyn_cast_or_null<Expr>(Child), Always);
    addRead({nullptr, Always});
    Result.Edges.back().ReadsVolatile |= isa<AtomicExpr>(E);
    if (isa<VAArgExpr>(E))
      Result.Edges.back().CallOrAsm.setPointer(E);
    if (isa<AtomicExpr>(E))
      addWrite({nullptr, E, false});
  }

  const CFA &C;
  ASTContext &Context;
  Parents Above;
  mutable llvm::DenseMap<const Expr *, bool> Undefined;
  FunctionFacts Result;
};

EdgeFacts FunctionFacts::edge(EdgeId E) const {
  EdgeFacts F;
  unsigned Begin = E ? Edges[E - 1].ReadsEnd : 0;
  F.Reads =
      llvm::ArrayRef<ReadFact>(Reads).slice(Begin, Edges[E].ReadsEnd - Begin);
  F.Call = dyn_cast_or_null<CallExpr>(Edges[E].CallOrAsm.getPointer());
  F.NextArgument = dyn_cast_or_null<VAArgExpr>(Edges[E].CallOrAsm.getPointer());
  F.IsAsm = Edges[E].CallOrAsm.getInt();
  F.HasCleanup = Edges[E].HasCleanup;
  F.KeepsLiteral = Edges[E].KeepsLiteral;
  F.ReadsVolatile = Edges[E].ReadsVolatile;
  if (unsigned Index = Edges[E].Written) {
    const Assignment &A = Assignments[Index - 1];
    F.Write = &A.Write;
    F.Assignment = A.By;
    F.OwnValue = A.OwnValue;
  }
  return F;
}

const VarDecl *baseVariable(const Expr *LValue) {
  LValue = stripWrappers(LValue);
  if (const auto *Ref = dyn_cast<DeclRefExpr>(LValue)) {
    const auto *V = dyn_cast<VarDecl>(Ref->getDecl());
    return V && !isMemory(V) ? V : nullptr;
  }
  if (const Expr *Whole = selectionOf(LValue).Whole)
    return baseVariable(Whole);
  const auto *Cast = dyn_cast<CastExpr>(LValue);
  return Cast && (Cast->getCastKind() == CK_NoOp ||
                  Cast->getCastKind() == CK_LValueToRValue)
             ? baseVariable(Cast->getSubExpr())
             : nullptr;
}

FunctionFacts factsOf(const CFA &C, ASTContext &Context) {
  return FactCollector(C, Context).run();
}

} // namespace transver
