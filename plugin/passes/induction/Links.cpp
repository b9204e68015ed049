//===- Links.cpp - Allocation order in lists and trees --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/induction/Links.h"
#include "support/ModelCode.h"
#include "support/ast/Children.h"
#include "clang/AST/ExprCXX.h"
#include "llvm/ADT/DenseSet.h"

using namespace clang;

namespace transver {
namespace {

const RecordDecl *recordOf(QualType T) {
  const auto *R = T->getAs<RecordType>();
  return R ? R->getDecl()->getDefinition() : nullptr;
}

/// Returns the member that \p E accesses, or null.
const FieldDecl *fieldOf(const Expr *E) {
  const auto *M = dyn_cast<MemberExpr>(E->IgnoreParens());
  return M ? dyn_cast<FieldDecl>(M->getMemberDecl()) : nullptr;
}

bool calls(const Expr *E, External Effect) {
  const FunctionDecl *F = directCalleeOf(E->IgnoreParens());
  return F && !F->hasBody() && externalEffectOf(*F) == Effect;
}

/// Finds the struct members that point to structs and may thus link a list or
/// tree. Excludes the members that may be written other than by direct
/// assignment.
class Finder {
public:
  llvm::SetVector<const FieldDecl *> Written;
  llvm::DenseSet<const FieldDecl *> Excluded;
  llvm::DenseSet<const RecordDecl *> ExcludedRecords;
  bool AllExcluded = false;
  /// The pointee types that are converted to or from `void *`.
  llvm::SetVector<const Type *> VoidPointees;
  bool CastsFromVoid = false, IsInModel = false;

