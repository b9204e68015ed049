//===- AddressDependence.cpp - Uses of numeric addresses ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/effects/AddressDependence.h"
#include "support/Formats.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "support/ast/Visitor.h"
#include "clang/AST/ASTContext.h"

using namespace clang;

namespace transver {
namespace {

/// Returns the pointer that \p E converts to an integer, or null.
const Expr *convertedPointer(const Expr *E) {
  for (; const auto *Cast = dyn_cast<CastExpr>(E->IgnoreParens());
       E = Cast->getSubExpr())
    if (Cast->getCastKind() == CK_PointerToIntegral)
      return Cast->getSubExpr();
  return nullptr;
}

/// Returns the declaration that holds the value of \p E, or null for other storage.
const Decl *addressHolder(const Expr *E) {
  E = E->IgnoreParens();
  const Decl *D = nullptr;
  if (const auto *Name = dyn_cast<DeclRefExpr>(E))
    D = Name->getDecl();
  else if (const auto *Member = dyn_cast<MemberExpr>(E))
    D = Member->getMemberDecl();
  else if (const auto *Call = dyn_cast<CallExpr>(E))
    D = Call->getDirectCallee();
  return D ? D->getCanonicalDecl() : nullptr;
}

/// Returns the variable from whose address or value the address \p E is
/// computed, or null.
const Decl *addressRoot(const Expr *E) {
  for (;;) {
    E = E->IgnoreParenImpCasts();
    if (const auto *Name = dyn_cast<DeclRefExpr>(E))
      return Name->getDecl();
    const auto *B = dyn_cast<BinaryOperator>(E);
    const bool LoadsPointer = E->isLValue() && E->getType()->isPointerType();
    if (B ? !B->isAdditiveOp()
          : LoadsPointer ||
                !isa<CastExpr, UnaryOperator, MemberExpr, ArraySubscriptExpr>(
                    E))
      return nullptr;
    E = cast<Expr>(*E->child_begin());
  }
}

/// Returns true if \p E subtracts or compares two addresses within one object.
bool isWithinOneObject(const BinaryOperator &E) {
  const Expr *Left = convertedPointer(E.getLHS()),
             *Right = convertedPointer(E.getRHS());
  return (E.getOpcode() == BO_Sub || E.isRelationalOp()) && Left && Right &&
         addressRoot(Left) && addressRoot(Left) == addressRoot(Right);
}

class AddressTaint : public UserCodeVisitor {
public:
  explicit AddressTaint(ASTContext &Context) : Context(Context) {}

  const Expr *solve() {
    if (PointerAsBytes && ComparesBytes)
      return PointerAsBytes;
    for (bool Grows = HasSource && !Masked; std::exchange(Grows, false);)
      for (const auto &[Holder, Value] : Flows)
        if (!Tainted.count(storageOf(Holder)) && isAddress(Value))
          Grows = Tainted.insert(storageOf(Holder)).second;
    if (Masked)
      return Masked;
    for (const Expr *E : Inspected)
      if (isThreadId(E))
        return E;
    if (!HasSource)
      return nullptr;
    const auto Found =
        llvm::find_if(Inspected, [&](const Expr *E) { return isAddress(E); });
    if (Found != Inspected.end())
      return *Found;
    for (const BinaryOperator *E : Paired)
      if (isAddress(E->getLHS()) && isAddress(E->getRHS()) &&
          (mayBeStale(E->getLHS()) || mayBeStale(E->getRHS())))
        return E;
    return nullptr;
  }

