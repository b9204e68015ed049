//===- Flow.cpp - What is taken from Clang's CFG, and what is repaired ----===//
//
//  - Ways that Clang takes for impossible are ways: an enumeration can hold
//    values that are none of its constants, and what is behind a call that does
//    not return is unreachable code, not the end of the function.
//  - The end of a round is kept as such, since it leads to the loop's head. In
//    the CFG it leads to the block that the loop begins with, and other loops and
//    labels can begin there as well.
//  - A `break` or `continue` in a statement expression in the condition of a
//    loop belongs to that loop, as Clang compiles it. In the CFG it belongs to
//    the loop around, and without one there is no CFG at all. So a loop is put
//    around the function, and Steps.cpp says where these jumps lead.
//  - One in what a `switch` chooses by, or in the first expression of a `for`,
//    belongs to the loop around, and in the CFG to the statement itself. So that
//    expression stands before the statement while the CFG is built.
//
//===----------------------------------------------------------------------===//

#include "cfa/Flow.h"
#include "Compat.h"
#include "clang/Analysis/CFG.h"

using namespace clang;

namespace transver {

static bool hasStatementExpression(const CFG &Graph) {
  return llvm::any_of(Graph, [](const CFGBlock *B) {
    return llvm::any_of(*B, [](const CFGElement &E) {
      return isa<StmtExpr>(E.castAs<CFGStmt>().getStmt());
    });
  });
}

static bool breaks(Stmt *S) {
  llvm::SmallVector<Stmt *, 8> Todo = {S};
  while (!Todo.empty()) {
    Stmt *Next = Todo.pop_back_val();
    if (isa_and_nonnull<BreakStmt>(Next))
      return true;
    if (Next)
      Todo.append(Next->child_begin(), Next->child_end());
  }
  return false;
}

namespace {
/// Body, changed for as long as this lives: what is evaluated once at the
/// beginning of a statement stands before it, if there is a `break` in it.
class HeadsFirst {
public:
  HeadsFirst(Stmt *&Body, ASTContext &Context) {
    llvm::SmallVector<Stmt **, 32> Todo = {&Body};
    while (!Todo.empty()) {
      Stmt **Place = Todo.pop_back_val(), *S = *Place;
      if (!S)
        continue;
      Stmt *Head = nullptr, *Other = nullptr;
      if (auto *Switch = dyn_cast<SwitchStmt>(S)) {
        Head = Switch->getCond();
        Other = IntegerLiteral::Create(Context, llvm::APInt(32, 0),
                                       Context.IntTy, S->getBeginLoc());
      } else if (auto *For = dyn_cast<ForStmt>(S)) {
        Head = dyn_cast_or_null<Expr>(For->getInit());
      }
      for (Stmt *&Child : S->children()) {
        Todo.push_back(&Child);
        if (!Child || Child != Head || !breaks(Child))
          continue;
        Stmt *Both = compat::makeCompound(Context, {Child, S});
        replace(*Place, Both);
        replace(Child, Other);
        Todo.back() = &*Both->child_begin();
      }
    }
  }
  ~HeadsFirst() {
    for (auto [Place, Old] : llvm::reverse(Replaced))
      *Place = Old;
  }
  bool changed() const { return !Replaced.empty(); }

private:
  void replace(Stmt *&Place, Stmt *New) {
    Replaced.push_back({&Place, Place});
    Place = New;
  }
  llvm::SmallVector<std::pair<Stmt **, Stmt *>, 4> Replaced;
};
} // namespace

void Flow::read(const FunctionDecl &F, const Stmt *S, ASTContext &Context) {
  CFG::BuildOptions Options;
  Options.PruneTriviallyFalseEdges = false;
  Options.setAllAlwaysAdd();
  // Most nodes are of these classes. As operands they end nothing, so they need no place.
  for (Stmt::StmtClass Operand :
       {Stmt::DeclRefExprClass, Stmt::ImplicitCastExprClass,
        Stmt::IntegerLiteralClass, Stmt::MemberExprClass})
    Options.setAlwaysAdd(Operand, false);
  auto *Body = const_cast<Stmt *>(S);
  const Stmt *Around = nullptr;
  auto Build = [&] {
    std::unique_ptr<CFG> Graph = CFG::buildCFG(&F, Body, &Context, Options);
    if (Graph)
      return Graph;
    SourceLocation None;
    auto *Loop = new (Context) ForStmt(Context, nullptr, nullptr, nullptr,
                                       nullptr, Body, None, None, None);
    Around = Loop;
    return CFG::buildCFG(&F, Loop, &Context, Options);
  };
  std::unique_ptr<CFG> Graph = Build();
  if (hasStatementExpression(*Graph))
    if (HeadsFirst Changed(Body, Context); Changed.changed())
      Graph = Build();

  ++Parts;
  const BlockId Exit = Blocks.size();
  auto NumberOf = [&](const CFGBlock::AdjacentBlock &Next) {
    const CFGBlock *B = Next.getPossiblyUnreachableBlock();
    if (!B)
      B = Next.getReachableBlock();
    return B ? Exit + B->getBlockID() : NoBlock;
  };
  Blocks.resize(Exit + Graph->getNumBlockIDs());
  Ends.reserve(Ends.size() + Graph->size());
  for (const CFGBlock *B : *Graph) {
    const BlockId Id = Exit + B->getBlockID();
    Block &New = Blocks[Id];
    if (B == Graph->getIndirectGotoBlock()) {
      IndirectGotoBlock = Id;
      // Later blocks have lower numbers; so the labels are in their order.
      llvm::SmallVector<const CFGBlock *, 16> Labels;
      for (const CFGBlock::AdjacentBlock &Next : B->succs())
        Labels.push_back(Next.getReachableBlock());
      llvm::sort(Labels, [](const CFGBlock *X, const CFGBlock *Y) {
        return X->getBlockID() > Y->getBlockID();
      });
      for (const CFGBlock *Label : Labels)
        AddressTakenLabels.push_back(Label->getLabel());
      continue;
    }
    if (!B->succ_empty()) {
      New.Next = NumberOf(*B->succ_begin());
      New.Otherwise = NumberOf(*B->succ_rbegin());
    }
    for (const CFGElement &E : *B)
      if (const Stmt *Part = E.castAs<CFGStmt>().getStmt(); isa<StmtExpr>(Part))
        Inner[Part] = Id;

    const Stmt *Last = B->getTerminatorStmt();
    if (const auto *E = dyn_cast_or_null<Expr>(Last)) {
      const auto *Logical = dyn_cast<BinaryOperator>(E);
      bool IsAnd = Logical && Logical->getOpcode() == BO_LAnd;
      (IsAnd ? New.Otherwise : New.Next) = IsAnd ? New.Next : New.Otherwise;
      continue;
    }
    if (Last && Last == Around) {
      New.Otherwise = New.Next;
    } else if (!Last) {
      if (Around && B->getLoopTarget() == Around)
        New.Next = New.Otherwise = Exit;
      else
        New.BackEdgeOf = B->getLoopTarget();
      Last = B->empty() ? B->getLabel() : B->back().castAs<CFGStmt>().getStmt();
    }
    // Clang takes the declarators of a declaration apart.
    if (const auto *D = dyn_cast_or_null<DeclStmt>(Last))
      Ends[D->getSingleDecl()] = Id;
    else if (Last)
      Ends[Last] = Id;
  }
}

} // namespace transver
