//===- AccessPaths.cpp - Pointers that are stored in memory ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/value/AccessPaths.h"
#include "analysis/value/IntervalTransfer.h"
#include <map>

using namespace clang;

namespace transver {
namespace {

class AccessPathFinder {
public:
  AccessPathFinder(const ASTContext &Context, const IntervalTransfer &Values)
      : Context(Context), Values(Values) {}

  void visit(const Stmt *S) {
    if (const auto *E = dyn_cast<Expr>(S))
      add(*E);
    // An operand is evaluated in the state after all operands, so skip it if another one has side effects.
    const auto *B = dyn_cast<BinaryOperator>(S);
    const bool KeepsOperands = isa<CallExpr, ArraySubscriptExpr>(S) ||
                               (B && !B->isLogicalOp() && !B->isCommaOp());
    const auto Interferes = [&](const Stmt *Operand) {
      return KeepsOperands && cast<Expr>(Operand)->HasSideEffects(Context);
    };
    const auto NumInterfering = llvm::count_if(S->children(), Interferes);
    for (const Stmt *Child : S->children())
      if (Child &&
          (!NumInterfering || (NumInterfering == 1 && Interferes(Child))))
        visit(Child);
  }

  std::vector<AccessPath> Paths;

private:
  void add(const Expr &E) {
    AccessPath Path;
    // Other analyses take a fact about a variable to mean that it has no alias.
    if (!E.isLValue() || !E.getType()->isPointerType() || isa<ParenExpr>(E) ||
        namedVariable(&E) || !describe(E, Path))
      return;
    llvm::FoldingSetNodeID Spelling;
    E.Profile(Spelling, Context, /*Canonical=*/true);
    const auto [At, IsNew] = IndexOf.try_emplace(Spelling, Paths.size());
    if (IsNew)
      Paths.push_back(Path);
    Paths[At->second].Occurrences.push_back(&E);
  }

  /// Adds what \p E reads to \p Path. Returns false if two evaluations of \p E may differ although nothing is written.
  bool describe(const Expr &E, AccessPath &Path) const {
    const QualType T = E.getType();
    if (T.isVolatileQualified() || T->isAtomicType() ||
        T->isVariablyModifiedType())
      return false;
    if (const Expr *Operand = operandOf(&E, CK_LValueToRValue)) {
      if (const int Slot = Values.slotOf(Operand); Slot >= 0)
        Path.Inputs.push_back(Slot);
      else
        Path.IsNested = true;
    }
    const auto *U = dyn_cast<UnaryOperator>(&E);
    const auto *B = dyn_cast<BinaryOperator>(&E);
    return (isa<DeclRefExpr, IntegerLiteral, ParenExpr, CastExpr, MemberExpr,
                ArraySubscriptExpr>(E) ||
            (U && U->getOpcode() == UO_Deref) || (B && B->isAdditiveOp())) &&
           llvm::all_of(E.children(), [&](const Stmt *Child) {
             return describe(*cast<Expr>(Child), Path);
           });
  }

  const ASTContext &Context;
  const IntervalTransfer &Values;
  std::map<llvm::FoldingSetNodeID, unsigned> IndexOf;
};

} // namespace

std::vector<AccessPath> findAccessPaths(const FunctionDecl &F,
                                        const IntervalTransfer &Values) {
  bool HasHiddenWrites = false;
  unsigned Size = 0;
  forEachIn(F.getBody(), [&](const Stmt *S) {
    HasHiddenWrites |= isa<CompoundLiteralExpr, VAArgExpr>(S);
    ++Size;
  });
  constexpr unsigned MaxSize = 10000, MaxPaths = 32;
  if (HasHiddenWrites || Size > MaxSize)
    return {};
  AccessPathFinder Finder(F.getASTContext(), Values);
  Finder.visit(F.getBody());
  llvm::erase_if(Finder.Paths, [](const AccessPath &Path) {
    return Path.Occurrences.size() < 2;
  });
  Finder.Paths.resize(std::min<size_t>(Finder.Paths.size(), MaxPaths));
  return std::move(Finder.Paths);
}

} // namespace transver
