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

bool contains(const Stmt *Whole, const Stmt *Part) {
  if (Whole == Part)
    return true;
  return Whole && !forEachChild(Whole, [&](const Stmt *Child) {
           return !Child || !contains(Child, Part);
         });
}

/// Finds the loops of a function that can be entered other than at their head,
/// by a jump to a label or a case inside them.
class MiddleEntries {
public:
  explicit MiddleEntries(const Stmt *Body) {
    forEachIn(Body, [&](const Stmt *S) { note(S); });
  }

  bool isEnteredInside(const Stmt *Loop) const {
    llvm::SmallPtrSet<const LabelDecl *, 4> Labels;
    unsigned Own = 0, Inside = 0;
    count(Loop, Labels, /*InSwitch=*/false, Own, Inside);
    if (Own)
      return true;
    if (Labels.empty())
      return false;
    if (HasComputedGoto)
      return true;
    return llvm::any_of(Gotos, [&](const GotoStmt *G) {
      return Labels.count(G->getLabel()) && !contains(Loop, G);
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
  /// Adds the labels in \p S to \p Labels and counts its case labels: \p Own
  /// counts those whose switch statement is outside \p S, and \p Inside counts
  /// the others.
  static void count(const Stmt *S,
                    llvm::SmallPtrSetImpl<const LabelDecl *> &Labels,
                    bool InSwitch, unsigned &Own, unsigned &Inside) {
    if (!S)
      return;
    if (const auto *L = dyn_cast<LabelStmt>(S))
      Labels.insert(L->getDecl());
    if (isa<SwitchCase>(S))
      ++(InSwitch ? Inside : Own);
    InSwitch |= isa<SwitchStmt>(S);
    forEachChild(S, [&](const Stmt *Child) {
      count(Child, Labels, InSwitch, Own, Inside);
      return true;
    });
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
  if (IsCutItself) {
    Region R;
    R.Function = I;
    R.Scope = Scope;
    Regions.push_back(std::move(R));
  }
  const MiddleEntries Entries(F->getBody());
  const auto IsCut = [&](const Stmt *Loop) {
    return !llvm::is_contained(Unwound, Loop->getBeginLoc()) &&
           !Entries.isEnteredInside(Loop);
  };
  const auto Add = [&](const Stmt *Head, const Names &Here,
                       const Region *Outer) {
    Region &R = Regions.emplace_back();
    R.Function = I;
    R.Head = Head;
    R.Outer = Outer;
    R.Scope = Here;
    return &R;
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
          if (IsCut(S))
            Outer = Add(S, Inner, Outer);
          else
            UnabstractedLoops.push_back(S);
          for (const Stmt *Part :
               {static_cast<const Stmt *>(For->getCond()),
                static_cast<const Stmt *>(For->getInc()), For->getBody()})
            Walk(Part, Inner, Outer);
          return;
        }
        if (isa<WhileStmt>(S) || isa<DoStmt>(S)) {
          if (IsCut(S))
            Outer = Add(S, Here, Outer);
          else
            UnabstractedLoops.push_back(S);
        }
        if (const auto *L = dyn_cast<LabelStmt>(S);
            L && Entries.isJumpedBackTo(L->getDecl()))
          Add(S, Here, Outer);
        const bool IsScope = isa<CompoundStmt>(S);
        Names Own;
        if (IsScope)
          Own = Here;
        forEachChild(S, [&](const Stmt *Child) {
          Walk(Child, IsScope ? Own : Here, Outer);
          return true;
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
