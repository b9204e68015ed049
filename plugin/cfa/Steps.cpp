//===- Steps.cpp - The CFA edges of statements ----------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// A step is a full expression, a declarator, a branch or a jump. Steps are
// built in source order, so that the CFA reads like the program. Control
// continues from one step to the next unless the step ends a block of Clang's
// CFG; it then goes to the top of the successor block, and the next step starts
// a new block. Which block that is becomes known only at its end (find()), so
// the blocks are connected after all steps have been built.
//
//===----------------------------------------------------------------------===//

#include "cfa/Builder.h"
#include "support/ast/Children.h"
#include "clang/AST/StmtOpenMP.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace clang;
using namespace transver;
using llvm::SaveAndRestore;

//===----------------------------------------------------------------------===//
// Blocks
//===----------------------------------------------------------------------===//

BlockId BlockLinks::enter(const Stmt *S, ASTContext &Context) {
  const BlockId Exit = Places.size();
  if (Exit == Control.Blocks.size())
    Control.read(*Draft.G->Function, S, Context);
  Places.resize(Control.Blocks.size());
  fallInto(Places.size() - 1);
  startBlock();
  return Exit;
}

BlockId BlockLinks::endBlock(const void *Step) {
  auto Found = Control.Ends.find(Step);
  if (Found == Control.Ends.end())
    return NoBlock;
  Places[Found->second].Start = Begin;
  return Found->second;
}

void BlockLinks::end(const void *Step) {
  BlockId B = endBlock(Step);
  if (B == NoBlock)
    return;
  if (const Stmt *Loop = Control.Blocks[B].BackEdgeOf)
    Draft.link(Draft.headOf(Loop));
  else
    fallInto(Control.Blocks[B].Next);
  startBlock();
}

void BlockLinks::inside(const StmtExpr *E, llvm::function_ref<void()> Walk) {
  SaveAndRestore<LocationId> Saved(Begin);
  Walk();
  // Several paths may join at the end of E. A nested statement expression can
  // end in the same block; it is visited first and takes precedence.
  auto Block = Control.Inner.find(E);
  if (Begin != Saved.get() && Block != Control.Inner.end() &&
      Places[Block->second].Resume == NoLocation)
    Places[Block->second].Resume = Begin;
}

void BlockLinks::fallInto(BlockId B) {
  // Normally the current location becomes the entry of block \p B. A loop head
  // needs a location of its own, and so does a label unless it ends the
  // function.
  const Location &Here = Draft.G->Locations[Draft.Cur];
  if (Places[B].Top != NoLocation || Here.Loop || (Here.Label && !isExit(B)))
    return Draft.link(top(B));
  Places[B].Top = Draft.Cur;
}

LocationId BlockLinks::top(BlockId B) {
  if (Places[B].Top == NoLocation)
    Places[B].Top = Draft.newLocation();
  return Places[B].Top;
}

/// Returns the location of the first operation executed after entering B.
LocationId BlockLinks::find(BlockId B) {
  while (B != NoBlock && !isExit(B)) {
    if (Places[B].Resume != NoLocation)
      return Places[B].Resume;
    if (Places[B].Start != NoLocation)
      return Places[B].Start;
    if (const Stmt *Loop = Control.Blocks[B].BackEdgeOf)
      return Draft.headOf(Loop);
    B = Control.Blocks[B].Otherwise;
  }
  return B == NoBlock ? Draft.newLocation() : top(B);
}

void BlockLinks::connectBlocks() {
  Draft.Statement = nullptr;
  for (BlockId B = Places.size(); B-- > 0;) {
    LocationId From = Places[B].Top;
    if (From == NoLocation || isExit(B))
      continue;
    if (B == Control.IndirectGotoBlock) {
      Draft.Forest.Innermost[From] = LoopForest::NoLoop;
      for (const Stmt *Label : Control.AddressTakenLabels)
        Draft.connect(From, Draft.labelLocation(Label), Operation());
      continue;
    }
    LocationId To = find(B);
    Draft.Forest.Innermost[From] = Draft.Forest.Innermost[To];
    Draft.connect(From, To, Operation());
  }
}

