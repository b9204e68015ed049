//===- Visitor.cpp - An AST visitor that compiles quickly -----------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Nearly all nodes of a C program belong to a few classes that contain only
// their children (no written types, no second form of an initializer). These
// are traversed here in a third of the time; RecursiveASTVisitor handles the
// rest.
//
//===----------------------------------------------------------------------===//

#include "support/ast/Visitor.h"
#include "support/ModelCode.h"
#include "clang/AST/RecursiveASTVisitor.h"

using namespace clang;

namespace transver {

class Visitor::Walk : public RecursiveASTVisitor<Walk> {
  using Base = RecursiveASTVisitor<Walk>;

public:
  explicit Walk(Visitor &Own) : Own(Own) {}

#define TRANSVER_NODE(CLASS)                                                   \
  bool Visit##CLASS(CLASS *Node) { return Own.Visit##CLASS(Node); }
  TRANSVER_VISITED_NODES(TRANSVER_NODE)
#undef TRANSVER_NODE
#define TRANSVER_NODE(CLASS)                                                   \
  bool Visit##CLASS(CLASS Node) { return Own.Visit##CLASS(Node); }
  TRANSVER_VISITED_TYPES(TRANSVER_NODE)
#undef TRANSVER_NODE
  bool TraverseFunctionDecl(FunctionDecl *F) {
    return Own.TraverseFunctionDecl(F);
  }
  /// The default implementations of Visitor's Traverse… methods.
#define TRANSVER_NODE(CLASS)                                                   \
  bool inside(CLASS *Node) { return Base::Traverse##CLASS(Node); }
  TRANSVER_TRAVERSED_NODES(TRANSVER_NODE)
#undef TRANSVER_NODE

  bool TraverseStmt(Stmt *S) {
    // Iterate on the last child; most expressions have one or two children.
    while (S) {
      switch (S->getStmtClass()) {
#define TRANSVER_LEAF(CLASS)                                                   \
  case Stmt::CLASS##Class:                                                     \
    return WalkUpFrom##CLASS(static_cast<CLASS *>(S));
#define TRANSVER_ONE(CLASS, CHILD)                                             \
  case Stmt::CLASS##Class:                                                     \
    if (!WalkUpFrom##CLASS(static_cast<CLASS *>(S)))                           \
      return false;                                                            \
    S = static_cast<CLASS *>(S)->CHILD();                                      \
    continue;
#define TRANSVER_TWO(CLASS)                                                    \
  case Stmt::CLASS##Class:                                                     \
    if (!WalkUpFrom##CLASS(static_cast<CLASS *>(S)) ||                         \
        !TraverseStmt(static_cast<CLASS *>(S)->getLHS()))                      \
      return false;                                                            \
    S = static_cast<CLASS *>(S)->getRHS();                                     \
    continue;
#define TRANSVER_CHILDREN(CLASS)                                               \
  case Stmt::CLASS##Class:                                                     \
    return WalkUpFrom##CLASS(static_cast<CLASS *>(S)) && children(*S);
#define TRANSVER_OWN(CLASS)                                                    \
  case Stmt::CLASS##Class:                                                     \
    return Own.Traverse##CLASS(static_cast<CLASS *>(S));
        TRANSVER_LEAF(CharacterLiteral)
        TRANSVER_LEAF(DeclRefExpr)
        TRANSVER_LEAF(IntegerLiteral)
        TRANSVER_ONE(ImplicitCastExpr, getSubExpr)
        TRANSVER_ONE(MemberExpr, getBase)
        TRANSVER_ONE(ParenExpr, getSubExpr)
        TRANSVER_ONE(ReturnStmt, getRetValue)
        TRANSVER_ONE(UnaryOperator, getSubExpr)
        TRANSVER_TWO(ArraySubscriptExpr)
        TRANSVER_TWO(BinaryOperator)
        TRANSVER_TWO(CompoundAssignOperator)
        TRANSVER_CHILDREN(CallExpr)
        TRANSVER_CHILDREN(CaseStmt)
        TRANSVER_CHILDREN(ConditionalOperator)
        TRANSVER_CHILDREN(DefaultStmt)
        TRANSVER_CHILDREN(IfStmt)
        TRANSVER_CHILDREN(SwitchStmt)
        TRANSVER_OWN(CompoundStmt)
        TRANSVER_OWN(DoStmt)
        TRANSVER_OWN(ForStmt)
        TRANSVER_OWN(WhileStmt)
#undef TRANSVER_OWN
#undef TRANSVER_CHILDREN
#undef TRANSVER_TWO
#undef TRANSVER_ONE
#undef TRANSVER_LEAF
      // The message of a static assertion is not a value and has no type.
      case Stmt::StringLiteralClass:
        return cast<Expr>(S)->getType().isNull() ||
               WalkUpFromStringLiteral(cast<StringLiteral>(S));
      default:
        return Base::TraverseStmt(S);
      }
    }
    return true;
  }

private:
  bool children(Stmt &S) {
    for (Stmt *Child : S.children())
      if (!TraverseStmt(Child))
        return false;
    return true;
  }

  Visitor &Own;
};

bool Visitor::TraverseDecl(Decl *D) { return Walk(*this).TraverseDecl(D); }
bool Visitor::TraverseStmt(Stmt *S) { return Walk(*this).TraverseStmt(S); }

#define TRANSVER_NODE(CLASS)                                                   \
  bool Visitor::Traverse##CLASS(CLASS *Node) {                                 \
    return Walk(*this).inside(Node);                                           \
  }
TRANSVER_TRAVERSED_NODES(TRANSVER_NODE)
#undef TRANSVER_NODE

bool UserCodeVisitor::TraverseFunctionDecl(FunctionDecl *F) {
  return isModelCode(*F) || Visitor::TraverseFunctionDecl(F);
}

namespace {
struct EachStmt final : Visitor {
  explicit EachStmt(llvm::function_ref<void(const Stmt *)> Do) : Do(Do) {}
  bool VisitStmt(Stmt *S) override { return Do(S), true; }
  llvm::function_ref<void(const Stmt *)> Do;
};
} // namespace

void forEachVisited(const Stmt *S, llvm::function_ref<void(const Stmt *)> Do) {
  EachStmt(Do).TraverseStmt(const_cast<Stmt *>(S));
}

void forEachVisited(const Decl *D, llvm::function_ref<void(const Stmt *)> Do) {
  EachStmt(Do).TraverseDecl(const_cast<Decl *>(D));
}

bool anyInUserCode(const ASTContext &Unit,
                   llvm::function_ref<bool(const Stmt *)> Test) {
  struct Search final : UserCodeVisitor {
    bool VisitStmt(Stmt *S) override {
      IsFound = IsFound || Test(S);
      return !IsFound;
    }
    llvm::function_ref<bool(const Stmt *)> Test;
    bool IsFound = false;
  } Find;
  Find.Test = Test;
  Find.TraverseDecl(Unit.getTranslationUnitDecl());
  return Find.IsFound;
}

} // namespace transver
