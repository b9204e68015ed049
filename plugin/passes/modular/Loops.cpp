//===- Loops.cpp - The loops of a function --------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/modular/Structure.h"
#include "support/ast/Children.h"

using namespace clang;

namespace transver::modular {
namespace {

/// Numbers the statements in the order of the text. An edge that is no jump goes
/// to a higher number, unless it repeats a loop statement.
struct Numbering {
  struct Entry {
    unsigned Begin, End;
    const Stmt *Parent;
  };
  llvm::DenseMap<const Stmt *, Entry> Of;
  std::vector<const Stmt *> Heads;
  std::vector<std::pair<const Stmt *, const Stmt *>> Jumps;
  unsigned Next = 0;

  void add(const Stmt *S, const Stmt *Parent) {
    const unsigned Begin = Next++;
    if (loopBody(S) || isa<LabelStmt>(S))
      Heads.push_back(S);
    if (const auto *Goto = dyn_cast<GotoStmt>(S))
      Jumps.emplace_back(S, Goto->getLabel()->getStmt());
    if (const auto *Switch = dyn_cast<SwitchStmt>(S))
      for (const SwitchCase *Case = Switch->getSwitchCaseList(); Case;
           Case = Case->getNextSwitchCase())
        Jumps.emplace_back(S, Case);
    if (!isa<UnaryExprOrTypeTraitExpr>(S))
      forAllChildren(S, [&](const Stmt *Child) { add(Child, S); });
    Of[S] = {Begin, Next, Parent};
  }

  /// Returns the statement of the block of \p Label that contains the position \p At, or null.
  const Stmt *siblingAround(const Stmt *Label, unsigned At) {
    const Stmt *Own = Label;
    while (isa<LabelStmt, SwitchCase, AttributedStmt>(Of[Own].Parent))
      Own = Of[Own].Parent;
    if (At < Of[Own].End)
      return Label;
    if (const auto *Block = dyn_cast<CompoundStmt>(Of[Own].Parent))
      for (const Stmt *Each : Block->body())
        if (At < Of[Each].End)
          return Each;
    return nullptr;
  }
};

} // namespace

static bool neverRepeats(const Stmt &S, const ASTContext &Context) {
  const auto *Do = dyn_cast<DoStmt>(&S);
  bool Repeats = true;
  return Do && Do->getCond()->isIntegerConstantExpr(Context) &&
         !containsNode<CallExpr>(Do->getCond()) &&
         Do->getCond()->EvaluateAsBooleanCondition(Repeats, Context) &&
         !Repeats;
}

void findLoops(Function &F) {
  const ASTContext &Context = F.Decl.getASTContext();
  Numbering N;
  N.add(F.Decl.getBody(), nullptr);
  // For each position, the lowest and the highest one that jumps to it.
  std::map<unsigned, std::pair<unsigned, unsigned>> Sources;
  for (const auto &[From, To] : N.Jumps) {
    const unsigned At = N.Of[From].Begin;
    auto &[Low, High] =
        Sources.try_emplace(N.Of[To].Begin, At, At).first->second;
    Low = std::min(Low, At), High = std::max(High, At);
  }
  llvm::StringMap<unsigned> Tags;
  for (const Stmt *Head : N.Heads) {
    const unsigned Begin = N.Of[Head].Begin;
    Cycle L{Head, Head, Head->getBeginLoc()};
    if (isa<LabelStmt>(Head)) {
      const auto Own = Sources.find(Begin);
      if (Own == Sources.end() || Own->second.second < Begin)
        continue;
      L.Last = N.siblingAround(Head, Own->second.second);
    } else if (neverRepeats(*Head, Context)) {
      continue;
    }
    const unsigned End = L.Last ? N.Of[L.Last].End : Begin + 1;
    L.IsIrregular =
        !L.Last || std::any_of(Sources.upper_bound(Begin),
                               Sources.lower_bound(End), [&](const auto &Each) {
                                 return Each.second.first < Begin ||
                                        Each.second.second >= End;
                               });
    L.Tag =
        std::to_string(Context.getSourceManager().getPresumedLineNumber(L.At));
    if (const unsigned Earlier = Tags[L.Tag]++)
      L.Tag += "x" + std::to_string(Earlier);
    F.Loops.push_back(std::move(L));
  }
}

} // namespace transver::modular
