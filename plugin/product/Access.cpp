//===- Access.cpp - Reads and writes of memory ----------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "product/Access.h"
#include "product/Nodes.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/PerUnit.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "support/ast/Visitor.h"
#include "clang/Basic/SourceManager.h"
#include "llvm/ADT/DenseSet.h"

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

namespace {

bool isLast(const FieldDecl &Member) {
  const RecordDecl *Parent = Member.getParent();
  return Parent->isUnion() ||
         Member.getFieldIndex() + 1 ==
             std::distance(Parent->field_begin(), Parent->field_end());
}

/// The structs that a program may allocate with room after their last member.
class ExtendedRecords {
public:
  explicit ExtendedRecords(ASTContext &Context) : Context(Context) {
    const FunctionDecl *Main = functionNamed("main", Context);
    // Other code, or the conventions of a verification task, may extend any.
    HasAll =
        !Main || !Main->hasBody() || isHarnessMain(*Main) ||
        llvm::any_of(fileScopeDecls<FunctionDecl>(Context),
                     [&](const FunctionDecl *F) {
                       return F->isReferenced() && !hasOwnBody(*F) &&
                              !F->getBuiltinID() &&
                              (isGeneratedStub(*F) ||
                               !Context.getSourceManager().isInSystemHeader(
                                   F->getCanonicalDecl()->getLocation()));
                     });
    if (!HasAll)
      forEachVisited(Context.getTranslationUnitDecl(),
                     [&](const Stmt *S) { visit(*S); });
    // The size of a block that is kept as `void *` says nothing about its later type.
    if (HasUntypedBlock)
      for (const RecordDecl *R : FromVoid)
        add(R);
  }
  bool contains(const RecordDecl &R) const {
    return HasAll || Records.count(&R);
  }

private:
  static const RecordDecl *measuredBy(const Stmt *S) {
    const auto *Size = dyn_cast<UnaryExprOrTypeTraitExpr>(S);
    return Size ? Size->getTypeOfArgument()->getAsRecordDecl() : nullptr;
  }

  /// A function of the program may wrap an allocator.
  static bool allocates(const CallExpr &Call) {
    const FunctionDecl *F = Call.getDirectCallee();
    return !F || hasOwnBody(*F) || externalOf(*F) == External::Allocates ||
           externalOf(*F) == External::Resizes || F->hasBody();
  }

  /// A struct at the end of another is extended with it.
  void add(const RecordDecl *R) {
    if (!R || !Records.insert(R).second)
      return;
    for (const FieldDecl *Member : R->fields())
      if (isLast(*Member))
        add(Member->getType()->getAsRecordDecl());
  }

  /// Parents must be visited before their children.
  void visit(const Stmt &S) {
    if (const auto *Offset = dyn_cast<OffsetOfExpr>(&S))
      add(Offset->getTypeSourceInfo()->getType()->getAsRecordDecl());
    if (const auto *B = dyn_cast<BinaryOperator>(&S);
        B && (plainOpcode(*B) == BO_Add || plainOpcode(*B) == BO_Sub))
      for (const Expr *Operand : {B->getLHS(), B->getRHS()})
        add(measuredBy(Operand->IgnoreParenCasts()));
    if (const auto *Call = dyn_cast<CallExpr>(&S))
      HasUntypedBlock |= Call->getType()->isVoidPointerType() &&
                         allocates(*Call) && !Typed.count(Call) &&
                         !isInLibraryModel(*Call, Context);
    const auto *Cast = dyn_cast<CastExpr>(&S);
    if (!Cast || Cast->getCastKind() != CK_BitCast ||
        !Cast->getType()->isPointerType())
      return;
    const RecordDecl *R = Cast->getType()->getPointeeType()->getAsRecordDecl();
    const Expr *From = Cast->IgnoreParenCasts();
    Typed.insert(From);
    if (!isa<CallExpr>(From) && From->getType()->isVoidPointerType())
      FromVoid.push_back(R);
    if (isa<CallExpr>(From)
            ? !anyIn(From,
                     [&](const Stmt *Each) { return measuredBy(Each) == R; })
            : !From->getType()->isVoidPointerType() &&
                  !isa<IntegerLiteral>(From))
      add(R);
  }

  const ASTContext &Context;
  bool HasAll = false, HasUntypedBlock = false;
  llvm::DenseSet<const Expr *> Typed;
  std::vector<const RecordDecl *> FromVoid;
  llvm::DenseSet<const RecordDecl *> Records;
};

} // namespace

bool isTrailing(const FieldDecl &Array) {
  if (!isLast(Array))
    return false;
  const ASTContext &Context = Array.getASTContext();
  const ConstantArrayType *Type =
      Context.getAsConstantArrayType(Array.getType());
  return !Type || Type->getSize().ule(1) || Array.getParent()->isUnion() ||
         Context.getSourceManager().isInSystemHeader(Array.getLocation()) ||
         perUnit<ExtendedRecords>(Context).contains(*Array.getParent());
}

} // namespace transver
