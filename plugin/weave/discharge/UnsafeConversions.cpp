//===- UnsafeConversions.cpp - Conversions that break types ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/discharge/UnsafeConversions.h"
#include "output/ProgramFacts.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/ast/Children.h"

using namespace clang;

namespace transver {
namespace {

/// Finds the conversions that let a value be read with one kind of type,
/// although it was created with another.
class TypeConfusion {
public:
  /// \p IsSensitive selects the types that do not tolerate this.
  TypeConfusion(ASTContext &Context, bool (*IsSensitive)(const Type *))
      : Context(Context), IsSensitive(IsSensitive) {}

  /// Must be called in preorder.
  void visit(const Stmt *S);
  const Expr *found() const {
    return Direct ? Direct : HasSeveralErased ? Erasure : nullptr;
  }

private:
  void visitLibraryCall(const CallExpr &Call, const FunctionDecl &F);
  /// Records that \p E converts between pointers to \p A and \p B. Null stands
  /// for an unknown type.
  void convert(const Expr *E, const Type *A, const Type *B);
  bool contains(const Type *T) const;
  bool areCompatible(const Type *A, const Type *B) const {
    if (A->isFunctionProtoType() && B->isFunctionProtoType())
      return A == B;
    return Context.typesAreCompatible(QualType(A, 0), QualType(B, 0));
  }

