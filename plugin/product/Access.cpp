//===- Access.cpp - Reads and writes of memory ----------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "product/Access.h"
#include "product/Nodes.h"
#include "support/ast/Children.h"
#include "support/ast/Visitor.h"

using namespace clang;

namespace transver {

bool isAccessPattern(const CExpr &Pattern) {
  const StringRef Keyword = calleeName(&Pattern);
  return Pattern.Operands.size() == 2 &&
         (Keyword == "READ" || Keyword == "WRITE" || Keyword == "UPDATE" ||
          Keyword == "ACCESS");
}

const Expr *accessedBy(const CExpr &Pattern, const Operation &Op) {
  StringRef Keyword = Pattern.Operands[0]->Text;
  if (Op.K == Operation::Kind::Load && Keyword != "WRITE" &&
      Keyword != "UPDATE")
    return cast<CastExpr>(Op.Node)->getSubExpr()->IgnoreParens();
  if (Op.K != Operation::Kind::Evaluate || Keyword == "READ")
    return nullptr;
  const auto *B = dyn_cast<BinaryOperator>(Op.Node);
  if (Keyword == "UPDATE" && B && B->getOpcode() == BO_Assign)
    return nullptr;
  const Expr *Target = targetOf(Op.Node);
  return Target ? Target->IgnoreParens() : nullptr;
}

bool isDiscarded(const Expr *Read, const Stmt *Whole) {
  const auto *E = dyn_cast_or_null<Expr>(Whole);
  if (!E)
    return false;
  for (;;) {
    E = E->IgnoreParens();
    if (E == Read)
      return true;
    if (const Expr *Operand = operandOf(E, CK_ToVoid)) {
      E = Operand;
    } else if (const auto *B = dyn_cast<BinaryOperator>(E);
               B && B->getOpcode() == BO_Comma) {
      if (isDiscarded(Read, B->getLHS()))
        return true;
      E = B->getRHS();
    } else if (const auto *C = dyn_cast<ConditionalOperator>(E)) {
      return isDiscarded(Read, C->getTrueExpr()) ||
             isDiscarded(Read, C->getFalseExpr());
    } else {
      return false;
    }
  }
}

void valuesOfStatementExpressions(const Stmt *S,
                                  llvm::DenseSet<const Stmt *> &Into) {
  forEachVisited(S, [&](const Stmt *Each) {
    // Before Clang 20, as in GCC, the value of `({ x;; })` is x.
    if (const auto *E = dyn_cast<StmtExpr>(Each);
        E && !E->getType()->isVoidType())
      for (const Stmt *Last : llvm::reverse(E->getSubStmt()->body()))
        if (!isa<NullStmt>(Last)) {
          Into.insert(Last);
          break;
        }
  });
}

bool isTrailing(const Expr *Array) {
  const auto *Member = dyn_cast<MemberExpr>(Array);
  const auto *Field =
      Member ? dyn_cast<FieldDecl>(Member->getMemberDecl()) : nullptr;
  return Field && isTrailing(*Field);
}

bool isTrailing(const FieldDecl &Array) {
  const RecordDecl *Parent = Array.getParent();
  return Parent->isUnion() ||
         Array.getFieldIndex() + 1 ==
             std::distance(Parent->field_begin(), Parent->field_end());
}

} // namespace transver
