//===- StatementGraph.cpp - Control dependence between statements ---------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/slice/StatementGraph.h"
#include "support/ast/Children.h"
#include "llvm/ADT/BitVector.h"

using namespace clang;

namespace transver::slice {

const Expr *conditionOf(const Stmt *S) {
  if (const auto *Switch = dyn_cast<SwitchStmt>(S))
    return Switch->getCond();
  return isa<Expr>(S) ? nullptr : controllingExpression(S);
}

/// Returns true if a jump may leave a statement expression in \p S. The flags
/// tell whether \p S is in one, and whether `break` and `continue` stay in it.
static bool leavesExpression(const Stmt *S, bool IsInside = false,
                             bool CanBreak = false, bool CanContinue = false) {
  if (IsInside && isJump(S))
    return !(isa<BreakStmt>(S) ? CanBreak
                               : isa<ContinueStmt>(S) && CanContinue);
  const bool Enters = isa<StmtExpr>(S);
  return !forEachChild(S, [&](const Stmt *Child) {
    return !Child || !leavesExpression(Child, IsInside || Enters,
                                       !Enters && (CanBreak || isLoop(S) ||
                                                   isa<SwitchStmt>(S)),
                                       !Enters && (CanContinue || isLoop(S)));
  });
}

StatementGraph::StatementGraph(const FunctionDecl &Definition)
    : IsComplete(!leavesExpression(Definition.getBody())) {
  const Index Entry = build(Definition.getBody(), Exit, {});
  if (IsComplete)
    ignoreUnreachableJumps(Entry);
  const std::vector<Index> PostDominator = computePostDominators();
  for (Index I = 1; I < Steps.size(); ++I) {
    Steps[I].Spins = Steps[I].Repeats && spins(I);
    for (Index J : Steps[I].Next)
      for (; J != PostDominator[I]; J = PostDominator[J]) {
        auto &Controllers = Steps[J].Controllers;
        if (!Controllers.empty() && Controllers.back() == I)
          break;
        Controllers.push_back(I);
      }
  }
}

StatementGraph::Index StatementGraph::stepOf(const Stmt *S) {
  const auto [Found, IsNew] = Indices.try_emplace(S, Steps.size());
  if (IsNew)
    Steps.emplace_back().S = S;
  return Found->second;
}

StatementGraph::Index StatementGraph::build(const Stmt *S, Index Next,
                                            Enclosing In) {
  if (!S || isa<NullStmt>(S))
    return Next;
  if (const auto *Block = dyn_cast<CompoundStmt>(S)) {
    for (const Stmt *Child : llvm::reverse(Block->body()))
      Next = build(Child, Next, In);
    return Next;
  }
  if (isLoop(S))
    return buildLoop(S, Next, In);

  const Index Self = stepOf(S);
  const auto LinkTo = [&](Index To) { Steps[Self].Next.push_back(To); };
  Steps[Self].IsTrivial = isJump(S) || isa<LabelStmt, SwitchCase>(S);
  if (const auto *If = dyn_cast<IfStmt>(S)) {
    Index Else = build(If->getElse(), Next, In);
    LinkTo(build(If->getThen(), Next, In));
    Next = Else;
  } else if (const auto *Switch = dyn_cast<SwitchStmt>(S)) {
    build(Switch->getBody(), Next, {Next, In.Continue, Self});
  } else if (isa<LabelStmt, SwitchCase>(S)) {
    Next = build(labeledStmt(S), Next, In);
    if (isa<SwitchCase>(S))
      Steps[In.Switch].Next.push_back(Self);
  } else if (const auto *Goto = dyn_cast<GotoStmt>(S)) {
    const Index Label = stepOf(Goto->getLabel()->getStmt());
    // Statements are added from last to first.
    Steps[Self].Repeats = Steps[Label].Next.empty();
    LinkTo(Label);
  } else if (isJump(S)) {
    LinkTo(isa<BreakStmt>(S)      ? In.Break
           : isa<ContinueStmt>(S) ? In.Continue
                                  : Exit);
  }
  LinkTo(Next);
  return Self;
}

StatementGraph::Index StatementGraph::buildLoop(const Stmt *S, Index Next,
                                                Enclosing In) {
  const auto *For = dyn_cast<ForStmt>(S);
  const auto *Do = dyn_cast<DoStmt>(S);
  const Index Self = stepOf(S);
  const Index Latch = For ? build(For->getInc(), Self, In) : Self;
  const Index Body = build(For  ? For->getBody()
                           : Do ? Do->getBody()
                                : cast<WhileStmt>(S)->getBody(),
                           Latch, {Next, Latch, In.Switch});
  const Expr *Condition = conditionOf(S);
  const auto *Constant =
      Condition ? dyn_cast<IntegerLiteral>(Condition->IgnoreParens()) : nullptr;
  const bool IsFalse = Constant && !Constant->getValue();
  Steps[Self].IsTrivial = !Condition || Constant;
  Steps[Self].Repeats = !IsFalse;
  if (!IsFalse)
    Steps[Self].Next.push_back(Body);
  Steps[Self].Next.push_back(Next);
  return For ? build(For->getInit(), Self, In) : Do ? Body : Self;
}

void StatementGraph::ignoreUnreachableJumps(Index Entry) {
  llvm::BitVector Reached(Steps.size());
  for (SmallVector<Index, 16> Work = {Entry}; !Work.empty();) {
    const Index I = Work.pop_back_val();
    const ArrayRef<Index> Next = Steps[I].Next;
    if (!Reached.test(I))
      llvm::append_range(Work, Steps[I].IsTrivial ? Next.take_front() : Next);
    Reached.set(I);
  }
  for (Index I = 1; I < Steps.size(); ++I)
    if (!Reached.test(I) && isJump(Steps[I].S)) {
      Steps[I].Next.erase(Steps[I].Next.begin());
      Steps[I].Repeats = false;
    }
}

bool StatementGraph::spins(Index Start) const {
  constexpr unsigned MaxCycleLength = 8;
  Index I = Start;
  for (unsigned Length = 0; Length < MaxCycleLength && Steps[I].IsTrivial;
       ++Length)
    if (I = Steps[I].Next.front(); I == Start)
      return true;
  return false;
}

/// Returns each step's immediate post-dominator (Cooper, Harvey and Kennedy, "A
/// simple, fast dominance algorithm", 2001).
std::vector<StatementGraph::Index>
StatementGraph::computePostDominators() const {
  constexpr Index Undefined = ~0u;
  std::vector<SmallVector<Index, 2>> Unvisited(Steps.size());
  for (Index I = 1; I < Steps.size(); ++I)
    for (Index J : Steps[I].Next)
      Unvisited[J].push_back(I);
  std::vector<Index> PostOrder, Number(Steps.size(), Undefined);
  for (std::vector<Index> Stack = {Exit}; !Stack.empty();) {
    const Index Top = Stack.back();
    Number[Top] = PostOrder.size();
    if (Unvisited[Top].empty()) {
      PostOrder.push_back(Top);
      Stack.pop_back();
    } else if (Index I = Unvisited[Top].pop_back_val();
               Number[I] == Undefined) {
      Stack.push_back(I);
    }
  }
  assert(PostOrder.size() == Steps.size() && "a step cannot reach the exit");
  PostOrder.pop_back();

  std::vector<Index> Parent(Steps.size(), Undefined);
  Parent[Exit] = Exit;
  const auto Intersect = [&](Index A, Index B) {
    while (A != B) {
      Index &Lower = Number[A] < Number[B] ? A : B;
      Lower = Parent[Lower];
    }
    return A;
  };
  for (bool Changed = true; std::exchange(Changed, false);)
    for (Index I : llvm::reverse(PostOrder)) {
      Index New = Undefined;
      for (Index J : Steps[I].Next)
        if (Parent[J] != Undefined)
          New = New == Undefined ? J : Intersect(New, J);
      Changed |= std::exchange(Parent[I], New) != New;
    }
  return Parent;
}

} // namespace transver::slice
