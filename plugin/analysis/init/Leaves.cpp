//===- Leaves.cpp - Numbering of the parts of variables -------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/init/Leaves.h"
#include "support/ast/LValue.h"
#include "clang/AST/ASTContext.h"

using namespace clang;

namespace transver {
namespace {

/// A struct with more scalar, array and union members than this, counted
/// recursively, is tracked as a single unit.
constexpr unsigned Limit = 64;

const RecordDecl *structureOf(QualType T) {
  const RecordDecl *Record =
      T->isStructureType() ? T->getAsRecordDecl() : nullptr;
  return Record ? Record->getDefinition() : nullptr;
}

/// Returns the number of leaves (separately tracked parts) of the struct type
/// \p T, or 0 if \p T is tracked as a single unit.
unsigned membersOf(QualType T);

unsigned leavesOf(QualType T) { return std::max(membersOf(T), 1u); }

/// Returns false for an unnamed bit-field, which is only padding.
bool isMember(const FieldDecl &Field) {
  return !Field.isBitField() || Field.getIdentifier();
}

unsigned membersOf(QualType T) {
  unsigned All = 0;
  if (const RecordDecl *Record = structureOf(T))
    for (const FieldDecl *Field : Record->fields())
      if (isMember(*Field))
        All += leavesOf(Field->getType());
  return All > Limit ? 0 : All;
}

bool isSame(QualType A, QualType B) {
  return A.getCanonicalType().getUnqualifiedType() ==
         B.getCanonicalType().getUnqualifiedType();
}

/// Returns the place \p Target when it is accessed with the type \p T, which
/// may differ from its own type because of a pointer cast.
Leaves::Place viewAs(QualType T, Leaves::Place Target, const Leaves &All) {
  const ArrayType *Array = Target.T->getAsArrayTypeUnsafe();
  if (!isSame(Target.T, T)) {
    // An access to an array element stays within the array.
    if (!Array || !isSame(Array->getElementType(), T)) {
      Target = *All.all(Target.V);
      Target.Escapes = true;
    }
    Target.IsWhole = false;
  }
  Target.T = T;
  return Target;
}

} // namespace

void Leaves::add(const VarDecl &V, bool IsPointee) {
  const QualType T = IsPointee ? V.getType()->getPointeeType() : V.getType();
  if (Layouts
          .try_emplace(V.getCanonicalDecl(),
                       Layout{Count, Count + leavesOf(T), T, IsPointee})
          .second)
    Count += leavesOf(T);
}

std::optional<Leaves::Place> Leaves::all(const VarDecl *V) const {
  const auto It = V ? Layouts.find(V->getCanonicalDecl()) : Layouts.end();
  if (It == Layouts.end())
    return std::nullopt;
  return Place{It->first, It->second.Begin, It->second.End, It->second.T, true};
}

std::vector<Leaves::Place> Leaves::variables() const {
  std::vector<Place> Result;
  for (const auto &Entry : Layouts)
    Result.push_back(*all(Entry.first));
  llvm::sort(Result,
             [](const Place &A, const Place &B) { return A.Begin < B.Begin; });
  return Result;
}

std::optional<Leaves::Place> Leaves::placeOf(const Expr *E) const {
  E = E->IgnoreParens();
  if (const auto *Ref = dyn_cast<DeclRefExpr>(E)) {
    const auto *V = dyn_cast<VarDecl>(Ref->getDecl());
    return V && !isPointee(V) ? all(V) : std::nullopt;
  }
  if (const auto *U = dyn_cast<UnaryOperator>(E);
      U && U->getOpcode() == UO_Deref) {
    const std::optional<Place> Target = pointeeOf(U->getSubExpr());
    return Target ? std::optional(viewAs(U->getType(), *Target, *this))
                  : Target;
  }
  if (const auto *S = dyn_cast<ArraySubscriptExpr>(E)) {
    std::optional<Place> Target = pointeeOf(S->getBase());
    if (Target) {
      Target = viewAs(S->getType(), *Target, *this);
      // p[i] may lie outside the single object *p.
      Target->Escapes |= Target->IsWhole;
      Target->IsWhole = false;
    }
    return Target;
  }
  const Selection Part = selectionOf(E);
  const FieldDecl *Field = Part.Field;
  if (!Field)
    return std::nullopt;
  std::optional<Place> Target =
      Part.Whole ? placeOf(Part.Whole) : pointeeOf(Part.Pointer);
  if (!Target)
    return std::nullopt;
  const QualType Whole = Part.wholeType();
  Target = viewAs(Whole, *Target, *this);
  // A struct inside a union has no leaves of its own.
  if (Target->IsWhole && membersOf(Whole) == Target->End - Target->Begin) {
    for (const FieldDecl *Before : Field->getParent()->fields()) {
      if (Before == Field)
        break;
      if (isMember(*Before))
        Target->Begin += leavesOf(Before->getType());
    }
    Target->End = Target->Begin + leavesOf(Field->getType());
  } else if (Whole->isUnionType() && !Field->isBitField()) {
    const ASTContext &Context = Field->getASTContext();
    Target->IsWhole &=
        Context.getTypeSize(Field->getType()) == Context.getTypeSize(Whole);
  } else {
    Target->IsWhole = false;
  }
  Target->T = Field->getType();
  return Target;
}

std::optional<Leaves::Place> Leaves::pointeeOf(const Expr *E) const {
  E = E->IgnoreParens();
  if (const auto *U = dyn_cast<UnaryOperator>(E);
      U && U->getOpcode() == UO_AddrOf)
    return placeOf(U->getSubExpr());
  const auto *Cast = dyn_cast<CastExpr>(E);
  if (!Cast)
    return std::nullopt;
  switch (Cast->getCastKind()) {
  case CK_ArrayToPointerDecay:
    return placeOf(Cast->getSubExpr());
  case CK_BitCast:
  case CK_NoOp:
    return Cast->getSubExpr()->getType()->isPointerType()
               ? pointeeOf(Cast->getSubExpr())
               : std::nullopt;
  case CK_LValueToRValue: {
    const auto *Ref = dyn_cast<DeclRefExpr>(Cast->getSubExpr()->IgnoreParens());
    const auto *V = Ref ? dyn_cast<VarDecl>(Ref->getDecl()) : nullptr;
    return V && isPointee(V) ? all(V) : std::nullopt;
  }
  default:
    return std::nullopt;
  }
}

} // namespace transver
