//===- ClobberedOperands.cpp - Operands changed by later operands ---------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/value/ClobberedOperands.h"
#include "cfa/EvaluationOrder.h"
#include "support/ast/Children.h"
#include "clang/AST/ExprCXX.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SmallVector.h"

using namespace clang;

namespace transver {
namespace {

/// The possible side effects of an expression.
struct Modifications {
  llvm::SmallVector<const VarDecl *, 2> Variables;
  bool Memory = false;   ///< It may write memory other than local scalars.
  bool Releases = false; ///< It may free memory.

  bool empty() const { return Variables.empty() && !Memory; }
  void add(const Modifications &O) {
    for (const VarDecl *V : O.Variables)
      write(V);
    Memory |= O.Memory;
    Releases |= O.Releases;
  }
  void write(const VarDecl *V) {
    if (V && !llvm::is_contained(Variables, V))
      Variables.push_back(V);
    Memory |= !V || !V->hasLocalStorage() || !V->getType()->isScalarType();
  }
};

class ClobberFinder {
public:
  explicit ClobberFinder(const MemoryRules *Rules) : Rules(Rules) {}

  /// Adds to Clobbered the operands in \p S whose inputs a later operand may
  /// change, and returns the side effects of \p S. If \p S is not an
  /// expression, they are collected only inside a GNU statement expression.
  Modifications visit(const Stmt *S) {
    Modifications All;
    llvm::SmallVector<std::pair<const Stmt *, Modifications>, 4> Operands;
    IsInExpression += isa<StmtExpr>(S);
    forAllChildren(S, [&](const Stmt *Child) {
      Operands.emplace_back(Child, visit(Child));
    });
    IsInExpression -= isa<StmtExpr>(S);
    if (!isa<Expr>(S) && !IsInExpression)
      return All;
    const auto *B = dyn_cast<BinaryOperator>(S);
    const bool KeepsOperands =
        isa<CallExpr, ArraySubscriptExpr>(S) ||
        (B && !B->isLogicalOp() && B->getOpcode() != BO_Comma);
    if (B && takesRightFirst(*B))
      std::reverse(Operands.begin(), Operands.end());
    for (const auto &[Operand, Modified] : llvm::reverse(Operands)) {
      if (KeepsOperands && !All.empty())
        mark(Operand, All);
      All.add(Modified);
    }
    if (const Expr *Written = assignedOrAddressedBy(S))
      All.write(namedVariable(Written));
    else if (const auto *Call = dyn_cast<CallExpr>(S))
      addCall(*Call, All);
    else if (isa<AtomicExpr, AsmStmt>(S))
      All.Memory = true;
    return All;
  }

  llvm::DenseSet<const Expr *> Clobbered;

private:
  void addCall(const CallExpr &Call, Modifications &All) const {
    const FunctionDecl *F = libraryCallee(Call),
                       *Callee = Call.getDirectCallee();
    All.Releases |=
        F ? mayRelease(*F) ||
                (Rules && Rules->MayFree.count(F->getCanonicalDecl()))
          : !Callee || !Callee->hasBody() || !Rules ||
                Rules->MayFree.count(Callee->getCanonicalDecl());
    const External Kind = F ? externalOf(*F) : External::Stateful;
    All.Memory |= Kind != External::Pure && Kind != External::Output &&
                  Kind != External::Fresh && Kind != External::Allocates;
  }

  /// Returns true if the side effects \p By may change the variable \p V. Any
  /// write to memory, as by a call, is assumed to change every global.
  static bool isChanged(const VarDecl *V, const Modifications &By) {
    return V && (llvm::is_contained(By.Variables, V) ||
                 (By.Memory && V->hasGlobalStorage()));
  }

  /// Adds to Clobbered the subexpressions of \p S whose value may be changed by
  /// the side effects \p By of later operands.
  void mark(const Stmt *S, const Modifications &By) {
    // If the side effects only write memory, the result does not depend on
    // their details, so each node needs to be visited only once for them.
    if (By.Variables.empty() && !By.Releases &&
        !MarkedForMemory.insert(S).second)
      return;
    if (const auto *E = dyn_cast<Expr>(S)) {
      const bool IsMemory = isa<CallExpr, ArraySubscriptExpr, MemberExpr>(E) ||
                            (isa<UnaryOperator>(E) &&
                             cast<UnaryOperator>(E)->getOpcode() == UO_Deref);
      if (IsMemory ? E->getType()->isRecordType() ? By.Releases : By.Memory
                   : isa<DeclRefExpr>(E) && isChanged(namedVariable(E), By))
        Clobbered.insert(E);
    }
    forAllChildren(S, [&](const Stmt *Child) { mark(Child, By); });
  }

  const MemoryRules *Rules;
  llvm::DenseSet<const Stmt *>
      MarkedForMemory; ///< Nodes already marked for By.Memory.
  unsigned IsInExpression = 0;
};

} // namespace

llvm::DenseSet<const Expr *> findClobberedOperands(const Stmt &Body,
                                                   const MemoryRules *Rules) {
  ClobberFinder Find(Rules);
  Find.visit(&Body);
  return std::move(Find.Clobbered);
}

} // namespace transver
