//===- LowerStatements.cpp - Lowering statements --------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/modular/Lowering.h"
#include "support/ast/Children.h"
#include "clang/AST/RecordLayout.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace clang;

namespace transver::modular {

Lowering::Lowering(Program &P, Function &F, const CallStructure &Calls,
                   const Aliasing &Known, const TokenBuffer &Tokens)
    : P(P), F(F), Code(F.Code), Calls(Calls), Known(Known), Tokens(Tokens),
      Context(P.Context) {
  for (unsigned I = 0; I < F.Loops.size(); ++I) {
    LoopAt[F.Loops[I].Head] = I;
    if (isa<LabelStmt>(F.Loops[I].Head) && !F.Loops[I].IsIrregular)
      LoopsEndingWith.emplace(F.Loops[I].Last, I);
  }
}

void Lowering::run() {
  Code = {};
  const auto Named = [](const char *Name) {
    Location Nowhere;
    Nowhere.Text = Name;
    return Nowhere;
  };
  Code.Apart = Code.add(Place::Address, Bool, {});
  Code.Names.insert(Code.Places[*Code.Apart].Name = "apart");
  Code.Places[*Code.Apart].Where.Text = "apart";
  if (const Scalar Type = scalarOf(F.Decl.getReturnType()); Type && F.IsCalled)
    Code.Result = Code.add(Place::Result, Type, Named("result"));
  for (const ParmVarDecl *Parameter : F.Decl.parameters()) {
    Location Where = Location::of(*Parameter);
    Where.Size = sizeOf(Parameter->getType());
    Code.Parameters.push_back(placeOf(Where, scalarOf(Parameter->getType())));
  }
  if (!F.IsOpaque)
    statement(F.Decl.getBody());
  if (F.IsOpaque) {
    Code.Nodes.clear();
    clobber(Location::anywhere(Location::Reach::Everything));
  }
  if (Code.Result && (Code.Nodes.empty() || Code.Nodes.back().Is != Node::Jump))
    add({Node::Jump,
         "return " + any(Code.Places[*Code.Result].Type).Text + ";"});
}

void Lowering::add(Node N) {
  if (N.Is != Node::Assume && N.Is != Node::If)
    Assumed.clear();
  Code.Nodes.push_back(std::move(N));
}

void Lowering::giveUp(const Stmt &S) {
  if (!std::exchange(F.IsOpaque, true))
    F.Problems.emplace_back(S.getBeginLoc(), "this construct is not analyzed");
}

std::string Lowering::labelOf(const LabelDecl &Label) {
  const unsigned Number =
      Labels.try_emplace(&Label, Labels.size()).first->second;
  return (llvm::isASCII(Label.getName()) ? Label.getNameAsString() : "label") +
         "_L" + std::to_string(Number);
}

void Lowering::statement(const Stmt *S) {
  if (!S)
    return;
  const llvm::SaveAndRestore<bool> NoCondition(IsInCondition, false),
      NoGuard(IsInGuard, false);
  if (const auto *E = dyn_cast<Expr>(S)) {
    value(E);
  } else if (isa<CompoundStmt, AttributedStmt, NullStmt>(S)) {
    forAllChildren(S, [&](const Stmt *Child) { statement(Child); });
  } else if (isa<DeclStmt>(S)) {
    for (const VarDecl *V : variablesDeclaredBy(S))
      declare(*V);
  } else if (const auto *If = dyn_cast<IfStmt>(S)) {
    add({Node::If, condition(If->getCond()).Text});
    statement(If->getThen());
    add({Node::Else});
    statement(If->getElse());
    add({Node::End});
  } else if (loopBody(S)) {
    lowerLoop(*S);
  } else if (const auto *Switch = dyn_cast<SwitchStmt>(S)) {
    lowerSwitch(*Switch);
  } else if (const auto *Case = dyn_cast<CaseStmt>(S)) {
    const auto Spell = [&](const Expr *E) {
      const llvm::APSInt N = E->EvaluateKnownConstInt(Context);
      return number(N.extOrTrunc(64).getSExtValue(), scalarOf(E->getType()))
          .Text;
    };
    add({Node::Label,
         "case " + Spell(Case->getLHS()) +
             (Case->getRHS() ? " ... " + Spell(Case->getRHS()) : "")});
    statement(Case->getSubStmt());
  } else if (const auto *Default = dyn_cast<DefaultStmt>(S)) {
    add({Node::Label, "default"});
    statement(Default->getSubStmt());
  } else if (const auto *Label = dyn_cast<LabelStmt>(S)) {
    lowerLabel(*Label);
  } else if (const auto *Goto = dyn_cast<GotoStmt>(S)) {
    const LabelStmt *To = Goto->getLabel()->getStmt();
    if (!Passed.count(To))
      add({Node::Jump, "goto " + labelOf(*Goto->getLabel()) + ";"});
    else if (LoopAt.count(To))
      add({Node::Back, "", LoopAt[To]});
    else
      giveUp(*S);
  } else if (isa<BreakStmt, ContinueStmt>(S)) {
    add({Node::Jump, isa<BreakStmt>(S) ? Break : Continue});
  } else if (const auto *Return = dyn_cast<ReturnStmt>(S)) {
    lowerReturn(*Return);
  } else if (const auto *Assembly = dyn_cast<GCCAsmStmt>(S)) {
    lowerAssembly(*Assembly);
  } else {
    giveUp(*S);
  }
  for (auto [At, End] = LoopsEndingWith.equal_range(S); At != End; ++At)
    endLoop(At->second);
}

void Lowering::declare(const VarDecl &V) {
  if (!V.hasLocalStorage())
    return;
  DeclaredIn[&V] = OpenLoops;
  Location Where = Location::of(V);
  Where.Size = sizeOf(V.getType());
  const Scalar Type = scalarOf(V.getType());
  // The initializer may refer to the variable.
  if (!V.hasInit() || !Type)
    clobber(Where);
  if (!V.hasInit())
    return;
  if (const auto *List = dyn_cast<InitListExpr>(V.getInit());
      List && V.getType()->isStructureType() && !List->isTransparent() &&
      !runsCode(*List, Context))
    return initialize(Where, *List);
  const Value Initial = value(V.getInit());
  store({Where, {}, V.getType().isVolatileQualified()}, Initial);
  if (const std::optional<unsigned> Own = placeOf(Where, Type))
    Code.Places[*Own].Initial = Initial.Form;
}

void Lowering::initialize(const Location &Where, const InitListExpr &List) {
  unsigned Next = 0;
  for (const FieldDecl *Field : List.getType()->getAsRecordDecl()->fields()) {
    if (Field->isBitField() || Next == List.getNumInits())
      return;
    const Expr *Initial = List.getInit(Next++);
    Location Member =
        Where.member(Field->getName(),
                     Context.getFieldOffset(Field) / Context.getCharWidth());
    Member.Size = sizeOf(Field->getType());
    if (scalarOf(Field->getType()))
      store({Member, {}, Field->getType().isVolatileQualified()},
            value(Initial));
  }
}

void Lowering::beginLoop(unsigned Index) {
  add({Node::Head, "", Index});
  F.Loops[Index].Outer = OpenLoops;
  if (!F.Loops[Index].IsIrregular)
    OpenLoops.push_back(Index);
}

void Lowering::endLoop(unsigned Index) {
  add({Node::Tail, "", Index});
  llvm::erase_if(OpenLoops, [&](unsigned Each) { return Each == Index; });
}

void Lowering::lowerLoop(const Stmt &S) {
  const auto *For = dyn_cast<ForStmt>(&S);
  const Expr *Guard = controllingExpression(&S);
  const bool Repeats = LoopAt.count(&S);
  const unsigned Index = LoopAt.lookup(&S);
  const std::string Tag =
      Repeats ? F.Loops[Index].Tag : "block" + std::to_string(++NumBlocks);
  const auto Test = [&] {
    const llvm::SaveAndRestore<bool> InGuard(IsInGuard, true);
    add({Node::If, Guard ? condition(Guard).Text : "1"});
  };
  if (For)
    statement(For->getInit());
  if (Repeats)
    beginLoop(Index);
  if (!isa<DoStmt>(S))
    Test();
  {
    const llvm::SaveAndRestore<std::string> Leaves(Break,
                                                   "goto end_" + Tag + ";"),
        Goes(Continue, "goto next_" + Tag + ";");
    statement(loopBody(&S));
  }
  add({Node::Label, "next_" + Tag});
  if (Repeats) {
    if (For)
      statement(For->getInc());
    if (isa<DoStmt>(S))
      Test();
    add({Node::Back, "", Index});
    add({Node::End});
    endLoop(Index);
  }
  add({Node::Label, "end_" + Tag});
}

void Lowering::lowerSwitch(const SwitchStmt &S) {
  Value Selector;
  {
    const llvm::SaveAndRestore<bool> InCondition(IsInCondition, true);
    Selector = value(S.getCond());
  }
  if (!Selector.Type)
    return giveUp(S);
  add({Node::Switch, Selector.Text});
  const llvm::SaveAndRestore<std::string> Leaves(Break, "break;");
  statement(S.getBody());
  add({Node::End});
}

void Lowering::lowerLabel(const LabelStmt &S) {
  Passed.insert(&S);
  add({Node::Label, labelOf(*S.getDecl())});
  if (LoopAt.count(&S))
    beginLoop(LoopAt[&S]);
  statement(S.getSubStmt());
}

void Lowering::lowerReturn(const ReturnStmt &S) {
  // A caller may test the result.
  const llvm::SaveAndRestore<bool> InCondition(IsInCondition, true);
  Value Result = S.getRetValue() ? value(S.getRetValue()) : Value();
  if (!Code.Result)
    return add({Node::Jump, "return;"});
  if (!Result.Type)
    Result = any(Code.Places[*Code.Result].Type);
  if (Result.Constant)
    Code.Returned.insert(*Result.Constant);
  add({Node::Jump, "return " + Result.Text + ";"});
}

void Lowering::lowerAssembly(const GCCAsmStmt &S) {
  // Its operands have escaped, so this covers the outputs.
  const Location Everything = Location::anywhere(Location::Reach::Everything);
  clobber(Everything);
  SmallVector<const Expr *> Operands;
  forAllChildren(&S, [&](const Stmt *E) { Operands.push_back(cast<Expr>(E)); });
  values(S, Operands);
  clobber(Everything);
}

} // namespace transver::modular
