//===- Branches.cpp - Sites at the outcomes of conditions and switches ----===//

#include "Compat.h"
#include "product/LoopOutcome.h"
#include "support/Types.h"
#include "weave/FunctionWeaver.h"
#include "weave/Shadows.h"
#include <map>

using namespace clang;

namespace transver {
namespace {

/// True if S, a loop's body, contains a `break` that leaves that loop.
bool containsBreak(const Stmt *S) {
  if (!S || isa<Expr>(S))
    return false; // a break inside a statement expression leaves no outer loop
                  // in C
  if (isa<BreakStmt>(S))
    return true;
  if (isa<WhileStmt>(S) || isa<ForStmt>(S) || isa<DoStmt>(S) ||
      isa<SwitchStmt>(S))
    return false;
  for (const Stmt *Child : S->children())
    if (containsBreak(Child))
      return true;
  return false;
}

/// The atomic conditions of Cond that decide its outcome.
void collectAtoms(const Expr *Cond,
                  llvm::SmallVectorImpl<const Expr *> &Atoms) {
  // Casts that keep the truth value do not hide what the CFA has threaded.
  const Expr *Whole = Cond->IgnoreParenImpCasts();
  Cond = Cond->IgnoreParenCasts();
  if (const auto *U = dyn_cast<UnaryOperator>(Cond))
    if (U->getOpcode() == UO_LNot || U->getOpcode() == UO_Extension)
      return collectAtoms(U->getSubExpr(), Atoms);
  if (const auto *C = dyn_cast<BinaryConditionalOperator>(Cond)) {
    collectAtoms(C->getCommon(), Atoms);
    return collectAtoms(C->getFalseExpr(), Atoms);
  }
  if (const auto *G = dyn_cast<GenericSelectionExpr>(Cond))
    if (!G->isResultDependent())
      return collectAtoms(G->getResultExpr(), Atoms);
  if (const auto *Ch = dyn_cast<ChooseExpr>(Cond))
    if (!Ch->isConditionDependent())
      return collectAtoms(Ch->getChosenSubExpr(), Atoms);
  if (const auto *B = dyn_cast<BinaryOperator>(Cond)) {
    if (B->getOpcode() == BO_Comma)
      return collectAtoms(B->getRHS(), Atoms);
    if (B->isLogicalOp()) {
      collectAtoms(B->getLHS(), Atoms);
      return collectAtoms(B->getRHS(), Atoms);
    }
  }
  if (const auto *C = dyn_cast<ConditionalOperator>(Cond)) {
    collectAtoms(C->getCond(), Atoms);
    collectAtoms(C->getTrueExpr(), Atoms);
    return collectAtoms(C->getFalseExpr(), Atoms);
  }
  Atoms.push_back(Whole);
}

/// True if two sites are the same operations in the same states.
bool reactAlike(const Site &A, const Site &B) {
  if (A.Dynamic != B.Dynamic || A.Reactions.size() != B.Reactions.size())
    return false;
  for (size_t I = 0; I < A.Reactions.size(); ++I) {
    const Reaction &X = A.Reactions[I], &Y = B.Reactions[I];
    if (X.States != Y.States || X.Alternatives.size() != Y.Alternatives.size())
      return false;
    for (size_t J = 0; J < X.Alternatives.size(); ++J)
      if (X.Alternatives[J].T != Y.Alternatives[J].T ||
          X.Alternatives[J].Tests != Y.Alternatives[J].Tests)
        return false;
  }
  return true;
}

} // namespace

void FunctionWeaver::weaveSwitch(const SwitchStmt *S, Frame &Fr) {
  // The chosen case is not where control falls into its statement: a helper
  // with the same cases is told the value.
  auto Found = OnSwitch.find(S);
  if (Found == OnSwitch.end())
    return;
  std::string Cases;
  llvm::DenseSet<const SwitchCase *> Told;
  bool TellsDefault = false;
  auto Label = [&](const SwitchCase *C) {
    auto Value = [&](const Expr *E) {
      llvm::APSInt Number;
      compat::evaluateInt(*E, Context, Number);
      llvm::SmallString<24> Digits;
      Number.toString(Digits);
      // The smallest number has no literal of its own.
      bool IsSmallest = Number.isSigned() && Number.isMinSignedValue();
      if (IsSmallest)
        return minOf(E->getType(), Context);
      return Digits.str().str() + (Number.isUnsigned() ? "u" : "");
    };
    const auto *Case = dyn_cast_or_null<CaseStmt>(C);
    return (Case ? "case " + Value(Case->getLHS()) : "default") +
           (Case && Case->getRHS() ? " ... " + Value(Case->getRHS()) : "") +
           ": ";
  };
  for (const Site *At : Found->second) {
    std::string Text = siteStatement(*At, nullptr);
    if (Text.empty())
      continue;
    const SwitchCase *C = At->E->Op.Case;
    Told.insert(C);
    TellsDefault |= !isa_and_nonnull<CaseStmt>(C);
    Cases += Label(C) + Text + " break; ";
    woven(*At, "C");
  }
  if (Cases.empty())
    return;
  // What has a label of its own is no default.
  for (const SwitchCase *C = S->getSwitchCaseList(); C && TellsDefault;
       C = C->getNextSwitchCase())
    if (isa<CaseStmt>(C) && !Told.count(C))
      Cases += Label(C) + "break; ";
  const Expr *Cond = S->getCond();
  QualType Type = Cond->getType();
  std::string Name =
      Unit.Shared.function("switch", "void", typeName(Type, Context) + " value",
                           "{ switch (value) { " + Cases + "} }");
  Use U{&Fr, false, true};
  if (isRepeatable(Cond) && Fr.CanInsert && !Fr.ImpureSeen) {
    Fr.Before.push_back(Name + "(" + textOf(Cond) + ");");
    return;
  }
  Form F;
  std::string Held = hold(Cond, U, /*MustHold=*/true, F.Prelude);
  F.Prelude.push_back(Piece::text(Name + "(" + Held + "), "));
  F.Value = {Piece::text(Held)};
  place(Cond->IgnoreImplicit(), std::move(F));
}

void FunctionWeaver::takeConditionLines(const Expr *Cond, const Stmt *S,
                                        Frame &Fr) {
  if (OnCondition.empty())
    return;
  const Stmt *Body = nullptr, *Else = nullptr;
  if (const auto *If = dyn_cast<IfStmt>(S)) {
    Body = If->getThen();
    Else = If->getElse();
  } else {
    Body = loopBody(S);
  }
  bool IsLoop = !isa<IfStmt>(S);
  llvm::SmallVector<const Expr *, 4> Atoms;
  collectAtoms(Cond, Atoms);
  bool IsAtomic = Atoms.size() == 1 && Atoms[0] == Cond->IgnoreParenImpCasts();

  // Where several atomic conditions decide, each has its site; they are one
  // statement if all of them do the same. The sites of one outcome and one
  // automaton:
  std::map<std::pair<bool, unsigned>, SiteList> Groups;
  for (const Expr *Atom : Atoms) {
    auto Found = OnCondition.find(Atom);
    if (Found == OnCondition.end())
      continue;
    for (const Site *At : Found->second) {
      bool GoesOn = At->E->Op.Truth;
      if (!IsAtomic) {
        Trigger::Kind Kind = At->Reactions[0].Alternatives[0].T->When->K;
        if (Kind != Trigger::Kind::Cond && Kind != Trigger::Kind::NotCond)
          continue;
        GoesOn = Kind == Trigger::Kind::Cond;
      }
      Groups[{GoesOn, At->Automaton}].push_back(At);
    }
  }
  llvm::DenseSet<const Site *> Taken;
  for (auto &[Key, Group] : Groups) {
    std::vector<std::string> *Lines = nullptr;
    if (Key.first)
      Lines = &BodyLines[Body];
    else if (IsLoop && !containsBreak(Body) && Fr.TempOwner == &Fr)
      Lines = &Fr.After;
    else if (!IsLoop && Else && !isa<IfStmt>(Else))
      Lines = &BodyLines[Else];
    bool Alike = true;
    for (const Site *At : Group)
      Alike &= reactAlike(*At, *Group[0]);
    if (!Lines || !Alike)
      continue;
    std::string Text = siteStatement(*Group[0], nullptr);
    if (Text.empty())
      continue;
    Lines->push_back(Text);
    woven(*Group[0], "S");
    for (const Site *At : Group) {
      Taken.insert(At);
      Handled.insert(At);
    }
  }
  for (const Expr *Atom : Atoms) {
    auto Found = OnCondition.find(Atom);
    if (Found == OnCondition.end())
      continue;
    llvm::erase_if(Found->second,
                   [&](const Site *At) { return Taken.count(At); });
    if (Found->second.empty())
      OnCondition.erase(Found);
  }
}

} // namespace transver
