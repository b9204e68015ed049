//===- Uses.cpp - A syntactic classification of local variables -----------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/effects/Uses.h"
#include "support/Library.h"
#include "support/ast/Attributes.h"
#include "support/ast/Children.h"
#include "clang/AST/ExprCXX.h"
#include "clang/AST/StmtCXX.h"

using namespace clang;

namespace transver {
namespace {

/// The variables in scope at a statement, except those of the function's
/// outermost block, which is entered only once.
using Scope = std::vector<const VarDecl *>;

class UseReader {
public:
  explicit UseReader(VariableUses &Uses) : Uses(Uses) {}

  void read(const FunctionDecl &F) {
    for (const ParmVarDecl *P : F.parameters())
      Uses.OnlyRead.insert(P->getCanonicalDecl());
    visit(F.getBody());
    for (const VarDecl *V : Declared) {
      (isPlain(*V) ? Uses.Plain : Uses.Others).insert(V);
      const auto Given = Values.find(V->getCanonicalDecl());
      if (V->getType()->isPointerType() && isPlain(*V) &&
          Given != Values.end() && Given->second)
        Uses.Once[V] = Given->second;
    }
    for (const auto &[Label, There] : Labels) {
      const auto From = Gotos.find(Label);
      if (JumpsAnywhere)
        addJumped(There, {}, Uses.JumpedInto);
      else if (From != Gotos.end())
        for (const Scope &Here : From->second)
          addJumped(There, Here, Uses.JumpedInto);
    }
  }

private:
  bool isPlain(const VarDecl &V) const {
    const QualType T = V.getType().getCanonicalType();
    return !Irregular.count(V.getCanonicalDecl()) && !MayReturnTwice &&
           !cleanupOf(V) &&
           (T->isIntegralOrEnumerationType() || T->isRealFloatingType() ||
            T->isPointerType());
  }

  static void addJumped(const Scope &There, const Scope &Here,
                        llvm::SetVector<const VarDecl *> &Into) {
    for (const VarDecl *V : There)
      if (!llvm::is_contained(Here, V))
        Into.insert(V);
  }

  void visit(const Stmt *S) {
    if (!S)
      return;
    if (const auto *Cast = dyn_cast<ImplicitCastExpr>(S);
        Cast && Cast->getCastKind() == CK_LValueToRValue &&
        isa<DeclRefExpr>(Cast->getSubExpr()->IgnoreParens()))
      return;
    if (const auto *Ref = dyn_cast<DeclRefExpr>(S)) {
      if (const auto *V = dyn_cast<VarDecl>(Ref->getDecl())) {
        Uses.OnlyRead.erase(V->getCanonicalDecl());
        Irregular.insert(V->getCanonicalDecl());
      }
      const auto *F = dyn_cast<FunctionDecl>(Ref->getDecl());
      MayReturnTwice |= F && has(*F, Trait::ReturnsTwice);
      return;
    }
    if (const Expr *Written = targetOf(S))
      if (const auto *Ref = dyn_cast<DeclRefExpr>(Written->IgnoreParens()))
        if (const auto *V = dyn_cast<VarDecl>(Ref->getDecl())) {
          Uses.OnlyRead.erase(V->getCanonicalDecl());
          const auto *B = dyn_cast<BinaryOperator>(S);
          recordAssignment(*V, B && B->getOpcode() == BO_Assign ? B->getRHS()
                                                                : nullptr);
          return visit(B ? B->getRHS() : nullptr);
        }
    if (const auto *Block = dyn_cast<BlockExpr>(S))
      for (const BlockDecl::Capture &C : Block->getBlockDecl()->captures())
        Uses.OnlyRead.erase(C.getVariable()->getCanonicalDecl()),
            Irregular.insert(C.getVariable()->getCanonicalDecl());
    if (const auto *Declaration = dyn_cast<DeclStmt>(S))
      for (const Decl *D : Declaration->decls())
        if (const auto *V = dyn_cast<VarDecl>(D); V && V->hasLocalStorage()) {
          Declared.push_back(V);
          if (V->getInit())
            recordAssignment(*V, V->getInit());
          if (Depth > 1)
            Open.push_back(V);
        }
    if (const auto *Label = dyn_cast<LabelStmt>(S))
      Labels.push_back({Label->getDecl(), Open});
    if (const auto *Goto = dyn_cast<GotoStmt>(S))
      Gotos[Goto->getLabel()].push_back(Open);
    JumpsAnywhere |= isa<IndirectGotoStmt>(S);
    if (isa<SwitchCase>(S) && !Switches.empty())
      addJumped(Open, Switches.back().second,
                Uses.Skipped[Switches.back().first]);

    const bool IsBlock =
        isa<CompoundStmt, ForStmt, WhileStmt, IfStmt, SwitchStmt, DoStmt>(S);
    const size_t Before = Open.size();
    Depth += IsBlock;
    if (isa<SwitchStmt>(S))
      Switches.push_back({S, Open});
    forEachChild(S, [this](const Stmt *Child) {
      visit(Child);
      return true;
    });
    if (isa<SwitchStmt>(S))
      Switches.pop_back();
    Depth -= IsBlock;
    if (IsBlock)
      Open.resize(Before);
  }

  VariableUses &Uses;
  /// Maps each assigned variable (its canonical declaration) to the expression
  /// assigned to it, or to null if it is modified in any other way as well.
  llvm::DenseMap<const VarDecl *, const Expr *> Values;
  void recordAssignment(const VarDecl &V, const Expr *Value) {
    const auto [Old, IsFirst] = Values.try_emplace(V.getCanonicalDecl(), Value);
    if (!IsFirst)
      Old->second = nullptr;
  }
  std::vector<const VarDecl *> Declared;
  /// Canonical variables that are used other than by a load or an assignment.
  llvm::DenseSet<const VarDecl *> Irregular;
  /// The function uses setjmp or the like.
  bool MayReturnTwice = false;
  Scope Open;
  unsigned Depth = 0;
  /// The enclosing switches, each with the scope at its start.
  std::vector<std::pair<const Stmt *, Scope>> Switches;
  std::vector<std::pair<const LabelDecl *, Scope>> Labels;
  llvm::DenseMap<const LabelDecl *, std::vector<Scope>> Gotos;
  bool JumpsAnywhere = false;
};

} // namespace

VariableUses usesIn(const FunctionDecl &F) {
  VariableUses Uses;
  UseReader(Uses).read(F);
  return Uses;
}

} // namespace transver