//===----------------------------------------------------------------------===//
// Statements
//===----------------------------------------------------------------------===//

void StatementEdges::body(const Stmt *S) {
  const BlockId Exit = Blocks.enter(S, Context);
  statement(S);
  Draft.moveTo(Blocks.top(Exit));
}

void StatementEdges::statement(const Stmt *S) {
  SaveAndRestore<const Stmt *> Saved(Draft.Statement);

  // Use a loop instead of recursion, since a statement can have thousands of
  // labels.
  while (S) {
    if (!isa<LabelStmt>(S))
      Draft.notePlace(S, ControlPoint::Kind::Before, Draft.Cur);
    if (const auto *A = dyn_cast<AttributedStmt>(S)) {
      Blocks.end(S);
      S = A->getSubStmt();
      continue;
    }
    if (!isa<LabelStmt, SwitchCase>(S))
      break;
    const LocationId Here = Draft.labelLocation(S);
    Draft.link(Here);
    Draft.moveTo(Here);
    if (const auto *L = dyn_cast<LabelStmt>(S)) {
      Draft.G->Locations[Draft.Cur].Where = L->getIdentLoc();
      Draft.notePlace(S, ControlPoint::Kind::Before, Draft.Cur);
      // Add a blank edge, so that the control points before the label and
      // before its statement get distinct locations.
      if (Draft.NotesPlaces) {
        Draft.link(Draft.newLocation());
        Draft.moveTo(Draft.G->Locations.size() - 1);
      }
    }
    Blocks.end(S);
    S = labeledStmt(S);
  }
  if (!S)
    return;

  Draft.Statement = S;
  if (const auto *E = dyn_cast<Expr>(S))
    return whole(E);
  if (const auto *D = dyn_cast<OMPExecutableDirective>(S))
    return directive(D);

  SaveAndRestore<BlockId> SavedBreak(BreakTo);
  SaveAndRestore<LocationId> SavedContinue(ContinueTo);
  // Clang's CFG omits some evaluated code, such as the bounds in a cast's type.
  if (isa<IfStmt, WhileStmt, ForStmt, DoStmt, SwitchStmt>(S) &&
      !Control.Ends.count(S))
    return body(S);

  switch (S->getStmtClass()) {
  case Stmt::NullStmtClass:
    return;
  case Stmt::CompoundStmtClass:
    for (const Stmt *Child : cast<CompoundStmt>(S)->body())
      statement(Child);
    return;
  case Stmt::DeclStmtClass:
    return declaration(cast<DeclStmt>(S));
  case Stmt::IfStmtClass:
    return ifStatement(cast<IfStmt>(S));
  case Stmt::WhileStmtClass:
    return whileStatement(cast<WhileStmt>(S));
  case Stmt::ForStmtClass:
    return forStatement(cast<ForStmt>(S));
  case Stmt::DoStmtClass:
    return doStatement(cast<DoStmt>(S));
  case Stmt::SwitchStmtClass:
    return switchStatement(cast<SwitchStmt>(S));
  case Stmt::ReturnStmtClass:
    return returnStatement(cast<ReturnStmt>(S));
  case Stmt::CapturedStmtClass:
    return statement(cast<CapturedStmt>(S)->getCapturedStmt());
  case Stmt::GCCAsmStmtClass:
  case Stmt::MSAsmStmtClass:
    return assembly(cast<AsmStmt>(S));
  case Stmt::GotoStmtClass:
    return jump(S,
                Draft.labelLocation(cast<GotoStmt>(S)->getLabel()->getStmt()));
  case Stmt::IndirectGotoStmtClass:
    if (const LabelDecl *L = cast<IndirectGotoStmt>(S)->getConstantTarget())
      return jump(S, Draft.labelLocation(L->getStmt()));
    Values.value(cast<IndirectGotoStmt>(S)->getTarget());
    Draft.markPlace(S->getBeginLoc());
    if (Draft.Dispatch == NoLocation) {
      Draft.Dispatch = Blocks.top(Control.IndirectGotoBlock);
      Draft.G->Locations[Draft.Dispatch].Where = S->getBeginLoc();
    }
    return jump(S, Draft.Dispatch);
  case Stmt::BreakStmtClass:
    return BreakTo == NoBlock ? Blocks.end(S) : jump(S, Blocks.top(BreakTo));
  case Stmt::ContinueStmtClass:
    return ContinueTo == NoLocation ? Blocks.end(S) : jump(S, ContinueTo);
  default:
    // Not a C statement; conservatively evaluate its children.
    return Values.children(S);
  }
}

