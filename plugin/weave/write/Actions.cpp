//===- Actions.cpp - Code for the actions of a transition -----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "automaton/CParser.h"
#include "automaton/Liveness.h"
#include "output/Boilerplate.h"
#include "shared/code/Complement.h"
#include "weave/Origins.h"
#include "weave/unit/Instance.h"
#include "weave/unit/SiteText.h"
#include "weave/write/Explain.h"
#include "weave/write/Monitor.h"
#include "weave/write/Reactions.h"
#include "weave/write/Templates.h"

using namespace clang;

namespace transver {
namespace {

bool isSave(const Firing &F, const CExpr &E) {
  return isBlock(E, "SAVE") && F.shadowed();
}

bool saves(const Firing &F, const CStmt &S) {
  return S.K == CStmt::Kind::Expression
             ? isSave(F, *S.Expr)
             : llvm::any_of(S.Children, [&](const auto &Child) {
                 return saves(F, *Child);
               });
}

void addConjuncts(const CExpr &E, SmallVectorImpl<const CExpr *> &Into) {
  if (E.K != CExpr::Kind::Binary || E.Text != "&&")
    return Into.push_back(&E);
  for (const auto &Child : E.Operands)
    addConjuncts(*Child, Into);
}

/// Translates \p E, the condition of an `if` in an automaton's action, to C. \p
/// Then is the guarded statement. If \p E chooses nondeterministically whether
/// \p Then saves the program state, the result is extended for output that is
/// executed, so that it also holds whenever a save is scheduled
/// (weave/ghost/Schedule.cpp).
Code conditionOf(Firing &F, const CExpr &E, const CStmt &Then) {
  const auto Chooses = [](const CExpr &Part) {
    return isBlock(Part, "NONDET");
  };
  if (!hasNode(E, Chooses) || !saves(F, Then))
    return markCondition(F, E.Range, F.expression(E));
  addConjuncts(E, F.SaveConditions);
  const Code Text = F.expression(E), &Due = F.shadowed()->Due;
  F.SaveConditions.clear();
  return Due.empty() ? Text : c::quote("($0) || $1", Text, Due);
}

/// Returns the event for the automaton variable that \p E assigns, if any.
Code emitAssignedEvent(Firing &F, const CExpr &E) {
  const bool Assigns =
      (E.K == CExpr::Kind::Binary && isAssignmentOperator(E.Text)) ||
      ((E.K == CExpr::Kind::Prefix || E.K == CExpr::Kind::Postfix) &&
       (E.Text == "++" || E.Text == "--"));
  return Assigns && E.Operands[0]->K == CExpr::Kind::Name &&
                 F.G.Locals.count(E.Operands[0]->Text) &&
                 !isLivenessCounter(E.Operands[0]->Text)
             ? emitEvent(F, "assigned", E.Operands[0]->Text)
             : Code();
}

Code translateStmt(Firing &F, const CStmt &S) {
  switch (S.K) {
  case CStmt::Kind::Expression: {
    if (!isSave(F, *S.Expr))
      return c::sequence({markEffect(F, S.Range, F.effect(*S.Expr)),
                          emitAssignedEvent(F, *S.Expr)});
    const Code Save = c::sequence({F.effect(*S.Expr), emitEvent(F, "saved")});
    return Save.empty() ? c::block({}) : Save;
  }
  case CStmt::Kind::Block: {
    Codes Steps;
    for (const auto &Child : S.Children)
      Steps.push_back(translateStmt(F, *Child));
    if (F.Unit.isForReader() && Steps.size() == 1 &&
        S.Children[0]->K == CStmt::Kind::If)
      return Steps[0];
    return c::block(Steps);
  }
  case CStmt::Kind::If: {
    const Code Condition = conditionOf(F, *S.Expr, *S.Children[0]);
    const Code Then = translateStmt(F, *S.Children[0]);
    if (F.Unit.isForReader() && S.Children.size() == 1 && Then.acts())
      return Then.is(c::Kind::Paste)
                 ? c::when(Condition, Then)
                 : c::cases({Condition, Then.is(c::Kind::Block)
                                            ? c::sequence(Then.parts())
                                            : Then});
    return c::ifThen(Condition, Then,
                     S.Children.size() > 1 ? translateStmt(F, *S.Children[1])
                                           : Code());
  }
  }
  llvm_unreachable("unknown statement kind");
}

bool isIntegerTypeName(StringRef Type) {
  const StringRef Words[] = {"_Bool", "char",   "short",   "int",
                             "long",  "signed", "unsigned"};
  return llvm::all_of(llvm::split(Type, ' '), [&](StringRef Word) {
    return llvm::is_contained(Words, Word);
  });
}

/// Returns true if no part of \p E can be a NaN, at any site that shares the code of \p F (see templateOf()).
bool isOrdered(const Firing &F, const CExpr &E) {
  const auto OperandsAre = [&] {
    return llvm::all_of(E.Operands,
                        [&](const auto &Part) { return isOrdered(F, *Part); });
  };
  switch (E.K) {
  case CExpr::Kind::Number:
    return E.Text.find_first_of(".eEpP") == std::string::npos;
  case CExpr::Kind::Capture:
    // Outside a template, the comparisons within an operand are visible too.
    if (const Expr *Operand = F.bound(E.Number).E;
        Operand && !F.Template && !F.Helper)
      if (const auto *B =
              dyn_cast<BinaryOperator>(Operand->IgnoreParenImpCasts());
          B && (B->isRelationalOp() || B->isLogicalOp()))
        return false;
    return F.A.BlockSets.empty() && !capturesFloat(F.S, *F.Alt);
  case CExpr::Kind::Name:
    if (const VarDecl *V = nullptr; !F.Template && !F.G.Locals.count(E.Text))
      return !F.Program.lookupVariable(E.Text, V).empty() && V &&
             V->getType()->isIntegerType();
    return llvm::any_of(F.A.Locals, [&](const Local &L) {
      return L.Name == E.Text && isIntegerTypeName(StringRef(L.Prefix).trim());
    });
  case CExpr::Kind::Cast:
    return isIntegerTypeName(E.Text) && OperandsAre();
  case CExpr::Kind::Prefix:
    return E.Text != "*" && OperandsAre();
  case CExpr::Kind::Binary:
    return OperandsAre();
  default:
    return false;
  }
}

/// Translates an ASSERT or ASSUME action with condition \p E.
Code translateAssertOrAssume(Firing &F, const Action &Act, const CExpr &E) {
  Code Condition = markCondition(F, E.Range, F.expression(E));
  if (Act.K == Action::Kind::Assert) {
    // A check of `!x` is printed as `if (x)`.
    if (F.Unit.Opts.IsReadable && !Condition.is(c::Kind::Hole))
      Condition = c::negated(c::complement(Condition, isOrdered(F, E)));
    return c::check(Condition, violation(F, &Act));
  }
  if (F.G.Monitor)
    return c::ifThen(c::negated(Condition), emitStop(F));
  // Compare the condition with 0 unless it is already a truth value.
  // `__VERIFIER_assume` takes an int, which would truncate a pointer or a wider
  // number.
  return c::assume(isTruthValue(E) ? Condition
                                   : c::quote("($0) != 0", Condition));
}

Code translateAction(Firing &F, const Action &Act) {
  switch (Act.K) {
  case Action::Kind::Assert:
  case Action::Kind::Assume:
    if (Act.Expr)
      return translateAssertOrAssume(F, Act, *Act.Expr);
    return F.problem(Act.K == Action::Kind::Assert
                         ? "an assertion could not be parsed"
                         : "an assumption could not be parsed");
  case Action::Kind::Do:
    return translateStmt(F, *Act.Body);
  case Action::Kind::Print:
  case Action::Kind::Caveat:
    break;
  }
  return c::block({});
}

/// Translates `ASSERT {!x || e} DO {if (!x && c) { ... }}` to `if (x) { check }
/// else if (c) { ... }`, the second form of state recording (T2R paper, Figure
/// 14). Returns empty code if \p Actions do not have that shape.
Code translateAsIfElse(Firing &F, ArrayRef<Action> Actions) {
  auto IsNot = [](const CExpr &E) {
    return E.K == CExpr::Kind::Prefix && E.Text == "!" &&
           E.Operands[0]->K == CExpr::Kind::Name;
  };
  auto IsPair = [&](const CExpr *E, StringRef Operator) {
    return E && E->K == CExpr::Kind::Binary && E->Text == Operator &&
           IsNot(*E->Operands[0]);
  };
  if (Actions.size() != 2 || Actions[1].K != Action::Kind::Do ||
      (Actions[0].K != Action::Kind::Assert &&
       Actions[0].K != Action::Kind::Assume) ||
      !IsPair(Actions[0].Expr.get(), "||"))
    return {};
  const CStmt *Do = Actions[1].Body.get();
  while (Do && Do->K == CStmt::Kind::Block && Do->Children.size() == 1)
    Do = Do->Children[0].get();
  if (!Do || Do->K != CStmt::Kind::If || Do->Children.size() != 1 ||
      !IsPair(Do->Expr.get(), "&&"))
    return {};
  const CExpr &Flag = *Actions[0].Expr->Operands[0]->Operands[0];
  if (Flag.Text != Do->Expr->Operands[0]->Operands[0]->Text)
    return {};
  const Code Check =
      translateAssertOrAssume(F, Actions[0], *Actions[0].Expr->Operands[1]);
  return c::cases({F.expression(Flag), Check,
                   conditionOf(F, *Do->Expr->Operands[1], *Do->Children[0]),
                   translateStmt(F, *Do->Children[0])});
}

/// Returns the code that moves the automaton from one of the states \p From to
/// the state \p To.
Code translateStateChange(Firing &F, unsigned To, ArrayRef<unsigned> From) {
  const bool IsState = To < F.A.States.size();
  Codes Steps;
  if (IsState && F.A.States[To].IsTarget)
    Steps.push_back(violation(F));
  if (F.G.IsSet || (From.size() == 1 && From[0] == To))
    return c::sequence(Steps);
  const Code &State = F.G.State;
  const Code Event =
      IsState ? emitEvent(F, "entered", F.A.States[To].Name) : Code();
  if (!llvm::is_contained(From, To))
    Steps.push_back(Event);
  else if (!Event.empty() && !State.empty())
    Steps.push_back(c::quote("($0 != $1 ? $2 : (void)0)", State, To, Event));
  if (!State.empty())
    Steps.push_back(c::assign(State, To));
  return c::sequence(Steps);
}

} // namespace

Code violation(Firing &F, const Action *Assertion) {
  // An explanation would mix the histories of different configurations.
  if (F.G.Monitor || (F.Unit.isMonitor() && !F.Unit.Opts.Explain))
    return emitMonitorViolation(F, Assertion);
  if (F.Unit.Opts.NamesViolations && messagesOf(F.S, F.Unit).size() > 1)
    return c::error(
        c::call(ViolationMacro,
                nameViolation(F.S, F.Program.F, F.Unit,
                              monitorMessage(F.A, *F.Alt->T, Assertion))));
  return F.Unit.Opts.Explain ? emitExplainedViolation(F, Assertion)
                             : F.Unit.Prims.error(F.where());
}

Code translateActions(Firing &F, ArrayRef<unsigned> From) {
  const Transition &T = *F.Alt->T;
  Codes Steps = {emitIterationEvent(F)};
  // A loop that saves its state repeatedly has to compare and save in the same
  // iteration, so the two cannot be branches of one if-else.
  const bool SavesAgain = F.shadowed() && !F.shadowed()->Due.empty();
  Steps.push_back(F.Unit.Opts.SaveElse && !SavesAgain
                      ? translateAsIfElse(F, T.Actions)
                      : Code());
  if (Steps.back().empty())
    for (const Action &Act : T.Actions)
      Steps.push_back(translateAction(F, Act));
  switch (T.To) {
  case Transition::Target::Error:
    Steps.push_back(violation(F));
    break;
  case Transition::Target::Stop:
    // If the monitor keeps a set of possible automaton states, do not end the
    // execution, because the other states in the set must keep running.
    if (!F.G.IsSet)
      Steps.push_back(emitStop(F));
    break;
  case Transition::Target::Break:
    break;
  case Transition::Target::Goal:
    Steps.push_back(F.Goal);
    break;
  case Transition::Target::State:
    Steps.push_back(translateStateChange(F, T.ToState, From));
    break;
  }
  const Code All = c::sequence(Steps);
  return All.empty() ? c::block({}) : All;
}

} // namespace transver