  ASTContext &Context;
  bool (*IsSensitive)(const Type *);
  /// The casts of library arguments, which are judged with their call.
  llvm::DenseSet<const Expr *> Arguments;
  const Expr *Direct = nullptr, *Erasure = nullptr;
  /// One of the types that are converted to or from an unknown type.
  const Type *Erased = nullptr;
  bool HasSeveralErased = false;
};

/// Returns the element type of the memory at the address \p E, or null if its
/// type does not tell.
const Type *addressedType(const Expr *E) {
  const QualType T = E->getType(), To = T->isArrayType() || T->isFunctionType()
                                            ? T
                                            : T->getPointeeType();
  return To.isNull() || To->isVoidType()
             ? nullptr
             : To.getCanonicalType()->getBaseElementTypeUnsafe();
}

bool TypeConfusion::contains(const Type *T) const {
  const RecordDecl *Record = T->getAsRecordDecl();
  if (!Record)
    return IsSensitive(T);
  return llvm::any_of(Record->fields(), [&](const FieldDecl *F) {
    return !F->isBitField() &&
           contains(F->getType()->getBaseElementTypeUnsafe());
  });
}

void TypeConfusion::convert(const Expr *E, const Type *A, const Type *B) {
  // A type without a prototype is compatible with types that differ from each other.
  if (A && B && (A->isFunctionNoProtoType() != B->isFunctionNoProtoType()) &&
      areCompatible(A, B))
    (A->isFunctionNoProtoType() ? A : B) = nullptr;
  if (A && B) {
    if (!areCompatible(A, B) && (contains(A) || contains(B)))
      Direct = E;
  } else if (const Type *T = A ? A : B) {
    HasSeveralErased |= Erased && !areCompatible(Erased, T);
    Erased = T;
    if (contains(T))
      Erasure = E;
  }
}

void TypeConfusion::visitLibraryCall(const CallExpr &Call,
                                     const FunctionDecl &F) {
  const auto TypeAt = [&](unsigned I) {
    return addressedType(Call.getArg(I)->IgnoreParenCasts());
  };
  const auto SkipCasts = [&](const Expr *E) {
    while (const auto *Cast = dyn_cast<CastExpr>(E->IgnoreParens())) {
      Arguments.insert(Cast);
      E = Cast->getSubExpr();
    }
  };
  const External Effect = externalOf(F);
  if (Effect == External::Fills || Effect == External::Frees ||
      Effect == External::Resizes || Effect == External::Output) {
    llvm::for_each(Call.arguments(), SkipCasts);
    if (Effect != External::Fills || Call.getNumArgs() < 2)
      return;
    Expr::EvalResult Byte;
    if (Call.getArg(1)->getType()->isPointerType())
      convert(&Call, TypeAt(0), TypeAt(1));
    else if (!Call.getArg(1)->EvaluateAsInt(Byte, Context) ||
             Byte.Val.getInt().ugt(1))
      convert(&Call, TypeAt(0), Context.CharTy.getTypePtr());
    return;
  }
  for (unsigned I = 0; I < Call.getNumArgs(); ++I) {
    const QualType T = Call.getArg(I)->getType();
    if (T->isFunctionPointerType()) // The library's own calls are not checked.
      SkipCasts(Call.getArg(I));
    else if (T->isPointerType() && !T->getPointeeType().isConstQualified() &&
             (T->isVoidPointerType() || I >= F.getNumParams()) &&
             !has(F, Trait::CallsComparator) && !has(F, Trait::StartsThreads))
      convert(&Call, TypeAt(I), Context.CharTy.getTypePtr());
  }
}

void TypeConfusion::visit(const Stmt *S) {
  if (const auto *Call = dyn_cast<CallExpr>(S))
    if (const FunctionDecl *F = Call->getDirectCallee();
        F && F->getIdentifier() && !hasOwnBody(*F))
      visitLibraryCall(*Call, *F);
  if (const auto *Member = dyn_cast<MemberExpr>(S))
    if (const auto *F = dyn_cast<FieldDecl>(Member->getMemberDecl());
        F && F->getParent()->isUnion() &&
        !Context.getSourceManager().isInSystemHeader(F->getLocation()) &&
        contains(F->getType()->getBaseElementTypeUnsafe()))
      Direct = Member;
  if (const auto *Argument = dyn_cast<VAArgExpr>(S))
    convert(Argument, addressedType(Argument), nullptr);
  const auto *Cast = dyn_cast<CastExpr>(S);
  if (!Cast || Arguments.count(Cast) ||
      (Cast->getCastKind() != CK_BitCast &&
       Cast->getCastKind() != CK_IntegralToPointer &&
       Cast->getCastKind() != CK_PointerToIntegral))
    return;
  const Expr *From = Cast->IgnoreParenCasts();
  const auto *Call = dyn_cast<CallExpr>(From);
  const FunctionDecl *F = Call ? Call->getDirectCallee() : nullptr;
  const bool IsFresh = F && externalOf(*F) == External::Allocates &&
                       !has(*F, Trait::DuplicatesString);
  if (F && externalOf(*F) == External::Resizes && Call->getNumArgs())
    convert(Cast, addressedType(Cast),
            addressedType(Call->getArg(0)->IgnoreParenCasts()));
  else if (!IsFresh && !From->isIntegerConstantExpr(Context))
    convert(Cast, addressedType(Cast), addressedType(Cast->getSubExpr()));
}

const Expr *findConfusion(ASTContext &Context,
                          bool (*IsSensitive)(const Type *),
                          bool NeedsIndirectCall) {
  TypeConfusion Confusion(Context, IsSensitive);
  for (const Decl *D : findReachableDecls(Context)) {
    const auto *V = dyn_cast<VarDecl>(D);
    const auto *F = dyn_cast<FunctionDecl>(D);
    if (V ? isModelCode(*V) : !F || isModelCode(*F))
      continue;
    forEachIn(V ? V->getInit() : D->getBody(), [&](const Stmt *S) {
      Confusion.visit(S);
      const auto *Call = dyn_cast<CallExpr>(S);
      NeedsIndirectCall &= !Call || Call->getDirectCallee();
    });
  }
  return NeedsIndirectCall ? nullptr : Confusion.found();
}

} // namespace

const Expr *findFunctionConversion(ASTContext &Context) {
  return findConfusion(
      Context,
      [](const Type *T) {
        return T->isFunctionType() || T->isFunctionPointerType();
      },
      /*NeedsIndirectCall=*/true);
}

LocatedReason findUnsafeConversion(ASTContext &Context) {
  if (const Expr *E = findConfusion(
          Context,
          [](const Type *T) {
            const auto *Enum = dyn_cast_or_null<EnumDecl>(T->getAsTagDecl());
            return Enum && Enum->isFixed()
                       ? Enum->getIntegerType()->isBooleanType()
                       : T->isBooleanType();
          },
          /*NeedsIndirectCall=*/false))
    return LocatedReason("a _Bool may be written through another type",
                         E->getExprLoc(), Context);
  if (const Expr *E = findFunctionConversion(Context))
    return LocatedReason(
        "a function may be called through an incompatible type",
        E->getExprLoc(), Context);
  return "";
}

} // namespace transver