void StatementEdges::whole(const Expr *E) {
  Values.value(E);
  Blocks.end(E->IgnoreParens());
}

/// Builds the branch on the condition of S. In a loop condition, `break` and
/// `continue` inside a statement expression refer to the loop itself; Again is
/// the target of `continue`.
void StatementEdges::decide(const Stmt *S, const Expr *Condition,
                            LocationId Again) {
  const Flow::Block B = Control.Blocks[Blocks.endBlock(S)];
  SaveAndRestore<BlockId> SavedBreak(
      BreakTo, Again == NoLocation ? BreakTo : B.Otherwise);
  SaveAndRestore<LocationId> SavedContinue(
      ContinueTo, Again == NoLocation ? ContinueTo : Again);
  LocationId True = Blocks.top(B.Next);
  Values.condition(Condition, True, Blocks.top(B.Otherwise));
  Blocks.startBlock();
}

//===----------------------------------------------------------------------===//
// Declarations
//===----------------------------------------------------------------------===//

void StatementEdges::declaration(const DeclStmt *S) {
  for (const Decl *D : S->decls()) {
    if (const auto *T = dyn_cast<TypedefNameDecl>(D)) {
      Values.bounds(T->getUnderlyingType());
    } else if (const auto *V = dyn_cast<VarDecl>(D);
               V && !V->hasExternalStorage()) {
      Values.bounds(V->getType());
      // Static variables are initialized before the program starts.
      if (!V->hasGlobalStorage()) {
        if (V->getInit() && !V->isConstexpr())
          Values.value(V->getInit());
        Operation Op{Operation::Kind::Declare, S};
        Op.Var = V;
        Draft.step(Op);
      }
    }
    Blocks.end(D);
  }
}

//===----------------------------------------------------------------------===//
// Branches and loops
//===----------------------------------------------------------------------===//

void StatementEdges::ifStatement(const IfStmt *S) {
  // Iterate, since `else if` chains can be long.
  for (const Stmt *Next = S; Next; Next = S->getElse()) {
    S = dyn_cast<IfStmt>(Next);
    if (!S)
      return statement(Next);
    Draft.Statement = S;
    Draft.notePlace(S, ControlPoint::Kind::Before, Draft.Cur);
    if (S->getInit())
      statement(S->getInit());
    if (S->getConditionVariableDeclStmt())
      declaration(S->getConditionVariableDeclStmt());
    decide(S, S->getCond());
    statement(S->getThen());
  }
}

LocationId StatementEdges::enterLoop(const Stmt *S) {
  BreakTo = NoBlock;
  ContinueTo = NoLocation;
  return Draft.enterLoop(S);
}

void StatementEdges::whileStatement(const WhileStmt *S) {
  LocationId Head = enterLoop(S);
  if (S->getConditionVariableDeclStmt())
    declaration(S->getConditionVariableDeclStmt());
  decide(S, S->getCond(), Head);
  statement(S->getBody());
  Draft.leaveLoop();
}

void StatementEdges::forStatement(const ForStmt *S) {
  if (const auto *D = dyn_cast_or_null<DeclStmt>(S->getInit()))
    declaration(D);
  else if (const auto *E = dyn_cast_or_null<Expr>(S->getInit()))
    whole(E);
  LocationId Head = enterLoop(S),
             Next = S->getInc() ? Draft.newLocation() : Head;
  if (S->getConditionVariableDeclStmt())
    declaration(S->getConditionVariableDeclStmt());
  if (S->getCond())
    decide(S, S->getCond(), Next);
  else
    Blocks.endBlock(S);
  statement(S->getBody());
  if (S->getInc()) {
    Draft.link(Next);
    Draft.moveTo(Next);
    Draft.notePlace(S, ControlPoint::Kind::Increment, Next);
    whole(S->getInc());
  } else if (Draft.Cur == Head) {
    Draft.link(Head);
    Blocks.startBlock();
  }
  Draft.leaveLoop();
}

