//===- Children.h - Fast iteration over AST children ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Stmt::children() costs a call and a heavyweight iterator per node. Nearly all
// nodes of a C program belong to a few classes with one or two children, which
// are handled inline here.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_AST_CHILDREN_H
#define TRANSVER_SUPPORT_AST_CHILDREN_H

#include "clang/AST/ASTContext.h"
#include "clang/AST/Expr.h"
#include "clang/AST/Stmt.h"

namespace transver {

/// Calls Do for each element of S->children(), including null ones, until it
/// returns false. Returns true if it never did.
template <typename Function>
bool forEachChild(const clang::Stmt *S, Function Do) {
  using namespace clang;
  switch (S->getStmtClass()) {
  case Stmt::CharacterLiteralClass:
  case Stmt::DeclRefExprClass:
  case Stmt::IntegerLiteralClass:
  case Stmt::StringLiteralClass:
    return true;
  case Stmt::CStyleCastExprClass:
  case Stmt::ImplicitCastExprClass:
    return Do(static_cast<const CastExpr *>(S)->getSubExpr());
  case Stmt::ParenExprClass:
    return Do(static_cast<const ParenExpr *>(S)->getSubExpr());
  case Stmt::MemberExprClass:
    return Do(static_cast<const MemberExpr *>(S)->getBase());
  case Stmt::UnaryOperatorClass:
    return Do(static_cast<const UnaryOperator *>(S)->getSubExpr());
  case Stmt::BinaryOperatorClass:
  case Stmt::CompoundAssignOperatorClass: {
    const auto *B = static_cast<const BinaryOperator *>(S);
    return Do(B->getLHS()) && Do(B->getRHS());
  }
  case Stmt::ArraySubscriptExprClass: {
    const auto *E = static_cast<const ArraySubscriptExpr *>(S);
    return Do(E->getLHS()) && Do(E->getRHS());
  }
  case Stmt::CompoundStmtClass: {
    for (const Stmt *Child : static_cast<const CompoundStmt *>(S)->body())
      if (!Do(Child))
        return false;
    return true;
  }
  default:
    for (const Stmt *Child : S->children())
      if (!Do(Child))
        return false;
    return true;
  }
}

/// Calls Do for each child of S that is not null.
template <typename Function>
void forAllChildren(const clang::Stmt *S, Function Do) {
  forEachChild(S, [&](const clang::Stmt *Child) {
    if (Child)
      Do(Child);
    return true;
  });
}

/// Calls Do for S and all its descendants, in preorder. S may be null.
inline void forEachIn(const clang::Stmt *S,
                      llvm::function_ref<void(const clang::Stmt *)> Do) {
  if (!S)
    return;
  Do(S);
  forEachChild(
      S, [&](const clang::Stmt *Child) { return forEachIn(Child, Do), true; });
}

/// Like forEachIn(), but skips `sizeof` and similar operators with their operands.
inline void
forEachOutsideSizeof(const clang::Stmt *S,
                     llvm::function_ref<void(const clang::Stmt *)> Do) {
  if (!S || llvm::isa<clang::UnaryExprOrTypeTraitExpr>(S))
    return;
  Do(S);
  forAllChildren(
      S, [&](const clang::Stmt *Child) { forEachOutsideSizeof(Child, Do); });
}

/// Returns true if S or a descendant satisfies Test. S may be null.
inline bool anyIn(const clang::Stmt *S,
                  llvm::function_ref<bool(const clang::Stmt *)> Test) {
  return S && (Test(S) || !forEachChild(S, [&](const clang::Stmt *Child) {
                 return !anyIn(Child, Test);
               }));
}

/// Returns true if S or a descendant is a node of class T.
template <typename T> bool containsNode(const clang::Stmt *S) {
  return anyIn(S, [](const clang::Stmt *Each) { return llvm::isa<T>(Each); });
}

/// Returns the declarations of class T at file scope, in source order.
template <typename T>
std::vector<const T *> fileScopeDecls(const clang::ASTContext &Context) {
  std::vector<const T *> All;
  for (const clang::Decl *D : Context.getTranslationUnitDecl()->decls())
    if (const auto *Each = llvm::dyn_cast<T>(D))
      All.push_back(Each);
  return All;
}

/// Returns the function definitions of the unit, in source order.
inline std::vector<const clang::FunctionDecl *>
definedFunctions(const clang::ASTContext &Context) {
  auto All = fileScopeDecls<clang::FunctionDecl>(Context);
  llvm::erase_if(All,
                 [](auto *F) { return !F->doesThisDeclarationHaveABody(); });
  return All;
}

/// Returns the variables that S itself declares. S may be null.
inline llvm::SmallVector<const clang::VarDecl *, 2>
variablesDeclaredBy(const clang::Stmt *S) {
  llvm::SmallVector<const clang::VarDecl *, 2> All;
  if (const auto *Group = llvm::dyn_cast_or_null<clang::DeclStmt>(S))
    for (const clang::Decl *D : Group->decls())
      if (const auto *V = llvm::dyn_cast<clang::VarDecl>(D))
        All.push_back(V);
  return All;
}

/// Returns the declaration of class T if S is a name for one, or null.
template <typename T> const T *declOf(const clang::Stmt *S) {
  const auto *Name = llvm::dyn_cast_or_null<clang::DeclRefExpr>(S);
  return Name ? llvm::dyn_cast<T>(Name->getDecl()) : nullptr;
}

/// Returns the callee if S is a direct call, or null.
inline const clang::FunctionDecl *directCalleeOf(const clang::Stmt *S) {
  const auto *Call = llvm::dyn_cast_or_null<clang::CallExpr>(S);
  return Call ? Call->getDirectCallee() : nullptr;
}

/// Returns the operand if S applies the operator Op, or null.
inline const clang::Expr *operandOf(const clang::Stmt *S,
                                    clang::UnaryOperatorKind Op) {
  const auto *U = llvm::dyn_cast_or_null<clang::UnaryOperator>(S);
  return U && U->getOpcode() == Op ? U->getSubExpr() : nullptr;
}

/// Returns the operand if S is a cast of that kind, or null.
inline const clang::Expr *operandOf(const clang::Stmt *S,
                                    clang::CastKind Kind) {
  const auto *Cast = llvm::dyn_cast_or_null<clang::CastExpr>(S);
  return Cast && Cast->getCastKind() == Kind ? Cast->getSubExpr() : nullptr;
}

/// Returns the substatement of the label or case S.
inline const clang::Stmt *labeledStmt(const clang::Stmt *S) {
  const auto *Label = llvm::dyn_cast<clang::LabelStmt>(S);
  return Label ? Label->getSubStmt()
               : llvm::cast<clang::SwitchCase>(S)->getSubStmt();
}

/// Returns the body of S if it is a `while`, `for` or `do`, and null otherwise.
/// S may be null.
inline const clang::Stmt *loopBody(const clang::Stmt *S) {
  if (const auto *While = llvm::dyn_cast_or_null<clang::WhileStmt>(S))
    return While->getBody();
  if (const auto *For = llvm::dyn_cast_or_null<clang::ForStmt>(S))
    return For->getBody();
  const auto *Do = llvm::dyn_cast_or_null<clang::DoStmt>(S);
  return Do ? Do->getBody() : nullptr;
}

/// Returns the condition of an `if`, a loop or a `?:`, or null.
inline const clang::Expr *controllingExpression(const clang::Stmt *S) {
  if (const auto *If = llvm::dyn_cast<clang::IfStmt>(S))
    return If->getCond();
  if (const auto *While = llvm::dyn_cast<clang::WhileStmt>(S))
    return While->getCond();
  if (const auto *Do = llvm::dyn_cast<clang::DoStmt>(S))
    return Do->getCond();
  if (const auto *For = llvm::dyn_cast<clang::ForStmt>(S))
    return For->getCond();
  const auto *Choice = llvm::dyn_cast<clang::ConditionalOperator>(S);
  return Choice ? Choice->getCond() : nullptr;
}

/// Returns the lvalue that S assigns, increments or decrements, or null.
inline const clang::Expr *targetOf(const clang::Stmt *S) {
  if (const auto *U = llvm::dyn_cast<clang::UnaryOperator>(S))
    return U->isIncrementDecrementOp() ? U->getSubExpr() : nullptr;
  const auto *B = llvm::dyn_cast<clang::BinaryOperator>(S);
  return B && B->isAssignmentOp() ? B->getLHS() : nullptr;
}

/// Like targetOf(), but also returns the operand of `&`.
inline const clang::Expr *assignedOrAddressedBy(const clang::Stmt *S) {
  const auto *U = llvm::dyn_cast<clang::UnaryOperator>(S);
  return U && U->getOpcode() == clang::UO_AddrOf ? U->getSubExpr()
                                                 : targetOf(S);
}

/// Returns the opcode of B, with `+` for `+=` and so on.
inline clang::BinaryOperatorKind plainOpcode(const clang::BinaryOperator &B) {
  return B.isCompoundAssignmentOp()
             ? clang::BinaryOperator::getOpForCompoundAssignment(B.getOpcode())
             : B.getOpcode();
}

/// Returns the canonical declaration of the variable that E names, or null.
inline const clang::VarDecl *namedVariable(const clang::Expr *E) {
  const auto *V = declOf<clang::VarDecl>(E->IgnoreParens());
  return V ? V->getCanonicalDecl() : nullptr;
}

/// Returns the type of \p E, with the array size that a later declaration adds,
/// as in `extern int a[]; ... int a[4];`.
inline clang::QualType completedTypeOf(const clang::Expr *E) {
  const clang::VarDecl *V = namedVariable(E);
  if (V && E->getType()->isIncompleteArrayType())
    for (const clang::VarDecl *Each : V->redecls())
      if (Each->getType()->isConstantArrayType())
        return Each->getType();
  return E->getType();
}

} // namespace transver

#endif
