//===- Locals.cpp - Syntactic facts about local variables -----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/lower/Locals.h"
#include "analysis/value/IntervalTransfer.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "support/ast/Visitor.h"

using namespace clang;

namespace transver {
namespace {

/// Collects the declared names and the address-taken variables.
class LocalFinder : public Visitor {
public:
  explicit LocalFinder(Locals &Found) : Found(Found) {}

  bool VisitNamedDecl(NamedDecl *D) override {
    if (D->getIdentifier())
      Found.Names.insert(D->getName());
    return true;
  }
  bool VisitStmt(Stmt *S) override {
    Addresses.visit(*S);
    return true;
  }

private:
  Locals &Found;
  AddressCollector Addresses{Found.AddressTaken, Exposure::References};
};

} // namespace

Locals::Locals(const FunctionDecl &F) {
  LocalFinder(*this).TraverseDecl(const_cast<FunctionDecl *>(&F));
}

Locals::Locals(const Stmt &S) {
  LocalFinder(*this).TraverseStmt(const_cast<Stmt *>(&S));
}

bool writes(const Stmt *S, const VarDecl *V) {
  return anyIn(S, [&](const Stmt *Each) {
    const Expr *Target = targetOf(Each);
    // The last two kinds are conservatively assumed to write.
    return (Target && variableOf(Target) == V) ||
           isa<StmtExpr, AtomicExpr>(Each);
  });
}

bool mayHideExpression(const Decl *D) {
  QualType T;
  if (const auto *V = dyn_cast<VarDecl>(D))
    T = V->getType();
  else if (const auto *Alias = dyn_cast<TypedefNameDecl>(D))
    T = Alias->getUnderlyingType();
  return D->hasAttr<AlignedAttr>() ||
         (!T.isNull() && (T->isVariablyModifiedType() || T->isVectorType()));
}

bool jumpsBackOverObject(const Stmt &Body) {
  llvm::SetVector<const VarDecl *> Addressed;
  AddressCollector Addresses(Addressed);
  llvm::DenseSet<const Stmt *> Borrowed;
  bool HasLabels = false;
  forEachIn(&Body, [&](const Stmt *S) {
    if (const auto *Call = dyn_cast<CallExpr>(S); Call && onlyBorrows(*Call))
      Borrowed.insert(Call->arg_begin(), Call->arg_end());
    HasLabels |= isa<LabelStmt>(S);
    if (!Borrowed.count(S))
      Addresses.visit(*S);
  });
  // Labels are numbered in source order. For each addressed variable in scope,
  // Before holds the labels from the start of its block to its declaration.
  llvm::DenseMap<const LabelDecl *, unsigned> Labels;
  std::vector<std::pair<unsigned, unsigned>> Before;
  bool Jumps = false;
  const auto Walk = [&](const auto &Self, const Stmt *S) -> void {
    if (const auto *Label = dyn_cast<LabelStmt>(S))
      Labels.try_emplace(Label->getDecl(), Labels.size());
    Jumps |= isa<IndirectGotoStmt>(S) && !Before.empty();
    if (const auto *Goto = dyn_cast<GotoStmt>(S);
        Goto && Labels.count(Goto->getLabel()))
      for (const auto &[Begin, End] : Before)
        Jumps |=
            Begin <= Labels[Goto->getLabel()] && Labels[Goto->getLabel()] < End;
    const unsigned First = Labels.size(), Outer = Before.size();
    for (const Stmt *Child : S->children()) {
      if (!Child)
        continue;
      Self(Self, Child);
      // A compound literal is an object of its block, too.
      const Stmt *Bare = Child->stripLabelLikeStatements();
      if (First < Labels.size() && isa<Expr, DeclStmt>(Bare))
        forEachIn(Child, [&](const Stmt *Part) {
          if (const Expr *Object = addressedBy(*Part);
              Object && isa<CompoundLiteralExpr>(rootOf(Object).Object))
            Before.emplace_back(First, Labels.size());
        });
      for (const VarDecl *V : variablesDeclaredBy(Bare))
        if (V->hasLocalStorage() && Addressed.count(V) &&
            !V->getType()->isVariableArrayType() && First < Labels.size())
          Before.emplace_back(First, Labels.size());
    }
    Before.resize(Outer);
  };
  if (HasLabels)
    Walk(Walk, &Body);
  return Jumps;
}

bool isFixed(const Expr *E) {
  const Selection Part = selectionOf(stripMembers(E));
  if (!Part.Whole)
    return isa<DeclRefExpr>(stripMembers(E));
  return Part.wholeType()->isArrayType() &&
         isa<IntegerLiteral>(Part.Index->IgnoreParenImpCasts()) &&
         isFixed(Part.Whole);
}

} // namespace transver