void StatementEdges::doStatement(const DoStmt *S) {
  enterLoop(S);
  statement(S->getBody());
  Draft.step(Operation());
  Draft.notePlace(S, ControlPoint::Kind::Condition, Draft.Cur);
  decide(S, S->getCond(), Draft.Cur);
  Draft.leaveLoop();
}

void StatementEdges::switchStatement(const SwitchStmt *S) {
  const Flow::Block B = Control.Blocks[Blocks.endBlock(S)];
  if (S->getConditionVariableDeclStmt())
    declaration(S->getConditionVariableDeclStmt());
  Values.value(S->getCond());

  // Clang chains the labels from the last to the first.
  SmallVector<const SwitchCase *, 16> Labels;
  for (const SwitchCase *C = S->getSwitchCaseList(); C;
       C = C->getNextSwitchCase())
    Labels.push_back(C);

  Operation Op{Operation::Kind::Assume, S};
  Draft.markPlace(S->getBeginLoc());
  for (const SwitchCase *C : llvm::reverse(Labels)) {
    Op.Case = C;
    Draft.connect(Draft.Cur, Draft.labelLocation(C), Op);
  }
  Op.Case = nullptr;
  if (llvm::none_of(Labels, [](auto *C) { return isa<DefaultStmt>(C); }))
    Draft.connect(Draft.Cur, Blocks.top(B.Otherwise), Op);
  Blocks.startBlock();
  BreakTo = NoBlock;
  statement(S->getBody());
}

//===----------------------------------------------------------------------===//
// Jumps
//===----------------------------------------------------------------------===//

void StatementEdges::jump(const Stmt *S, LocationId To) {
  Blocks.endBlock(S);
  Draft.link(To);
  Blocks.startBlock();
}

void StatementEdges::assembly(const AsmStmt *S) {
  Values.children(S);
  Draft.evaluate(S);
  const auto *Asm = dyn_cast<GCCAsmStmt>(S);
  if (!Asm || !Asm->isAsmGoto())
    return Blocks.end(S);
  Draft.markPlace(S->getAsmLoc());
  Draft.link(Blocks.top(Control.Blocks[Blocks.endBlock(S)].Next));
  for (unsigned I = 0; I < Asm->getNumLabels(); ++I)
    Draft.link(
        Draft.labelLocation(Asm->getLabelExpr(I)->getLabel()->getStmt()));
  Blocks.startBlock();
}

void StatementEdges::returnStatement(const ReturnStmt *S) {
  if (S->getRetValue())
    Values.value(S->getRetValue());
  Blocks.endBlock(S);
  Draft.connect(Draft.Cur, Draft.G->Exit, {Operation::Kind::FunctionReturn, S});
  Blocks.startBlock();
}

//===----------------------------------------------------------------------===//
// OpenMP
//===----------------------------------------------------------------------===//

/// Evaluates the clauses and then the associated statement, as if on a single
/// thread. Ignores the helper expressions that Clang attaches to loop
/// directives.
void StatementEdges::directive(const OMPExecutableDirective *S) {
  for (const OMPClause *C : S->clauses()) {
    if (!C)
      continue;
    const auto *Captured = OMPClauseWithPreInit::get(C);
    if (const auto *D =
            Captured ? dyn_cast_or_null<DeclStmt>(Captured->getPreInitStmt())
                     : nullptr) {
      for (const VarDecl *V : variablesDeclaredBy(D))
        if (V->getInit())
          Values.value(V->getInit());
      continue;
    }
    for (const Stmt *Child : C->children())
      if (const auto *E = dyn_cast_or_null<Expr>(Child))
        Values.value(E);
  }
  if (S->hasAssociatedStmt())
    statement(S->getAssociatedStmt());
  // In Clang's CFG the directive follows its associated statement.
  Blocks.end(S);
}
