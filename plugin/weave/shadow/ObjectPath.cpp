//===- ObjectPath.cpp - Names for the objects that a loop uses ------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/shadow/ObjectPath.h"
#include "support/ast/Children.h"

using namespace clang;

namespace transver {

size_t ObjectPath::baseLength() const {
  size_t Length = Steps.size();
  while (Length && !Steps[Length - 1].isDereference())
    --Length;
  return Length;
}

bool ObjectPath::startsWith(const ObjectPath &Other) const {
  return Root && Root == Other.Root && Steps.size() >= Other.Steps.size() &&
         std::equal(Other.Steps.begin(), Other.Steps.end(), Steps.begin());
}

std::string ObjectPath::spell(std::string Variable) const {
  std::string Text = std::move(Variable);
  bool IsPending = false; // A dereference, which may become `->`.
  for (const Selector &Step : Steps) {
    if (Step.Field) {
      if (Step.Field->getIdentifier())
        Text += (std::exchange(IsPending, false) ? "->" : ".") +
                Step.Field->getNameAsString();
      continue;
    }
    if (std::exchange(IsPending, !Step.Index))
      Text.insert(0, "(*") += ')';
    if (Step.Index)
      Text += "[" + std::to_string(*Step.Index) + "]";
  }
  return IsPending ? "*" + Text : Text;
}

std::string ObjectPath::stem() const {
  for (const Selector &Step : llvm::reverse(Steps))
    if (Step.Field && Step.Field->getIdentifier())
      return Step.Field->getNameAsString();
  return Root->getNameAsString();
}

bool mayOverlap(const ObjectPath &A, const ObjectPath &B,
                const UnitEffects &Effects) {
  if (A.isInVariable() && B.isInVariable())
    return A.contains(B) || B.contains(A);
  for (const ObjectPath *Each : {&A, &B})
    if (Each->IsConstant ||
        (Each->isInVariable() && !Effects.isAddressTaken(Each->Root)))
      return false;
  for (const ObjectPath::Selector &X :
       llvm::drop_begin(A.Steps, A.baseLength()))
    for (const ObjectPath::Selector &Y :
         llvm::drop_begin(B.Steps, B.baseLength()))
      if (X.Field && Y.Field && X.Field != Y.Field &&
          X.Field->getParent() == Y.Field->getParent())
        return false;
  return true;
}

static ObjectPath unknownObject(QualType T) {
  return {nullptr, {{nullptr, {}, T}}};
}

/// Returns the memory that an arbitrary pointer derived from \p P can access,
/// where an object of type \p T is expected.
static ObjectPath enclosingObject(const ObjectPath &P, QualType T) {
  return P.IsConstant       ? P
         : P.isInVariable() ? ObjectPath{P.Root, {}, false}
                            : unknownObject(T);
}

/// Like enclosingObject(), for arithmetic, which stays within an array.
static ObjectPath enclosingArray(const ObjectPath &P, QualType T) {
  return !P.IsExact && P.type()->isArrayType() ? P : enclosingObject(P, T);
}

static std::optional<uint64_t> constantIn(const Expr *E,
                                          const ASTContext &Context) {
  Expr::EvalResult Value;
  if (!E->EvaluateAsInt(Value, Context) || Value.Val.getInt().isNegative())
    return std::nullopt;
  return Value.Val.getInt().getLimitedValue();
}

ObjectPath PathResolver::pointee(const Expr *Pointer) const {
  Pointer = Pointer->IgnoreParens();
  const QualType T = Pointer->getType()->getPointeeType();
  if (const Expr *Object = operandOf(Pointer, UO_AddrOf))
    return locate(Object);
  if (const auto *B = dyn_cast<BinaryOperator>(Pointer);
      B && B->isAdditiveOp() && B->getLHS()->getType()->isPointerType())
    return enclosingObject(pointee(B->getLHS()), T);
  ObjectPath P = unknownObject(T);
  if (const auto *Call = dyn_cast<CallExpr>(Pointer))
    P.IsConstant = Effects.isLibrary(Call->getDirectCallee()) &&
                   has(*Call->getDirectCallee(), Trait::CharacterTable);
  const auto *Cast = dyn_cast<CastExpr>(Pointer);
  if (!Cast)
    return P;
  const Expr *From = Cast->getSubExpr();
  switch (Cast->getCastKind()) {
  case CK_NoOp:
  case CK_BitCast:
    if (!From->getType()->isPointerType())
      return P;
    P = pointee(From);
    // A pointer to the first member can be converted to one to the struct.
    return P.IsExact || T->isVoidType() || Cast->getCastKind() == CK_NoOp
               ? P
               : enclosingObject(P, T);
  case CK_ArrayToPointerDecay:
    P = locate(From);
    while (!P.Steps.empty() && P.Steps.back().Index)
      P.Steps.pop_back();
    P.IsExact = false;
    return P;
  case CK_LValueToRValue:
    if (const auto Bound = Pointees.find(namedVariable(From));
        Bound != Pointees.end())
      return Bound->second;
    if (ObjectPath Holder = locate(From); Holder.IsExact) {
      Holder.Steps.push_back({nullptr, {}, T});
      return Holder;
    }
    return P;
  default:
    return P;
  }
}

ObjectPath PathResolver::dereference(const Expr *Pointer) const {
  const QualType T = Pointer->getType()->getPointeeType();
  const ObjectPath P = pointee(Pointer);
  return !P.IsExact || Context.hasSameUnqualifiedType(P.type(), T)
             ? P
             : enclosingObject(P, T);
}

ObjectPath PathResolver::locate(const Expr *LValue) const {
  LValue = LValue->IgnoreParens();
  const QualType T = LValue->getType();
  if (const VarDecl *V = namedVariable(LValue))
    return {V};
  if (const Expr *Pointer = operandOf(LValue, UO_Deref))
    return dereference(Pointer);
  if (const auto *Member = dyn_cast<MemberExpr>(LValue)) {
    ObjectPath P = Member->isArrow() ? dereference(Member->getBase())
                                     : locate(Member->getBase());
    const auto *Field = dyn_cast<FieldDecl>(Member->getMemberDecl());
    P.IsExact &= Field && !Field->getParent()->isUnion();
    // An array of no elements marks a position, and overlaps later members.
    if (T->isConstantArrayType() && !Context.getTypeSize(T))
      return enclosingObject(P, T);
    if (P.IsExact)
      P.Steps.push_back({Field, {}, T});
    return P;
  }
  if (const auto *Subscript = dyn_cast<ArraySubscriptExpr>(LValue);
      Subscript && Subscript->getBase()->getType()->isPointerType()) {
    const Expr *Base = Subscript->getBase(),
               *Array = Base->IgnoreParenImpCasts();
    const std::optional<uint64_t> Index =
        constantIn(Subscript->getIdx(), Context);
    if (const auto *Sized = Context.getAsConstantArrayType(Array->getType());
        Sized && Index && Sized->getSize().ugt(*Index)) {
      ObjectPath P = locate(Array);
      if (P.IsExact)
        P.Steps.push_back({nullptr, Index, T});
      return P;
    }
    return Index == 0u ? dereference(Base) : enclosingArray(pointee(Base), T);
  }
  ObjectPath P = unknownObject(T);
  P.IsConstant = isa<clang::StringLiteral, PredefinedExpr>(LValue);
  return P;
}

ObjectPath PathResolver::locate(const LibraryAccess &Access,
                                const CallExpr &Call) const {
  if (!Access.Pointer)
    return unknownObject(Context.CharTy);
  if (Access.Extent == LibraryAccess::Size::Object)
    return dereference(Access.Pointer);
  const ObjectPath P = pointee(Access.Pointer);
  const std::optional<uint64_t> Bytes =
      Access.Extent == LibraryAccess::Size::Counted
          ? constantIn(Call.getArg(2), Context)
          : std::nullopt;
  if (!Bytes || P.type()->isIncompleteType() || !P.type()->isConstantSizeType())
    return enclosingArray(P, Context.CharTy);
  return *Bytes <= uint64_t(Context.getTypeSizeInChars(P.type()).getQuantity())
             ? P
             : enclosingObject(P, Context.CharTy);
}

void PathResolver::bind(const VarDecl &V, const Expr *Value) {
  Pointees.erase(&V);
  if (!Value || !V.getType()->isPointerType() ||
      !Value->getType()->isPointerType() || !V.hasLocalStorage() ||
      Effects.isAddressTaken(&V))
    return;
  const FunctionFacts &Facts = Effects.facts(
      Effects.unit().indexOf(*cast<FunctionDecl>(V.getDeclContext())));
  if (Facts.Assigned.count(&V))
    return;
  ObjectPath Target = pointee(Value);
  Pointees[&V] = std::move(Target);
}

void PathResolver::bind(const FunctionDecl &Callee, const CallExpr &Call) {
  for (unsigned I = 0; I < Callee.getNumParams(); ++I)
    bind(*Callee.getParamDecl(I),
         I < Call.getNumArgs() ? Call.getArg(I) : nullptr);
}

} // namespace transver
