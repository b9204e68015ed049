//===- Regions.cpp - The loops and recursions that induction abstracts ----===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/effects/LoopModSet.h"
#include "support/Compat.h"
#include "support/ast/Children.h"
#include "clang/AST/ExprCXX.h"
#include "llvm/ADT/SmallPtrSet.h"

using namespace clang;

namespace transver {
namespace {

/// Finds the loops of a function that can be entered other than at their head,
/// by a jump to a label or a case inside them.
class MiddleEntries {
public:
  explicit MiddleEntries(const Stmt *Body) {
    forEachIn(Body, [&](const Stmt *S) { note(S); });
  }

  bool isEnteredInside(const Stmt *Loop) const {
    if (hasCaseOfOuterSwitch(Loop))
      return true;
    llvm::SmallPtrSet<const LabelDecl *, 4> Labels;
    llvm::SmallPtrSet<const GotoStmt *, 4> OwnGotos;
    forEachIn(Loop, [&](const Stmt *S) {
      if (const auto *L = dyn_cast<LabelStmt>(S))
        Labels.insert(L->getDecl());
      else if (const auto *G = dyn_cast<GotoStmt>(S))
        OwnGotos.insert(G);
    });
    return (HasComputedGoto && !Labels.empty()) ||
           llvm::any_of(Gotos, [&](const GotoStmt *G) {
             return Labels.count(G->getLabel()) && !OwnGotos.count(G);
           });
  }
  /// True if a later `goto` targets the label.
  bool isJumpedBackTo(const LabelDecl *L) const { return JumpedBack.count(L); }

private:
  bool HasComputedGoto = false;
  llvm::SmallVector<const GotoStmt *, 8> Gotos;
  llvm::SmallPtrSet<const LabelDecl *, 4> Passed, JumpedBack;

  void note(const Stmt *S) {
    if (const auto *L = dyn_cast<LabelStmt>(S))
      Passed.insert(L->getDecl());
    if (const auto *G = dyn_cast<GotoStmt>(S)) {
      Gotos.push_back(G);
      if (Passed.count(G->getLabel()))
        JumpedBack.insert(G->getLabel());
    }
    HasComputedGoto |= isa<IndirectGotoStmt>(S);
  }
  static bool hasCaseOfOuterSwitch(const Stmt *S) {
    return S && !isa<SwitchStmt>(S) &&
           (isa<SwitchCase>(S) ||
            llvm::any_of(S->children(), hasCaseOfOuterSwitch));
  }
};

} // namespace

static void findRegions(const UnitCFAs &Unit, unsigned I, bool IsCutItself,
                        ArrayRef<SourceLocation> Unwound,
                        std::deque<Region> &Regions,
                        std::vector<const Stmt *> &UnabstractedLoops) {
  const FunctionDecl *F = Unit.Functions[I].Decl;
  using Names = llvm::DenseMap<const IdentifierInfo *, const NamedDecl *>;
  Names Scope;
  for (const Decl *D : Unit.Context.getTranslationUnitDecl()->decls()) {
    if (D == F)
      break;
    if (const auto *V = dyn_cast<ValueDecl>(D); V && V->getIdentifier())
      Scope[V->getIdentifier()] = V;
    if (const auto *E = dyn_cast<EnumDecl>(D))
      for (const EnumConstantDecl *C : E->enumerators())
        Scope[C->getIdentifier()] = C;
  }
  for (const ParmVarDecl *P : F->parameters())
    if (P->getIdentifier())
      Scope[P->getIdentifier()] = P;
  const auto Add = [&](const Stmt *Head, const Names &Here,
                       const Region *Outer) {
    Region &R = Regions.emplace_back();
    R.Function = I;
    R.Head = Head;
    R.Outer = Outer;
    R.Scope = Here;
    return &R;
  };
  if (IsCutItself)
    Add(nullptr, Scope, nullptr);
  const MiddleEntries Entries(F->getBody());
  // Returns the region that encloses the body of the loop.
  const auto EnterLoop = [&](const Stmt *Loop, const Names &Here,
                             const Region *Outer) -> const Region * {
    if (!llvm::is_contained(Unwound, Loop->getBeginLoc()) &&
        !Entries.isEnteredInside(Loop))
      return Add(Loop, Here, Outer);
    UnabstractedLoops.push_back(Loop);
    return Outer;
  };
  std::function<void(const Stmt *, Names &, const Region *)> Walk =
      [&](const Stmt *S, Names &Here, const Region *Outer) {
        if (!S)
          return;
        if (const auto *D = dyn_cast<DeclStmt>(S)) {
          for (const Decl *Each : D->decls())
            if (const auto *N = dyn_cast<NamedDecl>(Each);
                N && N->getIdentifier() && !isa<TagDecl>(N))
              Here[N->getIdentifier()] = N;
        }
        if (const auto *For = dyn_cast<ForStmt>(S)) {
          Names Inner = Here;
          Walk(For->getInit(), Inner, Outer);
          Outer = EnterLoop(S, Inner, Outer);
          for (const Stmt *Part :
               {static_cast<const Stmt *>(For->getCond()),
                static_cast<const Stmt *>(For->getInc()), For->getBody()})
            Walk(Part, Inner, Outer);
          return;
        }
        if (isa<WhileStmt, DoStmt>(S))
          Outer = EnterLoop(S, Here, Outer);
        if (const auto *L = dyn_cast<LabelStmt>(S);
            L && Entries.isJumpedBackTo(L->getDecl()))
          Add(S, Here, Outer);
        const bool IsScope = isa<CompoundStmt>(S);
        Names Own;
        if (IsScope)
          Own = Here;
        forAllChildren(S, [&](const Stmt *Child) {
          Walk(Child, IsScope ? Own : Here, Outer);
        });
      };
  Walk(F->getBody(), Scope, nullptr);
}

/// Returns a set of reachable functions that meets every call cycle (a feedback
/// vertex set), chosen greedily.
static llvm::BitVector recursionsToCut(const ProgramWrites &Code) {
  llvm::BitVector Cut(Code.Summaries.size());
  const CallGraph &Graph = Code.Graph;
  for (unsigned I = 0; I < Cut.size(); ++I)
    if (Graph.isRecursive(I) && Code.isReached(I) &&
        Graph.reachableFrom(Graph.callees(I), Cut).test(I))
      Cut.set(I);
  return Cut;
}

std::deque<Region> regionsOf(const UnitCFAs &Unit, const ProgramWrites &Code,
                             ArrayRef<SourceLocation> Unwound,
                             std::vector<const Stmt *> &UnabstractedLoops) {
  const llvm::BitVector Cut = recursionsToCut(Code);
  // A deque keeps the Outer pointers valid.
  std::deque<Region> Regions;
  for (unsigned I = 0; I < Unit.Functions.size(); ++I)
    if (Code.isReached(I))
      findRegions(Unit, I, Cut.test(I), Unwound, Regions, UnabstractedLoops);
  return Regions;
}

} // namespace transver
