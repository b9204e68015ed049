//===- FunctionWeave.cpp - Placing the sites of a function ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/ast/Children.h"
#include "weave/ghost/Shadows.h"
#include "weave/place/Walk.h"

using namespace clang;

namespace transver {
namespace {

/// Returns true if \p S matches a label rather than the operation after it.
bool matchesLabel(const Site &S) {
  return S.AtLabel ||
         (!S.Reactions.empty() && S.allAlternatives([](const Alternative &Alt) {
           return Alt.T->When->K == Trigger::Kind::Label;
         }));
}

/// Returns true if the code for the site \p S refers to nothing that is local
/// to the instrumented function, so that it can run in a helper function
/// without arguments.
bool namesNoLocals(const Site &S) {
  return !S.Inst && !S.Upkeep && S.allAlternatives([](const Alternative &Alt) {
    return !Alt.isGuarded() && Alt.Bound.empty();
  });
}

/// Returns the statement after the label at \p Place.
const Stmt *statementAt(const Location &Place) {
  const Stmt *First = Place.Label->getStmt()->getSubStmt();
  while (const auto *Attributed = dyn_cast<AttributedStmt>(First))
    First = Attributed->getSubStmt();
  return First;
}

/// Returns the statement that begins each iteration of a loop, or null.
const Stmt *statementOfHead(const Location &Head) {
  // A `while` iteration begins with the condition, not with a statement.
  const Stmt *First =
      Head.Loop && isa<WhileStmt>(Head.Loop) ? nullptr : loopBody(Head.Loop);
  if (!First && Head.Label && Head.Label->getStmt())
    First = Head.Label->getStmt()->getSubStmt();
  return First;
}

void sortByPlace(FunctionWeave &W, const CFA &C, ArrayRef<Site> Sites) {
  SitesByPlace &By = W.Sites;
  By.HasStatementExpressions = C.HasStatementExpressions;
  // The pairs of label and automaton that are already instrumented.
  llvm::DenseSet<std::pair<const LabelDecl *, unsigned>> Labels;
  for (const Site &S : Sites) {
    const Operation &Op = S.E->Op;
    if (S.Statement) {
      By.OnStatement[S.Statement].push_back(&S);
      continue;
    }
    By.Interesting.insert(S.E->Statement);
    requestCaptures(W, S);
    const Location &From = C.Locations[S.E->From];
    if (matchesLabel(S)) {
      // Instrument a label once, however many edges leave it.
      if (Labels.insert({From.Label, S.Automaton}).second)
        By.BodyLines[statementAt(From)].append(W.Write.statements(&S));
      else
        W.Outcomes.settle(S);
      continue;
    }
    if (S.AtLoopEntry || Op.K == Operation::Kind::Blank) {
      if (const Stmt *First = statementOfHead(From))
        By.BodyLines[First].append(W.Write.statements(&S));
      else
        W.Outcomes.refuse(&S, "there is no statement at this location");
      continue;
    }
    switch (Op.K) {
    case Operation::Kind::FunctionEntry:
      By.OnEntry.push_back(&S);
      break;
    case Operation::Kind::FunctionReturn:
      if (Op.Node)
        By.OnReturn[Op.Node].push_back(&S);
      else
        By.OnImplicitReturn.push_back(&S);
      break;
    case Operation::Kind::Declare:
      By.OnDeclaration[Op.Var].push_back(&S);
      break;
    case Operation::Kind::Assume:
      if (const auto *E = dyn_cast_or_null<Expr>(Op.Node))
        By.OnCondition[E->IgnoreParenImpCasts()].push_back(&S);
      else if (namesNoLocals(S))
        By.OnSwitch[Op.Node].push_back(&S);
      else
        W.Outcomes.refuse(&S, "an action on a switch case cannot use captures, "
                              "guards or per-instance variables");
      break;
    default:
      (S.Before ? By.BeforeNode : By.AfterNode)[Op.Node].push_back(&S);
    }
  }
}

} // namespace

void weaveFunction(UnitWeave &Unit, SiteTemplates &Templates, const CFA &C,
                   ArrayRef<Site> Sites, ArrayRef<Site> AtEnd) {
  const FunctionDecl &F = *C.Function;
  FunctionWeave W{Unit, F, Templates};
  // Reserve space in the maps of AST nodes to avoid rehashing. Nodes is the
  // typical number of AST nodes visited per instrumented operation.
  constexpr unsigned Nodes = 8;
  W.Program.InfoOf.reserve(Nodes * Sites.size());
  Unit.RangeOf.expect(Nodes * Sites.size());
  sortByPlace(W, C, Sites);
  const auto *Body = dyn_cast<CompoundStmt>(F.getBody());
  if (!Body)
    return;
  Codes First;
  if (F.isMain() && Unit.End.CountsMain)
    First.push_back(c::statements("$0++;", Unit.End.MainDepth));
  First.append(weaveProgramEnd(W, AtEnd));
  StatementWalk Walk(W);
  for (const ParmVarDecl *Parameter : F.parameters()) {
    W.Program.Scope.push_back(Parameter);
    // Visit the array sizes in the parameter's type without a statement
    // context, because they are evaluated where no temporary can be declared.
    Walk.Expressions.visitType(Parameter->getOriginalType(), Use());
  }
  if (Unit.Shadow) {
    Unit.Shadow->Scope = &W.Program.Scope;
    for (const auto &[Statement, Lines] : Unit.Shadow->Lines.AtBody) {
      // Put the code that resets a loop's ghost variables before any check that
      // is inserted at the same position.
      Codes &Own = W.Sites.BodyLines[Statement];
      Own.insert(Own.begin(), Lines.begin(), Lines.end());
    }
  }
  const bool HasBlock = weaveEntry(W, Body, std::move(First));
  Walk.visitCompound(Body, /*IsStatementExpression=*/false);
  const TokenIndex Close = Unit.Tokens.indexOf(Body->getRBracLoc());
  for (const Code &Line : W.Write.statements(W.Sites.OnImplicitReturn))
    Unit.Edits.insertLine(Close, Line);
  if (HasBlock)
    Unit.Edits.insertLine(Close, "}");
  for (const Site &S : Sites)
    W.Outcomes.refuse(&S, "no insertion point was found for the operation");
}

} // namespace transver
