//===- Alignment.cpp - Alignment follows from typed memory ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/shapes/transfer/Alignment.h"
#include "output/ProgramFacts.h"
#include "support/ast/Visitor.h"

using namespace clang;

namespace transver::shape {

/// Returns the alignment of \p T in bytes, or 1 if it has no objects.
static int64_t alignmentOf(QualType T, const ASTContext &Context) {
  return T->isFunctionType() || T->isPlaceholderType() ||
                 Context.getBaseElementType(T)->isIncompleteType()
             ? 1
             : Context.getTypeAlignInChars(T).getQuantity();
}

namespace {

struct DeclaredAlignmentChecker : Visitor {
  explicit DeclaredAlignmentChecker(ShapeContext &Ctx) : Ctx(Ctx) {}

  bool VisitStmt(Stmt *S) override {
    const auto *E = dyn_cast<Expr>(S);
    if (!E || E->getType().isNull())
      return true;
    const auto *Name = dyn_cast<DeclRefExpr>(E);
    if (isUsual(E->getType()) &&
        (!Name || !isa<VarDecl>(Name->getDecl()) || isUsual(*Name->getDecl())))
      return true;
    Ctx.CurrentLoc = E->getExprLoc();
    Ctx.reportAlarm(MayBeMisaligned, "unsupported: an unusual alignment");
    return false;
  }

  bool isUsual(const ValueDecl &D) {
    return isUsual(D.getType()) && Ctx.AST.getDeclAlign(&D).getQuantity() >=
                                       alignmentOf(D.getType(), Ctx.AST);
  }

  bool isUsual(QualType T) {
    const int64_t Own = alignmentOf(T, Ctx.AST);
    if (Own != alignmentOf(T.getCanonicalType(), Ctx.AST) ||
        Own > 2 * Ctx.AST.getTypeSizeInChars(Ctx.AST.VoidPtrTy).getQuantity())
      return false;
    if (T->isPointerType())
      return isUsual(T->getPointeeType());
    if (const ArrayType *Array = Ctx.AST.getAsArrayType(T))
      return isUsual(Array->getElementType());
    const RecordDecl *Record = T->getAsRecordDecl();
    return !Record || !Seen.insert(Record).second ||
           llvm::all_of(Record->fields(), [&](const FieldDecl *Field) {
             return Field->isBitField() || isUsual(*Field);
           });
  }

  ShapeContext &Ctx;
  llvm::DenseSet<const RecordDecl *> Seen;
};

} // namespace

void checkDeclaredAlignments(ShapeContext &Ctx) {
  DeclaredAlignmentChecker Checker(Ctx);
  for (Decl *D : findReachableDecls(Ctx.AST))
    Checker.TraverseDecl(D);
}

void checkAligned(Path &Exec, const Value &Pointer, QualType Pointee) {
  const int64_t Required = alignmentOf(Pointee, Exec.Ctx.AST);
  const Value At = Exec.S.resolved(Pointer);
  if (Required == 1 || At.isNull() || Exec.isOver())
    return;
  const Type *Actual = At.K == Value::Pointer ? Exec.S[At.To].T : nullptr;
  if (!Actual || alignmentOf(QualType(Actual, 0), Exec.Ctx.AST) < Required)
    Exec.reportAlarm(MayBeMisaligned, "a pointer may be misaligned");
}

} // namespace transver::shape