  void walk(const Stmt *S);
  void exclude(QualType T);
  /// Excludes whatever can be reached from an object of type \p T, which is
  /// accessed with another type.
  void excludePunned(QualType T);
  llvm::DenseSet<const RecordDecl *> Punned;
};

void Finder::excludePunned(QualType T) {
  while (T->isPointerType() || T->isArrayType())
    T = QualType(T->getPointeeOrArrayElementType(), 0);
  exclude(T);
  if (const RecordDecl *R = recordOf(T); R && Punned.insert(R).second)
    for (const FieldDecl *F : R->fields())
      excludePunned(F->getType());
}

/// Excludes all members of \p T and of nested structs, since \p T may be
/// written as a whole.
void Finder::exclude(QualType T) {
  while (const ArrayType *A = T->getAsArrayTypeUnsafe())
    T = A->getElementType();
  const RecordDecl *R = recordOf(T);
  if (!R || !ExcludedRecords.insert(R).second)
    return;
  for (const FieldDecl *F : R->fields())
    exclude(F->getType());
}

void Finder::walk(const Stmt *S) {
  if (!S || isa<UnaryExprOrTypeTraitExpr>(S))
    return;
  if (const FieldDecl *F =
          isa<MemberExpr>(S) ? fieldOf(cast<Expr>(S)) : nullptr) {
    if (F->getParent()->isUnion())
      for (const FieldDecl *Each : F->getParent()->fields())
        excludePunned(Each->getType());
    else if (F->getType()->isPointerType() &&
             recordOf(F->getType()->getPointeeType()))
      Written.insert(F);
  }
  // The program must not see the order of addresses, nor get a pointer without
  // a visible conversion.
  if (const auto *B = dyn_cast<BinaryOperator>(S); B && B->isRelationalOp())
    AllExcluded |= B->getLHS()->getType()->isPointerType() &&
                   !B->getLHS()
                        ->IgnoreParenCasts()
                        ->getType()
                        ->getPointeeOrArrayElementType()
                        ->isArithmeticType();
  AllExcluded |= isa<VAArgExpr>(S) &&
                 cast<Expr>(S)->getType()->isPointerType() && !IsInModel;
  if (const auto *B = dyn_cast<BinaryOperator>(S); B && B->isAssignmentOp())
    exclude(B->getType());
  if (isa<UnaryOperator, CompoundAssignOperator>(S) && targetOf(S))
    Excluded.insert(fieldOf(targetOf(S)));
  if (const auto *L = dyn_cast<InitListExpr>(S))
    exclude(L->getType());
  if (const Expr *Object = operandOf(S, UO_AddrOf))
    Excluded.insert(fieldOf(Object));
  for (const VarDecl *V : variablesDeclaredBy(S))
    if (V->getInit())
      exclude(V->getType());
  if (const auto *Cast = dyn_cast<CastExpr>(S)) {
    // A pointer cast may reinterpret a struct as another type.
    QualType From = Cast->getSubExpr()->getType(), To = Cast->getType();
    if (Cast->getCastKind() == CK_LValueToRValue)
      exclude(To);
    if (From->isPointerType() && To->isPointerType()) {
      From = From->getPointeeType();
      To = To->getPointeeType();
      if (From.getCanonicalType().getTypePtr() !=
              To.getCanonicalType().getTypePtr() &&
          !From->isVoidType() && !To->isVoidType()) {
        excludePunned(From);
        excludePunned(To);
      } else if (From->isVoidType() != To->isVoidType() &&
                 Cast->getCastKind() != CK_NullToPointer &&
                 !calls(Cast->getSubExpr(), External::Allocates)) {
        CastsFromVoid |= From->isVoidType();
        VoidPointees.insert(
            (From->isVoidType() ? To : From).getCanonicalType().getTypePtr());
      }
    } else if (To->isPointerType() && From->isIntegerType() &&
               Cast->getCastKind() != CK_NullToPointer) {
      AllExcluded = true;
    }
  }
  if (const auto *Call = dyn_cast<CallExpr>(S)) {
    if (calls(Call, External::Frees) && Call->getNumArgs() == 1)
      return walk(Call->getArg(0)->IgnoreParenCasts());
    const FunctionDecl *F = Call->getDirectCallee();
    if (F && !F->hasBody()) {
      External Effect = externalEffectOf(*F);
      if (Effect == External::Stateful || Effect == External::Fills ||
          Effect == External::Resizes || Effect == External::CopiesString)
        for (const Expr *Argument : Call->arguments()) {
          if (!Argument->getType()->isPointerType())
            continue;
          const Type *To = Argument->IgnoreParenImpCasts()
                               ->getType()
                               ->getPointeeOrArrayElementType();
          AllExcluded |= To->isVoidType() ||
                         (To->isPointerType() && Effect == External::Fills);
          exclude(QualType(To, 0));
        }
    }
  }
  for (const Stmt *Child : S->children())
    walk(Child);
}

} // namespace

Links::Links(UnitCFAs &Unit, const LoopModSet &Known) {
  Finder Found;
  for (unsigned I = 0; I < Unit.Functions.size(); ++I)
    if (Known.isReached(I)) {
      Found.IsInModel = isModelCode(*Unit.Functions[I].Decl);
      Found.walk(Unit.Functions[I].Decl->getBody());
    }
  for (const VarDecl *V : fileScopeDecls<VarDecl>(Unit.Context))
    if (V->getInit())
      Found.walk(V->getInit());
  if (Found.CastsFromVoid && Found.VoidPointees.size() > 1)
    for (const Type *T : Found.VoidPointees)
      Found.excludePunned(QualType(T, 0));
  if (Found.AllExcluded ||
      Unit.Context.getTypeSize(Unit.Context.VoidPtrTy) != 64)
    return;
  for (const FieldDecl *F : Found.Written)
    if (!Found.Excluded.count(F) &&
        !Found.ExcludedRecords.count(F->getParent()))
      Members.insert(F);
}

int Links::memberOf(const Expr *E) const {
  auto Found = llvm::find(Members, fieldOf(E));
  return Found == Members.end() ? -1 : int(Found - Members.begin());
}

} // namespace transver
