//===- Flow.cpp - Control flow between statements -------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// The summary differs from Clang's CFG in four ways:
//
//  - Edges that Clang considers unreachable are kept. An enum can hold values
//    other than its enumerators, and the code after a noreturn call is
//    unreachable code, not the function's exit.
//  - Back edges record their loop. In the CFG they lead to the loop's first
//    block, where other loops and labels may also start.
//  - A `break` or `continue` in a statement expression in a loop condition
//    belongs to that loop in generated code, but to the enclosing loop in the
//    CFG, which cannot be built if there is none. So the body is then wrapped
//    in a dummy loop, and Steps.cpp resolves these jumps.
//  - Such a jump in the operand of a `switch` or the first clause of a `for`
//    belongs to the enclosing loop, but in the CFG to the statement itself. So
//    that expression is hoisted while the CFG is built.
//
//===----------------------------------------------------------------------===//

#include "cfa/Flow.h"
#include "support/Compat.h"
#include "support/ast/Children.h"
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

namespace {
/// Temporarily modifies the AST of a function body: each `switch` operand or
/// `for` initializer that contains a `break` is moved in front of its
/// statement. The destructor restores the AST.
class HoistedHeads {
public:
  HoistedHeads(Stmt *&Body, ASTContext &Context) {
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
        if (Child != Head || !containsNode<BreakStmt>(Child))
          continue;
        Stmt *Both = compat::makeCompound(Context, {Child, S});
        replace(*Place, Both);
        replace(Child, Other);
        Todo.back() = &*Both->child_begin();
      }
    }
  }
  ~HoistedHeads() {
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
  // Do not add CFG elements for the most common expression classes. As
  // operands, these expressions never end a basic block.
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
    if (HoistedHeads Changed(Body, Context); Changed.changed())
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
      // Later blocks have lower IDs, so this sorts the labels in source order.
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
    // The CFG has one synthetic DeclStmt per declarator.
    if (const auto *D = dyn_cast_or_null<DeclStmt>(Last))
      Ends[D->getSingleDecl()] = Id;
    else if (Last)
      Ends[Last] = Id;
  }
}

} // namespace transver
