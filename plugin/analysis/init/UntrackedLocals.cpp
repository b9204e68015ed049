//===- UntrackedLocals.cpp - Locals that may be read unset ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/init/UntrackedLocals.h"
#include "support/Library.h"
#include "support/ast/Attributes.h"
#include "support/ast/Children.h"
#include "clang/AST/ExprCXX.h"
#include "clang/AST/StmtCXX.h"

using namespace clang;

namespace transver {
namespace {

/// Returns true if \p Init leaves some bytes of a union uninitialized.
bool initializesUnionPartly(const Expr *Init) {
  const auto *List = dyn_cast<InitListExpr>(Init->IgnoreParenImpCasts());
  if (!List)
    return false;
  const FieldDecl *Member = List->getInitializedFieldInUnion();
  const bool IsPart =
      List->getType()->isUnionType() && List->getNumInits() &&
      (!Member || Member->isBitField() ||
       Member->getASTContext().getTypeSize(Member->getType()) !=
           Member->getASTContext().getTypeSize(List->getType()));
  return IsPart || llvm::any_of(List->inits(), [](const Expr *Each) {
           return Each && initializesUnionPartly(Each);
         });
}

/// Returns true if the initializer of \p V mentions \p V and may read memory, as in
/// `int x = f(&x)`. A list head, `{&head, &head}`, reads nothing.
bool mayReadItself(const VarDecl &V) {
  bool Mentions = false, Reads = false;
  forEachOutsideSizeof(V.getInit(), [&](const Stmt *S) {
    const auto *Ref = dyn_cast<DeclRefExpr>(S);
    const auto *Cast = dyn_cast<CastExpr>(S);
    const auto *Unary = dyn_cast<UnaryOperator>(S);
    Mentions |= Ref && Ref->getDecl() == &V;
    Reads |= isa<CallExpr, CompoundAssignOperator, AtomicExpr, AsmStmt>(S) ||
             (Unary && Unary->isIncrementDecrementOp()) ||
             (Cast && Cast->getCastKind() == CK_LValueToRValue);
  });
  return Mentions && Reads;
}

/// The variables in scope at a statement, except those of the function's
/// outermost block, which is entered only once.
using Scope = std::vector<const VarDecl *>;

class UseReader {
public:
  std::string read(const FunctionDecl &F) {
    visit(F.getBody());
    for (const auto &[Label, There] : Labels) {
      if (JumpsAnywhere)
        addJumped(There, {});
      for (const Scope &Here : Gotos[Label])
        addJumped(There, Here);
    }
    for (const VarDecl *V : Declared)
      if (V->isReferenced() &&
          (Bypassed.count(V) ||
           (V->getInit() ? initializesUnionPartly(V->getInit()) ||
                               (!isPlain(*V) && mayReadItself(*V))
                         : !isPlain(*V))))
        return "'" + V->getNameAsString() + "'" +
               (V->getType()->isScalarType() && !Bypassed.count(V)
                    ? ", whose address is taken,"
                    : "");
    return HasPartialUnion ? "the rest of a union in a compound literal" : "";
  }

private:
  bool isPlain(const VarDecl &V) const {
    const QualType T = V.getType().getCanonicalType();
    return !Irregular.count(V.getCanonicalDecl()) && !MayReturnTwice &&
           !cleanupOf(V) &&
           (T->isIntegralOrEnumerationType() || T->isRealFloatingType() ||
            T->isPointerType());
  }

  void addJumped(const Scope &There, const Scope &Here) {
    for (const VarDecl *V : There)
      if (!llvm::is_contained(Here, V))
        Bypassed.insert(V);
  }

  void visit(const Stmt *S) {
    if (!S)
      return;
    if (const auto *Cast = dyn_cast<ImplicitCastExpr>(S);
        Cast && Cast->getCastKind() == CK_LValueToRValue &&
        isa<DeclRefExpr>(Cast->getSubExpr()->IgnoreParens()))
      return;
    if (const auto *Ref = dyn_cast<DeclRefExpr>(S)) {
      if (const auto *V = dyn_cast<VarDecl>(Ref->getDecl()))
        Irregular.insert(V->getCanonicalDecl());
      const auto *F = dyn_cast<FunctionDecl>(Ref->getDecl());
      MayReturnTwice |= F && has(*F, Trait::ReturnsTwice);
      return;
    }
    if (const Expr *Written = targetOf(S);
        Written && isa<DeclRefExpr>(Written->IgnoreParens())) {
      const auto *B = dyn_cast<BinaryOperator>(S);
      return visit(B ? B->getRHS() : nullptr);
    }
    if (const auto *Literal = dyn_cast<CompoundLiteralExpr>(S))
      HasPartialUnion |= initializesUnionPartly(Literal->getInitializer());
    if (const auto *Block = dyn_cast<BlockExpr>(S))
      for (const BlockDecl::Capture &C : Block->getBlockDecl()->captures())
        Irregular.insert(C.getVariable()->getCanonicalDecl());
    for (const VarDecl *V : variablesDeclaredBy(S))
      if (V->hasLocalStorage()) {
        Declared.push_back(V);
        if (Depth > 1)
          Open.push_back(V);
      }
    if (const auto *Label = dyn_cast<LabelStmt>(S))
      Labels.push_back({Label->getDecl(), Open});
    if (const auto *Goto = dyn_cast<GotoStmt>(S))
      Gotos[Goto->getLabel()].push_back(Open);
    JumpsAnywhere |= isa<IndirectGotoStmt>(S);
    if (isa<SwitchCase>(S) && !Switches.empty())
      addJumped(Open, Switches.back());

    const bool IsBlock =
        isa<CompoundStmt, ForStmt, WhileStmt, IfStmt, SwitchStmt, DoStmt>(S);
    const size_t Before = Open.size();
    Depth += IsBlock;
    if (isa<SwitchStmt>(S))
      Switches.push_back(Open);
    forAllChildren(S, [this](const Stmt *Child) { visit(Child); });
    if (isa<SwitchStmt>(S))
      Switches.pop_back();
    Depth -= IsBlock;
    if (IsBlock)
      Open.resize(Before);
  }

  /// The variables of nested blocks whose declaration a jump may bypass.
  llvm::DenseSet<const VarDecl *> Bypassed;
  bool HasPartialUnion = false;
  std::vector<const VarDecl *> Declared;
  /// Canonical variables that are used other than by a load or an assignment.
  llvm::DenseSet<const VarDecl *> Irregular;
  /// The function uses setjmp or the like.
  bool MayReturnTwice = false;
  Scope Open;
  unsigned Depth = 0;
  /// The scopes at the starts of the enclosing switches.
  std::vector<Scope> Switches;
  std::vector<std::pair<const LabelDecl *, Scope>> Labels;
  llvm::DenseMap<const LabelDecl *, std::vector<Scope>> Gotos;
  bool JumpsAnywhere = false;
};

} // namespace

std::string findUntrackedLocal(const FunctionDecl &F) {
  return UseReader().read(F);
}

} // namespace transver