  bool TraverseFunctionDecl(FunctionDecl *F) override {
    if (F->doesThisDeclarationHaveABody())
      Current = F;
    return UserCodeVisitor::TraverseFunctionDecl(F);
  }
  bool VisitVarDecl(VarDecl *V) override {
    return flow(V->getCanonicalDecl(), V->getInit());
  }
  bool VisitReturnStmt(ReturnStmt *S) override {
    return flow(Current ? Current->getCanonicalDecl() : nullptr,
                S->getRetValue());
  }
  bool VisitStmt(Stmt *S) override {
    if (const auto *Switch = dyn_cast<SwitchStmt>(S))
      Inspected.push_back(Switch->getCond());
    if (const Expr *Object = addressedBy(*S))
      Aliased.insert(addressHolder(Object));
    if (const auto *E = dyn_cast<MemberExpr>(S);
        E && E->getType()->isPointerType())
      if (const VarDecl *V = variableOf(E); V && V->getType()->isUnionType()) {
        PointerUnions.insert(V->getCanonicalDecl());
        HasSource = true;
      }
    const auto *Name = dyn_cast<DeclRefExpr>(S);
    if (const auto *F = Name && Name != Callee
                            ? dyn_cast<FunctionDecl>(Name->getDecl())
                            : nullptr;
        F && F->hasBody(F)) {
      Aliased.insert(F->getCanonicalDecl());
      Aliased.insert(F->param_begin(), F->param_end());
    }
    const auto *List = dyn_cast<InitListExpr>(S);
    if (!List)
      return true;
    List = List->getSemanticForm() ? List->getSemanticForm() : List;
    const RecordDecl *Record = List->getType()->getAsRecordDecl();
    for (const Expr *Init : List->inits()) {
      if (!Init ||
          isa<IntegerLiteral, ImplicitValueInitExpr>(Init->IgnoreParenCasts()))
        continue;
      if (!Record)
        flow(nullptr, Init);
      else
        for (const FieldDecl *F : Record->fields())
          if (Context.hasSameUnqualifiedType(F->getType(), Init->getType()))
            flow(F, Init);
    }
    return true;
  }
  bool VisitCallExpr(CallExpr *Call) override {
    Callee = Call->getCallee()->IgnoreParenImpCasts();
    if (!Masked && serializesPointer(*Call))
      Masked = Call;
    const FunctionDecl *F = Call->getDirectCallee();
    if (!F)
      for (const Expr *Argument : Call->arguments())
        flow(nullptr, Argument);
    if (F && Call->getNumArgs() &&
        (externalOf(*F) == External::Frees ||
         externalOf(*F) == External::Resizes))
      Freed.insert(addressHolder(Call->getArg(0)->IgnoreParenCasts()));
    if (F && F->hasBody(F))
      for (const auto &[P, Argument] :
           llvm::zip(F->parameters(), Call->arguments()))
        flow(P, Argument);
    return true;
  }
  bool VisitCastExpr(CastExpr *E) override {
    const CastKind Kind = E->getCastKind();
    HasSource |= Kind == CK_PointerToIntegral;
    HasNumbersInPointers |= Kind == CK_IntegralToPointer;
    if (const QualType From = E->getSubExpr()->getType()->getPointeeType();
        Kind == CK_BitCast && !From.isNull() && From->isPointerType() &&
        E->getType()->getPointeeType()->isCharType())
      PointerAsBytes = E;
    if (Kind == CK_IntegralToFloating ||
        (Kind == CK_LValueToRValue && findOverlaidPointer(E->getSubExpr()) &&
         E->getType()->isIntegerType() &&
         Context.getTypeSize(E->getType()) <
             Context.getTypeSize(Context.VoidPtrTy)) ||
        ((Kind == CK_IntegralCast || Kind == CK_PointerToIntegral) &&
         Context.getTypeSize(E->getType()) <
             Context.getTypeSize(Context.VoidPtrTy)))
      Inspected.push_back(E);
    return true;
  }
  bool VisitBinaryOperator(BinaryOperator *E) override {
    const BinaryOperatorKind Op = plainOpcode(*E);
    const Expr *Left = E->getLHS(), *Right = E->getRHS();
    if (isWithinOneObject(*E))
      return true;
    if (E->isAssignmentOp())
      flow(addressHolder(Left), Right);
    if (E->isEqualityOp() || Op == BO_Sub || Op == BO_Xor)
      Paired.push_back(E);
    ComparesBytes |= E->isComparisonOp() &&
                     Left->IgnoreParenImpCasts()->getType()->isCharType();
    if (!Masked && (Op == BO_And || Op == BO_Shr) && overlaysPointer(Left))
      Masked = E;
    if (!Masked && (Op == BO_Rem || Op == BO_And) &&
        (convertedPointer(Left) || convertedPointer(Right)))
      Masked = E;
    if (E->isEqualityOp() ? isNonZeroConstant(Left) || isNonZeroConstant(Right)
                          : E->isRelationalOp() || Op == BO_And ||
                                BinaryOperator::isShiftOp(Op) ||
                                BinaryOperator::isMultiplicativeOp(Op))
      Inspected.insert(Inspected.end(), {Left, Right});
    return true;
  }

private:
  const Decl *storageOf(const Decl *Holder) const {
    return Aliased.count(Holder) ? nullptr : Holder;
  }
  /// Returns true if \p E is a member of a union that also has a pointer.
  static bool overlaysPointer(const Expr *E) {
    const FieldDecl *Member = selectionOf(E->IgnoreParenImpCasts()).Field;
    return Member && Member->getParent()->isUnion() &&
           llvm::any_of(Member->getParent()->fields(), [](const FieldDecl *F) {
             return F->getType()->isPointerType();
           });
  }
  /// Returns true if \p Call stores the result of `%ms` in a \p Pointer.
  static bool receivesNewString(const CallExpr &Call, const Type &Pointer) {
    return has(*Call.getDirectCallee(), Trait::Scans) &&
           Pointer.getPointeeType()->isCharType() &&
           llvm::any_of(Call.arguments(), [&](const Expr *Argument) {
             const auto *Format =
                 dyn_cast<StringLiteral>(Argument->IgnoreParenImpCasts());
             bool Allocates = false;
             return Format && Format->getCharByteWidth() == 1 &&
                    parseScanfFormat(
                        Format->getBytes(),
                        Call.getDirectCallee()->getASTContext(),
                        [&](const analyze_scanf::ScanfSpecifier &Each,
                            StringRef) {
                          Allocates |= Each.getLengthModifier().getKind() ==
                                       analyze_format_string::LengthModifier::
                                           AsMAllocate;
                          return Each.getConversionSpecifier().getKind() !=
                                 analyze_format_string::ConversionSpecifier::
                                     pArg;
                        }) &&
                    Allocates;
           });
  }
  /// Returns true if the library converts between a pointer and bytes or text
  /// in \p Call.
  bool serializesPointer(const CallExpr &Call) const {
    const FunctionDecl *F = Call.getDirectCallee();
    if (!F || hasOwnBody(*F))
      return false;
    const External Effect = externalOf(*F);
    bool HasPointer = false, HasNumbers = false;
    for (unsigned I = 0; I < Call.getNumArgs(); ++I) {
      const QualType T = Call.getArg(I)->IgnoreParenCasts()->getType();
      if (!T->isPointerType() && !T->isArrayType())
        continue;
      const Type *To = T->getPointeeOrArrayElementType();
      if (I >= F->getNumParams())
        HasPointer |= has(*F, Trait::Scans) && To->isVoidPointerType();
      else if (Call.getArg(I)->getType()->isVoidPointerType())
        HasPointer |= To->isPointerType() && !receivesNewString(Call, *To);
      // Generic containers keep pointers in arrays of char.
      HasNumbers |= To->isArithmeticType() && !To->isCharType();
    }
    return HasPointer &&
           (Effect == External::Fills
                ? HasNumbers
                : has(*F, Trait::Scans) || (Effect == External::Stateful &&
                                            has(*F, Trait::NoCapture) &&
                                            !has(*F, Trait::WritesBytes)));
  }
  /// In glibc, a pthread_t is an address.
  static bool isThreadId(const Expr *E) {
    const auto *Alias = E->IgnoreParenCasts()->getType()->getAs<TypedefType>();
    return Alias && Alias->getDecl()->getName() == "pthread_t";
  }
  static bool isTypedAddress(const Expr *E) {
    const QualType T = E->IgnoreParenCasts()->getType();
    return T->isArrayType() || (T->isPointerType() && !T->isVoidPointerType());
  }
  bool flow(const Decl *Holder, const Expr *Value) {
    if (Holder && Value && Value->getType()->isVoidPointerType() &&
        isTypedAddress(Value))
      HoldsObject.insert(Holder);
    if (Value && Value->getType()->isIntegerType())
      Flows.emplace_back(Holder, Value);
    return true;
  }
  /// Returns true if the address \p E may have outlived its object, so that a
  /// later object may have it too.
  bool mayBeStale(const Expr *E) const {
    const Expr *Pointer = convertedPointer(E);
    return !Pointer || Freed.count(addressHolder(Pointer->IgnoreParenCasts()));
  }
  bool isNonZeroConstant(const Expr *E) const {
    Expr::EvalResult Value;
    return E->EvaluateAsInt(Value, Context) && Value.Val.getInt() != 0;
  }
  bool isAddress(const Expr *E) const {
    if (!E->getType()->isArithmeticType() || E->getType()->isBooleanType())
      return false;
    if (const Expr *Pointer = convertedPointer(E)) {
      Expr::EvalResult Offset; // As in `(size_t)&((T *)0)->m`.
      return !E->EvaluateAsInt(Offset, Context) &&
             !(HasNumbersInPointers &&
               Pointer->getType()->isVoidPointerType() &&
               !isTypedAddress(Pointer) &&
               !HoldsObject.count(addressHolder(Pointer->IgnoreParenCasts())));
    }
    E = E->IgnoreParenCasts();
    if (const auto *B = dyn_cast<BinaryOperator>(E))
      return !isWithinOneObject(*B) && !B->isComparisonOp() &&
             !B->isLogicalOp() &&
             (isAddress(B->getRHS()) || isAddress(B->getLHS()));
    if (const auto *Choice = dyn_cast<ConditionalOperator>(E))
      return isAddress(Choice->getTrueExpr()) ||
             isAddress(Choice->getFalseExpr());
    // A union that is not a member has no tag, and so serves for conversion.
    if (const VarDecl *V = E->isLValue() ? variableOf(E) : nullptr;
        V && PointerUnions.count(V->getCanonicalDecl()) &&
        findOverlaidPointer(E))
      return true;
    if (E->isLValue() || isa<CallExpr>(E))
      return Tainted.count(storageOf(addressHolder(E))) &&
             Context.getTypeSize(E->getType()) >=
                 Context.getTypeSize(Context.VoidPtrTy);
    const auto *U = dyn_cast<UnaryOperator>(E);
    return U && U->getOpcode() != UO_LNot && isAddress(U->getSubExpr());
  }

  ASTContext &Context;
  const FunctionDecl *Current = nullptr;
  std::vector<std::pair<const Decl *, const Expr *>> Flows;
  /// The operands whose numeric value matters.
  std::vector<const Expr *> Inspected;
  /// The operations whose value matters if both operands are addresses.
  std::vector<const BinaryOperator *> Paired;
  llvm::DenseSet<const Decl *> Tainted, Freed;
  /// The union variables in which a pointer is accessed.
  llvm::DenseSet<const Decl *> PointerUnions;
  /// The holders that are also reached indirectly, and those of type `void *`
  /// that are assigned the address of an object.
  llvm::DenseSet<const Decl *> Aliased, HoldsObject;
  const Expr *Masked = nullptr, *PointerAsBytes = nullptr, *Callee = nullptr;
  bool ComparesBytes = false;
  bool HasSource = false, HasNumbersInPointers = false;
};

} // namespace

const Expr *findAddressDependence(ASTContext &Context) {
  AddressTaint Taint(Context);
  Taint.TraverseDecl(Context.getTranslationUnitDecl());
  return Taint.solve();
}

} // namespace transver
