//===- LockObjects.cpp - Locks that are accessed as data ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/races/LockObjects.h"
#include "support/ast/LValue.h"

using namespace clang;

namespace transver::races {

static const Type *elementTypeOf(QualType T) {
  return T.getCanonicalType()->getBaseElementTypeUnsafe();
}

void LockObjects::scan(const Stmt &S) {
  if (const auto *Member = dyn_cast<MemberExpr>(&S)) {
    Opened.insert(elementTypeOf(selectionOf(Member).wholeType()));
    // A union converts without a cast.
    if (const auto *Field = dyn_cast<FieldDecl>(Member->getMemberDecl());
        Field && Field->getParent()->isUnion())
      for (QualType T = Field->getType(); !T.isNull(); T = T->getPointeeType())
        Converted.insert(elementTypeOf(T));
  }
  const auto *Cast = dyn_cast<CastExpr>(&S);
  // A call through a converted function pointer converts its arguments.
  if (Cast && Cast->getCastKind() == CK_BitCast)
    if (const QualType From = Cast->getSubExpr()->getType();
        From->isFunctionPointerType())
      if (const auto *F = From->getPointeeType()->getAs<FunctionProtoType>())
        for (QualType T : F->param_types())
          while (T->isPointerType())
            Converted.insert(elementTypeOf(T = T->getPointeeType()));
  if (Cast &&
      (Cast->getCastKind() == CK_BitCast ||
       Cast->getCastKind() == CK_IntegralToPointer) &&
      !isAllocation(Cast))
    for (QualType T = Cast->getType(); T->isPointerType();)
      Converted.insert(elementTypeOf(T = T->getPointeeType()));
}

void LockObjects::addType(QualType T) {
  const Type *Element = elementTypeOf(T);
  if (const RecordDecl *Record = Element->getAsRecordDecl();
      Types.insert(Element).second && Record)
    for (const FieldDecl *Field : Record->fields())
      if (elementTypeOf(Field->getType())->isRecordType())
        addType(Field->getType());
}

void LockObjects::add(const Moment &At, Footprint Memory, QualType T,
                      UseKind Kind) {
  addType(T);
  Uses.push_back({At, std::move(Memory), Kind});
}

bool LockObjects::containsLock(QualType T) const {
  const RecordDecl *Record = elementTypeOf(T)->getAsRecordDecl();
  return Types.count(elementTypeOf(T)) ||
         (Record && llvm::any_of(Record->fields(), [&](const FieldDecl *F) {
            return containsLock(F->getType());
          }));
}

bool LockObjects::isPunned(const Access &A) const {
  if (llvm::all_of(Sets.Memory.variablesOf(A.Memory), [&](const VarDecl *V) {
        return V && Types.count(elementTypeOf(V->getType()));
      }))
    return true;
  // A struct without a lock may have been laid over an object with one.
  return !A.Memory.Objects.empty() && !A.Memory.Members.empty() &&
         llvm::any_of(Converted, [&](const Type *T) {
           return T->getAsRecordDecl() == A.Memory.Members[0]->getParent() &&
                  !containsLock(QualType(T, 0));
         });
}

bool LockObjects::hasTypeOfData(const Access &A) const {
  // pthread_create stores an ID.
  if (const auto *Call = dyn_cast<CallExpr>(A.Operation);
      Call && syncOf(*Call) == Sync::Create)
    return !isa<CastExpr>(Call->getArg(0)->IgnoreParens());
  if (!A.LValue ||
      llvm::any_of(Types, [&](const Type *T) { return Opened.count(T); }))
    return false;
  const Type *T = elementTypeOf(A.LValue->getType());
  const auto IsVariant = [](const FieldDecl *F) {
    return F->getParent()->isUnion();
  };
  return T->isScalarType() && !Types.count(T) &&
         llvm::none_of(A.Memory.Members, IsVariant) &&
         (!A.Memory.Members.empty() || !Converted.count(T));
}

bool LockObjects::mayBeTouchedBy(const Access &A) const {
  if (isa<DeclStmt>(A.Operation))
    return false;
  const bool IsData = hasTypeOfData(A) && !isPunned(A);
  return llvm::any_of(Uses, [&](const Use &U) {
    return (!IsData || (A.Memory.IsExact && U.Memory.IsExact)) &&
           (Sets.Memory.mayOverlap(A.Memory, U.Memory) ||
            (A.Memory.Variable && A.Memory.Variable == U.Memory.Variable &&
             A.Memory.Begin < U.Memory.End && U.Memory.Begin < A.Memory.End));
  });
}

bool LockObjects::mayBeInUseDuring(UseKind Kind) const {
  return llvm::any_of(Uses, [&](const Use &Own) {
    return Own.Kind == Kind && Sets.Memory.escapes(Own.Memory) &&
           llvm::any_of(Uses, [&](const Use &Other) {
             return Sets.areParallel(Own, Other) &&
                    Sets.Memory.mayOverlap(Own.Memory, Other.Memory);
           });
  });
}

} // namespace transver::races
