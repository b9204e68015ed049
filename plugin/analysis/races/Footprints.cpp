//===- Footprints.cpp - The memory that threads may share -----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/races/Footprints.h"
#include "support/Compat.h"
#include "support/ModelCode.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"

using namespace clang;

namespace transver::races {

bool isAllocation(const Expr *E) {
  const FunctionDecl *F = directCalleeOf(E->IgnoreParenCasts());
  if (!F || !F->getIdentifier())
    return false;
  // A call that may fail goes through a wrapper such as `__model_malloc_1`.
  if (StringRef Name = F->getName();
      Name.consume_front("__model_") &&
      has(Name.rsplit('_').first, External::Allocates))
    return true;
  return !hasOwnBody(*F) && externalOf(*F) == External::Allocates;
}

std::string spellConstantAddress(const Expr *Pointer, ASTContext &Context) {
  const Expr *E = Pointer->IgnoreParenImpCasts();
  if (E->isNullPointerConstant(Context, Expr::NPC_NeverValueDependent))
    return "0";
  if (const Expr *Object = operandOf(E, UO_AddrOf))
    E = Object->IgnoreParens();
  else if (!E->getType()->isFunctionType())
    return "";
  const auto *Name = dyn_cast<DeclRefExpr>(E);
  const VarDecl *V = namedVariable(E);
  return Name && Name->getDecl()->getLexicalDeclContext()->isFileContext() &&
                 (!V || isGlobal(*V))
             ? "&" + Name->getDecl()->getNameAsString()
             : "";
}

void Footprints::analyzePointers(ArrayRef<const Expr *> Passed) {
  if (!Pointers.emplace(Unit).Problem.empty())
    return Pointers.reset();
  Pointers->addReachable(PointsTo::Unknown, Escaped);
  for (const Expr *Argument : Passed)
    for (PointsTo::Object O : Pointers->targets(Argument))
      Pointers->addReachable(O, Escaped);
  for (unsigned O = 0; O < Pointers->variables().size(); ++O)
    if (const VarDecl *V = Pointers->variable(O); V && isGlobal(*V))
      Pointers->addReachable(O, Escaped);
}

uint64_t Footprints::sizeOf(QualType T) const {
  return T.isNull() || T->isIncompleteType() || !T->isObjectType() ||
                 !T->isConstantSizeType()
             ? 0
             : Unit.Context.getTypeSizeInChars(T).getQuantity();
}

void Footprints::narrow(Footprint &F, uint64_t Offset, QualType T) const {
  if (!F.IsExact)
    return;
  const uint64_t Size = sizeOf(T);
  F.IsExact = Size && Offset + Size <= F.End - F.Begin;
  F.Begin += Offset;
  F.End = F.IsExact ? F.Begin + Size : UINT64_MAX;
}

Footprint Footprints::of(const VarDecl &V) {
  Footprint F;
  F.Variable = V.getCanonicalDecl();
  F.IsExact = true;
  narrow(F, 0, V.getType());
  if (Pointers)
    F.Objects.set(Pointers->objectOf(&V));
  return F;
}

Footprint Footprints::of(const Expr *LValue, const KnownPointers &Known) {
  LValue = LValue->IgnoreParens();
  if (const VarDecl *V = namedVariable(LValue))
    return of(*V);
  if (const Selection Part = selectionOf(LValue); Part && !Part.Index) {
    Footprint F = Part.Whole ? of(Part.Whole, Known) : at(Part.Pointer, Known);
    const FieldDecl *Field = Part.Field;
    if (!Field)
      return F;
    // Adjacent bit-fields are one memory location.
    if (Field->isBitField()) {
      F.IsExact = false;
      return F;
    }
    narrow(F, Unit.Context.getFieldOffset(Field) / 8, Field->getType());
    F.Members.push_back(Field);
    return F;
  }
  if (const auto *Element = dyn_cast<ArraySubscriptExpr>(LValue)) {
    const Expr *Base = Element->getBase(), *Array = getDecayedArray(Base);
    if (!Array)
      return Base->getType()->isPointerType() ? around(Base, Known)
                                              : of(Base, Known);
    Footprint F = of(Array, Known);
    if (llvm::APSInt Index;
        compat::evaluateInt(*Element->getIdx(), Unit.Context, Index) &&
        !Index.isNegative() && Index.isIntN(31))
      narrow(F, Index.getZExtValue() * sizeOf(Element->getType()),
             Element->getType());
    else
      F.IsExact = false;
    // Programs index such arrays beyond their declared length.
    if (!F.IsExact && sizeOf(Array->getType()) <= sizeOf(Element->getType())) {
      F.End = UINT64_MAX;
      F.Members.clear();
    }
    return F;
  }
  Footprint F;
  if (const VarDecl *V = variableOf(LValue))
    F = of(*V);
  else if (Pointers)
    F.Objects = Pointers->places(LValue);
  F.IsExact = false;
  return F;
}

Footprint Footprints::at(const Expr *Pointer, const KnownPointers &Known) {
  const QualType T = Pointer->getType()->getPointeeType();
  const Expr *E = Pointer->IgnoreParens();
  for (const CastExpr *Cast;
       (Cast = dyn_cast<CastExpr>(E)) &&
       (Cast->getCastKind() == CK_BitCast || Cast->getCastKind() == CK_NoOp);)
    E = Cast->getSubExpr()->IgnoreParens();
  const auto *U = dyn_cast<UnaryOperator>(E);
  Footprint F;
  if (const Expr *Object = U && U->getOpcode() == UO_AddrOf
                               ? U->getSubExpr()
                               : getDecayedArray(E)) {
    F = of(Object, Known);
    if (sizeOf(T) > sizeOf(Object->getType())) {
      F.IsExact = false;
      F.End = UINT64_MAX;
      F.Members.clear();
    }
    // The address of a part of a complex number is not that of the number.
    F.IsExact &= !isa<UnaryOperator>(Object->IgnoreParens());
  } else if (const auto Found =
                 Known.find(namedVariable(E->IgnoreParenLValueCasts()));
             Found != Known.end() && isa<ImplicitCastExpr>(E)) {
    F = of(*Found->second.first);
    narrow(F, Found->second.second, sizeOf(T) ? T : Unit.Context.CharTy);
  } else if (Pointers) {
    F.Objects = Pointers->targets(Pointer);
    // A pointer into a variable of the pointee's size points to its start.
    const VarDecl *Only = F.Objects.count() == 1
                              ? Pointers->variable(F.Objects.find_first())
                              : nullptr;
    if (Only && isGlobal(*Only) && sizeOf(Only->getType()) == sizeOf(T))
      return of(*Only);
    if (F.Objects.test(PointsTo::Unknown))
      F.Objects |= Pointers->held(PointsTo::Unknown);
  }
  return F;
}

Footprint Footprints::around(const Expr *Pointer, const KnownPointers &Known) {
  Footprint Part = at(Pointer, Known), Whole;
  Whole.Variable = Part.Variable;
  Whole.Objects = std::move(Part.Objects);
  return Whole;
}

std::vector<const VarDecl *> Footprints::variablesOf(const Footprint &F) const {
  if (F.Variable || F.Objects.empty())
    return {F.Variable};
  std::vector<const VarDecl *> All;
  for (PointsTo::Object O : F.Objects)
    All.push_back(Pointers->variable(O));
  return All;
}

bool Footprints::escapes(const Footprint &F) const {
  if (F.Variable && isGlobal(*F.Variable))
    return true;
  if (F.Variable && !Unit.isAddressTaken(F.Variable))
    return false;
  return F.Objects.empty() || F.Objects.intersects(Escaped);
}

bool placesStruct(const CastExpr &Cast) {
  if (Cast.getCastKind() != CK_BitCast || !Cast.getType()->isPointerType() ||
      !Cast.getType()->getPointeeType()->isRecordType())
    return false;
  const Expr *From = Cast.IgnoreParenCasts(), *Object = addressedBy(*From);
  const auto *Sum = dyn_cast<BinaryOperator>(From);
  // A subtraction, as in container_of(), returns to a struct that is there.
  return (Sum && Sum->getOpcode() == BO_Add) ||
         (Object && selectionOf(Object).Index) ||
         (!Object && From->getType()->isPointerType() &&
          From->getType()->getPointeeType()->isArithmeticType() && !Sum);
}

static bool areDifferentMembers(const Footprint &A, const Footprint &B) {
  for (const FieldDecl *One : A.Members) {
    if (One->getParent()->isUnion())
      break;
    for (const FieldDecl *Other : B.Members) {
      if (Other->getParent()->isUnion())
        break;
      if (One != Other && One->getParent() == Other->getParent())
        return true;
    }
  }
  return false;
}

bool Footprints::mayOverlap(const Footprint &A, const Footprint &B) const {
  if (A.Variable && B.Variable)
    return A.Variable == B.Variable && isGlobal(*A.Variable) &&
           A.Begin < B.End && B.Begin < A.End;
  if (const VarDecl *V = A.Variable ? A.Variable : B.Variable) {
    // The library may hand out the address of its own variables.
    if (!V->hasDefinition())
      return true;
    if (!Unit.isAddressTaken(V))
      return false;
  }
  return (A.Objects.empty() || B.Objects.empty() ||
          A.Objects.intersects(B.Objects)) &&
         (StructsMayOverlap || !areDifferentMembers(A, B));
}

} // namespace transver::races
