//===- Visitor.h - An AST visitor that compiles quickly ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A replacement for clang::RecursiveASTVisitor with virtual Visit… methods. It
// visits the same nodes in the same order. The traversal is compiled once, in
// Visitor.cpp, whereas each RecursiveASTVisitor instantiation takes more than
// ten seconds to compile.
//
// To visit another node class, add it to the lists below.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_AST_VISITOR_H
#define TRANSVER_SUPPORT_AST_VISITOR_H

#include "clang/AST/Attr.h"
#include "clang/AST/DeclCXX.h"
#include "clang/AST/ExprCXX.h"
#include "clang/AST/TypeLoc.h"
#include "llvm/ADT/STLFunctionalExtras.h"

// clang-format off
/// The AST node classes whose Visit… method takes a pointer.
#define TRANSVER_VISITED_NODES(NODE)                                           \
  NODE(Attr) NODE(EnumConstantDecl) NODE(FunctionDecl) NODE(LabelDecl)         \
  NODE(NamedDecl) NODE(StaticAssertDecl) NODE(TypedefNameDecl) NODE(VarDecl)   \
  NODE(AddrLabelExpr) NODE(ArraySubscriptExpr) NODE(AsmStmt)                   \
  NODE(AttributedStmt) NODE(BinaryOperator) NODE(BlockExpr) NODE(CallExpr)     \
  NODE(CastExpr) NODE(CompoundAssignOperator) NODE(CompoundStmt)               \
  NODE(ContinueStmt) NODE(CXXBoolLiteralExpr) NODE(DeclRefExpr)                \
  NODE(DeclStmt) NODE(DesignatedInitExpr) NODE(GenericSelectionExpr)           \
  NODE(GotoStmt) NODE(ImplicitCastExpr) NODE(LabelStmt) NODE(MemberExpr)       \
  NODE(OffsetOfExpr) NODE(PredefinedExpr) NODE(ReturnStmt) NODE(Stmt)          \
  NODE(StmtExpr) NODE(UnaryExprOrTypeTraitExpr) NODE(UnaryOperator)
/// The TypeLoc classes, whose Visit… method takes the node by value.
#define TRANSVER_VISITED_TYPES(NODE)                                           \
  NODE(AtomicTypeLoc) NODE(TagTypeLoc) NODE(TypedefTypeLoc)
/// The nodes with an overridable Traverse… method. An override can skip the
/// children, or visit them by calling the base method.
#define TRANSVER_TRAVERSED_NODES(NODE)                                         \
  NODE(CompoundStmt) NODE(DoStmt) NODE(ForStmt) NODE(FunctionDecl)             \
  NODE(WhileStmt)
// clang-format on

namespace transver {

class Visitor {
public:
  virtual ~Visitor() = default;

  /// Traverses D or S. Every method returns false to abort the traversal.
  bool TraverseDecl(clang::Decl *D);
  bool TraverseStmt(clang::Stmt *S);

#define TRANSVER_NODE(CLASS)                                                   \
  virtual bool Visit##CLASS(clang::CLASS *) { return true; }
  TRANSVER_VISITED_NODES(TRANSVER_NODE)
#undef TRANSVER_NODE
#define TRANSVER_NODE(CLASS)                                                   \
  virtual bool Visit##CLASS(clang::CLASS) { return true; }
  TRANSVER_VISITED_TYPES(TRANSVER_NODE)
#undef TRANSVER_NODE
#define TRANSVER_NODE(CLASS) virtual bool Traverse##CLASS(clang::CLASS *Node);
  TRANSVER_TRAVERSED_NODES(TRANSVER_NODE)
#undef TRANSVER_NODE

private:
  class Walk;
};

/// Skips the functions of the library models (support/ModelCode.h).
class UserCodeVisitor : public Visitor {
public:
  bool TraverseFunctionDecl(clang::FunctionDecl *F) override;
};

/// Calls \p Do for each statement that a Visitor finds. Unlike forEachIn(), this
/// includes the expressions in written types.
void forEachVisited(const clang::Stmt *S,
                    llvm::function_ref<void(const clang::Stmt *)> Do);
void forEachVisited(const clang::Decl *D,
                    llvm::function_ref<void(const clang::Stmt *)> Do);

/// Returns true if a statement that a UserCodeVisitor finds satisfies \p Test.
bool anyInUserCode(const clang::ASTContext &Unit,
                   llvm::function_ref<bool(const clang::Stmt *)> Test);

} // namespace transver

#endif
